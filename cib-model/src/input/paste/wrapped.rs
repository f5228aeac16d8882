//! Lines that a terminal has broken at its last column, and that were copied so.

use crate::input::draft::{Phrase, Repair, Repairs};

/// The width of a terminal that nobody has resized.
const WIDTH: usize = 80;

/// The lines as they were. `is_whole` tells lines that are no rest of another one: in what tools print, these are all.
pub(super) fn joined(
    lines: Vec<Phrase>,
    repairs: &mut Repairs,
    is_whole: impl Fn(&str) -> bool,
) -> Vec<Phrase> {
    let mut whole: Vec<Phrase> = Vec::new();
    let mut width = 0;
    for line in lines {
        let last = whole.last_mut().filter(|last| {
            let is_full = width == WIDTH || width + 1 == WIDTH;
            is_full && !last.text().ends_with('\\') && !line.text().trim().is_empty()
        });
        let has_blank = width + 1 == WIDTH;
        width = columns(line.text());
        match last {
            Some(last) if !is_whole(line.text()) => {
                repairs.note(Repair::Joined, line.place());
                // Who copies a line may lose the blank at its end.
                if has_blank {
                    last.push(&Phrase::instead(" ", line.part(0..0).place()));
                }
                last.push(&line);
            }
            _ => whole.push(line),
        }
    }
    whole
}

fn columns(line: &str) -> usize {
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
        let lines = lines.iter().map(|line| Phrase::same(line, 0)).collect();
        let is_whole = |line: &str| line.starts_with("node ");
        let joined = joined(lines, &mut Repairs::default(), is_whole).into_iter();
        joined.map(|line| line.text().to_owned()).collect()
    }

    #[test]
    fn a_line_as_wide_as_a_terminal_goes_on_in_the_next() {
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
