//! Compares values by their meaning: `2min` equals `120`, and `yes` equals `true`.

use std::cmp::Ordering;

use crate::facts::{self, AdvisedKind, OptionKind};
use crate::text::quote_value;
use crate::value::{Boolean, Duration, Integer, Percentage, Role, Scalar as _, Score};

/// The way in which a value is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ValueType {
    /// A boolean, in any of Pacemaker's spellings.
    Boolean,
    /// A duration. A number without a unit means seconds.
    Duration,
    /// An integer as Pacemaker reads it, which ignores trailing text.
    Integer,
    /// An integer without trailing text.
    Number,
    /// A percentage, such as `80%`.
    Percentage,
    /// A score, limited to ±`INFINITY`.
    Score,
    /// A role. `Master` equals `Promoted`.
    Role,
    /// A keyword, in any case.
    Word,
    /// Any text.
    Text,
}

/// A value after parsing.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Typed {
    /// A boolean.
    Boolean(bool),
    /// A duration.
    Duration(Duration),
    /// An integer, percentage or score. `INFINITY` is 1,000,000.
    Number(i64),
    /// A role.
    Role(Role),
    /// A text, or a keyword in lower case.
    Text(String),
}

impl ValueType {
    /// Returns the type of a cluster option, or `None` if there is no such option.
    pub fn of_option(name: &str) -> Option<Self> {
        Some(facts::cluster_option(name)?.kind.into())
    }

    /// Returns the type of a meta-attribute of resources, or `None` if Pacemaker does not read it.
    pub fn of_meta(name: &str) -> Option<Self> {
        let kind = facts::meta_attribute(name)?.value.into();
        Some(if name == "target-role" {
            Self::Role
        } else {
            kind
        })
    }

    /// Returns the type of an option of operations, or `None` if there is no such option.
    pub fn of_operation(name: &str) -> Option<Self> {
        Some(match facts::operation_option(name)?.name {
            "interval" | "timeout" | "start-delay" => Self::Duration,
            "enabled" | "record-pending" => Self::Boolean,
            "role" => Self::Role,
            "on-fail" => Self::Word,
            _ => Self::Text,
        })
    }

    /// Returns the type of a fence device parameter that Pacemaker reads as a duration.
    pub fn of_fence_parameter(name: &str) -> Option<Self> {
        let is_duration = name.ends_with("_timeout") || name.starts_with("pcmk_delay_");
        (is_duration && facts::looks_like_fence_parameter(name)).then_some(Self::Duration)
    }

    /// Returns the type of an attribute of constraints that is not a plain text.
    pub fn of_constraint(name: &str) -> Option<Self> {
        match name {
            "score" => Some(Self::Score),
            "symmetrical" | "sequential" | "require-all" | "influence" => Some(Self::Boolean),
            "role" | "rsc-role" | "with-rsc-role" => Some(Self::Role),
            "kind" => Some(Self::Word),
            _ => None,
        }
    }

    /// Parses a text. Returns `None` if it is invalid.
    pub fn parse(self, text: &str) -> Option<Typed> {
        Some(match self {
            Self::Boolean => Typed::Boolean(Boolean::read(text).ok()?),
            Self::Duration => Typed::Duration(Duration::read(text).ok()?),
            Self::Integer => Typed::Number(Integer::read(text).ok()?),
            Self::Number => Typed::Number(text.trim().parse().ok()?),
            Self::Percentage => Typed::Number(Percentage::read(text).ok()?.into()),
            Self::Score => Typed::Number(Score::read(text).ok()?.number().into()),
            Self::Role => Typed::Role(Role::read(text).ok()?),
            Self::Word => Typed::Text(text.to_ascii_lowercase()),
            Self::Text => Typed::Text(text.to_owned()),
        })
    }

