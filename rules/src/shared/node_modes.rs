//! Finds the nodes that are in standby or in maintenance mode.

use cib_model::cib::Setting;
use cib_model::value::{Boolean, Scalar as _};
use foldhash::{HashSet, HashSetExt as _};

use crate::context::Context;
use crate::finding::{Finding, Subject};
use crate::fix::Safety;

/// The lifetime of a node attribute.
#[derive(Clone, Copy)]
pub(crate) enum Lifetime {
    /// Set in the configuration section.
    Permanent,
    /// Set in the status section, until the node restarts.
    Transient,
}

/// Reports each node whose boolean `attribute` is unconditionally true. `message` gets the name of the node.
pub(crate) fn report_nodes_with_attribute(
    cx: &mut Context<'_>,
    attribute: &'static str,
    help: &str,
    message: impl Fn(&str, Lifetime) -> String,
) {
    let found = |name: &str, setting: &Setting<'_>, lifetime| {
        Finding::new(
            Subject::new("node", name),
            setting.value.span(),
            message(name, lifetime),
        )
        .help(help)
    };

    let cluster = cx.cluster;
    let mut reported = HashSet::new();
    for node in cluster.known_nodes() {
        if let Some(setting) = cluster
            .node_attribute(node, attribute)
            .filter(is_unconditionally_true)
        {
            reported.insert(node.name.to_ascii_lowercase());
            let finding = found(&node.name, &setting, Lifetime::Permanent);
            cx.report(finding.fix_by_removing(cluster, setting.pair, Safety::Manual));
        }
    }

    for status in cluster.node_statuses() {
        if let Some(setting) = cluster
            .transient_attribute(&status, attribute)
            .filter(is_unconditionally_true)
            && !reported.contains(&status.name.to_ascii_lowercase())
        {
            cx.report(found(status.name, &setting, Lifetime::Transient));
        }
    }
}

fn is_unconditionally_true(setting: &Setting<'_>) -> bool {
    Boolean::read(setting.value.as_str()) == Ok(true) && !setting.conditional
}
