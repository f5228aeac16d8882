//! The forms of plugs and settings that fence agents need. `facts/fence_values.toml` describes the fields.

use std::sync::OnceLock;

use regex_lite::Regex;

use super::{MACHINE_LIST_AGENTS, MISTAKEN_NAMES, PLUG_CHECKS, SETTING_CHECKS};
use crate::value::{Version, placeholder};

/// The plugs to which a check applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PlugOrigin {
    Any,
    /// The agent receives the plug in its parameter `key`.
    Key,
    /// The plug is the name of the node.
    NodeName,
}

/// A condition on a plug, or on the value of a parameter.
#[derive(Debug)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is an independent key of the table"
)]
pub struct ValueCheck {
    pub(super) agents: &'static [&'static str],
    pub(crate) names: &'static [&'static str],
    pub(super) pattern: &'static str,
    pub(super) regex: OnceLock<Option<Regex>>,
    pub(super) must_match: bool,
    pub(super) has_repair: bool,
    pub(crate) unless: &'static [&'static str],
    /// Whether the agent works with a rejected value, but can report success too early.
    pub(crate) is_early: bool,
    pub(crate) origin: PlugOrigin,
    /// The first Pacemaker release that ships with agents to which the check does not apply.
    pub(crate) before: Option<Version>,
    /// Whether fencing is certain to fail with a rejected value.
    pub is_certain: bool,
    /// The description of the mistake.
    pub problem: &'static str,
    /// The advice. For a plug, it describes the right value.
    pub help: &'static str,
}

impl ValueCheck {
    fn regex(&self) -> Option<&Regex> {
        self.regex
            .get_or_init(|| Regex::new(self.pattern).ok())
            .as_ref()
    }

    /// Returns whether the value is a mistake. A placeholder can stand for any value, and is never rejected.
    pub(crate) fn rejects(&self, value: &str) -> bool {
        // fencing.py removes the quotation marks around a value.
        let value = value.trim().trim_matches('"');
        let is_wrong = |regex: &Regex| regex.is_match(value) != self.must_match;
        self.regex().is_some_and(is_wrong) && !placeholder::is_unknown(value)
    }

    /// Returns the right value, if it is a part of the rejected one.
    pub(crate) fn repair<'v>(&self, value: &'v str) -> Option<&'v str> {
        if !self.has_repair {
            return None;
        }
        Some(self.regex()?.captures(value)?.get(1)?.as_str())
    }
}

/// Returns the checks of the plugs that an agent receives.
pub(crate) fn plug_checks(agent: &str) -> impl Iterator<Item = &'static ValueCheck> {
    PLUG_CHECKS
        .iter()
        .filter(move |check| check.agents.contains(&agent))
}

/// Returns the checks of an agent's parameters.
pub(crate) fn setting_checks(agent: &str) -> impl Iterator<Item = &'static ValueCheck> {
    SETTING_CHECKS
        .iter()
        .filter(move |check| check.agents.contains(&agent))
}

/// Returns whether the agent's own host list has the form `node1=machine1;node2=machine2`.
pub fn has_machine_list(agent: &str) -> bool {
    MACHINE_LIST_AGENTS.contains(&agent)
}

/// Returns whether people write `name` when they mean `agent`, as `fence_proxmox` for `fence_pve`.
pub(super) fn is_mistaken_name(name: &str, agent: &str) -> bool {
    MISTAKEN_NAMES.contains(&(name, agent))
}

#[cfg(test)]
mod tests {
    use super::{PLUG_CHECKS, SETTING_CHECKS};
    use crate::facts;

    #[test]
    fn checks_have_valid_patterns_agents_and_parameters() {
        for check in PLUG_CHECKS.iter().chain(&SETTING_CHECKS) {
            assert!(
                check.regex().is_some() && !check.pattern.contains('<'),
                "{check:?}"
            );

            for name in check.agents {
                assert!(facts::fence_agent(name).is_some(), "{name}");
                let Some(agent) = facts::agent(&format!("stonith:{name}")) else {
                    continue;
                };

                for names in [check.names, check.unless] {
                    let has_one = names.iter().any(|name| {
                        name.starts_with("pcmk_") || agent.parameter_for(name).is_some()
                    });
                    let is_glue = !name.starts_with("fence_");
                    assert!(has_one || names.is_empty() || is_glue, "{name}: {names:?}");
                }
            }
        }
    }
}
