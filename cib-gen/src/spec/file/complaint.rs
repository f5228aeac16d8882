//! Reads an error of serde or toml, which have only a message, and says it in the terms of TOML.

use std::fmt;

/// What the parser complains of.
#[derive(Clone, Copy)]
pub(super) enum Complaint<'m> {
    /// `expected` is the rest of the message, which lists the keys of the table.
    UnknownKey {
        key: &'m str,
        expected: &'m str,
    },
    MissingKey(&'m str),
    DuplicateKey,
    /// Has the rest of the message, which lists the valid values.
    UnknownValue(&'m str),
    /// The value is left out, because it may be a secret.
    WrongType {
        found: Type<'m>,
        expected: Type<'m>,
    },
    Other,
}

/// The type of a value.
#[derive(Clone, Copy)]
pub(super) enum Type<'m> {
    Table,
    Array,
    Number,
    String,
    Boolean,
    Other(&'m str),
}

impl<'m> Complaint<'m> {
    pub(super) fn parse(message: &'m str) -> Self {
        let quoted_after = |start| message.strip_prefix(start)?.split_once('`');
        if let Some((key, expected)) = quoted_after("unknown field `") {
            Self::UnknownKey { key, expected }
        } else if let Some((key, _)) = quoted_after("missing field `") {
            Self::MissingKey(key)
        } else if let Some(rest) = message.strip_prefix("unknown variant") {
            Self::UnknownValue(rest)
        } else if message.starts_with("duplicate key") {
            Self::DuplicateKey
        } else if let Some(rest) = message.strip_prefix("invalid type: ")
            && let Some((found, expected)) = rest.rsplit_once(", expected ")
        {
            let found = found.split(['`', '"']).next().unwrap_or_default();
            Self::WrongType {
                found: Type::parse(found.trim_end()),
                expected: Type::parse(expected),
            }
        } else {
            Self::Other
        }
    }

    /// Returns `None` if the parser's own words are fine.
    pub(super) fn reword(self) -> Option<String> {
        Some(match self {
            Self::UnknownKey { key, expected } => format!("unknown key `{key}`{expected}"),
            Self::MissingKey(key) => format!("missing key `{key}`"),
            Self::UnknownValue(rest) => format!("unknown value{rest}"),
            Self::WrongType { found, expected } => {
                let remedy = match (found, expected) {
                    (Type::Number | Type::Boolean, Type::String) => ": put it in quotes",
                    (Type::String, Type::Array) => ": put it in square brackets",
                    (Type::Table, Type::Array) => {
                        ": use `[[hypervisor]]` for a hypervisor, and put guests in square brackets"
                    }
                    _ => "",
                };
                format!("expected {expected}, found {found}{remedy}")
            }
            Self::DuplicateKey | Self::Other => return None,
        })
    }
}

impl<'m> Type<'m> {
    fn parse(name: &'m str) -> Self {
        match name {
            "map" | "a map" => Self::Table,
            "sequence" | "a sequence" | "an array" => Self::Array,
            "integer" | "floating point" => Self::Number,
            "string" | "a string" => Self::String,
            "boolean" => Self::Boolean,
            _ if name.starts_with("struct ") => Self::Table,
            _ => Self::Other(name),
        }
    }
}

impl fmt::Display for Type<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Table => "a table",
            Self::Array => "an array",
            Self::Number => "a number",
            Self::String => "a string",
            Self::Boolean => "a boolean",
            Self::Other(name) => name,
        })
    }
}
