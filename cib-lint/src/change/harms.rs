//! Adds what a prediction shows to a review: a finding for each outage and for swapped machines, and a warning for each concern.

use std::slice;

use cib_model::SourceFile;
use cib_model::diff::Harm;
use cib_model::value::DateTime;
use cib_rules::Subject;
use cib_rules::finding::Finding;
use cib_rules::internal::{CHANGE_CAUSES_OUTAGE, MACHINE_OF_ANOTHER_NODE};

use crate::compare::DiffReport;
use crate::compare::services::Outage;
use crate::linter::Linter;
use crate::linter::allow::describe_entry;
use crate::linter::review::Review;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::objects::quoted_names;

/// Returns a review of the new `sources` that has only the predicted harms.
pub(crate) fn review(prediction: &DiffReport, sources: &[SourceFile], linter: &Linter) -> Review {
    let services = &prediction.services;
    let now = linter.config().now;
    let outages = services.outages.iter();
    let mut findings: Vec<_> = outages
        .map(|outage| (CHANGE_CAUSES_OUTAGE, finding(outage, prediction, now)))
        .collect();
    let swap = prediction.swap.as_ref();
    findings.extend(swap.map(|swap| (MACHINE_OF_ANOTHER_NODE, swap.finding())));
    let mut review = linter.review_of(findings, sources);

    let warning = |message: String| NotChecked::new(Cause::Regression, &prediction.new, message);
    for outage in &services.outages {
        if let Some(excuse) = review.excuse(CHANGE_CAUSES_OUTAGE, outage.span) {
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
    for concern in prediction.concerns() {
        review.not_checked.push(NotChecked {
            help: concern.help,
            nodes: concern.nodes,
            rule: concern.rule,
            ..warning(concern.message)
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

fn finding(outage: &Outage, prediction: &DiffReport, now: Option<DateTime>) -> Finding {
    let remark = if outage.is_new {
        ""
    } else {
        " as a side effect"
    };
    let mut message = describe(outage, prediction, remark);
    if !outage.is_new
        && let Some(cause) = prediction.cause_of_outage(&outage.primitives)
    {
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
    .help(help(outage, now))
}

fn help(outage: &Outage, now: Option<DateTime>) -> String {
    let role = if outage.harm == Harm::NotPromoted {
        "Unpromoted"
    } else {
        "Stopped"
    };
    let remedy = match &outage.caveat {
        Some(caveat) => format!("{} before you apply the change", caveat.remedy),
        None if outage.is_new => "remove the obstacle that `cib-lint drill` shows".to_owned(),
        None => "correct the change".to_owned(),
    };
    format!(
        "{remedy}, or set `target-role={role}` on {} if the outage is intended; to accept the finding, add {}, and remove it after the merge",
        quoted_names(&outage.primitives),
        describe_entry(CHANGE_CAUSES_OUTAGE, &outage.service, now)
    )
}

impl Review {
    /// Adds the [`review`] of the harms to a cluster.
    ///
    /// Of several crm files, the report has only those with findings. For each file that is inserted, returns its index in
    /// `harms`, and that in the report.
    pub(crate) fn add_harms(&mut self, cluster: ClusterId, harms: Self) -> Vec<(usize, usize)> {
        let mut inserted = Vec::new();
        for (part, file) in harms.report.files.into_iter().enumerate() {
            let mut files = self.report.files.iter();
            let known = files.position(|own| own.cluster == Some(cluster) && own.name == file.name);
            let index = known.unwrap_or_else(|| {
                // The settings files stay last.
                let index = self
                    .report
                    .files
                    .partition_point(|own| own.cluster.is_some());
                let new = self.main_file(cluster).sibling(&file.name);
                self.report.files.insert(index, new);
                inserted.push((part, index));
                index
            });

            let own = &mut self.report.files[index];
            own.all_findings.extend(file.all_findings);
            own.sort();
        }

        for warning in harms.not_checked {
            self.not_checked.push(NotChecked {
                cluster: Some(cluster),
                ..warning
            });
        }
        inserted
    }
}
