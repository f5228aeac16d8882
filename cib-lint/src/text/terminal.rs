//! Colours, widths and line wrapping for a terminal.

mod page;

use anstyle::AnsiColor;
pub(crate) use page::Page;
use textwrap::core::Fragment;
use textwrap::wrap_algorithms::wrap_first_fit;

/// The colour and emphasis of a text in a terminal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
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

/// Returns the number of characters in a text, without those that [`Style::paint`] has added.
pub(crate) fn visible_width(text: &str) -> usize {
    let mut is_escape = false;
    let visible = text.chars().filter(|c| {
        let is_hidden = is_escape || *c == '\u{1b}';
        is_escape = is_hidden && *c != 'm';
        !is_hidden
    });
    visible.count()
}

/// Appends spaces to a text, which may be painted, until it is `width` columns wide.
pub(crate) fn pad(text: &str, width: usize) -> String {
    text.to_owned() + &" ".repeat(width.saturating_sub(visible_width(text)))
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

/// Joins words into lines of at most `width` characters. A longer word overflows, because half a name can read as
/// another name.
pub(crate) fn wrap_unbroken<'t>(words: impl Iterator<Item = &'t str>, width: usize) -> Vec<String> {
    wrap_hanging(words, width, 0)
}

/// Wraps a text at its spaces, like [`wrap_unbroken`].
pub(crate) fn wrap_words(text: &str, width: usize) -> Vec<String> {
    wrap_unbroken(text.split(' '), width)
}

/// Like [`wrap_unbroken`], but leaves room to indent all lines after the first.
pub(crate) fn wrap_hanging<'t>(
    words: impl Iterator<Item = &'t str>,
    width: usize,
    indent: usize,
) -> Vec<String> {
    let words: Vec<_> = words.map(Word::new).collect();
    let join = |line: &[Word<'_>]| {
        let words: Vec<_> = line.iter().map(|word| word.text).collect();
        words.join(" ")
    };
    let lines = wrap_first_fit(&words, &[width, width - indent].map(columns));
    lines.into_iter().map(join).collect()
}

/// Splits a text at the spaces that are not between backticks.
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
    fn padding_ignores_colours() {
        let painted = Style::Alarm.paint("mä", true);
        assert_eq!(pad(&painted, 4), format!("{painted}  "));
    }

    #[test]
    fn wraps_only_between_words() {
        assert_eq!(wrap_words("one two three", 7), ["one two", "three"]);
        assert_eq!(wrap_words("äöüß é", 4), ["äöüß", "é"]);
        assert_eq!(
            wrap_words("a node1.example.com", 10),
            ["a", "node1.example.com"]
        );
    }
}
