//! Summarizes the verdicts on all nodes for the core checks.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::{FencingVerdict, TargetCondition};
use cib_model::input::Companions;
use cib_model::internal::depends_on_itself;
use cib_rules::finding::Finding;
use cib_rules::internal::Classification;

use crate::linter::Config;
use crate::linter::cluster_findings::ClusterFindings;
use crate::linter::core_checks::verdict::{Fenceability, Judge, NodeVerdict};
use crate::linter::diagnostic::Diagnostic;
use crate::report::core_outcome::CoreOutcome;
use crate::report::core_reason::Concerned;

/// The number of device checks for each node, device and level. A device without a host list is checked for every node, so
/// only this limit keeps the work linear.
const CHECKS_PER_OBJECT: usize = 32;

/// The nodes of a cluster, by their verdict.
#[derive(Default)]
pub(in crate::linter) struct NodeSummary {
    pub(in crate::linter) verdicts: Vec<NodeVerdict>,
    /// The number of nodes that can be fenced.
    pub(super) fenceable: usize,
    /// The number of guest nodes among them.
    pub(super) guests: usize,
    /// The number of them that only their watchdog fences.
    pub(super) by_watchdog: usize,
    /// The nodes for which no device works.
    pub(super) broken: BTreeSet<String>,
    /// The nodes that only they themselves could fence.
    pub(super) alone: BTreeSet<String>,
    /// The nodes whose loss leaves the others without quorum.
    pub(super) essential: BTreeSet<String>,
    pub(super) disputed: BTreeSet<String>,
    /// The nodes that only an earlier failed attempt disputes.
    pub(super) failed_earlier: BTreeSet<String>,
    pub(in crate::linter) unknown: BTreeSet<String>,
    /// The reason why the first of these nodes is unknown.
    pub(in crate::linter) doubt: Option<CoreOutcome>,
    /// The conditions outside the files on which nodes can be fenced, each once.
    pub(super) conditions: Vec<TargetCondition>,
    /// Whether nodes were left out because of [`CHECKS_PER_OBJECT`].
    pub(super) is_partial: bool,
}

impl NodeSummary {
    /// Judges each node, and records in the findings what they do to the verdicts.
    pub(in crate::linter) fn new(
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
        config: &Config,
        found: &mut ClusterFindings,
    ) -> Self {
        for Diagnostic { finding, core, .. } in found.iter_mut() {
            if core.classification != Classification::NOT_CORE {
                core.concerned = Some(Box::new(concerned(cluster, finding)));
            }
        }

        let mut summary = Self::default();
        let Some(nodes) = cluster.fencing_nodes() else {
            return summary;
        };

        let mut judge = Judge::new(cluster, companions, config);
        for Diagnostic {
            rule,
            finding,
            core,
            ..
        } in found.iter_mut()
        {
            judge.add(rule, finding, core.classification);
        }

        let objects =
            nodes.len() + cluster.fence_devices().len() + cluster.cib.fencing_levels().count();
        let mut checks = 0;
        let mut verdicts = Vec::new();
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
            if let Some((_, condition)) = cluster.fencing_condition(&fencing)
                && !summary.conditions.contains(&condition)
            {
                summary.conditions.push(condition);
            }
            // A cluster that only names some nodes can have others.
            if cluster.nodes().is_some() && depends_on_itself(cluster, &fencing, companions) {
                summary.alone.insert(node.name.to_string());
            }
            verdicts.push(judge.verdict(&fencing));
        }

        let no_node_lacks_device = !summary.is_partial && judge.no_node_lacks_device(&verdicts);
        for Diagnostic {
            rule,
            finding,
            core,
            ..
        } in found.iter_mut()
        {
            core.no_node_lacks_device = no_node_lacks_device;
            if core.classification != Classification::NOT_CORE {
                core.node_harm = judge.harm_of(rule, finding, core.classification);
            }
        }
        for verdict in &verdicts {
            summary.add(verdict);
        }
        summary.verdicts = verdicts;

        // One note says that the nodes are not listed.
        if cluster.nodes().is_none() {
            summary.unknown.clear();
        }
        summary
    }

    fn add(&mut self, node: &NodeVerdict) {
        let names = match node.verdict {
            Fenceability::Unused => return,
            Fenceability::Fenceable => {
                self.fenceable += 1;
                self.guests += usize::from(node.model == FencingVerdict::WithItsHost);
                self.by_watchdog += usize::from(node.model == FencingVerdict::ByWatchdog);
                return;
            }
            Fenceability::Broken if node.is_decided_by_quorum => &mut self.essential,
            Fenceability::Broken => &mut self.broken,
            Fenceability::Unknown => {
                if self.doubt.is_none() {
                    self.doubt = node.doubt.as_deref().cloned();
                }
                &mut self.unknown
            }
            Fenceability::Disputed if node.has_failed_earlier => &mut self.failed_earlier,
            Fenceability::Disputed => &mut self.disputed,
        };
        names.insert(node.node.clone());
    }
}

/// Returns the nodes and fence devices among the objects of a finding.
fn concerned(cluster: &Cluster<'_>, finding: &Finding) -> Concerned {
    let mut concerned = Concerned::default();
    let affected = finding.affected.iter().map(|affected| &affected.object);
    for object in affected.chain([&finding.subject]) {
        if object.kind == "node" {
            concerned.nodes.insert(object.id.clone());
        } else if object.kind == "primitive" && cluster.fence_device(&object.id).is_some() {
            concerned.devices.insert(object.id.clone());
        }
    }
    concerned
}
