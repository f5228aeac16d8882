//! Recognizes the command lines of a terminal session or guide, and the prompts and markup around them.

use super::BlockKind;
use crate::readers::calls::{self, Program, is_sentence};
use crate::readers::crmsh;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::{self, CallOrder, line_end, prompt};

/// The prompt or list marker before a command.
#[derive(Default)]
pub(super) struct Lead {
    pub(super) length: usize,
    pub(super) is_prompt: bool,
}

impl Lead {
    pub(super) fn of(line: &str, hash_is_prompt: bool) -> Self {
        let content = line.trim_start();
        let item = content.trim_start_matches(|c: char| c.is_ascii_digit());
        let markers: &[&str] = if item.len() < content.len() {
            &[". ", ") "]
        } else {
            &["- ", "* ", "+ "]
        };
        let rest = markers
            .iter()
            .find_map(|it| item.strip_prefix(it))
            .unwrap_or(content);
        let after_hash = rest
            .strip_prefix('#')
            .filter(|it| hash_is_prompt && is_call(it));
        let prompt = prompt::length(rest);
        let typed = after_hash.unwrap_or(&rest[prompt.unwrap_or_default()..]);
        Self {
            length: line.len() - typed.len(),
            is_prompt: prompt.is_some(),
        }
    }
}

/// Returns whether a line starts with a call of crm or pcs, or with a here-document.
pub(super) fn is_call(line: &str) -> bool {
    let mut words = line.split_whitespace().skip_while(|it| *it == "sudo");
    let first = words
        .next()
        .unwrap_or_default()
        .trim_start_matches(['*', '`']);
    (Program::from_name(first).is_some() && (line.contains('=') || !is_sentence(line)))
        || (matches!(first, "cat" | "tee") && line.contains("<<"))
}

/// Returns whether `#` is a root prompt in a block. It starts a comment if most calls have no `#`, or if the block is a
/// file of crm commands.
pub(super) fn is_hash_a_prompt(text: &str, kind: BlockKind) -> bool {
    let lines = || text.lines().map(str::trim_start);
    let with_hash = lines()
        .filter(|it| it.strip_prefix('#').is_some_and(is_call))
        .count();
    let is_crm_file = || {
        kind == BlockKind::Plain
            && !text.contains("configure show")
            && lines().any(crmsh::is_definition)
    };
    with_hash > 0 && with_hash > lines().filter(|it| is_call(it)).count() && !is_crm_file()
}

/// Returns the offset after a line and its continuation lines. A backslash does not continue a comment.
pub(super) fn logical_line_end(text: &str, start: usize, hash_is_prompt: bool) -> usize {
    let mut end = line_end(text, start);
    let comment = text[start..end].trim_start().strip_prefix('#');
    if comment.is_none_or(|it| hash_is_prompt && is_call(it)) {
        let mut line_start = start;
        while end < text.len() && text[line_start..end].trim_end().ends_with('\\') {
            line_start = end + 1;
            end = line_end(text, line_start);
        }
    }
    text.len().min(end + 1)
}

/// Returns the text inside the markup if a line is a call in backticks or bold type, and nothing else.
pub(super) fn emphasized(line: &SpannedText) -> Option<SpannedText> {
    let text = line.text().trim_end().trim_end_matches(['.', ',']);
    let mark = text
        .trim_start()
        .chars()
        .next()
        .filter(|c| "`*".contains(*c))?;
    let start = text.len() - text.trim_start().trim_start_matches(mark).len();
    let inner = text[start..].strip_suffix(mark)?.trim_end_matches(mark);
    (calls::mentions_program(inner) && !inner.contains(mark))
        .then(|| line.slice(start..start + inner.len()))
}

/// Returns whether a line in mixed text can be a call, or can affect one.
pub(super) fn may_be_shell(line: &str, kind: BlockKind, order: &CallOrder) -> bool {
    const KEYWORDS: &str = "export set if elif else fi for while until done case esac function break continue return exit exec trap";
    const OPERATORS: [&str; 7] = ["<<", "&&", "||", ";;", "()", "; then", "; do"];
    let first = line.split([' ', ';', '\n']).next().unwrap_or_default();
    calls::mentions_program(line)
        || OPERATORS.iter().any(|it| line.contains(it))
        || line.starts_with(['$', '{', '}', '(', ')'])
        || shell::assigned_name(first).is_some()
        || is_listed(KEYWORDS, first)
        || line.split([' ', ';']).any(|it| order.has_function(it))
        // These also start the lines of wrapped sentences.
        || (matches!(first, "then" | "do") && (first == line || matches!(kind, BlockKind::Code | BlockKind::Data)))
}
