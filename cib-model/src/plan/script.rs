//! Writes the steps of a plan as a shell script, with the effect of each as a comment.

use std::collections::{BTreeMap, BTreeSet};

use super::{PlanError, Planner, read};
use crate::change::definition::words::Tool;
use crate::change::script::pcs::RELEASE_WORDS;
use crate::cluster::node_files::with_files_of;
use crate::diff::changes::Series;
use crate::diff::{Effects, checksum, sections};
use crate::drill::InstanceRole;
use crate::drill::reconfigure::Reconfiguration;
use crate::text::{SourceFile, shell_word};

const HEADER: &str = "\
#!/bin/sh
# A plan of `cib-lint diff`. Run it on one node, which needs cib-lint. To try it on a file, set CIB_file.
# It tries all steps on a copy before it changes the cluster, and resumes if you run it again.
# With the argument --force, it overrides the validation of crm or pcs.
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
        let mut results = Vec::new();
        for step in steps {
            results.push(sections::apply(old, &read(&step.result)?.0));
        }
        let sums: Vec<_> = [old]
            .into_iter()
            .chain(&results)
            .map(|it| checksum(it, ignored))
            .collect();
        let clusters: Vec<_> = results
            .iter()
            .map(|result| with_files_of(self.cluster(result), self.old))
            .collect();
        let mut lines = self.preamble(tool, steps, notes);
        lines.push(format!("\nbegin {}", sums.join(" ")));
        let mut simulation = Reconfiguration::start(self.old, self.options.diff.now);
        let mut series = Series::default();
        let (mut previous, mut announced) = (self.old, BTreeSet::new());
        for (number, (step, cluster)) in (1..).zip(steps.iter().zip(&clusters)) {
            simulation = simulation.and_then(|mut it| it.apply(cluster, None).map(|()| it));
            let effects = match &simulation {
                Ok(it) => {
                    let changes = series.compare(previous, cluster).changes;
                    let effects = Effects::new(it, [previous, cluster], &changes);
                    announced.extend(effects.actions.iter().map(|it| it.resource.clone()));
                    describe(effects)
                }
                Err(why) => vec![format!("the effect is not known, because {}", why.reason)],
            };
            lines.push(format!(
                "\n# Step {number} of {}: {}",
                steps.len(),
                step.title()
            ));
            lines.extend(effects.iter().map(|effect| comment(&format!("  {effect}"))));
            lines.extend(step.rehearsal(number, &sums[number]));
            previous = cluster;
        }
        lines.push(
            "\n# All steps have worked on the copy. Apply them, and check the result.".to_owned(),
        );
        lines.extend(commits(steps, &sums));
        match &simulation {
            Ok(simulation) => lines.extend(expectations(simulation, &announced)),
            Err(_) => lines.push(
                "warn 'not checked: whether the services run, because the effect of this plan is not known'".to_owned(),
            ),
        }
        Ok(lines.join("\n") + "\nfinish\n")
    }

    /// Returns the header, the notes and the functions.
    fn preamble(&self, tool: Tool, steps: &[Step], notes: &[String]) -> Vec<String> {
        let mut lines = vec![HEADER.trim_end().to_owned()];
        lines.extend(notes.iter().map(|note| comment(&format!("Note: {note}"))));
        let mut functions = include_str!("functions.sh")
            .lines()
            .skip(1)
            .map(str::to_owned);
        // A directive for shellcheck applies to the whole file if it is above the first command.
        lines.extend(functions.next());
        lines.push("set -eu".to_owned());
        lines.push("command -v cib-lint >/dev/null || { echo \"$0: cib-lint is not installed\" >&2; exit 1; }".to_owned());
        let patterns = self.options.diff.ignored.iter();
        let flags: Vec<_> = patterns
            .map(|it| format!(" --ignore={}", shell_word(it)))
            .collect();
        lines.push(format!(
            "has_checksum() {{ cib-lint checksum{} - | grep -q \"^$1\"; }}",
            flags.concat()
        ));
        let stopped: Vec<_> = steps.iter().flat_map(|step| step.stopped.clone()).collect();
        lines.push(format!("stops_first={}", shell_word(&stopped.join(" "))));
        lines.extend(functions);
        if tool == Tool::Pcs {
            lines.push(RELEASE_WORDS.trim_end().to_owned());
        }
        lines
    }
}

impl Step {
    fn title(&self) -> &'static str {
        if self.stopped.is_empty() {
            "apply the changes"
        } else {
            "stop what is renamed or deleted"
        }
    }

    /// Returns the lines that run the commands on the copy, which then has the checksum `sum`.
    fn rehearsal(&self, number: usize, sum: &str) -> Vec<String> {
        let mut lines = vec![format!("if is_pending {number}; then")];
        for command in &self.commands {
            lines.push(match command.strip_prefix("pcs ") {
                Some(arguments) => format!("  pcs -f \"$copy\" {arguments}"),
                None => format!("  CIB_file=$copy {command}"),
            });
        }
        lines.push(format!("  prepare {number} {sum}\nfi"));
        lines
    }
}

/// Returns the lines that apply the steps. `sums` has the checksum before the first, and after each.
fn commits(steps: &[Step], sums: &[String]) -> Vec<String> {
    let mut lines = Vec::new();
    for (number, step) in (1..).zip(steps) {
        lines.push(format!(
            "commit {number} {} {}",
            sums[number - 1],
            sums[number]
        ));
        for id in &step.stopped {
            let next = number + 1;
            lines.push(format!(
                "if is_pending {next}; then require_stopped {}; fi",
                shell_word(id)
            ));
        }
    }
    lines
}

/// Returns the lines that check the `announced` resources, if they run in the end.
fn expectations(simulation: &Reconfiguration<'_, '_>, announced: &BTreeSet<String>) -> Vec<String> {
    let mut roles: BTreeMap<&str, Vec<InstanceRole>> = BTreeMap::new();
    for instance in simulation.latest().initial_placement().instances {
        if instance.node.is_some() && announced.contains(instance.resource) {
            roles
                .entry(instance.resource)
                .or_default()
                .push(instance.role);
        }
    }
    let mut lines = Vec::new();
    for (id, roles) in roles {
        // A cold start assumes that all nodes are online.
        let count = if simulation.is_from_status {
            roles.len()
        } else {
            1
        };
        lines.push(format!("expect_running {} {count}", shell_word(id)));
        if roles.contains(&InstanceRole::Promoted) {
            lines.push(format!("expect_promoted {}", shell_word(id)));
        }
    }
    lines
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
