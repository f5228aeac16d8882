//! Recognizes the commands that work on a copy of the CIB: a file or a shadow CIB.

use super::{Program, ignores_arguments, is_printer};
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::base_name;

/// The environment variables that make the tools work on a copy.
const VARIABLES: &str = "CIB_file CIB_shadow";

/// Returns the name of the copy that a call changes instead of the cluster. `at` is the index of the program name.
pub(crate) fn changed_copy(words: &[SpannedText], at: usize, program: Program) -> Option<String> {
    let options = match program {
        Program::Crm => "-c --cib",
        Program::Pcs => "-f",
    };
    let mut variables = words[..at]
        .iter()
        .filter_map(|it| it.text().split_once('='));
    let variable = variables.find(|(name, _)| is_listed(VARIABLES, name));
    let option = words[at..]
        .windows(2)
        .find(|it| is_listed(options, it[0].text()));
    let path = option
        .map(|it| it[1].text())
        .or(variable.map(|(_, value)| value));
    path.map(copy_name)
}

/// Returns the words that can name a copy, if the command loads one into the cluster.
pub(crate) fn pushed_copies(words: &[SpannedText]) -> impl Iterator<Item = String> {
    let has = |names| words.iter().any(|it| is_listed(names, base_name(it)));
    let is_push = has("cib-push")
        || (has("cib") && has("commit push"))
        || (has("cibadmin") && has("-R --replace"))
        || (has("crm_shadow") && has("-C --commit"));
    let is_push = is_push && !is_printer(base_name(&words[0]));
    words
        .iter()
        .filter(move |_| is_push)
        .map(|it| copy_name(it.text()))
}

/// Returns the section to which a push is limited.
pub(crate) fn pushed_scope(words: &[SpannedText]) -> Option<&str> {
    let mut texts = words.iter().map(SpannedText::text);
    texts.find_map(|word| word.strip_prefix("scope="))
}

/// Returns the copy that `pcs cluster cib` saves. `output` is the file that its output is redirected to.
pub(crate) fn saved_copy(words: &[SpannedText], output: Option<&SpannedText>) -> Option<String> {
    let path = file_argument(arguments_of(words, "cib")?).or(output)?;
    Some(copy_name(path.text()))
}

/// Returns the file with which `pcs cluster cib-push` replaces the configuration, instead of applying a difference.
pub(crate) fn replacing_file(words: &[SpannedText]) -> Option<&SpannedText> {
    let arguments = arguments_of(words, "cib-push")?;
    let is_difference = arguments
        .iter()
        .any(|it| it.text().starts_with("diff-against="));
    file_argument(arguments).filter(|_| !is_difference)
}

/// Returns the words after `pcs cluster SUBCOMMAND`, if the command is such a call for the running cluster.
fn arguments_of<'w>(words: &'w [SpannedText], subcommand: &str) -> Option<&'w [SpannedText]> {
    let is_call = |it: &[SpannedText]| {
        [base_name(&it[0]), it[1].text(), it[2].text()] == ["pcs", "cluster", subcommand]
    };
    let arguments = &words[words.windows(3).position(is_call)? + 3..];
    let has_file = arguments.iter().any(|it| it.text() == "-f");
    (!has_file && !is_printer(base_name(&words[0]))).then_some(arguments)
}

fn file_argument(arguments: &[SpannedText]) -> Option<&SpannedText> {
    let is_option = |word: &str| word.starts_with('-') || word.starts_with("scope=");
    arguments.iter().find(|it| !is_option(it.text()))
}

/// Returns the copy that `export CIB_file=...` selects, or `Some(None)` for the command that selects the cluster again.
#[expect(clippy::option_option, reason = "the inner value replaces a field")]
pub(crate) fn exported_copy(words: &[SpannedText]) -> Option<Option<String>> {
    let (program, arguments) = words.split_first()?;
    for word in arguments.iter().map(SpannedText::text) {
        let (name, value) = word.split_once('=').unwrap_or((word, word));
        match program.text() {
            _ if !is_listed(VARIABLES, name) => {}
            "export" if !value.is_empty() => return Some(Some(copy_name(value))),
            "export" | "unset" => return Some(None),
            _ => {}
        }
    }
    None
}

/// Returns the words that can name a copy, unless the command only changes, reads or deletes it.
pub(crate) fn used_copies(words: &[SpannedText]) -> impl Iterator<Item = String> {
    let is_harmless = |(at, word): (usize, &SpannedText)| {
        let name = base_name(word);
        is_listed("rm diff crm_verify crm_simulate cib-lint", name)
            || (at == 0 && ignores_arguments(name))
            || Program::from_name(name).is_some()
    };
    let is_use = may_load_copy(words) || !words.iter().enumerate().any(is_harmless);
    let words = if is_use { words } else { &[] };
    words.iter().map(|word| copy_name(word.text()))
}

/// Returns whether a command can load a file or a shadow CIB into the cluster.
pub(crate) fn may_load_copy(words: &[SpannedText]) -> bool {
    let is_loader = |word| {
        is_listed(
            "cib-push push commit load cibadmin crm_shadow",
            base_name(word),
        )
    };
    words.iter().any(is_loader) && !is_printer(base_name(&words[0]))
}

/// Returns a file name without its folder and braces, so that `./$NEW` equals `${NEW}`.
pub(crate) fn copy_name(path: &str) -> String {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.replace(['{', '}', ' '], "")
}
