//! What tables for a terminal have in common: colours, and lines of a width.

const RESET: &str = "\u{1b}[0m";

/// How a text looks where there are colours.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[cfg_attr(
    not(feature = "fencing"),
    expect(dead_code, reason = "only the table of fencing has all of them")
)]
pub(crate) enum Style {
    Normal,
    Strong,
    Faint,
    Good,
    Doubtful,
    Bad,
    Alarm,
}

impl Style {
    pub(crate) fn paint(self, text: &str, color: bool) -> String {
        let code = match self {
            Self::Normal => "",
            Self::Strong => "\u{1b}[1m",
            Self::Faint => "\u{1b}[2m",
            Self::Good => "\u{1b}[32m",
            Self::Doubtful => "\u{1b}[33m",
            Self::Bad => "\u{1b}[1;31m",
            Self::Alarm => "\u{1b}[1;97;41m",
        };
        if code.is_empty() || !color || text.is_empty() {
            text.to_owned()
        } else {
            format!("{code}{text}{RESET}")
        }
    }
}

/// A text in lines of that width: broken between words, and in words that are longer than a line.
pub(crate) fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    let mut column = 0;
    for word in text.split(' ') {
        let length = word.chars().count();
        let is_first = column == 0;
        if !is_first && column + 1 + length <= width {
            if let Some(line) = lines.last_mut() {
                line.push(' ');
                line.push_str(word);
            }
            column += 1 + length;
            continue;
        }
        let mut rest = word;
        let mut is_new = !is_first;
        loop {
            let (part, behind) = rest.split_at(breaking_point(rest, width));
            match lines.last_mut() {
                Some(line) if !is_new => line.push_str(part),
                _ => lines.push(part.to_owned()),
            }
            column = part.chars().count();
            if behind.is_empty() {
                break;
            }
            (rest, is_new) = (behind, true);
        }
    }
    lines
}

/// Where a word is broken that is longer than a line: behind a sign, if there is one in the second half of the line.
fn breaking_point(word: &str, width: usize) -> usize {
    let Some((end, _)) = word.char_indices().nth(width) else {
        return word.len();
    };
    let part = &word[..end];
    let behind_sign = part.rfind(['.', '-', '/', '_', ':']).map(|at| at + 1);
    behind_sign.filter(|at| *at > end / 2).unwrap_or(end)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_broken_between_words_and_a_long_word_anywhere() {
        assert_eq!(wrap("", 5), [""]);
        assert_eq!(wrap("one two three", 7), ["one two", "three"]);
        assert_eq!(wrap("one abcdefghij k", 5), ["one", "abcde", "fghij", "k"]);
        assert_eq!(wrap("äöüß é", 4), ["äöüß", "é"]);
        assert_eq!(wrap("node1.example.com", 10), ["node1.", "example.", "com"]);
    }
}
