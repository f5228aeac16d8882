//! The advice of a finding: one sentence that knows its steps, so that a report can also show it as a list.

use std::fmt;
use std::ops::{Deref, Range};

/// The number of steps from which a list is easier to follow than a sentence.
const MIN_LISTED: usize = 3;

/// Advice on how to fix a problem. It dereferences to its text.
///
/// ```
/// use cib_rules::finding::Help;
///
/// let help = Help::first("edit the file").then("copy it").and("load it");
/// assert_eq!(&*help, "first edit the file; then copy it, and load it");
/// assert_eq!(help.list().unwrap().steps, ["edit the file", "copy it", "load it"]);
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Help {
    text: String,
    /// The length of the words before the steps that are no step themselves.
    introduction: usize,
    /// The steps in `text`. The gaps between them have only connecting words, such as "; then".
    steps: Vec<Range<usize>>,
    /// The start of the words after the steps.
    remark: Option<usize>,
    /// Whether the last step has a condition, which also covers what [follows from it](Self::then).
    is_conditional: bool,
    /// Whether it asks the user something, such as "did you mean `two_node`?".
    is_question: bool,
}

/// A [`Help`] with enough steps for a numbered list.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct StepList<'h> {
    /// The words before the list, such as an alternative to all steps.
    pub introduction: Option<&'h str>,
    /// The steps, in their order.
    pub steps: Vec<&'h str>,
    /// The words after the list, such as a condition for all steps.
    pub remark: Option<&'h str>,
}

impl Help {
    /// Returns the steps, if there are three or more.
    pub fn list(&self) -> Option<StepList<'_>> {
        (self.steps.len() >= MIN_LISTED).then(|| StepList {
            introduction: (self.introduction > 0).then(|| &self.text[..self.introduction]),
            steps: Vec::from_iter(self.steps.iter().map(|step| &self.text[step.clone()])),
            remark: self.remark.map(|start| &self.text[start..]),
        })
    }

    /// Returns the text.
    pub fn into_string(self) -> String {
        self.text
    }

    /// Starts a help with the word "first", which a list does not need.
    pub fn first(steps: impl Into<Self>) -> Self {
        steps.into().shifted("first ")
    }

    /// Creates a help that asks, because the remedy is a guess.
    pub fn question(text: impl Into<String>) -> Self {
        Self {
            is_question: true,
            ..Self::from(text)
        }
    }

    /// Puts steps before this help. A question follows them without "then", because it is no step.
    #[must_use]
    pub fn after(self, steps: Self) -> Self {
        if self.is_question {
            steps.join("; ", self)
        } else {
            steps.then(self.without_first())
        }
    }

    /// Makes all steps one, which applies only on a condition that it states. Numbered, they would seem to apply always.
    pub fn conditional(steps: impl Into<Self>) -> Self {
        Self {
            is_conditional: true,
            ..Self::from(steps.into().text)
        }
    }

    /// Puts a condition such as "if it stays down, " before all steps.
    #[must_use]
    pub fn only_if(self, condition: &str) -> Self {
        if condition.is_empty() {
            return self;
        }
        Self::conditional(format!("{condition}{self}"))
    }

    /// Appends the steps that complete the last one, after "then". They share its condition, or its question.
    #[must_use]
    pub fn then(mut self, next: impl Into<Self>) -> Self {
        // "did you mean `two_node`?"
        let is_question = self.ends_with('?');
        let joint = if is_question {
            " Afterwards, "
        } else {
            "; then "
        };
        if is_question || self.is_conditional || self.remark.is_some() {
            self.push_str(&format!("{joint}{}", next.into()));
            self.is_conditional = true;
            return self;
        }
        self.join(joint, next)
    }

    /// Appends further steps after "and".
    #[must_use]
    pub fn and(self, next: impl Into<Self>) -> Self {
        self.join(", and ", next)
    }

    /// Appends further steps after a `joint`. A list leaves that out, so it must not have a condition.
    #[must_use]
    pub fn join(mut self, joint: &str, next: impl Into<Self>) -> Self {
        // A list has no text between its steps.
        if self.remark.take().is_some() {
            self.extend_last_step();
        }
        let mut next = next.into();
        if next.introduction > 0 {
            next = Self::conditional(next);
        }

        self.text.push_str(joint);
        let next = next.shifted(&self.text);
        self.steps.extend(next.steps);
        Self {
            introduction: self.introduction,
            steps: self.steps,
            ..next
        }
    }

    /// Puts words before all steps, such as "use `+ssh`; or".
    #[must_use]
    pub fn introduced_by(self, words: &str) -> Self {
        let own = self.introduction;
        let mut help = self.shifted(&format!("{words} "));
        help.introduction = words.len() + if own > 0 { own + 1 } else { 0 };
        help
    }

    /// Appends words that are no step, such as an alternative to all steps.
    #[must_use]
    pub fn with_remark(mut self, remark: &str) -> Self {
        self.text.push_str("; ");
        self.remark.get_or_insert(self.text.len());
        self.text.push_str(remark);
        self
    }

    /// Appends words to the last step, or to the remark.
    pub fn push_str(&mut self, words: &str) {
        self.text.push_str(words);
        if self.remark.is_none() {
            self.extend_last_step();
        }
    }

    /// Removes a leading "first", so that other steps can come before.
    fn without_first(mut self) -> Self {
        const FIRST: &str = "first ";
        if self.starts_with(FIRST) {
            self.text.drain(..FIRST.len());
            self.move_offsets(|offset| offset.saturating_sub(FIRST.len()));
        }
        self
    }

    /// Applies an edit, such as a redaction, to each part of the text.
    pub fn edit_parts(&mut self, edit: impl Fn(&mut String)) {
        let mut bounds = vec![0, self.introduction];
        bounds.extend(self.steps.iter().flat_map(|step| [step.start, step.end]));
        bounds.extend(self.remark);
        bounds.push(self.text.len());
        bounds.dedup();

        let mut text = String::new();
        let mut moved = vec![0];
        for [start, end] in bounds.array_windows() {
            let mut part = self.text[*start..*end].to_owned();
            edit(&mut part);
            text.push_str(&part);
            moved.push(text.len());
        }
        self.text = text;
        self.move_offsets(|offset| moved[bounds.partition_point(|bound| *bound < offset)]);
    }

    fn extend_last_step(&mut self) {
        if let Some(last) = self.steps.last_mut() {
            last.end = self.text.len();
        }
    }

    /// Puts words at the start of the text that belong to no step.
    fn shifted(mut self, words: &str) -> Self {
        self.text.insert_str(0, words);
        let has_introduction = self.introduction > 0;
        self.move_offsets(|offset| offset + words.len());
        if !has_introduction {
            self.introduction = 0;
        }
        self
    }

    fn move_offsets(&mut self, moved: impl Fn(usize) -> usize) {
        self.introduction = moved(self.introduction);
        for step in &mut self.steps {
            *step = moved(step.start)..moved(step.end);
        }
        self.remark = self.remark.map(moved);
    }
}

