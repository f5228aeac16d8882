//! Walks through the words of a line and tracks where a command can start.

use std::ops::Range;

use super::lines::{is_command_key, line_end, logical_line_end};
use super::{Call, Calls, Prefix, Program, is_script, is_sentence};
use crate::input::draft::values;

/// A program such as `sudo` or `ssh` that runs its last arguments as a command.
#[derive(Debug)]
struct Wrapper {
    names: &'static [&'static str],
    /// The short options that take a value.
    options: &'static str,
    /// The number of operands before the command, such as the host of `ssh`.
    operands: usize,
}

const WRAPPERS: [Wrapper; 4] = [
    Wrapper {
        names: &[
            "sudo", "doas", "env", "nice", "nohup", "time", "exec", "command", "eval",
        ],
        options: "ug",
        operands: 0,
    },
    Wrapper {
        names: &["sh", "bash"],
        options: "",
        operands: 0,
    },
    Wrapper {
        names: &["ssh"],
        options: "FJilop",
        operands: 1,
    },
    Wrapper {
        names: &["timeout"],
        options: "ks",
        operands: 1,
    },
];

/// The kind of word that the scanner expects next.
#[derive(Debug, Clone, Copy)]
enum Expected {
    Command,
    /// An option or operand of a wrapper, or its command.
    Wrapped {
        options: &'static str,
        operands: usize,
        is_value: bool,
    },
    Argument,
}

/// Finds the calls and comments in a block. With `hash_is_prompt`, a leading `#` is a root prompt instead of a comment.
pub(super) fn scan(text: &str, block: Range<usize>, hash_is_prompt: bool) -> Calls {
    let text = &text[..block.end];
    let mut scanner = Scanner {
        text,
        hash_is_prompt,
        prefix: Prefix::Bare,
        found: Calls::default(),
    };
    let mut at = block.start;
    while at < text.len() {
        let line = &text[at..line_end(text, at)];
        if !hash_is_prompt && line.trim_start().starts_with('#') {
            // A backslash does not continue a comment.
            scanner.found.comments.push(at..at + line.len());
            at += line.len() + 1;
        } else {
            scanner.prefix = Prefix::Bare;
            at = scanner.scan_commands(at..logical_line_end(text, at), 0) + 1;
        }
    }
    scanner.found
}

struct Scanner<'t> {
    text: &'t str,
    hash_is_prompt: bool,
    prefix: Prefix,
    found: Calls,
}

impl Scanner<'_> {
    /// Scans a line, or a quoted string nested `depth` levels deep. Returns the offset where scanning stopped.
    fn scan_commands(&mut self, range: Range<usize>, depth: usize) -> usize {
        let text = &self.text[..range.end];
        let mut expect = Expected::Command;
        let (mut at, mut count) = (range.start, 0);
        while let Some(word) = next_word(text, at) {
            at = word.end;
            count += 1;
            let written = &text[word.clone()];
            if is_separator(written) {
                expect = Expected::Command;
                self.note_prefix(Prefix::Other);
            } else if written.starts_with('#') && self.is_root_prompt(written, count, expect) {
                (expect, at) = (Expected::Command, word.start + 1);
                self.prefix = Prefix::Hash;
            } else if written.starts_with('#') || is_description_key(written, expect) {
                // Among arguments, `#` followed by text is not a comment: crm rules have attributes such as `#uname`.
                if !matches!(expect, Expected::Argument) || written == "#" {
                    let end = line_end(text, word.start);
                    self.found.comments.push(word.start..end);
                    return end;
                }
            } else if let Some(next) = self.skip_non_command(written, expect) {
                expect = next;
            } else {
                at = self.scan_command(text, word, depth);
                expect = Expected::Argument;
            }
        }
        range.end
    }

    /// Returns whether `word`, the `count`th word of its line, is the `#` of a root prompt: `# `, `node1 # ` or
    /// `node1:~ # `.
    fn is_root_prompt(&self, word: &str, count: usize, expect: Expected) -> bool {
        let is_early = count <= 2 || matches!(expect, Expected::Command);
        (self.hash_is_prompt || self.prefix == Prefix::Prompt)
            && is_early
            && !word.starts_with("##")
    }

    /// Consumes a prompt, wrapper or argument and returns the next scanner state. Returns `None` if the word is a
    /// command name.
    fn skip_non_command(&mut self, word: &str, expect: Expected) -> Option<Expected> {
        match expect {
            Expected::Argument => return Some(expect),
            Expected::Command => {}
            Expected::Wrapped {
                options,
                operands,
                is_value,
            } => {
                let option = word.strip_prefix('-').filter(|_| !is_value);
                if is_value || option.is_some() || operands > 0 {
                    return Some(Expected::Wrapped {
                        options,
                        operands: operands - usize::from(!is_value && option.is_none()),
                        is_value: option.is_some_and(|it| it.len() == 1 && options.contains(it)),
                    });
                }
            }
        }
        let name = word.rsplit('/').next().unwrap_or_default();
        if let Some(wrapper) = WRAPPERS.iter().find(|it| it.names.contains(&name)) {
            self.note_prefix(Prefix::Other);
            let (options, operands) = (wrapper.options, wrapper.operands);
            return Some(Expected::Wrapped {
                options,
                operands,
                is_value: false,
            });
        }
        if word.starts_with(['"', '\'', '`']) {
            return None;
        }
        if is_prompt(word) {
            self.prefix = Prefix::Prompt;
        } else if is_command_key(word) {
            self.prefix = Prefix::Bare;
        } else if can_precede_command(word) {
            self.note_prefix(Prefix::Other);
        } else {
            return None;
        }
        Some(Expected::Command)
    }

    fn note_prefix(&mut self, prefix: Prefix) {
        if self.prefix == Prefix::Bare {
            self.prefix = prefix;
        }
    }

    /// Handles the first word of a command, and returns the offset at which scanning continues.
    fn scan_command(&mut self, text: &str, word: Range<usize>, depth: usize) -> usize {
        /// The maximum nesting of quotes: shells have two kinds, and YAML adds one level.
        const MAX_QUOTE_DEPTH: usize = 3;
        // `pcs() {` defines a function, `crm(8)` is a manual page, and `crm(live)#` a prompt.
        let program =
            Program::from_name(&text[word.clone()]).filter(|_| !text[word.end..].starts_with('('));
        if let Some(program) = program {
            let arguments = word.end..end_of_arguments(text, word.end);
            let written = &text[arguments.clone()];
            let is_prose = !is_script(text) && !written.contains('=') && is_sentence(written);
            if !is_prose {
                self.found.all.push(Call {
                    program,
                    start: word.start,
                    arguments: arguments.clone(),
                    is_quoted: depth > 0,
                    prefix: self.prefix,
                });
            }
            return arguments.end;
        }
        if let Some(inside) = quoted_command(text, &word).filter(|_| depth < MAX_QUOTE_DEPTH) {
            self.scan_commands(inside, depth + 1);
        }
        word.end
    }
}

