//! The issues that crmsh or cib-lint can report for a primitive.

/// The kind of mistake that crmsh or cib-lint reports for a primitive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// The agent does not exist.
    AgentUnknown,
    /// The agent has no such parameter.
    ParameterUnknown,
    /// A required parameter is missing.
    ParameterMissing,
    /// The value is invalid for the parameter.
    ValueInvalid,
    /// The parameter has a newer name.
    ParameterDeprecated,
    /// A parameter is set under both its old and its new name.
    GivenTwice,
    /// Two resources share a value that must be unique.
    ValueShared,
    /// The agent does not support the action.
    ActionUnknown,
    /// The timeout is shorter than the agent recommends.
    TimeoutLow,
    /// The operation uses a default timeout that is shorter than the agent recommends.
    DefaultTimeoutLow,
    /// The interval is shorter than the agent recommends.
    IntervalLow,
    /// A monitor has the interval 0, which makes it a probe.
    IntervalZero,
    /// An operation is defined twice with the same interval.
    IntervalRepeated,
    /// An operation that cannot recur has an interval.
    IntervalGiven,
    /// A promotable clone of an agent that cannot be promoted.
    NotPromotable,
    /// Live migration is enabled for an agent that cannot migrate.
    NotMigratable,
    /// Notifications are enabled for an agent that does not support them.
    NotNotifiable,
}

/// An issue: its kind, and the parameter, operation or agent that it concerns.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Issue {
    pub(crate) kind: Kind,
    pub(crate) name: String,
}

impl Issue {
    pub(crate) fn new(kind: Kind, name: &str) -> Self {
        Self {
            kind,
            name: name.to_owned(),
        }
    }
}
