//! Recognizes the commands that work on a copy of the CIB: a file or a shadow CIB.

use super::{Program, is_listed, is_printer};
use crate::input::draft::SpannedText;
use crate::input::shell::base_name;

/// Returns the name of the copy that a call changes instead of the cluster. `at` is the index of the program name.
pub(crate) fn changed_copy(words: &[SpannedText], at: usize, program: Program) -> Option<String> {
    let options = match program {
        Program::Crm => "-c --cib",
        Program::Pcs => "-f",
    };
    let mut variables = words[..at]
        .iter()
        .filter_map(|it| it.text().split_once('='));
    let variable = variables.find(|(name, _)| is_listed("CIB_file CIB_shadow", name));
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
        || has("cib") && has("commit push")
        || has("cibadmin") && has("-R --replace")
        || has("crm_shadow") && has("-C --commit");
    let is_push = is_push && !is_printer(base_name(&words[0]));
    words
        .iter()
        .filter(move |_| is_push)
        .map(|it| copy_name(it.text()))
}

/// Returns a file name without its folder and braces, so that `./$NEW` equals `${NEW}`.
fn copy_name(path: &str) -> String {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.replace(['{', '}', ' '], "")
}
