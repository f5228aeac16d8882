//! Parses `corosync.conf` into sections and entries, following `exec/coroparse.c` of corosync 3.

use std::ops::Range;
use std::sync::OnceLock;

use super::{CorosyncConf, Entry, Problem, ProblemKind, Section, SectionId};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::text::{Encoding, SourceFile, Span};
use crate::value::placeholder::{is_marker, is_omission, is_unknown};

/// Corosync's limits in bytes: for a line without its line ending, and for a dotted name.
const MAX_LINE_LENGTH: usize = 510;
const MAX_NAME_LENGTH: usize = 254;
/// The byte order mark. It is reported once and then skipped.
const BOM: char = '\u{feff}';

/// Section names that identify a file as `corosync.conf`.
const IDENTIFYING_SECTIONS: [&str; 3] = ["totem", "nodelist", "quorum"];

impl<'c> CorosyncConf<'c> {
    /// Parses a `corosync.conf`. Syntax errors are recorded in [`problems`](Self::problems), and parsing continues
    /// after them. A line such as `...` makes the file an [excerpt](Self::is_excerpt).
    pub fn parse(source: &'c SourceFile) -> Self {
        parse(source)
    }

    /// Parses the lines of a `corosync.conf` that is part of another file. An excerpt has no syntax errors, because
    /// the missing lines could explain them.
    #[cfg(feature = "readers")]
    pub(crate) fn parse_lines(source: &'c SourceFile, lines: &[Span], is_excerpt: bool) -> Self {
        let lines = lines
            .iter()
            .map(|line| (line.range().start, source.slice(*line)));
        let parser = Parser {
            has_placeholders: true,
            ..Parser::new(source)
        };
        let mut conf = parser.parse_lines(lines);
        conf.is_excerpt |= is_excerpt;
        conf.problems.retain(|_| !is_excerpt);
        conf
    }
}

/// Returns whether `text` looks like a `corosync.conf`: it opens a `totem`, `nodelist` or `quorum` section.
pub(crate) fn recognises(text: &str) -> bool {
    let mut lines = text
        .strip_prefix(BOM)
        .unwrap_or(text)
        .lines()
        .map(str::trim);
    while let Some(line) = lines.next() {
        let name = line.split([' ', '\t', '{', ':']).next().unwrap_or_default();
        if !IDENTIFYING_SECTIONS.contains(&name) {
            continue;
        }
        let rest = line[name.len()..].trim_start_matches([' ', '\t', ':']);
        // A brace on the next line is a syntax error, but the file is still a corosync.conf.
        if rest.starts_with('{') || (rest.is_empty() && lines.next() == Some("{")) {
            return true;
        }
    }
    false
}

fn parse(source: &SourceFile) -> CorosyncConf<'_> {
    let text = source.text();
    let mut parser = Parser::new(source);
    let mut start = 0;
    if text.starts_with(BOM) {
        start = BOM.len_utf8();
    }
    if source.encoding().is_some_and(Encoding::is_utf16) {
        parser.report(ProblemKind::Utf16, 0..start);
    } else if start > 0 {
        parser.report(ProblemKind::Mark, 0..start);
    }
    parser.parse_lines(text[start..].split_inclusive('\n').map(|line| {
        start += line.len();
        (start - line.len(), line.strip_suffix('\n').unwrap_or(line))
    }))
}

struct Parser<'c> {
    text: &'c str,
    /// The stack of open sections, innermost last. Never empty.
    open: Vec<SectionId>,
    /// Whether a brace in a value can belong to a placeholder.
    has_placeholders: bool,
    conf: CorosyncConf<'c>,
}

impl<'c> Parser<'c> {
    fn new(source: &'c SourceFile) -> Self {
        let root = Section {
            name: "",
            span: Span::new(0, 0),
            path: String::new(),
            parent: None,
            entry_indices: Vec::new(),
        };
        Self {
            text: source.text(),
            open: vec![SectionId(0)],
            has_placeholders: false,
            conf: CorosyncConf {
                source,
                sections: vec![root],
                entries: Vec::new(),
                last: HashMap::default(),
                problems: Vec::new(),
                cluster_release: OnceLock::new(),
                is_excerpt: false,
            },
        }
    }

