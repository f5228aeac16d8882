//! Decides whether `fence_sbd` finds its disks without the parameter `devices`, as newer agents do.

use super::ResolvedPrimitive;
use crate::cluster::Cluster;
use crate::facts::Platform;
use crate::value::Version;

/// The first release of Pacemaker that a distribution may combine with an agent that reads `SBD_DEVICE`.
const MAY_READ_VARIABLE_SINCE: Version = Version::new(2, 1, 10);

/// Returns whether a primitive is a `fence_sbd` device that fails for lack of `devices`. `None` if that depends on an
/// unknown release of the agent.
pub fn lacks_sbd_devices(cluster: &Cluster<'_>, of: &ResolvedPrimitive<'_>) -> Option<bool> {
    // The metadata of an installed agent decides by itself.
    if !of.is_agent("stonith", None, "fence_sbd")
        || of.has_own_metadata
        || of
            .parameters()
            .iter()
            .any(|setting| setting.name == "devices")
        || cluster.hides_parameters(of)
    {
        return Some(false);
    }

    let by_platform = cluster.platform().and_then(Platform::sbd_needs_devices);
    let is_old = cluster
        .known_version
        .is_some_and(|version| version < MAY_READ_VARIABLE_SINCE);
    by_platform.or(is_old.then_some(true))
}
