//! Decides whether `diff` withholds a patch. Unlike a script, a patch is applied by a pipe, before anyone can read it.

use cib_model::Cluster;
use cib_model::secrets::Secrets;

use super::{DiffReport, DiffResult, partition, taken_machines};

/// The kinds of consequence that always withhold a patch.
const FENCING_HARMS: [&str; 2] = ["fenced-node", "fencing"];

/// The harms of a patch. Secrets are masked.
#[derive(Debug, Default)]
pub(crate) struct PatchHarms {
    messages: Vec<String>,
    /// The ways to avoid them, as far as the state of the cluster or a mix-up causes them.
    advice: Vec<String>,
}

impl PatchHarms {
    /// Returns the message with which a patch is withheld. `fail_on` has only the results that the user has named.
    #[cfg_attr(
        not(feature = "cli"),
        expect(dead_code, reason = "only the command withholds a patch")
    )]
    pub(crate) fn refusal(&self, report: &DiffReport, fail_on: &[DiffResult]) -> Option<String> {
        let Self { messages, advice } = self;
        if !messages.is_empty() && !fail_on.contains(&DiffResult::Never) {
            let mut parts = [&messages[..], advice].concat();
            parts.push("to write the patch anyway, use `--fail-on never`".to_owned());
            return Some(format!("no patch was written: {}", parts.join("; ")));
        }

        // With `change`, the exit status only says that there is something to apply.
        let mut results = fail_on.iter().filter(|it| **it != DiffResult::Change);
        let reason = match results.find(|result| report.may_have(**result))? {
            _ if !report.is_predicted() => "its effect cannot be predicted",
            DiffResult::Disruption => "it disrupts a service",
            _ => "it makes the cluster worse",
        };
        Some(format!(
            "no patch was written: the change fails `--fail-on`, because {reason}; \
             review it without `--format patch`, and to write the patch anyway, use only `--fail-on never`"
        ))
    }

    /// `report` compares `old` with the `result` of the patch.
    pub(super) fn find(
        report: &DiffReport,
        [old, result]: [&Cluster<'_>; 2],
        secrets: &Secrets<'_>,
    ) -> Self {
        let mut harms = Self::default();
        if !report.has_changes() {
            return harms;
        }

        if let Some((risk, advice)) = partition::describe_risk(old) {
            harms.messages.push(risk);
            harms.advice.push(advice);
        }
        let taken = taken_machines::find(old, result);
        if !taken.is_empty() {
            harms.messages.extend(taken.iter().map(ToString::to_string));
            harms.advice.push(taken_machines::ADVICE.to_owned());
        }
        for text in harms.messages.iter_mut().chain(&mut harms.advice) {
            secrets.hide_in_message(text);
        }

        // A service that only runs apart from another has the kind `outage` too, but is not down.
        let is_down = !report.services.outages.is_empty();
        for consequence in &report.worse {
            if FENCING_HARMS.contains(&consequence.kind)
                || (consequence.kind == "outage" && is_down)
            {
                harms.messages.push(consequence.message.clone());
            }
        }
        harms
    }
}
