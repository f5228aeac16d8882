//! Reports every call of `crm` or `pcs` that could change the configuration and that no reader has read.
//!
//! This check does not depend on the forms that the readers follow. It looks at every word that names one of the programs.

use std::ops::Range;

use super::calls::{self, Call, Calls, Effect, Prefix, Program, is_sentence};
use super::{Phrase, Repairs, pasted};
use crate::crmsh::values;
use crate::{Flaw, Language, Span, shown};

/// The number of bytes before and after a program's name that are examined.
const CONTEXT: usize = 1000;

/// A call that was not read.
#[derive(Debug)]
pub(super) struct Skipped {
    pub(super) flaw: Flaw,
    /// The whole call.
    pub(super) command: Span,
    /// Whether the call was understood, and only its change was not applied.
    pub(super) is_understood: bool,
}

/// Why a call was not read.
#[derive(Debug, Clone, Copy)]
enum Reason {
    Arguments,
    Form,
    OtherTool,
    Unknown(Option<&'static str>),
    Unsupported,
    File,
    /// The call is quoted in a sentence, is printed, or follows a `#`.
    Ambiguous,
}

/// Returns the skipped calls of a text. `read` has the commands that a reader has read, in order.
pub(super) fn find(text: &str, language: Language, read: &[Span]) -> Vec<Skipped> {
    let all = pasted::joined(pasted::lines(text, &mut Repairs::default()));
    let text = all.text();
    let calls = Calls::find(text);
    let search = Search {
        all: &all,
        language,
        read,
        // Guides print the file that they load, and scripts build it with `pcs -f`.
        shows_file: match language {
            Language::Crm => {
                read.len()
                    > calls
                        .all
                        .iter()
                        .filter(|it| it.effect(text) == Effect::Changes)
                        .count()
            }
            _ => text.contains("pcs -f "),
        },
        calls,
    };
    let mut skipped = Vec::new();
    let mut done = 0;
    for word in words(text) {
        if word.start >= done
            && let Some(mention) = search.mention(word)
        {
            done = mention.subcommands.end;
            skipped.extend(search.check(&mention));
        }
    }
    skipped
}

fn words(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_delimiter = |c: char| c.is_whitespace() || "\"'`“”‘’(),;|&=<>[]*:#\\".contains(c);
    let mut at = 0;
    text.split_inclusive(is_delimiter).map(move |piece| {
        let start = at;
        at += piece.len();
        start..start + piece.trim_end_matches(is_delimiter).len()
    })
}

/// A word that runs `crm` or `pcs`, or may do so.
struct Mention<'s> {
    program: Program,
    /// The call, if the readers can follow its form.
    call: Option<&'s Call>,
    /// From the program's name to the end of its second subcommand.
    subcommands: Range<usize>,
    arguments: Range<usize>,
    effect: Effect,
}

struct Search<'t> {
    all: &'t Phrase,
    language: Language,
    read: &'t [Span],
    calls: Calls,
    /// Whether the text probably contains the file that it loads.
    shows_file: bool,
}

