//! Splits a text into words and removes their quotes, as both a POSIX shell and crm do.

use crate::readers::draft::{SpannedText, values};
use crate::text::SyntaxError;

/// Typographic double quotes, which word processors and web pages substitute for straight quotes.
const TYPOGRAPHIC_DOUBLE_QUOTES: [char; 4] = ['“', '”', '„', '«'];
const TYPOGRAPHIC_SINGLE_QUOTES: [char; 2] = ['‘', '’'];

/// Splits a command into words, and removes quotes and escapes. Quotes can start in the middle of a word.
pub(in crate::readers) fn split(command: &SpannedText) -> Result<Vec<SpannedText>, SyntaxError> {
    let mut splitter = WordSplitter {
        command,
        text: command.text(),
        at: 0,
        word: None,
        words: Vec::new(),
    };
    while let Some(c) = splitter.peek() {
        splitter.consume(c)?;
    }
    splitter.end_word();
    Ok(splitter.words)
}

/// Returns the quote that is still open at the end of a line. `open` is the quote that was open at its start.
pub(in crate::readers) fn open_quote(text: &str, mut open: Option<char>) -> Option<char> {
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

struct WordSplitter<'c> {
    command: &'c SpannedText,
    text: &'c str,
    at: usize,
    word: Option<SpannedText>,
    words: Vec<SpannedText>,
}

