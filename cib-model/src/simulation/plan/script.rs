//! Writes the steps of a plan as a shell script: first their commands, then the code that runs them.

use super::prediction::Prediction;
use crate::simulation::change::script::pcs::RELEASE_WORDS;
use crate::text::{SourceFile, shell_word};

const USAGE: &str = r#"# Run this plan on one node, which needs cib-lint. To try it on a file, set CIB_file. With the argument --force, it
# overrides the validation of crm or pcs. With --missing-nodes-are-off, it also runs on a node without quorum.
#
# The code below tries all steps on a copy, applies each as one transaction, and resumes if you run the plan again.
set -eu
command -v cib-lint >/dev/null || { echo "$0: cib-lint is not installed" >&2; exit 1; }"#;

/// One transaction.
pub(super) struct Step {
    pub(super) commands: Vec<String>,
    pub(super) result: SourceFile,
    /// The resources that must be stopped afterwards.
    pub(super) stopped: Vec<String>,
}

/// Returns the script without its first comment. The checksum leaves out the `ignored` values.
pub(super) fn write(steps: &[Step], prediction: &Prediction, ignored: &[String]) -> String {
    let mut lines = Vec::new();
    for (number, step) in (1..).zip(steps) {
        lines.push(format!(
            "# Step {number} of {}: {}",
            steps.len(),
            step.title()
        ));
        lines.extend(step.function(number));
    }

    lines.push(USAGE.to_owned());
    lines.extend(settings(steps, ignored));
    lines.extend(
        include_str!("functions.sh")
            .lines()
            .skip(2)
            .map(str::to_owned),
    );

    let calls = calls(steps, prediction);
    lines.extend(checks_for(&calls));
    lines.extend(calls);
    lines.join("\n") + "\n"
}

impl Step {
    fn title(&self) -> &'static str {
        if self.stopped.is_empty() {
            "apply the changes"
        } else {
            "stop what is renamed or deleted"
        }
    }

    /// Returns the function that runs the commands on the copy.
    fn function(&self, number: usize) -> Vec<String> {
        let mut lines = vec![format!("step_{number}() {{")];
        for command in &self.commands {
            lines.push(match command.strip_prefix("pcs ") {
                Some(arguments) => format!("  pcs -f \"$copy\" {arguments}"),
                None => format!("  CIB_file=$copy {command}"),
            });
        }
        // The shell allows no empty function.
        if self.commands.is_empty() {
            lines.push("  :".to_owned());
        }
        lines.push("}\n".to_owned());
        lines
    }
}

/// Returns the definitions that differ from plan to plan.
fn settings(steps: &[Step], ignored: &[String]) -> Vec<String> {
    let flags: Vec<_> = ignored
        .iter()
        .map(|pattern| format!(" --ignore={}", shell_word(pattern)))
        .collect();
    let stopped: Vec<_> = steps.iter().flat_map(|step| step.stopped.clone()).collect();
    let mut lines = vec![
        format!(
            "has_checksum() {{ cib-lint checksum{} - | grep -q \"^$1\"; }}",
            flags.concat()
        ),
        format!("stops_first={}", shell_word(&stopped.join(" "))),
    ];

    let commands = || steps.iter().flat_map(|step| &step.commands);
    let uses = |variable: &str| commands().any(|command| command.contains(variable));
    let is_pcs = commands().any(|command| command.starts_with("pcs "));
    if is_pcs && ["$operation", "$score", "$target"].into_iter().any(uses) {
        lines.push(format!(
            "# shellcheck disable=SC2034\n{{\n{RELEASE_WORDS}}}"
        ));
    }
    lines
}

/// Returns the lines that rehearse the steps, apply them, and check the result.
fn calls(steps: &[Step], prediction: &Prediction) -> Vec<String> {
    let sums = &prediction.checksums;
    let mut lines = vec![format!("\nbegin {}", sums.join(" "))];
    for (number, sum) in sums.iter().enumerate().skip(1) {
        lines.push(format!(
            "if is_pending {number}; then step_{number}; prepare {number} {sum}; fi"
        ));
    }

    lines.push("# All steps have worked on the copy. Apply them, and check the result.".to_owned());
    for (number, step) in (1..).zip(steps) {
        lines.push(format!(
            "commit {number} {} {}",
            sums[number - 1],
            sums[number]
        ));

        for id in &step.stopped {
            lines.push(format!(
                "if is_pending {}; then require_stopped {}; fi",
                number + 1,
                shell_word(id)
            ));
        }
    }

    lines.extend_from_slice(&prediction.checks);
    lines.push("finish".to_owned());
    lines
}

/// Returns the functions of `checks.sh` that these lines need.
fn checks_for(calls: &[String]) -> Vec<String> {
    let mut functions = Vec::new();
    for function in include_str!("checks.sh").split("\n\n") {
        let Some((name, _)) = function.lines().find_map(|line| line.split_once("() {")) else {
            continue;
        };
        if calls
            .iter()
            .chain(&functions)
            .any(|code| code.contains(name))
        {
            functions.push(function.trim_end().to_owned());
        }
    }
    functions
}
