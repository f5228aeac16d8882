//! Splits the calls of pcs in a text into words, as a shell does.

use crate::input::calls::{Call, Calls, Effect, Program};
use crate::input::draft::{SpannedText, values};
use crate::input::pcs::lex::lines::is_blank;
use crate::input::pcs::lex::split;
use crate::text::Span;

/// A call of pcs that changes the configuration.
pub(super) struct Command {
    /// The words after `pcs`.
    pub(super) words: Vec<SpannedText>,
    pub(super) span: Span,
    /// The next line, if it has more arguments but no backslash joins it to the call.
    pub(super) unjoined_line: Option<Span>,
}

/// Returns the calls of pcs that change the configuration.
pub(super) fn find_commands(all: &SpannedText) -> impl Iterator<Item = Command> {
    let text = all.text();
    let mut done = 0;
    Calls::find(text).all.into_iter().filter_map(move |call| {
        // Skip a call that is inside a multi-line quoted value of the previous call.
        if call.start < done || call.program != Program::Pcs || call.effect(text) != Effect::Changes
        {
            return None;
        }
        let (words, end) = split_call(all, &call);
        done = end;
        let is_multiline = text[call.arguments.end.min(end)..end]
            .trim_end()
            .contains('\n');
        let last = if is_multiline {
            end
        } else {
            call.arguments.end
        };
        let command = split::trimmed(&all.slice(call.start..last));
        Some(Command {
            words,
            span: command.span(),
            unjoined_line: unjoined_arguments_line(all, &call).filter(|_| !is_multiline),
        })
    })
}

/// Returns the line after a call if it looks like more arguments rather than a shell assignment.
fn unjoined_arguments_line(all: &SpannedText, call: &Call) -> Option<Span> {
    let text = all.text();
    let rest = text[call.arguments.end..].trim_start_matches([' ', '\t', '\\']);
    let rest = rest.strip_prefix('\n').filter(|_| !call.is_quoted)?;
    let line = rest.split('\n').next()?;
    let own = text[..call.start].rsplit('\n').next()?;
    let indent = |line: &str| line.len() - line.trim_start().len();
    let mut words = line.split_whitespace();
    let (first, second) = (words.next()?, words.next().unwrap_or_default());
    let is_argument = match first.split_once('=') {
        Some((name, _)) => {
            let is_name = name.starts_with(|c: char| c.is_ascii_lowercase() || c == '-');
            let is_ours = name.contains('-') || name.starts_with("pcmk_") || second == "op";
            is_name && (is_ours || indent(line) > indent(own))
        }
        None => {
            matches!(first, "op" | "meta") && line.contains('=')
                || matches!(first, "--group" | "--clone" | "--disabled")
        }
    };
    let start = text.len() - rest.len();
    is_argument.then(|| split::trimmed(&all.slice(start..start + line.len())).span())
}

/// Returns the words of a call, and the offset where the next call can start.
fn split_call(all: &SpannedText, call: &Call) -> (Vec<SpannedText>, usize) {
    let start = call.arguments.start;
    let text = all.text();
    let mut reader = WordSplitter {
        all,
        text: if call.is_quoted {
            &text[..call.arguments.end]
        } else {
            text
        },
        folded_until: call.arguments.end,
        words: Vec::new(),
        word: None,
        run: start..start,
    };
    if let Some(end) = reader.read(start) {
        return (reader.words, end);
    }
    // A quote is never closed, so fall back to splitting at whitespace.
    (
        split::words(&all.slice(call.arguments.clone())),
        call.arguments.end,
    )
}

struct WordSplitter<'t> {
    all: &'t SpannedText,
    text: &'t str,
    /// Newlines before this offset count as spaces, because YAML folds those lines.
    folded_until: usize,
    words: Vec<SpannedText>,
    word: Option<SpannedText>,
    /// The bytes that belong to the current word but are not yet appended to `word`.
    run: std::ops::Range<usize>,
}

