//! The systemd units that start the same software as an agent.

use crate::facts::AGENT_UNITS;

/// Returns the services that start the software which an agent manages, without `.service`: `drbd` for `ocf:linbit:drbd`.
pub(crate) fn units_of_agent(agent: &str) -> &'static [&'static str] {
    AGENT_UNITS
        .iter()
        .find(|it| it.0 == agent)
        .map_or(&[], |it| it.1)
}
