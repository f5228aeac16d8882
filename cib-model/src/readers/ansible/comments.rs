//! Finds the comments in YAML, for directives.

use crate::text::Span;
use crate::xml::Comment;

/// Returns the comments that have their own line. Each covers the next line, and the lines that are nested in it.
pub(crate) fn comments(text: &str) -> Vec<Comment<'_>> {
    let mut comments: Vec<Comment<'_>> = Vec::new();
    // The comments that cover the current line, with the indentation of their first line; then those before this line.
    let mut open = Vec::<(usize, usize)>::new();
    let mut waiting = 0;
    let mut offset = 0;
    let mut last_end = 0;
    let close = |comments: &mut [Comment<'_>], at: usize, end: usize| {
        if let Some(covers) = comments.get_mut(at).and_then(|it| it.covers.as_mut()) {
            *covers = Span::from_range(&(covers.range().start..end));
        }
    };

    for line in text.split_inclusive('\n') {
        let end = offset + line.trim_end().len();
        let content = line.trim_start_matches('\u{feff}').trim();
        if let Some(text) = content.strip_prefix('#') {
            let span = Span::from_range(&(end - text.len()..end));
            let covers = None;
            comments.push(Comment { text, span, covers });
        } else if !content.is_empty() {
            // A list can have the same indentation as its key.
            let start = end - content.len();
            let indent = 2 * (start - offset) + usize::from(content.starts_with('-'));
            while let Some((at, _)) = open.pop_if(|(_, outer)| indent <= *outer) {
                close(&mut comments, at, last_end);
            }

            for (at, comment) in comments.iter_mut().enumerate().skip(waiting) {
                comment.covers = Some(Span::from_range(&(start..end)));
                open.push((at, indent));
            }
            (waiting, last_end) = (comments.len(), end);
        }
        offset += line.len();
    }

    for (at, _) in open {
        close(&mut comments, at, last_end);
    }
    comments
}
