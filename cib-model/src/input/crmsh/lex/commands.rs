//! Lines to commands: which of them belong together.

use super::keywords::{DEFINING, Start, begins_with_pair};
use super::lines::{self, Line, Origin};
use super::words;
use crate::input::calls::is_sentence;
use crate::input::crmsh::{has_syntax, is_prose};
use crate::input::draft::{Phrase, Repair, Repairs};
use crate::text::{SourceFile, Span, SyntaxError, quote_value, suggest};

/// The commands of a text, and what is wrong with lines that are none.
#[derive(Debug, Default)]
pub(in crate::input) struct Commands {
    pub(in crate::input) all: Vec<Phrase>,
    pub(in crate::input) unread: Vec<SyntaxError>,
    /// The lines that `unread` reports.
    pub(in crate::input) rejected: Vec<Span>,
    /// Commands without arguments that define nothing, such as `commit`.
    pub(in crate::input) actions: Vec<Span>,
    /// The number of commands that are arguments of `crm configure`.
    pub(in crate::input) calls: usize,
    /// The last one, if the text ends within it: nobody knows what it lacks.
    pub(in crate::input) cut: Option<Phrase>,
}

/// Cuts a text into commands.
pub(in crate::input) fn read(source: &SourceFile, repairs: &mut Repairs) -> Commands {
    let lines = lines::read(source, repairs);
    let mut joiner = Joiner {
        has_backslashes: lines.iter().any(|line| line.is_joined),
        is_printed: source.text().contains("dc-version"),
        is_script: lines::is_script(source),
        repairs,
        commands: Commands::default(),
        open: None,
        indent: 0,
        quote: None,
        origin: Origin::Unknown,
        last: Last::Nothing,
    };
    let mut is_continued = false;
    for line in &lines {
        // The rest of another program's command can begin with a keyword of crm.
        if !(is_continued && joiner.last == Last::Other && line.origin != Origin::Call) {
            joiner.take(line);
        }
        is_continued = line.is_joined;
    }
    let is_cut = is_continued && joiner.open.is_some();
    joiner.end();
    let mut commands = joiner.commands;
    if is_cut {
        commands.cut = commands.all.pop();
    }
    commands.calls = lines.iter().filter(|it| it.origin == Origin::Call).count();
    if let Some(cut) = &commands.cut {
        commands.rejected.push(cut.place());
        commands.unread.push(SyntaxError {
            message: "the text ends in the middle of this command: it is probably truncated"
                .to_owned(),
            help: "save the text again, or remove the last backslash".to_owned(),
            span: cut.place(),
        });
    }
    commands
}

/// What the line before was.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Last {
    Nothing,
    Command {
        is_joined: bool,
        is_long: bool,
    },
    /// A line that is no part of the configuration.
    Other,
    /// A line that cannot be read: what continues it cannot be read either.
    Unread,
}

struct Joiner<'r> {
    /// Whether any line ends in a backslash. If none does, all have lost theirs.
    has_backslashes: bool,
    /// Whether crm has printed the text, so that it is right but for what happened to it later.
    is_printed: bool,
    /// Whether other lines are commands of a shell.
    is_script: bool,
    repairs: &'r mut Repairs,
    commands: Commands,
    open: Option<Phrase>,
    /// How many blanks that command begins with.
    indent: usize,
    /// The quote that is open in that command.
    quote: Option<char>,
    /// How that command reaches crm.
    origin: Origin,
    last: Last,
}

