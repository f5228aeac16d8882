//! The parameters of fence devices that have a special role, and the releases that read them.

use super::{EXCLUSIVE_PLUG_NAMES, FENCE_PARAMETERS_SINCE, HYPERVISOR_PARAMETERS, NODE_PARAMETERS};
use crate::value::Version;

/// The parameters with which a fence agent names the host that runs its target.
#[derive(Debug)]
pub(crate) struct HypervisorParameters {
    pub(super) agent: &'static str,
    /// The names, in order of precedence.
    pub(crate) names: &'static [&'static str],
    /// The parameters with which the agent finds the host itself.
    pub(crate) searches: &'static [&'static str],
}

/// Returns the parameters with which an agent names the hypervisor of its target.
pub(crate) fn hypervisor_parameters(agent: &str) -> Option<&'static HypervisorParameters> {
    HYPERVISOR_PARAMETERS.iter().find(|row| row.agent == agent)
}

/// Returns the parameter from which an agent reads the name of its target, if it reads neither `plug` nor `port`.
pub fn node_parameter(agent: &str) -> Option<&'static str> {
    let (_, parameter) = NODE_PARAMETERS.iter().find(|(name, _)| *name == agent)?;
    Some(parameter)
}

/// Returns the names under which an agent reads its plug, if it exits when it receives two of them.
pub(crate) fn exclusive_plug_names(agent: &str) -> Option<&'static [&'static str]> {
    let (_, names) = EXCLUSIVE_PLUG_NAMES
        .iter()
        .find(|(name, _)| *name == agent)?;
    Some(names)
}

/// Returns the names under which a `fence_*` agent reads its plug, in the order in which it usually receives them.
pub fn plug_names(agent: &str) -> &'static [&'static str] {
    exclusive_plug_names(agent).unwrap_or(&["port", "plug"])
}

/// Returns the first release that reads a `pcmk_` parameter, if `release` is too old for it.
pub fn later_release_of_fence_parameter(name: &str, release: Version) -> Option<Version> {
    let (_, since) = FENCE_PARAMETERS_SINCE
        .iter()
        .find(|(known, _)| *known == name)?;
    (release < *since).then_some(*since)
}
