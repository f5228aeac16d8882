//! Writes the crm or pcs commands of one step, and verifies them with the reader of scripts.

use super::selection::describe;
use super::tree::Tree;
use super::{PlanError, Planner, read, secrets, shared, tree_of};
use crate::cib::Parsed;
use crate::cluster::Cluster;
use crate::input::Translation;
use crate::readers::Environment;
use crate::simulation::change::definition::words::Tool;
use crate::simulation::change::difference::ElementPair;
use crate::simulation::change::element::Element;
use crate::simulation::change::script::edits::{Difference, PHASES};
use crate::simulation::change::script::{crm_edits, pcs_edits};
use crate::simulation::diff::changes::compare;
use crate::text::{SourceFile, crm_word, shell_word};
use crate::value::placeholder::is_unknown;

impl Planner<'_> {
    /// Returns the commands that turn `current` into `goal`, and leaves their result in `current`.
    pub(super) fn commands(
        &self,
        tool: Tool,
        current: &mut SourceFile,
        goal: &Cluster<'_>,
    ) -> Result<Vec<String>, PlanError> {
        let goal_tree = tree_of(goal.parsed())?;
        let source = self.source(&goal_tree);

        let mut all = Vec::new();
        let mut phases = PHASES.into_iter();
        loop {
            let base = current.clone();
            let parsed = read(&base)?;
            let comparison = compare(&self.cluster(&parsed), goal);
            let changes = comparison.changes;
            let Some(first) = changes.first() else {
                return Ok(all);
            };

            let tree = tree_of(&parsed)?;
            let merged =
                match shared::apply(&tree, &goal_tree, &source, &comparison.shared, &changes) {
                    Some(base) => {
                        let text = base.to_source(&parsed);
                        source.merge(&base, &compare(&self.cluster(&read(&text)?), goal).changes)
                    }
                    None => source.merge(&tree, &changes),
                };
            let resources = changes.iter().filter(|change| change.object.is_resource());
            let renames: Vec<_> = resources
                .filter_map(|change| Some((change.old_id.clone()?, change.id.clone())))
                .collect();
            let before = parsed.raw_configuration().unwrap_or_default();
            let after = merged.to_raw();
            let difference = Difference::new(
                ElementPair::new(Element::root(&before), Element::root(&after)),
                tool,
            );
            let failure = || self.inexpressible(format!("the change to {}", describe(first)));
            let edits = phases
                .by_ref()
                .map(|phase| difference.edits(phase, &renames))
                .find(|edits| !edits.is_empty());

            let mut commands = Vec::new();
            for edit in edits.ok_or_else(failure)? {
                let written = match tool {
                    Tool::Crm => crm_edits::commands(&edit, &difference),
                    Tool::Pcs => pcs_edits::commands(&edit, &difference),
                };
                commands.extend(written.map_err(|error| self.inexpressible(error.what))?);
            }

            commands
                .iter()
                .try_for_each(|it| secrets::check_masks(it))?;
            *current = replay(&commands, &parsed, &goal_tree)
                .ok_or_else(failure)?
                .to_source(&parsed);
            all.append(&mut commands);
        }
    }
}

/// Applies commands as pcs 0.11 and crmsh do. Returns `None` if the reader refuses one.
fn replay(commands: &[String], base: &Parsed<'_>, goal: &Tree) -> Option<Tree> {
    // The reader takes a value such as `pa$word` for a placeholder, so it sees a plain word instead.
    let values = goal
        .descendants()
        .flat_map(|element| &element.attributes)
        .map(|(_, value)| value);
    let literals: Vec<_> = values
        .filter(|value| is_unknown(value) || value.contains('$'))
        .zip(0..)
        .map(|(value, number)| (value, format!("literal{number}of-plan")))
        .collect();

    let mut script = format!("#!/bin/sh\nexport CIB_file=copy\n{}\n", commands.join("\n"));
    for (value, word) in &literals {
        script = script
            .replace(&format!("\"{value}\""), &format!("\"{word}\""))
            .replace(&crm_word(&format!("/{value}/")), &format!("/{word}/"))
            .replace(&shell_word(value), word)
            .replace(&crm_word(value), word);
    }

    for (variable, value) in [
        ("\npcs ", "\npcs -f copy "),
        ("$force ", ""),
        ("$operation", "stonith op"),
        ("$target", "target"),
        ("\"$score\"", ""),
    ] {
        script = script.replace(variable, value);
    }

    let environment = Environment {
        is_plan: true,
        ..Environment::default()
    };
    let script = SourceFile::new("plan.sh", script);
    let result = Translation::applied_with(&script, base, environment, &|_, _| None)?;
    if !result.unread().is_empty() {
        return None;
    }

    let mut tree = Tree::of(&read(result.source()).ok()?)?;
    tree.edit_all(&mut |element| {
        for (_, value) in &mut element.attributes {
            if let Some((literal, _)) = literals.iter().find(|(_, word)| word == value) {
                value.clone_from(literal);
            }
        }
    });
    Some(tree)
}
