//! Parses `<!-- cib-lint: allow(RULE) REASON -->`, which accepts findings in the next element.

use cib_model::input::comments_with;
use cib_model::internal::{Play, comments_above_lines};
use cib_model::text::{quote_value, suggest};
use cib_model::xml::Comment;
use cib_model::{SourceFile, Span};
use cib_rules::finding::Finding;
use cib_rules::reading::COMMAND_NOT_CHECKED;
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
    /// Whether the comment accepts the call of another program, which has no finding.
    pub(crate) accepts_program: bool,
}

impl Directives {
    pub(crate) fn parse(source: &SourceFile, known: &[&'static Rule]) -> Self {
        let mut directives = Self::among(source, comments_with(source, PREFIX), known);
        if directives.allows.is_empty() && directives.mistakes.is_empty() {
            return directives;
        }

        // The comments above apply to the next call of crm or pcs. One that is meant for a line before that is no mistake.
        for call in Self::accepted_calls(source) {
            let mistakes = &mut directives.mistakes;
            mistakes.retain(|mistake| !mistake.primary.span.contains(call.place));
            for allow in &mut directives.allows {
                allow.accepts_program |=
                    allow.place == call.place && call.covers.end() <= allow.covers.start();
            }
        }
        directives
    }

    /// Returns the comments of a script that accept that the next line is not followed.
    pub(crate) fn accepted_calls(source: &SourceFile) -> Vec<CommentAllow> {
        if !source.text().contains(PREFIX) {
            return Vec::new();
        }
        let mut allows = Self::among(source, comments_above_lines(source), &[]).allows;
        allows.retain(|allow| allow.rule.covers(COMMAND_NOT_CHECKED));
        allows
    }

    fn among(source: &SourceFile, comments: Vec<Comment<'_>>, known: &[&'static Rule]) -> Self {
        let mut directives = Self::default();
        let crm_files = Play::of(source).filter(|play| play.is_crm);
        for mut comment in comments {
            // A comment at the end of one file does not apply to the next.
            if let Some(play) = crm_files {
                let (_, file) = play.file_at(comment.span.start());
                comment.covers.take_if(|next| next.start() >= file.end());
            }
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
                    accepts_program: false,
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