impl Search<'_> {
    fn mention(&self, word: Range<usize>) -> Option<Mention<'_>> {
        let text = self.all.text();
        let name = &text[word.clone()];
        let named = Program::named(name);
        let lower = name.to_ascii_lowercase();
        let is_alias = ["pcs", "crm", "cibadmin", "}}"]
            .iter()
            .any(|it| lower.contains(it))
            || name.len() > 1 && name.starts_with('$');
        if !is_alias || self.is_comment(word.start) {
            return None;
        }
        let calls = &self.calls.all;
        let call = calls.get(calls.partition_point(|call| call.start < word.start));
        let call = call.filter(|call| call.start == word.start);
        let mut arguments =
            call.map_or_else(|| arguments(text, word.end), |it| it.arguments.clone());
        let (program, mut effect) = match named {
            Some(program) => (program, effect(program, &text[arguments.clone()])),
            None => effect_of_alias(&lower, &text[arguments.clone()])?,
        };
        let is_short = calls::operands(program, &text[arguments.clone()])
            .nth(2)
            .is_none();
        if named.is_some()
            && is_short
            && let Some(longer) = continued(program, text, &arguments)
        {
            (arguments, effect) = (longer, Effect::Changes);
        }
        let last = calls::operands(program, &text[arguments.clone()])
            .take(2)
            .last();
        let end = last.map_or(word.end, |it| {
            it.as_ptr().addr() - text.as_ptr().addr() + it.len()
        });
        let is_command = !matches!(
            effect,
            Effect::Unknown {
                has_subject: false,
                meant: None
            }
        );
        (is_command || call.is_some()).then_some(Mention {
            program,
            call,
            subcommands: word.start..end,
            arguments,
            effect,
        })
    }

    fn is_comment(&self, at: usize) -> bool {
        let comments = &self.calls.comments;
        let next = comments.get(comments.partition_point(|it| it.end <= at));
        next.is_some_and(|comment| comment.start <= at)
    }

    fn check(&self, mention: &Mention<'_>) -> Option<Skipped> {
        let span = self.all.part(mention.subcommands.clone()).place();
        if mention.effect == Effect::Nothing || self.is_read(mention, span) {
            return None;
        }
        let reason = self.reason(mention)?;
        let mut words = self.all.text()[mention.subcommands.clone()].split_whitespace();
        let name = shown(words.next().unwrap_or_default());
        let (message, help) = reason.explain(&name, mention.program);
        Some(Skipped {
            flaw: Flaw {
                message,
                help,
                span,
            },
            command: self
                .all
                .part(mention.subcommands.start..mention.arguments.end)
                .place(),
            is_understood: matches!(
                reason,
                Reason::Unsupported | Reason::File | Reason::Ambiguous
            ),
        })
    }

    /// Returns whether a reader has read the call, or has read it as part of a quoted value.
    fn is_read(&self, mention: &Mention<'_>, span: Span) -> bool {
        let next = self.read.partition_point(|it| it.start() < span.start());
        let is_inside = self.read[..next]
            .last()
            .is_some_and(|it| it.end() >= span.end());
        let before = self.before(mention);
        let is_open = |(start, quote)| {
            before
                .rsplit_once::<&str>(start)
                .is_some_and(|(_, value)| !value.contains::<char>(quote))
        };
        self.is_same_tool(mention)
            && self
                .read
                .get(next)
                .is_some_and(|it| it.start() < span.end())
            || is_inside && [("=\"", '"'), ("='", '\'')].into_iter().any(is_open)
    }

    fn is_same_tool(&self, mention: &Mention<'_>) -> bool {
        (mention.program == Program::Crm) == (self.language == Language::Crm)
    }

    /// Returns the text before a mention on its line.
    fn before(&self, mention: &Mention<'_>) -> &str {
        let text = &self.all.text()[..mention.subcommands.start];
        let start =
            (text.len().saturating_sub(CONTEXT)..text.len()).find(|at| text.is_char_boundary(*at));
        let text = &text[start.unwrap_or(text.len())..];
        text.rsplit('\n').next().unwrap_or_default()
    }

    /// Returns why a call was not read. None if the text only talks about the program.
    fn reason(&self, mention: &Mention<'_>) -> Option<Reason> {
        let text = self.all.text();
        let (before, arguments) = (self.before(mention), &text[mention.arguments.clone()]);
        let prefix = mention.call.map(|call| call.prefix);
        let has_values = arguments.contains('=');
        let has_operands = arguments.split_whitespace().nth(2).is_some();
        let is_same_tool = self.is_same_tool(mention);
        let is_certain =
            prefix.is_some() && calls::is_script(text) || prefix == Some(Prefix::Prompt);
        let is_inline_code = before.matches('`').count() % 2 == 1 && !calls::is_script(text);
        let is_prose = prefix.is_none()
            && !has_values
            && (self.is_printed(mention)
                || is_sentence(&[self.introduction(mention), arguments].concat()));
        match mention.effect {
            Effect::ReadsInput => {
                let has_document = [before, arguments]
                    .iter()
                    .any(|it| it.contains("<<") && !it.contains("<<<"));
                let has_input = has_document
                    || arguments.contains("<<<")
                    || before
                        .trim_end()
                        .trim_end_matches("sudo")
                        .trim_end()
                        .ends_with('|');
                let reason = if is_same_tool {
                    Reason::Form
                } else {
                    Reason::OtherTool
                };
                (has_input && !(has_document && is_same_tool)).then_some(reason)
            }
            Effect::Unknown { has_subject, meant } => {
                let is_variable = calls::operands(mention.program, arguments)
                    .take(2)
                    .any(|it| values::is_unknown(it) || it.starts_with('$'));
                let is_likely = (meant.is_some() || has_subject && prefix != Some(Prefix::Hash))
                    && has_operands;
                let is_call = is_certain
                    || prefix.is_some() && (has_values || is_likely || is_variable)
                    || has_values && is_likely;
                is_call.then_some(if is_variable {
                    Reason::Form
                } else {
                    Reason::Unknown(meant)
                })
            }
            Effect::Nothing => None,
            _ if !is_certain
                && !has_operands
                && !has_values
                && (is_inline_code || prefix.is_none_or(|it| it == Prefix::Hash)) =>
            {
                None
            }
            _ if is_prose && !is_inline_code => None,
            Effect::Loads => (!self.shows_file).then_some(Reason::File),
            Effect::Unsupported => Some(Reason::Unsupported),
            Effect::Changes if is_inline_code && !has_values => Some(Reason::Ambiguous),
            Effect::Changes if prefix == Some(Prefix::Hash) && !is_same_tool => {
                Some(Reason::Ambiguous)
            }
            Effect::Changes if prefix == Some(Prefix::Hash) && mention.program == Program::Crm => {
                Some(Reason::Ambiguous)
            }
            Effect::Changes if prefix.is_none() && self.is_printed(mention) => {
                Some(Reason::Ambiguous)
            }
            Effect::Changes if prefix.is_none() => Some(Reason::Form),
            Effect::Changes if !is_same_tool => Some(Reason::OtherTool),
            Effect::Changes => Some(Reason::Arguments),
        }
    }

    /// Returns the words before a mention, up to the previous separator.
    fn introduction(&self, mention: &Mention<'_>) -> &str {
        let mut commands = self.before(mention).rsplit([';', '|', '&']);
        commands.next().unwrap_or_default()
    }

    /// Returns whether a mention is part of a message that a script prints, and that goes to no file or other command.
    fn is_printed(&self, mention: &Mention<'_>) -> bool {
        let (before, after) = self.all.text().split_at(mention.arguments.end);
        let mut rest = after.chars().take(CONTEXT).take_while(|c| *c != '\n');
        let mut words = self.introduction(mention).split_whitespace();
        words.any(|it| matches!(it, "echo" | "printf"))
            && !before[mention.arguments.start..].contains(['|', '>'])
            && !rest.any(|c| matches!(c, '|' | '>'))
    }
}

