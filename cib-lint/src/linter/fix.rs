//! Applies the fixes of findings to a text until none is left. Does no I/O.

mod overlap;
mod verify;

use std::fmt;

use cib_model::input::{FileKind, OtherFormat, Translation};
use cib_model::{SourceFile, Span, parse};
use cib_rules::{Rule, Safety};
use foldhash::HashSet;
use overlap::partition_disjoint;
use verify::FixVerifier;

use crate::linter::Linter;
use crate::linter::preview::Previews;
use crate::linter::related::RelatedFiles;
use crate::linter::trial::Original;
use crate::report::effect::Effect;
use crate::report::{Report, ReportedFinding, ReportedFix};
use crate::text::sanitize::plain;

/// The maximum number of rounds of linting and fixing.
const MAX_ROUNDS: usize = 10;

/// The result of fixing a text.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Fixed {
    /// The fixed text, under the original name. Only the spans that the fixes name have changed.
    pub source: SourceFile,
    /// The findings that remain in the fixed text. A fix that no safety would apply is [`Safety::Manual`] here.
    pub report: Report,
    /// The applied fixes, in order of application.
    pub applied: Vec<Attempt>,
    /// The fixes that were rejected as harmful or ineffective, each with the reason.
    pub refused: Vec<(Attempt, FixRejection)>,
    /// The effect of all applied fixes on the running cluster.
    pub effect: FixEffect,
    /// The effect in words, such as "this restarts `db`". `None` if nothing has changed, or the text is no cluster.
    pub effect_description: Option<String>,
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

/// The refusal to fix crm or pcs text: fixes edit XML.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "cannot fix {name}: it is not XML; correct the cluster with `{change}`, or fix the output of `{export}`"
)]
pub struct FixError {
    name: String,
    change: &'static str,
    export: &'static str,
}

/// A fix that was tried.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attempt {
    /// The rule that offered the fix.
    pub rule: &'static Rule,
    /// A short description of the fix.
    pub title: String,
    /// The line of its finding, in the text as it was when the fix was tried.
    pub line: u32,
    /// What a fix that was rejected as [`FixRejection::Disruptive`] or [`FixRejection::Harmful`] would do, such as
    /// "restarts `db`".
    pub effect: Option<String>,
    /// The span of its finding.
    span: Span,
}

/// The reason why a fix was not applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
#[doc(alias = "Refusal")]
pub enum FixRejection {
    /// The edits of the fix overlap, or lie outside the text.
    Misplaced,
    /// The text would no longer be well-formed.
    Malformed,
    /// The fix would change the kind of document, or `epoch`, `num_updates` or `admin_epoch`, which belong to the
    /// cluster.
    OtherDocument,
    /// The rule with this id would report more findings, at least as severe as the fixed one.
    MoreFindings(&'static str),
    /// The finding would remain.
    NoEffect,
    /// Each fix leads to another one, without end.
    Endless,
    /// The fix would act on a service or a node, and only safe fixes were requested. See [`Attempt::effect`].
    Disruptive,
    /// The fix would take a service down, or enable fencing that is broken. See [`Attempt::effect`].
    Harmful,
}

impl Linter {
    /// Applies all fixes with a safety of `least` or higher. [`Safety::Manual`] fixes are never applied.
    ///
    /// All fixes that do not overlap are applied at once. The result is then linted and fixed again, up to ten times.
    ///
    /// A fix is kept only if the text stays well-formed, its finding is gone, and no rule of the catalogue, enabled or
    /// not, reports more than before, except for findings milder than the fixed one. It must not take a service down, or
    /// enable fencing that is broken. With [`Safety::Safe`], the fixes together must also leave every service and node
    /// alone. Never fails: a text that cannot be parsed is returned unchanged.
    ///
    /// [`fix_in_cluster`](Self::fix_in_cluster) is the complete call, which also takes the related files.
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
    /// let fixed = Linter::new(Config::default()).fix(&source, Safety::Safe);
    /// assert_eq!(
    ///     fixed.source.text(),
    ///     source.text().replace("node1:vm1, node1:vm1", "node1:vm1")
    /// );
    /// assert_eq!(fixed.applied[0].rule.id, "hostlist-duplicate");
    /// assert_eq!(fixed.applied[0].line, 4);
    /// assert!(fixed.refused.is_empty());
    /// ```
    pub fn fix(&self, source: &SourceFile, least: Safety) -> Fixed {
        self.fix_beside(source, &[], least)
    }

