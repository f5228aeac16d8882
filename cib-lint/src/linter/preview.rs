//! Adds the command of each suggestion to its help, with what it does to the running cluster.
//!
//! A preview applies the suggestion to a copy of the document. The engine of `cib-lint diff` predicts the actions, and the
//! rules check the copy. A harmful command is withheld, and a safe fix that acts on a service becomes unsafe.

mod repeat;

use std::cmp::Reverse;

use cib_model::change::{Change, Commands};
use cib_model::diff::{Diff, DiffOptions};
use cib_model::secrets::Secrets;
use cib_model::text::{Edit, Language};
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Safety, Severity};

use super::causes::severity;
use super::related::RelatedFiles;
use super::survey::CibInfo;
use super::trial::{Original, Trial};
use super::{Linter, RuleFindings};
use crate::report::effect::Effect;
use crate::report::links::FindingId;
use crate::report::suggestion::Suggestion;

/// The maximum number of simulated previews for one document.
const MAX_PREVIEWS: usize = 32;
/// The maximum size of all previews of one document, in bytes.
const MAX_PREVIEW_BYTES: usize = 2 << 20;
/// The number of bytes that cost as much time as one pair of a node and a primitive in the scheduler.
const BYTES_PER_PAIR: usize = 60;
const INCOMPLETE: &str = "the configuration is not complete";

/// The suggestions that an output shows with their commands.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Previews {
    /// The help gets no commands, and safe fixes are not verified.
    None,
    /// The terminal abbreviates infos and consequences, so their commands are not simulated.
    #[cfg(feature = "cli")]
    Terminal,
    #[default]
    All,
}

/// Previews the suggestions for one document.
pub(super) struct Previewer<'p, 'c> {
    linter: &'p Linter,
    cluster: &'p Cluster<'c>,
    related: &'p RelatedFiles<'p>,
    commands: Commands<'p, 'c>,
    previews_left: usize,
    /// Whether a preview was left out because of the budget.
    is_exhausted: bool,
}

impl<'p, 'c> Previewer<'p, 'c> {
    pub(super) fn new(
        linter: &'p Linter,
        cluster: &'p Cluster<'c>,
        related: &'p RelatedFiles<'p>,
        language: Language,
    ) -> Self {
        let pairs = cluster
            .nodes()
            .map_or(0, <[_]>::len)
            .saturating_mul(cluster.primitives().len());
        let size = cluster
            .parsed()
            .source
            .text()
            .len()
            .max(pairs.saturating_mul(BYTES_PER_PAIR));
        Self {
            linter,
            cluster,
            related,
            commands: Commands::new(cluster, language),
            previews_left: MAX_PREVIEWS.min(MAX_PREVIEW_BYTES / size.max(1)),
            is_exhausted: false,
        }
    }

    /// Completes the help of all findings, and records its parts in `survey`.
    pub(super) fn add_all(mut self, found: &mut [RuleFindings], survey: &mut CibInfo) {
        let linter = self.linter;
        if linter.previews == Previews::None || survey.omits_commands {
            return;
        }
        let shown_severity = |entry: &(&'static Rule, Finding)| {
            linter
                .configured_severity(entry.0)
                .unwrap_or(severity(entry))
        };
        let all = found.iter_mut().flat_map(|own| own.iter_mut().enumerate());
        let mut all: Vec<_> = all
            .filter(|(_, (_, it))| it.fix.is_some() || !it.changes.is_empty())
            .collect();
        // The rules take turns, the worst finding first, so that one rule cannot use up the budget.
        all.sort_by_cached_key(|(at, it)| (*at, Reverse(shown_severity(it))));
        let mut previewed = Vec::new();
        for (_, found) in all {
            let id = FindingId::new(found.0, &found.1.subject, &found.1.message);
            if linter.hidden.contains(&id) {
                continue;
            }
            let is_consequence = survey
                .links
                .as_ref()
                .is_some_and(|it| it.causes.contains_key(&id));
            let is_shown = linter.previews == Previews::All
                || shown_severity(found) > Severity::Info && !is_consequence;
            let (own_severity, left) = (severity(found), self.previews_left);
            let finding = &mut found.1;
            if let Some(suggestion) = self.suggest(finding, own_severity, is_shown) {
                finding.help = Some(survey.suggestions.add(suggestion));
            }
            previewed.extend((self.previews_left < left).then_some(id));
        }
        if self.is_exhausted
            && let Some(links) = &mut survey.links
        {
            links.exhausted_by = previewed;
        }
    }

