//! The hint at the profile that fits a cluster.

use cib_model::Cluster;

/// Returns the hint at the profile that fits a SAP cluster.
pub(crate) fn profile_hint(cluster: &Cluster<'_>) -> Option<String> {
    let uses = |start: &str| {
        cluster.cib.primitives().any(|it| {
            it.kind
                .as_ref()
                .is_some_and(|agent| agent.as_str().starts_with(start))
        })
    };
    let first = |pairs: &[(&str, &'static str)]| {
        pairs
            .iter()
            .find(|(agent, _)| uses(agent))
            .map(|(_, profile)| *profile)
    };
    // Only ENSA1 makes the central services follow their replication.
    let ascs = || {
        if cluster
            .cib
            .locations()
            .any(|it| it.to_xml("location").contains("runs_ers_"))
        {
            "sap-ascs-ensa1"
        } else {
            "sap-ascs"
        }
    };
    let workload = first(&[("SAPHana", "sap-hana")]).or_else(|| uses("SAPInstance").then(ascs))?;
    let cloud = first(&[
        ("azure-", ",azure"),
        ("aws", ",aws"),
        ("gcp-", ",gcp"),
        ("fence_gce", ",gcp"),
    ])
    .unwrap_or_default();
    Some(format!(
        "to check the recommendations of vendors too: `cib-lint --profile {workload}{cloud} FILE`"
    ))
}
