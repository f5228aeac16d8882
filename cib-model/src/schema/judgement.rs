//! Selects the schema version for a document and validates against it.

use crate::cib::gap::Gap;
use crate::cib::{Parsed, WellFormed};
use crate::facts::{self, Schema};
use crate::schema::Violation;
use crate::schema::validate::{is_valid, validate};
use crate::value::Version;
use crate::xml::Root;

/// The result of schema validation: the schema that was used and the violations.
#[derive(Debug)]
pub struct ValidationReport<'c> {
    /// The schema that was used. `None` if the document names no known schema; like Pacemaker, validation is then
    /// skipped.
    pub schema: Option<&'static Schema>,
    /// Whether the caller requested the schema, overriding `validate-with`.
    pub is_asked: bool,
    /// The Pacemaker release that the caller requested, if any.
    pub pacemaker: Option<Version>,
    /// The violations of the schema, in document order.
    pub violations: Vec<Violation<'c>>,
    text: WellFormed<'c>,
}

impl<'c> ValidationReport<'c> {
    /// Validates a document against `asked`, if given. Otherwise a whole CIB uses the schema in its `validate-with`,
    /// and a section uses the newest schema of the release `pacemaker`, or the newest of all.
    pub fn new(
        parsed: &'c Parsed<'c>,
        asked: Option<&'static Schema>,
        pacemaker: Option<Version>,
    ) -> Self {
        Self::of(parsed.text(), asked, pacemaker)
    }

    /// Like [`ValidationReport::new`], for a document that is not yet converted to the typed model.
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
            Root::Section if text.has_gap(Gap::Schema) => best_fitting_schema(&text, pacemaker),
            Root::Section => {
                let known = pacemaker.and_then(facts::newest_schema);
                known.or_else(|| facts::schemas().last())
            }
            Root::Unknown => None,
        });
        let mut violations = schema.map_or_else(Vec::new, |schema| validate(&text, schema));
        // crm and pcs input has no schema version, so version-specific violations need a requested schema or release.
        if text.has_gap(Gap::Schema) && asked.is_none() && pacemaker.is_none() {
            violations.retain(|violation| !violation.problem.is_version_specific());
        }
        Self {
            schema,
            is_asked: asked.is_some(),
            pacemaker,
            violations,
            text,
        }
    }

    /// Returns whether the document is a whole CIB for which no schema could be determined.
    pub fn is_open(&self) -> bool {
        self.schema.is_none() && self.text.root == Root::Cib
    }

    /// Iterates over the schemas that accept the document, oldest first. Each step may cost a full validation.
    pub fn accepting(&self) -> impl Iterator<Item = &'static Schema> {
        let is_hopeless = self
            .violations
            .iter()
            .any(|violation| violation.problem.is_invalid_in_all_versions());
        let schemas = facts::schemas().iter().filter(move |_| !is_hopeless);
        schemas.filter(|schema| is_valid(&self.text, schema))
    }
}

/// Guesses the schema that a configuration was written for: the newest that accepts it, else the one with the fewest
/// version-specific violations, then the fewest violations in total.
fn best_fitting_schema(
    text: &WellFormed<'_>,
    pacemaker: Option<Version>,
) -> Option<&'static Schema> {
    let newest = pacemaker.and_then(facts::newest_schema);
    let is_known = |schema: &&Schema| newest.is_none_or(|newest| schema.version <= newest.version);
    let known = || facts::schemas().iter().rev().filter(is_known);
    let accepting = known().find(|schema| is_valid(text, schema));
    accepting.or_else(|| {
        known().min_by_key(|schema| {
            let violations = validate(text, schema);
            let of_versions = violations
                .iter()
                .filter(|it| it.problem.is_version_specific());
            (of_versions.count(), violations.len())
        })
    })
}
