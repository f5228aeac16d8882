//! Parses `lvm.conf`. Source: lvm.conf(5); the syntax errors were compared with `lvmconfig` 2.03.16.

use std::iter::Peekable;

use regex_lite::Regex;

use super::word::{self, Word};
use crate::text::{SourceFile, Span, SyntaxError};

const SECTIONS: [&str; 9] = [
    "activation",
    "allocation",
    "backup",
    "config",
    "devices",
    "global",
    "local",
    "log",
    "tags",
];
const PUNCTUATION: [char; 6] = ['{', '}', '[', ']', '=', ','];

/// The LVM settings of one node.
#[derive(Debug, Clone)]
pub struct LvmConf<'c> {
    source: &'c SourceFile,
    sections: Vec<Word<'c>>,
    settings: Vec<LvmSetting<'c>>,
}

/// A `key = value` or `key = [ values ]` setting.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct LvmSetting<'c> {
    /// The innermost section. Empty outside of any.
    pub section: &'c str,
    /// The key.
    pub key: Word<'c>,
    /// The values, without quotes.
    pub values: Vec<Word<'c>>,
}

impl<'c> LvmConf<'c> {
    /// Parses the file.
    ///
    /// # Errors
    ///
    /// Returns the first syntax error, which makes every LVM command fail.
    pub fn parse(source: &'c SourceFile) -> Result<Self, SyntaxError> {
        let mut conf = Self {
            source,
            sections: Vec::new(),
            settings: Vec::new(),
        };

        let mut tokens = word::tokens(source, &PUNCTUATION)
            .map(|(token, _)| token)
            .peekable();
        let mut open: Vec<Word<'c>> = Vec::new();
        while let Some(name) = tokens.next() {
            if name.text == "}" {
                open.pop().ok_or_else(|| {
                    name.error("the `}` does not close a section", "remove the `}`")
                })?;
                continue;
            }

            match tokens.next().map(|it| it.text) {
                Some("{") => {
                    open.push(name);
                    conf.sections.push(name);
                }
                Some("=") => {
                    let outer = open.last().map_or("", |it| it.text);
                    let (section, key) = name.text.rsplit_once('/').unwrap_or((outer, name.text));
                    let values = parse_values(name, &mut tokens)?;
                    conf.settings.push(LvmSetting {
                        section,
                        key: name.part(key),
                        values,
                    });
                }
                _ => {
                    return Err(name.error(
                        "the name is not followed by `=` or `{`",
                        "add `=` and a value, or `{` to start a section",
                    ));
                }
            }
        }

        match open.pop() {
            Some(section) => Err(section.error("the section is not closed", "add the missing `}`")),
            None => Ok(conf),
        }
    }

    /// Returns all settings in source order.
    pub fn settings(&self) -> &[LvmSetting<'c>] {
        &self.settings
    }

    /// Returns the effective setting, which is the last one.
    pub fn get(&self, section: &str, key: &str) -> Option<&LvmSetting<'c>> {
        self.settings
            .iter()
            .rfind(|it| it.section == section && it.key.text == key)
    }

    /// Returns the span for a finding about a missing setting: its commented-out default, or else its section. Returns `None` if
    /// the section is missing too, as in an excerpt.
    pub fn place_for(&self, section: &str, key: &str) -> Option<Span> {
        let section = self.sections.iter().find(|it| it.text == section)?;
        let defaults = word::lines(self.source).filter_map(|line| {
            let (name, _) = line.text.strip_prefix('#')?.split_once('=')?;
            (name.trim() == key).then(|| line.part(name.trim()).span)
        });
        Some(defaults.last().unwrap_or(section.span))
    }
}

impl LvmSetting<'_> {
    /// Returns the first value, or an empty text.
    pub fn text(&self) -> &str {
        self.values.first().map_or("", |it| it.text)
    }

    /// Returns the span of a single value, or else of the key.
    pub fn span(&self) -> Span {
        match self.values[..] {
            [value] if !value.text.is_empty() => value.span,
            _ => self.key.span,
        }
    }

    /// Reads the setting as a device filter, and returns whether it certainly accepts the device at `path`.
    pub fn accepts(&self, path: &str) -> bool {
        for value in &self.values {
            // A pattern is `a` or `r`, and a regular expression between two delimiters.
            let pattern = value.text.get(2..value.text.len().saturating_sub(1));
            let Some(regex) = pattern.and_then(|it| Regex::new(it).ok()) else {
                return false;
            };
            let accepts = value.text.starts_with('a');
            // A pattern for the links in `/dev/disk` may reject the device under another name.
            if regex.is_match(path) || (!accepts && value.text.contains("disk/")) {
                return accepts;
            }
        }
        true
    }
}

fn parse_values<'c>(
    key: Word<'c>,
    tokens: &mut Peekable<impl Iterator<Item = Word<'c>>>,
) -> Result<Vec<Word<'c>>, SyntaxError> {
    let is_list = tokens.next_if(|it| it.text == "[").is_some();
    let mut values = Vec::new();
    for token in tokens {
        let is_literal = token.unquoted() != token || token.text.parse::<f64>().is_ok();
        match token.text {
            "]" if is_list => return Ok(values),
            "," if is_list => {}
            _ if word::is_unclosed_string(token) => {
                return Err(token.error("the string is not closed", "add the missing quote"));
            }
            _ if token.text.starts_with(PUNCTUATION) => break,
            _ if !is_list => return Ok(vec![token.unquoted()]),
            _ if is_literal => values.push(token.unquoted()),
            _ => {
                let help = "put each name in double quotes, and close the list with `]`";
                return Err(token.error("the list has a value without quotes", help));
            }
        }
    }

    Err(key.error(
        "the value is missing or incomplete",
        "write a value, or a list between `[` and `]`",
    ))
}

/// Returns whether a file with this name and first line has LVM settings.
pub(super) fn recognises(source: &SourceFile, name: &str, first: Word<'_>) -> bool {
    const MARKERS: [&str; 6] = [
        "volume_list",
        "use_lvm",
        "locking_type",
        "system_id",
        "global_filter",
        "lvm.conf",
    ];
    let section = first.text.split('{').next().unwrap_or_default().trim_end();
    SECTIONS.contains(&section)
        && (name.contains("lvm") || MARKERS.iter().any(|it| source.content().contains(it)))
}
