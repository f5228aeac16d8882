//! Cleans up pasted text: removes what terminals, mail, tickets and web pages add to its lines.

mod broken_names;
pub(super) mod conflicts;
mod entities;
mod fences;
mod prefixes;
mod terminal;
mod wrapped;

use std::borrow::Borrow;

pub(super) use broken_names::note_join;
pub(super) use entities::ENTITIES;
pub(super) use wrapped::fits_terminal;

use super::draft::repairs::{Repair, Repairs};
use super::shell::prompt;
use crate::readers::draft::SpannedText;
use crate::text::SyntaxError;
use crate::text::syntax_error::ErrorKind;
use crate::xml::root;

/// Returns the cleaned lines of a text, without the empty lines and trailing spaces that copying can add.
pub(crate) fn unpadded_lines(text: &SpannedText, repairs: &mut Repairs) -> Vec<SpannedText> {
    let mut all: Vec<_> = clean_lines(text, repairs).collect();
    if is_double_spaced(&all) {
        all = all.into_iter().step_by(2).collect();
    }
    if is_padded(&all) {
        for line in &mut all {
            *line = line.slice(0..line.text().trim_end().len());
        }
    }
    all
}

/// Rejoins the wrapped lines of tool output. `starts_new_line` must accept every line that the tool prints.
pub(crate) fn rejoin_output(
    lines: &[SpannedText],
    repairs: &mut Repairs,
    starts_new_line: impl Fn(&str) -> bool,
) -> Vec<SpannedText> {
    wrapped::rejoin(lines.to_vec(), repairs, |_, next| starts_new_line(next))
}

/// Rejoins the wrapped commands of a terminal session.
pub(crate) fn rejoin_commands(lines: Vec<SpannedText>, repairs: &mut Repairs) -> Vec<SpannedText> {
    wrapped::rejoin(lines, repairs, |last, next| {
        let is_query =
            last.contains(" show") || last.contains(" config ") || last.contains(" status");
        prompt::length(last).is_none()
            || is_query
            || prompt::length(next).is_some()
            || ["Error: ", "Warning: ", "pcs ", "crm "]
                .iter()
                .any(|it| next.trim_start().starts_with(it))
    })
}

/// Returns the lines of a text without their line endings.
pub(crate) fn lines(text: &SpannedText) -> impl Iterator<Item = SpannedText> {
    let mut at = 0;
    text.text().split_inclusive('\n').map(move |raw| {
        let start = at;
        at += raw.len();
        text.slice(start..start + raw.trim_end_matches(['\n', '\r']).len())
    })
}

/// Joins lines into one text, with a line feed after each.
pub(crate) fn join_lines(lines: impl IntoIterator<Item = impl Borrow<SpannedText>>) -> SpannedText {
    let mut whole = SpannedText::default();
    for line in lines {
        let line = line.borrow();
        let end = line.slice(line.text().len()..line.text().len()).span();
        whole.push(line);
        whole.push(&SpannedText::replaced("\n", end));
    }
    whole
}

/// Returns the lines of a text without escape codes, line prefixes, code fences and HTML entities. Does not rejoin
/// wrapped lines.
pub(crate) fn clean_lines<'t>(
    text: &'t SpannedText,
    repairs: &'t mut Repairs,
) -> impl Iterator<Item = SpannedText> + 't {
    let has_entities = entities::is_html_escaped(text.text());
    let mark = prefixes::common_prefix(text.text());
    // A shell prints `> ` while it waits for the rest of a command. That is not damage, so it is not reported.
    let mut awaits_continuation = false;
    lines(text).map(move |line| {
        let mut line = terminal::strip_controls(&line);
        let quoted = prefixes::quote_prefix_length(line.text());
        let marked = match mark {
            Some(mark) => mark.length(line.text()),
            None if awaits_continuation => prefixes::continuation_prompt_length(line.text()),
            None => quoted,
        };
        if quoted == 0 {
            awaits_continuation = line.text().ends_with('\\') || line.text().contains("<<");
        }
        if marked > 0 {
            if !awaits_continuation {
                repairs.note(Repair::Marks, line.slice(0..marked).span());
            }
            line = line.slice(marked..line.text().len());
        }
        line = fences::strip(&line);
        if has_entities {
            line = entities::decode(&line, repairs);
        }
        line
    })
}

