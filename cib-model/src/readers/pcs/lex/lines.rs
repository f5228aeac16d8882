//! Splits pcs output into lines, and rejoins those that were wrapped to the terminal width.

use super::split::trimmed;
use crate::readers::draft::{Repairs, SpannedText};
use crate::readers::paste;
use crate::readers::pcs::detect;

/// A logical line of pcs output.
#[derive(Debug)]
pub(in crate::readers::pcs) struct Line {
    /// The number of leading whitespace characters.
    pub(in crate::readers::pcs) indent: usize,
    /// The text without surrounding whitespace.
    pub(in crate::readers::pcs) text: SpannedText,
    /// The width of the last physical line, including its indentation.
    width: usize,
    /// The text of the last physical line.
    tail: String,
}

/// The extra indentation that pcs gives to the remainder of a wrapped line. Nothing else is indented by this amount.
const WRAP_INDENT: usize = 4;

/// Returns all non-empty lines, and rejoins those that pcs 0.10.14 and later wrap to the terminal width.
pub(in crate::readers::pcs) fn read_lines(
    output: &[SpannedText],
    repairs: &mut Repairs,
) -> Vec<Line> {
    let mut lines = Vec::new();
    for line in paste::rejoin_output(output, repairs, starts_new_line) {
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
    rejoin_wrapped(lines)
}

/// Returns whether a line is a real line rather than the remainder of one that a terminal wrapped.
///
/// pcs starts only headings and resources in the first column, and the oldest releases indent by one space.
fn starts_new_line(line: &str) -> bool {
    let text = line.trim_start_matches(is_blank);
    let first = text.split(is_blank).next().unwrap_or_default();
    match line.len() - text.len() {
        0 => {
            detect::is_ignorable(text)
                || (text.starts_with(|c: char| c.is_ascii_uppercase()) && text.contains(':'))
        }
        1 => !first.starts_with('(') && !first.contains('='),
        _ => true,
    }
}

pub(in crate::readers::pcs) fn is_blank(c: char) -> bool {
    c.is_whitespace() || matches!(c, '\u{feff}' | '\u{200b}')
}

fn rejoin_wrapped(lines: Vec<Line>) -> Vec<Line> {
    let is_rest = |line: &Line, next: &Line| next.indent == line.indent + WRAP_INDENT;
    // Estimate the terminal width from the longest wrapped line: a word that is too long for a line fills it
    // completely.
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
            let end = self.text.span().end();
            let start = rest.text.span().start();
            self.text.push(&SpannedText::replaced(
                " ",
                crate::text::Span::new(end, start),
            ));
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
        let output: Vec<_> = paste::lines(&SpannedText::verbatim(text, 0)).collect();
        let lines = read_lines(&output, &mut Repairs::default()).into_iter();
        lines.map(|line| line.text.text().to_owned()).collect()
    }

    #[test]
    fn rejoins_wrapped_lines() {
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