    /// Fixes one file as `--fix` does: like [`fix`](Self::fix), but a CIB is judged together with `corosync.conf` and the
    /// other related files. `files` has all files of the cluster, with or without `source`.
    pub fn fix_in_cluster<'f>(
        &self,
        source: &SourceFile,
        files: impl IntoIterator<Item = &'f SourceFile>,
        least: Safety,
    ) -> Result<Fixed, FixError> {
        if Translation::reads(source) {
            let (change, export) = match OtherFormat::of(source) {
                Some(OtherFormat::Pcs | OtherFormat::PcsCommands) => ("pcs", "pcs cluster cib"),
                _ => ("crm configure edit", "crm configure show xml"),
            };
            return Err(FixError {
                name: plain(source.name()).into_owned(),
                change,
                export,
            });
        }

        // Nothing tells to which of several CIBs the other files belong.
        let (cibs, others): (Vec<_>, Vec<_>) = files
            .into_iter()
            .partition(|file| FileKind::is_read_as_cib(file));
        let mut related = Vec::new();
        if FileKind::is_read_as_cib(source) && cibs.len() <= 1 {
            related.extend(others.into_iter().cloned());
        }
        Ok(self.fix_beside(source, &related, least))
    }

    fn fix_beside(&self, source: &SourceFile, related: &[SourceFile], least: Safety) -> Fixed {
        // Without previews, each fix has the safety that its rule claims. The verifier checks that claim.
        let plain = self.without_previews();

        let mut fixed = Fixed {
            source: source.with_text(source.text()),
            report: plain.lint_beside(source, related),
            applied: Vec::new(),
            refused: Vec::new(),
            effect: FixEffect::Harmless,
            effect_description: None,
        };
        let is_endless = (0..MAX_ROUNDS).all(|_| {
            let Some(next) = fixed.apply_round(self, source, related, least) else {
                return false;
            };
            fixed.report = plain.lint_beside(&next, related);
            fixed.source = next;
            true
        });
        if is_endless {
            let open = candidates(&fixed.report, least);
            let open = open.map(|candidate| (candidate.attempt(), FixRejection::Endless));
            fixed.refused = open.collect();
        }
        if self.previews != Previews::None {
            fixed.report = self.lint_beside(&fixed.source, related);
        }

        let held_back: HashSet<_> = fixed.held_back().collect();
        if let Some(file) = fixed.report.files.first_mut() {
            mark_as_manual(&mut file.findings, |finding| held_back.contains(&finding));
        }

        if !fixed.applied.is_empty() {
            let effect = self.effect_between(source, &fixed.source, related);
            fixed.effect_description = effect.as_ref().map(describe_effect);
            fixed.effect = match effect {
                Some(effect) if effect.is_disruptive => FixEffect::Disruptive,
                Some(effect) if effect.reason.is_none() => FixEffect::Harmless,
                _ => FixEffect::Unknown,
            };
        }
        fixed
    }

    /// Returns a report whose first file is `source`.
    fn lint_beside(&self, source: &SourceFile, related: &[SourceFile]) -> Report {
        if related.is_empty() {
            return self.lint(source);
        }
        let files = std::iter::once(source).chain(related);
        self.lint_cluster(
            &files
                .map(|file| file.with_text(file.text()))
                .collect::<Vec<_>>(),
        )
    }
}

