//! Finds the pushes of a copy of the CIB that was saved before the cluster's last changes.

use super::conditions::implies;
use super::{Condition, Contents, Part};
use crate::readers::calls;
use crate::readers::draft::{Mistake, SpannedText};
use crate::readers::shell::Command;
use crate::text::{Span, SyntaxError, quote_value};

/// A `pcs cluster cib-push` that replaces the configuration with one that lacks some changes.
#[derive(Debug)]
pub(in crate::readers) struct StalePush {
    /// The indexes of the parts that make these changes.
    pub(super) parts: Vec<usize>,
    /// Whether the push ignores the version of the CIB. Otherwise, it may fail instead.
    pub(in crate::readers) is_forced: bool,
    path: SpannedText,
    /// The number of parts when the copy was saved.
    saved: usize,
}

impl Contents {
    /// Records when a copy is saved, and compares its push with the changes since then.
    pub(super) fn follow_saved_copies(&mut self, command: &Command, of_command: &[Condition]) {
        let words = &command.words;
        if let Some(copy) = calls::saved_copy(words, command.output.as_ref()) {
            self.saved_copies.insert(copy, self.parts.len());
        } else if let Some(path) = calls::replacing_file(words) {
            self.check_push(path, words, of_command);
        } else if !self.saved_copies.is_empty() {
            // Another program may have written the file.
            let output = command.output.iter().map(|it| calls::copy_name(it.text()));
            for copy in calls::used_copies(words).chain(output) {
                self.saved_copies.remove(&copy);
            }
        }
    }

    fn check_push(&mut self, path: &SpannedText, words: &[SpannedText], of_push: &[Condition]) {
        let copy = calls::copy_name(path.text());
        let Some(saved) = self.saved_copies.get_mut(&copy) else {
            return;
        };

        let since = std::mem::replace(saved, self.parts.len());
        let scope = calls::pushed_scope(words);
        let is_overwritten = |index: &usize| {
            let own = &self.conditions[*index];
            self.parts[*index].is_change()
                && !own.iter().any(|it| matches!(it, Condition::Pushed(_)))
                && implies(own, of_push)
                && self.parts[*index].is_in_scope(scope)
        };
        let parts = (since..self.conditions.len()).filter(is_overwritten);
        self.stale_pushes.push(StalePush {
            parts: parts.collect(),
            is_forced: scope.is_some() || words.iter().any(|it| it.text() == "--config"),
            path: path.clone(),
            saved: since,
        });
    }

    /// Returns the pushes that undo a change, in source order.
    pub(in crate::readers) fn take_stale_pushes(&mut self) -> Vec<StalePush> {
        let mut pushes = std::mem::take(&mut self.stale_pushes);
        let is_step = |span: Span| !self.is_example(span);
        pushes.retain_mut(|push| {
            push.parts.retain(|at| is_step(self.parts[*at].span()));
            !push.parts.is_empty() && is_step(push.path.span())
        });
        pushes
    }
    /// Returns the commands that fail because they lack `-f`, and the push itself if it undoes another one.
    pub(in crate::readers) fn mistakes_of(&self, push: &StalePush) -> Vec<(Mistake, SyntaxError)> {
        let mut mistakes = Vec::new();
        for id in push
            .parts
            .iter()
            .filter_map(|index| self.id_only_in_copy(*index, push.saved))
        {
            let copy = push.path.text();
            let message = format!(
                "the resource {} exists only in the copy {}: the command fails",
                quote_value(id.text()),
                quote_value(copy)
            );
            let help = format!("add {} to the command", quote_value(&format!("-f {copy}")));
            mistakes.push((
                Mistake::CreatedLater,
                SyntaxError::new(id.span(), message, help),
            ));
        }
        if mistakes.len() < push.parts.len() {
            mistakes.push((Mistake::StalePush, push.error()));
        }
        mistakes
    }

    /// Returns the argument of a part that names a resource which was created in a copy, since the part `saved`.
    fn id_only_in_copy(&self, index: usize, saved: usize) -> Option<&SpannedText> {
        let arguments = |index: usize| match &self.parts[index] {
            Part::Call(call) => &call.arguments[..],
            _ => &[],
        };
        let created = |index| {
            arguments(index)
                .iter()
                .map(SpannedText::text)
                .skip_while(|word| *word != "create")
                .nth(1)
        };
        if created(index).is_some() {
            return None;
        }

        let in_copy = (saved..index)
            .filter(|earlier| arguments(*earlier).iter().any(|word| word.text() == "-f"));
        in_copy.filter_map(created).find_map(|id| {
            arguments(index)
                .iter()
                .skip(2)
                .find(|word| word.text() == id)
        })
    }
}

impl StalePush {
    fn error(&self) -> SyntaxError {
        let effect = if self.is_forced {
            "its push undoes them"
        } else {
            "its push fails or undoes them"
        };
        SyntaxError::new(
            self.path.span(),
            format!(
                "the copy {} of the CIB lacks the changes that the cluster got after it was saved: {effect}",
                quote_value(self.path.text())
            ),
            "save the copy after these changes, or make them in the copy too",
        )
    }
}
