//! Reviews a change that a program is about to write: does it harm the running cluster?
//!
//! This is the comparison of `cib-lint diff`, but of the later failures it simulates only those of nodes. A cluster in maintenance
//! is also reviewed as it will be afterwards, and one with absent nodes as it will be with them.
//!
//! ```
//! use cib_lint::hazards::{ChangeReview, HazardKind};
//! use cib_lint::{Config, Linter, SourceFile};
//!
//! let old = "node 1: a\nprimitive web systemd:nginx\nproperty cib-bootstrap-options: stonith-enabled=false\n";
//! let new = SourceFile::new("new.crm", format!("{old}location ban web -inf: a\n"));
//! let old = SourceFile::new("old.crm", old);
//! let review = ChangeReview::new(&[old], &[new], &Linter::new(Config::standard()))?;
//! assert_eq!(review.hazards[0].kind, HazardKind::ServiceStops);
//! # Ok::<(), cib_lint::compare::CompareError>(())
//! ```

mod fenced_nodes;
mod next_failure;
mod services;

use std::{fmt, slice};

use cib_model::diff::{Diff, Fragment};
use cib_model::internal::{FailoverCheck, Phase, Prediction, StableSort as _, predictions};
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile};
use cib_rules::internal::ids;
use serde::Serialize;

use crate::compare::build::{self, Comparison};
use crate::compare::side::{NewSide, Side};
use crate::compare::{CompareError, DiffReport, partition, taken_machines};
use crate::linter::Linter;
use crate::linter::analysis::{AnalysedFile, after_maintenance};

/// The maximum number of services that a message names.
const MAX_NAMES: usize = 6;
const RACE_RULES: [&str; 2] = [ids::FENCE_RACE, ids::FENCE_DELAYS_EQUAL];

/// The result of reviewing a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ChangeReview {
    /// The harms and risks, the worst first. Empty only if the change is predicted, and has none.
    pub hazards: Vec<Hazard>,
    /// The changes, and the actions that they cause.
    pub comparison: DiffReport,
}

/// A harm or risk of a change. Secrets are masked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Hazard {
    /// The kind of the harm or risk.
    pub kind: HazardKind,
    /// The description: lower case, no full stop.
    pub message: String,
    /// The node that must be fenced, for the kinds that have one.
    pub node: Option<String>,
    /// The way to avoid the hazard, if the state of the cluster causes it.
    pub help: Option<String>,
}

impl Hazard {
    /// Returns the hazard of a change that cannot be predicted, such as after a [`CompareError`].
    pub fn unpredicted(reason: &dyn fmt::Display) -> Self {
        HazardKind::Unpredicted.with_message(format!(
            "the effect on running services is not checked, because {reason}"
        ))
    }

    /// Returns whether an earlier phase already has this hazard.
    fn repeats(&self, earlier: &Self) -> bool {
        match self.kind {
            HazardKind::Unpredicted => earlier.kind == self.kind,
            _ => self.node.is_some() && self.node == earlier.node,
        }
    }
}

/// The kind of a [`Hazard`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum HazardKind {
    /// A node that is online is fenced, at once or when the maintenance ends.
    OnlineNodeFenced,
    /// A running service stops, restarts or is demoted.
    ServiceStops,
    /// A node can no longer be fenced.
    FencingLost,
    /// Two nodes now fence each other at the same time in a split.
    FenceRace,
    /// The node that survived a split is no longer sure to.
    SurvivorChanges,
    /// The fencing of a node switches another machine.
    MachineChanges,
    /// A node that has crashed, or was never seen, is fenced.
    LostNodeFenced,
    /// A service moves to another node, as when a tie falls the other way.
    ServiceMoves,
    /// The actions of the cluster cannot be predicted.
    Unpredicted,
    /// A service no longer survives the failure of a node. This is checked for changed constraints, and for all fixes.
    FailoverLost,
    /// A node must be fenced, but no device can do that. Pacemaker then starts no service.
    FencingImpossible,
    /// The other nodes took over from a failed node, and now lack the quorum for that.
    QuorumLost,
    /// The survivors of a failure now need `two_node` or a quorum device, and there is no `corosync.conf` to show either.
    QuorumUnknown,
    /// A node can still be fenced, but loses a fencing level, a second device or SBD.
    FallbackLost,
    /// The change is made in a partition without quorum, while a missing member may run the services.
    NoQuorum,
    /// A node gets the machine of another node that is still in the cluster.
    MachineOfAnotherNode,
}

impl fmt::Display for HazardKind {
    /// Writes the name that it is serialized with.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Serialize::serialize(self, f)
    }
}

impl HazardKind {
    /// Returns whether a program should refuse the change unless the user insists. The other kinds get a warning.
    pub fn is_harm(self) -> bool {
        matches!(
            self,
            Self::OnlineNodeFenced
                | Self::ServiceStops
                | Self::FencingLost
                | Self::FenceRace
                | Self::FailoverLost
                | Self::FencingImpossible
                | Self::QuorumLost
                | Self::NoQuorum
                | Self::MachineOfAnotherNode
        )
    }

    fn with_message(self, message: String) -> Hazard {
        Hazard {
            kind: self,
            message,
            node: None,
            help: None,
        }
    }
}

impl ChangeReview {
    /// Reviews a change, with the arguments of [`DiffReport::new`]. `new` should keep the status section of `old`,
    /// which shows the fencing that is only waiting for a working device.
    pub fn new(
        old: &[SourceFile],
        new: &[SourceFile],
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        build::load(old, new, NewSide::Change, linter, |old, new| {
            let diff = compare(old, new, FailoverCheck::Constraints, linter)?;
            Ok(Self::of_sides(old, new, diff, linter))
        })
    }

