//! Groups the lines of a crm text into commands.

use super::lines::{self, Line};
use super::skipped::note_skipped;
use crate::readers::calls::crm_keywords::{
    DEFINING, LineKind, begins_with_pair, is_indirect_change,
};
use crate::readers::calls::is_sentence;
use crate::readers::crmsh::{CrmText, Trust, has_crm_syntax, is_prose};
use crate::readers::draft::{Repairs, SpannedText};
use crate::readers::paste::{ADD_BACKSLASH, note_join};
use crate::readers::shell::words;
use crate::text::syntax_error::ErrorKind;
use crate::text::{Span, SyntaxError, quote_value, suggest};

/// The commands of a crm text, and the errors for lines that are not valid commands.
#[derive(Debug, Default)]
pub(in crate::readers) struct Commands {
    pub(in crate::readers) all: Vec<SpannedText>,
    pub(in crate::readers) unread: Vec<SyntaxError>,
    /// The spans of the lines that `unread` reports.
    pub(in crate::readers) rejected: Vec<Span>,
    /// Commands without arguments that define nothing, such as `commit`.
    pub(in crate::readers) actions: Vec<Span>,
    /// Commands whose effect on the configuration is not followed, such as `load`.
    pub(in crate::readers) unfollowed: Vec<SpannedText>,
    /// The first `quit` that is not typed at a prompt.
    pub(in crate::readers) quit: Option<SpannedText>,
    /// The last command, if the text ends in the middle of it.
    pub(in crate::readers) cut: Option<SpannedText>,
}

/// Splits a crm text into commands.
pub(in crate::readers) fn split_commands(text: &CrmText, repairs: &mut Repairs) -> Commands {
    let lines = lines::read_lines(text, repairs);
    let mut joiner = LineJoiner {
        has_backslashes: text.trust == Trust::Input || lines.iter().any(|line| line.is_joined),
        is_crm_output: text.is_output(),
        trust: text.trust,
        repairs,
        commands: Commands::default(),
        open: None,
        committed: 0,
        indent: 0,
        quote: None,
        last: PreviousLine::Nothing,
    };

    let mut is_continued = false;
    for line in &lines {
        // Skip the continuation lines of another program's command, which can begin with a crm keyword.
        if !(is_continued && joiner.last == PreviousLine::Other) {
            joiner.push_line(line);
        }
        is_continued = line.is_joined;
    }

    let is_cut = text.may_be_truncated && is_continued && joiner.open.is_some();
    joiner.end_command();
    let mut commands = joiner.commands;
    if is_cut {
        commands.cut = commands.all.pop();
    }
    if let Some(cut) = &commands.cut {
        commands.rejected.push(cut.span());
        commands.unread.push(SyntaxError::new(
            cut.span(),
            "the text ends in the middle of this command: it is probably truncated",
            "save the text again, or remove the last backslash",
        ));
    }
    commands
}

/// The classification of the previous line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PreviousLine {
    Nothing,
    Command {
        is_joined: bool,
        is_long: bool,
    },
    /// A line that is not part of the configuration.
    Other,
    /// An invalid line. Its continuation lines are rejected too.
    Unread,
}

struct LineJoiner<'r> {
    /// Whether any line ends in a backslash. If none does, the backslashes were probably lost in copying.
    has_backslashes: bool,
    /// Whether the text is crm output, so that any syntax error must come from copying.
    is_crm_output: bool,
    trust: Trust,
    repairs: &'r mut Repairs,
    commands: Commands,
    open: Option<SpannedText>,
    /// The number of commands before the last `commit`.
    committed: usize,
    /// The indentation of the current command.
    indent: usize,
    /// The unclosed quote in the current command.
    quote: Option<char>,
    last: PreviousLine,
}

