//! Runs the commands that act on the running cluster instead of its configuration.

use super::Run;
use super::steps::{Cleanup, Operation};
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::nvsets::{Pair, implied};
use crate::readers::store::refusal::{
    Outcome, acts_on_cluster, command_span, no_node, unsupported,
};
use crate::readers::store::tree;
use crate::text::Span;

/// The beginnings of the attribute names that Pacemaker and the agents of promotable clones use themselves.
const RESERVED: [&str; 5] = [
    "master-",
    "fail-count",
    "last-failure",
    "shutdown",
    "terminate",
];

impl Run<'_> {
    /// Records that the current command needs the running cluster.
    pub(super) fn use_cluster(&mut self, span: Span) -> Outcome {
        if self.copy.is_some() {
            return acts_on_cluster(span);
        }
        self.record_change(span)
    }

    /// Checks a command that needs the running cluster, and the nodes that it names.
    fn check_operation<'n>(
        &mut self,
        words: &[SpannedText],
        nodes: impl IntoIterator<Item = &'n SpannedText>,
    ) -> Outcome {
        self.use_cluster(command_span(words))?;
        self.check_certain(words)?;
        let store = self.store();
        nodes.into_iter().try_for_each(|it| store.check_node(it))
    }

    /// Returns the nodes that a command names, or else the one on which it runs.
    pub(super) fn or_local_node(
        &self,
        words: &[SpannedText],
        nodes: &[SpannedText],
    ) -> Outcome<Vec<SpannedText>> {
        match (nodes, &self.host) {
            ([all], _) if all.text() == "--all" => {
                let store = self.store();
                let remotes: Vec<_> = store
                    .elements("nodes")
                    .filter(|it| it.text("type") == Some("remote"))
                    .filter_map(|it| it.text("uname"))
                    .collect();
                Ok(store
                    .node_names(all)
                    .into_iter()
                    .filter(|it| !remotes.contains(&it.text()))
                    .collect())
            }
            ([], Some(host)) => Ok(vec![host.clone()]),
            ([], None) => no_node(command_span(words)),
            _ => Ok(nodes.to_vec()),
        }
    }

    /// Runs a cleanup or refresh. `words` starts with that verb.
    pub(super) fn clean_up(
        &mut self,
        words: &[SpannedText],
        [resource, node]: [Option<&SpannedText>; 2],
    ) -> Outcome {
        self.check_operation(words, node)?;
        resource.map_or(Ok(()), |id| self.store().find(id).map(drop))?;
        let cleanup = Cleanup {
            resource: resource.map(|it| it.text().to_owned()),
            node: node.map(|it| it.text().to_owned()),
            is_refresh: matches!(words[0].text(), "refresh" | "reprobe"),
        };
        self.add_step(command_span(words), Some(Operation::Cleanup(cleanup)));
        Ok(())
    }

    /// Runs `start`, `stop` or `restart` of the cluster services. `words` starts with that verb.
    pub(super) fn switch_nodes(&mut self, words: &[SpannedText], nodes: &[SpannedText]) -> Outcome {
        let verb = &words[0];
        let span = command_span(words);
        let nodes = match self.or_local_node(words, nodes) {
            Err(_) if verb.text() == "start" => Vec::new(),
            nodes => nodes?,
        };
        self.check_operation(words, &nodes)?;
        let names: Vec<_> = nodes.iter().map(|it| it.text().to_owned()).collect();
        if verb.text() != "start" {
            self.record_attribute(&nodes, &implied(verb, "standby", "on"));
            self.add_step(span, Some(Operation::Stop(names.clone())));
            self.record_attribute(&nodes, &implied(verb, "standby", ""));
        }
        if verb.text() != "stop" {
            self.add_step(span, Some(Operation::Start(names)));
        }
        Ok(())
    }

    /// Fences a node, or confirms that it is off. `words` has the verb and the node.
    pub(super) fn fence(&mut self, words: &[SpannedText]) -> Outcome {
        let [verb, node] = words else {
            return unsupported(command_span(words));
        };
        self.check_operation(words, [node])?;
        let operation = match verb.text() {
            "fence" => Operation::Fence(node.text().to_owned()),
            _ => Operation::Confirm,
        };
        self.add_step(command_span(words), Some(operation));
        self.record_attribute(&words[1..], &implied(verb, "standby", ""));
        Ok(())
    }

    /// Sets or deletes an attribute that lasts until the node leaves the cluster.
    pub(super) fn set_transient(
        &mut self,
        words: &[SpannedText],
        nodes: &[SpannedText],
        pair: &Pair,
    ) -> Outcome {
        if RESERVED.iter().any(|it| pair.0.text().starts_with(it)) {
            return acts_on_cluster(command_span(words));
        }
        self.check_operation(words, nodes)?;
        self.record_attribute(nodes, pair);
        self.add_step(command_span(words), Some(Operation::SetAttribute));
        Ok(())
    }

    /// Records a transient attribute for the following steps.
    pub(super) fn record_attribute(&mut self, nodes: &[SpannedText], (name, value): &Pair) {
        for node in nodes {
            self.status.extract_if(|state| {
                state.text("uname") == Some(node.text())
                    && tree::walk(state)
                        .iter()
                        .any(|it| it.text("name") == Some(name.text()))
            });
            let mut element = Element::new("nvpair", Span::NONE).with("name", name.clone());
            if !value.is_empty() {
                element = element.with("value", value.clone());
            }
            for tag in ["instance_attributes", "transient_attributes", "node_state"] {
                let inner = std::mem::replace(&mut element, Element::new(tag, Span::NONE));
                element.push(inner);
            }
            self.status.push(element.with("uname", node.clone()));
        }
    }

    /// Runs `grant`, `revoke`, `standby` or `activate`. `words` has that verb and the ticket.
    pub(super) fn set_ticket(&mut self, words: &[SpannedText]) -> Outcome {
        let span = command_span(words);
        let [verb, ticket] = words else {
            return unsupported(span);
        };
        let (name, value) = match verb.text() {
            "grant" => ("granted", "true"),
            "revoke" => ("granted", "false"),
            "standby" => ("standby", "true"),
            "activate" => ("standby", "false"),
            _ => return unsupported(span),
        };
        self.check_operation(words, [])?;
        let state = Element::new("ticket_state", Span::NONE).with("id", ticket.clone());
        self.status
            .push_into("tickets", state.with(name, SpannedText::synthetic(value)));
        self.add_step(span, Some(Operation::SetTicket));
        Ok(())
    }
}
