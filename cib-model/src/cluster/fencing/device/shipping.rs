//! Checks whether the distribution of a cluster ships the agent of a fence device.

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::cluster::platform::{enterprise_linux_release, is_sles_16};
use crate::facts::{self, Platform};

/// The evidence that a distribution does not ship an agent.
#[derive(Debug, Clone, Copy)]
pub struct MissingAgent<'c> {
    /// The name of the distribution.
    pub distribution: &'static str,
    /// The option `dc-version`, which shows the distribution.
    pub build: Setting<'c>,
    /// Whether Pacemaker could not run the agent even if it were installed by hand.
    pub is_fatal: bool,
}

/// Returns the evidence that the distribution in `dc-version` lacks the agent of a device.
pub fn missing_agent<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Option<MissingAgent<'c>> {
    if device.resource.is_of_cluster_glue() {
        return missing_cluster_glue(cluster);
    }
    // Pacemaker's test suite installs its own `fence_dummy`.
    if device.known.is_some_and(|agent| agent.testing) {
        return None;
    }
    let build = cluster.option("dc-version")?;
    let platform = distribution(build.value.as_str())?.1?;
    let agent = facts::former_agent(&format!("stonith:{}", device.agent()))?;
    agent.is_gone_from(platform).then_some(MissingAgent {
        distribution: platform.title,
        build,
        is_fatal: false,
    })
}

/// Returns the evidence that the distribution in `dc-version` lacks cluster-glue.
pub fn missing_cluster_glue<'c>(cluster: &Cluster<'c>) -> Option<MissingAgent<'c>> {
    let build = cluster.option("dc-version")?;
    let (distribution, platform) = distribution(build.value.as_str())?;
    // For releases before 8, third parties built Pacemaker with cluster-glue.
    let is_fatal = platform.is_some_and(|platform| !platform.runs_cluster_glue);
    Some(MissingAgent {
        distribution,
        build,
        is_fatal,
    })
}

/// Returns the name and the facts of the distribution that made a build, if it ships only some of the agents.
fn distribution(build: &str) -> Option<(&'static str, Option<&'static Platform>)> {
    match enterprise_linux_release(build) {
        Some(release) => Some((
            "Enterprise Linux",
            facts::platform(&format!("el-{release}")),
        )),
        None if is_sles_16(build) => Some(("SLES 16", facts::platform("sles-16"))),
        None => None,
    }
}
