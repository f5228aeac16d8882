//! The reasons why a call was not read, and their messages.

use crate::input::calls::Program;

/// The reason why a crm or pcs call was not read.
#[derive(Debug, Clone, Copy)]
pub(super) enum Reason {
    Arguments,
    Form,
    OtherTool,
    Unknown(Option<&'static str>),
    Unsupported,
    File,
    /// The call is quoted in a sentence, is printed, or follows a `#`.
    Ambiguous,
}

impl Reason {
    /// Returns the message and the help. `name` is the program name as it appears in the text.
    pub(super) fn explain(self, name: &str, program: Program) -> (String, String) {
        let tool = program.name();
        let run = "run the commands on a test cluster, then check the output of `cibadmin --query`";
        let (problem, help) = match self {
            Self::Arguments => (
                format!("cannot read the arguments of this call of {name}"),
                format!("compare the command with `{tool} help`"),
            ),
            Self::Form => (
                format!("cannot follow this call of {name}"),
                format!("write the call on its own line, starting with `{tool}`, or {run}"),
            ),
            Self::OtherTool => (
                format!("cannot read this call of {name} in a file for another tool"),
                "move the commands of `crm` and `pcs` to separate files".to_owned(),
            ),
            Self::Unknown(suggestion) => (
                format!("this call of {name} has an unknown subcommand"),
                suggestion.map_or_else(
                    || format!("compare the command with `{tool} help`"),
                    |it| format!("write `{it}`"),
                ),
            ),
            Self::Unsupported => (
                format!("cib-lint ignores this call of {name}"),
                run.to_owned(),
            ),
            Self::File => (
                format!("cib-lint does not read what this call of {name} loads"),
                "check the loaded file, too".to_owned(),
            ),
            Self::Ambiguous => (
                format!("this call of {name} may be a comment or an example"),
                format!("if it is meant to run, write it on its own line, starting with `{tool}`"),
            ),
        };
        (format!("{problem}: its change is not checked"), help)
    }
}