impl Joiner<'_> {
    fn take(&mut self, line: &Line) {
        /// From where on programs wrap lines of mail.
        const LONG: usize = 60;
        let text = line.text.text();
        if text.is_empty() {
            // Behind an empty line there is a new command, or none.
            let is_open = matches!(
                self.last,
                Last::Command {
                    is_joined: true,
                    ..
                }
            );
            if !(line.is_prompted || is_open && line.is_joined) {
                self.end();
                self.last = Last::Nothing;
            }
            return;
        }
        let next = Last::Command {
            is_joined: line.is_joined,
            is_long: text.len() >= LONG,
        };
        if let Last::Command { is_joined, is_long } = self.last
            && !line.is_prompted
            && (is_joined || self.repair_join(line, is_long))
        {
            return self.join(line, next);
        }
        self.end();
        let is_stray = matches!(self.last, Last::Command { .. })
            && Start::of(text) == Start::Continuing
            && !self.is_assignment(line);
        let is_shell =
            self.is_script && !line.is_prompted && line.origin != Origin::Input && !is_stray;
        self.last = match Start::of(text) {
            Start::Defining if is_shell && text.starts_with("set ") => Last::Other,
            Start::Defining | Start::Removing => {
                self.open = Some(line.text.clone());
                self.indent = line.indent;
                self.origin = line.origin;
                self.quote = words::open_quote(text, None);
                next
            }
            Start::Acting => {
                if !text.contains(char::is_whitespace) {
                    self.commands.actions.push(line.text.place());
                }
                Last::Other
            }
            _ if is_shell => Last::Other,
            _ => self.no_command(line),
        };
        if self.last == Last::Unread {
            self.commands.rejected.push(line.text.place());
        }
    }

    /// Returns whether a line continues the open command although no backslash joins them, and notes the repair.
    fn repair_join(&mut self, line: &Line, is_long: bool) -> bool {
        let Some(open) = &self.open else {
            return false;
        };
        let text = line.text.text();
        let is_xml = open.text().starts_with("xml ");
        let is_command = Start::of(text) == Start::Defining;
        let is_quoted = !is_xml && !is_command && self.quote.is_some();
        let is_indented = line.indent > self.indent;
        let is_member = open.text().starts_with("bundle") && is_indented;
        let goes_on = is_quoted
            || is_member
            || is_xml && text.starts_with('<')
            || Start::of(text) == Start::Continuing;
        // crm and people begin lines with keywords, and mail programs anywhere.
        let is_wrapped = is_long && !is_indented && begins_with_pair(text);
        let is_lost = !self.has_backslashes || self.is_printed || is_wrapped;
        let is_variable = self.origin == Origin::Call && self.is_assignment(line);
        let is_joined = is_quoted || goes_on && is_lost && !is_variable;
        if is_joined {
            self.repairs.note(Repair::Joined, line.text.place());
            // The blank that a line end stands for.
            let place = line.text.part(0..0).place();
            if let Some(open) = &mut self.open {
                open.push(&Phrase::instead(" ", place));
            }
        }
        is_joined
    }

    /// Returns whether a line could assign a shell variable: the name has no `-`, and it is not indented under the command.
    fn is_assignment(&self, line: &Line) -> bool {
        let name = line.text.text().split('=').next().unwrap_or_default();
        line.indent <= self.indent && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    }

    fn join(&mut self, line: &Line, next: Last) {
        if let Some(open) = &mut self.open {
            open.push(&line.text);
        }
        self.quote = words::open_quote(line.text.text(), self.quote);
        self.last = next;
    }

    fn end(&mut self) {
        self.commands.all.extend(self.open.take());
    }

    /// A line that is no command: one that should be, or other text.
    fn no_command(&mut self, line: &Line) -> Last {
        /// Words of a sentence that are no longer are like commands, too.
        const SHORT: usize = 6;
        let text = line.text.text();
        let word = text.split_whitespace().next().unwrap_or_default();
        let place = line.text.part(0..word.len()).place();
        let follows = matches!(self.last, Last::Command { .. });
        if follows && Start::of(text) == Start::Continuing {
            self.commands.unread.push(SyntaxError {
                message:
                    "the line before does not end in a backslash: crm rejects this line as an unknown command"
                        .to_owned(),
                help: "add a space and a backslash to the end of the line before".to_owned(),
                span: line.text.place(),
            });
            return Last::Unread;
        }
        if self.last == Last::Unread && Start::of(text) == Start::Continuing {
            return Last::Unread;
        }
        let is_long = word.len() > SHORT;
        let is_among_commands = follows || self.last == Last::Unread || line.is_prompted;
        let is_input = line.origin == Origin::Input;
        let is_command = text.contains(' ') && !is_prose(text);
        let meant = suggest(word, DEFINING.into_iter()).filter(|meant| {
            // Short keywords resemble too many other words, such as `sed` and `tar`.
            let is_like_definition = meant.len() > "set".len()
                && word.starts_with(|c: char| c.is_ascii_lowercase())
                && (has_syntax(text) || !is_sentence(text));
            is_command
                && (is_long
                    || is_among_commands
                    || line.is_joined
                    || is_input
                    || is_like_definition)
        });
        if meant.is_some() || is_input && has_syntax(text) {
            self.commands.unread.push(SyntaxError {
                message: format!("crm has no command {}", quote_value(word)),
                help: meant.map_or_else(
                    || "compare the line with `crm configure help`".to_owned(),
                    |meant| format!("write `{meant}`"),
                ),
                span: place,
            });
            return Last::Unread;
        }
        self.repairs.note(Repair::Skipped, line.text.place());
        Last::Other
    }
}
