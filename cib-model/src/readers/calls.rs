//! Finds the call of `crm` or `pcs` in a shell command, and classifies it.

mod copies;
pub(super) mod crm_keywords;
mod effect;
pub(super) mod pcs_arguments;
mod pcs_levels;
mod prose;
pub(super) mod reason;
mod releases;
pub(crate) mod tools;
mod wrappers;

pub(crate) use copies::{
    changed_copy, copy_name, exported_copy, may_load_copy, pushed_copies, pushed_scope,
    replacing_file, saved_copy, used_copies,
};
pub(crate) use effect::{Effect, is_configure, is_edit, is_reset, operands};
pub(crate) use prose::is_sentence;
pub(crate) use releases::CallText;
pub(crate) use wrappers::{Wrappers, is_wrapper};

use super::draft::{SpannedText, values};
use super::shell::{self, base_name};
use crate::readers::draft::values::is_listed;
use crate::text::{Span, SyntaxError};

/// The wrappers that run a command on another machine, which can belong to another cluster.
const REMOTE: &str = "ssh pdsh clush docker podman lxc kubectl vagrant";
/// Programs that do not run their arguments.
const CONSUMERS: &str =
    ": [ [[ test cat grep egrep sed awk man which type alias yum dnf apt apt-get zypper rpm read";
/// Parts of the names of programs and functions that print a message.
const PRINTERS: &str =
    "echo print log info warn err die fail fatal msg message debug usage abort say notice";

/// A program that configures a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Program {
    Crm,
    Pcs,
}

impl Program {
    /// Parses a program name, with or without a path: `pcs`, `/usr/sbin/crm`.
    pub(crate) fn from_name(word: &str) -> Option<Self> {
        match word.rsplit('/').next() {
            Some("crm") => Some(Self::Crm),
            Some("pcs") => Some(Self::Pcs),
            _ => None,
        }
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Crm => "crm",
            Self::Pcs => "pcs",
        }
    }

    /// Returns whether the next argument is the value of this option.
    pub(crate) fn takes_value(self, option: &str) -> bool {
        let options = match self {
            Self::Crm => "-f --file -c --cib -D --display -H --history -o --opt",
            Self::Pcs => {
                "-f -u -p --after --before --corosync_conf --group --name --output-format --request-timeout"
            }
        };
        option.starts_with('-') && is_listed(options, option)
    }

    /// Classifies a call of this program by its arguments.
    pub(crate) fn effect(self, arguments: &[SpannedText]) -> Effect {
        // crm splits a command that is quoted as a whole, but pcs does not.
        let words = arguments.iter().map(|word| match self {
            Self::Crm if arguments.len() <= 2 => word.text().to_owned(),
            _ => word.text().replace(char::is_whitespace, "_"),
        });
        Effect::classify(self, &words.collect::<Vec<_>>().join(" "))
    }
}

/// A call of `crm` or `pcs`.
#[derive(Debug)]
pub(crate) struct Call {
    pub(crate) program: Program,
    /// The program name as it is written.
    pub(crate) name: SpannedText,
    pub(crate) arguments: Vec<SpannedText>,
    /// The span from the program name to the last argument.
    pub(crate) span: Span,
    /// Whether the call may not run, because it is in a condition, function, playbook or guide.
    pub(crate) is_optional: bool,
    /// Whether the call is outside the code blocks of a guide, so that an invalid one is probably prose.
    pub(crate) is_in_prose: bool,
}

impl Call {
    /// Returns the first three arguments that are not options.
    pub(crate) fn subcommands(&self) -> Vec<&str> {
        let words = self.operands().flat_map(|it| it.text().split_whitespace());
        words.take(3).collect()
    }

    fn operands(&self) -> impl Iterator<Item = &SpannedText> {
        let operands = self.arguments.iter().enumerate().filter(|(at, word)| {
            !word.text().starts_with('-') && (*at == 0 || self.arguments[at - 1].text() != "-f")
        });
        operands.map(|(_, word)| word)
    }

    /// Returns the span from the program name to the second subcommand.
    pub(crate) fn subcommands_span(&self) -> Span {
        let last = self.operands().take(2).last();
        last.map_or(self.name.span(), |word| self.name.span().union(word.span()))
    }

    /// Returns the error for a call whose arguments have no known form.
    pub(crate) fn unknown_form_error(&self) -> SyntaxError {
        reason::Reason::Arguments.error(self.name.text(), self.program, self.subcommands_span())
    }
}

/// The part of a shell command that calls `crm` or `pcs`.
pub(crate) enum Target {
    /// The word at this index is the program name.
    Program(usize, Program),
    /// The word at this index is a script, as in `ssh node1 'pcs ...'`.
    Script(usize),
}

impl Target {
    /// Finds the call in a command, also if that passes it to a function of the script.
    pub(super) fn of(command: &shell::Command, is_executed: bool) -> Option<Self> {
        let behind_function = || {
            Some(match find_target(&command.words[1..], true)? {
                Self::Program(at, program) => Self::Program(at + 1, program),
                Self::Script(at) => Self::Script(at + 1),
            })
        };
        find_target(&command.words, is_executed)
            .or_else(|| command.runs_arguments.then(behind_function)?)
    }
}

