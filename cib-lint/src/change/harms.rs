//! Adds what a prediction shows to a review: a finding for each outage, and a warning for each lost failover, colocation or
//! fencing level, and for a new node that would be fenced.

use std::slice;

use cib_model::SourceFile;
use cib_model::diff::Harm;
use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;
use cib_rules::finding::Finding;
use cib_rules::internal::CHANGE_CAUSES_OUTAGE;
use cib_rules::{Severity, Subject};

use crate::compare::DiffReport;
use crate::compare::services::Outage;
use crate::linter::Linter;
use crate::linter::allow::describe_entry;
use crate::linter::review::{Allowed, Excuse, FileInfo, Review};
use crate::report::FileReport;
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::objects::quoted_names;

/// Returns a review of the new `sources` that has only the predicted harms.
pub(crate) fn review(prediction: &DiffReport, sources: &[SourceFile], linter: &Linter) -> Review {
    let services = &prediction.services;
    let findings = services
        .outages
        .iter()
        .map(|outage| finding(outage, prediction));
    let mut review = linter.review_of(CHANGE_CAUSES_OUTAGE, findings.collect(), sources);

    let warning = |message: String| NotChecked::new(Cause::Regression, &prediction.new, message);
    for outage in &services.outages {
        if let Some(excuse) = excuse(outage, &review) {
            let rule = CHANGE_CAUSES_OUTAGE.id;
            let message = format!(
                "{}; {}",
                describe(outage, prediction, ""),
                excuse.describe(rule)
            );
            review.not_checked.push(NotChecked {
                rule: Some(rule),
                ..warning(message)
            });
        }
    }
    if let Some(clause) = services.describe_new_export() {
        review.not_checked.push(NotChecked {
            help: Some(
                "run `cib-lint status` on the new export to see whether this change is the cause"
                    .to_owned(),
            ),
            ..warning(format!("{clause}, unlike the old one"))
        });
    }
    for loss in &services.losses {
        let event = loss
            .event
            .as_ref()
            .map(|event| format!(", for example {event}"));
        let message = format!(
            "this change {}{}",
            services.describe_loss(loss),
            event.unwrap_or_default()
        );
        review.not_checked.push(warning(message));
    }
    for lost in prediction.lost_fallbacks() {
        review.not_checked.push(NotChecked {
            nodes: lost.nodes.clone(),
            ..warning(lost.message.clone())
        });
    }
    for node in prediction.fenced_new_nodes() {
        let message = format!(
            "this change adds node {}, which Pacemaker fences unless it is started first",
            quote_value(&node)
        );
        review.not_checked.push(NotChecked {
            nodes: vec![node],
            ..warning(message)
        });
    }
    review
}

/// `remark` goes between the outage and the state that it depends on.
fn describe(outage: &Outage, prediction: &DiffReport, remark: &str) -> String {
    let effect = prediction
        .services
        .describe_outages(outage, slice::from_ref(outage));
    let effect = outage.phase.qualify(&effect);
    match &outage.caveat {
        Some(caveat) => format!("this change {effect}{remark} {}", caveat.clause),
        None => format!("this change {effect}{remark}"),
    }
}

fn finding(outage: &Outage, prediction: &DiffReport) -> Finding {
    let mut message = describe(outage, prediction, " as a side effect");
    if let Some(cause) = prediction.cause_of_outage(&outage.primitives) {
        message = format!("{message}: see {cause}");
    }
    Finding::new(
        Subject::new(outage.kind, &outage.service),
        outage.span,
        message,
    )
    .affects(
        outage
            .primitives
            .iter()
            .map(|id| Subject::new("primitive", id)),
    )
    .help(help(outage))
}

fn help(outage: &Outage) -> String {
    let role = if outage.harm == Harm::NotPromoted {
        "Unpromoted"
    } else {
        "Stopped"
    };
    let remedy = match &outage.caveat {
        Some(caveat) => format!("{} before you apply the change", caveat.remedy),
        None => "correct the change".to_owned(),
    };
    format!(
        "{remedy}, or set `target-role={role}` on {} if the outage is intended; to accept the finding, add {}, and remove it after the merge",
        quoted_names(&outage.primitives),
        describe_entry(CHANGE_CAUSES_OUTAGE, &outage.service)
    )
}

/// Returns the setting or comment because of which an outage does not fail the run.
fn excuse(outage: &Outage, review: &Review) -> Option<Excuse> {
    if let Some(open) = review
        .report
        .findings()
        .find(|finding| finding.primary.span == outage.span)
    {
        return (open.severity == Severity::Info).then_some(Excuse::Severity);
    }
    let allowed = review
        .allowed
        .iter()
        .find(|allowed| allowed.finding.primary.span == outage.span);
    Some(allowed.map_or(Excuse::Ignore, |allowed| {
        Excuse::Allow(allowed.reason.clone())
    }))
}

impl Review {
    /// Adds the [`review`] of the harms to the cluster with this main file.
    ///
    /// Of several crm files, the report has only those with findings. For each file that is inserted, returns its index in
    /// `harms`, and that in the report.
    pub(crate) fn add_harms(&mut self, main_file: usize, harms: Self) -> Vec<(usize, usize)> {
        let mut inserted = Vec::new();
        let mut indexes = Vec::new();
        for (file, file_info) in harms.report.files.into_iter().zip(harms.file_infos) {
            let mut files = self.report.files.iter().zip(&self.file_infos);
            let known =
                files.position(|(own, info)| info.main_file == main_file && own.name == file.name);
            // The settings files stay last.
            let index = known.unwrap_or(self.file_infos.len());
            if known.is_none() {
                inserted.push((indexes.len(), index));
                self.report.files.insert(
                    index,
                    FileReport {
                        name: file.name,
                        findings: Vec::new(),
                    },
                );
                self.file_infos.push(FileInfo::new(main_file));
            }
            indexes.push(index);

            self.file_infos[index]
                .records
                .extend(file_info.records.iter().cloned());
            let findings = &mut self.report.files[index].findings;
            findings.extend(file.findings);
            findings.stable_sort_by_key(|finding| (finding.primary.span, finding.rule.id));
        }

        for allowed in harms.allowed {
            self.allowed.push(Allowed {
                file: indexes[allowed.file],
                ..allowed
            });
        }
        for warning in harms.not_checked {
            self.not_checked.push(NotChecked {
                main_file: Some(main_file),
                ..warning
            });
        }
        inserted
    }
}
