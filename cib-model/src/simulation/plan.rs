//! Writes the script or patch that turns one configuration into another, without touching the state in it.
//!
//! | module | step |
//! |---|---|
//! | `selection` | chooses the differences to apply |
//! | `tree`, `values`, `merge`, `shared` | apply them to a copy of the old configuration, which gives the goal |
//! | `safety` | refuses traps, or adds a step that stops resources first |
//! | `commands` | writes and replays commands until the goal is reached |
//! | `secrets` | notes the secrets in the text |
//! | `prediction`, `header` | simulate the steps, and announce their actions in a comment |
//! | `script` | adds the guards and the checks of the result |
//! | `causes` | merges all changes but one, to test whether that one causes an action |
//!
//! ```
//! use cib_model::plan::{Plan, PlanFormat, PlanOptions};
//! use cib_model::{SourceFile, parse};
//!
//! let old = r#"<configuration><crm_config/><nodes/><resources></resources><constraints/></configuration>"#;
//! let new = old.replace("<resources>", r#"<resources><primitive id="web" class="systemd" type="nginx"/>"#);
//! let (old, new) = (SourceFile::new("old.xml", old), SourceFile::new("new.xml", new));
//! let plan = Plan::new(&parse(&old)?, &parse(&new)?, PlanFormat::Crm, &PlanOptions::default())?;
//! assert!(plan.text.contains("primitive web systemd:nginx"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub(crate) mod causes;
mod commands;
mod error;
pub(crate) mod header;
mod merge;
mod prediction;
mod safety;
mod script;
mod secrets;
mod selection;
mod shared;
mod tree;
mod values;

pub use error::PlanError;
use header::Parts;
use merge::Source;
use script::Step;
use selection::{Selection, describe};
use tree::Tree;

use crate::cib::gap::is_pcs_output;
use crate::cib::{Parsed, parse};
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::facts::{self, Schema};
use crate::schema::is_valid;
use crate::simulation::change::definition::words::Tool;
use crate::simulation::change::difference::ElementPair;
use crate::simulation::change::element::Element;
use crate::simulation::change::patch::render_patch;
use crate::simulation::diff::{Diff, DiffOptions};
use crate::text::{SourceFile, quote_value};

/// The form of a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PlanFormat {
    /// A shell script that calls pcs.
    Pcs,
    /// A shell script that calls crm.
    Crm,
    /// XML for `cibadmin --patch`.
    Patch,
}

impl PlanFormat {
    /// Returns `pcs`, `crm` or `patch`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Pcs => "pcs",
            Self::Crm => "crm",
            Self::Patch => "patch",
        }
    }
}

/// The settings of a plan.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct PlanOptions {
    /// The settings of the comparison.
    pub diff: DiffOptions,
    /// Whether the plan may delete resources.
    pub prune: bool,
}

/// The way from one configuration to another.
#[derive(Debug)]
#[non_exhaustive]
pub struct Plan {
    /// The script or patch. It contains the secrets that are new or changed.
    pub text: String,
    /// The differences that stay, the secrets in the text, and the side effects that no order of steps avoids.
    pub notes: Vec<String>,
    /// The configuration afterwards, as XML with all its secrets.
    pub result: SourceFile,
    /// The parts of the text. `None` if there is nothing to change.
    parts: Option<Parts>,
}

impl Plan {
    /// Writes a plan, and verifies that it has the wanted result.
    ///
    /// # Errors
    ///
    /// [`PlanError`] if no safe plan exists in this format.
    pub fn new(
        old: &Parsed<'_>,
        new: &Parsed<'_>,
        format: PlanFormat,
        options: &PlanOptions,
    ) -> Result<Self, PlanError> {
        let cluster = options.diff.old_cluster(old);
        let plan = |format| {
            Planner {
                old: &cluster,
                format,
                options,
            }
            .plan(new)
        };
        let mut result = plan(format);
        if let Err(PlanError::Inexpressible { others, .. }) = &mut result {
            others.extend(
                [PlanFormat::Pcs, PlanFormat::Crm, PlanFormat::Patch]
                    .into_iter()
                    .filter(|other| *other != format && plan(*other).is_ok()),
            );
        }
        result
    }

