//! Splits a shell script into statements, and finds out which of them always run.

use super::refusal::command_span;
use crate::input::calls::{Effect, Program};
use crate::input::draft::{SpannedText, values};
use crate::input::{crmsh, pcs};
use crate::text::{Span, SyntaxError};

/// Programs that cannot change the configuration, and that a script expects to succeed.
const HARMLESS: &str = ": true echo printf sleep set cd pwd date export readonly local umask read logger cat tee cp mv rm \
    mkdir mktemp touch chmod chown ls head tail wc sort cut tr less more exit return break continue";
/// Programs that cannot change the configuration, and whose result can decide what runs next.
const TESTS: &str = "[ [[ test false grep egrep diff cmp ping hostname uname id which crm_mon crm_verify crm_simulate \
    crm_diff cib-lint";
/// Pacemaker's own tools, with the options that make a call read-only.
const QUERIES: [(&str, &str); 3] = [
    ("cibadmin", "-Q --query -Ql"),
    (
        "crm_resource",
        "--wait -W --locate -L --list -C --cleanup -g --get-parameter",
    ),
    ("crm_attribute", "-G --query"),
];

#[derive(Debug)]
pub(super) enum Kind {
    Call(Program),
    Harmless,
    Unknown,
    Invalid(SyntaxError),
}

/// A simple command.
#[derive(Debug)]
pub(super) struct Statement {
    pub(super) kind: Kind,
    /// The program and its arguments, without keywords, wrappers and redirections.
    pub(super) words: Vec<SpannedText>,
    pub(super) span: Span,
    pub(super) is_conditional: bool,
    /// The file after `>`.
    pub(super) output: Option<SpannedText>,
    /// The here-document.
    pub(super) input: Option<SpannedText>,
    /// The text as written.
    text: String,
}

impl Statement {
    pub(super) fn arguments(&self) -> &[SpannedText] {
        self.words.get(1..).unwrap_or_default()
    }

    pub(super) fn name_span(&self) -> Span {
        match self.kind {
            Kind::Call(_) => command_span(&self.words),
            _ => self.words.first().map_or(self.span, SpannedText::span),
        }
    }

    /// Returns whether the statement calls a tool that can change a configuration, in any form.
    pub(super) fn names_a_tool(&self) -> bool {
        // A definition such as `primitive crm Dummy` only uses the name as an id.
        if crmsh::subcommand_effect(&self.text) == Effect::Changes {
            return false;
        }
        let mut words = self
            .words
            .iter()
            .take(3)
            .filter_map(|it| it.text().split(' ').next());
        words.any(|it| {
            Program::from_name(it).is_some() || QUERIES.iter().any(|(name, _)| *name == it)
        })
    }

    /// Returns whether the statement is really a line of a printed configuration.
    pub(super) fn is_output(&self) -> bool {
        !matches!(self.kind, Kind::Call(_))
            && (self.text.starts_with('<')
                || crmsh::is_command(&self.text)
                || pcs::is_output_line(&self.text))
    }
}

/// Returns the statements up to the first `exit` that always runs.
pub(super) fn statements(all: &SpannedText) -> Vec<Statement> {
    let mut statements: Vec<Statement> = Vec::new();
    let (mut depth, mut is_guarded, mut may_fail) = (0_usize, false, false);
    for piece in split(all) {
        let (mut words, error) = match crmsh::split_words(&piece.text) {
            Ok(words) => (words, None),
            Err(error) => (Vec::new(), Some(error)),
        };
        if words.is_empty() && error.is_none() {
            continue;
        }
        let output = take_redirections(&mut words);
        words.drain(..skip_keywords(&words, &mut depth));
        words.drain(..skip_wrappers(&words));
        let kind = error.map_or_else(|| classify(&words, piece.text.text()), Kind::Invalid);
        let is_conditional = depth > 0 || is_guarded;
        let name = words.first().map_or("", SpannedText::text);
        if name == "exit" && !is_conditional {
            break;
        }
        may_fail |= match kind {
            Kind::Call(program) => {
                effect(program, &words[1..]) == Effect::Nothing && !is_saving(&words)
            }
            _ => !contains(HARMLESS, name),
        };
        match piece.separator {
            "||" => is_guarded = true,
            "&&" => is_guarded |= may_fail,
            "|" => {}
            _ => (is_guarded, may_fail) = (false, false),
        }
        statements.push(Statement {
            kind,
            words,
            span: piece.text.span(),
            is_conditional,
            output,
            input: piece.input,
            text: piece.text.text().trim().to_owned(),
        });
    }
    statements
}

