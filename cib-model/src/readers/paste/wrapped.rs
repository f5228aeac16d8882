//! Rejoins lines that a terminal wrapped before they were copied.

use crate::readers::draft::{Repair, Repairs, SpannedText};

/// The default width of a terminal, in columns.
const TERMINAL_WIDTH: usize = 80;

/// Returns whether the lines can come from a terminal that wraps them.
pub(in crate::readers) fn fits_terminal(lines: &[SpannedText]) -> bool {
    lines
        .iter()
        .all(|line| display_width(line.text()) <= TERMINAL_WIDTH)
}

/// Rejoins wrapped lines. `starts_new_line` gets a full line and the next one, and recognizes that they are separate.
pub(super) fn rejoin(
    lines: Vec<SpannedText>,
    repairs: &mut Repairs,
    starts_new_line: impl Fn(&str, &str) -> bool,
) -> Vec<SpannedText> {
    let mut whole: Vec<SpannedText> = Vec::new();
    let mut width = 0;
    for line in lines {
        let last = whole.last_mut().filter(|last| {
            let is_full = width == TERMINAL_WIDTH || width + 1 == TERMINAL_WIDTH;
            is_full && !last.text().ends_with('\\') && !line.text().trim().is_empty()
        });
        let has_blank = width + 1 == TERMINAL_WIDTH;
        width = display_width(line.text());
        match last {
            Some(last) if !starts_new_line(last.text(), line.text()) => {
                // Copying can drop the space at the end of a wrapped line.
                if has_blank {
                    super::note_join(last, &line, repairs);
                    last.push(&SpannedText::replaced(" ", line.slice(0..0).span()));
                } else {
                    repairs.note(Repair::Joined, line.span());
                }
                last.push(&line);
            }
            _ => whole.push(line),
        }
    }
    whole
}

fn display_width(line: &str) -> usize {
    const TAB: usize = 8;
    line.chars().fold(0, |column, c| match c {
        '\t' => (column / TAB + 1) * TAB,
        _ => column + 1,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(lines: &[&str]) -> Vec<String> {
        let lines = lines
            .iter()
            .map(|line| SpannedText::verbatim(line, 0))
            .collect();
        let starts_new_line = |_: &str, line: &str| line.starts_with("node ");
        let joined = rejoin(lines, &mut Repairs::default(), starts_new_line).into_iter();
        joined.map(|line| line.text().to_owned()).collect()
    }

    #[test]
    fn rejoins_lines_of_full_terminal_width() {
        let full = format!("\t{}", "x".repeat(72));
        assert_eq!(
            texts(&[&full, &full, "y", "z"]),
            [format!("{full}{full}y"), "z".to_owned()]
        );
        assert_eq!(texts(&[&full[..72], "y"]), [format!("{} y", &full[..72])]);
        assert_eq!(texts(&[&full, "node a"]).len(), 2);
        assert_eq!(texts(&[&full[..71], "y"]).len(), 2);
        assert_eq!(texts(&[&format!("{}\\", &full[..72]), "y"]).len(), 2);
    }
}
