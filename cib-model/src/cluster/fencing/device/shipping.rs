//! Checks whether a distribution ships the agents of a cluster.

use std::collections::BTreeSet;

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::cluster::platform::enterprise_linux_release;
use crate::cluster::status::history::has_run_agent;
use crate::facts::agent::catalogue::newest_package_of_agent;
use crate::facts::{self, Platform};

/// The evidence that a distribution does not ship an agent.
#[derive(Debug, Clone, Copy)]
pub struct MissingAgent<'c> {
    /// The name of the distribution.
    pub distribution: &'static str,
    /// The option `dc-version`, if that shows the distribution.
    pub build: Option<Setting<'c>>,
    /// Whether Pacemaker could not run the agent even if it were installed by hand.
    pub is_fatal: bool,
}

/// Returns the evidence that the distribution lacks the agent of a device.
pub fn missing_agent<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Option<MissingAgent<'c>> {
    missing_by_tables(cluster, device).filter(|_| !has_run_agent(cluster, &device.resource))
}

fn missing_by_tables<'c>(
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

    let platform = cluster.platform()?;
    let build = evidence(cluster);
    let agent = facts::former_agent(&format!("stonith:{}", device.agent()))?;
    agent.is_gone_from(platform).then_some(MissingAgent {
        distribution: platform.title,
        build,
        is_fatal: false,
    })
}

/// Returns the evidence that the distribution lacks cluster-glue.
pub fn missing_cluster_glue<'c>(cluster: &Cluster<'c>) -> Option<MissingAgent<'c>> {
    let build = evidence(cluster);
    let (distribution, is_fatal) = if let Some(platform) = cluster.platform() {
        (
            (!platform.runs_cluster_glue).then_some(platform.title)?,
            true,
        )
    } else {
        // For releases before 8, third parties built Pacemaker with cluster-glue.
        enterprise_linux_release(build?.value.as_str())?;
        ("Enterprise Linux", false)
    };
    Some(MissingAgent {
        distribution,
        build,
        is_fatal,
    })
}

/// Returns the agents of a cluster of which it is not known whether a platform ships them. The lists of missing agents
/// cover resource-agents, the fence agents and Pacemaker.
pub fn unlisted_agents(cluster: &Cluster<'_>, platform: &Platform) -> BTreeSet<String> {
    let has_list = facts::former_agents()
        .iter()
        .any(|agent| agent.is_gone_from(platform));

    let mut names = BTreeSet::new();
    for primitive in cluster.primitives() {
        if primitive.agent().is_some()
            && matches!(primitive.class(), "ocf" | "stonith")
            && (platform.runs_cluster_glue || !primitive.is_of_cluster_glue())
        {
            names.insert(primitive.agent_name());
        }
    }

    names.retain(|name| {
        let is_covered = match newest_package_of_agent(name) {
            Some(package) => has_list || package.starts_with("pacemaker"),
            None => has_list && facts::packages_of_agent(name).any(|it| it.starts_with("fence-")),
        };
        !is_covered && !facts::former_agent(name).is_some_and(|agent| agent.is_gone_from(platform))
    });
    names
}

fn evidence<'c>(cluster: &Cluster<'c>) -> Option<Setting<'c>> {
    cluster
        .option("dc-version")
        .filter(|_| cluster.node_files.platform.is_none())
}
