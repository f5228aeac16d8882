//! Applies the fixes of findings to a text until none is left. Does no I/O.
//!
//! Each of the `rounds` takes a `candidate` for each finding, selects those without `overlap`, and has `verify` try them on
//! a copy, if necessary together with the fixes of the findings that they leave `uncovered`. If they fail, `bisection` finds the
//! cause. The accepted copy is the original of the next round. `offers` runs the same rounds for a report, and keeps only the refusals.

mod attempt;
mod bisection;
mod candidate;
mod files;
mod offers;
mod overlap;
mod rounds;
mod uncovered;
mod verify;

use attempt::FindingKey;
pub use attempt::{Attempt, FixRejection};
use cib_model::SourceFile;
use cib_model::input::{FileKind, Translation};
use cib_model::internal::is_editable;
use cib_model::secrets::Secrets;
use cib_rules::Safety;
use files::{load, related_files, with_related};
use foldhash::HashMap;
use offers::Refusals;
use rounds::{Outcome, Rounds};

use crate::linter::{Detail, LintOptions, Linter};
use crate::report::effect::Effect;
use crate::report::{FileReport, Report};
use crate::text::sanitize::plain;

/// The result of fixing a text.
///
/// Serde and `Debug` leave out the text, which can have secrets.
#[derive(Debug, Clone, serde::Serialize)]
#[non_exhaustive]
pub struct Fixed {
    /// The fixed text, under the original name. Only the spans that the fixes name have changed.
    #[serde(skip)]
    pub source: SourceFile,
    /// The findings that remain in the fixed text. A fix that was rejected is [`Safety::Manual`] here. Those below the
    /// requested safety are marked as unverified. To verify them, and to get the causes and verdicts that raise a severity,
    /// [review](Linter::review) the fixed text.
    pub report: Report,
    /// The applied fixes, in order of application.
    pub applied: Vec<Attempt>,
    /// The fixes that were rejected as harmful or ineffective, each with the reason.
    pub refused: Vec<(Attempt, FixRejection)>,
    /// The effect of all applied fixes on the running cluster.
    pub effect: FixEffect,
    /// The effect in words, such as "this restarts `db`". `None` if nothing has changed, or the text is no cluster.
    pub effect_description: Option<String>,
    /// The values behind [`effect_description`](Self::effect_description).
    pub predicted_effect: Option<Effect>,
}

/// The effect of fixes on the running cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum FixEffect {
    /// No service and no node is affected.
    Harmless,
    /// The effect could not be simulated.
    Unknown,
    /// Pacemaker acts on a service or a node, or is likely to.
    Disruptive,
}

/// The refusal to fix a guide, a playbook, a template with branches, or the JSON of pcs.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("cannot fix {name}: it is no plain XML, crm or pcs file; edit it by hand")]
pub struct FixError {
    name: String,
}

impl FixError {
    pub(crate) fn new(source: &SourceFile) -> Self {
        Self {
            name: plain(source.name()).into_owned(),
        }
    }
}

