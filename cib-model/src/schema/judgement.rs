//! The schema that a document is judged by, and what that says.

use crate::cib::gap::Gap;
use crate::cib::{Parsed, WellFormed};
use crate::facts::{self, Schema};
use crate::schema::Violation;
use crate::schema::validate::{is_valid, validate};
use crate::value::Version;
use crate::xml::Root;

/// A document and its schema.
#[derive(Debug)]
#[doc(alias = "Judgement")]
pub struct ValidationReport<'c> {
    /// The schema that it is judged by. None where it names none, or one that is not known: then nothing is said of its
    /// content, as Pacemaker says nothing.
    pub schema: Option<&'static Schema>,
    /// Whether somebody asked for that schema, whatever the document names.
    pub is_asked: bool,
    /// The release that somebody asked to judge for.
    pub pacemaker: Option<Version>,
    /// What the schema does not allow.
    pub violations: Vec<Violation<'c>>,
    text: WellFormed<'c>,
}

impl<'c> ValidationReport<'c> {
    /// Judges a document by the schema that was asked for; else a whole CIB by the one that it names in `validate-with`,
    /// and a section by the newest that `pacemaker` knows, or that there is.
    pub fn new(
        parsed: &'c Parsed<'c>,
        asked: Option<&'static Schema>,
        pacemaker: Option<Version>,
    ) -> Self {
        Self::of(parsed.text(), asked, pacemaker)
    }

    /// The same for whoever does not need to know yet what the document says.
    pub fn of(
        text: WellFormed<'c>,
        asked: Option<&'static Schema>,
        pacemaker: Option<Version>,
    ) -> Self {
        let schema = asked.or_else(|| match text.root {
            Root::Cib => {
                let mut attributes = text.document.root().attributes();
                let named = attributes.find(|attribute| attribute.name == "validate-with");
                named.and_then(|name| facts::schema(&name.value))
            }
            Root::Section if text.has_gap(Gap::Schema) => fitting(&text, pacemaker),
            Root::Section => {
                let known = pacemaker.and_then(facts::newest_schema);
                known.or_else(|| facts::schemas().last())
            }
            Root::Unknown => None,
        });
        let mut violations = schema.map_or_else(Vec::new, |schema| validate(&text, schema));
        // A text in other words than XML is of no schema, unless somebody says for which release it is.
        if text.has_gap(Gap::Schema) && asked.is_none() && pacemaker.is_none() {
            violations.retain(|violation| !violation.problem.is_of_versions());
        }
        Self {
            schema,
            is_asked: asked.is_some(),
            pacemaker,
            violations,
            text,
        }
    }

    /// Whether the document is a whole CIB, which nothing says by which schema to judge.
    pub fn is_open(&self) -> bool {
        self.schema.is_none() && self.text.root == Root::Cib
    }

    /// The schemas by which the document is valid, oldest first. Each may cost as much as the judgement itself.
    pub fn accepting(&self) -> impl Iterator<Item = &'static Schema> {
        let is_hopeless = self
            .violations
            .iter()
            .any(|violation| violation.problem.is_of_every_version());
        let schemas = facts::schemas().iter().filter(move |_| !is_hopeless);
        schemas.filter(|schema| is_valid(&self.text, schema))
    }
}

/// The schema that a configuration was most probably written for: the newest one that accepts it, or the one that lacks the
/// least of what others have, and says the least against it.
fn fitting(text: &WellFormed<'_>, pacemaker: Option<Version>) -> Option<&'static Schema> {
    let newest = pacemaker.and_then(facts::newest_schema);
    let is_known = |schema: &&Schema| newest.is_none_or(|newest| schema.version <= newest.version);
    let known = || facts::schemas().iter().rev().filter(is_known);
    let accepting = known().find(|schema| is_valid(text, schema));
    accepting.or_else(|| {
        known().min_by_key(|schema| {
            let violations = validate(text, schema);
            let of_versions = violations.iter().filter(|it| it.problem.is_of_versions());
            (of_versions.count(), violations.len())
        })
    })
}
