//! Translates crmsh syntax into a CIB: both the output of `crm configure show` and hand-written commands.
//!
//! [`lex`] splits the text into lines, commands and words, [`parse`] turns each command into a CIB element, and
//! [`builder`] puts the elements into their sections. The behavior was tested with crmsh 1.2.6 to 5.1.

mod builder;
mod detect;
mod lex;
mod objects;
mod parse;
mod references;
mod section;

use builder::ConfigBuilder;
pub(crate) use detect::{is_command, is_crm_text};
pub(crate) use lex::comments::comments;
pub(super) use lex::cursor::Cursor;
pub(crate) use lex::keywords::subcommand_effect;
pub(super) use lex::words::split as split_words;
pub(super) use parse::acls::AclSyntax;
pub(super) use parse::definitions::{Context, Definition, parse as parse_definition};
pub(super) use parse::resources::operations::parse_monitor;
pub(super) use section::Section;

use crate::cib::gap::Gap;
use crate::input::draft::{Draft, Repair, Repairs, SpannedText};
use crate::input::translation::Translation;
use crate::text::{Language, SourceFile, Span, SyntaxError, quote_value};

/// Translates a text in crmsh syntax into CIB XML.
pub(crate) fn translate(source: &SourceFile) -> Translation {
    let mut repairs = Repairs::default();
    let commands = lex::commands::split_commands(source, &mut repairs);
    let has_unread = !commands.unread.is_empty();
    let is_old = |command: &SpannedText| command.text().starts_with("user ");
    let mut reader = Reader {
        builder: ConfigBuilder::new(commands.calls > 1 || is_call_sequence(source.text())),
        unread: commands.unread,
        ignored: Vec::new(),
        commands: commands.rejected,
        repairs,
        syntax: if commands.all.iter().any(is_old) {
            AclSyntax::Old
        } else {
            AclSyntax::New
        },
        has_complete_options: false,
        is_partial: has_unread,
    };
    for command in &commands.all {
        reader.read_command(command);
    }
    // A truncated `property` command is still usable: the options before the cut are valid.
    if let Some(cut) = commands
        .cut
        .filter(|cut| cut.text().starts_with("property "))
    {
        reader.read_command(&cut);
        reader.has_complete_options = false;
    }
    let draft = Draft {
        output: commands.actions,
        ..reader.finish()
    };
    Translation::new(source, Language::Crm, draft)
}

struct Reader {
    builder: ConfigBuilder,
    unread: Vec<SyntaxError>,
    /// Diagnostics for commands that are valid but are not applied.
    ignored: Vec<SyntaxError>,
    /// The spans of the commands that were read or rejected.
    commands: Vec<Span>,
    repairs: Repairs,
    syntax: AclSyntax,
    /// Whether the text has a cluster option set with an id. crm prints sets that way, so it contains all options.
    has_complete_options: bool,
    /// Whether part of the text could not be read, so that the configuration may be incomplete.
    is_partial: bool,
}

impl Reader {
    fn read_command(&mut self, command: &SpannedText) {
        match self.apply_command(command) {
            Ok(()) => {}
            // An ordinary sentence can begin with a crm keyword.
            Err(_) if is_prose(command.text()) => {
                return self.repairs.note(Repair::Skipped, command.span());
            }
            Err(error) => self.reject(command, error),
        }
        self.commands.push(command.span());
    }

    fn apply_command(&mut self, command: &SpannedText) -> Result<(), SyntaxError> {
        let text = command.text();
        let keyword = text.split_whitespace().next().unwrap_or_default();
        if keyword.eq_ignore_ascii_case("xml") {
            let raw = parse::raw::parse(command.slice(keyword.len()..text.len()))?;
            self.has_complete_options |= raw.section == Section::Options;
            self.builder.add_raw(raw, command);
            return Ok(());
        }
        self.note_typography(command);
        let words = lex::words::split(command)?;
        let mut cursor = Cursor::new(&words);
        let Some(first) = cursor.next() else {
            return Ok(());
        };
        let span = first.span();
        let keyword = first.text().to_ascii_lowercase();
        let context = Context {
            syntax: self.syntax,
            nodes: match &*keyword {
                "fencing_topology" | "fencing-topology" => self.builder.node_names(),
                _ => Vec::new(),
            },
        };
        if let Some(definition) = parse::definitions::parse(&keyword, &mut cursor, span, &context) {
            let definition = definition?;
            let is_options = definition.section == Section::Options;
            self.has_complete_options |= definition.is_complete && is_options;
            self.builder.add(definition, command);
            return Ok(());
        }
        match &*keyword {
            "monitor" => {
                let (resource, operation) = parse_monitor(&mut cursor, span)?;
                self.builder.add_operation(&resource, operation);
            }
            "erase" => self.builder = ConfigBuilder::default(),
            "delete" | "rm" => self.builder.remove(&words),
            other => {
                self.is_partial = true;
                self.ignored.push(SyntaxError {
                    message: format!(
                        "cib-lint ignores the command `{other}`: it checks the configuration without this \
                         change"
                    ),
                    help: "run the command, then check the output of `crm configure show`"
                        .to_owned(),
                    span,
                });
            }
        }
        Ok(())
    }

