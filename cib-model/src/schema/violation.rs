//! The types that describe schema violations.

use std::borrow::Cow;

use crate::facts::{self, Schema};
use crate::schema::Datatype;
use crate::schema::grammar::Versions;
use crate::text::Span;
use crate::value::placeholder;

/// One schema violation, located at its cause.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation<'a> {
    /// The smallest span that is wrong: a value, an attribute name, an element name or text.
    pub span: Span,
    /// The span of the whole element that is invalid or has the invalid attribute.
    pub element: Span,
    /// The element that the violation concerns, or its parent if the element's name is wrong.
    pub owner: Owner<'a>,
    /// The kind of violation, with its details.
    pub problem: Problem<'a>,
    /// Other locations that have the same cause or help to explain the violation.
    pub related: Vec<Related>,
}

/// The name and id of the element that a violation concerns.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Owner<'a> {
    /// The element name, such as `primitive`.
    pub name: &'static str,
    /// The element's id, or an empty string if it has none.
    pub id: Cow<'a, str>,
}

/// A secondary location of a violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Related {
    /// The location in the source.
    pub span: Span,
    /// How the location relates to the violation.
    pub role: RelatedRole,
}

/// The relation of a secondary location to its violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RelatedRole {
    /// The first occurrence of something that must be unique.
    First,
    /// The conflicting element or attribute, or the element that must come later.
    Other,
    /// A reference that is affected by the violation.
    Reference,
    /// The element from which the misplaced element or attribute is missing.
    Missed,
    /// Another element that is misplaced in the same way.
    Alike,
    /// An id that is duplicated because its enclosing element is.
    Copy,
}

/// The kind of a schema violation, with its details.
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(
    missing_docs,
    reason = "the fields are named after what they say; see the variants"
)]
pub enum Problem<'a> {
    /// No schema version has an element with this name. `meant` suggests one that is allowed here.
    UnknownElement {
        name: &'a str,
        parent: &'a str,
        meant: Option<&'static str>,
    },
    /// The element is allowed here only in other schema versions.
    ElementOfOtherVersion {
        name: &'a str,
        parent: &'a str,
        versions: SchemaRange,
    },
    /// The element is allowed only in the parents `places`.
    MisplacedElement {
        name: &'a str,
        parent: &'a str,
        places: Vec<&'static str>,
    },
    /// The element is allowed here, but not together with the attribute or element `other`. `other` is empty if the
    /// cause is something missing.
    ElementConflict {
        name: &'a str,
        parent: &'a str,
        other: &'a str,
    },
    /// The element has the wrong name: it matches the grammar of `meant`, which is allowed here.
    MistakenElement { name: &'a str, meant: &'static str },
    /// One of the elements `names` is required.
    MissingElement {
        parent: &'a str,
        names: Vec<&'static str>,
    },
    /// Only one such element is allowed, and `first` (which may have the same name) is already present.
    RepeatedElement {
        name: &'a str,
        parent: &'a str,
        first: &'a str,
    },
    /// The element must precede the element `before`.
    ElementOutOfOrder {
        name: &'a str,
        parent: &'a str,
        before: &'a str,
    },
    /// The element is in an XML namespace.
    ForeignNamespace { name: &'a str },
    /// Text appears where only elements are allowed.
    UnexpectedText { parent: &'a str },
    /// No schema version allows the attribute here. `meant` suggests an allowed one; `missing` lists required ones that
    /// are absent.
    UnknownAttribute {
        name: &'a str,
        element: &'a str,
        meant: Option<&'static str>,
        missing: Vec<&'static str>,
    },
    /// The attribute is allowed only in other schema versions.
    AttributeOfOtherVersion {
        name: &'a str,
        element: &'a str,
        versions: SchemaRange,
    },
    /// The attribute cannot be combined with `others`. `missing` lists the attributes that those require.
    AttributeConflict {
        name: &'a str,
        element: &'a str,
        others: Vec<&'static str>,
        missing: Vec<&'static str>,
    },
    /// The attributes `names` are required, or alternatively one of the sets in `instead`.
    MissingAttributes {
        element: &'a str,
        names: Vec<&'static str>,
        instead: Vec<Vec<&'static str>>,
    },
    /// The value does not match the datatype `expected`. `versions` are the schema versions that would accept it.
    InvalidValue {
        name: &'static str,
        element: &'a str,
        value: Cow<'a, str>,
        expected: Datatype,
        versions: Option<SchemaRange>,
    },
    /// Another element already has this id.
    DuplicateId { id: Cow<'a, str> },
    /// The attribute `name` refers to an id that no element has.
    DanglingReference {
        id: Cow<'a, str>,
        name: &'static str,
    },
}

impl Problem<'_> {
    /// Returns whether every schema version would report this problem.
    pub(super) fn is_invalid_in_all_versions(&self) -> bool {
        matches!(
            self,
            Self::UnknownElement { .. }
                | Self::UnexpectedText { .. }
                | Self::ForeignNamespace { .. }
                | Self::UnknownAttribute { .. }
                | Self::InvalidValue { versions: None, .. }
        )
    }

    /// Returns whether another schema version would accept the construct.
    pub(super) fn is_version_specific(&self) -> bool {
        matches!(
            self,
            Self::ElementOfOtherVersion { .. }
                | Self::AttributeOfOtherVersion { .. }
                | Self::InvalidValue {
                    versions: Some(_),
                    ..
                }
        )
    }

    /// Returns whether the invalid value is a placeholder, such as a shell or template variable.
    pub(super) fn is_placeholder(&self) -> bool {
        matches!(self, Self::InvalidValue { value, .. } if placeholder::is_unknown(value))
    }
}

/// An inclusive range of schema versions.
#[derive(Debug, Clone, Copy)]
pub struct SchemaRange {
    /// The oldest schema in the range.
    pub first: &'static Schema,
    /// The newest schema in the range.
    pub last: &'static Schema,
}

impl PartialEq for SchemaRange {
    fn eq(&self, other: &Self) -> bool {
        self.first.version == other.first.version && self.last.version == other.last.version
    }
}

impl Eq for SchemaRange {}

impl SchemaRange {
    pub(super) fn from_versions(versions: Versions) -> Option<Self> {
        let schemas = facts::schemas();
        Some(Self {
            first: schemas.get(usize::from(versions.since))?,
            last: schemas.get(usize::from(versions.end).checked_sub(1)?)?,
        })
    }
}

impl<'a> Violation<'a> {
    pub(super) fn new(span: Span, element: Span, owner: Owner<'a>, problem: Problem<'a>) -> Self {
        Self {
            span,
            element,
            owner,
            problem,
            related: Vec::new(),
        }
    }

    pub(super) fn with_related(mut self, role: RelatedRole, span: Span) -> Self {
        self.add_related(role, span);
        self
    }

    pub(super) fn add_related(&mut self, role: RelatedRole, span: Span) {
        self.related.push(Related { span, role });
    }
}
