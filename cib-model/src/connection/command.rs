//! Checks of the command that prints a password. The agent runs it with a shell, and ignores its exit status.

use super::{Defect, DefectKind, file};
use crate::facts;
use crate::value::placeholder;

/// The endings of files that contain a password, rather than print one.
const DATA_SUFFIXES: [&str; 4] = [".txt", ".pw", ".key", ".conf"];

pub(super) fn check(name: &str, command: &str) -> Option<Defect> {
    let defect = |problem, help: String| {
        Defect::fatal(DefectKind::Value, 0..command.len(), problem, help).not_fatal()
    };
    if facts::is_password_as_command(name, command) {
        return Some(defect(
            "looks like a password: the agent will run it as a command and fail to log in",
            "set <parameter> to the absolute path of a program that prints the password".to_owned(),
        ));
    }

    let program = command.split_whitespace().next()?;
    // The shell expands `~`, variables and quotes, and an assignment may come first.
    if placeholder::is_unknown(program) || program.contains(['~', '=', '"', '\'', '(']) {
        return None;
    }
    if program == command && DATA_SUFFIXES.iter().any(|suffix| command.ends_with(suffix)) {
        return Some(defect(
            "looks like a password file: the agent will run it as a command and fail to log in",
            "set <parameter> to `cat` followed by the file's absolute path".to_owned(),
        ));
    }
    if !program.contains('/') {
        return None;
    }
    file::check_path(program)
}
