//! The language of crmsh: what `crm configure show` prints, and what people write for it.
//!
//! A text is cut into lines ([`lines`]), commands ([`commands`]) and words ([`words`]); each command becomes an element of a
//! CIB, and [`assembly`] puts these where they belong. What crmsh makes of a command was tried with crmsh 1.2.6 to 5.1.

mod builder;
mod detect;
mod lex;
mod objects;
mod parse;
mod references;
mod section;

use builder::Assembly;
pub(crate) use detect::{is_all, is_command};
pub(crate) use lex::comments::comments;
use lex::cursor::Cursor;
pub(crate) use lex::keywords::effect_of;
use parse::acls::Syntax;
use parse::definitions::Context;
use section::Section;

use crate::cib::gap::Gap;
use crate::input::draft::{Draft, Phrase, Repair, Repairs};
use crate::input::translation::Translation;
use crate::text::{Language, SourceFile, Span, SyntaxError, quote_value};

/// Translates a text in the language of crmsh.
pub(crate) fn translate(source: &SourceFile) -> Translation {
    let mut repairs = Repairs::default();
    let commands = lex::commands::read(source, &mut repairs);
    let has_unread = !commands.unread.is_empty();
    let is_old = |command: &Phrase| command.text().starts_with("user ");
    let mut reader = Reader {
        assembly: Assembly::new(commands.calls > 1 || is_history(source.text())),
        unread: commands.unread,
        ignored: Vec::new(),
        commands: commands.rejected,
        repairs,
        syntax: if commands.all.iter().any(is_old) {
            Syntax::Old
        } else {
            Syntax::New
        },
        names_options: false,
        is_partial: has_unread,
    };
    for command in &commands.all {
        reader.read(command);
    }
    // What a set of options has is right without what it lacks.
    if let Some(cut) = commands
        .cut
        .filter(|cut| cut.text().starts_with("property "))
    {
        reader.read(&cut);
        reader.names_options = false;
    }
    let draft = Draft {
        output: commands.actions,
        ..reader.finish()
    };
    Translation::new(source, Language::Crm, draft)
}

struct Reader {
    assembly: Assembly,
    unread: Vec<SyntaxError>,
    /// Commands that are right, and not carried out.
    ignored: Vec<SyntaxError>,
    /// The commands that were read or rejected.
    commands: Vec<Span>,
    repairs: Repairs,
    syntax: Syntax,
    /// Whether there is a set of cluster options with its id, as crm prints it: it has all options.
    names_options: bool,
    /// Whether something could not be read, so that there is more than what is known.
    is_partial: bool,
}

impl Reader {
    fn read(&mut self, command: &Phrase) {
        match self.command(command) {
            Ok(()) => {}
            // Prose can begin with a word of the language.
            Err(_) if is_prose(command.text()) => {
                return self.repairs.note(Repair::Skipped, command.place());
            }
            Err(flaw) => self.reject(command, flaw),
        }
        self.commands.push(command.place());
    }

    fn command(&mut self, command: &Phrase) -> Result<(), SyntaxError> {
        let text = command.text();
        let keyword = text.split_whitespace().next().unwrap_or_default();
        if keyword.eq_ignore_ascii_case("xml") {
            let raw = parse::raw::read(command.part(keyword.len()..text.len()))?;
            self.names_options |= raw.section == Section::Options;
            self.assembly.put_raw(raw, command);
            return Ok(());
        }
        self.note_signs(command);
        let words = lex::words::split(command)?;
        let mut cursor = Cursor::new(&words);
        let Some(first) = cursor.next() else {
            return Ok(());
        };
        let place = first.place();
        let keyword = first.text().to_ascii_lowercase();
        let context = Context {
            syntax: self.syntax,
            nodes: match &*keyword {
                "fencing_topology" | "fencing-topology" => self.assembly.nodes(),
                _ => Vec::new(),
            },
        };
        if let Some(definition) = parse::definitions::read(&keyword, &mut cursor, place, &context) {
            let definition = definition?;
            let is_of_options = definition.section == Section::Options;
            self.names_options |= definition.is_complete && is_of_options;
            self.assembly.put(definition, command);
            return Ok(());
        }
        match &*keyword {
            "monitor" => {
                let (resource, operation) =
                    parse::resources::operations::monitor(&mut cursor, place)?;
                self.assembly.add_operation(&resource, operation);
            }
            "erase" => self.assembly = Assembly::default(),
            "delete" | "rm" => self.assembly.remove(&words),
            other => {
                self.is_partial = true;
                self.ignored.push(SyntaxError {
                    message: format!(
                        "cib-lint ignores the command `{other}`: it checks the configuration without this \
                         change"
                    ),
                    help: "run the command, then check the output of `crm configure show`"
                        .to_owned(),
                    span: place,
                });
            }
        }
        Ok(())
    }

    /// Notes what word processors and web pages have put in the place of other characters.
    fn note_signs(&mut self, command: &Phrase) {
        let text = command.text();
        for (repair, signs) in [
            (Repair::Quotes, &['“', '”', '„', '«'][..]),
            (Repair::Dashes, &['–', '—', '−'][..]),
            (Repair::Blanks, &['\u{a0}'][..]),
        ] {
            if let Some((at, sign)) = text.match_indices(signs).next() {
                let place = command.part(at..at + sign.len()).place();
                self.repairs.note(repair, place);
            }
        }
    }

    fn reject(&mut self, command: &Phrase, mut flaw: SyntaxError) {
        let mut words = command.text().split_whitespace();
        let name = [words.next(), words.next()].into_iter().flatten();
        let name = quote_value(&name.collect::<Vec<_>>().join(" "));
        flaw.message = format!("crm rejects {name}: {}", flaw.message);
        self.is_partial = true;
        self.unread.push(flaw);
    }

    fn finish(mut self) -> Draft {
        self.is_partial |= self.assembly.resolve();
        let has = |section| self.assembly.has(section);
        // crm prints nodes first and options behind everything that they are for.
        let is_print = has(Section::Nodes) && self.names_options && !self.is_partial;
        let is_whole = self.names_options && !self.is_partial;
        let known: &[Section] = if is_print {
            &[Section::Resources, Section::Constraints]
        } else {
            &[]
        };
        let mut gaps = vec![Gap::Ids, Gap::Schema];
        if !is_whole {
            gaps.extend([Gap::Resources, Gap::Constraints]);
        }
        if !self.names_options {
            gaps.push(Gap::Options);
        }
        let (configuration, flaws) = self.assembly.finish(known, is_whole);
        let mut unread = self.unread;
        unread.extend(flaws);
        Draft {
            configuration,
            gaps,
            unread,
            ignored: self.ignored,
            commands: self.commands,
            output: Vec::new(),
            damage: self.repairs.flaw("crm configure show > cluster.crm"),
        }
    }
}

/// Whether crm is called several times.
fn is_history(text: &str) -> bool {
    text.matches("crm configure").nth(1).is_some()
}

/// Whether a line is a sentence rather than a command.
fn is_prose(text: &str) -> bool {
    let ends_so = text.ends_with(['.', ',', '?', '!']) || text.ends_with(':') && text.contains(' ');
    ends_so && !has_syntax(text)
}

/// Returns whether a line has a pair, an agent, or a score before its last word.
fn has_syntax(text: &str) -> bool {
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
