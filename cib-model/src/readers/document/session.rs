//! Recognizes the command lines of a terminal session or guide, and the prompts and markup around them.
//!
//! A call is a command line that runs crm or pcs.

use super::BlockKind;
use crate::readers::calls::{self, Program, is_sentence};
use crate::readers::crmsh;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::{self, CallOrder, line_end, prompt};

/// The list marker and the prompt before a command, such as `2. [root@node1 ~]# `.
#[derive(Default)]
pub(super) struct Lead {
    /// The number of bytes before the command.
    pub(super) length: usize,
    /// Whether it has a prompt that is more than a `#`.
    pub(super) is_prompt: bool,
}

impl Lead {
    /// Returns the lead of a line. `hash_is_prompt` is the result of [`is_hash_a_prompt`] for its block.
    pub(super) fn of(line: &str, hash_is_prompt: bool) -> Self {
        let rest = without_list_marker(line.trim_start());
        let prompt = prompt::length(rest);
        let command = match call_after_hash(rest) {
            Some(call) if hash_is_prompt => call,
            _ => &rest[prompt.unwrap_or_default()..],
        };
        Self {
            length: line.len() - command.len(),
            is_prompt: prompt.is_some(),
        }
    }
}

/// Removes the marker of a list item, such as `1. `, `2) ` or `- `.
fn without_list_marker(line: &str) -> &str {
    let after_number = line.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_numbered = after_number.len() < line.len();
    let markers: &[&str] = if is_numbered {
        &[". ", ") "]
    } else {
        &["- ", "* ", "+ "]
    };
    markers
        .iter()
        .find_map(|marker| after_number.strip_prefix(marker))
        .unwrap_or(line)
}

/// Returns the call in a line such as `# pcs status`, where `#` can be a prompt or start a comment.
fn call_after_hash(line: &str) -> Option<&str> {
    line.strip_prefix('#').filter(|rest| is_call(rest))
}

/// Returns whether a line starts with a call, or with a here-document.
pub(super) fn is_call(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let first_word = words.find(|word| *word != "sudo").unwrap_or_default();
    // A guide can print the command in bold type or backticks.
    let program = first_word.trim_start_matches(['*', '`']);

    // `cat >cluster.crm <<EOF`
    if matches!(program, "cat" | "tee") {
        return line.contains("<<");
    }
    // "pcs is the tool that you use" is no call, but `pcs resource update db description="the database"` is one.
    Program::from_name(program).is_some() && (line.contains('=') || !is_sentence(line))
}

/// Returns whether `#` is a root prompt in a block, and not the start of a comment.
pub(super) fn is_hash_a_prompt(text: &str, kind: BlockKind) -> bool {
    let lines = || text.lines().map(str::trim_start);
    let calls_with_hash = lines().filter_map(call_after_hash).count();
    if calls_with_hash == 0 {
        return false;
    }

    // If most calls have no `#`, the others are commented out.
    let calls_without_hash = lines().filter(|line| is_call(line)).count();
    if calls_with_hash <= calls_without_hash {
        return false;
    }

    // A crm file can begin with a comment such as `# crm configure load update cluster.crm`. Below `# crm configure show`, the
    // definitions are the output of a session instead.
    let is_crm_file = kind == BlockKind::Plain
        && !text.contains("configure show")
        && lines().any(crmsh::is_definition);
    !is_crm_file
}

/// Returns the offset after a line and its continuation lines. A backslash does not continue a comment.
pub(super) fn logical_line_end(text: &str, start: usize, hash_is_prompt: bool) -> usize {
    let mut end = line_end(text, start);
    let first_line = text[start..end].trim_start();
    let is_comment =
        first_line.starts_with('#') && !(hash_is_prompt && call_after_hash(first_line).is_some());

    let mut line_start = start;
    while !is_comment && end < text.len() && text[line_start..end].trim_end().ends_with('\\') {
        line_start = end + 1;
        end = line_end(text, line_start);
    }
    text.len().min(end + 1)
}

/// Returns the call in a line that has only that, in backticks or bold type: `**pcs cluster start**.`
pub(super) fn emphasized(line: &SpannedText) -> Option<SpannedText> {
    let text = line.text().trim_end().trim_end_matches(['.', ',']);
    let marked = text.trim_start();
    let mark = ['`', '*']
        .into_iter()
        .find(|mark| marked.starts_with(*mark))?;

    let after_opening = marked.trim_start_matches(mark);
    let call = after_opening.strip_suffix(mark)?.trim_end_matches(mark);
    // A further mark means that the line has several emphasized parts.
    if call.contains(mark) || !calls::mentions_program(call) {
        return None;
    }
    let start = text.len() - after_opening.len();
    Some(line.slice(start..start + call.len()))
}

/// Returns whether a line in mixed text can be a call, or can affect one. `order` knows the shell functions of the text.
pub(super) fn may_be_shell(line: &str, kind: BlockKind, order: &CallOrder) -> bool {
    const KEYWORDS: &str = "export set if elif else fi for while until done case esac function break continue return exit exec trap";
    const OPERATORS: [&str; 7] = ["<<", "&&", "||", ";;", "()", "; then", "; do"];

    let first_word = line.split([' ', ';', '\n']).next().unwrap_or_default();
    // These also start the lines of wrapped sentences, so they count only alone, or in code.
    if matches!(first_word, "then" | "do")
        && (first_word == line || matches!(kind, BlockKind::Code | BlockKind::Data))
    {
        return true;
    }

    let has_shell_syntax = OPERATORS.iter().any(|operator| line.contains(operator))
        || line.starts_with(['$', '{', '}', '(', ')'])
        || shell::assigned_name(first_word).is_some()
        || is_listed(KEYWORDS, first_word);
    has_shell_syntax
        || calls::mentions_program(line)
        || line.split([' ', ';']).any(|word| order.has_function(word))
}