    /// Records the typographic quotes, dashes and no-break spaces that word processors and web pages introduce.
    fn note_typography(&mut self, command: &SpannedText) {
        let text = command.text();
        for (repair, signs) in [
            (Repair::Quotes, &['“', '”', '„', '«'][..]),
            (Repair::Dashes, &['–', '—', '−'][..]),
            (Repair::Blanks, &['\u{a0}'][..]),
        ] {
            if let Some((at, sign)) = text.match_indices(signs).next() {
                let span = command.slice(at..at + sign.len()).span();
                self.repairs.note(repair, span);
            }
        }
    }

    fn reject(&mut self, command: &SpannedText, mut error: SyntaxError) {
        let mut words = command.text().split_whitespace();
        let name = [words.next(), words.next()].into_iter().flatten();
        let name = quote_value(&name.collect::<Vec<_>>().join(" "));
        error.message = format!("crm rejects {name}: {}", error.message);
        self.is_partial = true;
        self.unread.push(error);
    }

    fn finish(mut self) -> Draft {
        self.is_partial |= self.builder.resolve();
        let has = |section| self.builder.has(section);
        // crm prints nodes first and options after resources and constraints, so a text with both is a complete dump.
        let is_full_dump = has(Section::Nodes) && self.has_complete_options && !self.is_partial;
        let is_whole = self.has_complete_options && !self.is_partial;
        let known: &[Section] = if is_full_dump {
            &[Section::Resources, Section::Constraints]
        } else {
            &[]
        };
        let mut gaps = vec![Gap::Ids, Gap::Schema];
        if !is_whole {
            gaps.extend([Gap::Resources, Gap::Constraints]);
        }
        if !self.has_complete_options {
            gaps.push(Gap::Options);
        }
        let (configuration, errors) = self.builder.finish(known, is_whole);
        let mut unread = self.unread;
        unread.extend(errors);
        Draft {
            configuration,
            gaps,
            unread,
            ignored: self.ignored,
            commands: self.commands,
            output: Vec::new(),
            damage: self.repairs.into_error("crm configure show > cluster.crm"),
        }
    }
}

/// Returns whether the text calls `crm configure` more than once.
fn is_call_sequence(text: &str) -> bool {
    text.matches("crm configure").nth(1).is_some()
}

/// Returns whether a line is a sentence rather than a command.
fn is_prose(text: &str) -> bool {
    let ends_so = text.ends_with(['.', ',', '?', '!']) || text.ends_with(':') && text.contains(' ');
    ends_so && !has_crm_syntax(text)
}

/// Returns whether a line contains `name=value`, an agent name, or a score before its last word.
fn has_crm_syntax(text: &str) -> bool {
    const SCORES: [&str; 5] = ["inf", "infinity", "mandatory", "optional", "serialize"];
    let mut words = text.split_whitespace().skip(2);
    let is_score = |word: &str| {
        let word = word.trim_start_matches(['-', '+']);
        word.parse::<u32>().is_ok() || SCORES.iter().any(|it| it.eq_ignore_ascii_case(word))
    };
    text.contains('=')
        || words.any(|word| {
            let is_agent = ["ocf:", "stonith:", "systemd:", "lsb:"]
                .iter()
                .any(|it| word.starts_with(it));
            is_agent || word.strip_suffix(':').is_some_and(is_score) && !text.ends_with(word)
        })
}
