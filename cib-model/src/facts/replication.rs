//! The attributes and constraints that agents write about their replication, from `facts/replication.toml`.

/// An attribute that shows whether a replica can take over.
pub(crate) struct ReplicationState {
    pub(super) agents: &'static [&'static str],
    /// The name, with the placeholders `{id}`, `{sid}` and `{site}`.
    pub(crate) attribute: &'static str,
    pub(crate) broken: &'static [&'static str],
    /// A parameter with which the agent uses other values.
    pub(crate) unless: Option<&'static str>,
}

/// Returns the attributes that an agent of this type writes.
pub(crate) fn states(agent: &str) -> impl Iterator<Item = &'static ReplicationState> {
    super::REPLICATION_STATES
        .iter()
        .filter(move |state| state.agents.contains(&agent))
}

/// Returns whether DRBD has created the constraint with this id, to keep outdated data from being promoted.
pub fn is_drbd_constraint(id: &str) -> bool {
    id.starts_with(super::DRBD_CONSTRAINT_PREFIX)
}

/// Returns the default of the parameter `adjust_master_score` of DRBD's agent.
pub(crate) fn default_drbd_scores() -> &'static str {
    super::DRBD_SCORES
}