/// Finds the call in the words of a command. Unknown wrappers, such as `retry 3 pcs ...`, are accepted only if
/// `is_executed` is set: otherwise the words may be a sentence.
pub(crate) fn find_target(words: &[SpannedText], is_executed: bool) -> Option<Target> {
    /// The number of words in which the program name is searched.
    const MAX_WRAPPER_WORDS: usize = 32;
    let start = words
        .iter()
        .position(|it| shell::assigned_name(it.text()).is_none())?;
    let is_wrapped = is_wrapper(base_name(&words[start]));

    for (at, word) in words.iter().enumerate().skip(start).take(MAX_WRAPPER_WORDS) {
        let arguments = &words[at + 1..];
        if let Some(program) = program_of(word, arguments, at == start) {
            return Some(Target::Program(at, program));
        }

        let is_script = word.text().contains(char::is_whitespace) && mentions_program(word.text());
        if is_script && at > start && (is_wrapped || !is_sentence(word.text())) {
            return Some(Target::Script(at));
        }

        let is_printer = if at == start {
            is_printer(base_name(word))
        } else {
            matches!(word.text(), "echo" | "printf")
        };
        if (!is_executed && !is_wrapped) || is_printer || is_listed(CONSUMERS, base_name(word)) {
            break;
        }
    }
    None
}

/// Returns whether the text before a call has only a prompt, wrappers, keywords, YAML keys and punctuation.
pub(crate) fn is_introduction(text: &str) -> bool {
    const KEYWORDS: &str = "if then else elif do while until";
    const KEYS: &str = "command shell cmd raw name argv run";
    // A prompt is recognized by what follows it.
    let prompt_length = shell::prompt::length(&format!("{text}pcs ")).unwrap_or_default();
    let mut words = text
        .get(prompt_length..)
        .unwrap_or_default()
        .split_whitespace();
    words.all(|written| {
        let word = written.trim_matches(|c: char| !c.is_alphanumeric());
        let key = word.trim_start_matches("ansible.builtin.");
        word.is_empty()
            || is_wrapper(word)
            || is_listed(KEYWORDS, word)
            || (written.contains(':') && is_listed(KEYS, key))
            || word.starts_with("crm(")
    })
}

/// Returns the words before a call if they send it to another machine.
pub(crate) fn remote_target(before: &[SpannedText]) -> Option<String> {
    let is_remote = before.iter().any(|it| is_listed(REMOTE, base_name(it)));
    is_remote.then(|| SpannedText::join(before).text().to_owned())
}

/// Returns the wrapper before a call if it may decide not to run the call, as `$DRY_RUN` or `on_primary` may.
pub(crate) fn unknown_wrapper(before: &[SpannedText]) -> Option<String> {
    let first = before
        .iter()
        .find(|it| shell::assigned_name(it.text()).is_none());
    let name = base_name(first?).to_ascii_lowercase();
    let always_runs = (is_wrapper(&name) && name != "xargs")
        || ["sudo", "retry", "trap"].iter().any(|it| name.contains(it));
    (!always_runs).then_some(name)
}

/// Returns the program that a word names, directly or as a variable such as `$PCS`.
fn program_of(word: &SpannedText, arguments: &[SpannedText], is_first: bool) -> Option<Program> {
    if word.text().contains(char::is_whitespace) && !word.text().ends_with("}}") {
        return None;
    }
    if let Some(program) = Program::from_name(word.text()) {
        let is_unknown = || {
            matches!(
                program.effect(arguments),
                Effect::Unknown {
                    has_known_subcommand: false,
                    ..
                }
            )
        };
        // Behind a wrapper, the word can also be the name of a package, user or host.
        return (is_first || !is_unknown()).then_some(program);
    }

    // A function such as `run_pcs` passes its arguments on.
    let mut parts = word.text().split(['_', '-']);
    let is_alias = values::is_unknown(word.text())
        || (is_first && parts.any(|it| matches!(it, "pcs" | "crm")));
    if !is_alias || (arguments.first()?.text().starts_with(['$', '-']) && !is_first) {
        return None;
    }

    let has_program = arguments
        .iter()
        .take(8)
        .any(|it| Program::from_name(it.text()).is_some());
    [Program::Pcs, Program::Crm]
        .into_iter()
        .find(|it| !has_program && it.effect(arguments) == Effect::Changes)
}

/// Returns whether a text contains the name of a cluster tool, followed by whitespace or nothing.
pub(crate) fn mentions_program(text: &str) -> bool {
    let ends_word = |(at, name): (usize, &str)| {
        let after = text[at + name.len()..].chars().next();
        after.is_none_or(|c| c.is_whitespace() || "\\\"'<".contains(c))
    };
    ["pcs", "crm"]
        .into_iter()
        .chain(tools::names())
        .filter(|name| text.contains(name))
        .any(|name| text.match_indices(name).any(ends_word))
}

/// Returns whether a program or function probably prints its arguments: `echo`, `log_error`, `die`.
pub(crate) fn is_printer(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    !name.contains("run")
        && !name.contains("exec")
        && PRINTERS.split(' ').any(|it| name.contains(it))
}

/// Returns whether a program is known not to run its arguments.
pub(crate) fn ignores_arguments(name: &str) -> bool {
    is_printer(name) || is_listed(CONSUMERS, name)
}
