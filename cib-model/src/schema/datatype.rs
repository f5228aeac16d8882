//! The datatypes of attribute values in Pacemaker's schemas.

use crate::facts;
use crate::value::is_ncname;
use crate::xml::{XML_WHITESPACE, is_blank};

/// The datatype of an attribute value in Pacemaker's schemas.
///
/// Surrounding whitespace is ignored, except for free text and literals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Datatype {
    /// Any text.
    Text,
    /// Any text except these values, compared after normalizing whitespace.
    NoneOf(&'static [&'static str]),
    /// Exactly this text, with no surrounding whitespace.
    Literal(&'static str),
    /// One of these values, case-sensitive.
    OneOf(&'static [&'static str]),
    /// `true`, `false`, `1` or `0`.
    Boolean,
    /// A decimal integer with an optional sign.
    Integer,
    /// An integer of 0 or more.
    NonNegativeInteger,
    /// An integer of 1 or more.
    PositiveInteger {
        /// The inclusive upper bound, if any.
        max: Option<u32>,
    },
    /// An integer, `INFINITY`, `+INFINITY` or `-INFINITY`.
    Score,
    /// An XML ID, unique in the document: a letter or `_`, then letters, digits, `.`, `-` and `_`.
    Id,
    /// A reference to the id of an element in the document.
    IdRef,
    /// A comma-separated list of ids.
    IdList,
    /// A port, or a range such as `8000-8010`.
    PortRange,
    /// A value of `validate-with`.
    SchemaName,
}

impl Datatype {
    /// Returns whether `value` has this type. Does not check that ids are unique or that references resolve.
    pub(crate) fn accepts(self, value: &str) -> bool {
        let word = trim_xml_whitespace(value);
        match self {
            Self::Text => true,
            Self::NoneOf(values) => !values
                .iter()
                .any(|banned| eq_ignoring_whitespace(banned, value)),
            Self::Literal(literal) => value == literal,
            Self::OneOf(values) => values.contains(&word),
            Self::Boolean => matches!(word, "true" | "false" | "1" | "0"),
            Self::Integer => split_integer(word).is_some(),
            Self::NonNegativeInteger => {
                split_integer(word).is_some_and(|(negative, digits)| !negative || is_zero(digits))
            }
            Self::PositiveInteger { max } => {
                split_integer(word).is_some_and(|(negative, digits)| {
                    !negative && !is_zero(digits) && max.is_none_or(|max| is_at_most(digits, max))
                })
            }
            Self::Score => {
                matches!(word, "INFINITY" | "+INFINITY" | "-INFINITY")
                    || split_integer(word).is_some()
            }
            Self::Id | Self::IdRef => is_ncname(word),
            Self::IdList => value.split(',').all(|id| {
                !id.is_empty()
                    && id
                        .bytes()
                        .all(|byte| byte.is_ascii_alphanumeric() || b"_.-".contains(&byte))
            }),
            Self::PortRange => {
                !value.is_empty()
                    && value
                        .bytes()
                        .all(|byte| byte.is_ascii_digit() || byte == b'-')
            }
            Self::SchemaName => is_schema_name(word),
        }
    }
}

/// Trims XML whitespace from both ends.
pub(super) fn trim_xml_whitespace(value: &str) -> &str {
    // Fast path: almost no value has surrounding whitespace.
    let ends = [value.as_bytes().first(), value.as_bytes().last()];
    if !ends.into_iter().flatten().any(|byte| is_blank(*byte)) {
        return value;
    }
    value.trim_matches(XML_WHITESPACE)
}

/// Compares two texts after normalizing whitespace.
fn eq_ignoring_whitespace(one: &str, other: &str) -> bool {
    // Fast path: almost no value contains whitespace.
    if !other.bytes().any(is_blank) {
        return one == other;
    }
    let words = |text| str::split(text, XML_WHITESPACE).filter(|word| !word.is_empty());
    words(one).eq(words(other))
}

/// Splits an integer into whether it is negative and its digits. Returns `None` if it is invalid.
fn split_integer(word: &str) -> Option<(bool, &str)> {
    let digits = word.strip_prefix(['+', '-']).unwrap_or(word);
    // libxml2 rejects integers with more than 24 significant digits.
    let is_readable = digits.trim_start_matches('0').len() <= 24;
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    (is_number && is_readable).then(|| (word.starts_with('-'), digits))
}

fn is_zero(digits: &str) -> bool {
    digits.bytes().all(|byte| byte == b'0')
}

fn is_at_most(digits: &str, max: u32) -> bool {
    digits.parse::<u32>().is_ok_and(|number| number <= max)
}

fn is_schema_name(word: &str) -> bool {
    let former = || {
        facts::former_schemas()
            .iter()
            .any(|former| former.validate_with == word)
    };
    facts::schema(word).is_some() || former()
}

#[cfg(test)]
mod tests {
    use super::Datatype;

    #[test]
    fn integer_allows_24_significant_digits() {
        let nines = "9".repeat(24);
        assert!(Datatype::Integer.accepts(&nines));
        assert!(Datatype::Score.accepts(&format!("-0000{nines}")));
        assert!(!Datatype::Integer.accepts(&format!("{nines}9")));
    }

    #[test]
    fn none_of_normalizes_whitespace() {
        let banned = Datatype::NoneOf(&["classic openais"]);
        assert!(!banned.accepts(" classic \t openais\n"));
        assert!(banned.accepts("classicopenais"));
        assert!(banned.accepts("\u{a0}classic openais"));
    }

    #[test]
    fn only_literals_reject_surrounding_whitespace() {
        assert!(!Datatype::Literal("a").accepts(" a"));
        assert!(Datatype::OneOf(&["a"]).accepts(" a"));
    }
}
