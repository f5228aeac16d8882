//! Decides whether `diff` withholds a patch. Unlike a script, a patch is applied by a pipe, before anyone can read it.

use cib_rules::internal::MACHINE_OF_ANOTHER_NODE;

use super::consequences::gates::{ChangeGate, Reaction};
use super::{Consequence, DiffReport, DiffResult};

fn describe(harm: &Consequence) -> String {
    match harm.rule {
        Some(rule) => format!("new error: {} [{rule}]", harm.message),
        None => harm.message.clone(),
    }
}

impl DiffReport {
    /// Returns the message with which the patch for this change is withheld. `fail_on` has only the results that the user has named.
    pub(crate) fn refuse_patch(&self, fail_on: &[DiffResult]) -> Option<String> {
        let harms = self.with_reaction(ChangeGate::Patch, Reaction::Fail);
        // Each node that gets the machine of another has its own entry.
        let harms = harms.filter(|harm| harm.rule != Some(MACHINE_OF_ANOTHER_NODE.id));
        let mut parts: Vec<_> = harms.clone().map(describe).collect();
        if !parts.is_empty() && self.has_changes() && !fail_on.contains(&DiffResult::Never) {
            for help in harms.filter_map(|harm| harm.help.as_ref()) {
                if !parts.contains(help) {
                    parts.push(help.clone());
                }
            }
            parts.push("to write the patch anyway, use `--fail-on never`".to_owned());
            return Some(format!("no patch was written: {}", parts.join("; ")));
        }

        // With `change`, the exit status only says that there is something to apply.
        let mut results = fail_on.iter().filter(|it| **it != DiffResult::Change);
        let reason = match results.find(|result| self.may_have(**result))? {
            _ if !self.is_predicted() => "its effect cannot be predicted",
            DiffResult::Disruption => "it disrupts a service",
            _ => "it makes the cluster worse",
        };
        Some(format!(
            "no patch was written: the change fails `--fail-on`, because {reason}; \
             review it without `--format patch`, and to write the patch anyway, use only `--fail-on never`"
        ))
    }
}