/// Classifies a call by its arguments.
pub(super) fn effect(program: Program, arguments: &[SpannedText]) -> Effect {
    let words = arguments
        .iter()
        .map(|it| it.text().replace(char::is_whitespace, "_"));
    Effect::classify(program, &words.collect::<Vec<_>>().join(" "))
}

fn is_saving(words: &[SpannedText]) -> bool {
    words
        .windows(2)
        .any(|it| it[0].text() == "cluster" && it[1].text() == "cib")
}

pub(super) fn contains(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|it| it == word)
}

fn classify(words: &[SpannedText], text: &str) -> Kind {
    let name = words.first().map_or(":", SpannedText::text);
    if let Some(program) = Program::from_name(name).filter(|_| !name.contains('=')) {
        return Kind::Call(program);
    }
    let is_query = |(tool, options): &(&str, &str)| {
        name == *tool && words.iter().any(|it| contains(options, it.text()))
    };
    // `CIB_file` and `CIB_shadow` redirect all later calls.
    let is_assignment = words.iter().all(|it| it.text().contains('='));
    let is_harmless = contains(HARMLESS, name)
        || contains(TESTS, name)
        || is_assignment
        || QUERIES.iter().any(is_query);
    let mut substitutions = text
        .split("$(")
        .skip(1)
        .chain(text.split('`').skip(1).step_by(2));
    let has_change = substitutions.any(|inner| {
        let inner = inner.split([')', '|']).next().unwrap_or_default();
        let inner = inner.trim_start().trim_start_matches("sudo ");
        let (name, arguments) = inner.split_once(' ').unwrap_or((inner, ""));
        let writes = |(tool, options): &(&str, &str)| {
            name == *tool && !arguments.split(' ').any(|it| contains(options, it))
        };
        QUERIES.iter().any(writes)
            || Program::from_name(name)
                .is_some_and(|it| Effect::classify(it, arguments) != Effect::Nothing)
    });
    if is_harmless && !has_change && !text.contains("CIB_shadow=") && !text.contains("CIB_file=") {
        Kind::Harmless
    } else {
        Kind::Unknown
    }
}

/// Returns the number of leading shell keywords, and updates the nesting depth of conditions, loops and functions.
fn skip_keywords(words: &[SpannedText], depth: &mut usize) -> usize {
    for (at, word) in words.iter().enumerate() {
        let next = words.get(at + 1).map_or("", SpannedText::text);
        let is_function_name = next == "()" || at > 0 && words[at - 1].text() == "function";
        match word.text() {
            "for" | "select" => {
                *depth += 1;
                return words.len();
            }
            "case" => {
                *depth += 1;
                return words.len().min(at + "case WORD in".split(' ').count());
            }
            "if" | "while" | "until" | "{" => *depth += 1,
            "fi" | "done" | "esac" | "}" => *depth = depth.saturating_sub(1),
            "then" | "else" | "elif" | "do" | "!" | "function" => {}
            text if text.ends_with("(){") => *depth += 1,
            text if text.ends_with("()") || is_function_name => {}
            _ => return at,
        }
    }
    words.len()
}

/// Returns the number of words before the program: a `$` prompt, `sudo`, or `ssh HOST`.
fn skip_wrappers(words: &[SpannedText]) -> usize {
    let mut at = 0;
    loop {
        at += match words.get(at).map(SpannedText::text) {
            Some("$" | "sudo" | "time") => 1,
            Some("-n" | "-E" | "-i") if at > 0 => 1,
            Some("ssh") if at + 2 < words.len() => 2,
            _ => return at,
        };
    }
}