/// Returns the arguments of a call in an unknown form: everything up to the next separator.
fn arguments(text: &str, start: usize) -> Range<usize> {
    let rest = &text[start..];
    let end = rest.char_indices().find(|(at, c)| match c {
        ';' | '|' | '&' | '`' => true,
        '\n' => !rest[..*at].ends_with('\\'),
        '#' => rest[..*at].ends_with(' '),
        _ => *at > CONTEXT,
    });
    start..start + end.map_or(rest.len(), |(at, _)| at)
}

/// Extends the arguments to the next lines if these complete a command, as the items of a YAML list do.
fn continued(program: Program, text: &str, arguments: &Range<usize>) -> Option<Range<usize>> {
    const MOST_LINES: usize = 6;
    let rest = text[arguments.end..].strip_prefix('\n')?;
    let mut start = arguments.end + 1;
    for whole in rest.split('\n').take(MOST_LINES) {
        // Inline code can span lines.
        let line = whole.split('`').next().filter(|it| !it.trim().is_empty())?;
        if !line.contains('=') && is_sentence(line.trim_end_matches(',')) {
            return None;
        }
        let end = start + line.len();
        if line.contains('=') {
            let is_change = Effect::of(program, &text[arguments.start..end]) == Effect::Changes;
            return is_change.then_some(arguments.start..end);
        }
        start += whole.len() + 1;
    }
    None
}

