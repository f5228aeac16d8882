//! Facts about operations, bundles and remote nodes.

use crate::facts::{
    ACTIONS, CONTROL_PORT, ON_FAIL_VALUES, OPERATION_FACTS, REMOTE_ADDRESSES, REMOTE_PORT,
    RESERVED_DIRS, ReadBy,
};

/// An option of an operation, such as `timeout`.
#[derive(Debug, Clone, Copy)]
pub struct OperationFact {
    /// The option name, as an XML attribute or in an nvpair.
    pub name: &'static str,
    /// The part of a comparison that reads a changed value.
    pub read_by: ReadBy,
    /// Whether the option works only as an XML attribute of `<op>`, and not as a meta-attribute.
    pub only_attribute: bool,
    /// A description of the behavior when the option is not set.
    pub unset: Option<&'static str>,
}

/// An action defined by Pacemaker or by the OCF standard.
#[derive(Debug, Clone, Copy)]
pub struct Action {
    /// The action name, which is case-sensitive.
    pub name: &'static str,
    /// The part of a comparison that reads a changed `on-fail` of this action.
    pub on_fail_read_by: ReadBy,
    /// Whether Pacemaker accepts the action as a recurring operation.
    pub recurs: bool,
}

/// A valid value of `on-fail`.
#[derive(Debug, Clone, Copy)]
pub struct OnFailValue {
    /// The value, which is case-insensitive.
    pub name: &'static str,
    /// A synonym that Pacemaker accepts but the schema does not.
    pub(in crate::facts) also: Option<&'static str>,
    /// The actions for which the value is not allowed.
    pub(in crate::facts) not_for: &'static [&'static str],
}

impl OnFailValue {
    /// Returns whether Pacemaker rejects this value for an action, regardless of interval and role.
    pub fn is_refused_for(&self, action: &str) -> bool {
        self.not_for.contains(&action)
    }
}

/// Returns all operation options.
pub fn operation_options() -> &'static [OperationFact] {
    OPERATION_FACTS
}

/// Returns the operation option with this name.
pub fn operation_option(name: &str) -> Option<&'static OperationFact> {
    OPERATION_FACTS.iter().find(|option| option.name == name)
}

/// Returns the standard actions. An agent may define others.
pub fn actions() -> &'static [Action] {
    ACTIONS
}

/// Returns the standard action with this name.
///
/// ```
/// assert!(!cib_model::facts::action("start").unwrap().recurs);
/// assert!(cib_model::facts::action("monitr").is_none());
/// ```
pub fn action(name: &str) -> Option<&'static Action> {
    ACTIONS.iter().find(|action| action.name == name)
}

/// Returns the documented values of `on-fail`.
pub fn on_fail_values() -> &'static [OnFailValue] {
    ON_FAIL_VALUES
}

/// Looks up a value of `on-fail` or its synonym, ignoring case.
pub fn on_fail_value(text: &str) -> Option<&'static OnFailValue> {
    ON_FAIL_VALUES.iter().find(|value| {
        let also = value.also.unwrap_or(value.name);
        text.eq_ignore_ascii_case(value.name) || text.eq_ignore_ascii_case(also)
    })
}

/// Returns the default port of remote nodes and bundle containers.
pub fn control_port() -> u16 {
    CONTROL_PORT
}

/// Returns the directories and files that Pacemaker itself puts into the container of a bundle.
pub fn reserved_dirs() -> &'static [&'static str] {
    RESERVED_DIRS
}

/// Returns the parameters of `ocf:pacemaker:remote` that specify the host, in order of precedence.
pub(crate) fn remote_addresses() -> &'static [&'static str] {
    REMOTE_ADDRESSES
}

/// Returns the name of the `ocf:pacemaker:remote` parameter that specifies the port.
pub(crate) fn remote_port() -> &'static str {
    REMOTE_PORT
}