    /// Reviews a fix of an XML file. `diff` is the comparison of both with [`FailoverCheck::AllChanges`], if there is one
    /// already: a fix can also put an option or an attribute into effect.
    pub(crate) fn of_fix(
        [old, new]: [&AnalysedFile; 2],
        related: &[SourceFile],
        diff: Option<Diff>,
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        // The user may have selected other rules than those that find a race.
        let mut config = linter.config().clone();
        config.rules = RACE_RULES
            .iter()
            .filter_map(|id| cib_rules::find(id))
            .collect();
        let linter = &Linter::new(config);

        let sources = [old, new].map(|file| [slice::from_ref(&file.source), related].concat());
        let sources = sources.each_ref().map(Vec::as_slice);
        build::load_analysed(
            sources,
            [Some(old), Some(new)],
            NewSide::Change,
            linter,
            |old, new| {
                let diff = match diff {
                    Some(diff) => diff,
                    None => compare(old, new, FailoverCheck::AllChanges, linter)?,
                };
                Ok(Self::of_sides(old, new, diff, linter))
            },
        )
    }

    fn of_sides(old: &Side<'_, '_>, new: &Side<'_, '_>, diff: Diff, linter: &Linter) -> Self {
        // Without a time, no failure has expired.
        let now = linter
            .config()
            .now
            .unwrap_or(DateTime::from_epoch_seconds(0));
        let comparison = Comparison::new(old, new, diff, linter);

        let clusters = [old.project.cluster, new.project.cluster];
        let mut hazards = next_failure::find(&comparison, clusters[0]);
        for prediction in predictions(&comparison.diff) {
            let find =
                |clusters: [&Cluster<'_>; 2]| in_phase(&comparison, prediction, clusters, now);
            let mut found = match prediction.phase {
                Phase::AfterMaintenance => after_maintenance(clusters, linter.config(), find),
                Phase::Now | Phase::WithAllNodes => find(clusters),
            };
            found.retain(|hazard| !hazards.iter().any(|earlier| hazard.repeats(earlier)));
            hazards.append(&mut found);
        }

        hazards.extend(of_partition_and_machines(clusters));
        // In a partition without quorum, the advice for any other hazard could be followed on the wrong side.
        hazards.stable_sort_by_key(|Hazard { kind, .. }| {
            (*kind != HazardKind::NoQuorum, !kind.is_harm(), *kind)
        });
        for hazard in &mut hazards {
            for text in hazard.help.iter_mut().chain([&mut hazard.message]) {
                new.project.secrets.hide_in_message(text);
            }
            if let Some(node) = &mut hazard.node {
                new.project.secrets.hide_in_value(node);
            }
        }

        Self {
            hazards,
            comparison: comparison.report,
        }
    }
}

fn compare(
    old: &Side<'_, '_>,
    new: &Side<'_, '_>,
    failovers: FailoverCheck,
    linter: &Linter,
) -> Result<Diff, Fragment> {
    let mut options = linter.config().diff_options();
    failovers.limit(&mut options);
    old.compare(new, &old.with_files(new, options))
}

fn of_partition_and_machines([old, new]: [&Cluster<'_>; 2]) -> Vec<Hazard> {
    let mut hazards = Vec::new();
    if let Some((risk, advice)) = partition::describe_risk(old) {
        hazards.push(Hazard {
            help: Some(advice),
            ..HazardKind::NoQuorum.with_message(risk)
        });
    }
    for taken in taken_machines::find(old, new) {
        hazards.push(Hazard {
            help: Some(taken_machines::ADVICE.to_owned()),
            ..HazardKind::MachineOfAnotherNode.with_message(taken.to_string())
        });
    }
    hazards
}

/// Returns the hazards of what the cluster does in one phase, without any further failure.
fn in_phase(
    comparison: &Comparison,
    prediction: Prediction<'_>,
    clusters: [&Cluster<'_>; 2],
    now: DateTime,
) -> Vec<Hazard> {
    let [old, _] = clusters;
    let mut hazards = Vec::new();
    if prediction.phase != Phase::WithAllNodes {
        hazards = fenced_nodes::find(comparison, prediction, clusters, now);
    }
    match prediction.effects {
        Ok(effects) => hazards.extend(services::find(effects, prediction.phase, clusters, now)),
        // A cluster that lists no nodes has never run.
        Err(_) if old.nodes().is_none() && old.node_statuses().is_empty() => {}
        Err(reason) => hazards.push(Hazard::unpredicted(
            &prediction.phase.qualify(&reason.reason),
        )),
    }
    hazards
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::linter::Config;

    #[test]
    fn move_excuses_only_the_restarts_that_it_causes() {
        let old = "node 1: a\nnode 2: b\nprimitive db systemd:db\nprimitive app systemd:app\nprimitive web systemd:nginx
location l1 db 9: a\nlocation l2 app 9: a\nlocation l3 web 9: a\norder o Mandatory: db app\nproperty cib-bootstrap-options: stonith-enabled=false\n";
        let kinds = |new: &str| -> Vec<_> {
            let [old, new] = [old, new].map(|text| [SourceFile::new("cib.crm", text)]);
            let review = ChangeReview::new(&old, &new, &Linter::new(Config::default())).unwrap();
            review.hazards.iter().map(|hazard| hazard.kind).collect()
        };

        let moved = old.replace("db 9: a", "db 9: b");
        assert_eq!(kinds(&moved), [HazardKind::ServiceMoves]);
        assert_eq!(
            kinds(&moved.replace("nginx", "httpd")),
            [HazardKind::ServiceStops, HazardKind::ServiceMoves]
        );
    }
}
