//! Parses `<!-- cib-lint: allow(RULE) REASON -->`, which accepts findings in the next element.

use cib_model::input::comments_with;
use cib_model::internal::comments_above_lines;
use cib_model::text::{quote_value, suggest};
use cib_model::xml::Comment;
use cib_model::{SourceFile, Span};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Subject};

use crate::linter::selector::EXTERNAL_PREFIX;

/// The prefix of comments addressed to cib-lint.
const PREFIX: &str = "cib-lint:";

/// The `cib-lint:` comments of a file.
#[derive(Debug, Default)]
pub(crate) struct Directives {
    pub(crate) allows: Vec<CommentAllow>,
    /// Findings about invalid comments.
    pub(crate) mistakes: Vec<Finding>,
}

/// One rule that a comment allows.
#[derive(Debug)]
pub(crate) struct CommentAllow {
    pub(crate) rule: &'static Rule,
    pub(crate) reason: String,
    /// The span of the element that the comment applies to.
    pub(crate) covers: Span,
    /// The span of the rule name.
    place: Span,
}

impl Directives {
    pub(crate) fn parse(source: &SourceFile, known: &[&'static Rule]) -> Self {
        Self::among(source, comments_with(source, PREFIX), known)
    }

    /// Parses the comments of a script. Each applies to the next line, whichever program that runs.
    pub(crate) fn of_script(source: &SourceFile) -> Self {
        Self::among(source, comments_above_lines(source), &[])
    }

    fn among(source: &SourceFile, comments: Vec<Comment<'_>>, known: &[&'static Rule]) -> Self {
        let mut directives = Self::default();
        for comment in comments {
            // A comment may also just mention cib-lint further on.
            if comment.text.trim_start().starts_with(PREFIX) {
                directives.read(source, &comment, known);
            }
        }
        directives
    }

    fn read(&mut self, source: &SourceFile, comment: &Comment<'_>, known: &[&'static Rule]) {
        let directive = comment.text.trim();
        let whole = span_of(source, directive);
        let Some((rules, reason)) = split_directive(directive) else {
            let message = "cib-lint does not understand this comment";
            return self.report_invalid(whole, message, "write `cib-lint: allow(RULE) REASON`");
        };
        let Some(covers) = comment.covers else {
            let message = "no element follows this comment: it allows nothing";
            return self.report_invalid(whole, message, "move the comment before the element");
        };

        let reason = reason.split_whitespace().collect::<Vec<_>>().join(" ");
        if reason.is_empty() {
            let message = "this comment gives no reason: it allows nothing";
            return self.report_invalid(whole, message, "write the reason after the `)`");
        }

        let own = known.iter().copied();
        for name in rules.split(',').map(str::trim) {
            let place = span_of(source, name);
            if let Some(rule) =
                cib_rules::find(name).or_else(|| own.clone().find(|it| it.id == name))
            {
                self.allows.push(CommentAllow {
                    rule,
                    reason: reason.clone(),
                    covers,
                    place,
                });
                continue;
            }

            if name.starts_with(EXTERNAL_PREFIX) {
                continue;
            }

            let help = match suggest(
                name,
                cib_rules::ALL
                    .iter()
                    .copied()
                    .chain(own.clone())
                    .map(|rule| rule.id),
            ) {
                Some(nearest) => format!("did you mean `{nearest}`?"),
                None => "name a rule that `cib-lint rules` lists".to_owned(),
            };
            let message = format!(
                "{} is not a rule: this comment does not allow it",
                quote_value(name)
            );
            self.report_invalid(place, message, help);
        }
    }

    fn report_invalid(&mut self, place: Span, message: impl Into<String>, help: impl Into<String>) {
        self.mistakes
            .push(comment_finding(place, message).help(help));
    }
}

impl CommentAllow {
    /// Returns the finding for a comment that matched nothing.
    pub(crate) fn unused_finding(&self) -> Finding {
        let message = format!(
            "this comment allows `{}`, but the next element has no such problem",
            self.rule.id
        );
        comment_finding(self.place, message).help("remove the comment")
    }
}

fn comment_finding(place: Span, message: impl Into<String>) -> Finding {
    Finding::new(Subject::new("comment", ""), place, message)
}

/// Splits `cib-lint: allow(RULES) REASON` into the rules and the reason.
fn split_directive(directive: &str) -> Option<(&str, &str)> {
    let rest = directive.strip_prefix(PREFIX)?.trim_start();
    let rest = rest.strip_prefix("allow")?.trim_start();
    let (rules, reason) = rest.strip_prefix('(')?.split_once(')')?;
    let reason = reason.trim_start_matches(|c: char| c.is_whitespace() || c == ':');
    (!rules.trim().is_empty()).then_some((rules, reason))
}

/// Returns the span of `part`, which must be a slice of the source text.
fn span_of(source: &SourceFile, part: &str) -> Span {
    let start = part.as_ptr().addr() - source.text().as_ptr().addr();
    let at = |byte: usize| u32::try_from(byte).unwrap_or(u32::MAX);
    Span::new(at(start), at(start + part.len()))
}
