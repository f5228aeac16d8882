//! Answers a missing, guessed or misspelt first argument, which would otherwise count as a file.

use std::ffi::OsString;
use std::path::Path;

use cib_model::text::suggest;
use clap::error::ErrorKind;

const COMMANDS: [&str; 5] = ["spec", "checklist", "probe", "completions", "man"];

/// The commands with which other tools begin, or do their main job.
const GUESSES: [&str; 14] = [
    "add", "apply", "create", "example", "gen", "generate", "init", "merge", "new", "run",
    "sample", "setup", "start", "template",
];

/// The shortest specification, indented for a help text.
pub(super) const SPECIFICATION: &str = r#"  [[hypervisor]]
  uri = "qemu+ssh://root@kvm1/system"
  guests = ["node1", "node2:vm2"]    # NODE, or NODE:NAME of its VM or container"#;

/// Fails if the first argument after the program is neither a command nor a file, but looks like a command.
pub(super) fn check(words: &[OsString]) -> Result<(), clap::Error> {
    let Some(word) = words.get(1).and_then(|word| word.to_str()) else {
        return Ok(());
    };
    // With a hypervisor, any word can be a guest.
    let has_guests = words.iter().filter_map(|word| word.to_str()).any(|word| {
        ["--uri", "--hypervisor-uri", "--discover"]
            .iter()
            .any(|flag| word.starts_with(flag))
    });
    if has_guests || word.starts_with('-') || COMMANDS.contains(&word) || Path::new(word).exists() {
        return Ok(());
    }

    let problem = format!("`{word}` is not a command or a file");
    let message = match word {
        _ if GUESSES.contains(&word) => return Err(how_to_begin(&problem)),
        // The word is not repeated, because a URI can have a password.
        _ if word.contains("://") => {
            "a URI is not a specification: put `--uri` before it".to_owned()
        }
        "check" | "diff" => format!("{problem}; did you mean `--{word}`?"),
        _ => match suggest(word, COMMANDS.into_iter()) {
            Some(meant) => format!("{problem}; did you mean `cib-gen {meant}`?"),
            None => return Ok(()),
        },
    };
    Err(clap::Error::raw(
        ErrorKind::InvalidSubcommand,
        message + "\n",
    ))
}

/// Returns the error that shows both ways to name the guests.
pub(super) fn how_to_begin(problem: &str) -> clap::Error {
    let message = format!(
        "{problem}

Write a specification, such as cluster.toml:
{SPECIFICATION}

Preview it on a cluster node, or elsewhere with `--base cib.xml` instead of `--live`:
  cib-gen --live --diff cluster.toml

If one hypervisor runs all nodes, and each domain is named after its node, its URI is enough:
  cib-gen --live --diff --uri qemu+ssh://root@kvm1/system

`cib-gen -h` shows how to apply the result.
"
    );
    clap::Error::raw(ErrorKind::MissingRequiredArgument, message)
}
