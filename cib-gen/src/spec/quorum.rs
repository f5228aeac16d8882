//! The `no-quorum-policy` of a specification.

use cib_model::{Span, facts};

use crate::diagnostic::error::Problem;

pub(crate) const NO_QUORUM_POLICY: &str = "no-quorum-policy";

/// A value of `no-quorum-policy`. Equality ignores its location in the file.
#[derive(Debug, Clone, Eq)]
pub(crate) struct Policy {
    /// The value in Pacemaker's spelling.
    pub(crate) value: &'static str,
    /// The location in the specification file.
    pub(crate) span: Option<Span>,
}

impl PartialEq for Policy {
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value
    }
}

impl Policy {
    /// Parses a policy that any release supports. Ignores case, as Pacemaker does.
    pub(super) fn read(text: &str, span: Span) -> Result<Self, Problem> {
        let policy = Self::named(text).map(|policy| Self {
            span: Some(span),
            ..policy
        });
        policy.ok_or_else(|| Problem::Policy {
            value: text.to_owned(),
            known: no_quorum_policy_values()
                .map(|own| own.name.to_owned())
                .collect(),
        })
    }

    /// Looks up a policy by name, without a location.
    pub(crate) fn named(text: &str) -> Option<Self> {
        let value = no_quorum_policy_values().find(|own| own.name.eq_ignore_ascii_case(text))?;
        Some(Self {
            value: value.name,
            span: None,
        })
    }
}

fn no_quorum_policy_values() -> impl Iterator<Item = &'static facts::EnumValue> {
    let option = facts::cluster_option(NO_QUORUM_POLICY);
    option.into_iter().flat_map(|option| option.values)
}
