//! The steps of a script: each change that reaches the running cluster starts a transition of its own.

use super::{Run, base, labels};
use crate::readers::draft::{Element, SpannedText, writer};
use crate::readers::store::refusal::{self, Outcome};
use crate::readers::store::{Store, nvsets};
use crate::text::{SourceFile, Span};

/// The maximum number of steps that are simulated.
pub(crate) const MAX_STEPS: usize = 100;

/// One step of a script.
#[derive(Debug)]
pub(crate) struct Step {
    /// The span of the command.
    pub(crate) span: Span,
    /// The command with the values of its variables, and without any word that may be a secret. It can be empty.
    pub(crate) command: String,
    /// The CIB after the step. Its status has the transient attributes and tickets that the script has changed so far.
    /// An attribute without a value is deleted.
    pub(crate) cib: SourceFile,
    pub(crate) operation: Option<Operation>,
    /// Whether the script has changed a transient attribute so far.
    pub(crate) has_attributes: bool,
    /// Whether this is only the stop with which a restart or a deletion begins.
    pub(crate) is_preparation: bool,
}

/// What a step does to the running cluster, apart from changing its configuration.
#[derive(Debug, Clone)]
pub(crate) enum Operation {
    Cleanup(Cleanup),
    SetAttribute,
    SetTicket,
    /// Stops these nodes, which the status has in standby.
    Stop(Vec<String>),
    /// Starts these nodes. Without a name, it is the one that is offline.
    Start(Vec<String>),
    Fence(String),
    /// Declares that a lost node is off.
    Confirm,
}

/// A command that makes the cluster forget failures.
#[derive(Debug, Clone)]
pub(crate) struct Cleanup {
    /// The resource, which stands for its whole group, clone or bundle. `None` for all.
    pub(crate) resource: Option<String>,
    pub(crate) node: Option<String>,
    /// Whether the history of healthy instances is forgotten too, and with it the definition that they started with.
    pub(crate) is_refresh: bool,
}

impl Run<'_> {
    /// Ends a step, if the configuration of the cluster has changed since the last one.
    pub(super) fn commit(&mut self, span: Span) {
        if !self.files.is_edited() && std::mem::take(&mut self.is_changed) {
            self.add_step(span, None);
        }
    }

    pub(super) fn add_step(&mut self, span: Span, operation: Option<Operation>) {
        if self.steps.len() <= MAX_STEPS {
            let root = self
                .root
                .clone()
                .unwrap_or_else(|| Element::new("cib", Span::NONE));
            let cib = base::assemble(root, self.configuration.clone(), self.status.clone());
            let mut text = writer::write(&cib).text;
            text.shrink_to_fit();
            let configurations = [&self.configuration, &self.committed];
            self.steps.push(Step {
                span,
                command: labels::label(&self.command, self.remote_host.as_ref(), configurations),
                cib: SourceFile::new("", text),
                operation,
                has_attributes: self.status.elements().any(|it| it.tag() == "node_state"),
                is_preparation: false,
            });
        }
    }

    /// Makes a step in which resources are stopped, as before a restart or deletion.
    pub(super) fn stop_first(&mut self, words: &[SpannedText], ids: &[SpannedText]) -> Outcome {
        // Nothing runs in a copy.
        if self.copy.is_some() {
            return Ok(());
        }
        let old = self.configuration.clone();
        self.change(words, |store| ids.iter().try_for_each(|id| stop(store, id)))?;
        let earlier = self.steps.len();
        self.commit(refusal::command_span(words));
        if let Some(step) = self.steps.get_mut(earlier) {
            step.is_preparation = true;
        }
        (self.configuration, self.is_changed) = (old, true);
        Ok(())
    }
}

fn stop(store: &mut Store, id: &SpannedText) -> Outcome {
    let pair = nvsets::implied(id, "target-role", "Stopped");
    nvsets::update_nvset(store.find_mut(id)?, "meta_attributes", id.span(), &[pair]);
    Ok(())
}
