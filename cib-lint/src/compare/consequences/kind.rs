//! The kinds of consequence, and their names in a report.

use serde::{Serialize, Serializer};

/// The kind of a [`Consequence`](super::Consequence). It is serialized as one of `outage`, `interruption`, `manual-stop`, `unmanaged`,
/// `unstarted`, `dependency`, `replication`, `finding`, `fencing`, `fallback`, `quorum`, `fenced-node`, `failure` and `node-at-risk`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum ConsequenceKind {
    /// A service runs nowhere afterwards, or is no longer promoted, although the change does not ask for that.
    Outage,
    /// The change stops or demotes a service on purpose.
    RequestedOutage,
    /// A service is down between two steps of a script.
    OutageBetweenSteps,
    /// Resources that ran together now run apart.
    Separation,
    /// A new service cannot start, even with all nodes online.
    NeverStarts,
    /// A new service does not start in the present state, or while another resource is disabled.
    StartsLater,
    /// A resource no longer gets something, such as a mount, from the resource that provided it.
    DependencyLost,
    /// A script stops what the cluster manages.
    ManualStop,
    /// A node or a service is left unmanaged.
    Unmanaged,
    /// A replica with old data can be promoted.
    OutdatedData,
    /// Pacemaker stops, restarts, moves or demotes anything, or acts on a node. A fence device counts only if it ends up stopped.
    Disruption,
    /// A service that works stops, restarts or is demoted, for another reason than a move. This is also a disruption.
    ServiceStops,
    /// A service that works moves. This is also a disruption.
    ServiceMoves,
    /// A change does more than it seems to.
    SideEffect,
    /// A changed setting of `corosync.conf` needs a stop or a restart of the cluster software.
    ClusterRestart,

    /// A node that is online is fenced, at once or when the maintenance ends.
    OnlineNodeFenced,
    /// A node that has crashed, or was never seen, is fenced.
    LostNodeFenced,
    /// A node must be fenced, but no device can do that.
    FencingImpossible,
    /// A node may be fenced: its fencing is pending, or becomes due only when all nodes are back.
    NodeMayBeFenced,

    /// A node can no longer be fenced.
    FencingLost,
    /// A new node cannot be fenced, or the fencing of a node has become uncertain.
    NodeAtRisk,
    /// A node loses a fencing level, a second device or SBD.
    FallbackLost,
    /// Two nodes now fence each other at the same time in a split.
    FenceRace,
    /// The node that survived a split is no longer sure to.
    SurvivorChanges,
    /// The fencing of a node switches another machine.
    MachineChanges,
    /// It may do so, because a parameter has changed that is not known to be harmless.
    MachineMayChange,
    /// Either, for a node whose fencing did not work.
    MachineRepaired,
    /// A node gets the machine of another node that is still in the cluster.
    MachineOfAnotherNode,

    /// The change is made in a partition without quorum, while a missing member may run the services.
    NoQuorum,
    /// The other nodes took over from a failed node, and now lack the quorum for that.
    QuorumLost,
    /// The survivors of a failure now need votes that no file shows.
    QuorumUnknown,

    /// A service no longer survives the failure of a node.
    FailoverLost,
    /// Another failure leaves a service down, unrecovered or apart from one that it needs.
    RecoveryLost,
    /// A failure ends worse in another way, as with a fenced node.
    WorseFailure,
    /// A failure ends a little worse, as with a failback.
    MinorFailure,

    /// A new error.
    NewError,
    /// A new warning.
    NewWarning,
    /// A new info.
    NewInfo,
    /// A new error about a temporary state, such as a standby whose severity the settings raise.
    StateError,
    /// A new warning about such a state.
    StateWarning,

    /// The actions cannot be predicted.
    Unpredicted,
    /// The same for a cluster that lists no nodes, and so has never run.
    NeverRun,
    /// The actions are known, but not the outcome of all failures.
    FailuresUnpredicted,
}

/// The name under which a report lists a consequence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ReportedAs {
    Outage,
    Interruption,
    Unstarted,
    Dependency,
    ManualStop,
    Unmanaged,
    Replication,
    FencedNode,
    Fencing,
    NodeAtRisk,
    Fallback,
    Quorum,
    Failure,
    Finding,
}

impl ConsequenceKind {
    /// Returns `None` for a kind that a report shows in another place, such as its actions or notes.
    pub(crate) fn reported_as(self) -> Option<ReportedAs> {
        Some(match self {
            Self::Outage | Self::Separation => ReportedAs::Outage,
            Self::OutageBetweenSteps => ReportedAs::Interruption,
            Self::NeverStarts => ReportedAs::Unstarted,
            Self::DependencyLost => ReportedAs::Dependency,
            Self::ManualStop => ReportedAs::ManualStop,
            Self::Unmanaged => ReportedAs::Unmanaged,
            Self::OutdatedData => ReportedAs::Replication,
            Self::OnlineNodeFenced
            | Self::LostNodeFenced
            | Self::FencingImpossible
            | Self::NodeMayBeFenced => ReportedAs::FencedNode,
            Self::FencingLost => ReportedAs::Fencing,
            Self::NodeAtRisk => ReportedAs::NodeAtRisk,
            Self::FallbackLost => ReportedAs::Fallback,
            Self::QuorumLost => ReportedAs::Quorum,
            Self::FailoverLost | Self::RecoveryLost | Self::WorseFailure | Self::MinorFailure => {
                ReportedAs::Failure
            }
            Self::NewError | Self::NewWarning | Self::NewInfo => ReportedAs::Finding,
            Self::RequestedOutage
            | Self::StartsLater
            | Self::Disruption
            | Self::ServiceStops
            | Self::ServiceMoves
            | Self::SideEffect
            | Self::ClusterRestart
            | Self::FenceRace
            | Self::SurvivorChanges
            | Self::MachineChanges
            | Self::MachineMayChange
            | Self::MachineRepaired
            | Self::MachineOfAnotherNode
            | Self::NoQuorum
            | Self::QuorumUnknown
            | Self::StateError
            | Self::StateWarning
            | Self::Unpredicted
            | Self::NeverRun
            | Self::FailuresUnpredicted => return None,
        })
    }
}

impl Serialize for ConsequenceKind {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.reported_as().serialize(serializer)
    }
}