    /// Parses lines, each with its offset.
    fn parse_lines(
        mut self,
        mut lines: impl Iterator<Item = (usize, &'c str)>,
    ) -> CorosyncConf<'c> {
        if !lines.all(|(start, line)| self.parse_line(start, line)) {
            return self.conf;
        }

        let unclosed = self.open.split_off(1);
        for section in unclosed {
            if let Some(section) = self.conf.sections.get(section.0) {
                let span = section.span;
                let kind = ProblemKind::Unclosed;
                self.conf.problems.push(Problem { kind, span });
            }
        }

        if self.conf.is_excerpt {
            self.conf.problems.clear();
        }
        self.conf
            .problems
            .stable_sort_by_key(|problem| problem.span);
        self.conf
    }

    fn report(&mut self, kind: ProblemKind, range: Range<usize>) {
        let span = Span::from_range(&range);
        self.conf.problems.push(Problem { kind, span });
    }

    fn current_section(&self) -> SectionId {
        self.open.last().copied().unwrap_or(SectionId(0))
    }

    fn path(&self) -> &str {
        let section = self.conf.sections.get(self.current_section().0);
        section.map_or("", |section| section.path.as_str())
    }

    /// Parses the line at offset `start`. Returns `false` if parsing cannot continue.
    fn parse_line(&mut self, start: usize, line: &'c str) -> bool {
        if line.len() > MAX_LINE_LENGTH {
            self.report(ProblemKind::LongLine, start..start + line.len());
            return true;
        }

        let line = line.strip_suffix('\r').unwrap_or(line);
        let line_range = trim_range(self.text, start..start + line.len());
        let content = &self.text[line_range.clone()];
        if content.is_empty() || content.starts_with('#') {
            return true;
        }
        if is_omission(content) || is_marker(content) || self.is_bare_marker(content) {
            self.conf.is_excerpt = true;
            return true;
        }
        if let Some(brace) = content
            .find('{')
            .filter(|_| !self.has_placeholders || !is_unknown(content))
        {
            return self.open_section(line_range, brace);
        }

        if let Some(colon) = content.find(':') {
            self.parse_entry(line_range, colon);
        } else if content.contains('}') {
            self.close_section(line_range);
        } else {
            self.report(ProblemKind::Neither, line_range);
        }
        true
    }

    /// Returns whether a word in capitals stands for the lines that a script inserts. Outside a template, only one such as
    /// `NODES` does: a stray `TODO` is a mistake.
    fn is_bare_marker(&self, line: &str) -> bool {
        const TEMPLATE_SUFFIXES: [&str; 4] = [".in", ".template", ".tmpl", ".tpl"];
        let name = self.conf.source.name();
        let is_template = TEMPLATE_SUFFIXES
            .iter()
            .any(|suffix| name.ends_with(suffix));
        let is_capitals =
            line.len() > 3 && line.chars().all(|c| c.is_ascii_uppercase() || c == '_');
        is_capitals && (is_template || line.contains("NODE"))
    }

    fn open_section(&mut self, line_range: Range<usize>, brace: usize) -> bool {
        let brace = line_range.start + brace;
        let name = trim_name_range(self.text, line_range.start..brace);
        let trailing = trim_range(self.text, brace + 1..line_range.end);
        if name.is_empty() {
            self.report(ProblemKind::NoName, brace..brace + 1);
        }
        if !trailing.is_empty() {
            let is_whole = self.text[trailing.clone()].ends_with('}');
            self.report(ProblemKind::BehindBrace, trailing);
            if is_whole {
                return true;
            }
        }
        let is_name_too_long = is_name_too_long(self.path(), &self.text[name.clone()]);
        let path = join_path(self.path(), &self.text[name.clone()]);
        // Each nested section lengthens the dotted name, so the same limit bounds the depth.
        if is_name_too_long || self.open.len() > MAX_NAME_LENGTH {
            self.report(ProblemKind::LongName, name);
            return false;
        }

        let section = Section {
            name: &self.text[name.clone()],
            span: Span::from_range(&name),
            path,
            parent: Some(self.current_section()),
            entry_indices: Vec::new(),
        };
        self.open.push(SectionId(self.conf.sections.len()));
        self.conf.sections.push(section);
        true
    }

