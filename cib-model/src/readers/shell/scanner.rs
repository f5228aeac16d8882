//! Splits the lines of a script into commands and words.

mod calls;

use std::ops::Range;

use calls::Calls;
pub(in crate::readers) use calls::Scope;

use super::expansion::Context;
use super::loops::{self, Loops, MAX_REPEATED_KIB};
use super::nesting::Nesting;
use super::variables::{Assignments, Variables};
use super::{
    Command, Line, MAX_BRANCHES, Separator, Syntax, assigned_name, line_end, quoting,
    secret_expansion, semicolon, typography, words,
};
use crate::readers::draft::{Alteration, SpannedText, values};
use crate::text::{Span, SyntaxError};

/// The built-in node attributes of rules. Guides do not quote them, although a shell would read a comment.
const NODE_ATTRIBUTES: [&str; 7] = [
    "#uname",
    "#id",
    "#kind",
    "#ra-",
    "#cluster-",
    "#site-",
    "#health",
];

/// Reads a script line by line, and tracks its nesting and variables.
pub(in crate::readers) struct Scanner<'t> {
    script: &'t SpannedText,
    text: &'t str,
    syntax: Syntax,
    at: usize,
    variables: Variables,
    /// The assignments so far, during the first of two passes.
    assignments: Option<Assignments>,
    /// `None` unless the scanner follows the calls of functions.
    calls: Option<Calls>,
    loops: Loops,
    nesting: Nesting,
    /// The number of bytes that searches for closing quotes and delimiters may still read in vain.
    lookahead: usize,
}

/// A here-document whose text starts on the next line.
struct Document {
    /// The index of its command in the line.
    command: usize,
    delimiter: String,
    is_quoted: bool,
}

impl<'t> Scanner<'t> {
    pub(in crate::readers) fn new(script: &'t SpannedText, syntax: Syntax) -> Self {
        const MAX_FAILED_SEARCHES: usize = 32;
        Self {
            script,
            text: script.text(),
            syntax,
            at: 0,
            variables: Variables::default(),
            assignments: None,
            calls: None,
            loops: Loops::default(),
            nesting: Nesting::default(),
            lookahead: script.text().len().saturating_mul(MAX_FAILED_SEARCHES),
        }
    }

    /// Enables the expansion of variables that have one literal value.
    pub(in crate::readers) fn with_variables(mut self) -> Self {
        let mut first_pass = Self::new(self.script, self.syntax);
        first_pass.assignments = Some(Assignments::default());
        let mut at = if self.text.contains('$') {
            0
        } else {
            self.text.len()
        };
        while at < self.text.len() {
            at = first_pass.read_line(at).end;
        }
        self.variables = Variables::new(first_pass.assignments.unwrap_or_default());
        self
    }

    /// Returns an error if the loops were too long to be unrolled completely, or the nesting too deep to be followed.
    pub(in crate::readers) fn limit_error(&self) -> Option<SyntaxError> {
        let message = if self.loops.is_exhausted() {
            format!(
                "the loops expand to more than {MAX_REPEATED_KIB} KiB: the remaining items are not checked"
            )
        } else if self.nesting.is_too_deep {
            format!(
                "blocks are nested more than {MAX_BRANCHES} levels deep: their conditions are not checked"
            )
        } else {
            return None;
        };
        Some(SyntaxError::new(
            self.span(0..0),
            message,
            "run the script on a test cluster, then check the output of `cibadmin --query`",
        ))
    }