impl WordSplitter<'_> {
    /// Reads words until the command ends, and returns the end offset. Returns `None` if a quote is not closed.
    fn read(&mut self, start: usize) -> Option<usize> {
        let mut quote = None;
        let mut characters = self.text[start..].char_indices().peekable();
        while let Some((at, c)) = characters.next() {
            let at = start + at;
            if quote != Some('\'')
                && let Some(length) = self.placeholder_length(at)
            {
                self.add(at, c);
                while let Some((next, c)) = characters.next_if(|(it, _)| start + it < at + length) {
                    self.add(start + next, c);
                }
                continue;
            }
            match (quote, c) {
                (Some(open), _) if open == c => quote = None,
                (Some('"') | None, '\\') => match characters.next() {
                    Some((_, '\n')) => {}
                    Some((_, '\r')) => {
                        characters.next_if(|(_, c)| *c == '\n');
                    }
                    Some((next, c)) => self.add(start + next, c),
                    None => break,
                },
                (None, '"' | '\'') => {
                    quote = Some(c);
                    self.word.get_or_insert_default();
                    // Record a span even if the quoted value is empty.
                    let here = self.all.slice(at + 1..at + 1);
                    self.flush();
                    self.word.get_or_insert_default().push(&here);
                }
                (None, '\n') if at < self.folded_until => self.end_word(),
                (None, '\n' | ';' | '&' | '|' | '(' | ')') => {
                    self.end_word();
                    return Some(at + 1);
                }
                (None, '#') if self.word.is_none() && self.run.is_empty() => {
                    let line = self.text[at..].find('\n');
                    return Some(line.map_or(self.text.len(), |end| at + end));
                }
                (None, '>' | '<') if self.is_redirected(at) => {
                    self.run = at..at;
                    let end = at + redirection_length(&self.text[at..]);
                    while characters.next_if(|(it, _)| start + it < end).is_some() {}
                }
                (None, _) if is_blank(c) => self.end_word(),
                _ => self.add(at, c),
            }
        }
        self.end_word();
        quote.is_none().then_some(self.text.len())
    }

    /// Returns the length of the placeholder at offset `at`, if there is one.
    fn placeholder_length(&self, at: usize) -> Option<usize> {
        let (before, rest) = self.text.split_at(at);
        let is_value = before.trim_end_matches('"').ends_with('=');
        values::placeholder_or_command_length(rest, is_value)
    }

    /// Returns whether a redirection such as `2>/dev/null` starts at `at`, rather than a placeholder such as
    /// `<address>`.
    fn is_redirected(&self, at: usize) -> bool {
        let descriptor = self.text.get(self.run.clone()).unwrap_or_default();
        let next = self.text[at + 1..].chars().next();
        self.word.is_none()
            && descriptor.chars().all(|c| c.is_ascii_digit())
            && !(self.text[at..].starts_with('<') && next.is_some_and(char::is_alphabetic))
    }

    fn add(&mut self, at: usize, c: char) {
        if self.run.end != at || self.run.is_empty() {
            self.flush();
            self.run = at..at;
        }
        self.run.end = at + c.len_utf8();
    }

    fn flush(&mut self) {
        if !self.run.is_empty() {
            let piece = self.all.slice(self.run.clone());
            self.word.get_or_insert_default().push(&piece);
        }
        self.run = self.run.end..self.run.end;
    }

    fn end_word(&mut self) {
        self.flush();
        self.words.extend(self.word.take());
    }
}

/// Returns the length of a redirection: `> file`, `>>file` or `>&1`.
fn redirection_length(text: &str) -> usize {
    let target = text.trim_start_matches(['<', '>', '&']);
    let target = target.trim_start_matches([' ', '\t']);
    let length = target.find(|c: char| is_blank(c) || ";|&()".contains(c));
    text.len() - target.len() + length.unwrap_or(target.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn call_words(text: &str) -> Vec<Vec<String>> {
        let words = |words: Vec<SpannedText>| words.iter().map(|it| it.text().to_owned()).collect();
        let all = SpannedText::verbatim(text, 0);
        let calls = Calls::find(text).all.into_iter();
        calls.map(|call| words(split_call(&all, &call).0)).collect()
    }

    #[test]
    fn finds_calls_among_other_commands() {
        let text = "#!/bin/sh
# pcs old
set -e
pcs resource create ip IPaddr2 'options=a b' \\
   q=\"say \\\"hi\\\"\" x= # a comment
sudo pcs -f cib constraint ; pcs tag create t a && pcs x
echo pcs
";
        let expected: [&[&str]; 4] = [
            &[
                "resource",
                "create",
                "ip",
                "IPaddr2",
                "options=a b",
                "q=say \"hi\"",
                "x=",
            ],
            &["-f", "cib", "constraint"],
            &["tag", "create", "t", "a"],
            &["x"],
        ];
        assert_eq!(call_words(text), expected);
    }

    #[test]
    fn skips_redirections() {
        for text in [
            "pcs a b >/dev/null 2>&1\n",
            "pcs a > file b 2>> log\n",
            "pcs a b \\\n  > /dev/null; ls",
        ] {
            assert_eq!(call_words(text)[0][..2], ["a", "b"], "{text}");
            assert_eq!(call_words(text)[0].len(), 2, "{text}");
        }
        assert_eq!(
            call_words("pcs a x=<ip> <node> 1>2\n"),
            [["a", "x=<ip>", "<node>"]]
        );
    }

    #[test]
    fn keeps_backtick_command_in_value() {
        for text in ["pcs a x=`f -i` b", "pcs a x=\"`f -i`\" b"] {
            assert_eq!(call_words(text), [["a", "x=`f -i`", "b"]], "{text}");
        }
        assert_eq!(call_words("pcs a `b`, pcs"), [["a", "`b`,", "pcs"]]);
    }

    #[test]
    fn finds_calls_in_guides_and_playbooks() {
        for text in [
            "# pcs status x",
            "[root@z1 ~]# pcs status x",
            "  - name: y\n    command: pcs status x\n",
            "1. pcs status x\n",
        ] {
            assert_eq!(call_words(text), [["status", "x"]], "{text}");
        }
        assert_eq!(
            call_words("The command pcs status x"),
            Vec::<Vec<String>>::new()
        );
        assert_eq!(call_words("pcs it's x\n"), [["it's", "x"]]);
    }
}
