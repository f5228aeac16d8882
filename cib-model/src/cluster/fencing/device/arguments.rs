//! Determines what the fencer sends to the agent of a device.
//!
//! Sources: `make_args` in Pacemaker's `lib/fencing/st_actions.c`, and `stonith__default_host_arg` in `st_client.c`;
//! tested with the fencers of 2.0.5, 2.1.5, 3.0.0 and 3.0.3.

use crate::cluster::fencing::FenceDevice;
use crate::facts::Agent;
use crate::value::Version;

/// The first release that passes the target in `plug` if the agent has no `port`.
const KNOWS_PLUG_SINCE: Version = Version::new(2, 0, 5);
/// The last release that passes the target in `port` if the agent also has `plug`.
pub(crate) const PREFERS_PORT_UNTIL: Version = Version::new(3, 0, 0);
/// The first release that passes the target in `plug` if the agent also has `port`.
pub const PREFERS_PLUG_SINCE: Version = Version::new(3, 0, 1);

/// The value of a parameter that an agent receives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Argument {
    /// The name of the target.
    NodeName,
    /// The target's entry in `pcmk_host_map`, or else its name.
    MappedName,
    /// The value in the configuration.
    Configured,
}

/// Returns the parameters that the fencer of a release sends with an action on a target, apart from the action.
///
/// `configured` has the names of the device's parameters, and `host_argument` its `pcmk_host_argument`.
pub fn agent_arguments<'n>(
    agent: &str,
    metadata: Option<&Agent>,
    configured: &[&'n str],
    host_argument: Option<&'n str>,
    release: Version,
) -> Vec<(&'n str, Argument)> {
    let mut arguments = vec![("nodename", Argument::NodeName)];

    // The agents of cluster-glue run through `fence_legacy`, which gets only the name.
    let name = host_argument.unwrap_or_else(|| default_host_argument(metadata, release));
    if agent.starts_with("fence_") && !name.eq_ignore_ascii_case("none") {
        arguments.retain(|(other, _)| *other != name);
        arguments.push((name, Argument::MappedName));
    }

    // A configured value always wins, even `dynamic`, which is meant as a placeholder for the target.
    arguments.retain(|(name, _)| !configured.contains(name));
    let passed = configured.iter().filter(|name| is_passed_to_agent(name));
    arguments.extend(passed.map(|name| (*name, Argument::Configured)));
    arguments
}

fn default_host_argument(metadata: Option<&Agent>, release: Version) -> &'static str {
    let has = |name| metadata.is_some_and(|agent| agent.parameter(name).is_some());
    let since = if has("port") {
        PREFERS_PLUG_SINCE
    } else {
        KNOWS_PLUG_SINCE
    };

    if has("plug") && release >= since {
        "plug"
    } else {
        "port"
    }
}

/// Returns whether the fencer passes a parameter to the agent, instead of using or dropping it.
pub fn is_passed_to_agent(name: &str) -> bool {
    let is_dropped = ["action", "crm_feature_set"]
        .iter()
        .any(|dropped| name.eq_ignore_ascii_case(dropped));
    !(is_dropped
        || name.starts_with("pcmk_")
        || name.contains("CRM_meta")
        || matches!(name, "provides" | "stonith-timeout"))
}

/// Returns the [`agent_arguments`] of a device, or `None` if its `pcmk_host_argument` is unknown.
pub(super) fn device_arguments<'c>(
    device: &FenceDevice<'c>,
    release: Version,
) -> Option<Vec<(&'c str, Argument)>> {
    let argument = device.parameter("pcmk_host_argument");
    if argument.is_some_and(|argument| argument.conditional || argument.is_hidden()) {
        return None;
    }

    let settings = device.parameters().iter();
    let names: Vec<_> = settings.map(|setting| setting.name).collect();
    Some(agent_arguments(
        device.agent(),
        device.resource.known_agent(),
        &names,
        argument.map(|argument| argument.value.as_str()),
        release,
    ))
}
