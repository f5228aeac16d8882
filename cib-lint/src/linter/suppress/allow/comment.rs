//! `<!-- cib-lint: allow(RULE) REASON -->`: accepts what is found in the next element.

use cib_model::input::comments_with;
use cib_model::text::{quote_value, suggest};
use cib_model::xml::Comment;
use cib_model::{SourceFile, Span};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Subject};

/// What the comments for this program begin with.
const MARK: &str = "cib-lint:";

/// The comments of a file that are for this program.
#[derive(Debug, Default)]
pub(crate) struct Instructions {
    pub(crate) allows: Vec<CommentAllow>,
    /// What is wrong with the others.
    pub(crate) mistakes: Vec<Finding>,
}

/// One rule in one comment.
#[derive(Debug)]
pub(crate) struct CommentAllow {
    pub(crate) rule: &'static Rule,
    pub(crate) reason: String,
    /// The element for which it is.
    pub(crate) covers: Span,
    /// The name of the rule.
    place: Span,
}

impl Instructions {
    pub(crate) fn of(source: &SourceFile) -> Self {
        let mut instructions = Self::default();
        for comment in comments_with(source, MARK) {
            // Others may speak of this program, too.
            if comment.text.trim_start().starts_with(MARK) {
                instructions.read(source, &comment);
            }
        }
        instructions
    }

    fn read(&mut self, source: &SourceFile, comment: &Comment<'_>) {
        let instruction = comment.text.trim();
        let whole = within(source, instruction);
        let Some((rules, reason)) = parts(instruction) else {
            let message = "cib-lint does not understand this comment";
            return self.wrong(whole, message, "write `cib-lint: allow(RULE) REASON`");
        };
        let Some(covers) = comment.covers else {
            let message = "no element follows this comment: it allows nothing";
            return self.wrong(whole, message, "move the comment before the element");
        };
        let reason = reason.split_whitespace().collect::<Vec<_>>().join(" ");
        if reason.is_empty() {
            let message = "this comment gives no reason: it allows nothing";
            return self.wrong(whole, message, "write the reason after the `)`");
        }
        for name in rules.split(',').map(str::trim) {
            let place = within(source, name);
            if let Some(rule) = cib_rules::find(name) {
                self.allows.push(CommentAllow {
                    rule,
                    reason: reason.clone(),
                    covers,
                    place,
                });
                continue;
            }
            let help = match suggest(name, cib_rules::ALL.iter().map(|rule| rule.id)) {
                Some(nearest) => format!("did you mean `{nearest}`?"),
                None => "name a rule that `cib-lint rules` lists".to_owned(),
            };
            let message = format!(
                "{} is not a rule: this comment does not allow it",
                quote_value(name)
            );
            self.wrong(place, message, help);
        }
    }

    fn wrong(&mut self, place: Span, message: impl Into<String>, help: impl Into<String>) {
        self.mistakes.push(mistake(place, message).help(help));
    }
}

impl CommentAllow {
    /// What to say if nothing was found that it accepts.
    pub(crate) fn unused(&self) -> Finding {
        let message = format!(
            "this comment allows `{}`, but the next element has no such problem",
            self.rule.id
        );
        mistake(self.place, message).help("remove the comment")
    }
}

fn mistake(place: Span, message: impl Into<String>) -> Finding {
    Finding::new(Subject::new("comment", ""), place, message)
}

/// The rules and the reason of `cib-lint: allow(RULES) REASON`.
fn parts(instruction: &str) -> Option<(&str, &str)> {
    let rest = instruction.strip_prefix(MARK)?.trim_start();
    let rest = rest.strip_prefix("allow")?.trim_start();
    let (rules, reason) = rest.strip_prefix('(')?.split_once(')')?;
    let reason = reason.trim_start_matches(|c: char| c.is_whitespace() || c == ':');
    (!rules.trim().is_empty()).then_some((rules, reason))
}

/// The place of a part of the text.
fn within(source: &SourceFile, part: &str) -> Span {
    let start = part.as_ptr().addr() - source.text().as_ptr().addr();
    let at = |byte: usize| u32::try_from(byte).unwrap_or(u32::MAX);
    Span::new(at(start), at(start + part.len()))
}
