//! The page of a rule for a terminal.

use anstyle::{AnsiColor, Style};
use cib_model::text::Language;
use cib_rules::{Rule, Severity};

use super::{COMMANDS, Part, sections_in};
use crate::text::terminal::wrap_unbroken;

const INDENT: &str = "  ";

pub(super) const BOLD: Style = Style::new().bold();

/// Returns the page of a rule for a terminal with `width` columns. Blank lines only separate sections, so that most
/// pages fit on one screen.
pub fn terminal(rule: &'static Rule, color: bool, width: usize) -> String {
    terminal_in(rule, Language::Xml, color, width)
}

/// Returns the page of [`terminal`] with the examples in the syntax of crm or pcs. An example that cannot be written in
/// that syntax stays in XML, and its title says so.
pub fn terminal_in(rule: &'static Rule, language: Language, color: bool, width: usize) -> String {
    let width = width.clamp(40, 100);
    let mut page = format!(
        "{}  {}\n{}.\ncategory {}, area {}, since {}{}\n",
        paint(BOLD, rule.id, color),
        paint(severity_style(rule.severity), rule.severity.name(), color),
        rule.summary,
        rule.category,
        rule.area,
        rule.since,
        if rule.requires_profile() {
            "; only with --profile"
        } else {
            ""
        },
    );
    for section in sections_in(rule, language) {
        page.push('\n');
        page.push_str(&paint(BOLD, section.title, color));
        page.push('\n');
        for part in section.parts {
            match part {
                Part::Prose(words) => wrap(words, width, &mut page),
                Part::Example { title, texts } => {
                    wrap(&format!("{title}:"), width, &mut page);
                    for text in texts {
                        page.extend(text.name.map(|name| format!("    {name}:\n")));
                        page.extend(text.text.lines().map(|line| format!("      {line}\n")));
                    }
                }
                Part::Commands(commands) => {
                    wrap(&format!("{COMMANDS}:"), width, &mut page);
                    page.extend(commands.iter().map(|command| format!("      {command}\n")));
                }
                Part::Link(link) => page.extend(["  ", link, "\n"]),
            }
        }
    }
    page
}

pub(super) fn severity_style(severity: Severity) -> Style {
    match severity {
        Severity::Error => AnsiColor::Red.on_default(),
        Severity::Warning => AnsiColor::Yellow.on_default(),
        Severity::Info => AnsiColor::Cyan.on_default(),
    }
}

pub(super) fn paint(style: Style, text: &str, color: bool) -> String {
    if color {
        format!("{style}{text}{style:#}")
    } else {
        text.to_owned()
    }
}

/// Wraps and indents Markdown. Keeps paragraphs and list items apart, and leaves code blocks unchanged.
fn wrap(words: &str, width: usize, page: &mut String) {
    let mut is_code = false;
    let mut paragraph = Vec::new();
    for line in words.lines() {
        let fence = line.trim_start().starts_with("```");
        let is_verbatim = fence || is_code || line.is_empty();
        is_code ^= fence;
        if is_verbatim || line.starts_with("- ") {
            flush(&mut paragraph, width, page);
        }
        if is_verbatim {
            let indent = if line.is_empty() { "" } else { INDENT };
            page.extend([indent, line, "\n"]);
        } else {
            paragraph.extend(line.split_whitespace());
        }
    }
    flush(&mut paragraph, width, page);
}

/// Appends the pending paragraph to the page, wrapped to `width`.
fn flush(paragraph: &mut Vec<&str>, width: usize, page: &mut String) {
    if paragraph.is_empty() {
        return;
    }
    for line in wrap_unbroken(paragraph.drain(..), width - INDENT.len()) {
        page.extend([INDENT, &line, "\n"]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn wrapped(words: &str) -> String {
        let mut page = String::new();
        wrap(words, 14, &mut page);
        page
    }

    #[test]
    fn blank_lines_are_only_between_sections() {
        let rule = cib_rules::find("fencing-disabled").unwrap();
        let page = terminal(rule, false, 80);
        let headings = page
            .split("\n\n")
            .skip(1)
            .map(|section| section.lines().next());
        let expected = [
            "Why",
            "What to do",
            "Reported",
            "Commands",
            "Not reported",
            "References",
        ];
        assert_eq!(headings.collect::<Vec<_>>(), expected.map(Some));
    }

    #[test]
    fn wraps_text_and_keeps_list_items_apart() {
        assert_eq!(wrapped("one two three four"), "  one two\n  three four\n");
        assert_eq!(
            wrapped("one\ntwo\n\nthree\n- four\n- five"),
            "  one two\n\n  three\n  - four\n  - five\n"
        );
        assert_eq!(
            wrapped("a\n```\nlong  line of code\n```\nb"),
            "  a\n  ```\n  long  line of code\n  ```\n  b\n"
        );
    }
}
