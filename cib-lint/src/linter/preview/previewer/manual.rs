//! Finds the services that a change would stop, if the user has to make it by hand.

use cib_model::change::{Change, Impact};
use cib_model::internal::FailoverCheck;
use cib_rules::{Safety, Severity};
use foldhash::HashSet;

use super::{OVER_BUDGET, Previewer};
use crate::report::ReportedFinding;
use crate::report::effect::Effect;
use crate::report::ids::FindingId;
use crate::report::suggestion::Proposal;

/// From this number on, the manual changes of one rule are first tried together.
const MIN_BATCH: usize = 5;

impl Previewer<'_> {
    /// Returns the services that a proposal without a command would stop. Beyond the budget, returns what it could do.
    pub(super) fn outage(
        &mut self,
        finding: &ReportedFinding,
        proposal: &Proposal,
    ) -> Option<Effect> {
        let changes = self.risky_manual_changes(finding, proposal)?;
        if self
            .harmless_in_batches(finding.rule.id)
            .contains(&finding.id)
        {
            return None;
        }
        if !self.budget.pay_trials(1) {
            return Some(self.implied(&changes).because(OVER_BUDGET));
        }
        self.simulate_stops(&changes)?.of_stopped_services()
    }

    /// Returns the effect of changes, without what they do to later failures. `None` if it cannot be simulated.
    fn simulate_stops(&self, changes: &[Change]) -> Option<Effect> {
        let edits = self.commands.edits_for(changes)?;
        let effect = self.original.try_edits(&edits, |trial| {
            let diff = trial.compare(FailoverCheck::Never)?;
            Some(Effect::of(&diff, trial.clusters()))
        });
        effect.filter(Effect::is_simulated)
    }

    /// Returns the changes of a proposal, if the user makes them by hand and they can stop a service.
    fn risky_manual_changes(
        &self,
        finding: &ReportedFinding,
        proposal: &Proposal,
    ) -> Option<Vec<Change>> {
        // An info is not worth a simulation.
        if proposal.is_rejected || finding.original_severity == Severity::Info {
            return None;
        }
        let changes = match &proposal.fix {
            None => proposal.changes.clone(),
            Some(fix) if fix.safety == Safety::Manual => self.commands.changes_by(&fix.edits),
            // A later step tries the other fixes.
            Some(_) => return None,
        };
        // Without a status, no node is waiting to be fenced, so a new device only lets resources start.
        let only_starts = self.original.cluster.node_statuses().is_empty()
            && matches!(changes[..], [Change::FenceDevice { .. }]);
        (!only_starts && self.implied(&changes).summary.is_some()).then_some(changes)
    }

    /// Returns the findings of a rule whose manual changes stop no service when they are tried together.
    fn harmless_in_batches(&mut self, rule: &'static str) -> &HashSet<FindingId> {
        if !self.harmless.contains_key(rule) {
            let mut harmless = HashSet::default();
            if !self.original.linter.config.drill {
                for batch in self.batches(rule) {
                    harmless.extend(self.bisect(&batch));
                }
            }
            self.harmless.insert(rule, harmless);
        }
        &self.harmless[rule]
    }

    /// Groups the manual changes of a rule so that none can hide the outage of another.
    ///
    /// A requested stop is left out, because another change could hide it by making the resource unmanaged.
    fn batches(&self, rule: &str) -> Vec<Vec<(FindingId, Vec<Change>)>> {
        let own = self
            .proposals
            .iter()
            .filter(|(finding, _)| finding.rule.id == rule);
        let suggestions = own.filter_map(|(finding, proposal)| {
            let changes = self.risky_manual_changes(finding, proposal)?;
            (!self.asks_for_stop(&changes)).then_some((finding.id, changes))
        });
        let mut batches = self.commands.independent_batches(suggestions.collect());
        batches.retain(|batch| batch.len() >= MIN_BATCH);
        batches
    }

    /// Returns all findings of a batch that stops no service. Otherwise, tries each half that is still a batch.
    fn bisect(&mut self, batch: &[(FindingId, Vec<Change>)]) -> Vec<FindingId> {
        if !self.budget.pay_trials(1) {
            return Vec::new();
        }

        let changes: Vec<_> = batch.iter().flat_map(|(_, own)| own).cloned().collect();
        let Some(effect) = self.simulate_stops(&changes) else {
            return Vec::new();
        };
        if effect.of_stopped_services().is_none() {
            return batch.iter().map(|(id, _)| *id).collect();
        }
        let (first, second) = batch.split_at(batch.len() / 2);
        [first, second]
            .into_iter()
            .filter(|half| half.len() >= MIN_BATCH)
            .flat_map(|half| self.bisect(half))
            .collect()
    }

    fn asks_for_stop(&self, changes: &[Change]) -> bool {
        changes
            .iter()
            .any(|change| matches!(self.commands.impact(change), Some(Impact::Stop(_))))
    }
}
