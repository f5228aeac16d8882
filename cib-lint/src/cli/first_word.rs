//! Handles a first argument that is neither a subcommand nor a file, such as `check` or `why`.

use std::ffi::OsString;
use std::path::Path;

use cib_model::text::suggest;
use clap::{CommandFactory as _, Subcommand as _};

use super::args::{Args, Command};

/// The name that other linters give to the default command.
pub(super) const CHECK: &str = "check";

/// Returns the first argument if it looks like a command, but no command or file has its name.
pub(super) fn unknown(arguments: &[OsString]) -> Option<String> {
    let word = arguments.get(1)?.to_str()?;
    let is_word = word.starts_with(|c: char| c.is_ascii_alphabetic())
        && word.chars().all(|c| c.is_ascii_alphabetic() || c == '-');
    let is_unknown = is_word && Path::new(word).symlink_metadata().is_err() && !is_command(word);
    is_unknown.then(|| word.to_owned())
}

/// Removes the first argument, which is [`CHECK`].
pub(super) fn strip_check(arguments: &mut Vec<OsString>) {
    arguments.remove(1);
    // In `cib-lint check rules`, the second word is a file.
    if let Some(next) = arguments.get_mut(1)
        && next.to_str().is_some_and(is_command)
    {
        *next = Path::new(".").join(&*next).into();
    }
}

/// Returns advice on what to run instead of an unknown command, if its purpose can be guessed.
pub(super) fn suggestion(word: &str) -> Option<String> {
    let advice = match word {
        "state" | "mon" => "to see what is down and why, run `cib-lint status PATH`",
        "why" => {
            "to see why a resource is down or runs where it does, run `cib-lint status RESOURCE PATH`"
        }
        "history" => "to see what happened, run `cib-lint status --history PATH`",
        "lint" | "verify" | "validate" => "to check a configuration, run `cib-lint PATH`",
        "report" | "audit" | "html" => "for a report, run `cib-lint -o html:report.html PATH`",
        "plan" | "drift" => {
            "to get from one configuration to another, run `cib-lint diff --format pcs OLD NEW`"
        }
        "graph" | "draw" => "for a picture, run `cib-lint show --format svg PATH`",
        "allow" | "accept" | "ignore" => {
            "to accept a finding, add an `[[allow]]` to cib-lint.toml, which `cib-lint init` creates"
        }
        "fix" => "to apply fixes, run `cib-lint --fix PATH`",
        "live" => "to check the running cluster, run `cib-lint --live`",
        "upgrade" => "to prepare an upgrade, run `cib-lint --target VERSION PATH`",
        "simulate" => "to simulate failures, run `cib-lint drill PATH`",
        "fence" | "stonith" => "to see how each node is fenced, run `cib-lint fencing PATH`",
        "list" => "to list the rules, run `cib-lint rules`",
        "rule" => "run `cib-lint rules` for a list, or `cib-lint explain RULE` for one rule",
        "version" => "to see the version, run `cib-lint --version`",
        _ if cib_rules::find(word).is_some() => {
            return Some(format!(
                "to read about this rule, run `cib-lint explain {word}`"
            ));
        }
        _ => {
            let command = Args::command();
            let shown = command.get_subcommands().filter(|it| !it.is_hide_set());
            let names = shown.map(clap::Command::get_name).chain([CHECK, "help"]);
            return Some(format!(
                "did you mean `cib-lint {}`?",
                suggest(word, names)?
            ));
        }
    };
    Some(advice.to_owned())
}

pub(super) fn is_command(word: &str) -> bool {
    word == "help" || Command::has_subcommand(word)
}

/// Returns the path that is no file, but the name of a command, as in `cib-lint --format json drill cib.xml`.
pub(super) fn misplaced(paths: &[std::path::PathBuf]) -> Option<&str> {
    paths
        .iter()
        .filter(|path| !path.exists())
        .filter_map(|path| path.to_str())
        .find(|word| is_command(word))
}