    fn from_parts(parts: Parts, notes: Vec<String>, result: SourceFile) -> Self {
        Self {
            text: parts.text(&[], &[], &notes),
            notes,
            result,
            parts: Some(parts),
        }
    }

    fn without_changes(text: String, notes: Vec<String>, result: SourceFile) -> Self {
        Self {
            text,
            notes,
            result,
            parts: None,
        }
    }
}

struct Planner<'p> {
    old: &'p Cluster<'p>,
    format: PlanFormat,
    options: &'p PlanOptions,
}

impl Planner<'_> {
    fn plan(&self, new: &Parsed<'_>) -> Result<Plan, PlanError> {
        let old = self.old.parsed();
        if is_pcs_output(old) || old.is_script {
            return Err(incomplete(old.source));
        }

        let old_tree = tree_of(old)?;
        let new = self.cluster(new);
        let (goal_tree, mut notes) = self.goal(&old_tree, &new)?;
        let goal = goal_tree.to_source(old);
        let before = old_tree.to_source(old);
        let (wanted, unchanged) = (read(&goal)?, read(&before)?);
        let check_secrets = |text: &str| secrets::check(text, &unchanged, &wanted, self.format);
        let wanted = self.cluster(&wanted);
        let diff = self.check_goal(&wanted, &new)?;
        notes.extend(safety::check_traps(&diff)?);
        let stopped = safety::resources_to_stop(self.old, &diff);
        let tool = match self.format {
            PlanFormat::Pcs => Tool::Pcs,
            PlanFormat::Crm => Tool::Crm,
            PlanFormat::Patch => {
                let text = self.patch(&goal_tree, &stopped)?;
                notes.extend(check_secrets(&text)?);
                if diff.changes.is_empty() {
                    return Ok(Plan::without_changes(text, notes, goal.clone()));
                }

                let actions =
                    prediction::describe(diff.effects.as_ref().map_err(|why| &*why.reason));
                return Ok(Plan::from_parts(
                    Parts::new(self.format, vec![actions], text),
                    notes,
                    goal.clone(),
                ));
            }
        };
        if diff.changes.is_empty() {
            let text = "#!/bin/sh\n# Nothing to change.\n".to_owned();
            return Ok(Plan::without_changes(text, notes, goal.clone()));
        }

        let mut result = before.clone();
        let mut steps = Vec::new();
        let mut add_step = |goal: &Cluster<'_>, stopped| {
            let commands = self.commands(tool, &mut result, goal)?;
            steps.push(Step {
                commands,
                result: result.clone(),
                stopped,
            });
            Ok(())
        };
        if !stopped.is_empty() {
            let disabled = with_disabled(&old_tree, &stopped).to_source(old);
            add_step(&self.cluster(&read(&disabled)?), stopped)?;
        }
        add_step(&wanted, Vec::new())?;

        let commands: Vec<_> = steps.iter().map(|step| step.commands.join("\n")).collect();
        notes.extend(check_secrets(&commands.join("\n"))?);

        let prediction = self.predict(&steps)?;
        let body = script::write(&steps, &prediction, &self.options.diff.ignored);
        Ok(Plan::from_parts(
            Parts::new(self.format, prediction.actions, body),
            notes,
            result,
        ))
    }

    /// Returns the old configuration with the selected changes, and notes on the others.
    fn goal(&self, old: &Tree, new: &Cluster<'_>) -> Result<(Tree, Vec<String>), PlanError> {
        let tree = tree_of(new.parsed())?;
        let source = self.source(&tree);
        let mut selection = Selection::new(self.old, new, self.options)?;
        let mut notes = std::mem::take(&mut selection.notes);
        notes.extend(shared::copy_notes(&tree, &selection.changes));
        let Some(base) = shared::apply(old, &tree, &source, &selection.shared, &selection.changes)
        else {
            return Ok((source.merge(old, &selection.changes), notes));
        };
        let text = base.to_source(self.old.parsed());
        let rest = Selection::new(&self.cluster(&read(&text)?), new, self.options)?;
        Ok((source.merge(&base, &rest.changes), notes))
    }

    /// Checks that the goal has all selected changes and is valid, and simulates it as one step.
    fn check_goal(&self, goal: &Cluster<'_>, new: &Cluster<'_>) -> Result<Diff, PlanError> {
        let old = self.old.parsed();
        let rest = Selection::new(goal, new, self.options)?;
        if let Some(change) = rest.changes.iter().chain(&rest.shared).next() {
            let subject = describe(change);
            return Err(PlanError::Refused(format!(
                "{subject} has a masked, shared or inherited value that a plan cannot change; change it by hand"
            )));
        }
        if let Some(schema) = self.schema()
            && !is_valid(goal.parsed(), schema)
            && is_valid(old, schema)
        {
            return Err(PlanError::Refused(format!(
                "Pacemaker would reject the result; check the new configuration with `cib-lint --schema {}`",
                schema.validate_with
            )));
        }

        let mut options = self.options.diff.clone();
        options.skips_failures = true;
        Diff::of_clusters([self.old, goal], None, &options).map_err(PlanError::Fragment)
    }

    fn patch(&self, goal: &Tree, stopped: &[String]) -> Result<String, PlanError> {
        let old = self.old.parsed();
        if old.cib.epoch.is_none() {
            return Err(self.inexpressible(
                "a change to anything but the output of `cibadmin --query`".to_owned(),
            ));
        }
        if let Some(id) = stopped.first() {
            return Err(self.inexpressible(format!(
                "that {} must stop before it is renamed or deleted",
                quote_value(id)
            )));
        }

        let before = old.raw_configuration().unwrap_or_default();
        let after = goal.to_raw();
        let release = Some(self.old.version).filter(|release| self.old.surely_runs(*release));
        render_patch(
            &old.cib,
            ElementPair::new(Element::root(&before), Element::root(&after)),
            release,
        )
        .map_err(|error| self.inexpressible(error.what))
    }

    fn cluster<'c>(&self, parsed: &'c Parsed<'c>) -> Cluster<'c> {
        changed_cluster(self.old, parsed, &self.options.diff.agents)
    }

    fn schema(&self) -> Option<&'static Schema> {
        facts::schema(self.old.cib.validate_with.as_ref()?.as_str())
    }

    fn source(&self, tree: &Tree) -> Source {
        Source::new(tree, self.schema().map(|schema| schema.version))
    }

    fn inexpressible(&self, what: String) -> PlanError {
        PlanError::inexpressible(self.format, what)
    }
}

fn with_disabled(configuration: &Tree, ids: &[String]) -> Tree {
    let mut tree = configuration.clone();
    tree.edit_all(&mut |element| {
        if element.is_resource() && ids.iter().any(|id| id == element.id()) {
            values::set_value(element, "meta_attributes", "target-role", Some("Stopped"));
        }
    });
    tree.make_ids_unique();
    tree
}

fn read(source: &SourceFile) -> Result<Parsed<'_>, PlanError> {
    parse(source).map_err(|_| incomplete(source))
}

fn tree_of(parsed: &Parsed<'_>) -> Result<Tree, PlanError> {
    Tree::of(parsed).ok_or_else(|| incomplete(parsed.source))
}

fn incomplete(source: &SourceFile) -> PlanError {
    PlanError::Refused(format!(
        "{} does not show a whole configuration; use the output of `cibadmin --query`",
        source.name()
    ))
}
