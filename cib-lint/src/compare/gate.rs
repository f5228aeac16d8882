//! Decides whether a change passes.

use super::DiffReport;
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::outcome::Outcome;

/// The conditions under which a comparison fails. The default has those of the command.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct DiffGate {
    /// The results that fail, like `--fail-on`.
    pub fail_on: Vec<DiffResult>,
    /// Whether a command of a script that is not followed makes the comparison incomplete, like `--strict`.
    pub strict: bool,
}

impl Default for DiffGate {
    fn default() -> Self {
        Self {
            fail_on: vec![
                DiffResult::Disruption,
                DiffResult::Regression,
                DiffResult::Unknown,
            ],
            strict: false,
        }
    }
}

/// A result that can fail a [`DiffGate`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "cli", derive(clap::ValueEnum))]
#[non_exhaustive]
pub enum DiffResult {
    /// Any change, apart from the state that agents write
    Change,
    /// A running service stops, restarts, moves or is demoted, fencing may switch another machine, corosync needs a restart, or there is a hidden side effect
    Disruption,
    /// A service goes down or is left unmanaged, a node loses fencing, a failure has a worse outcome, or there is a new error or warning
    Regression,
    /// The actions cannot be predicted; `disruption` and `regression` include this
    Unknown,
    /// None
    Never,
}

impl DiffReport {
    /// Returns the answer of `cib-lint diff`, from which its exit status follows.
    pub fn outcome(&self, gate: &DiffGate) -> Outcome {
        let lacks_input = self.open_commands().next().is_some() || self.hidden_settings().is_some();
        if lacks_input && gate.strict {
            return Outcome::Incomplete;
        }

        let has_unknown_effect =
            self.is_partly_checked() || !self.is_predicted() || !self.unknown_fencing.is_empty();
        let outcome = if gate.fail_on.iter().any(|result| self.may_have(*result)) {
            Outcome::Failed
        } else if lacks_input || has_unknown_effect {
            Outcome::Unknown
        } else {
            Outcome::Passed
        };
        outcome.with_unread(&self.not_checked)
    }

    /// Returns the commands of a script that are neither followed nor accepted.
    pub(crate) fn open_commands(&self) -> impl Iterator<Item = &NotChecked> {
        self.not_checked
            .iter()
            .filter(|entry| entry.cause == Cause::Partial && entry.leaves_cluster_open())
    }

    pub(super) fn may_have(&self, result: DiffResult) -> bool {
        match result {
            // A script can act without changing the configuration.
            DiffResult::Change => self.has_changes() || (self.is_script && !self.known),
            DiffResult::Disruption => self.is_disruptive(),
            DiffResult::Regression => self.is_regression(),
            DiffResult::Unknown => !self.is_predicted(),
            DiffResult::Never => false,
        }
    }
}
