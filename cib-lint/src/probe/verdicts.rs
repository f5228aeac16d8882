//! Combines the result of a probe with the verdicts from the configuration.

use cib_model::Cluster;
use cib_model::cluster::FencingVerdict;
use cib_model::text::quote_value;
use cib_rules::internal::retry_advice;
use foldhash::HashMap;

use super::report::{Outcome, ProbeReport};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict, describe_rules};

/// Gives each node the same answer in both. An answer of a device refutes no finding: a wrong machine is on too.
pub(super) fn reconcile(
    cluster: &Cluster<'_>,
    report: &mut ProbeReport,
    verdicts: &mut [NodeVerdict],
) {
    let mut by_name: HashMap<_, _> = verdicts
        .iter_mut()
        .map(|node| (node.node.clone(), node))
        .collect();

    for probed in &mut report.nodes {
        let Some(node) = by_name.get_mut(&probed.name) else {
            continue;
        };

        if probed.result == Outcome::Failed && node.verdict != Fenceability::Broken {
            node.verdict = Fenceability::Broken;
            node.rules.clear();
        }

        // Of this node, the probe checks only the domain. Devices are probed before fencing is enabled, too.
        if probed.result != Outcome::Passed
            || probed.name == report.from
            || node.model == FencingVerdict::Disabled
        {
            continue;
        }

        node.has_passed_probe = true;
        let (result, problem) = match node.verdict {
            // The devices are what the probe tests, but only a new fencing changes these two verdicts.
            Fenceability::Disputed if node.has_failed_earlier => continue,
            Fenceability::Broken if node.needs_retry() => {
                report.notes.push(retry_note(cluster, &probed.name));
                continue;
            }
            // ACLs may hide another device, or an option.
            Fenceability::Unknown if cluster.is_filtered() => continue,
            Fenceability::Broken => (Outcome::Failed, "is broken"),
            Fenceability::Disputed => (Outcome::NotChecked, "may not work"),
            _ => {
                node.verdict = Fenceability::Fenceable;
                continue;
            }
        };
        probed.result = result;
        report.notes.push(format!(
            "the devices for {} answer, but its fencing {problem}: {}",
            quote_value(&probed.name),
            describe_rules(&node.rules)
        ));
    }
}

/// Returns the next steps for a node whose devices pass the probe, and that still waits after a failed attempt.
pub(crate) fn retry_note(cluster: &Cluster<'_>, node: &str) -> String {
    let mut text = format!(
        "the devices for {} answer now, but it is not fenced yet: {}",
        quote_value(node),
        retry_advice(cluster, node)
    );
    cluster.secrets().hide_in_message(&mut text);
    text
}
