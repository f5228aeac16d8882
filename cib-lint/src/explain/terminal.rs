//! The page of a rule for a terminal.

use anstyle::AnsiColor;
use cib_model::text::{Language, prose_list};
use cib_rules::internal::severities;
use cib_rules::{Rule, Severity};

use super::{COMMANDS, Part, sections_in};
use crate::text::terminal::{Page, Style};

const INDENT: usize = 2;

/// Returns the page of a rule for a terminal with `width` columns. Blank lines only separate sections, so that most
/// pages fit on one screen. An example that cannot be written in `language` stays in XML, and its title says so.
pub(crate) fn terminal(
    rule: &'static Rule,
    language: Language,
    color: bool,
    width: usize,
) -> String {
    let mut page = Page::new(color, width.clamp(40, 100));
    let painted = severities(rule)
        .into_iter()
        .map(|severity| paint_severity(severity, severity.name(), color));
    let title = format!(
        "{}  {}\n{}.\ncategory {}, area {}, since {}{}",
        page.paint(rule.id, Style::Strong),
        prose_list(painted, "or"),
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
    page.line(0, &title, Style::Normal);

    for section in sections_in(rule, language) {
        page.blank_line();
        page.line(0, section.title, Style::Strong);
        for part in section.parts {
            match part {
                Part::Prose(words) | Part::SeeManual { plain: words, .. } => {
                    add_prose(&mut page, words);
                }
                Part::Example { title, texts } => {
                    add_prose(&mut page, &format!("{title}:"));
                    for text in texts {
                        if let Some(name) = text.name {
                            page.line(2 * INDENT, &format!("{name}:"), Style::Normal);
                        }
                        for line in text.text.lines() {
                            page.line(3 * INDENT, line, Style::Normal);
                        }
                    }
                }
                Part::Commands(commands) => {
                    add_prose(&mut page, &format!("{COMMANDS}:"));
                    for command in commands {
                        page.line(3 * INDENT, &command, Style::Normal);
                    }
                }
                Part::Link(link) => page.line(INDENT, link, Style::Normal),
            }
        }
    }
    page.into_string()
}

pub(super) fn paint_severity(severity: Severity, text: &str, color: bool) -> String {
    let style = match severity {
        _ if !color => return text.to_owned(),
        Severity::Error => AnsiColor::Red.on_default(),
        Severity::Warning => AnsiColor::Yellow.on_default(),
        Severity::Info => AnsiColor::Cyan.on_default(),
    };
    format!("{style}{text}{style:#}")
}

/// Wraps and indents Markdown. Keeps paragraphs and list items apart, and leaves code blocks unchanged.
fn add_prose(page: &mut Page, markdown: &str) {
    let mut is_code = false;
    let mut paragraph = Vec::new();
    for line in markdown.lines() {
        let fence = line.trim_start().starts_with("```");
        let is_verbatim = fence || is_code || line.is_empty();
        is_code ^= fence;
        if is_verbatim || line.starts_with("- ") {
            flush(page, &mut paragraph);
        }
        if line.is_empty() {
            page.blank_line();
        } else if is_verbatim {
            page.line(INDENT, line, Style::Normal);
        } else {
            paragraph.extend(line.split_whitespace());
        }
    }
    flush(page, &mut paragraph);
}

/// Moves the words of the pending paragraph to the page.
fn flush(page: &mut Page, paragraph: &mut Vec<&str>) {
    if !paragraph.is_empty() {
        page.row("", INDENT, &paragraph.join(" "), Style::Normal);
        paragraph.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn wrapped(words: &str) -> String {
        let mut page = Page::new(false, 14);
        add_prose(&mut page, words);
        page.into_string()
    }

    #[test]
    fn blank_lines_are_only_between_sections() {
        let rule = cib_rules::find("fencing-disabled").unwrap();
        let page = terminal(rule, Language::Xml, false, 80);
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
