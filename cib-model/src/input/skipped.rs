//! Reports every call of `crm` or `pcs` that could change the configuration but was not read.
//!
//! This check is independent of the syntax that the readers support: it inspects every word that names one of the
//! programs.

mod loose;
mod reason;

use std::ops::Range;

use reason::Reason;

use super::calls::{self, Call, Calls, Effect, Prefix, Program, is_sentence};
use super::paste;
use crate::input::draft::{Repairs, SpannedText, values};
use crate::text::{Language, Span, SyntaxError, quote_value};

/// The number of bytes before and after a program's name that are examined.
const CONTEXT_BYTES: usize = 1000;

/// A crm or pcs call that was not read.
#[derive(Debug)]
pub(crate) struct SkippedCall {
    pub(crate) error: SyntaxError,
    /// The span of the whole call.
    pub(crate) command: Span,
    /// Whether the call is valid, and only its change was not applied.
    pub(crate) is_understood: bool,
}

/// Returns the skipped calls of a text. `read` lists the spans of the commands that were read, in order.
pub(crate) fn find(text: &str, language: Language, read: &[Span]) -> Vec<SkippedCall> {
    let all = paste::join_lines(paste::clean_lines(text, &mut Repairs::default()));
    let text = all.text();
    let calls = Calls::find(text);
    let search = CallChecker {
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
    for word in loose::words(text) {
        if word.start >= done
            && let Some(mention) = search.parse_mention(word)
        {
            done = mention.subcommands.end;
            skipped.extend(search.check(&mention));
        }
    }
    skipped
}

/// A word that invokes `crm` or `pcs`, or may do so.
struct Mention<'s> {
    program: Program,
    /// The parsed call, if its form is supported.
    call: Option<&'s Call>,
    /// The range from the program name to the end of the second subcommand.
    subcommands: Range<usize>,
    arguments: Range<usize>,
    /// The text of the arguments.
    written: &'s str,
    effect: Effect,
}

impl Mention<'_> {
    fn prefix(&self) -> Option<Prefix> {
        self.call.map(|call| call.prefix)
    }

    fn has_values(&self) -> bool {
        self.written.contains('=')
    }

    /// Returns whether more than two words follow the program name.
    fn has_operands(&self) -> bool {
        self.written.split_whitespace().nth(2).is_some()
    }
}

struct CallChecker<'t> {
    all: &'t SpannedText,
    language: Language,
    read: &'t [Span],
    calls: Calls,
    /// Whether the text probably includes the content of any file that it loads.
    shows_file: bool,
}

