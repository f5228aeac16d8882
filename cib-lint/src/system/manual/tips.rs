//! Names the right form for an option that other programs have, such as `--json` or `--dry-run`.

use std::ffi::OsString;

use clap::Command;
use clap::error::{ContextKind, ContextValue, ErrorKind};

/// Our options, each with the names that other programs have for it.
const SYNONYMS: [(&str, &[&str]); 5] = [
    ("format", &["output-format"]),
    ("fix", &["autofix"]),
    ("ignore", &["disable", "skip"]),
    ("platform", &["os", "distro"]),
    ("select", &["only", "rule"]),
];

/// Replaces clap's tip to pass an unknown option as a value, which is hardly ever meant.
pub(super) fn improve(
    program: &Command,
    arguments: &[OsString],
    mut error: clap::Error,
) -> clap::Error {
    let (ErrorKind::UnknownArgument, Some(ContextValue::String(option))) =
        (error.kind(), error.get(ContextKind::InvalidArg))
    else {
        return error;
    };
    let Some(name) = option.strip_prefix("--").or(option.strip_prefix('-')) else {
        return error;
    };

    let subcommand = arguments
        .get(1)
        .and_then(|word| program.find_subcommand(word));
    if let Some(tip) = tip(subcommand.unwrap_or(program), name) {
        error.remove(ContextKind::SuggestedArg);
        error.insert(
            ContextKind::Suggested,
            ContextValue::StyledStrs(vec![tip.into()]),
        );
    } else {
        error.remove(ContextKind::Suggested);
    }
    error
}

/// Returns what to write instead of the unknown option `name`.
fn tip(command: &Command, name: &str) -> Option<String> {
    let option = |long| {
        command
            .get_arguments()
            .find(|option| option.get_long() == Some(long))
    };
    if let Some(format) = option("format")
        && format
            .get_possible_values()
            .iter()
            .any(|value| value.matches(name, false))
    {
        return Some(format!("use `--format {name}`"));
    }

    let mut synonyms = SYNONYMS
        .iter()
        .filter(|(_, guesses)| guesses.contains(&name));
    if let Some((long, _)) = synonyms.find(|(long, _)| option(long).is_some()) {
        return Some(format!("use `--{long}`"));
    }

    let tip = match name {
        "dry-run" if option("diff").is_some() => {
            "use `--diff` to see the changes without making them"
        }
        "dry-run" => "omit `--dry-run`: this command does not change the cluster",
        "explain" if command.find_subcommand("explain").is_some() => {
            "`explain` is a command: run `cib-lint explain RULE`"
        }
        "rules" | "list-rules" if command.find_subcommand("rules").is_some() => {
            "to list the rules, run `cib-lint rules`"
        }
        "x" | "xml-file" | "corosync" | "recursive" if option("exclude").is_some() => {
            "name each file or folder without an option, as in `cib-lint cib.xml corosync.conf`"
        }
        // `--write-baseline`, `--update-baseline`
        _ if name.ends_with("-baseline") && option("baseline").is_some() => {
            "write a baseline with `-o baseline.json`, and use it with `--baseline baseline.json`"
        }
        _ => return None,
    };
    Some(tip.to_owned())
}
