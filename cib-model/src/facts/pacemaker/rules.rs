//! The date fields and built-in node attributes that rule expressions can test.

use crate::facts::{DATE_PARTS, NODE_ATTRIBUTES};
use crate::value::Version;

/// A field of a `<date_spec>`, such as `hours`.
#[derive(Debug, Clone, Copy)]
pub struct DatePart {
    /// The name of the XML attribute.
    pub name: &'static str,
    /// The lowest valid value.
    pub low: i64,
    /// The highest valid value, or `None` for years.
    pub high: Option<i64>,
    /// The minimum length of one unit, in seconds.
    pub seconds: i64,
}

/// A built-in node attribute, such as `#uname`, which Pacemaker defines for every node.
#[derive(Debug, Clone, Copy)]
pub struct NodeAttribute {
    /// The attribute name.
    pub name: &'static str,
    /// The first release that no longer defines the attribute.
    pub removed: Option<Version>,
    /// Incorrect names that users commonly write for the attribute.
    pub mistaken: &'static [&'static str],
}

/// Returns the fields of a `<date_spec>`, from the longest unit to the shortest.
pub(crate) fn date_parts() -> &'static [DatePart] {
    DATE_PARTS
}

/// Returns the built-in node attributes.
pub fn node_attributes() -> &'static [NodeAttribute] {
    NODE_ATTRIBUTES
}
