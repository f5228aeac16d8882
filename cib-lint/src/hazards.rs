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

use std::{fmt, slice};

use cib_model::SourceFile;
use cib_model::diff::{Diff, Fragment};
use cib_model::internal::{FailoverCheck, StableSort as _};
use serde::Serialize;

pub use crate::compare::consequences::gates::StatedDelays;
use crate::compare::consequences::gates::{ChangeGate, Reaction, reaction};
use crate::compare::consequences::splits::RACE_RULES;
use crate::compare::services::Services;
use crate::compare::side::{ComparisonMode, Side};
use crate::compare::{CompareError, Consequence, ConsequenceKind, DiffReport, build};
use crate::linter::Linter;
use crate::linter::analysis::LoadedFile;

/// The gate of a program that has chosen the fencing delays itself, so that another survivor is no harm, but a race is.
const ANY_PROGRAM: ChangeGate = ChangeGate::Merge(StatedDelays::One);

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
    #[serde(skip)]
    consequence: ConsequenceKind,
}

impl Hazard {
    /// Returns the hazard of a change that cannot be predicted, such as after a [`CompareError`].
    pub fn unpredicted(reason: &dyn fmt::Display) -> Self {
        Self::new(HazardKind::Unpredicted, &Consequence::unpredicted(reason))
    }

    fn new(kind: HazardKind, consequence: &Consequence) -> Self {
        let message = consequence.explanation.as_ref();
        let is_fenced = matches!(
            kind,
            HazardKind::OnlineNodeFenced
                | HazardKind::LostNodeFenced
                | HazardKind::FencingImpossible
        );
        Self {
            kind,
            message: message.unwrap_or(&consequence.message).clone(),
            node: consequence.nodes.first().filter(|_| is_fenced).cloned(),
            help: consequence.help.clone(),
            consequence: consequence.kind,
        }
    }

    /// Returns whether a program should refuse the change unless the user insists. The other hazards get a warning.
    pub fn is_harm(&self) -> bool {
        self.reaction(ANY_PROGRAM) == Reaction::Fail
    }

    /// Like [`is_harm`](Self::is_harm), for a specification of cib-gen.
    #[doc(hidden)]
    pub fn is_refused(&self, delays: StatedDelays) -> bool {
        self.reaction(ChangeGate::Merge(delays)) == Reaction::Fail
    }

    pub(crate) fn reaction(&self, gate: ChangeGate) -> Reaction {
        reaction(gate, self.consequence)
    }

    /// Returns whether an earlier hazard says enough.
    fn repeats(&self, earlier: &Self) -> bool {
        match self.kind {
            HazardKind::Unpredicted | HazardKind::FailoverLost => earlier.kind == self.kind,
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
    /// The fencing of a node switches another machine, or may do so.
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
    /// Returns the name of a consequence, if `--fix` or cib-gen reacts to it.
    fn of(kind: ConsequenceKind) -> Option<Self> {
        use ConsequenceKind as Kind;

        Some(match kind {
            Kind::OnlineNodeFenced => Self::OnlineNodeFenced,
            Kind::ServiceStops => Self::ServiceStops,
            Kind::FencingLost => Self::FencingLost,
            Kind::FenceRace => Self::FenceRace,
            Kind::SurvivorChanges => Self::SurvivorChanges,
            Kind::MachineChanges | Kind::MachineMayChange | Kind::MachineRepaired => {
                Self::MachineChanges
            }
            Kind::LostNodeFenced => Self::LostNodeFenced,
            Kind::ServiceMoves => Self::ServiceMoves,
            Kind::Unpredicted | Kind::FailuresUnpredicted => Self::Unpredicted,
            Kind::FailoverLost => Self::FailoverLost,
            Kind::FencingImpossible => Self::FencingImpossible,
            Kind::QuorumLost => Self::QuorumLost,
            Kind::QuorumUnknown => Self::QuorumUnknown,
            Kind::FallbackLost => Self::FallbackLost,
            Kind::NoQuorum => Self::NoQuorum,
            Kind::MachineOfAnotherNode => Self::MachineOfAnotherNode,
            Kind::Outage
            | Kind::RequestedOutage
            | Kind::OutageBetweenSteps
            | Kind::Separation
            | Kind::NeverStarts
            | Kind::StartsLater
            | Kind::DependencyLost
            | Kind::ManualStop
            | Kind::Unmanaged
            | Kind::OutdatedData
            | Kind::Disruption
            | Kind::SideEffect
            | Kind::ClusterRestart
            | Kind::NodeMayBeFenced
            | Kind::NodeAtRisk
            | Kind::RecoveryLost
            | Kind::WorseFailure
            | Kind::MinorFailure
            | Kind::NewError
            | Kind::NewWarning
            | Kind::NewInfo
            | Kind::StateError
            | Kind::StateWarning
            | Kind::NeverRun => return None,
        })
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
        build::load(old, new, ComparisonMode::Change, linter, |old, new| {
            let diff = compare(old, new, FailoverCheck::Constraints, linter)?;
            Ok(Self::of_sides(old, new, &diff, ANY_PROGRAM, linter))
        })
    }

    /// Reviews a fix of an XML file. `diff` is the comparison of both with [`FailoverCheck::AllChanges`], if there is one
    /// already: a fix can also put an option or an attribute into effect.
    pub(crate) fn of_fix(
        [old, new]: [&LoadedFile; 2],
        related: &[SourceFile],
        diff: Option<Diff>,
        gate: ChangeGate,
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
        build::load_reusing(
            sources,
            [Some(old), Some(new)],
            ComparisonMode::Change,
            linter,
            |old, new| {
                let diff = match diff {
                    Some(diff) => diff,
                    None => compare(old, new, FailoverCheck::AllChanges, linter)?,
                };
                Ok(Self::of_sides(old, new, &diff, gate, linter))
            },
        )
    }

    fn of_sides(
        old: &Side<'_, '_>,
        new: &Side<'_, '_>,
        diff: &Diff,
        gate: ChangeGate,
        linter: &Linter,
    ) -> Self {
        let comparison =
            DiffReport::of_diff(old, new, diff, Services::default(), Some(gate), linter);
        let mut hazards: Vec<Hazard> = Vec::new();
        for consequence in &comparison.consequences {
            if reaction(gate, consequence.kind) != Reaction::Pass
                && let Some(kind) = HazardKind::of(consequence.kind)
                && let hazard = Hazard::new(kind, consequence)
                && !hazards.iter().any(|earlier| hazard.repeats(earlier))
            {
                hazards.push(hazard);
            }
        }

        // Nodes without quorum neither fence nor recover anything, and no device or constraint changes that.
        if hazards.iter().any(|it| it.kind == HazardKind::QuorumLost) {
            hazards.retain(|it| {
                !matches!(it.kind, HazardKind::FencingLost | HazardKind::FailoverLost)
            });
        }
        // In a partition without quorum, the advice for any other hazard could be followed on the wrong side.
        hazards.stable_sort_by_key(|it| {
            (
                it.kind != HazardKind::NoQuorum,
                !it.is_harm(),
                it.kind,
                it.node.clone(),
            )
        });
        Self {
            hazards,
            comparison,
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