    /// Returns whether two texts have the same meaning.
    pub fn equals(self, one: &str, other: &str) -> bool {
        const ALIASES: [[&str; 2]; 2] = [["fence", "suicide"], ["off", "poweroff"]];
        let are_aliases = |names: &[&str; 2]| {
            [one, other]
                .iter()
                .all(|word| names.iter().any(|name| name.eq_ignore_ascii_case(word)))
        };
        one == other
            || (self == Self::Word && ALIASES.iter().any(are_aliases))
            || self
                .parse(one)
                .is_some_and(|one| Some(one) == self.parse(other))
    }

    /// Orders two numbers or durations. Returns `None` for other types, and if a text is invalid.
    pub fn compare(self, one: &str, other: &str) -> Option<Ordering> {
        match (self.parse(one)?, self.parse(other)?) {
            (Typed::Number(one), Typed::Number(other)) => Some(one.cmp(&other)),
            (Typed::Duration(one), Typed::Duration(other)) => Some(one.cmp(&other)),
            _ => None,
        }
    }
}

impl From<OptionKind> for ValueType {
    fn from(kind: OptionKind) -> Self {
        match kind {
            OptionKind::Boolean => Self::Boolean,
            OptionKind::Duration | OptionKind::Timeout => Self::Duration,
            OptionKind::Integer | OptionKind::NonnegativeInteger => Self::Integer,
            OptionKind::Percentage => Self::Percentage,
            OptionKind::Score => Self::Score,
            OptionKind::Enum => Self::Word,
            OptionKind::String | OptionKind::Version => Self::Text,
        }
    }
}

impl From<AdvisedKind> for ValueType {
    fn from(kind: AdvisedKind) -> Self {
        match kind {
            AdvisedKind::Boolean => Self::Boolean,
            AdvisedKind::Time => Self::Duration,
            AdvisedKind::Number => Self::Integer,
            AdvisedKind::Word => Self::Word,
        }
    }
}

/// The acceptable values of a setting, for a profile or a team's own check.
///
/// ```
/// use cib_model::resolved::{Expectation, ValueType};
///
/// let mut expectation = Expectation::default();
/// expectation.max = Some("120s".to_owned());
/// assert_eq!(expectation.accepts("2min", ValueType::Duration), Some(true));
/// ```
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Expectation {
    /// The value must equal one of these, unless there are none.
    pub one_of: Vec<String>,
    /// The value must equal none of these.
    pub none_of: Vec<String>,
    /// The minimum.
    pub min: Option<String>,
    /// The maximum.
    pub max: Option<String>,
}

impl Expectation {
    /// Returns whether a value is acceptable, or `None` if it cannot be compared with a limit.
    pub fn accepts(&self, value: &str, kind: ValueType) -> Option<bool> {
        let is_among = |texts: &[String]| texts.iter().any(|it| kind.equals(value, it));
        let is_within = |limit: Option<&str>, outside| {
            limit.map_or(Some(true), |it| Some(kind.compare(value, it)? != outside))
        };
        Some(
            (self.one_of.is_empty() || is_among(&self.one_of))
                && !is_among(&self.none_of)
                && is_within(self.min.as_deref(), Ordering::Less)?
                && is_within(self.max.as_deref(), Ordering::Greater)?,
        )
    }

    /// Iterates over all values and limits.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        let values = self.one_of.iter().chain(&self.none_of);
        values.chain(&self.min).chain(&self.max).map(String::as_str)
    }

    /// Returns one phrase for each part, such as "at least `60s`".
    pub fn phrases(&self) -> Vec<String> {
        let parts = [
            ("", &self.one_of[..]),
            ("not ", &self.none_of),
            ("at least ", self.min.as_slice()),
            ("at most ", self.max.as_slice()),
        ];
        let parts = parts.into_iter().filter(|(_, texts)| !texts.is_empty());
        let phrases = parts.map(|(lead, texts)| {
            let texts: Vec<_> = texts.iter().map(|it| quote_value(it)).collect();
            format!("{lead}{}", texts.join(" or "))
        });
        phrases.collect()
    }
}
