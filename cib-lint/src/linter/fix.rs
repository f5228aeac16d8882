//! Applies the fixes of findings to a text until none is left. Does no I/O.

mod overlap;
mod verify;

use std::fmt;

use cib_model::SourceFile;
use cib_model::text::{Edit, apply_edits};
use cib_rules::{Rule, Safety};
use overlap::partition_disjoint;
use verify::Snapshot;

use crate::linter::preview::Previews;
use crate::linter::{Config, Linter};
use crate::report::{Report, ReportedFinding, ReportedFix};

/// The maximum number of rounds of linting and fixing.
const MAX_ROUNDS: usize = 10;

/// The result of fixing a text.
#[derive(Debug)]
#[non_exhaustive]
pub struct Fixed {
    /// The fixed text, under the original name. Only the spans that the fixes name have changed.
    pub source: SourceFile,
    /// The findings that remain in the fixed text.
    pub report: Report,
    /// The applied fixes, in order of application.
    pub applied: Vec<Attempt>,
    /// The fixes that were rejected as harmful or ineffective, each with the reason.
    pub refused: Vec<(Attempt, FixRejection)>,
}

/// A fix that was tried.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Attempt {
    /// The rule that offered the fix.
    pub rule: &'static Rule,
    /// A short description of the fix.
    pub title: String,
    /// The line of its finding, in the text as it was when the fix was tried.
    pub line: u32,
    /// What a fix that was rejected as [`FixRejection::Disruptive`] would do, such as "restarts `db`".
    pub effect: Option<String>,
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
}

impl Linter {
    /// Applies all fixes with a safety of `least` or higher. [`Safety::Manual`] fixes are never applied.
    ///
    /// All fixes that do not overlap are applied at once. The result is then linted and fixed again, up to ten times.
    ///
    /// A fix is kept only if the text stays well-formed, its finding is gone, and no rule of the catalogue, enabled or
    /// not, reports more than before, except for findings milder than the fixed one. With [`Safety::Safe`], the
    /// fixes together must also leave every service and node alone. Never fails: a text that cannot be parsed is returned
    /// unchanged.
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

    /// Like [`fix`](Self::fix), and judges each fix together with `corosync.conf` and the other related files of a CIB.
    pub(crate) fn fix_beside(
        &self,
        source: &SourceFile,
        related: &[SourceFile],
        least: Safety,
    ) -> Fixed {
        // Without previews, each fix has the safety that its rule claims. The verifier checks that claim.
        let plain = self.without_previews();
        let strict = self.with_all_rules().with_previews(Previews::None);
        let mut fixed = Fixed {
            source: source.with_text(source.text()),
            report: plain.lint_beside(source, related),
            applied: Vec::new(),
            refused: Vec::new(),
        };
        let is_endless = (0..MAX_ROUNDS).all(|_| {
            let Some(next) = fixed.apply_round(&strict, source, related, least) else {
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

    /// Returns a linter with every rule enabled, because a fix must not violate the disabled rules either.
    fn with_all_rules(&self) -> Self {
        let mut config: Config = self.config().clone();
        let wanted = |rule: &&Rule| config.rules.iter().all(|own| own.id != rule.id);
        let others: Vec<_> = cib_rules::ALL.iter().copied().filter(wanted).collect();
        config.rules.extend(others);
        Self::new(config)
    }
}

impl Fixed {
    /// Applies one round of non-overlapping fixes. Returns the new text, or `None` if no fix could be applied.
    fn apply_round(
        &mut self,
        strict: &Linter,
        original: &SourceFile,
        related: &[SourceFile],
        least: Safety,
    ) -> Option<SourceFile> {
        self.refused.clear();
        let mut open: Vec<_> = candidates(&self.report, least).collect();
        if open.is_empty() {
            return None;
        }
        let before = Snapshot::new(&self.source, related, strict)?;
        while !open.is_empty() {
            let (taken, later) = partition_disjoint(open);
            let mut verifier = FixVerifier {
                source: &self.source,
                undisturbed: (least == Safety::Safe).then_some(original),
                strict,
                related,
                before: &before,
                accepted: Vec::new(),
                result: None,
                refused: Vec::new(),
            };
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
    fn attempt(&self) -> Attempt {
        Attempt {
            rule: self.finding.rule,
            title: self.fix.title.clone(),
            line: self.finding.primary.start.line,
            effect: None,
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

/// Verifies fixes, and uses bisection to find those that must be rejected.
struct FixVerifier<'r> {
    source: &'r SourceFile,
    /// The text before all rounds, if the fixes must not act on the cluster that runs with it.
    undisturbed: Option<&'r SourceFile>,
    strict: &'r Linter,
    related: &'r [SourceFile],
    before: &'r Snapshot,
    accepted: Vec<Candidate<'r>>,
    /// The text after all accepted fixes.
    result: Option<SourceFile>,
    refused: Vec<(Attempt, FixRejection)>,
}

impl<'r> FixVerifier<'r> {
    /// Accepts the fixes if they pass together. Otherwise tries each half in turn.
    fn bisect(&mut self, fixes: &[Candidate<'r>]) {
        let together = [&self.accepted, fixes].concat();
        let mut effect = None;
        let result = self.try_apply(&together).and_then(|result| {
            effect = self.disruption(&result);
            effect
                .is_none()
                .then_some(result)
                .ok_or(FixRejection::Disruptive)
        });
        match result {
            Ok(result) => {
                self.accepted = together;
                self.result = Some(result);
            }
            Err(refusal) => match fixes {
                [] => {}
                [one] => self.refused.push((
                    Attempt {
                        effect,
                        ..one.attempt()
                    },
                    refusal,
                )),
                _ => {
                    let (first, second) = fixes.split_at(fixes.len() / 2);
                    self.bisect(first);
                    self.bisect(second);
                }
            },
        }
    }

    /// Describes the effect of a fixed text, if that rules it out.
    fn disruption(&self, result: &SourceFile) -> Option<String> {
        let effect = self
            .strict
            .effect_between(self.undisturbed?, result, self.related)?;
        effect.summary.filter(|_| effect.is_disruptive)
    }

    /// Applies these fixes and verifies the result.
    fn try_apply(&self, fixes: &[Candidate<'r>]) -> Result<SourceFile, FixRejection> {
        let text = self.source.text();
        let edits = fixes.iter().flat_map(|candidate| &candidate.fix.edits);
        let mut edits: Vec<Edit> = edits.cloned().collect();
        edits.sort_by_key(|edit| edit.span);
        if !are_valid_edits(&edits, text) {
            return Err(FixRejection::Misplaced);
        }
        let result = self.source.with_text(apply_edits(text, &edits));
        let after =
            Snapshot::new(&result, self.related, self.strict).ok_or(FixRejection::Malformed)?;
        let findings: Vec<_> = fixes.iter().map(|candidate| candidate.finding).collect();
        self.before.verify(&after, &findings).map(|()| result)
    }
}

/// Returns whether the edits are sorted, disjoint and within the text.
fn are_valid_edits(edits: &[Edit], text: &str) -> bool {
    let mut done = 0;
    edits.iter().all(|edit| {
        let range = edit.span.range();
        let is_valid = done <= range.start && text.get(range.clone()).is_some();
        done = range.end;
        is_valid
    })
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
                    "`{rule}` would report another problem; correct both by hand"
                );
            }
            Self::NoEffect => "the problem would remain",
            Self::Endless => "each fix leads to another one",
            Self::Disruptive => "it would disturb the running cluster",
        })
    }
}
