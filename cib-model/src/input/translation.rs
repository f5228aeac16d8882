//! Configurations in the words of other tools, as a CIB in XML whose every place is known in those words.
//!
//! Parser, view, validator and rules know only a CIB. So a text of another tool is not read into the model: it is
//! translated into a document, and what is found there is reported at its place in the text.
//!
//! # How to write a reader
//!
//! 1. Cut the text into [`Phrase`]s: names and values that know where they are. [`Phrase::same`] is a piece of the text,
//!    [`push`](Phrase::push) puts pieces together (quotes in a word, a value of several words),
//!    [`part`](Phrase::part) and [`split_once`](Phrase::split_once) take them apart, [`Phrase::instead`] is what Pacemaker
//!    knows under another name, and [`Phrase::nowhere`] what is assumed: a finding there is dropped.
//! 2. Put [`Element`]s together in any order, and each where it belongs in a `<configuration>`. A section that the text says
//!    nothing of is left out: an absent section is not known, an empty one has nothing in it.
//! 3. An element that the text gives no id gets one by [`Element::with_id_like`]. An attribute that the text does not give
//!    is left out; one that it hides gets the value [`HIDDEN`], which every rule takes for unknown.
//! 4. What cannot be read is a [`SyntaxError`] in [`Draft::unread`], and the rest is translated all the same. What had to be
//!    repaired is told once, in [`Draft::damage`].
//! 5. What the text leaves open about sections that it has is a [`Gap`].
//! 6. List what was read in [`Draft::commands`] and [`Draft::output`]. Any other call of `crm` or `pcs` that could change the
//!    configuration is reported ([`skipped`]), and no other text is shown in excerpts.

use super::calls::{Calls, Effect, Program};
use super::draft::writer::Places;
use super::draft::{Draft, Element, Repairs};
use crate::cib::gap::Gap;
use crate::cib::{Parsed, parse};
use crate::input::detect::FileKind;
use crate::input::detect::other_formats::OtherFormat;
use crate::input::draft::values;
use crate::input::{crmsh, pcs};
use crate::text::{Language, SourceFile, Span, SyntaxError};
use crate::xml::{XmlError, root};

/// A configuration in other words than XML, and the CIB that it stands for.
#[derive(Debug)]
pub struct Translation {
    source: SourceFile,
    places: Places,
    gaps: Vec<Gap>,
    unread: Vec<SyntaxError>,
    ignored: Vec<SyntaxError>,
    damage: Option<SyntaxError>,
    language: Language,
    /// The commands and lines of output that were read or reported, in order.
    statements: Vec<Span>,
}

/// The words of a text.
enum Wording {
    Crm,
    /// The output of pcs, its commands, or both.
    Pcs,
}

impl Wording {
    fn of(source: &SourceFile) -> Option<Self> {
        let text = source.content();
        if text.starts_with('<') || FileKind::of(source).is_some() {
            return None;
        }
        match OtherFormat::of(source) {
            Some(OtherFormat::Crm) => Some(Self::Crm),
            Some(OtherFormat::Pcs | OtherFormat::PcsCommands) => Some(Self::Pcs),
            // In tickets the status stands before the configuration.
            Some(OtherFormat::Status) if has_line(text, pcs::is_output_line) => Some(Self::Pcs),
            Some(OtherFormat::Status) => Self::of_calls(text),
            Some(_) => None,
            None => Self::among(text),
        }
    }

    /// The words of a configuration that stands among other text. One in XML says more.
    fn among(text: &str) -> Option<Self> {
        if has_xml(text) {
            None
        } else if has_line(text, crmsh::is_command) {
            Some(Self::Crm)
        } else if pcs::is_json(text) || has_line(text, pcs::is_output_line) {
            Some(Self::Pcs)
        } else {
            Self::of_calls(text)
        }
    }

    /// Returns the tool that a text calls to change a configuration.
    fn of_calls(text: &str) -> Option<Self> {
        if !text.contains("pcs") && !text.contains("crm ") {
            return None;
        }
        let all = super::paste::joined(super::paste::lines(text, &mut Repairs::default()));
        let text = all.text();
        let first = Calls::find(text).all.into_iter().find(|call| {
            let mut operands = super::calls::operands(call.program, &text[call.arguments.clone()]);
            call.effect(text) == Effect::Changes && operands.nth(2).is_some()
        });
        match first.map(|call| call.program) {
            Some(Program::Crm) => Some(Self::Crm),
            Some(Program::Pcs) => Some(Self::Pcs),
            // A script whose calls all have an unknown form is read, so that they are reported.
            None if super::calls::is_script(text) => {
                let skipped = super::skipped::find(text, Language::Pcs, &[]);
                skipped
                    .iter()
                    .any(|it| !it.is_understood)
                    .then_some(Self::Pcs)
            }
            None => None,
        }
    }
}

