//! Writes SVG elements, and escapes all text.

use std::fmt::Display;

use xmlwriter::{Indent, Options, XmlWriter};

use super::text;
use crate::text::xml::escaped;

/// The CSS class, size, weight and alignment of a text.
#[derive(Debug, Clone, Copy)]
pub(crate) struct TextStyle {
    class: &'static str,
    size: i64,
    bold: bool,
    anchor: &'static str,
}

impl TextStyle {
    pub(crate) const TITLE: Self = Self::new("title", 21, true);
    pub(crate) const CAPTION: Self = Self::new("caption", 12, true);
    pub(crate) const NAME: Self = Self::new("name", 13, true);
    pub(crate) const PLAIN: Self = Self::new("", 12, false);
    pub(crate) const FAINT: Self = Self::new("faint", 12, false);
    pub(crate) const GOOD: Self = Self::new("good", 12, true);
    pub(crate) const RISK: Self = Self::new("risk", 12, true);
    pub(crate) const WRONG: Self = Self::new("wrong", 12, true);
    pub(crate) const GAP_NAME: Self = Self::new("name on-gap", 13, true);
    pub(crate) const GAP: Self = Self::new("on-gap", 12, true);

    const fn new(class: &'static str, size: i64, bold: bool) -> Self {
        Self {
            class,
            size,
            bold,
            anchor: "start",
        }
    }

    /// Returns this style, right-aligned at the given position.
    pub(crate) const fn right_aligned(mut self) -> Self {
        self.anchor = "end";
        self
    }

    /// Returns this style, centred on the given position.
    pub(crate) const fn centred(mut self) -> Self {
        self.anchor = "middle";
        self
    }

    pub(crate) fn width(self, text: &str) -> i64 {
        text::width(text, self.size, self.bold)
    }

    pub(crate) fn wrap(self, text: &str, max_width: i64) -> Vec<String> {
        text::wrap(text, self.size, max_width)
    }
}

/// An SVG document under construction.
pub(crate) struct Canvas(XmlWriter);

impl Canvas {
    /// Starts an empty picture. `title` is also its label for screen readers.
    pub(crate) fn new(width: i64, height: i64, title: &str, style: &str) -> Self {
        let mut canvas = Self(XmlWriter::new(Options {
            indent: Indent::Spaces(1),
            ..Options::default()
        }));
        canvas.0.start_element("svg");
        canvas.attribute("xmlns", "http://www.w3.org/2000/svg");
        canvas.attribute("viewBox", format_args!("0 0 {width} {height}"));
        canvas.attribute("width", width);
        canvas.attribute("height", height);
        canvas.attribute("role", "img");
        canvas.attribute("aria-label", title);
        canvas.text_element("title", title);
        canvas.text_element("style", style);
        canvas.rectangle("page", [0, 0, width, height], 0);
        canvas
    }

    /// Draws a group of elements with a tooltip.
    pub(crate) fn group(&mut self, title: &str, draw: impl FnOnce(&mut Self)) {
        self.0.start_element("g");
        self.text_element("title", title);
        draw(self);
        self.0.end_element();
    }

    /// Draws a rectangle with the corner radius `round`.
    pub(crate) fn rectangle(&mut self, class: &str, [x, y, width, height]: [i64; 4], round: i64) {
        self.0.start_element("rect");
        self.attribute("class", class);
        self.attribute("x", x);
        self.attribute("y", y);
        self.attribute("width", width);
        self.attribute("height", height);
        if round > 0 {
            self.attribute("rx", round);
        }
        self.0.end_element();
    }

    pub(crate) fn path(&mut self, class: &str, way: impl Display) {
        self.0.start_element("path");
        self.attribute("class", class);
        self.attribute("d", way);
        self.0.end_element();
    }

    /// Draws a text on the baseline `y`, truncated to `max_width`.
    pub(crate) fn text(&mut self, style: TextStyle, [x, y]: [i64; 2], max_width: i64, words: &str) {
        let words = text::fit(words, style.size, style.bold, max_width);
        self.0.start_element("text");
        if !style.class.is_empty() {
            self.attribute("class", style.class);
        }
        self.attribute("x", x);
        self.attribute("y", y);
        if style.anchor != "start" {
            self.attribute("text-anchor", style.anchor);
        }
        self.finish_with_text(&words);
    }

    pub(crate) fn finish(self) -> String {
        self.0.end_document()
    }

    fn text_element(&mut self, tag: &str, words: &str) {
        self.0.start_element(tag);
        self.finish_with_text(words);
    }

    /// Writes the text of an element and closes it, without indentation, which would be visible.
    fn finish_with_text(&mut self, words: &str) {
        self.0.set_preserve_whitespaces(true);
        self.0.write_text(&escaped(words));
        self.0.end_element();
        self.0.set_preserve_whitespaces(false);
    }

    fn attribute(&mut self, name: &str, value: impl Display) {
        self.0.write_attribute(name, &escaped(&value.to_string()));
    }
}
