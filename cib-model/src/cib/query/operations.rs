//! What the attributes of an operation mean.

use crate::cib::{Attr, Operation};
use crate::value::{Boolean, Duration, Role, Scalar as _};

impl Operation<'_> {
    /// Returns whether this is an enabled recurring monitor for a running resource, not for the `Stopped` role.
    pub fn is_recurring_monitor(&self) -> bool {
        self.action() == "monitor"
            && self.period() > Duration::ZERO
            && !self.is_off()
            && self.non_default_role() != Some(Role::Stopped)
    }

    /// Returns the operation's role, or `None` for the default role, including `Started` and `Unpromoted`.
    fn non_default_role(&self) -> Option<Role> {
        let role = self.for_role()?;
        (!matches!(role, Role::Started | Role::Unpromoted)).then_some(role)
    }

    /// Returns whether both operations have the same name and role, so that one overrides the other in a template
    /// (`lib/pengine/complex.c`; tested with `crm_simulate`).
    pub(crate) fn has_same_name_and_role(&self, other: &Self) -> bool {
        self.name == other.name && self.non_default_role() == other.non_default_role()
    }

    /// Returns the operation's id, or an empty string if it has none.
    pub fn id(&self) -> &str {
        self.id.as_ref().map_or("", Attr::as_str)
    }

    /// Returns the action name, such as `monitor`, or an empty string if it is missing.
    pub fn action(&self) -> &str {
        self.name.as_ref().map_or("", Attr::as_str)
    }

    /// Returns the operation's interval. As in Pacemaker, a missing or invalid interval is zero, and the operation does
    /// not recur.
    pub fn period(&self) -> Duration {
        let interval = self.interval.as_ref();
        let interval = interval.and_then(|interval| interval.get().ok());
        interval.unwrap_or(Duration::ZERO)
    }

    /// Returns whether the operation's `enabled` attribute is false. A meta-attribute of that name has no effect
    /// (tested with `crm_simulate`).
    pub fn is_off(&self) -> bool {
        let enabled = self.enabled.as_ref();
        enabled.is_some_and(|enabled| Boolean::read(enabled.as_str()) == Ok(false))
    }

    /// Returns the operation's `role` if it is set and valid.
    pub fn for_role(&self) -> Option<Role> {
        self.role.as_ref()?.get().ok()
    }
}
