//! Validates a document against a version of Pacemaker's schema, and explains each violation.
//!
//! The grammar of all versions is in `facts/elements.toml`. A document is valid here if and only if libxml2 accepts it with the
//! RELAX NG files of that version, which is the check that Pacemaker runs. One mistake gives one violation.
//!
//! ```
//! use cib_model::schema::ValidationReport;
//! use cib_model::{SourceFile, parse};
//!
//! let source = SourceFile::new("cib.xml", r#"<resources><primitive id="vip"/></resources>"#);
//! let parsed = parse(&source)?;
//! assert_eq!(ValidationReport::new(&parsed, None, None).violations.len(), 1);
//! # Ok::<(), cib_model::XmlError>(())
//! ```

mod datatype;
mod diagnose;
mod fold;
mod grammar;
mod guess;
mod ids;
mod judgement;
mod reading;
mod validate;
mod versions;
mod violation;

pub use datatype::Datatype;
pub use judgement::ValidationReport;
pub use violation::{Owner, Problem, Related, RelatedRole, SchemaRange, Violation};

use crate::cib::Parsed;
use crate::facts::Schema;

/// Returns all violations of `schema` in document order. The list is empty if the document is valid.
///
/// Each mistake is reported once, at its cause. A single section is validated on its own, and may refer to ids in other
/// sections.
///
/// ```
/// use cib_model::schema::{Problem, validate};
/// use cib_model::{SourceFile, parse, facts};
///
/// let source = SourceFile::new("cib.xml", r#"<resources><primitive id="a" clas="lsb" type="a"/></resources>"#);
/// let parsed = parse(&source)?;
/// let violations = validate(&parsed, facts::schema("pacemaker-3.9").unwrap());
/// assert_eq!(source.slice(violations[0].span), "clas");
/// assert!(matches!(violations[0].problem, Problem::UnknownAttribute { meant: Some("class"), .. }));
/// assert_eq!(violations.len(), 1);
/// # Ok::<(), cib_model::XmlError>(())
/// ```
pub fn validate<'a>(parsed: &Parsed<'a>, schema: &Schema) -> Vec<Violation<'a>> {
    validate::validate(&parsed.text(), schema)
}

/// Returns whether the document is valid against `schema`. Faster than [`validate`] for invalid documents.
pub fn is_valid(parsed: &Parsed<'_>, schema: &Schema) -> bool {
    validate::is_valid(&parsed.text(), schema)
}

/// Returns whether any schema version has an element with this name.
pub fn is_element(name: &str) -> bool {
    grammar::tag(name).is_some()
}

/// Iterates over the element names of all schema versions.
pub fn element_names() -> impl Iterator<Item = &'static str> {
    grammar::names()
}
