//! The one verdict on the fencing of each node, which all reports read.
//!
//! | module | step |
//! |---|---|
//! | `findings` | runs the rules about fencing, for the reports other than the lint |
//! | `scopes` | finds the devices, levels and nodes that a finding is about |
//! | `faults` | follows the fencer through the levels of a node, with these findings |
//! | `doubt` | says why a verdict is unknown |
//! | `judge` | adds whether the other nodes have quorum, and gives the verdict |

mod doubt;
mod faults;
mod findings;
mod judge;
mod scopes;

use cib_model::Cluster;
use cib_model::cluster::{FencingVerdict, NodeFencing, NodeKind};
use cib_model::internal::RebootCommand;
use cib_model::secrets::Secrets;
use cib_rules::internal::{earlier_failure_advice, ids, retest_advice};
use serde::{Deserialize, Serialize};

pub(crate) use findings::FencingFindings;
pub(in crate::linter) use judge::{Judge, failed_starts};

use crate::report::core_outcome::CoreOutcome;
use crate::text::phrases::as_clause;

/// The maximum number of rules that a sentence describes.
const MAX_RULES: usize = 2;

/// Whether the cluster can fence a node after it has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Fenceability {
    /// The other nodes may fence, a device, a level or the watchdog stops the node, and no finding says otherwise.
    Fenceable,
    /// The files have too little information, as for a device without a host list.
    Unknown,
    /// A warning or an earlier failed attempt says that the fencing may not work, depending on what the files do not show.
    Disputed,
    /// No device works, the other nodes lose quorum with the node, or it would count as fenced while it still runs.
    Broken,
    /// The node is listed as a remote node, but no resource connects to it. It never needs fencing.
    Unused,
}

impl std::fmt::Display for Fenceability {
    /// Writes the name that it is serialized with.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        Serialize::serialize(self, f)
    }
}

/// The verdict on the fencing of one node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct NodeVerdict {
    /// The name of the node.
    pub node: String,
    /// Whether the node can be fenced.
    pub verdict: Fenceability,
    /// The ids of the rules whose findings break or dispute the fencing. Can be empty, as when only a probe has failed.
    pub rules: Vec<&'static str>,
    /// The answer of the model, which knows neither findings nor a probe.
    #[serde(skip)]
    pub(crate) model: FencingVerdict,
    /// Whether the verdict is `Broken` or `Disputed` only because of the votes.
    #[serde(skip)]
    pub(crate) is_decided_by_quorum: bool,
    /// Whether the verdict is `Disputed` only because an earlier attempt has failed.
    #[serde(skip)]
    pub(crate) has_failed_earlier: bool,
    /// Whether the devices have passed a probe from another node.
    #[serde(skip)]
    pub(crate) has_passed_probe: bool,
    /// The reason for the verdict `Unknown`.
    #[serde(skip)]
    pub(crate) doubt: Option<Box<CoreOutcome>>,
    /// The ids of the devices that can stop the node, or may do so, as far as the model knows.
    #[serde(skip)]
    pub(crate) devices: Vec<String>,
    /// The ids of the other devices that the fencer tries for the node.
    #[serde(skip)]
    pub(crate) other_devices: Vec<String>,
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
        let mut result = Self::new(fencing.node.name.to_string(), verdict);
        result.model = fencing.verdict;
        for device in fencing.steps.iter().flat_map(|step| &step.devices) {
            let may_stop = device.device.is_some()
                && device.is_usable() != Some(false)
                && !device.stops_nothing();
            if may_stop {
                result.devices.push(device.name.to_owned());
            } else {
                result.other_devices.push(device.name.to_owned());
            }
        }
        result
    }

    /// Creates a verdict without rules and devices.
    pub(crate) fn new(node: String, verdict: Fenceability) -> Self {
        Self {
            node,
            verdict,
            rules: Vec::new(),
            model: FencingVerdict::Undecided,
            is_decided_by_quorum: false,
            has_failed_earlier: false,
            has_passed_probe: false,
            doubt: None,
            devices: Vec::new(),
            other_devices: Vec::new(),
        }
    }

    /// Masks secrets that were entered as names by mistake.
    pub(crate) fn redact(&mut self, secrets: &Secrets<'_>) {
        let devices = self.devices.iter_mut().chain(&mut self.other_devices);
        for name in devices.chain([&mut self.node]) {
            secrets.hide_in_value(name);
        }
        if let Some(doubt) = &mut self.doubt {
            doubt.redact(secrets);
        }
    }

    /// Returns whether this is the name of the node, or the id of one of its devices.
    pub(crate) fn involves(&self, id: &str) -> bool {
        let mut devices = self.devices.iter().chain(&self.other_devices);
        self.node == id || devices.any(|device| device == id)
    }

    /// Returns the next steps after an attempt to fence the node has failed. A probe shows no power-off, so it saves only
    /// the first.
    pub(crate) fn advice_after_failure(&self, cluster: &Cluster<'_>) -> String {
        let reboot = RebootCommand::of(cluster);
        if self.has_passed_probe {
            format!(
                "its devices pass the probe now: {}",
                retest_advice(reboot, &self.node)
            )
        } else {
            earlier_failure_advice(reboot, &self.node)
        }
    }

    /// Returns the summary of the first rule that breaks or disputes the fencing, or the sentence for an earlier failure.
    pub(crate) fn cause(&self) -> Option<&'static str> {
        match self.rules.first() {
            Some(id) => cib_rules::find(id).map(|rule| rule.summary),
            None => self
                .has_failed_earlier
                .then_some("An earlier attempt to fence it has failed"),
        }
    }

    /// Returns whether the node is broken only because attempts to fence it have failed since it was lost.
    pub(crate) fn needs_retry(&self) -> bool {
        self.verdict == Fenceability::Broken && self.rules == [ids::NODE_UNCLEAN]
    }

    /// Returns whether the node is broken although Pacemaker has a way to fence it.
    pub(crate) fn has_hidden_fault(&self) -> bool {
        self.verdict == Fenceability::Broken && self.model.can_be_fenced() != Some(false)
    }
}

/// Says what the first few of these rules have found, as clauses that can follow "because".
pub(crate) fn describe_rules<'r>(rules: impl IntoIterator<Item = &'r &'static str>) -> String {
    let mut seen = std::collections::BTreeSet::new();
    let distinct = rules.into_iter().filter(|id| seen.insert(**id));
    let clauses: Vec<_> = distinct
        .filter_map(|id| cib_rules::find(id))
        .take(MAX_RULES)
        .map(|rule| as_clause(rule.summary))
        .collect();
    clauses.join(", and ")
}
