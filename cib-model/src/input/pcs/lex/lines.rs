//! The lines of a text, each as long as it was before a terminal broke it.

use super::split::trimmed;
use crate::input::draft::{Phrase, Repairs};
use crate::input::paste;
use crate::input::pcs::detect;
use crate::text::SourceFile;

/// A line as pcs wrote it.
#[derive(Debug)]
pub(in crate::input::pcs) struct Line {
    /// How many blanks are before its text.
    pub(in crate::input::pcs) indent: usize,
    /// Without blanks at its ends.
    pub(in crate::input::pcs) text: Phrase,
    /// Its length where it was broken; else where it ends.
    width: usize,
    /// Its last part, if it was broken.
    tail: String,
}

/// By how much more than its beginning the rest of a broken line is indented. Nothing else is indented so.
const WRAPPED: usize = 4;

/// All lines with text. Since pcs 0.10.14 the width of the terminal breaks them.
pub(in crate::input::pcs) fn read(source: &SourceFile, repairs: &mut Repairs) -> Vec<Line> {
    let mut lines = Vec::new();
    for line in paste::read(source.text(), repairs, is_whole) {
        let raw = line.text();
        let text = trimmed(&line);
        if !text.is_empty() {
            let indent = raw.len() - raw.trim_start_matches(is_blank).len();
            lines.push(Line {
                indent: raw[..indent].chars().count(),
                width: raw.trim_end_matches(is_blank).chars().count(),
                tail: text.text().to_owned(),
                text,
            });
        }
    }
    joined(lines)
}

/// Whether a line is no rest of another one that a terminal has broken. pcs begins only headings and resources at the first
/// column, and the oldest releases indent by one blank.
fn is_whole(line: &str) -> bool {
    let text = line.trim_start_matches(is_blank);
    let first = text.split(is_blank).next().unwrap_or_default();
    match line.len() - text.len() {
        0 => {
            detect::is_other(text)
                || text.starts_with(|c: char| c.is_ascii_uppercase()) && text.contains(':')
        }
        1 => !first.starts_with('(') && !first.contains('='),
        _ => true,
    }
}

pub(in crate::input::pcs) fn is_blank(c: char) -> bool {
    c.is_whitespace() || matches!(c, '\u{feff}' | '\u{200b}')
}

fn joined(lines: Vec<Line>) -> Vec<Line> {
    let is_rest = |line: &Line, next: &Line| next.indent == line.indent + WRAPPED;
    // A word that is too long for a line fills the terminal.
    let mut width = 0;
    let mut first = None;
    for (at, line) in lines.iter().enumerate() {
        match first {
            Some(start) if is_rest(&lines[start], line) => width = width.max(lines[at - 1].width),
            _ => first = Some(at),
        }
    }
    let mut whole: Vec<Line> = Vec::new();
    for line in lines {
        match whole.last_mut() {
            Some(last) if is_rest(last, &line) => last.join(&line, width),
            _ => whole.push(line),
        }
    }
    whole
}

impl Line {
    fn join(&mut self, rest: &Self, width: usize) {
        let last = self.tail.rsplit(' ').next().unwrap_or_default();
        let next = rest.tail.split(' ').next().unwrap_or_default();
        let room = width.saturating_sub(rest.indent);
        let is_too_long = last.chars().count() + next.chars().count() > room;
        let is_cut = self.width == width && is_too_long;
        let is_one_word = self.tail.ends_with('-') || next.starts_with("--") || is_cut;
        if !is_one_word {
            let end = self.text.place().end();
            let start = rest.text.place().start();
            self.text
                .push(&Phrase::instead(" ", crate::text::Span::new(end, start)));
        }
        self.text.push(&rest.text);
        self.width = rest.width;
        self.tail.clone_from(&rest.tail);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(text: &str) -> Vec<String> {
        let lines = read(&SourceFile::new("pcs", text), &mut Repairs::default()).into_iter();
        lines.map(|line| line.text.text().to_owned()).collect()
    }

    #[test]
    fn a_broken_line_is_joined() {
        let text = "  Resource: S2 (class=ocf provider=pacemaker
      type=Stateful)
    Docker: image=a options=\"--log-
        driver=journald\"
    Attributes: x
      config=/a/very/long/path/that/does/not
          /fit/into/one/line
      ip=192.0.2.1
";
        assert_eq!(
            texts(text),
            [
                "Resource: S2 (class=ocf provider=pacemaker type=Stateful)",
                "Docker: image=a options=\"--log-driver=journald\"",
                "Attributes: x",
                "config=/a/very/long/path/that/does/not/fit/into/one/line",
                "ip=192.0.2.1",
            ]
        );
    }
}
