//! What mail and web pages put before every line.

/// The length of the marks of a quotation: `> `, `>> `, or `  > ` within a list.
pub(super) fn quotes(line: &str) -> usize {
    let mut rest = line;
    while let Some(quoted) = rest.trim_start().strip_prefix('>') {
        rest = quoted.strip_prefix(' ').unwrap_or(quoted);
    }
    line.len() - rest.len()
}

/// The length of `> `, by which shells and crm ask for the rest of a command. A redirection is none.
pub(super) fn prompt(line: &str) -> usize {
    let typed = line.trim_start().strip_prefix("> ");
    let typed = typed.filter(|typed| !typed.trim_start().starts_with('/'));
    typed.map_or(0, |typed| line.len() - typed.len())
}

/// Another mark, which only counts if all lines have it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Mark {
    /// `| `
    Text(&'static str),
    /// ` 12. `
    Number,
}

/// The mark that all lines of a text have.
pub(super) fn common(text: &str) -> Option<Mark> {
    const MARKS: [Mark; 3] = [Mark::Text("| "), Mark::Text("# "), Mark::Number];
    let said = || text.lines().filter(|line| !line.trim().is_empty());
    let has_any = said().nth(1).is_some();
    let mut marks = MARKS.into_iter().filter(|_| has_any);
    marks.find(|mark| said().all(|line| mark.length(line) > 0))
}

impl Mark {
    /// How many bytes of a line are the mark.
    pub(super) fn length(self, line: &str) -> usize {
        match self {
            // That of an empty line has no blank behind it.
            Self::Text(mark) if line.starts_with(mark) => mark.len(),
            Self::Text(mark) if line == mark.trim_end() => line.len(),
            Self::Text(_) => 0,
            Self::Number => {
                let number = line.trim_start();
                let rest = number.trim_start_matches(|c: char| c.is_ascii_digit());
                let behind = rest.trim_start_matches(['.', ':', ')', '|']);
                let is_apart = behind.is_empty() || behind.starts_with([' ', '\t']);
                let is_number = rest.len() < number.len() && is_apart;
                let blank = usize::from(!behind.is_empty());
                if is_number {
                    line.len() - behind.len() + blank
                } else {
                    0
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_prompt_is_no_redirection() {
        for (line, length) in [
            ("> op a", 2),
            ("   > op a", 5),
            ("  > /dev/null", 0),
            (">a", 0),
        ] {
            assert_eq!(prompt(line), length, "{line}");
        }
    }

    #[test]
    fn a_mark_is_one_of_all_lines() {
        assert_eq!(common("| a\n|\n| b\n"), Some(Mark::Text("| ")));
        assert_eq!(common("  9. a\n 10. b\n"), Some(Mark::Number));
        assert_eq!(common("| a\nb\n"), None);
        assert_eq!(common("# a\n"), None, "a comment");
        assert_eq!(Mark::Number.length(" 10. b"), 5);
    }
}
