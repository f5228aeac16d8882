//! Follows the copies of the CIB that commands change, and finds those that never reach the cluster.

use super::{Condition, Contents, Part};
use crate::readers::calls::{self, Program};
use crate::readers::shell::Command;
use crate::text::sort::StableSort as _;
use crate::text::{SourceFile, SyntaxError, quote_value};

/// The remedy for a copy that lacks changes of the cluster, so that its push would undo them.
const STALE_HELP: &str =
    "save the copy after the last direct change to the cluster, and push it after its own changes";

/// A copy whose last changes no command loads into the cluster.
pub(in crate::readers) struct UnpushedCopy {
    /// The indexes of the parts that make these changes.
    pub(super) parts: Vec<usize>,
    pub(in crate::readers) error: SyntaxError,
}

impl Contents {
    /// Records that a command selects a copy for later ones, or may load one. `of_command` are its conditions.
    pub(super) fn follow_copies(&mut self, command: &Command, of_command: &[Condition]) {
        let words = &command.words;
        self.follow_saved_copies(command, of_command);
        if let Some(copy) = calls::exported_copy(words) {
            self.exported_copy = copy;
            return;
        }
        if self.unpushed.is_empty() {
            return;
        }

        let mut used: Vec<_> = calls::used_copies(words).collect();
        used.retain(|copy| self.unpushed.contains_key(copy));
        // A function or a pipe can pass the copy under another name.
        if used.is_empty() && calls::may_load_copy(words) {
            used.extend(self.unpushed.keys().cloned());
        }
        self.used_copies.extend(used);
        let scope = calls::pushed_scope(words);

        for copy in calls::pushed_copies(words) {
            self.record_push(&copy, scope, of_command);
        }
    }

    /// Returns the copies that are never pushed, in source order. A text that does not work on a cluster has none,
    /// because the file is its result.
    pub(in crate::readers) fn unpushed_copies(&self, source: &SourceFile) -> Vec<UnpushedCopy> {
        let is_on_copy =
            |own: &[Condition]| own.iter().any(|it| matches!(it, Condition::Pushed(_)));
        let mut parts = self.parts.iter().zip(&self.conditions);
        let has_cluster = self.setups().next().is_some()
            || self
                .call_texts
                .iter()
                .any(|call| call.contains("cluster cib"))
            || parts.any(|(part, own)| matches!(part, Part::Call(_)) && !is_on_copy(own));
        let mut unpushed: Vec<_> = self.unpushed.iter().collect();
        unpushed.stable_sort_by_key(|(_, parts)| parts.first());

        let mut copies = Vec::new();
        for (name, parts) in unpushed {
            let (Some(first), Some(last)) = (parts.first(), parts.last()) else {
                continue;
            };

            let rest = source.text().get(self.parts[*last].span().range().end..);
            // A guide can name the push in a sentence.
            let is_told = self.is_guide && rest.is_some_and(|rest| rest.contains("push"));
            if has_cluster && !is_told && !self.used_copies.contains(name) {
                let saved = self.saved_copies.get(name).copied().unwrap_or(0);
                let mut later = self.parts.iter().zip(&self.conditions).skip(saved);
                let is_stale = later.any(|(part, own)| part.is_change() && !is_on_copy(own));
                let mut error = never_pushed(name, &self.parts[*first]);
                if is_stale {
                    STALE_HELP.clone_into(&mut error.help);
                }
                copies.push(UnpushedCopy {
                    parts: parts.clone(),
                    error,
                });
            }
        }
        copies
    }
}

fn never_pushed(name: &str, first_change: &Part) -> SyntaxError {
    let mut help =
        "load the copy into the cluster after its last change, or change the cluster itself"
            .to_owned();
    let mut span = first_change.span();
    if let Part::Call(call) = first_change {
        span = call.subcommands_span();
        let option = call
            .arguments
            .windows(2)
            .find(|pair| pair[0].text() == "-f");
        if let (Program::Pcs, Some([_, path])) = (call.program, option) {
            span = path.span();
            help = format!(
                "add `pcs cluster cib-push {} --config` after the last change to the file",
                path.text()
            );
        }
    }
    SyntaxError::new(
        span,
        format!(
            "the copy {} of the CIB is never pushed: its changes do not reach the cluster",
            quote_value(name)
        ),
        help,
    )
}
