//! Estimates text widths without access to the font.

/// Returns an upper bound for the width of a text, in pixels.
///
/// The font depends on the reader's system. The widths are those of `DejaVu Sans`, the widest common one.
pub(super) fn width(text: &str, size: i64, bold: bool) -> i64 {
    let thousandths: i64 = text.chars().map(char_width).sum();
    let pixels = thousandths * size / 1000;
    // Bold letters are wider by about a tenth.
    if bold {
        pixels + pixels / 9 + 1
    } else {
        pixels + 1
    }
}

/// Returns the width of a character in thousandths of the font size.
fn char_width(c: char) -> i64 {
    match c {
        'i' | 'j' | 'l' | '\'' | '|' => 290,
        ' ' | '.' | ',' | ':' | ';' | '·' | 'I' | '!' => 340,
        'f' | 't' | 'r' | '(' | ')' | '[' | ']' | '/' | '\\' | '-' => 410,
        's' | 'c' | 'z' | 'k' | 'v' | 'x' | 'y' => 590,
        'm' | 'w' | 'M' | 'W' | '%' | '@' | '—' | '…' => 1000,
        'A'..='Z' => 730,
        ' '..='~' => 640,
        // Other scripts. East Asian characters are square.
        '\u{1100}'.. => 1050,
        _ => 720,
    }
}

/// Truncates a text to `max_width` pixels, ending with an ellipsis if it was cut.
pub(super) fn fit(text: &str, size: i64, bold: bool, max_width: i64) -> String {
    if width(text, size, bold) <= max_width {
        return text.to_owned();
    }
    let mut kept = String::new();
    for c in text.chars() {
        kept.push(c);
        if width(&kept, size, bold) + size > max_width {
            kept.pop();
            break;
        }
    }
    kept.truncate(kept.trim_end().len());
    kept.push('…');
    kept
}

/// Wraps a text into lines of at most `max_width` pixels.
pub(super) fn wrap(text: &str, size: i64, max_width: i64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        let longer = lines.last().map(|line| format!("{line} {word}"));
        match (longer, lines.last_mut()) {
            (Some(longer), Some(line)) if width(&longer, size, false) <= max_width => {
                *line = longer;
            }
            _ => lines.push(fit(word, size, false, max_width)),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn truncates_long_text_with_ellipsis() {
        assert_eq!(fit("node1", 13, true, 100), "node1");
        let cut = fit("a-very-long-name-of-a-node.example.com", 13, true, 100);
        assert!(cut.ends_with('…') && cut.len() < 20, "{cut}");
        assert!(width(&cut, 13, true) <= 100);
        assert_eq!(fit("漢字漢字漢字", 10, false, 30), "漢…");
    }

    #[test]
    fn wraps_lines_to_max_width() {
        let lines = wrap("one two three four five six seven", 12, 80);
        assert!(lines.iter().all(|line| width(line, 12, false) <= 80));
        assert_eq!(lines.join(" "), "one two three four five six seven");
    }
}
