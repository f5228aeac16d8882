//! Colours and line wrapping for terminal tables.

use anstyle::AnsiColor;
use textwrap::core::Fragment;
use textwrap::wrap_algorithms::wrap_first_fit;

/// The colour and emphasis of a text in a terminal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[cfg_attr(
    not(feature = "reports"),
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
        let style = match self {
            Self::Normal => anstyle::Style::new(),
            Self::Strong => anstyle::Style::new().bold(),
            Self::Faint => anstyle::Style::new().dimmed(),
            Self::Good => AnsiColor::Green.on_default(),
            Self::Doubtful => AnsiColor::Yellow.on_default(),
            Self::Bad => AnsiColor::Red.on_default().bold(),
            Self::Alarm => AnsiColor::BrightWhite.on(AnsiColor::Red).bold(),
        };
        if !color || text.is_empty() {
            text.to_owned()
        } else {
            format!("{style}{text}{style:#}")
        }
    }
}

/// A word that is measured in characters, like the columns of the tables.
#[derive(Debug)]
struct Word<'t> {
    text: &'t str,
    width: usize,
}

impl<'t> Word<'t> {
    fn new(text: &'t str) -> Self {
        let width = text.chars().count();
        Self { text, width }
    }
}

impl Fragment for Word<'_> {
    fn width(&self) -> f64 {
        columns(self.width)
    }

    fn whitespace_width(&self) -> f64 {
        1.0
    }

    fn penalty_width(&self) -> f64 {
        0.0
    }
}

fn columns(width: usize) -> f64 {
    u32::try_from(width).unwrap_or(u32::MAX).into()
}

fn fill(words: &[Word<'_>], width: usize) -> Vec<String> {
    let join = |line: &[Word<'_>]| {
        let words: Vec<_> = line.iter().map(|word| word.text).collect();
        words.join(" ")
    };
    let lines = wrap_first_fit(words, &[columns(width)]);
    lines.into_iter().map(join).collect()
}

/// Joins words into lines of at most `width` characters. A longer word overflows instead of being broken.
pub(crate) fn wrap_unbroken<'t>(words: impl Iterator<Item = &'t str>, width: usize) -> Vec<String> {
    fill(&words.map(Word::new).collect::<Vec<_>>(), width)
}

/// Splits a text at the spaces that are not between backticks.
#[cfg(feature = "cli")]
pub(crate) fn words_and_code(text: &str) -> impl Iterator<Item = &str> {
    let mut is_code = false;
    text.split(move |c| {
        is_code ^= c == '`';
        c == ' ' && !is_code
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wraps_only_between_words() {
        let wrap = |text: &str, width| wrap_unbroken(text.split(' '), width);
        assert_eq!(wrap("one two three", 7), ["one two", "three"]);
        assert_eq!(wrap("äöüß é", 4), ["äöüß", "é"]);
        assert_eq!(wrap("a node1.example.com", 10), ["a", "node1.example.com"]);
    }
}
