//! Scans the configuration file of a libvirt daemon character by character, as the daemon does.

use std::ops::Range;

use super::{DaemonProblem, DaemonProblemKind, DaemonValue, LibvirtdConf, WrittenSetting};
use crate::facts;
use crate::text::{SourceFile, Span};
use crate::value::placeholder::placeholder_length;

/// The nesting limit for lists, which prevents a stack overflow. Real files do not nest lists.
const MAX_LIST_DEPTH: usize = 16;

struct Scanner<'c> {
    text: &'c str,
    at: usize,
    /// Whether the scanner is inside an unclosed list.
    in_list: bool,
    pub(super) settings: Vec<WrittenSetting<'c>>,
    pub(super) problems: Vec<DaemonProblem<'c>>,
}

/// The kind and byte range of a syntax error.
type ScanError = (DaemonProblemKind, Range<usize>);

impl<'c> LibvirtdConf<'c> {
    /// Parses the configuration file of a libvirt daemon. Never fails: syntax errors are collected in `problems`.
    pub fn parse(source: &'c SourceFile) -> Self {
        let mut scanner = Scanner::new(source.text());
        scanner.run();
        Self {
            daemon: facts::libvirt_daemon(source.name()),
            settings: scanner.settings,
            problems: scanner.problems,
        }
    }
}

/// Returns whether `text` looks like a libvirt daemon's configuration: its first statement is a setting, and some line
/// sets a name specific to libvirt. That line may be commented out, as in the packaged default file.
pub(crate) fn recognises(text: &str) -> bool {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut lines = text.lines().map(str::trim_start);
    let first = lines
        .clone()
        .find(|line| !line.is_empty() && !line.starts_with('#'));
    // A known setting without `=` is a syntax error, but still identifies the file.
    let names_setting = |line: &str| {
        let end = line.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        let (name, rest) = line.split_at(end.unwrap_or(line.len()));
        let is_value = |c: char| c.is_ascii_digit() || matches!(c, ':' | '"' | '\'');
        facts::daemon_setting(name).is_some() && rest.trim_start().starts_with(is_value)
    };
    let is_statement =
        first.is_none_or(|line| name_before_equals(line).is_some() || names_setting(line));
    let tells = |line: &str| {
        let statement = line.trim_start_matches('#').trim_start();
        let name = name_before_equals(statement);
        name.and_then(facts::daemon_setting)
            .is_some_and(|setting| setting.tells)
    };
    is_statement && lines.any(tells)
}

/// Returns the name at the start of `line`, if `=` follows it.
fn name_before_equals(line: &str) -> Option<&str> {
    let name = &line[..name_end(line)];
    let rest = line[name.len()..].trim_start_matches(is_blank);
    (!name.is_empty() && rest.starts_with('=')).then_some(name)
}

fn name_end(text: &str) -> usize {
    if !text.starts_with(|c: char| c.is_ascii_alphabetic()) {
        return 0;
    }
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    end.unwrap_or(text.len())
}

fn is_blank(c: char) -> bool {
    matches!(c, ' ' | '\t')
}

fn is_line_end(c: char) -> bool {
    matches!(c, '\n' | '\r')
}

impl<'c> Scanner<'c> {
    pub(super) fn new(text: &'c str) -> Self {
        Self {
            text,
            at: 0,
            in_list: false,
            settings: Vec::new(),
            problems: Vec::new(),
        }
    }

    /// Scans all statements. Unlike the daemon, continues with the next line after an error.
    pub(super) fn run(&mut self) {
        loop {
            self.skip_while(|c| is_blank(c) || is_line_end(c));
            if self.rest().starts_with('#') {
                self.skip_while(|c| !is_line_end(c));
            } else if self.rest().is_empty() {
                return;
            } else {
                self.scan_statement();
            }
        }
    }

    fn scan_statement(&mut self) {
        let name = &self.rest()[..name_end(self.rest())];
        let outcome = self.scan_assignment(name);
        if let Err((kind, range)) = outcome {
            self.problems.push(DaemonProblem {
                kind,
                setting: (!name.is_empty()).then_some(name),
                span: Span::from_range(&range),
            });
            self.skip_while(|c| !is_line_end(c));
            if std::mem::take(&mut self.in_list) {
                self.skip_list();
            }
        }
    }

    /// Skips the rest of a malformed list, up to the next line that starts with `name =`.
    fn skip_list(&mut self) {
        loop {
            self.skip_while(|c| is_blank(c) || is_line_end(c));
            if self.rest().is_empty() || name_before_equals(self.rest()).is_some() {
                return;
            }
            self.skip_while(|c| !is_line_end(c));
        }
    }

    fn scan_assignment(&mut self, name: &'c str) -> Result<(), ScanError> {
        let start = self.at;
        if name.is_empty() {
            return Err((DaemonProblemKind::Name, self.word_range()));
        }

        self.at += name.len();
        let name_span = Span::from_range(&(start..self.at));
        self.skip_while(is_blank);
        if !self.rest().starts_with('=') {
            return Err((DaemonProblemKind::Assignment, start..start + name.len()));
        }

        self.at += 1;
        self.skip_while(is_blank);
        let (value, range) = self.scan_value(0)?;
        self.expect_end_of_statement()?;
        self.settings.push(WrittenSetting {
            name,
            name_span,
            value,
            span: Span::from_range(&range),
        });
        Ok(())
    }

