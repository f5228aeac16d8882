//! Finds the comments in a configuration. Pacemaker preserves comments, so tools can use them for directives.

use crate::readers::ansible;
use crate::readers::document::play::Play;
use crate::readers::translation::Translation;
use crate::text::{SourceFile, Span};
use crate::xml::{Comment, Document};

/// Returns the comments that contain `word`, in source order.
///
/// In crm and pcs syntax and in YAML, a comment is a line that begins with `#`. For any other text that is not well-formed XML, the
/// result is empty.
///
/// ```
/// use cib_model::SourceFile;
/// use cib_model::input::comments_with;
///
/// let source = SourceFile::new("cib.xml", "<nodes><!-- old: --><node id='1'/><!-- new --></nodes>");
/// let comments = comments_with(&source, "old:");
/// assert_eq!(comments.len(), 1);
/// assert_eq!(source.slice(comments[0].covers.unwrap()), "<node id='1'/>");
/// ```
pub fn comments_with<'a>(source: &'a SourceFile, word: &str) -> Vec<Comment<'a>> {
    // Most documents do not contain the word, so avoid parsing them again.
    if memchr::memmem::find(source.text().as_bytes(), word.as_bytes()).is_none() {
        return Vec::new();
    }

    let mut comments = match Document::comments(source) {
        Ok(comments) => comments,
        Err(_)
            if Play::of(source).map_or_else(|| ansible::is_role_file(source), Play::calls_role) =>
        {
            ansible::comments(source.text())
        }
        Err(_) => Translation::of(source)
            .map_or_else(Vec::new, |it| line_comments(source, it.statements())),
    };
    comments.retain(|comment| comment.text.contains(word));
    // The comment of a task that does not run must not apply to the next one.
    for task in Play::of(source)
        .into_iter()
        .flat_map(|play| &play.skipped_tasks)
    {
        comments.retain(|comment| {
            task.end() < comment.span.start()
                || comment
                    .covers
                    .is_some_and(|next| next.start() < task.start())
        });
    }
    comments
}

/// Returns the comment lines of a script, each with the next line of commands and its continuation lines.
pub fn comments_above_lines(source: &SourceFile) -> Vec<Comment<'_>> {
    let mut lines = Vec::<Span>::new();
    let mut start = 0;
    let mut is_continued = false;
    for line in source.text().split_inclusive('\n') {
        let content = line.trim();
        let span = Span::from_range(&(start..start + line.trim_end().len()));
        match lines.last_mut() {
            Some(last) if is_continued => *last = last.union(span),
            _ if content.is_empty() || content.starts_with('#') => {}
            _ => lines.push(span),
        }
        is_continued = content.ends_with('\\') && !content.starts_with('#');
        start += line.len();
    }
    line_comments(source, &lines)
}

/// Returns the lines that begin with `#`, each with the span of the statement that follows it.
fn line_comments<'a>(source: &'a SourceFile, statements: &[Span]) -> Vec<Comment<'a>> {
    let mut comments = Vec::new();
    let mut start = 0;
    for line in source.text().split_inclusive('\n') {
        let content = line.trim_end();
        if let Some(text) = content.trim_start().strip_prefix('#') {
            let end = start + content.len();
            let span = Span::from_range(&(end - text.len()..end));
            let next = statements.partition_point(|command| command.start() < span.end());
            comments.push(Comment {
                text,
                span,
                covers: statements.get(next).copied(),
            });
        }
        start += line.len();
    }
    comments
}
