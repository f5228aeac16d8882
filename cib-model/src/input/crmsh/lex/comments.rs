//! Finds the comments in a crm text: lines that begin with `#`.

use super::commands;
use crate::input::draft::{Repairs, SpannedText};
use crate::text::{SourceFile, Span};
use crate::xml::Comment;

/// Returns all comments, each with the span of the command that follows it.
pub(crate) fn comments(source: &SourceFile) -> Vec<Comment<'_>> {
    let commands = commands::split_commands(source, &mut Repairs::default()).all;
    let command_spans: Vec<_> = commands.iter().map(SpannedText::span).collect();
    let mut comments = Vec::new();
    let mut start = 0;
    for line in source.text().split_inclusive('\n') {
        let content = line.trim_end();
        if let Some(text) = content.trim_start().strip_prefix('#') {
            let end = start + content.len();
            let span = Span::from_range(&(end - text.len()..end));
            let next = command_spans.partition_point(|command| command.start() < span.end());
            comments.push(Comment {
                text,
                span,
                covers: command_spans.get(next).copied(),
            });
        }
        start += line.len();
    }
    comments
}