/// Classifies a call, also at a prompt of crm such as `crm(live)resource# `.
fn effect(program: Program, arguments: &str) -> Effect {
    let at_prompt = arguments
        .strip_prefix('(')
        .and_then(|it| it.split_once(')'));
    match at_prompt {
        Some((_, typed)) => Effect::of(program, &typed.replacen(['#', '>'], " ", 1)),
        None => Effect::of(program, arguments),
    }
}

/// Classifies a word that may stand for one of the programs (`$PCS`, `run_crm`), or that names a tool of Pacemaker.
fn effect_of_alias(name: &str, arguments: &str) -> Option<(Program, Effect)> {
    const WRITING: [(&str, &str); 3] = [
        ("crm_attribute", "-v --update --attr-value -D --delete"),
        (
            "crm_resource",
            "-p --set-parameter -d --delete-parameter -D --delete -B --ban -M --move",
        ),
        (
            "cibadmin",
            "-C --create -M --modify -R --replace -D --delete -P --patch -E --erase",
        ),
    ];
    if let Some((_, options)) = WRITING.iter().find(|(tool, _)| name.ends_with(tool)) {
        let mut words = arguments.split([' ', '=']);
        let writes = words.any(|word| options.split(' ').any(|option| option == word));
        return writes.then_some((Program::Pcs, Effect::Unsupported));
    }
    let changes = |program, arguments: &str| Effect::of(program, arguments) == Effect::Changes;
    let is_crm = name.contains("crm")
        && name.starts_with('$')
        && changes(Program::Crm, &format!("configure {arguments}"));
    if is_crm || changes(Program::Crm, arguments) {
        return Some((Program::Crm, Effect::Changes));
    }
    changes(Program::Pcs, arguments).then_some((Program::Pcs, Effect::Changes))
}

impl Reason {
    /// Returns the message and the help. `name` is the program as the text writes it.
    fn explain(self, name: &str, program: Program) -> (String, String) {
        let tool = program.name();
        let run = "run the commands on a test cluster, then check the output of `cibadmin --query`";
        let (problem, help) = match self {
            Self::Arguments => (
                format!("cannot read the arguments of this call of {name}"),
                format!("compare the command with `{tool} help`"),
            ),
            Self::Form => (
                format!("cannot follow this call of {name}"),
                format!("write the call on its own line, starting with `{tool}`, or {run}"),
            ),
            Self::OtherTool => (
                format!("cannot read this call of {name} in a file for another tool"),
                "move the commands of `crm` and `pcs` to separate files".to_owned(),
            ),
            Self::Unknown(meant) => (
                format!("this call of {name} has an unknown subcommand"),
                meant.map_or_else(
                    || format!("compare the command with `{tool} help`"),
                    |it| format!("write `{it}`"),
                ),
            ),
            Self::Unsupported => (
                format!("cib-lint ignores this call of {name}"),
                run.to_owned(),
            ),
            Self::File => (
                format!("cib-lint does not read what this call of {name} loads"),
                "check the loaded file, too".to_owned(),
            ),
            Self::Ambiguous => (
                format!("this call of {name} may be a comment or an example"),
                format!("if it is meant to run, write it on its own line, starting with `{tool}`"),
            ),
        };
        (format!("{problem}: its change is not checked"), help)
    }
}