/// Returns the range inside the quotes if a quoted word is a complete command line. Escaped quotes are not supported.
fn quoted_command(text: &str, word: &Range<usize>) -> Option<Range<usize>> {
    let written = text[word.clone()].trim_end_matches([',', '.']);
    let quote = written.chars().next().filter(|c| "\"'`".contains(*c))?;
    let inside = written[1..].strip_suffix(quote)?;
    let is_last = end_of_arguments(text, word.end) == word.end;
    (is_last && !inside.contains(quote)).then(|| word.start + 1..word.start + 1 + inside.len())
}

/// Returns the end of the last argument of the command whose arguments begin at `start`.
fn end_of_arguments(text: &str, start: usize) -> usize {
    let (mut at, mut end, mut is_redirected) = (start, start, false);
    let mut open = 0_usize;
    while let Some(word) = next_word(text, at) {
        at = word.end;
        match &text[word.clone()] {
            // In crm, parentheses enclose a resource set.
            "(" => open += 1,
            ")" if open > 0 => open -= 1,
            written if written == "#" || is_separator(written) => break,
            written
                if [">", "1>", "2>", "</dev/"]
                    .iter()
                    .any(|it| written.starts_with(it)) =>
            {
                is_redirected = true;
            }
            written if written.contains('=') => is_redirected = false,
            _ => {}
        }
        if !is_redirected {
            end = word.end;
        }
    }
    end
}

/// Returns the next word or separator. A quote that is not closed on the line is an ordinary character.
fn next_word(text: &str, mut start: usize) -> Option<Range<usize>> {
    loop {
        let rest = text[start..].trim_start();
        start = text.len() - rest.len();
        if !rest.starts_with("\\\n") {
            break;
        }
        start += 1;
    }
    let mut end = start;
    while let Some(c) = text[end..].chars().next() {
        let rest = &text[end..];
        end += match c {
            _ if c.is_whitespace() => break,
            ';' | '&' | '|' | '(' | ')' if end > start => break,
            ';' | '&' | '|' | '(' | ')' => return Some(start..start + 1),
            '\\' => 1 + rest[1..].chars().next().map_or(0, char::len_utf8),
            '"' | '\'' | '`' => quoted_length(rest, c).unwrap_or(1),
            _ => values::placeholder_length(rest).unwrap_or(c.len_utf8()),
        };
    }
    (end > start).then_some(start..end)
}

fn quoted_length(text: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    let closing = text.char_indices().skip(1).find(|(_, c)| {
        let closes = *c == quote && !is_escaped;
        is_escaped = *c == '\\' && !is_escaped && quote == '"';
        closes
    });
    closing.map(|(at, _)| at + 1)
}

fn is_separator(word: &str) -> bool {
    matches!(word, ";" | "&" | "|" | "(" | ")")
}

/// Returns whether a word is a YAML key whose value only describes a task.
fn is_description_key(word: &str, expect: Expected) -> bool {
    matches!(expect, Expected::Command) && matches!(word, "name:" | "msg:" | "description:")
}

/// Returns whether a word is part of a prompt such as `[root@node1 ~]#` or `node1:~ #`.
fn is_prompt(word: &str) -> bool {
    let is_path = word.contains(":~") || word.contains(":/") && !word.contains("://");
    !word.contains('=') && (word.ends_with(['#', '$', '%', '>']) || word.contains('@') || is_path)
}

/// Returns whether a command can follow a word: a shell keyword, an assignment, a YAML key or a list marker.
fn can_precede_command(word: &str) -> bool {
    const WORDS: [&str; 11] = [
        "-", "*", "!", "{", "if", "then", "elif", "else", "do", "while", "until",
    ];
    WORDS.contains(&word)
        || word.ends_with(':')
        || word.starts_with('[')
        || word.contains('=')
        || word.ends_with('.') && word.len() <= 4
}
