//! Writes the steps of a plan as a shell script, with the effect of each as a comment.

use super::{PlanError, Planner, read};
use crate::change::definition::words::Tool;
use crate::change::script::pcs::RELEASE_WORDS;
use crate::cluster::node_files::with_files_of;
use crate::diff::changes::compare;
use crate::diff::{Effects, checksum, sections};
use crate::drill::reconfigure::Reconfiguration;
use crate::text::{SourceFile, shell_word};

const HEADER: &str = "\
#!/bin/sh
# A plan of `cib-lint diff`. Run it on one node, which needs cib-lint. To try it on a file, set CIB_file.
# It stops at the first error. With the argument --force, it overrides the validation of crm or pcs.
";

/// One transaction.
pub(super) struct Step {
    pub(super) commands: Vec<String>,
    pub(super) result: SourceFile,
    /// The resources that must be stopped afterwards.
    pub(super) stopped: Vec<String>,
}

impl Planner<'_> {
    pub(super) fn script(
        &self,
        tool: Tool,
        steps: &[Step],
        notes: &[String],
    ) -> Result<String, PlanError> {
        let (old, ignored) = (self.old.parsed(), &self.options.diff.ignored);
        let mut lines = vec![HEADER.trim_end().to_owned()];
        lines.extend(notes.iter().map(|note| comment(&format!("Note: {note}"))));
        lines.push("set -eu".to_owned());
        let flags: Vec<_> = ignored
            .iter()
            .map(|pattern| format!(" --ignore={}", shell_word(pattern)))
            .collect();
        lines.push("command -v cib-lint >/dev/null || { echo \"$0: cib-lint is not installed\" >&2; exit 1; }".to_owned());
        lines.push(format!(
            "has_checksum() {{ cib-lint checksum{} - | grep -q \"^$1\"; }}",
            flags.concat()
        ));
        lines.extend(
            include_str!("functions.sh")
                .lines()
                .skip(2)
                .map(str::to_owned),
        );
        if tool == Tool::Pcs {
            lines.push(RELEASE_WORDS.trim_end().to_owned());
        }

        let mut results = Vec::new();
        for step in steps {
            results.push(sections::apply(old, &read(&step.result)?.0));
        }
        let clusters: Vec<_> = results
            .iter()
            .map(|result| with_files_of(self.cluster(result), self.old))
            .collect();
        let (mut simulation, mut previous) = (
            Reconfiguration::start(self.old, self.options.diff.now),
            self.old,
        );
        for (number, (step, cluster)) in (1..).zip(steps.iter().zip(&clusters)) {
            let title = if step.stopped.is_empty() {
                "apply the changes"
            } else {
                "stop what is renamed or deleted"
            };
            lines.push(format!("\n# Step {number} of {}: {title}", steps.len()));
            simulation = simulation.and_then(|mut it| it.apply(cluster, None).map(|()| it));
            let effects = match &simulation {
                Ok(it) => describe(Effects::new(
                    it,
                    [previous, cluster],
                    &compare(previous, cluster).changes,
                )),
                Err(why) => vec![format!("the effect is not known, because {}", why.reason)],
            };
            lines.extend(effects.iter().map(|effect| comment(&format!("  {effect}"))));
            lines.push(format!("begin {}", checksum(previous.parsed(), ignored)));
            lines.extend(
                step.commands
                    .iter()
                    .map(|command| match command.strip_prefix("pcs ") {
                        Some(arguments) => format!("pcs -f \"$copy\" {arguments}"),
                        None => format!("CIB_file=$copy {command}"),
                    }),
            );
            lines.push(format!("commit {}", checksum(cluster.parsed(), ignored)));
            lines.extend(
                step.stopped
                    .iter()
                    .map(|id| format!("require_stopped {}", shell_word(id))),
            );
            previous = cluster;
        }
        Ok(lines.join("\n") + "\n")
    }
}

/// Returns a comment that no name can end.
fn comment(text: &str) -> String {
    format!("# {}", text.replace(char::is_control, " "))
}

fn describe(mut effects: Effects) -> Vec<String> {
    let mut lines: Vec<_> = effects
        .fenced
        .iter()
        .map(|node| format!("fence {node}"))
        .collect();
    lines.extend(
        effects
            .unfenced
            .iter()
            .map(|it| format!("unfence {}", it.node)),
    );
    effects.actions.sort_by_key(|action| action.sequence);
    for action in &effects.actions {
        let nodes = match (&action.from, &action.to) {
            (Some(from), Some(to)) if from != to => format!("from {from} to {to}"),
            (from, to) => format!(
                "on {}",
                from.as_deref().or(to.as_deref()).unwrap_or_default()
            ),
        };
        let separator = if action.reason.is_empty() { "" } else { ": " };
        lines.push(format!(
            "{} {} {nodes}{separator}{}",
            action.kind.name(),
            action.resource,
            action.reason
        ));
    }
    if lines.is_empty() {
        lines.push("no resource starts, stops or moves".to_owned());
    }
    if !effects.is_from_status {
        lines.push("(from a cold start: the old configuration has no status)".to_owned());
    }
    lines
}
