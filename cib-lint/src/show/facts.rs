//! The rows about the cluster as a whole: platform, nodes, quorum and fencing.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{NodeCondition, NodeKind};
use cib_model::resolved::Model;
use cib_model::value::{Boolean, DateTime, Scalar as _};

use crate::fencing::FencingReport;
use crate::linter::project::Project;
use crate::report::profile_hint::profile_hint;
use crate::text::phrases::{count, short_comma_list};

pub(super) fn of(project: &Project<'_>) -> (String, Vec<(&'static str, String)>) {
    let cluster = project.cluster;
    let model = Model::new(cluster, &|_| true);
    let option = |name| {
        model
            .options
            .get(name)
            .first()
            .filter(|it| it.is_known)
            .map(|it| &*it.text)
    };
    let title = option("cluster-name").map_or_else(
        || project.source.name().to_owned(),
        |name| format!("Cluster {name}"),
    );
    let release = cluster
        .surely_runs(cluster.version)
        .then(|| format!("Pacemaker {}", cluster.version));
    let platform = cluster
        .platform()
        .map(|it| it.title.to_owned())
        .into_iter()
        .chain(release);
    let agents: BTreeSet<_> = cluster
        .fence_devices()
        .iter()
        .map(|device| device.agent().to_owned())
        .collect();
    let devices = format!(
        "{} ({})",
        count(cluster.fence_devices().len(), "device"),
        short_comma_list(&Vec::from_iter(agents), 3)
    );
    let mut fencing = Vec::from_iter(
        FencingReport::of_project_for_display(project).map(|report| report.summary()),
    );
    fencing.extend((!cluster.fence_devices().is_empty()).then_some(devices));
    fencing.extend(
        (cluster.fencing_enabled() == Some(false)).then(|| "fencing is disabled".to_owned()),
    );
    let mut quorum = votes(project);
    quorum.extend(option("no-quorum-policy").map(|policy| format!("no-quorum-policy={policy}")));
    let defaults = ["resource-stickiness", "migration-threshold"]
        .iter()
        .filter_map(|name| {
            Some(format!(
                "{name}={}",
                model.resource_defaults.get(name).first()?.text
            ))
        });

    let mut notes = Vec::new();
    for (applies, note) in [
        (
            cluster.switched_on("maintenance-mode").is_some(),
            "MAINTENANCE MODE: nothing is recovered",
        ),
        (
            cluster.switched_on("stop-all-resources").is_some(),
            "all resources are stopped by `stop-all-resources`",
        ),
        (
            cluster.switched_off("symmetric-cluster").is_some(),
            "resources run only where a constraint allows it",
        ),
        (
            !cluster.knows_resources() || !cluster.knows_constraints(),
            "this may be only a part of the configuration",
        ),
    ] {
        notes.extend(applies.then(|| note.to_owned()));
    }

    if project.config.profiles.is_empty() && !project.config.lacks_options {
        notes.extend(profile_hint(cluster));
    }
    let rows = [
        ("platform", platform.collect()),
        ("nodes", nodes(project)),
        ("capacity", capacities(cluster)),
        ("quorum", quorum),
        ("fencing", fencing),
        ("defaults", defaults.collect()),
        ("note", notes),
    ];
    (
        title,
        rows.into_iter()
            .filter(|(_, parts)| !parts.is_empty())
            .map(|(label, parts)| (label, parts.join("; ")))
            .collect(),
    )
}

fn nodes(project: &Project<'_>) -> Vec<String> {
    let cluster = project.cluster;
    let has_status = !cluster.node_statuses().is_empty();
    let active = cluster.active_instances(
        project
            .config
            .now
            .unwrap_or(DateTime::from_epoch_seconds(0)),
    );
    let conditions = cluster.node_conditions(&active);

    let mut parts = Vec::new();
    for (kind, label) in [
        (NodeKind::Member, ""),
        (NodeKind::Remote, "remote: "),
        (NodeKind::Guest, "guests: "),
    ] {
        let mut unusual = Vec::new();
        let mut usual = Vec::new();
        for (node, condition) in conditions.iter().filter(|(node, _)| node.kind == kind) {
            let is_on = |name: &&str| {
                cluster
                    .recorded_attribute(node, name)
                    .is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
            };
            let state = match condition {
                NodeCondition::Offline | NodeCondition::Joining if has_status => Some("OFFLINE"),
                NodeCondition::Unclean(_) if has_status => Some("UNCLEAN"),
                _ => ["maintenance", "standby"].into_iter().find(is_on),
            };
            match state {
                Some(state) => unusual.push(format!("{} ({state})", node.name)),
                None => usual.push(node.name.to_string()),
            }
        }

        unusual.append(&mut usual);
        if !unusual.is_empty() {
            parts.push(format!(
                "{label}{}",
                short_comma_list(&unusual, if kind == NodeKind::Member { 8 } else { 2 })
            ));
        }
    }
    parts
}

/// Formats a capacity or a demand, such as `cpu=2 memory=16`. `None` if it is empty, or does not affect the placement.
pub(super) fn utilization(cluster: &Cluster<'_>, amounts: &[Setting<'_>]) -> Option<String> {
    if amounts.is_empty() || cluster.counts_utilization() == Some(false) {
        return None;
    }
    let pairs = amounts
        .iter()
        .map(|amount| format!("{}={}", amount.name, amount.value.as_str()));
    Some(pairs.collect::<Vec<_>>().join(" "))
}

fn capacities(cluster: &Cluster<'_>) -> Vec<String> {
    let mut nodes = BTreeMap::<_, Vec<_>>::new();
    for node in cluster.nodes().unwrap_or_default() {
        if let Some(capacity) = utilization(cluster, &cluster.capacities(node)) {
            nodes
                .entry(capacity)
                .or_default()
                .push(node.name.to_string());
        }
    }
    let parts = nodes.iter();
    parts
        .map(|(capacity, nodes)| format!("{capacity} on {}", short_comma_list(nodes, 8)))
        .collect()
}

fn votes(project: &Project<'_>) -> Vec<String> {
    let is_lost = project
        .cluster
        .cib
        .have_quorum
        .as_ref()
        .is_some_and(|it| it.get() == Ok(false));
    let mut parts = Vec::from_iter(
        (is_lost && !project.cluster.node_statuses().is_empty()).then(|| "LOST".to_owned()),
    );
    if let Some(conf) = project.companions.corosync.first() {
        parts.extend(
            conf.node_votes()
                .map(|votes| format!("node votes: {votes}")),
        );
        parts.extend(conf.quorum_device().map(|_| "a quorum device".to_owned()));
        let switches = [
            "two_node",
            "wait_for_all",
            "auto_tie_breaker",
            "last_man_standing",
        ]
        .into_iter();
        parts.extend(
            switches
                .filter(|name| conf.is_on(&format!("quorum.{name}")))
                .map(str::to_owned),
        );
    }
    parts
}