impl LineJoiner<'_> {
    fn push_line(&mut self, line: &Line) {
        /// The minimum length of a line that a mail program may have wrapped.
        const MAIL_WRAP_WIDTH: usize = 60;
        let text = line.text.text();
        if text.is_empty() {
            // An empty line ends the command, unless it is a comment inside the command.
            let is_open = matches!(
                self.last,
                PreviousLine::Command {
                    is_joined: true,
                    ..
                }
            );
            if !(line.is_prompted || (is_open && line.is_joined)) {
                self.end_command();
                self.last = PreviousLine::Nothing;
            }
            return;
        }

        let next = PreviousLine::Command {
            is_joined: line.is_joined,
            is_long: text.len() >= MAIL_WRAP_WIDTH,
        };
        if let PreviousLine::Command { is_joined, is_long } = self.last
            && !line.is_prompted
            && (is_joined || self.repair_join(line, is_long))
        {
            return self.join(line, next);
        }

        self.end_command();
        self.last = match LineKind::classify(text) {
            LineKind::Defining | LineKind::Removing => {
                self.open = Some(line.text.clone());
                self.indent = line.indent;
                self.quote = words::open_quote(text, None);
                next
            }
            _ if is_indirect_change(text) => {
                self.commands.unfollowed.push(line.text.clone());
                PreviousLine::Other
            }
            LineKind::Acting => {
                self.push_action(line);
                PreviousLine::Other
            }
            _ => self.reject_or_skip(line),
        };
        if self.last == PreviousLine::Unread {
            self.commands.rejected.push(line.text.span());
        }
    }

    fn push_action(&mut self, line: &Line) {
        let commands = &mut self.commands;
        let words: Vec<_> = line.text.text().split_whitespace().collect();
        match words[..] {
            // crm also commits when it leaves the level `configure`.
            ["commit" | "up" | "end" | "back" | "cd", ..] => self.committed = commands.all.len(),
            // A pasted session can show the result of an edit, and can start crm again.
            _ if line.is_prompted => {}
            ["edit"] | ["edit", _] => return commands.unfollowed.push(line.text.clone()),
            // This drops the changes since the last commit.
            ["refresh"] if commands.all.len() > self.committed => {
                return commands.unfollowed.push(line.text.clone());
            }
            ["quit" | "exit" | "bye"] if commands.quit.is_none() => {
                commands.quit = Some(line.text.clone());
            }
            _ => {}
        }
        if words.len() == 1 {
            commands.actions.push(line.text.span());
        }
    }

    /// Returns whether a line continues the current command despite a missing backslash, and records the repair.
    fn repair_join(&mut self, line: &Line, is_long: bool) -> bool {
        let Some(open) = &self.open else {
            return false;
        };

        let text = line.text.text();
        let is_xml = open.text().starts_with("xml ");
        let is_command = LineKind::classify(text) == LineKind::Defining;
        let is_quoted = !is_xml && !is_command && self.quote.is_some();
        let is_indented = line.indent > self.indent;
        let is_member = open.text().starts_with("bundle") && is_indented;
        let goes_on = is_quoted
            || is_member
            || (is_xml && text.starts_with('<'))
            || LineKind::classify(text) == LineKind::Continuing;
        // crm and users break lines before keywords, but mail programs break them anywhere.
        let is_wrapped = is_long && !is_indented && begins_with_pair(text);
        let is_lost = !self.has_backslashes || self.is_crm_output || is_wrapped;
        let is_joined = is_quoted || (goes_on && is_lost);
        if is_joined {
            note_join(open, &line.text, self.repairs);
            // Replace the line break with a space.
            let span = line.text.slice(0..0).span();
            if let Some(open) = &mut self.open {
                open.push(&SpannedText::replaced(" ", span));
            }
        }
        is_joined
    }

    fn join(&mut self, line: &Line, next: PreviousLine) {
        if let Some(open) = &mut self.open {
            open.push(&line.text);
        }
        self.quote = words::open_quote(line.text.text(), self.quote);
        self.last = next;
    }

    fn end_command(&mut self) {
        self.commands.all.extend(self.open.take());
    }

    /// Handles a line that is not a known command: reports a likely mistake, and skips unrelated text.
    fn reject_or_skip(&mut self, line: &Line) -> PreviousLine {
        /// Words up to this length are too often similar to a keyword by accident.
        const SHORT_WORD_LENGTH: usize = 6;
        let text = line.text.text();
        let word = text.split_whitespace().next().unwrap_or_default();
        let span = line.text.slice(0..word.len()).span();
        let follows = matches!(self.last, PreviousLine::Command { .. });
        if follows && LineKind::classify(text) == LineKind::Continuing {
            let message = "the line before does not end in a backslash: crm rejects this line as an unknown command";
            self.commands.unread.push(
                SyntaxError::new(line.text.span(), message, ADD_BACKSLASH)
                    .with_kind(ErrorKind::MissingBackslash),
            );
            return PreviousLine::Unread;
        }
        if self.last == PreviousLine::Unread && LineKind::classify(text) == LineKind::Continuing {
            return PreviousLine::Unread;
        }

        let is_long = word.len() > SHORT_WORD_LENGTH;
        let is_among_commands = follows || self.last == PreviousLine::Unread || line.is_prompted;
        // If a script passes the text to crm, every line must be a command.
        let is_input = self.trust == Trust::Input;
        let is_command = text.contains(' ') && !is_prose(text);
        let suggestion = suggest(word, DEFINING.into_iter()).filter(|suggestion| {
            // Short keywords resemble too many other words, such as `sed` and `tar`.
            let is_like_definition = suggestion.len() > "set".len()
                && word.starts_with(|c: char| c.is_ascii_lowercase())
                && (has_crm_syntax(text) || !is_sentence(text));
            is_command
                && (is_long
                    || is_among_commands
                    || line.is_joined
                    || is_input
                    || is_like_definition)
        });
        if suggestion.is_some() || (is_input && has_crm_syntax(text)) {
            self.commands.unread.push(SyntaxError::new(
                span,
                format!("crm has no command {}", quote_value(word)),
                suggestion.map_or_else(
                    || "compare the line with `crm configure help`".to_owned(),
                    |suggestion| format!("write `{suggestion}`"),
                ),
            ));
            return PreviousLine::Unread;
        }

        note_skipped(&line.text, self.trust, self.repairs);
        PreviousLine::Other
    }
}
