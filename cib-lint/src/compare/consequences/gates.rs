//! The one table of what each gate does with each kind of consequence.
//!
//! It has no wildcard, so a new kind does not compile until every gate has decided.

use super::Kind;

/// Something that judges a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ChangeGate {
    /// `diff --fail-on disruption`. By default, `diff` has this gate and the next.
    Disruption,
    /// `diff --fail-on regression`.
    Regression,
    Baseline,
    /// `diff --format patch`, which a pipe applies before anyone can read it.
    Patch,
    /// A plan as a script.
    Plan,
    /// `--fix`.
    Fix {
        /// Whether the fix makes a broken fence device work.
        revives_device: bool,
    },
    /// cib-gen, or another program that asks [`ChangeReview`](crate::hazards::ChangeReview).
    Merge(StatedDelays),
}

impl ChangeGate {
    /// The gates that read a [`DiffReport`](crate::compare::DiffReport).
    pub(super) const OF_REPORTS: [Self; 5] = [
        Self::Disruption,
        Self::Regression,
        Self::Baseline,
        Self::Patch,
        Self::Plan,
    ];
}

/// The kinds of fencing delay that the user has asked cib-gen for: Pacemaker's, and that of the agent.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StatedDelays {
    None,
    /// Either kind says that the user has chosen the survivor of a split.
    One,
    /// It takes both kinds for the user's own delays to cancel each other out.
    Both,
}

/// What a gate does with a consequence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reaction {
    /// It exits with 1, or writes nothing.
    Fail,
    /// It fails through a finding, so the user's settings can accept that.
    Lint,
    /// It fails because it cannot tell whether the change is harmful.
    Doubt,
    Warn,
    /// It has no objection, or reads a broader kind that includes this one.
    Pass,
}