/// Marks the fixes of some findings as manual. `is_held_back` gets the id of the rule, and the span.
pub(crate) fn mark_as_manual(
    findings: &mut [ReportedFinding],
    is_held_back: impl Fn((&'static str, Span)) -> bool,
) {
    for finding in findings {
        if let Some(fix) = &mut finding.fix
            && is_held_back((finding.rule.id, finding.primary.span))
        {
            fix.safety = Safety::Manual;
        }
    }
}

fn describe_effect(effect: &Effect) -> String {
    match (&effect.summary, &effect.reason) {
        (Some(summary), None) => format!("this {summary}"),
        (None, None) => "this starts, stops and moves no service".to_owned(),
        (Some(summary), Some(reason)) => {
            format!("this {summary} (not simulated, because {reason})")
        }
        (None, Some(reason)) => format!("the effect was not simulated, because {reason}"),
    }
}

impl Fixed {
    /// Returns the rule and the span of each finding whose fix would be rejected with any safety.
    pub(crate) fn held_back(&self) -> impl Iterator<Item = (&'static str, Span)> {
        self.refused
            .iter()
            .filter(|(_, reason)| *reason != FixRejection::Disruptive)
            .map(|(attempt, _)| (attempt.rule.id, attempt.span))
    }

    /// Applies one round of non-overlapping fixes. Returns the new text, or `None` if no fix could be applied.
    fn apply_round(
        &mut self,
        linter: &Linter,
        unfixed: &SourceFile,
        related: &[SourceFile],
        least: Safety,
    ) -> Option<SourceFile> {
        self.refused.clear();
        let mut open: Vec<_> = candidates(&self.report, least).collect();
        if open.is_empty() {
            return None;
        }
        // All corrections come before any addition: they can change what has to be added, as `promotable` does for monitors.
        open.sort_by_key(Candidate::only_adds);
        let (parsed, files) = (parse(&self.source).ok()?, RelatedFiles::read(related));
        let cluster = linter
            .config
            .cluster(&parsed, &files.companions)
            .with_hosts(&files.hosts);
        let original = Original {
            linter,
            cluster: &cluster,
            related: &files,
        };
        // Each round can be harmless while their sum is not.
        let undisturbed = (least == Safety::Safe).then_some((unfixed, related));
        while !open.is_empty() {
            let (mut taken, mut later) = partition_disjoint(open);
            if later.iter().any(|it| !it.only_adds()) {
                later.extend(taken.extract_if(.., |it| it.only_adds()));
            }
            let mut verifier = FixVerifier::new(original, undisturbed);
            verifier.bisect(&taken);
            self.refused.append(&mut verifier.refused);
            if let Some(next) = verifier.result {
                self.applied
                    .extend(verifier.accepted.iter().map(Candidate::attempt));
                return Some(next);
            }
            open = later;
        }
        None
    }
}

/// A finding with its fix.
#[derive(Clone, Copy)]
struct Candidate<'r> {
    finding: &'r ReportedFinding,
    fix: &'r ReportedFix,
}

impl Candidate<'_> {
    /// Returns whether the fix only adds elements. Adding the first child replaces the `/>` of its parent.
    fn only_adds(&self) -> bool {
        let mut edits = self.fix.edits.iter();
        edits.all(|edit| edit.text.starts_with('>') || edit.span.is_empty())
    }

    fn attempt(&self) -> Attempt {
        Attempt {
            rule: self.finding.rule,
            title: self.fix.title.clone(),
            line: self.finding.primary.start.line,
            effect: None,
            span: self.finding.primary.span,
        }
    }
}

fn candidates(report: &Report, least: Safety) -> impl Iterator<Item = Candidate<'_>> {
    let offered = report
        .files
        .iter()
        .take(1)
        .flat_map(|file| &file.findings)
        .filter_map(|finding| {
            let fix = finding.fix.as_ref()?;
            Some(Candidate { finding, fix })
        });
    offered.filter(move |it| it.fix.safety >= least && it.fix.safety != Safety::Manual)
}

impl fmt::Display for FixRejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Misplaced => "its edits overlap or are outside the file",
            Self::Malformed => "the XML would no longer be well-formed",
            Self::OtherDocument => {
                "it would change the version or the root element of the document"
            }
            Self::MoreFindings(rule) => {
                return write!(
                    f,
                    "`{rule}` would then report a problem too; correct both by hand"
                );
            }
            Self::NoEffect => "the problem would remain",
            Self::Endless => "each fix leads to another one",
            Self::Harmful => "it would harm the running cluster",
            Self::Disruptive => "it would disturb the running cluster",
        })
    }
}
