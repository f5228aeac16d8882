//! The one verdict on the fencing of each node, which all reports read.
//!
//! | module | step |
//! |---|---|
//! | `findings` | runs the rules about fencing, for the reports other than the lint |
//! | `scopes` | finds the devices, levels and nodes that a finding is about |
//! | `faults` | follows the fencer through the levels of a node, with these findings |

mod faults;
mod findings;
mod scopes;

use cib_model::cluster::{FencingVerdict, NodeFencing, NodeKind};
use cib_model::text::{quote_value, truncated_list};
use serde::Serialize;

pub(super) use faults::Faults;
pub(crate) use findings::FencingFindings;

/// The maximum number of rules that a sentence names.
const MAX_RULES: usize = 2;

/// Whether the cluster can fence a node after it has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Fenceability {
    /// A device, a level or the watchdog stops the node, and no finding says otherwise.
    Fenceable,
    /// The files have too little information, as for a device without a host list.
    Unknown,
    /// A warning says that the fencing may not work, depending on what the files do not show.
    Disputed,
    /// The node cannot be fenced, or would count as fenced while it still runs.
    Broken,
    /// The node is listed as a remote node, but no resource connects to it. It never needs fencing.
    Unused,
}

/// The verdict on the fencing of one node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct NodeVerdict {
    /// The name of the node.
    pub node: String,
    /// Whether the node can be fenced.
    pub verdict: Fenceability,
    /// The ids of the rules whose findings break or dispute the fencing. Empty if only a probe has failed.
    pub rules: Vec<&'static str>,
    /// The answer of the model, which knows neither findings nor a probe.
    #[serde(skip)]
    pub(crate) model: FencingVerdict,
}

impl NodeVerdict {
    /// Returns the verdict of a node about which there is no finding.
    fn of_model(fencing: &NodeFencing<'_, '_>) -> Self {
        let verdict = match fencing.verdict.can_be_fenced() {
            _ if fencing.node.kind == NodeKind::Leftover => Fenceability::Unused,
            Some(true) => Fenceability::Fenceable,
            Some(false) => Fenceability::Broken,
            None => Fenceability::Unknown,
        };
        Self {
            node: fencing.node.name.to_string(),
            verdict,
            rules: Vec::new(),
            model: fencing.verdict,
        }
    }

    /// Returns whether the node is broken although Pacemaker has a way to fence it.
    pub(crate) fn has_hidden_fault(&self) -> bool {
        self.verdict == Fenceability::Broken && self.model.can_be_fenced() != Some(false)
    }
}

/// Lists the first few of these rules, each once.
pub(crate) fn list_rules<'r>(rules: impl IntoIterator<Item = &'r &'static str>) -> String {
    let mut seen = std::collections::BTreeSet::new();
    let distinct: Vec<_> = rules
        .into_iter()
        .filter(|rule| seen.insert(**rule))
        .collect();
    truncated_list(
        distinct.into_iter().map(|rule| quote_value(rule)),
        MAX_RULES,
    )
}
