//! The reasons why a call was not read, and their messages.

use crate::readers::calls::Program;
use crate::text::{Span, SyntaxError, quote_value};

/// The reason why a crm or pcs call was not read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum Reason {
    Arguments,
    Form,
    /// A variable or placeholder stands for subcommands or keywords.
    Variable,
    Unknown(Option<&'static str>),
    Unsupported,
    /// A module of Ansible or Salt makes the call.
    Module,
    File,
    /// The call is quoted in a sentence, is printed, or follows a `#`.
    Ambiguous,
    /// The script ends before its last changes.
    EarlyExit,
}

impl Reason {
    /// Returns whether the call is wrong, as opposed to unchecked.
    pub(in crate::readers) fn is_error(self) -> bool {
        matches!(self, Self::Arguments | Self::Unknown(_))
    }

    /// Returns the diagnostic. `name` is the program name as it appears in the text.
    pub(in crate::readers) fn error(self, name: &str, program: Program, span: Span) -> SyntaxError {
        let name = quote_value(name);
        let tool = program.name();
        let run = "run the commands on a test cluster, then check the output of `cibadmin --query`";
        let (problem, help) = match self {
            Self::Arguments => (
                format!("{tool} rejects the arguments of this call"),
                format!("compare the command with `{tool} help`"),
            ),
            Self::Form => (
                format!("cannot follow this call of {name}"),
                format!("write the call on its own line, starting with `{tool}`, or {run}"),
            ),
            Self::Variable => (
                format!("a variable or placeholder decides what this call of {name} does"),
                run.to_owned(),
            ),
            Self::Unknown(suggestion) => (
                format!("{tool} rejects this call, because it has no such subcommand"),
                suggestion.map_or_else(
                    || format!("compare the command with `{tool} help`"),
                    |it| format!("did you mean `{it}`?"),
                ),
            ),
            Self::Unsupported => (
                format!("cib-lint ignores this call of {name}"),
                run.to_owned(),
            ),
            Self::Module => (
                format!("cib-lint does not follow this use of the module {name}"),
                run.to_owned(),
            ),
            Self::File => (
                format!("cib-lint does not read what this call of {name} loads"),
                "check the loaded file, too".to_owned(),
            ),
            Self::EarlyExit => {
                return SyntaxError::new(
                    span,
                    format!(
                        "the commands after {name} never run: the configuration without them is not checked"
                    ),
                    format!("remove {name}, or the commands after it"),
                );
            }
            Self::Ambiguous => (
                format!("this call of {name} may be a comment or an example"),
                format!("if it is meant to run, write it on its own line, starting with `{tool}`"),
            ),
        };
        SyntaxError::new(
            span,
            if self.is_error() {
                problem
            } else {
                format!("{problem}: its change is not checked")
            },
            help,
        )
    }
}
