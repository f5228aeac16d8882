//! Detects the indentation and line endings of a file, so that added XML matches them.

use crate::cib::elements::document::Cib;
use crate::text::{SourceFile, Span};

/// The indentation style and line endings of a source file.
#[derive(Debug)]
pub(super) struct Layout<'s> {
    text: &'s str,
    indent_unit: String,
}

impl<'s> Layout<'s> {
    pub(super) fn new(source: &'s SourceFile, cib: &Cib<'_>) -> Self {
        let mut layout = Self {
            text: source.text(),
            indent_unit: "  ".to_owned(),
        };
        if let Some(indent_unit) = layout.detect_indent_unit(cib) {
            layout.indent_unit = indent_unit;
        }
        layout
    }

    /// Detects one level of indentation, from `<configuration>` within `<cib>` or from a section within
    /// `<configuration>`.
    fn detect_indent_unit(&self, cib: &Cib<'_>) -> Option<String> {
        let configuration = cib.configuration.as_ref()?;
        let sections = [
            configuration
                .crm_config
                .as_ref()
                .map(|section| section.place),
            configuration.nodes.as_ref().map(|section| section.place),
            configuration
                .resources
                .as_ref()
                .map(|section| section.place),
        ];
        let inner = sections.into_iter().flatten().next();
        let pairs = [
            Some((cib.place.whole, configuration.place.whole)),
            inner.map(|inner| (configuration.place.whole, inner.whole)),
        ];
        pairs.into_iter().flatten().find_map(|(outer, inner)| {
            let outer = self.indent(outer.start())?;
            let step = self.indent(inner.start())?.strip_prefix(outer)?;
            (!step.is_empty()).then(|| step.to_owned())
        })
    }

    pub(super) fn slice(&self, span: Span) -> &'s str {
        self.text.get(span.range()).unwrap_or_default()
    }

    /// Returns the text from byte offset `at` to the end.
    pub(super) fn rest(&self, at: u32) -> &'s str {
        self.text.get(at as usize..).unwrap_or_default()
    }

    /// Returns the indentation before offset `at`, or `None` if other text precedes it on its line.
    pub(super) fn indent(&self, at: u32) -> Option<&'s str> {
        let before = self.text.get(..at as usize)?;
        let end = before.trim_end_matches([' ', '\t']);
        let line = end.trim_end_matches('\u{feff}');
        (line.is_empty() || line.ends_with('\n')).then(|| &before[end.len()..])
    }

    pub(super) fn newline(&self) -> &'static str {
        match self.text.find('\n') {
            Some(at) if self.text[..at].ends_with('\r') => "\r\n",
            _ => "\n",
        }
    }

    /// Returns `indent` plus one level.
    pub(super) fn deeper_indent(&self, indent: &str) -> String {
        format!("{indent}{}", self.indent_unit)
    }

    /// Re-indents `element`, which has two spaces per level, in the style of this file. The first line is not indented.
    pub(super) fn reindent(&self, element: &str, indent: &str) -> String {
        let line = |line: &str| {
            let content = line.trim_start_matches(' ');
            let level = (line.len() - content.len()) / 2;
            format!("{}{content}", self.indent_unit.repeat(level))
        };
        let lines: Vec<_> = element.trim_end().lines().map(line).collect();
        lines.join(&format!("{}{indent}", self.newline()))
    }
}

/// Joins the lines of `element` into one, without indentation.
pub(super) fn join_lines(element: &str) -> String {
    element.lines().map(str::trim).collect()
}
