//! A command to words, as a POSIX shell splits them, each with its place.

use crate::input::draft::{Phrase, values};
use crate::text::SyntaxError;

/// Characters that word processors and web pages put in the place of straight quotes.
const DOUBLE: [char; 4] = ['“', '”', '„', '«'];
const SINGLE: [char; 2] = ['‘', '’'];

/// The words of a command: quotes and escapes are taken away, and may stand in the middle of a word.
pub(in crate::input) fn split(command: &Phrase) -> Result<Vec<Phrase>, SyntaxError> {
    let mut splitter = Splitter {
        command,
        text: command.text(),
        at: 0,
        word: None,
        words: Vec::new(),
    };
    while let Some(c) = splitter.next() {
        splitter.take(c)?;
    }
    splitter.end_word();
    Ok(splitter.words)
}

/// The quote that is open behind a line, so that the value goes on in the next one. `open` is that before the line.
pub(in crate::input) fn open_quote(text: &str, mut open: Option<char>) -> Option<char> {
    let mut is_escaped = false;
    for c in text.chars() {
        match open {
            _ if is_escaped => is_escaped = false,
            None | Some('"') if c == '\\' => is_escaped = true,
            None if matches!(c, '"' | '\'') => open = Some(c),
            Some(quote) if c == quote => open = None,
            _ => {}
        }
    }
    open
}

struct Splitter<'c> {
    command: &'c Phrase,
    text: &'c str,
    at: usize,
    word: Option<Phrase>,
    words: Vec<Phrase>,
}

impl Splitter<'_> {
    fn next(&self) -> Option<char> {
        self.text[self.at..].chars().next()
    }

    fn take(&mut self, c: char) -> Result<(), SyntaxError> {
        let rest = &self.text[self.at..];
        match c {
            _ if is_blank(c) => {
                self.end_word();
                self.at += c.len_utf8();
            }
            '"' | '\'' => return self.quoted(c),
            '\\' => {
                let escaped = rest[1..].chars().next().map_or(0, char::len_utf8);
                self.push(self.at + 1, self.at + 1 + escaped);
                self.at += 1 + escaped;
            }
            _ if DOUBLE.contains(&c) && closing(rest, &DOUBLE).is_some() => {
                self.typographic(&DOUBLE);
            }
            _ if SINGLE.contains(&c) && self.is_value() && closing(rest, &SINGLE).is_some() => {
                self.typographic(&SINGLE);
            }
            // A template may have blanks in its braces, and what a person has yet to fill in, too.
            '{' | '<' | '$' | '`' if self.placeholder().is_some() => {
                let end = self.placeholder().unwrap_or(rest.len());
                self.push(self.at, self.at + end);
                self.at += end;
            }
            _ => {
                let is_special =
                    |c: char| is_blank(c) || "\"'\\{<$`".contains(c) || is_typographic(c);
                let first = c.len_utf8();
                let end = rest[first..].find(is_special);
                let end = end.map_or(rest.len(), |end| first + end);
                self.push(self.at, self.at + end);
                self.at += end;
            }
        }
        Ok(())
    }

    /// Whether a value begins here.
    fn is_value(&self) -> bool {
        let word = self.word.as_ref();
        word.is_some_and(|word| word.text().ends_with('='))
    }

    /// The length of `{{ ip }}`, `$(hostname -s)`, `<ip 1>` or a command in backticks.
    fn placeholder(&self) -> Option<usize> {
        let rest = &self.text[self.at..];
        if let Some(length) = values::filled_in_length(rest, self.is_value()) {
            return Some(length);
        }
        let end = rest
            .find('>')
            .filter(|_| rest.starts_with('<') && self.is_value())?;
        (!rest[..end].contains('=')).then_some(end + 1)
    }

    /// What is between two quotes of this kind.
    fn quoted(&mut self, quote: char) -> Result<(), SyntaxError> {
        let open = self.at;
        // An empty value is a word, too.
        self.push(open + 1, open + 1);
        let mut start = open + 1;
        let mut characters = self.text[start..].char_indices();
        while let Some((at, c)) = characters.next() {
            let at = open + 1 + at;
            if c == quote {
                self.push(start, at);
                self.at = at + 1;
                return Ok(());
            }
            if c == '\\' && quote == '"' {
                let next = characters.next().map(|(_, c)| c);
                if matches!(next, Some('"' | '\\')) {
                    self.push(start, at);
                    start = at + 1;
                }
            }
        }
        Err(SyntaxError {
            message: "the closing quote is missing".to_owned(),
            help: "add the closing quote".to_owned(),
            span: self.command.part(open..open + 1).place(),
        })
    }

    fn typographic(&mut self, quotes: &[char]) {
        let rest = &self.text[self.at..];
        let first = rest.chars().next().map_or(0, char::len_utf8);
        let end = closing(rest, quotes).unwrap_or(rest.len());
        self.push(self.at + first, self.at + end);
        let last = rest[end..].chars().next().map_or(0, char::len_utf8);
        self.at += end + last;
    }

    fn push(&mut self, start: usize, end: usize) {
        let piece = self.command.part(start..end);
        self.word.get_or_insert_default().push(&piece);
    }

    fn end_word(&mut self) {
        self.words.extend(self.word.take());
    }
}

