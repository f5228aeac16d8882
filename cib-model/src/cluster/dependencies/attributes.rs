//! Node attributes that no node has, and what follows for the rules that ask for them.

use std::collections::BTreeSet;

use crate::cib::{Condition, Rule};
use crate::cluster::rules::evaluate::Attributes;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts;
use crate::text::hash::HashSet;

/// The node attributes that resources may set.
#[derive(Debug, Default)]
pub(in crate::cluster) struct SetAttributes {
    names: HashSet<String>,
    beginnings: BTreeSet<String>,
    /// The ids of all primitives.
    ids: HashSet<String>,
    id_lengths: BTreeSet<usize>,
}

impl SetAttributes {
    fn new(cluster: &Cluster<'_>) -> Self {
        let mut set = Self::default();
        for primitive in cluster.primitives() {
            if !primitive.id().is_empty() {
                set.ids.insert(primitive.id().to_owned());
                set.id_lengths.insert(primitive.id().len());
            }
            let needs = facts::agent_needs(&primitive.agent_name());
            let sets = needs.into_iter().flat_map(|it| it.sets);
            for (name, _) in sets.flat_map(|pieces| cluster.texts_of(primitive, pieces)) {
                match name.strip_suffix('*') {
                    Some(beginning) => set.beginnings.insert(beginning.to_owned()),
                    None => set.names.insert(name),
                };
            }
        }
        set
    }
}

impl<'c> Cluster<'c> {
    /// Whether a node attribute is missing for sure: nodes were online when the document was written, none had it, and no
    /// resource sets it.
    pub fn is_attribute_missing(&self, name: &str) -> bool {
        let states = self.cib.status.iter().flat_map(|it| &it.node_states);
        let mut online = states.filter(|state| {
            let controller = state.crmd.as_ref();
            controller.is_some_and(|it| it.as_str() == "online")
        });
        let nodes = self.nodes().unwrap_or_default();
        let mut listing = nodes
            .iter()
            .filter(|node| self.node_attribute(node, name).is_some());
        online.next().is_some()
            && !name.starts_with('#')
            && facts::special_attribute(name).is_none()
            && listing.next().is_none()
            && !self.is_transient_somewhere(name)
            && !self.sets_attribute(name)
    }

    /// Whether a resource may set a node attribute of that name: those that agents keep for themselves have the name of the
    /// resource in theirs.
    fn sets_attribute(&self, name: &str) -> bool {
        let set = self.set_attributes.get_or_init(|| SetAttributes::new(self));
        let has_id = |length: &usize| {
            let mut parts = (0..name.len()).filter_map(|start| name.get(start..start + length));
            parts.any(|part| set.ids.contains(part))
        };
        set.names.contains(name)
            || set.beginnings.iter().any(|it| name.starts_with(it))
            || set.id_lengths.iter().any(has_id)
    }

    /// Whether a rule holds on a node that does not have an attribute. None where only the running cluster can tell.
    ///
    /// What is not there equals nothing, and differs from everything (tried with `crm_simulate`).
    pub fn rule_holds_without(
        &self,
        rule: &'c Rule<'c>,
        attribute: &str,
        node: &ClusterNode<'_>,
    ) -> Option<bool> {
        let rule = self.resolved_rule(rule);
        let any = rule.is_any();
        let mut is_open = rule.conditions.is_empty();
        for condition in &rule.conditions {
            let holds = match condition {
                Condition::Rule(inner) => self.rule_holds_without(inner, attribute, node),
                Condition::Expression(expression)
                    if expression
                        .attribute
                        .as_ref()
                        .is_some_and(|it| it.as_str() == attribute) =>
                {
                    let operation = expression.operation.as_ref();
                    match operation.map(crate::cib::Attr::as_str) {
                        Some("eq" | "defined") => Some(false),
                        Some("ne" | "not_defined") => Some(true),
                        _ => None,
                    }
                }
                Condition::Expression(expression) => {
                    self.expression_holds(expression, node, Attributes::All)
                }
                Condition::Date(_) | Condition::Resource(_) | Condition::Operation(_) => None,
            };
            match holds {
                Some(holds) if holds == any => return Some(any),
                Some(_) => {}
                None => is_open = true,
            }
        }
        (!is_open).then_some(!any)
    }
}
