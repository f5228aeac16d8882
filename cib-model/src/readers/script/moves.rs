//! Runs moves and bans, whose constraints can depend on where the resource runs. Source: `crm_resource` of Pacemaker 2.1.

use super::Run;
use super::steps::Step;
use crate::readers::draft::SpannedText;
use crate::readers::store::refusal::{Outcome, command_span, refuse};
use crate::readers::store::{Move, Store, tree};

const LIFETIME: &str =
    "a move with a lifetime is shown as if it lasted; when it ends, the resource can return";

/// Finds where a resource runs after some steps. Returns `None` if that is not known.
pub(in crate::readers) type Locate<'l> = &'l dyn Fn(&[Step], &str) -> Option<Places>;

/// The nodes on which a resource runs.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Places {
    /// The nodes of the promoted instances. If there are none, those of all instances.
    pub(crate) nodes: Vec<String>,
    /// Whether they follow from a status section, instead of a cold start.
    pub(crate) is_from_status: bool,
}

/// Returns whether a resource is a promotable clone, or inside one.
pub(super) fn is_promotable(store: &Store, id: &SpannedText) -> Outcome<bool> {
    let resource = store.find(id)?;
    let elements = tree::walk(store.top_level(id.text()).unwrap_or(resource));
    let mut elements = elements.iter();
    Ok(elements.any(|it| it.tag() == "master" || it.text("name") == Some("promotable")))
}

impl Run<'_> {
    pub(super) fn move_resource(&mut self, words: &[SpannedText], command: &Move) -> Outcome {
        let store = self.store().into_owned();
        let span = command_span(words);
        self.check_certain(words)?;
        let is_promotable = is_promotable(&store, &command.resource)?;
        command
            .node
            .iter()
            .try_for_each(|it| store.check_node(it))?;
        if command.role != "Started" && !is_promotable {
            return refuse(
                span,
                "the resource has no promoted role",
                "remove the option for the role",
            );
        }

        let places = (self.locate)(&self.steps, command.resource.text());
        let current = match places.as_ref().map(|it| &it.nodes[..]) {
            Some([node]) => Some(SpannedText::replaced(node.as_str(), span)),
            _ => None,
        };
        let is_there = current
            .as_ref()
            .zip(command.node.as_ref())
            .is_some_and(|(one, other)| one.text() == other.text());
        let is_sure = places.as_ref().is_some_and(|it| it.is_from_status);
        if is_there && is_sure && !command.is_ban && !command.is_forced {
            return refuse(
                span,
                "the resource is on that node already, so the tool refuses",
                "remove the command, or name another node",
            );
        }

        let leaves = command.node.is_none() || (command.is_forced && !command.is_ban && !is_there);
        if leaves && places.is_none() {
            return refuse(
                span,
                "it depends on where the resource runs, which is not known",
                "name the node, and remove `force`",
            );
        }
        if command.node.is_none() && current.is_none() {
            return refuse(
                span,
                "the resource does not run on exactly one node, so the tool refuses",
                "name the node",
            );
        }

        self.assumptions
            .extend(command.has_lifetime.then_some(LIFETIME));
        self.change(words, |store| {
            command
                .node
                .iter()
                .for_each(|it| store.add_move(command, it, command.is_ban));
            current
                .iter()
                .filter(|_| leaves)
                .for_each(|it| store.add_move(command, it, true));
            Ok(())
        })
    }

    /// Runs a move whose constraint pcs removes as soon as the resource has arrived.
    pub(super) fn move_temporarily(&mut self, words: &[SpannedText], command: &Move) -> Outcome {
        let old = self.configuration.clone();
        let first_step = self.steps.len();
        let span = command_span(words);
        let before = (self.locate)(&self.steps, command.resource.text());
        self.move_resource(words, command)?;
        self.commit(span);
        let moved = (self.locate)(&self.steps, command.resource.text());
        self.configuration = old;
        let misses_node = |places: &Places| {
            command.node.as_ref().map_or(before == moved, |node| {
                places.nodes.iter().all(|it| it != node.text())
            })
        };
        if moved.as_ref().is_some_and(misses_node) {
            self.steps.truncate(first_step);
            return refuse(
                span,
                "pcs 0.11 and later refuse it, because the resource would not move",
                "check that the resource is enabled, managed and allowed on that node",
            );
        }

        if let Some(node) = &command.node {
            // The move has replaced an earlier one, and has lifted a ban from its node.
            self.change(words, |store| {
                store.add_move(command, node, false);
                store.clear_moves(command.resource.text(), Some(node.text()));
                Ok(())
            })?;
        }
        self.is_changed = false;
        self.add_step(span, None);
        if moved.as_ref().is_some_and(|it| it.is_from_status)
            && moved != (self.locate)(&self.steps, command.resource.text())
        {
            self.steps.truncate(first_step);
            let problem = "pcs 0.11 and later refuse it, because the resource would return once its constraint is removed";
            return refuse(span, problem, "use `pcs resource move-with-constraint`");
        }

        Ok(())
    }
}
