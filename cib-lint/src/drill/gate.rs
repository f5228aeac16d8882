//! Decides whether a drill passes.

use super::effect::{Kind, Severity};
use super::failures::{self, Accepts, Limit, Verdict};
use super::outcome::Outcome as EventOutcome;
use super::{DrillReport, EventKind};
use crate::linter::core_checks::verdict::Fenceability;
use crate::report::outcome::Outcome;

/// The results that fail a drill. The default is that of the command.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum DrillGate {
    /// A resource does not run, even without a failure.
    #[default]
    Placement,
    /// An event leaves a service down, or a lost node that cannot be fenced, as with `--event`.
    Events,
    /// An event causes an outage, like `--fail-on outage`.
    Outage,
    /// An event is not handled correctly, or has side effects, like `--fail-on harm`.
    Harm,
}

/// The worst results of all events.
#[derive(Debug, Clone, Copy)]
pub(super) struct Totals {
    pub(super) worst: Severity,
    pub(super) is_unfenceable: bool,
    pub(super) is_fencing_disabled: bool,
}

impl Totals {
    /// Returns whether an event leaves a service down, or a lost node that cannot be fenced.
    pub(super) fn has_failed_event(self) -> bool {
        self.worst == Severity::Outage || self.is_unfenceable || self.is_fencing_disabled
    }
}

impl DrillReport {
    /// Returns the answer of `cib-lint drill`, from which its exit status follows. With the default gate, an event can
    /// cause an outage although the drill passes; [`worst`](Self::worst) tells that.
    pub fn outcome(&self, gate: DrillGate) -> Outcome {
        self.judge(gate, &|_, _| false).0
    }

    /// Returns the worst result of any event.
    pub fn worst(&self) -> Severity {
        self.totals().worst
    }

    /// Sums up the events. Each call compares all their placements.
    pub(super) fn totals(&self) -> Totals {
        let outcomes: Vec<_> = self.outcomes().collect();
        let has = |kind| outcomes.iter().any(|outcome| outcome.has(kind));
        let worst = if self.gaps().next().is_some() || !self.pending_outages().is_empty() {
            Some(Severity::Outage)
        } else {
            outcomes.iter().map(EventOutcome::severity).min()
        };
        Totals {
            worst: worst.unwrap_or(Severity::Unknown),
            is_unfenceable: has(Kind::Unfenceable),
            is_fencing_disabled: has(Kind::FencingDisabled),
        }
    }

    /// Returns the outcome, and for the gates of `--fail-on` the results that decide it.
    pub(crate) fn judge(&self, gate: DrillGate, accepts: Accepts<'_>) -> (Outcome, Verdict) {
        let verdict = match gate {
            DrillGate::Placement | DrillGate::Events => Verdict::default(),
            DrillGate::Outage => failures::check(self, Limit::Outage, accepts),
            DrillGate::Harm => failures::check(self, Limit::Harm, accepts),
        };
        let fails = match gate {
            DrillGate::Placement => self.gaps().next().is_some(),
            DrillGate::Events => self.totals().has_failed_event(),
            DrillGate::Outage | DrillGate::Harm => !verdict.failures.is_empty(),
        };
        let is_unknown = |outcome: EventOutcome<'_>| outcome.severity() == Severity::Unknown;
        let outcome = if fails {
            Outcome::Failed
        } else if !verdict.undecided.is_empty() {
            Outcome::Incomplete
        } else if self.is_read_in_part
            || self.unproven_fencing().is_some()
            || self.outcomes().any(is_unknown)
        {
            Outcome::Unknown
        } else {
            Outcome::Passed
        };
        (outcome, verdict)
    }

    /// Returns a node that the simulation fences, although the files do not show that this works.
    pub(super) fn unproven_fencing(&self) -> Option<&str> {
        let mut verdicts = self.events.iter().flat_map(|event| &event.fencing);
        let unproven = verdicts
            .find(|node| matches!(node.verdict, Fenceability::Unknown | Fenceability::Disputed))?;
        Some(&unproven.node)
    }

    fn outcomes(&self) -> impl Iterator<Item = EventOutcome<'_>> {
        let of_events = self.events.iter().map(|event| match event.event {
            EventKind::Start | EventKind::Now => failures::without_failure(self, event),
            _ => EventOutcome::new(self, event),
        });
        let effects = self.pending_effects();
        of_events.chain((!effects.is_empty()).then(|| EventOutcome {
            certain: effects,
            ..EventOutcome::default()
        }))
    }
}
