//! Judges the suggestions for one document, within a budget of simulations.

mod manual;

use cib_model::change::{Change, Commands};
use cib_model::internal::Budget;
use cib_model::text::{Edit, Language};
use cib_rules::{Safety, Severity};
use foldhash::{HashMap, HashSet};

use super::{Preview, with_disturbance};
use crate::linter::analysis::Analysis;
use crate::linter::trial::Trial;
use crate::report::ReportedFinding;
use crate::report::effect::Effect;
use crate::report::ids::FindingId;
use crate::report::suggestion::{Proposal, Suggestion};

const INCOMPLETE: &str = "the configuration is not complete";
const OVER_BUDGET: &str = "the report has reached its limit of simulations";

/// Previews the suggestions for one document.
pub(super) struct Previewer<'p> {
    original: Analysis<'p>,
    proposals: &'p [(&'p ReportedFinding, &'p Proposal)],
    commands: Commands<'p, 'p>,
    budget: Budget,
    /// For each rule whose manual changes were tried together: the findings that need no trial of their own.
    harmless: HashMap<&'static str, HashSet<FindingId>>,
}

impl<'p> Previewer<'p> {
    pub(super) fn new(
        original: Analysis<'p>,
        proposals: &'p [(&'p ReportedFinding, &'p Proposal)],
        language: Language,
        budget: Budget,
    ) -> Self {
        Self {
            original,
            proposals,
            commands: Commands::new(original.cluster, language),
            budget,
            harmless: HashMap::default(),
        }
    }

    /// Returns the preview for one of the proposals.
    pub(super) fn suggest(&mut self, finding: &ReportedFinding, proposal: &Proposal) -> Preview {
        let language = self.commands.language();
        let safe_fix = proposal.fix.as_ref().filter(|it| it.safety == Safety::Safe);
        let changes = match &proposal.fix {
            Some(fix)
                if proposal.changes.is_empty()
                    && (language != Language::Xml || safe_fix.is_some()) =>
            {
                self.commands.changes_by(&fix.edits)
            }
            _ => proposal.changes.clone(),
        };
        let has_command = !proposal.is_rejected && !proposal.has_first_step;
        let mut command = self.commands.of(&changes).filter(|_| has_command);
        // The command would set a value whose invalid bytes are lost.
        command.take_if(|command| command.contains(char::REPLACEMENT_CHARACTER));
        let is_runnable = command.is_some() && language != Language::Xml;
        let mut effect = match safe_fix {
            _ if is_runnable => Some(self.preview(&changes, None, Some(finding.original_severity))),
            Some(fix) => Some(self.preview(&changes, Some(&fix.edits), None)),
            None => self.outage(finding, proposal),
        };
        let mut is_unsafe = false;
        if safe_fix.is_some() {
            match &mut effect {
                Some(effect) if effect.is_disruptive => is_unsafe = true,
                // Without a simulation, the rule knows better than the kind of edit whether anything moves.
                Some(effect) if is_runnable && !effect.is_withheld => effect.summary = None,
                Some(_) if is_runnable => {}
                _ => effect = None,
            }
        }
        command.take_if(|_| effect.as_ref().is_some_and(|it| it.is_withheld));
        // The preview of a command says the same, and more exactly.
        let is_previewed = is_runnable
            && effect
                .as_ref()
                .is_some_and(|it| it.is_disruptive && !it.is_withheld);
        let disturbance = proposal.disturbance.as_deref().filter(|_| !is_previewed);
        let advice = proposal
            .advice
            .clone()
            .map(|advice| with_disturbance(advice, disturbance));
        Preview {
            suggestion: advice.map(|advice| Suggestion::new(advice, command, language, effect)),
            is_unsafe,
            work: self.budget.take_spent(),
            is_manual: !is_runnable && safe_fix.is_none(),
        }
    }

    /// Returns the effect of changes, or of the `edits` that make them. A command for a finding of this `severity` is
    /// withheld if it does harm.
    fn preview(
        &mut self,
        changes: &[Change],
        edits: Option<&[Edit]>,
        severity: Option<Severity>,
    ) -> Effect {
        let implied = self.implied(changes);
        let is_operation = |it| matches!(it, &Change::Monitor { .. } | &Change::Operation { .. });
        let only_operations = edits.is_none() && changes.iter().all(is_operation);
        // Most suggestions only add or adjust operations. Without recorded failures, that acts on no service.
        if only_operations
            && implied.summary.is_none()
            && self.original.cluster.node_statuses().is_empty()
        {
            return implied.because("only operations change");
        }
        if !self.budget.pay_trials(1) {
            let is_harmless = only_operations && implied.summary.is_none();
            let mut effect = implied.because(OVER_BUDGET);
            if severity.is_some() && !is_harmless {
                effect.withhold("is not verified without `--drill`");
            }
            return effect;
        }

        let judge = |trial: &Trial<'_>| {
            let effect = trial.effect();
            let Some(harm) = severity.and_then(|own| trial.harm(effect.as_ref(), own)) else {
                return effect;
            };
            let mut effect = effect.unwrap_or_else(|| self.implied(changes).because(INCOMPLETE));
            effect.withhold(&harm.to_string());
            Some(effect)
        };
        let edits = edits
            .map(<[_]>::to_vec)
            .or_else(|| self.commands.edits_for(changes));
        edits
            .and_then(|edits| self.original.try_edits(&edits, judge))
            .unwrap_or_else(|| self.implied(changes).because(INCOMPLETE))
    }

    fn implied(&self, changes: &[Change]) -> Effect {
        Effect::implied(changes.iter().filter_map(|it| self.commands.impact(it)))
    }
}