/// Where the quote is that closes the one at the start of a text.
fn closing(text: &str, quotes: &[char]) -> Option<usize> {
    let first = text.chars().next()?.len_utf8();
    let end = text[first..].find(|c| quotes.contains(&c))?;
    Some(first + end)
}

pub(in crate::input) fn is_typographic(c: char) -> bool {
    DOUBLE.contains(&c) || SINGLE.contains(&c)
}

/// Also a no-break space, which crm takes for a part of a word.
pub(in crate::input) fn is_blank(c: char) -> bool {
    c.is_whitespace()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::Span;

    fn words(text: &str) -> Vec<String> {
        let words = split(&Phrase::same(text, 0)).unwrap();
        words.iter().map(|word| word.text().to_owned()).collect()
    }

    #[test]
    fn words_are_those_of_a_shell() {
        assert_eq!(words(r#"a  b="c d" e='"f"'"#), ["a", "b=c d", "e=\"f\""]);
        assert_eq!(words(r#"a"b c"d "" e\ f"#), ["ab cd", "", "e f"]);
        assert_eq!(words(r#""say \"hi\" \n""#), [r#"say "hi" \n"#]);
        assert_eq!(words("a\u{a0}b"), ["a", "b"]);
    }

    #[test]
    fn typographic_quotes_and_templates_are_one_word() {
        assert_eq!(words("a=“b c” d=‘e f’ it’s"), ["a=b c", "d=e f", "it’s"]);
        assert_eq!(words("ip={{ vip }} x={y"), ["ip={{ vip }}", "x={y"]);
        assert_eq!(words("vip_$(f a) $b $"), ["vip_$(f a)", "$b", "$"]);
        assert_eq!(words("a=`f b` `c d`"), ["a=`f b`", "`c", "d`"]);
        assert_eq!(
            words("ip=<ip 1> x a < b"),
            ["ip=<ip 1>", "x", "a", "<", "b"]
        );
    }

    #[test]
    fn a_word_knows_its_place() {
        let text = r#"  x="a b" "#;
        let word = &split(&Phrase::same(text, 100)).unwrap()[0];
        let (_, value) = word.split_once('=').unwrap();
        assert_eq!((value.text(), value.place()), ("a b", Span::new(105, 108)));
    }

    #[test]
    fn a_quote_without_end_is_a_flaw_at_its_place() {
        let flaw = split(&Phrase::same("a b=\"c d", 0)).unwrap_err();
        assert_eq!(flaw.span, Span::new(4, 5));
        assert_eq!(open_quote("a b=\"c d", None), Some('"'));
        assert_eq!(open_quote("e\" f", Some('"')), None);
        assert_eq!(open_quote(r#"a b="c \" d" '"'"#, None), None);
    }
}
