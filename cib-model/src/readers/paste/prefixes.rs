//! Detects the line prefixes that mail, shells and web pages add.

/// Returns the length of a line's mail quotation prefix: `> `, `>> `, or `  > ` in a list.
pub(super) fn quote_prefix_length(line: &str) -> usize {
    let mut rest = line;
    while let Some(quoted) = rest.trim_start().strip_prefix('>') {
        rest = quoted.strip_prefix(' ').unwrap_or(quoted);
    }
    line.len() - rest.len()
}

/// Returns the length of the `> ` continuation prompt of a shell or crm. Returns 0 for a redirection such as `>
/// /dev/null`.
pub(super) fn continuation_prompt_length(line: &str) -> usize {
    let typed = line.trim_start().strip_prefix("> ");
    let typed = typed.filter(|typed| !typed.trim_start().starts_with('/'));
    typed.map_or(0, |typed| line.len() - typed.len())
}

/// A line prefix that is removed only if all lines have it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LinePrefix {
    /// A fixed prefix such as `| `.
    Text(&'static str),
    /// A line number such as ` 12. `.
    Number,
}

/// Returns the prefix that all non-empty lines of a text share.
pub(super) fn common_prefix(text: &str) -> Option<LinePrefix> {
    const PREFIXES: [LinePrefix; 3] = [
        LinePrefix::Text("| "),
        LinePrefix::Text("# "),
        LinePrefix::Number,
    ];
    let lines = || text.lines().filter(|line| !line.trim().is_empty());
    let has_any = lines().nth(1).is_some();
    let mut marks = PREFIXES.into_iter().filter(|_| has_any);
    marks.find(|mark| lines().all(|line| mark.length(line) > 0))
}

impl LinePrefix {
    /// Returns the length of this prefix in `line`, or 0 if the line does not have it.
    pub(super) fn length(self, line: &str) -> usize {
        match self {
            // On an otherwise empty line, the prefix has no trailing space.
            Self::Text(mark) if line.starts_with(mark) => mark.len(),
            Self::Text(mark) if line == mark.trim_end() => line.len(),
            Self::Text(_) => 0,
            Self::Number => {
                let number = line.trim_start();
                let rest = number.trim_start_matches(|c: char| c.is_ascii_digit());
                let after = rest.trim_start_matches(['.', ':', ')', '|']);
                let is_apart = after.is_empty() || after.starts_with([' ', '\t']);
                let is_number = rest.len() < number.len() && is_apart;
                let blank = usize::from(!after.is_empty());
                if is_number {
                    line.len() - after.len() + blank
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
    fn distinguishes_prompt_from_redirection() {
        for (line, length) in [
            ("> op a", 2),
            ("   > op a", 5),
            ("  > /dev/null", 0),
            (">a", 0),
        ] {
            assert_eq!(continuation_prompt_length(line), length, "{line}");
        }
    }

    #[test]
    fn prefix_must_be_on_all_lines() {
        assert_eq!(common_prefix("| a\n|\n| b\n"), Some(LinePrefix::Text("| ")));
        assert_eq!(common_prefix("  9. a\n 10. b\n"), Some(LinePrefix::Number));
        assert_eq!(common_prefix("| a\nb\n"), None);
        assert_eq!(common_prefix("# a\n"), None, "a comment");
        assert_eq!(LinePrefix::Number.length(" 10. b"), 5);
    }
}