    /// Returns the suggestion for one finding, and corrects the safety of its fix.
    fn suggest(
        &mut self,
        finding: &mut Finding,
        severity: Severity,
        is_shown: bool,
    ) -> Option<Suggestion> {
        let language = self.commands.language();
        let safe_fix = finding.fix.as_ref().filter(|it| it.safety == Safety::Safe);
        let changes = match &finding.fix {
            Some(fix)
                if finding.changes.is_empty()
                    && (language != Language::Xml || safe_fix.is_some()) =>
            {
                self.commands.changes_by(&fix.edits)
            }
            _ => std::mem::take(&mut finding.changes),
        };
        let mut command = self.commands.of(&changes);
        let is_runnable = command.is_some() && language != Language::Xml;
        let mut effect = match safe_fix {
            _ if is_runnable && is_shown => Some(self.preview(&changes, None, Some(severity))),
            // The summary counts the safe fixes, even of findings that are not shown.
            Some(fix) => Some(self.preview(&changes, Some(&fix.edits), None)),
            None => is_runnable.then(|| {
                self.implied(&changes)
                    .because("the finding is not shown in full")
            }),
        };
        if let Some(fix) = finding.fix.as_mut().filter(|it| it.safety == Safety::Safe) {
            match &mut effect {
                Some(effect) if effect.is_disruptive => fix.safety = Safety::Unsafe,
                // Without a simulation, the rule knows better than the kind of edit whether anything moves.
                Some(effect) if is_runnable && !effect.is_withheld => effect.summary = None,
                Some(_) if is_runnable => {}
                _ => effect = None,
            }
        }
        command.take_if(|_| effect.as_ref().is_some_and(|it| it.is_withheld));
        Some(Suggestion::new(
            finding.help.take()?,
            command,
            language,
            effect,
        ))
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
        if only_operations && implied.summary.is_none() && self.cluster.node_statuses().is_empty() {
            return implied.because("only operations change");
        }
        let Some(left) = self.previews_left.checked_sub(1) else {
            self.is_exhausted = true;
            let mut effect = implied.because("the limit of previews for one file was reached");
            // Within the budget, this command might be withheld.
            if severity.is_some() && !only_operations {
                effect.mark_unchecked();
            }
            return effect;
        };
        self.previews_left = left;
        let judge = |trial: &Trial<'_, '_, '_>| {
            let effect = trial.effect();
            let Some(harm) = severity.and_then(|own| trial.harm(effect.as_ref(), |new| new > own))
            else {
                return effect;
            };
            let mut effect = effect.unwrap_or_else(|| self.implied(changes).because(INCOMPLETE));
            effect.withhold(&harm.to_string());
            Some(effect)
        };
        let original = Original {
            linter: self.linter,
            cluster: self.cluster,
            related: self.related,
        };
        let edits = edits
            .map(<[_]>::to_vec)
            .or_else(|| self.commands.edits_for(changes));
        edits
            .and_then(|edits| original.try_edits(&edits, judge))
            .unwrap_or_else(|| implied.because(INCOMPLETE))
    }

    fn implied(&self, changes: &[Change]) -> Effect {
        Effect::implied(changes.iter().filter_map(|it| self.commands.impact(it)))
    }
}

impl Linter {
    /// Returns the effect of replacing one XML text with another, with secrets redacted. `None` if one is malformed.
    pub(crate) fn effect_between(
        &self,
        old: &SourceFile,
        new: &SourceFile,
        related: &[SourceFile],
    ) -> Option<Effect> {
        let (parsed, related) = (parse(old).ok()?, RelatedFiles::read(related));
        let cluster = self
            .config
            .cluster(&parsed, &related.companions)
            .with_hosts(&related.hosts);
        let effect = self.effect_of(
            &cluster,
            &self.config.cluster(&parse(new).ok()?, &related.companions),
        )?;
        Some(effect.redacted(&Secrets::of([old, new])))
    }

    pub(super) fn effect_of(&self, old: &Cluster<'_>, new: &Cluster<'_>) -> Option<Effect> {
        let mut options = DiffOptions::default();
        (options.pacemaker, options.now) = (self.config.pacemaker, self.config.now);
        options.agents.clone_from(&self.config.agents);
        options.skips_failures = true;
        options.use_files_of(old, old);
        let diff = Diff::new(old.parsed(), new.parsed(), &options).ok()?;
        Some(Effect::of(&diff, [old, new]))
    }
}