/// Creates a help of one step.
impl<T: Into<String>> From<T> for Help {
    fn from(text: T) -> Self {
        let text: String = text.into();
        Self {
            introduction: 0,
            steps: Vec::from_iter(std::iter::once(0..text.len())),
            remark: None,
            is_conditional: false,
            is_question: false,
            text,
        }
    }
}

impl Deref for Help {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Help {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn three_steps() -> Help {
        Help::first("edit `a`").then("copy").and("load")
    }

    #[test]
    fn two_steps_stay_a_sentence() {
        assert_eq!(Help::first("edit").then("load").list(), None);
    }

    #[test]
    fn alternatives_get_no_number() {
        let help = three_steps()
            .introduced_by("wait; or")
            .with_remark("or not");
        assert_eq!(
            &*help,
            "wait; or first edit `a`; then copy, and load; or not"
        );
        let list = help.list().unwrap();
        assert_eq!(list.steps, ["edit `a`", "copy", "load"]);
        assert_eq!(list.introduction, Some("wait; or"));
        assert_eq!(list.remark, Some("or not"));
    }

    #[test]
    fn condition_keeps_its_steps_together() {
        let removal = three_steps().without_first().only_if("if it is gone, ");
        let help = Help::from("look").then(removal).then("wait");
        let mut help = help.join("; finally, ", "check");
        help.push_str(" (now)");
        let steps = [
            "look",
            "if it is gone, edit `a`; then copy, and load; then wait",
            "check (now)",
        ];
        assert_eq!(help.list().unwrap().steps, steps);
    }

    #[test]
    fn alternative_keeps_its_steps_together() {
        let help = three_steps().with_remark("or add it").then("load that");
        assert_eq!(
            help.list().unwrap().remark,
            Some("or add it; then load that")
        );

        let help = Help::from("look").then(three_steps().introduced_by("wait; or"));
        assert_eq!(help.list(), None);
    }

    #[test]
    fn redaction_keeps_the_steps() {
        let mut help = three_steps().introduced_by("`a`, or").with_remark("`a`");
        help.edit_parts(|part| *part = part.replace("`a`", "`****`"));
        let list = help.list().unwrap();
        assert_eq!(list.steps, ["edit `****`", "copy", "load"]);
        assert_eq!(list.introduction, Some("`****`, or"));
        assert_eq!(list.remark, Some("`****`"));
    }
}