    /// Reads the line that starts at this offset.
    pub(in crate::readers) fn read_line(&mut self, start: usize) -> Line {
        self.at = start;
        let mut line = Line::default();
        let mut command = Command::default();
        let mut documents = Vec::new();
        let mut open_sets = 0_usize;
        loop {
            self.skip_blanks(&mut command);
            let rest = self.rest();
            let (separator, length) = match rest.as_bytes() {
                [] | [b'\n', ..] => break,
                [b'#', ..] if self.is_comment() => {
                    let end = line_end(self.text, self.at);
                    line.comment = Some(self.span(self.at..end));
                    self.at = end;
                    break;
                }
                [b'&', b'&', ..] => (Separator::And, 2),
                [b'|', b'|', ..] => (Separator::Or, 2),
                [b'|', ..] => (Separator::Pipe, 1),
                [b'>', b' ', ..] if self.is_continuation_prompt() => {
                    self.skip_continuation_prompt(&mut command);
                    continue;
                }
                _ if is_redirection(rest) => {
                    documents.extend(self.read_redirection(&mut command, line.commands.len()));
                    continue;
                }
                // Among the arguments of crm, parentheses enclose a resource set.
                [sign @ (b'(' | b')'), ..] if is_set_bracket(rest, &command, open_sets) => {
                    open_sets = if *sign == b'(' {
                        open_sets + 1
                    } else {
                        open_sets - 1
                    };
                    self.at += 1;
                    self.push_word(self.at - 1..self.at, &mut command);
                    continue;
                }
                [b'(', next, ..] if !b"()".contains(next) => (Separator::Sequence, 1),
                [b';' | b'&' | b')', ..] | [b'('] => (Separator::Sequence, 1),
                _ => {
                    let word = self.read_word(&mut command);
                    self.push_word(word, &mut command);
                    continue;
                }
            };
            let offset = self.span(self.at..self.at + length).start();
            self.at += length;
            command.separator = separator;
            self.finish(std::mem::take(&mut command), offset, &mut line);
            if line.repeats {
                return line;
            }

            if rest.starts_with(')') {
                self.drop_patterns(&mut line);
            }
            self.nesting.pass_operator(rest, offset);
            self.variables.leave_branches(&self.nesting);
        }

        let end = command.span.map_or(0, Span::end);
        self.finish(command, end, &mut line);
        if line.repeats {
            return line;
        }

        self.at = self.text.len().min(self.at + 1);
        for document in documents {
            self.read_document(&document, &mut line);
        }

        // The end of a here-document is known only now.
        let mut found = line
            .commands
            .iter()
            .filter(|it| it.input.is_some())
            .filter_map(lasting_alteration);
        line.alteration = line.alteration.or_else(|| found.next());
        line.commands.retain(|it| !it.is_empty());
        line.end = self.at;
        line
    }

    /// Returns whether the last line ended with `&&` or `||` after a test.
    pub(in crate::readers) fn awaits_command(&self) -> bool {
        self.nesting.is_guarded()
    }

    /// Records that the caller continues at `offset`, because the last line was not shell syntax after all.
    pub(in crate::readers) fn discard_after(&mut self, offset: usize) {
        self.lookahead = self
            .lookahead
            .saturating_sub(self.at.saturating_sub(offset));
    }