/// Whether a configuration in XML is in a text. crmsh writes what it has no words for as `xml <acls>`.
pub(crate) fn has_xml(text: &str) -> bool {
    root::start_of_root(text).is_some_and(|root| {
        let line = text[..root].rfind('\n').map_or(0, |end| end + 1);
        !has_line(&text[line..root], |before| {
            before.trim_end().ends_with("xml")
        })
    })
}

/// Returns whether a line of a pasted text passes a test.
pub(crate) fn has_line(text: &str, is_it: fn(&str) -> bool) -> bool {
    super::paste::lines(text, &mut Repairs::default()).any(|line| is_it(line.text()))
}

impl Translation {
    /// Translates a text of another tool, also one among other text. None for everything else.
    ///
    /// ```
    /// use cib_model::SourceFile;
    /// use cib_model::input::Translation;
    ///
    /// let source = SourceFile::new("crm", "primitive vip IPaddr2 \\\n\tparams ip=192.0.2.1\n");
    /// let translation = Translation::of(&source).unwrap();
    /// let parsed = translation.parse()?;
    /// let vip = parsed.cib.primitives().next().unwrap();
    /// let ip = vip.instance_attributes[0].pairs[0].value.as_ref().unwrap();
    /// let place = translation.original(ip.span()).unwrap();
    /// assert_eq!(source.slice(place), "192.0.2.1");
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn of(source: &SourceFile) -> Option<Self> {
        let wording = Wording::of(source)?;
        Some(match wording {
            Wording::Crm => crmsh::translate(source),
            Wording::Pcs => pcs::translate(source),
        })
    }

    /// Whether a text is one that can be translated.
    pub fn reads(source: &SourceFile) -> bool {
        Wording::of(source).is_some()
    }

    pub(crate) fn new(original: &SourceFile, language: Language, draft: Draft) -> Self {
        let mut gaps = draft.gaps;
        if names_unknown_nodes(&draft.configuration) && !gaps.contains(&Gap::Nodes) {
            gaps.push(Gap::Nodes);
        }
        let written = super::draft::writer::write(&draft.configuration);
        let (mut unread, mut ignored) = (draft.unread, draft.ignored);
        let mut statements = draft.commands;
        statements.sort_unstable();
        for call in super::skipped::find(original.text(), language, &statements) {
            statements.push(call.command);
            if call.is_understood {
                ignored.push(call.flaw);
            } else {
                unread.push(call.flaw);
            }
        }
        statements.extend(draft.output);
        statements.retain(|span| !span.is_none());
        statements.sort_unstable();
        unread.sort_by_key(|flaw| flaw.span);
        ignored.sort_by_key(|flaw| flaw.span);
        Self {
            source: SourceFile::new(original.name(), written.text),
            places: written.places,
            gaps,
            unread,
            ignored,
            statements,
            damage: draft.damage,
            language,
        }
    }

    /// The tool whose words these are.
    pub fn language(&self) -> Language {
        self.language
    }

    /// The configuration as XML.
    pub fn source(&self) -> &SourceFile {
        &self.source
    }

    /// The configuration, which knows what the text leaves open.
    ///
    /// # Errors
    ///
    /// [`XmlError`] if the translation is not well-formed, which no text should cause.
    pub fn parse(&self) -> Result<Parsed<'_>, XmlError> {
        let mut parsed = parse(&self.source)?;
        parsed.gaps.clone_from(&self.gaps);
        Ok(parsed)
    }

    /// Where a place of the [XML](Self::source) is in the text. None for what the text does not have, but implies: there is
    /// nothing to say about it.
    pub fn original(&self, place: Span) -> Option<Span> {
        if place.is_none() {
            return None;
        }
        self.places.original(place)
    }

    /// What could not be read, in the order of the text. The rest was.
    pub fn unread(&self) -> &[SyntaxError] {
        &self.unread
    }

    /// Commands that change the configuration and were not carried out, although they are right.
    pub fn ignored(&self) -> &[SyntaxError] {
        &self.ignored
    }

    /// Returns the commands and lines of output that were read or reported, in order.
    pub(crate) fn statements(&self) -> &[Span] {
        &self.statements
    }

    /// What had to be repaired before the text could be read: how often, and where first.
    pub fn damage(&self) -> Option<&SyntaxError> {
        self.damage.as_ref()
    }
}

/// Whether a node is named by something that a shell, a template or a person has yet to fill in.
fn names_unknown_nodes(element: &Element) -> bool {
    let name = match element.tag() {
        "node" => element.value("uname"),
        "rsc_location" => element.value("node"),
        _ => None,
    };
    name.is_some_and(|name| values::is_unknown(name.text()))
        || element.elements().any(names_unknown_nodes)
}

#[cfg(test)]
mod tests;
