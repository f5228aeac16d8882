//! Finds node attributes that no node has, and evaluates the rules that test them.

use std::collections::BTreeSet;

use crate::cib::{Condition, Rule};
use crate::cluster::rules::evaluate::AttributeScope;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts;
use crate::text::hash::HashSet;

/// The node attributes that resources may set.
#[derive(Debug, Default)]
pub(in crate::cluster) struct SetAttributes {
    names: HashSet<String>,
    prefixes: BTreeSet<String>,
    /// The ids of all primitives, which agents use in the names of their own attributes.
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
            for (name, _) in sets.flat_map(|pieces| cluster.expand_name_pattern(primitive, pieces))
            {
                match name.strip_suffix('*') {
                    Some(prefix) => set.prefixes.insert(prefix.to_owned()),
                    None => set.names.insert(name),
                };
            }
        }
        set
    }
}

impl<'c> Cluster<'c> {
    /// Returns whether a node attribute is definitely missing: nodes were online when the document was saved, none had
    /// the attribute, and no resource sets it.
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

    /// Returns whether a resource may set this node attribute. A name that contains a resource id is assumed to belong
    /// to that resource's agent.
    fn sets_attribute(&self, name: &str) -> bool {
        let set = self.set_attributes.get_or_init(|| SetAttributes::new(self));
        let has_id = |length: &usize| {
            let mut parts = (0..name.len()).filter_map(|start| name.get(start..start + length));
            parts.any(|part| set.ids.contains(part))
        };
        set.names.contains(name)
            || set.prefixes.iter().any(|it| name.starts_with(it))
            || set.id_lengths.iter().any(has_id)
    }

    /// Evaluates a rule on a node that lacks `attribute`. Returns `None` if the result depends on the running cluster.
    ///
    /// A missing attribute fails every `eq` test and passes every `ne` test (tested with `crm_simulate`).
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
                    self.evaluate_expression(expression, node, AttributeScope::All)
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