    fn rest(&self) -> &'t str {
        &self.text[self.at..]
    }

    fn span(&self, range: Range<usize>) -> Span {
        self.script.slice(range).span()
    }

    fn is_comment(&self) -> bool {
        !NODE_ATTRIBUTES.iter().any(|it| self.rest().starts_with(it))
            || !self.text[..self.at].ends_with([' ', '\t'])
    }

    /// Returns whether a continued line starts with a pasted prompt, as in `> ip=192.0.2.1`, unlike `> out.log`.
    fn is_continuation_prompt(&self) -> bool {
        if !self.text[..self.at]
            .trim_end_matches(is_space)
            .ends_with("\\\n")
        {
            return false;
        }

        let typed = self.rest()[1..].split(['\n', ';', '&', '|', '#']).next();
        let typed = typed.unwrap_or_default().trim_start();
        let first = typed.split([' ', '=']).next().unwrap_or_default();
        !first.contains(['/', '.', '$', '{']) && (first.starts_with("--") || typed.contains('='))
    }

    /// Reports the prompt, and keeps the word after it as an argument, so that the mistake has one finding.
    fn skip_continuation_prompt(&mut self, command: &mut Command) {
        command.error.get_or_insert_with(|| {
            SyntaxError::new(
                self.span(self.at..self.at + 1),
                "`>` looks like a pasted prompt: the shell takes the next argument as an output file",
                "remove `>` from the start of each continued line",
            )
        });
        self.at += 1;
    }

    /// Records the first typographic character of a command, if this range has it.
    fn note_typography(&self, range: Range<usize>, command: &mut Command) {
        if command.typography.is_none() && !self.text[range.clone()].is_ascii() {
            command.typography = typography::find(&self.script.slice(range));
        }
    }

    /// Skips spaces and line continuations.
    fn skip_blanks(&mut self, command: &mut Command) {
        loop {
            let rest = self.rest().trim_start_matches(is_space);
            let end = self.text.len() - rest.len();
            self.note_typography(self.at..end, command);
            self.at = end;
            let Some(escaped) = rest.strip_prefix('\\') else {
                return;
            };

            let next = escaped.trim_start_matches(is_space);
            let has_spaces = next.len() < escaped.len();
            if next.starts_with('\n') && has_spaces {
                command.error.get_or_insert_with(|| {
                    SyntaxError::new(
                        self.span(self.at..self.at + 1),
                        "a space follows the backslash: the shell ends the command here",
                        "remove the spaces at the end of the line",
                    )
                });
            } else if !(has_spaces || next.is_empty() || next.starts_with('\n')) {
                return;
            }
            // Ansible also drops a lone backslash, which YAML leaves in the middle of a folded line.
            let next = match next.strip_prefix('\n') {
                // Guides can repeat the root prompt on each line.
                Some(line) if self.syntax == Syntax::Mixed => {
                    line.strip_prefix("# ").unwrap_or(line)
                }
                line => line.unwrap_or(next),
            };
            self.at = self.text.len() - next.len();
        }
    }

    /// Consumes a word, and returns its range.
    fn read_word(&mut self, command: &mut Command) -> Range<usize> {
        let start = self.at;
        while let Some(c) = self.rest().chars().next() {
            let rest = self.rest();
            let is_enclosed = match c {
                '"' | '\'' | '`' => true,
                '$' => rest[1..].starts_with(['(', '{']),
                // An array, an arithmetic command, or the `()` of a function.
                '(' => {
                    self.at == start
                        || self.text[..self.at].ends_with('=')
                        || rest.starts_with("()")
                }
                _ => false,
            };
            let placeholder = || {
                values::placeholder_length(rest)
                    .or_else(|| values::description_length(rest))
                    .or_else(|| quoting::typographic_length(rest))
            };
            self.at += if is_enclosed {
                self.enclosed_length(command)
            } else if let Some(length) = placeholder() {
                length
            } else if c == '\\' && !is_broken_continuation(rest) {
                rest.chars().take(2).map(char::len_utf8).sum()
            } else if c == ';'
                && let Some((length, error)) = semicolon::rest_of_list(self.script, start..self.at)
            {
                command.error.get_or_insert(error);
                length
            } else if self.at > start && (c.is_whitespace() || ";&|()<>\\".contains(c)) {
                break;
            } else {
                c.len_utf8()
            };
        }
        start..self.at
    }

    /// Returns the length of the quoted string or substitution at the current position. If it is not closed, records
    /// an error and returns the length of the rest of the line.
    fn enclosed_length(&mut self, command: &mut Command) -> usize {
        let rest = self.rest();
        let searched = if self.lookahead > 0 {
            rest
        } else {
            &rest[..line_end(rest, 0)]
        };
        let found = quoting::enclosed_length(searched);
        if let Some(length) = found.filter(|it| self.is_plausible(&rest[..*it])) {
            return length;
        }

        self.lookahead = self
            .lookahead
            .saturating_sub(found.unwrap_or(searched.len()));
        command.is_unclosed |= command.error.is_none();
        let sign = if rest.starts_with(['"', '\'', '`']) {
            "quote"
        } else {
            "bracket"
        };
        command.error.get_or_insert_with(|| {
            SyntaxError::new(
                self.span(self.at..self.at + 1),
                format!("the closing {sign} is missing"),
                format!("add the closing {sign}"),
            )
        });
        line_end(rest, 0)
    }

    /// Returns whether a quoted string is meant as one, and does not pair unrelated quotes on different lines.
    fn is_plausible(&self, quoted: &str) -> bool {
        let mut breaks = quoted.match_indices('\n');
        if self.syntax == Syntax::Script || breaks.all(|(at, _)| quoted[..at].ends_with('\\')) {
            return true;
        }
        let after = &self.text[self.at + quoted.len()..];
        !self.text[..self.at].ends_with(char::is_alphanumeric)
            && !quoted.contains("\n\n")
            && after
                .chars()
                .next()
                .is_none_or(|c| c.is_whitespace() || c == ';')
    }

    /// Expands a word and removes its quotes. The value of a variable can be several words.
    fn fields(&self, range: Range<usize>, command: &mut Command) -> Vec<SpannedText> {
        let written = &self.text[range.clone()];
        if written
            .bytes()
            .all(|it| it.is_ascii() && !b"\"'`$\\<{".contains(&it))
        {
            return vec![self.script.slice(range)];
        }
        if let Some(items) = self.variables.array(written) {
            return items;
        }

        let substitutions = &mut command.substitutions;
        let word = self
            .variables
            .expand(self.script, range, Context::Word, substitutions);
        command.typography = command.typography.or_else(|| typography::find(&word));
        if self.calls.is_some() && is_array_assignment(written) {
            return vec![word];
        }
        words::split(&word).unwrap_or_else(|_| vec![word])
    }

    fn push_word(&mut self, range: Range<usize>, command: &mut Command) {
        let span = self.span(range.clone());
        command.span = Some(command.span.map_or(span, |it| it.union(span)));
        if !command.words.is_empty() && command.error.is_none() {
            command.error = secret_expansion::check(self.script, range.clone());
        }
        let fields = self.fields(range, command);
        command.words.extend(fields);
    }

    /// Consumes a redirection. Returns the here-document that it starts, if any.
    fn read_redirection(&mut self, command: &mut Command, index: usize) -> Option<Document> {
        let rest = self.rest();
        let after = strip_descriptor(rest).trim_start_matches(['<', '>', '&']);
        let operator = &rest[..rest.len() - after.len()];
        let after = after.strip_prefix('-').unwrap_or(after);
        let target = after.trim_start_matches(is_space);
        self.at = self.text.len() - target.len();
        if target.is_empty() || target.starts_with(['\n', ';', '|', '&', '(', ')', '#']) {
            return None;
        }

        let range = self.read_word(command);
        let is_quoted = self.text[range.clone()].contains(['"', '\'', '\\']);
        let target = self.fields(range, command).into_iter().next()?;
        match strip_descriptor(operator) {
            "<<" => {
                return Some(Document {
                    command: index,
                    delimiter: target.text().to_owned(),
                    is_quoted,
                });
            }
            "<<<" => command.input = Some(target),
            ">" | ">>" if operator.starts_with('>') => {
                (command.output, command.appends) = (Some(target), operator == ">>");
            }
            _ => {}
        }
        None
    }

    fn read_document(&mut self, document: &Document, line: &mut Line) {
        if self.syntax == Syntax::Mixed && self.lookahead == 0 {
            return;
        }

        let lines = self.rest().split_inclusive('\n');
        let lines = lines.take_while(|it| it.trim() != document.delimiter);
        let range = self.at..self.at + lines.map(str::len).sum::<usize>();
        if self.syntax == Syntax::Mixed && range.end == self.text.len() {
            self.lookahead = self.lookahead.saturating_sub(range.len());
            return;
        }

        self.at = self.text.len().min(line_end(self.text, range.end) + 1);
        if let Some(command) = line.commands.get_mut(document.command) {
            // With a no-break space, the delimiter does not end the document.
            self.note_typography(range.end..self.at, command);
            command.input = Some(if document.is_quoted {
                self.script.slice(range)
            } else {
                let substitutions = &mut command.substitutions;
                self.variables
                    .expand(self.script, range, Context::Document, substitutions)
            });
            command.uses_default |= self.variables.take_default_use();
            self.add_scope(command);
        }
    }

    fn finish(&mut self, mut command: Command, end: u32, line: &mut Line) {
        line.alteration = line.alteration.or_else(|| lasting_alteration(&command));
        if command.name() == "done"
            && let Some(body) =
                self.loops
                    .repeat(self.at, self.nesting.depth(), &mut self.variables)
        {
            line.commands.retain(|it| !it.is_empty());
            (line.end, line.repeats) = (body, true);
            return;
        }

        let mut items = None;
        if let Some(assignments) = &mut self.assignments {
            assignments.add(&command.words);
        } else if self.syntax == Syntax::Script {
            items = loops::literal_items(&command.words);
        }
        self.nesting.unrolls_next_loop = items.is_some();
        if self.calls.is_some() {
            self.follow(&mut command, end);
        } else {
            self.nesting.place(&mut command, end);
            self.variables.assign(&command);
        }
        if let Some(items) = items {
            self.loops
                .enter(items, self.at, self.nesting.depth(), &mut self.variables);
        }
        self.variables.leave_branches(&self.nesting);
        line.commands.push(command);
    }
}