    /// Consumes the end of a statement: optional whitespace, then a line end, a comment or `;`.
    fn expect_end_of_statement(&mut self) -> Result<(), ScanError> {
        self.skip_while(is_blank);
        match self.rest().chars().next() {
            None | Some('\n' | '\r' | '#') => Ok(()),
            Some(';') => {
                self.at += 1;
                Ok(())
            }
            Some(_) => Err((DaemonProblemKind::Rest, self.rest_of_line_range())),
        }
    }

    fn scan_value(&mut self, depth: usize) -> Result<(DaemonValue<'c>, Range<usize>), ScanError> {
        let start = self.at;

        // A template has `listen_tcp = {{ listens }}`.
        if let Some(length) = placeholder_length(self.rest()) {
            self.at += length;
            return Ok((
                DaemonValue::Text(&self.text[start..self.at]),
                start..self.at,
            ));
        }

        match self.rest().chars().next() {
            Some('"' | '\'') => self.scan_string(),
            Some('[') if depth < MAX_LIST_DEPTH => self.scan_list(depth),
            Some('+' | '-' | '0'..='9') => self.scan_number(depth),
            None | Some('\n' | '\r' | '#') => {
                Err((DaemonProblemKind::NoValue, self.missing_value_range(start)))
            }
            Some(_) => Err((DaemonProblemKind::Bare, self.word_range())),
        }
    }

    fn scan_number(&mut self, depth: usize) -> Result<(DaemonValue<'c>, Range<usize>), ScanError> {
        let start = self.at;
        let word_range = self.word_range();
        if self.rest().starts_with(['+', '-']) {
            self.at += 1;
        }
        let digits = self.at;
        self.skip_while(|c| c.is_ascii_digit());
        // Digits followed by other characters are an unquoted string, such as the address 127.0.0.1.
        let ends = depth > 0 || self.at == word_range.end;
        if self.at == digits || !ends {
            return Err((DaemonProblemKind::Bare, word_range));
        }
        let range = start..self.at;
        Ok((DaemonValue::Number(&self.text[range.clone()]), range))
    }

    /// Scans a string. `'...'` and `"..."` must end on their line; only `"""..."""` may span lines.
    fn scan_string(&mut self) -> Result<(DaemonValue<'c>, Range<usize>), ScanError> {
        let start = self.at;
        let rest = self.rest();
        let long = rest
            .strip_prefix("\"\"\"")
            .and_then(|inner| inner.find("\"\"\""));
        let (quotes, length) = if let Some(length) = long {
            (3, length)
        } else {
            let inner = &rest[1..];
            let end = inner.find([if rest.starts_with('"') { '"' } else { '\'' }, '\n', '\r']);
            match end {
                Some(end) if !inner[end..].starts_with(is_line_end) => (1, end),
                _ => return Err((DaemonProblemKind::Quote, self.rest_of_line_range())),
            }
        };
        let range = start + quotes..start + quotes + length;
        self.at = range.end + quotes;
        Ok((DaemonValue::Text(&self.text[range.clone()]), range))
    }

    fn scan_list(&mut self, depth: usize) -> Result<(DaemonValue<'c>, Range<usize>), ScanError> {
        let start = self.at;
        let mut items = Vec::new();
        self.in_list = true;
        self.at += 1;

        loop {
            self.skip_while(|c| is_blank(c) || is_line_end(c));
            let item = self.at;
            match self.rest().chars().next() {
                None => return Err((DaemonProblemKind::List, start..start + 1)),
                Some(']') => break,
                Some(',' | '#') => return Err((DaemonProblemKind::Item, item..item + 1)),
                Some(_) => items.push(self.scan_value(depth + 1)?.0),
            }
            self.skip_while(|c| is_blank(c) || is_line_end(c));
            match self.rest().chars().next() {
                Some(',') => self.at += 1,
                Some(']') | None => {}
                Some(_) => return Err((DaemonProblemKind::Comma, self.word_range())),
            }
        }

        self.at += 1;
        self.in_list = depth > 0;
        Ok((DaemonValue::List(items), start..self.at))
    }

    fn rest(&self) -> &'c str {
        &self.text[self.at..]
    }

    fn skip_while(&mut self, wanted: impl Fn(char) -> bool) {
        let rest = self.rest();
        self.at += rest.find(|c| !wanted(c)).unwrap_or(rest.len());
    }

    /// Returns the range up to the next whitespace or delimiter, at least one character long.
    fn word_range(&self) -> Range<usize> {
        let rest = self.rest();
        let first = rest.chars().next().map_or(0, char::len_utf8);
        let ends = |c: char| is_blank(c) || is_line_end(c) || matches!(c, '#' | ';' | ',' | ']');
        let end = rest[first..]
            .find(ends)
            .map_or(rest.len(), |end| first + end);
        self.at..self.at + end
    }

    /// Returns the range up to the end of the line, without trailing whitespace.
    fn rest_of_line_range(&self) -> Range<usize> {
        let rest = self.rest();
        let line = &rest[..rest.find(is_line_end).unwrap_or(rest.len())];
        self.at..self.at + line.trim_end_matches(is_blank).len()
    }

    /// Returns the range to report for a missing value: the last non-blank character before `at`.
    fn missing_value_range(&self, at: usize) -> Range<usize> {
        let before = self.text[..at].trim_end_matches(is_blank);
        before.len().saturating_sub(1)..before.len()
    }
}
