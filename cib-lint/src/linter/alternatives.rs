//! Lints texts that are not one configuration: guides with several examples, and scripts and templates with branches.

use cib_model::input::{FileId, Translation};
use cib_rules::Rule;
use cib_rules::finding::Finding;
use cib_rules::internal::traits;
use foldhash::HashSet;

use super::RelatedFiles;
use super::survey::CibInfo;
use super::{Linter, RuleFindings};

impl Linter {
    /// Adds the findings of the alternatives in a text, except those that repeat the location or message of another.
    pub(super) fn add_alternative_findings(
        &self,
        translation: &Translation,
        found: &mut RuleFindings,
        survey: &mut CibInfo,
    ) {
        let (mut spans, mut messages) = (HashSet::default(), HashSet::default());
        let mut known = 0;
        // The quorum settings of the commands apply to all alternatives. Those of the role do not apply to its tasks.
        let no_files = RelatedFiles::default();
        let generated = match translation.role() {
            None => no_files.with_generated(translation),
            Some(_) => None,
        };
        let related = generated.as_ref().unwrap_or(&no_files);
        for alternative in translation.alternatives() {
            for (rule, finding) in &found[known..] {
                spans.insert((rule.id, finding.primary.span));
                messages.insert((rule.id, finding.message.clone()));
            }
            known = found.len();
            let Ok(parsed) = alternative.parse() else {
                continue;
            };
            let mut own_survey = CibInfo::default();
            own_survey.omits_commands = survey.omits_commands;
            let to_original_span = |place| alternative.original(place);
            let own = self.lint_derived(
                &parsed,
                related,
                alternative.language(),
                &mut own_survey,
                to_original_span,
            );
            survey.suggestions.append(own_survey.suggestions);
            found.extend(own.into_iter().filter(|(rule, finding)| {
                !spans.contains(&(rule.id, finding.primary.span))
                    && !messages.contains(&(rule.id, finding.message.clone()))
            }));
        }
    }
}

/// Returns whether a finding reports a conflict between commands that may never both run.
pub(super) fn is_between_branches(
    (rule, finding): &(&'static Rule, Finding),
    translation: &Translation,
) -> bool {
    let mut related = finding.related.iter().filter(|it| it.file == FileId::Cib);
    traits(rule).reports_conflict
        && related.any(|it| translation.may_exclude(finding.primary.span, it.span))
}