/// Returns a typographic character that matters even if its command is no call: one among the items of a loop, or a special
/// space, which can hide a call. A message may have any characters.
fn lasting_alteration(command: &Command) -> Option<(Span, Alteration)> {
    let is_message =
        matches!(command.name(), "echo" | "printf") && command.separator != Separator::Pipe;
    command.typography.filter(|(_, kind)| {
        loops::head(&command.words).is_some() || (*kind == Alteration::Space && !is_message)
    })
}

/// Returns whether a word has the form `NAME=(...)`.
fn is_array_assignment(word: &str) -> bool {
    assigned_name(word).is_some_and(|name| word[name.len()..].starts_with("=("))
}

fn is_space(c: char) -> bool {
    c != '\n' && c.is_whitespace()
}

/// Returns whether the backslash at the start of a text is followed by spaces and the end of the line.
fn is_broken_continuation(text: &str) -> bool {
    text[1..].starts_with(is_space) && text[1..].trim_start_matches(is_space).starts_with('\n')
}

/// Returns whether a text starts with `>`, `2>`, `&>` or `<`, rather than with a placeholder such as `<address>`.
fn is_redirection(text: &str) -> bool {
    let operator = strip_descriptor(text);
    text.starts_with("&>")
        || (operator.starts_with(['<', '>'])
            && values::placeholder_length(operator).is_none()
            && values::description_length(operator).is_none())
}

/// Removes a leading file descriptor: `2`, `200` or `{lock}`.
fn strip_descriptor(text: &str) -> &str {
    let is_of_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
    match text.strip_prefix('{') {
        Some(name) => name
            .trim_start_matches(is_of_name)
            .strip_prefix('}')
            .unwrap_or(text),
        None => text.trim_start_matches(|c: char| c.is_ascii_digit()),
    }
}

fn is_set_bracket(text: &str, command: &Command, open_sets: usize) -> bool {
    if text.starts_with(')') {
        return open_sets > 0;
    }
    command.words.len() > "crm configure".split(' ').count() && !text.starts_with("()")
}