impl WordSplitter<'_> {
    fn peek(&self) -> Option<char> {
        self.text[self.at..].chars().next()
    }

    fn consume(&mut self, c: char) -> Result<(), SyntaxError> {
        let rest = &self.text[self.at..];
        match c {
            _ if is_blank(c) => {
                self.end_word();
                self.at += c.len_utf8();
            }
            '"' | '\'' => return self.read_quoted(c),
            '\\' => {
                let escaped = rest[1..].chars().next().map_or(0, char::len_utf8);
                self.push(self.at + 1, self.at + 1 + escaped);
                self.at += 1 + escaped;
            }
            _ if TYPOGRAPHIC_DOUBLE_QUOTES.contains(&c)
                && find_closing_quote(rest, &TYPOGRAPHIC_DOUBLE_QUOTES).is_some() =>
            {
                self.read_typographic_quoted(&TYPOGRAPHIC_DOUBLE_QUOTES);
            }
            _ if TYPOGRAPHIC_SINGLE_QUOTES.contains(&c)
                && self.is_at_value()
                && find_closing_quote(rest, &TYPOGRAPHIC_SINGLE_QUOTES).is_some() =>
            {
                self.read_typographic_quoted(&TYPOGRAPHIC_SINGLE_QUOTES);
            }
            // Template expressions and placeholders can contain spaces.
            '{' | '<' | '$' | '`' if self.placeholder_length().is_some() => {
                let end = self.placeholder_length().unwrap_or(rest.len());
                self.push_placeholder(self.at, self.at + end);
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

    /// Returns whether the current position is the start of a value, directly after `=`.
    fn is_at_value(&self) -> bool {
        let word = self.word.as_ref();
        word.is_some_and(|word| word.text().ends_with('='))
    }

    /// Returns the length of the placeholder at the current position: `{{ ip }}`, `$(hostname -s)`, `<ip 1>` or a
    /// command in backticks.
    fn placeholder_length(&self) -> Option<usize> {
        let rest = &self.text[self.at..];
        if let Some(length) = values::placeholder_or_command_length(rest, self.is_at_value()) {
            return Some(length);
        }
        let end = rest
            .find('>')
            .filter(|_| rest.starts_with('<') && self.is_at_value())?;
        (!rest[..end].contains('=')).then_some(end + 1)
    }

    /// Consumes a quoted string and appends its content to the current word.
    fn read_quoted(&mut self, quote: char) -> Result<(), SyntaxError> {
        let open = self.at;
        // Start a word even if the quotes are empty.
        self.push(open + 1, open + 1);

        let mut start = open + 1;
        let mut characters = self.text[start..].char_indices();
        while let Some((at, c)) = characters.next() {
            let at = open + 1 + at;
            // A template expression can contain the same quotes.
            if matches!(c, '{' | '<')
                && let Some(length) = values::placeholder_length(&self.text[at..])
            {
                characters.find(|(it, c)| open + 1 + it + c.len_utf8() >= at + length);
                self.push(start, at);
                self.push_placeholder(at, at + length);
                start = at + length;
                continue;
            }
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

        Err(SyntaxError::new(
            self.command.slice(open..open + 1).span(),
            "the closing quote is missing",
            "add the closing quote",
        ))
    }

    fn read_typographic_quoted(&mut self, quotes: &[char]) {
        let rest = &self.text[self.at..];
        let first = rest.chars().next().map_or(0, char::len_utf8);
        let end = find_closing_quote(rest, quotes).unwrap_or(rest.len());
        self.push(self.at + first, self.at + end);
        let last = rest[end..].chars().next().map_or(0, char::len_utf8);
        self.at += end + last;
    }

    fn push(&mut self, start: usize, end: usize) {
        let piece = self.command.slice(start..end);
        self.word.get_or_insert_default().push(&piece);
    }

    /// Appends a placeholder without any `=`, so that `<%= name %>` does not look like a name-value pair.
    fn push_placeholder(&mut self, start: usize, end: usize) {
        let mut piece = self.command.slice(start..end);
        if piece.text().contains('=') {
            piece = SpannedText::replaced(piece.text().replace('=', ""), piece.span());
        }
        self.word.get_or_insert_default().push(&piece);
    }

    fn end_word(&mut self) {
        self.words.extend(self.word.take());
    }
}

/// Returns the offset of the quote that closes the one at the start of `text`.
fn find_closing_quote(text: &str, quotes: &[char]) -> Option<usize> {
    let first = text.chars().next()?.len_utf8();
    let end = text[first..].find(|c| quotes.contains(&c))?;
    Some(first + end)
}

pub(in crate::readers) fn is_typographic(c: char) -> bool {
    TYPOGRAPHIC_DOUBLE_QUOTES.contains(&c) || TYPOGRAPHIC_SINGLE_QUOTES.contains(&c)
}

/// Returns whether a character separates words. This includes the no-break space, although crm treats it as part of a
/// word.
pub(in crate::readers) fn is_blank(c: char) -> bool {
    c.is_whitespace()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::Span;

    fn words(text: &str) -> Vec<String> {
        let words = split(&SpannedText::verbatim(text, 0)).unwrap();
        words.iter().map(|word| word.text().to_owned()).collect()
    }

    #[test]
    fn splits_words_like_a_shell() {
        assert_eq!(words(r#"a  b="c d" e='"f"'"#), ["a", "b=c d", "e=\"f\""]);
        assert_eq!(words(r#"a"b c"d "" e\ f"#), ["ab cd", "", "e f"]);
        assert_eq!(words(r#""say \"hi\" \n""#), [r#"say "hi" \n"#]);
        assert_eq!(words("a\u{a0}b"), ["a", "b"]);
    }

    #[test]
    fn keeps_typographic_quotes_and_templates_in_one_word() {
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
    fn word_keeps_its_span() {
        let text = r#"  x="a b" "#;
        let word = &split(&SpannedText::verbatim(text, 100)).unwrap()[0];
        let (_, value) = word.split_once('=').unwrap();
        assert_eq!((value.text(), value.span()), ("a b", Span::new(105, 108)));
    }

    #[test]
    fn reports_unclosed_quote_at_its_span() {
        let error = split(&SpannedText::verbatim("a b=\"c d", 0)).unwrap_err();
        assert_eq!(error.span, Span::new(4, 5));
        assert_eq!(open_quote("a b=\"c d", None), Some('"'));
        assert_eq!(open_quote("e\" f", Some('"')), None);
        assert_eq!(open_quote(r#"a b="c \" d" '"'"#, None), None);
    }
}