/// Removes the redirections of output, and returns the file that receives the standard output.
fn take_redirections(words: &mut Vec<SpannedText>) -> Option<SpannedText> {
    let mut output = None;
    let mut rest = std::mem::take(words).into_iter();
    while let Some(word) = rest.next() {
        let text = word.text();
        let operator = text.strip_prefix(['1', '2', '&']).unwrap_or(text);
        if !operator.starts_with('>') {
            words.push(word);
            continue;
        }
        let start = text.len() - operator.trim_start_matches('>').len();
        let file = Some(word.slice(start..text.len())).filter(|it| !it.is_empty());
        let file = file.or_else(|| rest.next());
        if text.starts_with('>') {
            output = file;
        }
    }
    output
}

/// The text of a statement, with its lines joined.
#[derive(Default)]
struct Piece {
    text: SpannedText,
    /// The operator after the statement.
    separator: &'static str,
    input: Option<SpannedText>,
}

/// Splits a script at the operators outside quotes. Removes comments, and attaches here-documents to their statements.
fn split(all: &SpannedText) -> Vec<Piece> {
    let text = all.text();
    let (mut pieces, mut piece) = (Vec::<Piece>::new(), Piece::default());
    let (mut at, mut start, mut quote) = (0, 0, None);
    // The statements on this line that have a here-document, with its delimiter.
    let mut documents: Vec<(usize, &str)> = Vec::new();
    while let Some(c) = text[at..].chars().next() {
        let (before, rest) = text.split_at(at);
        let is_redirection = c == '&' && (before.ends_with('>') || rest.starts_with("&>"));
        let separator = ["&&", "||", "|", ";", "&", "\n"]
            .into_iter()
            .find(|it| rest.starts_with(it));
        let separator = separator.filter(|_| quote.is_none() && !is_redirection);
        let continuation = ["\\\n", "\\\r\n"]
            .into_iter()
            .find(|it| rest.starts_with(it));
        let is_word_start = before.is_empty() || before.ends_with([' ', '\t', '\n', ';']);
        let dropped =
            if let Some(dropped) = separator.or(continuation.filter(|_| quote != Some('\''))) {
                dropped.len()
            } else if quote.is_none() && c == '#' && is_word_start {
                rest.find('\n').unwrap_or(rest.len())
            } else if let Some((delimiter, length)) =
                delimiter(rest).filter(|_| quote.is_none() && !before.ends_with('<'))
            {
                documents.push((pieces.len(), delimiter));
                length
            } else {
                at += match c {
                    '\\' if quote != Some('\'') => rest.chars().take(2).map(char::len_utf8).sum(),
                    '"' | '\'' if quote.is_none_or(|open| open == c) => {
                        quote = quote.xor(Some(c));
                        1
                    }
                    '$' if quote != Some('\'') => values::placeholder_length(rest).unwrap_or(1),
                    _ => c.len_utf8(),
                };
                continue;
            };
        piece.text.push(&all.slice(start..at));
        at += dropped;
        if let Some(separator) = separator {
            pieces.push(Piece {
                separator,
                ..std::mem::take(&mut piece)
            });
        }
        if separator == Some("\n") {
            for (owner, delimiter) in documents.drain(..) {
                let lines = text[at..].split_inclusive('\n');
                let end = at
                    + lines
                        .take_while(|it| it.trim() != delimiter)
                        .map(str::len)
                        .sum::<usize>();
                if let Some(owner) = pieces.get_mut(owner) {
                    owner.input = Some(all.slice(at..end));
                }
                at = end + text[end..].split_inclusive('\n').next().map_or(0, str::len);
            }
        }
        start = at;
    }
    piece.text.push(&all.slice(start..at));
    pieces.push(piece);
    pieces
}

/// Parses a leading `<<EOF`, and returns the delimiter and the length of the whole operator.
fn delimiter(text: &str) -> Option<(&str, usize)> {
    let rest = text.strip_prefix("<<")?.trim_start_matches(['-', ' ']);
    let end = rest
        .find(|c: char| c.is_whitespace() || ";|&<>".contains(c))
        .unwrap_or(rest.len());
    let word = rest[..end].trim_matches(['"', '\'', '\\']);
    (!word.is_empty()).then_some((word, text.len() - rest.len() + end))
}