impl Linter {
    /// Fixes one file as `--fix` does. `files` has all files of the cluster, with or without `source`: a CIB is judged
    /// together with `corosync.conf` and the other related files.
    ///
    /// Applies all fixes with a safety of `least` or higher. [`Safety::Manual`] fixes are never applied.
    ///
    /// All fixes that do not overlap are applied at once. The result is then linted and fixed again, up to ten times.
    ///
    /// A fix is kept only if the text stays well-formed, its finding is gone, and it causes only milder findings, of any
    /// rule of the catalogue. If the fixes of its further findings may be applied too, all are judged and applied together.
    /// It must not fence a node, take a service down, or cost a node its fencing or a service its
    /// failover. If the simulation does not cover a whole configuration, a fix that can act on a service is rejected.
    /// With [`Safety::Safe`], the fixes together must also leave every service alone, and so must the fix of
    /// an info whose rule is not in [`Config::selected`](crate::Config::selected).
    ///
    /// In crm and pcs text, only literal names and values are replaced. A text that cannot be parsed is returned unchanged.
    ///
    /// ```
    /// use cib_lint::{Config, Linter, Safety};
    /// use cib_model::SourceFile;
    ///
    /// let source = SourceFile::new(
    ///     "cib.xml",
    ///     r#"<resources>
    ///   <primitive id="f" class="stonith" type="external/libvirt">
    ///     <instance_attributes id="f-params">
    ///       <nvpair id="f-hosts" name="hostlist" value="node1:vm1, node1:vm1"/>
    ///     </instance_attributes>
    ///   </primitive>
    /// </resources>"#,
    /// );
    /// let fixed = Linter::new(Config::standard()).fix_in_cluster(&source, [], Safety::Safe)?;
    /// assert_eq!(
    ///     fixed.source.text(),
    ///     source.text().replace("node1:vm1, node1:vm1", "node1:vm1")
    /// );
    /// assert_eq!(fixed.applied[0].rule.id, "hostlist-duplicate");
    /// assert_eq!(fixed.applied[0].line, 4);
    /// assert!(fixed.refused.is_empty());
    /// # Ok::<(), cib_lint::FixError>(())
    /// ```
    pub fn fix_in_cluster<'f>(
        &self,
        source: &SourceFile,
        files: impl IntoIterator<Item = &'f SourceFile>,
        least: Safety,
    ) -> Result<Fixed, FixError> {
        self.fix_with_detail(source, files, least, Detail::All)
    }

    /// Like [`fix_in_cluster`](Self::fix_in_cluster), for a caller that needs only this `detail` in [`Fixed::report`].
    pub(crate) fn fix_with_detail<'f>(
        &self,
        source: &SourceFile,
        files: impl IntoIterator<Item = &'f SourceFile>,
        least: Safety,
        detail: Detail,
    ) -> Result<Fixed, FixError> {
        if !can_edit(source) {
            return Err(FixError::new(source));
        }

        let related = &related_files(source, files);
        let unfixed = load(source, related, self);
        let rounds = Rounds::new(self, &unfixed, related, least);
        let Outcome {
            file,
            applied,
            mut refused,
        } = rounds.run();

        // A fix that needs an edit by hand shows its command in any output format.
        let needs_commands = refused
            .iter()
            .any(|(_, reason)| *reason == FixRejection::NotLiteral);
        let detail = if needs_commands { Detail::All } else { detail };
        let files = with_related(&file.source, related);
        let loaded = FileKind::is_read_as_cib(source).then_some(&file);
        let mut report = self
            .lint(&files, loaded, LintOptions::SUGGESTIONS.with_detail(detail))
            .report;
        add_commands(&mut refused, &report.files[0]);
        Refusals::new(&refused).mark(&mut report.files[0]);
        mark_untried(&mut report, least);

        let mut fixed = Fixed {
            source: file.source.clone(),
            report,
            applied,
            refused,
            effect: FixEffect::Harmless,
            effect_description: None,
            predicted_effect: None,
        };
        if !fixed.applied.is_empty() {
            let effect = file
                .owned_cluster()
                .and_then(|result| rounds.total_effect(result))
                .map(|effect| effect.redacted(&Secrets::of([source, &fixed.source])));
            fixed.effect_description = effect.as_ref().map(describe_effect);
            fixed.effect = match &effect {
                Some(effect) if effect.is_disruptive => FixEffect::Disruptive,
                Some(effect) if effect.reason.is_none() => FixEffect::Harmless,
                _ => FixEffect::Unknown,
            };
            fixed.predicted_effect = effect;
        }
        Ok(fixed)
    }
}

/// Returns whether a file is of a kind that fixes may change.
pub(crate) fn can_edit(source: &SourceFile) -> bool {
    Translation::of(source).is_none_or(|translation| is_editable(source, &translation))
}

/// Copies the command and its effect from the finding of each fix that needs an edit by hand.
fn add_commands(refused: &mut [(Attempt, FixRejection)], file: &FileReport) {
    let mut suggestions = HashMap::default();
    for finding in file.findings() {
        if let Some(suggestion) = &finding.suggestion {
            suggestions.insert(FindingKey::of(finding), suggestion);
        }
    }

    for (attempt, reason) in refused {
        if *reason == FixRejection::NotLiteral
            && let Some(suggestion) = suggestions.get(&attempt.finding)
        {
            attempt.command.clone_from(&suggestion.command);
            attempt.effect = suggestion.effect_summary().map(str::to_owned);
        }
    }
}

/// Marks the remaining fixes that no round has tried, because their safety is below `least`.
fn mark_untried(report: &mut Report, least: Safety) {
    for finding in report.files.iter_mut().flat_map(FileReport::findings_mut) {
        let safety = finding.fix.as_ref().map(|fix| fix.safety);
        finding.is_fix_unverified |= safety == Some(Safety::Unsafe) && least > Safety::Unsafe;
    }
}

fn describe_effect(effect: &Effect) -> String {
    match (&effect.summary, &effect.reason) {
        (Some(summary), None) => format!("this {summary}"),
        (None, None) => "no services are affected".to_owned(),
        (Some(summary), Some(reason)) => {
            format!("this {summary} (not simulated, because {reason})")
        }
        (None, Some(reason)) => format!("the effect was not simulated, because {reason}"),
    }
}
