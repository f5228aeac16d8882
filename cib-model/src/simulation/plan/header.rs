//! Writes the comment with which a plan begins, for the person who approves it.

use super::{Plan, PlanFormat};

/// The parts of a plan's text.
#[derive(Debug)]
pub(super) struct Parts {
    format: PlanFormat,
    /// The actions of each step.
    actions: Vec<Vec<String>>,
    /// The script without its first line, or the patch.
    body: String,
}

/// Adds the lines of a review to the comment: the `changes` before the actions, and their `consequences` after them.
pub fn add_review(plan: &mut Plan, changes: &[String], consequences: &[String]) {
    if let Some(parts) = &plan.parts {
        plan.text = parts.text(changes, consequences, &plan.notes);
    }
}

impl Parts {
    pub(super) fn new(format: PlanFormat, actions: Vec<Vec<String>>, body: String) -> Self {
        Self {
            format,
            actions,
            body,
        }
    }

    pub(super) fn text(
        &self,
        changes: &[String],
        consequences: &[String],
        notes: &[String],
    ) -> String {
        let mut lines = changes.to_vec();
        for (number, actions) in (1..).zip(&self.actions) {
            lines.push(match self.actions.len() {
                1 => "Actions:".to_owned(),
                _ => format!("Actions of step {number}:"),
            });
            lines.extend(actions.iter().map(|action| format!("  {action}")));
        }

        lines.extend_from_slice(consequences);
        lines.extend(notes.iter().map(|note| format!("Note: {note}")));
        lines.extend(self.way_back());

        // No name or value may end the comment: a line break does so in a script, and two hyphens in XML.
        for line in &mut lines {
            *line = line.replace(char::is_control, " ");
        }

        if self.format == PlanFormat::Patch {
            let comment = lines.join("\n  ").replace("--", "- -").replace("--", "- -");
            return format!("<!--\n  {comment}\n-->\n{}", self.body);
        }
        format!("#!/bin/sh\n# {}\n\n{}", lines.join("\n# "), self.body)
    }

    fn way_back(&self) -> [String; 2] {
        let undo = match self.format {
            PlanFormat::Patch => "write a plan with before.xml as the new configuration".to_owned(),
            format => format!(
                "run `cib-lint diff --live --prune --format {} -o undo.sh before.xml`, then `sh undo.sh`",
                format.name()
            ),
        };
        [
            "To go back: first save the CIB with `(umask 077; cibadmin -Q >before.xml)`;"
                .to_owned(),
            format!("  later, {undo}."),
        ]
    }
}