/// Returns whether every second line is empty.
fn is_double_spaced(lines: &[SpannedText]) -> bool {
    lines.len() > 4 && lines.iter().skip(1).step_by(2).all(is_blank)
}

/// Returns whether all lines are padded with spaces to the width of the window that they were copied from.
fn is_padded(lines: &[SpannedText]) -> bool {
    let length = |line: &SpannedText| line.text().chars().count();
    let (padded, full): (Vec<_>, Vec<_>) =
        lines.iter().partition(|line| line.text().ends_with(' '));
    let width = padded.into_iter().map(length).max();
    width.is_some_and(|width| full.into_iter().all(|line| length(line) >= width))
}

fn is_blank(line: &SpannedText) -> bool {
    line.text().trim().is_empty()
}

/// Returns whether a text contains a CIB in XML. Raw XML in a crmsh command, such as `xml <acls>`, does not count.
pub(crate) fn has_xml(text: &str) -> bool {
    root::start_of_root(text).is_some_and(|root| {
        let line = text[..root].rfind('\n').map_or(0, |end| end + 1);
        let before = SpannedText::verbatim(&text[line..root], 0);
        !clean_lines(&before, &mut Repairs::default())
            .any(|it| it.text().trim_end().ends_with("xml"))
    })
}

/// The help for a line that should continue the one before.
pub(super) const ADD_BACKSLASH: &str = "add a space and a backslash to the end of the line before";

/// Returns whether an error is about a line that should continue the one before.
pub fn lacks_backslash(error: &SyntaxError) -> bool {
    error.kind == ErrorKind::MissingBackslash
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(text: &str) -> Vec<String> {
        let lines =
            unpadded_lines(&SpannedText::verbatim(text, 0), &mut Repairs::default()).into_iter();
        lines.map(|line| line.text().to_owned()).collect()
    }

    #[test]
    fn strips_mail_quotation_prefixes() {
        for text in [
            "> node a\n>   x\n",
            "> > node a\n> >   x\n",
            ">> node a\n>>   x\n",
            "  > node a\n  >   x\n",
        ] {
            assert_eq!(texts(text), ["node a", "  x"], "{text}");
        }
        let reply = "Jo wrote:\n> node a\n> x\n\nAnd now?\n";
        assert_eq!(texts(reply), ["Jo wrote:", "node a", "x", "", "And now?"]);
        let typed = "# crm node a \\\n> x \\\n> y\n";
        assert_eq!(texts(typed), ["# crm node a \\", "x \\", "y"]);
        let script = "crm node a \\\n  >/dev/null\n";
        assert_eq!(texts(script), ["crm node a \\", "  >/dev/null"]);
    }

    #[test]
    fn rejoins_commands_only_in_terminal_sessions() {
        let lines = |text: &str| {
            let all = lines(&SpannedText::verbatim(text, 0)).collect();
            rejoin_commands(all, &mut Repairs::default()).len()
        };
        let command = "x".repeat(78);
        assert_eq!(lines(&format!("$ {command}\nrest\n")), 1);
        assert_eq!(lines(&format!("$ {command}\nError: no\n")), 2);
        assert_eq!(lines(&format!("$ {command}\n$ ls\n")), 2);
        assert_eq!(lines(&format!("# {command}\nrest\n")), 2);
    }

    #[test]
    fn removes_double_spacing() {
        let text = "node a \\\n\n  x\n\nnode b\n\nnode c\n\n";
        assert_eq!(texts(text), ["node a \\", "  x", "node b", "node c"]);
        let text = "node a\n\nnode b\nnode c\n\nnode d\n";
        assert_eq!(texts(text).len(), 6);
    }
}
