//! A text as it was before terminals, mail, tickets and web pages put something around its lines.

mod entities;
mod fences;
mod marks;
mod terminal;
mod wrapped;

use std::borrow::Borrow;

use super::calls;
use super::draft::repairs::{Repair, Repairs};
use crate::input::draft::Phrase;

/// Its lines, as long as they were. `is_whole` tells lines that are no rest of another one.
pub(crate) fn read(
    text: &str,
    repairs: &mut Repairs,
    is_whole: impl Fn(&str) -> bool,
) -> Vec<Phrase> {
    let mut all: Vec<_> = lines(text, repairs).collect();
    if is_double_spaced(&all) {
        all = all.into_iter().step_by(2).collect();
    }
    if is_padded(&all) {
        for line in &mut all {
            *line = line.part(0..line.text().trim_end().len());
        }
    }
    wrapped::joined(all, repairs, is_whole)
}

/// The same for commands, between which a line may be anything. Only a terminal breaks them, and then it shows prompts.
pub(crate) fn text(text: &str, repairs: &mut Repairs, is_prompt: impl Fn(&str) -> bool) -> Phrase {
    let is_script = calls::is_script(text) || !text.lines().any(&is_prompt);
    let is_output = |line: &str| {
        ["Error: ", "Warning: "]
            .iter()
            .any(|it| line.starts_with(it))
    };
    let is_whole = |line: &str| {
        is_script || is_prompt(line) || is_output(line) || line.trim_start().starts_with("pcs ")
    };
    joined(read(text, repairs, is_whole))
}

/// Joins lines into one text, with a line feed after each.
pub(crate) fn joined(lines: impl IntoIterator<Item = impl Borrow<Phrase>>) -> Phrase {
    let mut whole = Phrase::default();
    for line in lines {
        let line = line.borrow();
        let end = line.part(line.text().len()..line.text().len()).place();
        whole.push(line);
        whole.push(&Phrase::instead("\n", end));
    }
    whole
}

/// The same as the lines are now.
pub(crate) fn lines<'t>(
    text: &'t str,
    repairs: &'t mut Repairs,
) -> impl Iterator<Item = Phrase> + 't {
    let has_entities = entities::are_in(text);
    let mark = marks::common(text);
    let mut start = 0;
    // A shell that waits for the rest of a command prints `> `, and nobody has to be told.
    let mut is_asked = false;
    text.split_inclusive('\n').map(move |raw| {
        let line = Phrase::same(raw.trim_end_matches(['\n', '\r']), start);
        start += raw.len();
        let mut line = terminal::shown(&line);
        let quoted = marks::quotes(line.text());
        let marked = match mark {
            Some(mark) => mark.length(line.text()),
            None if is_asked => marks::prompt(line.text()),
            None => quoted,
        };
        if quoted == 0 {
            is_asked = line.text().ends_with('\\') || line.text().contains("<<");
        }
        if marked > 0 {
            if !is_asked {
                repairs.note(Repair::Marks, line.part(0..marked).place());
            }
            line = line.part(marked..line.text().len());
        }
        line = fences::without(&line);
        if has_entities {
            line = entities::decoded(&line, repairs);
        }
        line
    })
}

/// Whether there is an empty line behind each line.
fn is_double_spaced(lines: &[Phrase]) -> bool {
    lines.len() > 4 && lines.iter().skip(1).step_by(2).all(is_blank)
}

/// Whether blanks make all lines as long as the window that they were copied from.
fn is_padded(lines: &[Phrase]) -> bool {
    let length = |line: &Phrase| line.text().chars().count();
    let (padded, full): (Vec<_>, Vec<_>) =
        lines.iter().partition(|line| line.text().ends_with(' '));
    let width = padded.into_iter().map(length).max();
    width.is_some_and(|width| full.into_iter().all(|line| length(line) >= width))
}

fn is_blank(line: &Phrase) -> bool {
    line.text().trim().is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(text: &str) -> Vec<String> {
        let is_whole = |line: &str| line.starts_with("node ");
        let lines = read(text, &mut Repairs::default(), is_whole).into_iter();
        lines.map(|line| line.text().to_owned()).collect()
    }

    #[test]
    fn quotations_in_mail_and_lists_lose_their_marks() {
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
    fn only_a_terminal_breaks_commands() {
        let is_prompt = |line: &str| line.starts_with("$ ");
        let lines = |text: &str| {
            let text = super::text(text, &mut Repairs::default(), is_prompt);
            text.text().lines().count()
        };
        let command = "x".repeat(78);
        assert_eq!(lines(&format!("$ {command}\nrest\n")), 1);
        assert_eq!(lines(&format!("$ {command}\nError: no\n")), 2);
        assert_eq!(lines(&format!("$ {command}\n$ ls\n")), 2);
        assert_eq!(lines(&format!("# {command}\nrest\n")), 2);
    }

    #[test]
    fn an_empty_line_behind_every_line_is_none() {
        let text = "node a \\\n\n  x\n\nnode b\n\nnode c\n\n";
        assert_eq!(texts(text), ["node a \\", "  x", "node b", "node c"]);
        let text = "node a\n\nnode b\nnode c\n\nnode d\n";
        assert_eq!(texts(text).len(), 6);
    }
}
