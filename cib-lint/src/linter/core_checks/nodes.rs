//! Summarizes the verdicts on all nodes for the core checks.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::FencingVerdict;
use cib_model::input::Companions;

use crate::linter::Diagnostics;
use crate::linter::diagnostic::Diagnostic;
use crate::linter::verdict::{Faults, Fenceability, NodeVerdict};

/// The number of device checks for each node, device and level. A device without a host list is checked for every node, so
/// only this limit keeps the work linear.
const CHECKS_PER_OBJECT: usize = 32;

/// The names of the nodes that keep the check of fencing from passing.
#[derive(Default)]
pub(in crate::linter) struct NodeSummary {
    pub(super) broken: BTreeSet<String>,
    /// The broken nodes that only they themselves could fence.
    pub(super) alone: BTreeSet<String>,
    pub(super) disputed: BTreeSet<String>,
    /// The rules that dispute these nodes.
    pub(super) disputing_rules: BTreeSet<&'static str>,
    pub(in crate::linter) unknown: BTreeSet<String>,
    /// Whether a node can be fenced only if its disk or cloud agent knows it.
    pub(super) has_condition: bool,
    /// Whether nodes were left out because of [`CHECKS_PER_OBJECT`].
    pub(super) is_partial: bool,
}

impl NodeSummary {
    /// Judges each listed node, and records in the findings if they break none.
    pub(in crate::linter) fn new(
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
        found: &mut [Diagnostics],
    ) -> Self {
        let mut summary = Self::default();
        let Some(nodes) = cluster.nodes() else {
            return summary;
        };

        let mut faults = Faults::new(cluster);
        for Diagnostic { finding, record } in found.iter().flatten() {
            faults.add(record.rule, finding, record.meaning);
        }

        let objects =
            nodes.len() + cluster.fence_devices().len() + cluster.cib.fencing_levels().count();
        let mut checks = 0;
        for node in nodes {
            if checks > objects * CHECKS_PER_OBJECT {
                summary.is_partial = true;
                break;
            }

            let fencing = cluster.fencing_with(node, companions);
            checks += fencing
                .steps
                .iter()
                .map(|step| step.devices.len())
                .sum::<usize>();
            summary.has_condition |= cluster.fencing_condition(&fencing).is_some();
            summary.add(faults.verdict(&fencing));
        }

        if summary.broken.is_empty() && !summary.is_partial && cluster.knows_fence_devices() {
            for Diagnostic { record, .. } in found.iter_mut().flatten() {
                record.breaks_no_node = true;
            }
        }
        summary
    }

    fn add(&mut self, node: NodeVerdict) {
        let names = match node.verdict {
            Fenceability::Fenceable | Fenceability::Unused => return,
            Fenceability::Broken => &mut self.broken,
            Fenceability::Unknown => &mut self.unknown,
            Fenceability::Disputed => {
                self.disputing_rules.extend(node.rules);
                &mut self.disputed
            }
        };

        if node.model == FencingVerdict::OnlyByItself {
            self.alone.insert(node.node.clone());
        }
        names.insert(node.node);
    }
}
