//! Comments: lines that begin with `#`.

use super::commands;
use crate::input::draft::{Phrase, Repairs};
use crate::text::{SourceFile, Span};
use crate::xml::Comment;

/// All comments, each with the command behind it.
pub(crate) fn comments(source: &SourceFile) -> Vec<Comment<'_>> {
    let commands = commands::read(source, &mut Repairs::default()).all;
    let places: Vec<_> = commands.iter().map(Phrase::place).collect();
    let mut comments = Vec::new();
    let mut start = 0;
    for line in source.text().split_inclusive('\n') {
        let content = line.trim_end();
        if let Some(text) = content.trim_start().strip_prefix('#') {
            let end = start + content.len();
            let span = Span::from_range(&(end - text.len()..end));
            let next = places.partition_point(|place| place.start() < span.end());
            comments.push(Comment {
                text,
                span,
                covers: places.get(next).copied(),
            });
        }
        start += line.len();
    }
    comments
}
