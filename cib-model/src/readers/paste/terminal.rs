//! Removes terminal control sequences, which `script` and similar programs record along with the text.

use std::ops::Range;

use crate::readers::draft::SpannedText;

const ESCAPE: char = '\u{1b}';

/// Returns a line as a terminal displays it: without colors, window titles and backspaced characters.
pub(super) fn strip_controls(line: &SpannedText) -> SpannedText {
    let text = line.text();
    let is_plain = |c: char| c == '\t' || (!c.is_control() && c != '\u{feff}');
    if text.chars().all(is_plain) && !text.contains(['[', '^']) {
        return line.clone();
    }

    // `cat -v` writes escapes as `^[` and carriage returns as `^M`.
    let has_carets = text.contains("^[[");
    let mut kept: Vec<Range<usize>> = Vec::new();
    let mut at = 0;
    while let Some(c) = text[at..].chars().next() {
        let end = at + c.len_utf8();
        let skipped = match c {
            ESCAPE => escape_length(&text[at..]),
            '^' if text[at..] == *"^M" || (has_carets && text[at..].starts_with("^M")) => {
                "^M".len()
            }
            '^' | '[' | '(' => garbled_escape_length(&text[at..]).unwrap_or_default(),
            // At the right edge of the terminal, a shell writes a space and a carriage return to wrap the line.
            ' ' if text[end..].starts_with('\r') => " \r".len(),
            '\u{8}' => {
                delete_last(text, &mut kept);
                1
            }
            _ if is_plain(c) => 0,
            _ => c.len_utf8(),
        };
        if skipped > 0 {
            at += skipped;
            continue;
        }

        match kept.last_mut().filter(|run| run.end == at) {
            Some(run) => run.end = end,
            None => kept.push(at..end),
        }
        at = end;
    }

    let mut rest = SpannedText::default();
    for run in kept {
        rest.push(&line.slice(run));
    }
    rest
}

fn delete_last(text: &str, kept: &mut Vec<Range<usize>>) {
    if let Some(run) = kept.last_mut() {
        let last = text[run.clone()].chars().next_back();
        run.end -= last.map_or(0, char::len_utf8);
        if run.start == run.end {
            kept.pop();
        }
    }
}

/// Returns the length of the escape sequence at the start of `text` (ECMA-48 and xterm extensions).
fn escape_length(text: &str) -> usize {
    let code = &text[1..];
    let Some(kind) = code.chars().next() else {
        return 1;
    };
    let after = 1 + kind.len_utf8();
    let ends = match kind {
        '[' => text[after..].find(|c| !matches!(c, ' '..='?')),
        // A window title ends with BEL, or with ESC and a backslash.
        ']' | 'P' | '^' | '_' => text[after..].find(['\u{7}', '\\']),
        '(' | ')' | '#' | '%' => Some(0),
        _ => return after,
    };
    let last = ends.map(|end| after + end);
    let last = last.and_then(|end| text[end..].chars().next().map(|c| end + c.len_utf8()));
    last.unwrap_or(text.len())
}

/// Returns the length of a color code whose ESC is missing or written as `^[`, as in many tickets: `[32m`, `(B[m`.
fn garbled_escape_length(text: &str) -> Option<usize> {
    let code = text.strip_prefix("^[").unwrap_or(text);
    let has_escape = code.len() < text.len();
    let rest = if let Some(rest) = code.strip_prefix("(B") {
        let is_reset = has_escape || rest.starts_with("[m");
        return is_reset.then(|| text.len() - rest.strip_prefix("[m").unwrap_or(rest).len());
    } else {
        code.strip_prefix('[')?
    };
    let after = rest.trim_start_matches(|c: char| c.is_ascii_digit() || matches!(c, ';' | '?'));
    let is_code = has_escape || after.len() < rest.len();
    let end = after
        .strip_prefix(['m', 'K', 'h', 'l'])
        .filter(|_| is_code)?;
    Some(text.len() - end.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stripped(text: &str) -> String {
        strip_controls(&SpannedText::verbatim(text, 0))
            .text()
            .to_owned()
    }

    #[test]
    fn strips_terminal_control_sequences() {
        for (text, expected) in [
            ("\u{1b}[32mnode\u{1b}(B\u{1b}[m a", "node a"),
            (
                "\u{1b}[?2004h\u{1b}]0;root@a:~\u{7}[root@a ~]# ls",
                "[root@a ~]# ls",
            ),
            ("\u{1b}]8;;file\u{1b}\\a b", "a b"),
            ("\u{1b}=\rnode é\u{1b}>", "node é"),
            ("shoxx\u{8}\u{1b}[K\u{8}\u{1b}[Kw\u{7}", "show"),
            ("params ip=192. \r0.2.1", "params ip=192.0.2.1"),
            ("\u{feff}node a\u{1b}", "node a"),
            ("\u{8}\u{1b}[3", ""),
            ("[32mnode(B[m a=[1;36mb[0m", "node a=b"),
            ("^[[?2004l^M^[[32mnode^[(B^[[m a^[[K^M", "node a"),
            ("/^Mode/ ^M", "/^Mode/ "),
            ("/^[[:alpha:]m][m]/ [3] (B)", "/^[[:alpha:]m][m]/ [3] (B)"),
        ] {
            assert_eq!(stripped(text), expected);
        }
    }

    #[test]
    fn remaining_text_keeps_its_spans() {
        let line = strip_controls(&SpannedText::verbatim("\u{1b}[32mnode\u{1b}[m a", 100));
        assert_eq!(line.slice(5..6).span(), crate::text::Span::new(113, 114));
    }
}