/// Returns what a gate does with a kind. There is no wildcard, so a new kind does not compile until each gate has decided.
#[rustfmt::skip]
#[expect(clippy::match_same_arms, reason = "each kind has its own row")]
pub(crate) fn reaction(gate: ChangeGate, kind: Kind) -> Reaction {
    use ChangeGate::{Baseline, Disruption, Fix, Merge, Patch, Plan, Regression};
    use Reaction::{Doubt, Fail, Lint, Pass, Warn};

    // A race is better than a device that does not work.
    let race = match gate {
        Fix { revives_device: true } | Merge(StatedDelays::Both) => Warn,
        _ => Fail,
    };
    let other_survivor = if gate == Merge(StatedDelays::None) { Fail } else { Warn };

    let [disruption, regression, baseline, patch, plan, fix, merge] = match kind {
        //                             diff:
        //                             disr.  regr.  basel. patch plan  fix    merge
        // `--fix` and cib-gen read an outage as a service that stops.
        Kind::Outage               => [Pass,  Fail,  Lint,  Fail, Warn, Pass,  Pass],
        Kind::RequestedOutage      => [Pass,  Pass,  Pass,  Pass, Pass, Pass,  Pass],
        Kind::OutageBetweenSteps   => [Pass,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::Separation           => [Pass,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::NeverStarts          => [Pass,  Fail,  Lint,  Fail, Warn, Pass,  Pass],
        Kind::StartsLater          => [Warn,  Warn,  Warn,  Pass, Pass, Pass,  Pass],
        Kind::DependencyLost       => [Pass,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::ManualStop           => [Fail,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::Unmanaged            => [Pass,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::OutdatedData         => [Pass,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::Disruption           => [Fail,  Pass,  Pass,  Pass, Pass, Pass,  Pass],
        // A corrected parameter needs a restart. The trial of a fix has rejected its outages already.
        Kind::ServiceStops         => [Pass,  Pass,  Pass,  Pass, Pass, Pass,  Fail],
        Kind::ServiceMoves         => [Pass,  Pass,  Pass,  Pass, Pass, Pass,  Warn],
        Kind::SideEffect           => [Fail,  Pass,  Warn,  Pass, Pass, Pass,  Pass],
        // The last four gates write only the CIB.
        Kind::ClusterRestart       => [Fail,  Pass,  Warn,  Pass, Pass, Pass,  Pass],

        Kind::OnlineNodeFenced     => [Fail,  Fail,  Warn,  Fail, Warn, Fail,  Fail],
        Kind::LostNodeFenced       => [Fail,  Fail,  Warn,  Fail, Warn, Fail,  Warn],
        Kind::FencingImpossible    => [Fail,  Fail,  Warn,  Fail, Warn, Fail,  Fail],
        // `--fix` and cib-gen simulate pending fencing, and so get one of the three kinds above.
        Kind::NodeMayBeFenced      => [Pass,  Fail,  Warn,  Fail, Warn, Pass,  Pass],

        Kind::FencingLost          => [Pass,  Fail,  Lint,  Fail, Warn, Fail,  Fail],
        Kind::NodeAtRisk           => [Pass,  Fail,  Lint,  Warn, Warn, Pass,  Pass],
        Kind::FallbackLost         => [Pass,  Fail,  Warn,  Warn, Warn, Fail,  Warn],
        Kind::FenceRace            => [Pass,  Lint,  Lint,  Pass, Pass, race,  race],
        Kind::SurvivorChanges      => [Pass,  Pass,  Pass,  Pass, Pass, Pass,  other_survivor],
        Kind::MachineChanges       => [Fail,  Pass,  Warn,  Pass, Pass, Pass,  Warn],
        Kind::MachineMayChange     => [Fail,  Pass,  Warn,  Pass, Pass, Pass,  Warn],
        Kind::MachineRepaired      => [Fail,  Pass,  Pass,  Pass, Pass, Pass,  Warn],
        Kind::MachineOfAnotherNode => [Pass,  Lint,  Lint,  Fail, Pass, Fail,  Fail],

        // A plan checks the quorum again when it runs. A fix changes a file, and no partition.
        Kind::NoQuorum             => [Warn,  Warn,  Warn,  Fail, Warn, Pass,  Fail],
        Kind::QuorumLost           => [Pass,  Fail,  Warn,  Warn, Warn, Fail,  Fail],
        Kind::QuorumUnknown        => [Pass,  Pass,  Pass,  Pass, Pass, Fail,  Warn],

        Kind::FailoverLost         => [Pass,  Fail,  Warn,  Warn, Warn, Fail,  Fail],
        Kind::RecoveryLost         => [Pass,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::WorseFailure         => [Pass,  Fail,  Warn,  Warn, Warn, Pass,  Pass],
        Kind::MinorFailure         => [Pass,  Fail,  Pass,  Warn, Warn, Pass,  Pass],

        // `--fix` and cib-gen lint their result themselves.
        Kind::NewError             => [Pass,  Fail,  Lint,  Fail, Warn, Pass,  Pass],
        Kind::NewWarning           => [Pass,  Fail,  Lint,  Warn, Warn, Pass,  Pass],
        Kind::NewInfo              => [Pass,  Pass,  Pass,  Pass, Pass, Pass,  Pass],
        // For `diff`, the prediction judges what the state does.
        Kind::StateError           => [Pass,  Pass,  Lint,  Fail, Pass, Pass,  Pass],
        Kind::StateWarning         => [Pass,  Pass,  Lint,  Pass, Pass, Pass,  Pass],

        Kind::Unpredicted          => [Doubt, Doubt, Pass,  Pass, Pass, Doubt, Warn],
        Kind::NeverRun             => [Doubt, Doubt, Pass,  Pass, Pass, Pass,  Pass],
        Kind::FailuresUnpredicted  => [Pass,  Pass,  Pass,  Pass, Pass, Doubt, Warn],
    };
    match gate {
        Disruption => disruption,
        Regression => regression,
        Baseline => baseline,
        Patch => patch,
        Plan => plan,
        Fix { .. } => fix,
        Merge(_) => merge,
    }
}

#[cfg(test)]
mod tests;