impl CallChecker<'_> {
    fn parse_mention(&self, word: Range<usize>) -> Option<Mention<'_>> {
        let text = self.all.text();
        let name = &text[word.clone()];
        let named = Program::from_name(name);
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
        let mut arguments = call.map_or_else(
            || loose::arguments(text, word.end),
            |it| it.arguments.clone(),
        );
        let (program, mut effect) = match named {
            Some(program) => (program, loose::effect(program, &text[arguments.clone()])),
            None => loose::effect_of_alias(&lower, &text[arguments.clone()])?,
        };
        let count = calls::operands(program, &text[arguments.clone()])
            .take(3)
            .count();
        // A query such as `pcs property` is complete, and the next line is its output.
        let is_incomplete = match count {
            0 => true,
            1 => call.is_none(),
            2 => effect == Effect::Changes,
            _ => false,
        };
        if named.is_some()
            && is_incomplete
            && let Some(longer) = loose::extend_arguments(program, text, &arguments)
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
                has_known_subcommand: false,
                suggestion: None
            }
        );
        (is_command || call.is_some()).then_some(Mention {
            program,
            call,
            subcommands: word.start..end,
            written: &text[arguments.clone()],
            arguments,
            effect,
        })
    }

    fn is_comment(&self, at: usize) -> bool {
        let comments = &self.calls.comments;
        let next = comments.get(comments.partition_point(|it| it.end <= at));
        next.is_some_and(|comment| comment.start <= at)
    }

    fn check(&self, mention: &Mention<'_>) -> Option<SkippedCall> {
        let span = self.all.slice(mention.subcommands.clone()).span();
        if mention.effect == Effect::Nothing || self.is_read(mention, span) {
            return None;
        }
        let reason = self.reason(mention)?;
        let mut words = self.all.text()[mention.subcommands.clone()].split_whitespace();
        let name = quote_value(words.next().unwrap_or_default());
        let (message, help) = reason.explain(&name, mention.program);
        Some(SkippedCall {
            error: SyntaxError {
                message,
                help,
                span,
            },
            command: self
                .all
                .slice(mention.subcommands.start..mention.arguments.end)
                .span(),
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
        let before = self.text_before(mention);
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
    fn text_before(&self, mention: &Mention<'_>) -> &str {
        let text = &self.all.text()[..mention.subcommands.start];
        let start = (text.len().saturating_sub(CONTEXT_BYTES)..text.len())
            .find(|at| text.is_char_boundary(*at));
        let text = &text[start.unwrap_or(text.len())..];
        text.rsplit('\n').next().unwrap_or_default()
    }

    /// Returns why a call was not read, or `None` if the text only mentions the program.
    fn reason(&self, mention: &Mention<'_>) -> Option<Reason> {
        match mention.effect {
            Effect::Nothing => None,
            Effect::ReadsInput => self.reason_for_input(mention),
            Effect::Unknown {
                has_known_subcommand,
                suggestion,
            } => self.reason_for_unknown(mention, has_known_subcommand, suggestion),
            Effect::Loads => (self.is_call(mention) && !self.shows_file).then_some(Reason::File),
            Effect::Unsupported => self.is_call(mention).then_some(Reason::Unsupported),
            Effect::Changes => self.reason_for_change(mention),
        }
    }

    fn reason_for_change(&self, mention: &Mention<'_>) -> Option<Reason> {
        if self.is_inline_code(mention) && !mention.has_values() {
            return mention.has_operands().then_some(Reason::Ambiguous);
        }
        let is_same_tool = self.is_same_tool(mention);
        self.is_call(mention).then(|| match mention.prefix() {
            Some(Prefix::Hash) if !is_same_tool || mention.program == Program::Crm => {
                Reason::Ambiguous
            }
            None if self.is_printed(mention) => Reason::Ambiguous,
            None => Reason::Form,
            Some(_) if is_same_tool => Reason::Arguments,
            Some(_) => Reason::OtherTool,
        })
    }

    /// Handles `crm configure` that reads standard input. The crm reader supports only here-documents.
    fn reason_for_input(&self, mention: &Mention<'_>) -> Option<Reason> {
        let before = self.text_before(mention);
        let has_document = [before, mention.written]
            .iter()
            .any(|it| it.contains("<<") && !it.contains("<<<"));
        let is_piped = before.replace("||", "").contains('|');
        if has_document {
            (!self.is_same_tool(mention)).then_some(Reason::OtherTool)
        } else {
            let is_table = before.trim_start().starts_with('|');
            let is_command = mention.call.is_some() || mention.written.contains("conf");
            (is_command && (is_piped && !is_table || mention.written.contains("<<<")))
                .then_some(Reason::Form)
        }
    }

    fn reason_for_unknown(
        &self,
        mention: &Mention<'_>,
        has_known_subcommand: bool,
        suggestion: Option<&'static str>,
    ) -> Option<Reason> {
        let mut subcommands = calls::operands(mention.program, mention.written).take(2);
        let is_variable = subcommands.any(|it| values::is_unknown(it) || it.starts_with('$'));
        // `# pcs resource management` is a heading.
        let is_similar =
            suggestion.is_some() || has_known_subcommand && mention.prefix() != Some(Prefix::Hash);
        let is_likely = is_similar && mention.has_operands();
        let is_call = match mention.call {
            Some(_) => {
                self.is_executed(mention) || mention.has_values() || is_likely || is_variable
            }
            None => mention.has_values() && (is_likely || is_variable),
        };
        is_call.then_some(if is_variable {
            Reason::Form
        } else {
            Reason::Unknown(suggestion)
        })
    }

    /// Returns whether a mention with known subcommands is a call, and not part of a sentence or message.
    fn is_call(&self, mention: &Mention<'_>) -> bool {
        if self.is_executed(mention) || mention.has_values() {
            return true;
        }
        match mention.prefix() {
            Some(Prefix::Hash) => mention.has_operands(),
            Some(_) => true,
            None => {
                let is_permission = ["Cmnd_Alias", "NOPASSWD:"]
                    .iter()
                    .any(|it| self.text_before(mention).contains(it));
                let sentence = [self.preceding_words(mention), mention.written].concat();
                mention.has_operands()
                    && !(is_permission
                        || self.is_inline_code(mention)
                        || self.is_printed(mention)
                        || is_sentence(&sentence))
            }
        }
    }

    /// Returns whether a mention is in a position where a shell runs it.
    fn is_executed(&self, mention: &Mention<'_>) -> bool {
        mention
            .prefix()
            .is_some_and(|it| it == Prefix::Prompt || calls::is_script(self.all.text()))
    }

    /// Returns whether a mention is between backticks in Markdown or reStructuredText.
    fn is_inline_code(&self, mention: &Mention<'_>) -> bool {
        let backticks = self
            .text_before(mention)
            .replace("``", "`")
            .matches('`')
            .count();
        backticks % 2 == 1 && !calls::is_script(self.all.text())
    }

    /// Returns the words before a mention, up to the previous separator.
    fn preceding_words(&self, mention: &Mention<'_>) -> &str {
        let mut commands = self.text_before(mention).rsplit([';', '|', '&']);
        commands.next().unwrap_or_default()
    }

    /// Returns whether a mention is part of a message that a script prints, and that goes to no file or other command.
    fn is_printed(&self, mention: &Mention<'_>) -> bool {
        let (before, after) = self.all.text().split_at(mention.arguments.end);
        let mut rest = after.chars().take(CONTEXT_BYTES).take_while(|c| *c != '\n');
        let mut words = self.preceding_words(mention).split_whitespace();
        words.any(|it| matches!(it, "echo" | "printf"))
            && !before[mention.arguments.start..].contains(['|', '>'])
            && !rest.any(|c| matches!(c, '|' | '>'))
    }
}