    fn parse_entry(&mut self, line_range: Range<usize>, colon: usize) {
        let colon = line_range.start + colon;
        let key = trim_name_range(self.text, line_range.start..colon);
        let value = trim_range(self.text, colon + 1..line_range.end);
        if key.is_empty() {
            self.report(ProblemKind::NoKey, colon..colon + 1);
            return;
        }

        let name = &self.text[key.clone()];
        if let Some(kind) = check_key_name(self.path(), name) {
            self.report(kind, key.clone());
        }
        let section = self.current_section();
        let at = self.conf.entries.len();
        if let Some(around) = self.conf.sections.get_mut(section.0) {
            around.entry_indices.push(at);
            self.conf.last.insert(around.dotted_name(name), at);
        }
        self.conf.entries.push(Entry {
            key: name,
            key_span: Span::from_range(&key),
            value: &self.text[value.clone()],
            value_span: Span::from_range(&value),
            section,
        });
    }

    fn close_section(&mut self, line_range: Range<usize>) {
        if &self.text[line_range.clone()] != "}" {
            self.report(ProblemKind::BesideBrace, line_range.clone());
        }
        if self.open.len() == 1 {
            self.report(ProblemKind::StrayBrace, line_range);
            return;
        }
        let Some(closed) = self.open.pop() else {
            return;
        };

        let (needed, kind) = match self.conf.sections.get(closed.0) {
            Some(section) if section.path == "logging.logger_subsys" => {
                ("subsys", ProblemKind::NoSubsys)
            }
            Some(section) if section.path == "logging.logging_daemon" => {
                ("name", ProblemKind::NoDaemon)
            }
            _ => return,
        };
        if self.conf.last_entry_in(&[closed], needed).is_none() {
            let span = self.conf.sections.get(closed.0).map(|section| section.span);
            let span = span.unwrap_or(Span::NONE);
            self.conf.problems.push(Problem { kind, span });
        }
    }
}

/// Shrinks `range` to exclude leading and trailing spaces and tabs.
fn trim_range(text: &str, range: Range<usize>) -> Range<usize> {
    let part = &text[range.clone()];
    let start = part.len() - part.trim_start_matches([' ', '\t']).len();
    let part = part[start..].trim_end_matches([' ', '\t']);
    range.start + start..range.start + start + part.len()
}

/// Trims the range of a name, also removing trailing colons and opening braces.
fn trim_name_range(text: &str, range: Range<usize>) -> Range<usize> {
    let name = trim_range(text, range);
    let length = text[name.clone()]
        .trim_end_matches([' ', '\t', ':', '{'])
        .len();
    name.start..name.start + length
}

fn join_path(path: &str, name: &str) -> String {
    if path.is_empty() {
        name.to_owned()
    } else {
        format!("{path}.{name}")
    }
}

/// Returns whether the dotted name exceeds corosync's limit. Corosync counts a dot even if `path` is empty.
fn is_name_too_long(path: &str, name: &str) -> bool {
    path.len() + 1 + name.len() > MAX_NAME_LENGTH
}

/// Returns the reason why corosync rejects `key` in the section `path`, if it does.
fn check_key_name(path: &str, key: &str) -> Option<ProblemKind> {
    let own = match path {
        "uidgid" => Some(matches!(key, "uid" | "gid")),
        "totem.interface.member" => Some(key == "memberaddr"),
        _ => None,
    };
    if let Some(own) = own {
        return (!own).then_some(ProblemKind::ForeignKey);
    }

    let name = join_path(path, key);
    let fits = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-' | '/' | ':');
    if is_name_too_long(path, key) {
        Some(ProblemKind::LongName)
    } else if !name.chars().all(fits) {
        Some(ProblemKind::Character)
    } else if name.len() < 3 {
        Some(ProblemKind::ShortName)
    } else {
        None
    }
}
