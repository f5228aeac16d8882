//! The attributes of a node as input for rules. A value is unknown if it depends on the running cluster.

use super::evaluate::{AttributeValue, Environment, Subject};
use crate::cib::gap::hides_node_attributes;
use crate::cib::{Attr, NodeState, Rule};
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::facts;
use crate::value::DateTime;

/// The node attributes that a rule is evaluated with.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(in crate::cluster) enum AttributeScope {
    /// Permanent and transient attributes, as in the scheduler. The running cluster may have more than the document.
    #[default]
    All,
    /// Only those in `<nodes>`. The fencer does not read the status section (`lib/pengine/status.c`, `cluster_status`).
    Permanent,
    /// Exactly the attributes in the document, as they were when it was saved. Date expressions use this time.
    Recorded(DateTime),
}

/// # Rules: node expressions
impl<'c> Cluster<'c> {
    /// Evaluates a location constraint's rule on a node. Returns `None` if the result depends on the running cluster.
    pub fn rule_holds_on(&self, rule: &'c Rule<'c>, node: &ClusterNode<'_>) -> Option<bool> {
        self.evaluate_rule(self.references.rule(rule), node, AttributeScope::All)
    }

    /// Evaluates a rule on a node that lacks `attribute`. Returns `None` if the result depends on the running cluster.
    pub fn rule_holds_without(
        &self,
        rule: &'c Rule<'c>,
        attribute: &str,
        node: &ClusterNode<'_>,
    ) -> Option<bool> {
        let lookup = |name: &str| match name {
            _ if name == attribute => AttributeValue::Undefined,
            _ => self.attribute_value(name, node, AttributeScope::All),
        };
        let environment = Environment {
            clock: None,
            subject: Subject::Node(&lookup),
        };
        self.evaluate(self.references.rule(rule), environment).ok()
    }

    /// Evaluates a rule on a node, using the given kinds of attribute.
    pub(in crate::cluster) fn evaluate_rule(
        &self,
        rule: &Rule<'_>,
        node: &ClusterNode<'_>,
        attributes: AttributeScope,
    ) -> Option<bool> {
        let now = match attributes {
            AttributeScope::Recorded(now) => Some(now),
            AttributeScope::Permanent => self.now,
            // A service that runs only in office hours is not misplaced at night. Only an expired rule decides.
            AttributeScope::All => self.now.filter(|now| self.span_of_rule(rule).until < *now),
        };
        self.evaluate_rule_at(rule, node, attributes, now)
    }

    /// Like [`Cluster::evaluate_rule`], at this time. Without one, each date expression is unknown.
    pub(in crate::cluster) fn evaluate_rule_at(
        &self,
        rule: &Rule<'_>,
        node: &ClusterNode<'_>,
        attributes: AttributeScope,
        now: Option<DateTime>,
    ) -> Option<bool> {
        let clock = now.map(|now| (now, 0));
        let lookup = |name: &str| self.attribute_value(name, node, attributes);
        self.evaluate(
            rule,
            Environment {
                clock,
                subject: Subject::Node(&lookup),
            },
        )
        .ok()
    }

    fn attribute_value<'s>(
        &'s self,
        name: &str,
        node: &'s ClusterNode<'_>,
        attributes: AttributeScope,
    ) -> AttributeValue<'s> {
        let is_missing = !is_built_in(name)
            && match attributes {
                AttributeScope::All => false,
                AttributeScope::Permanent => {
                    self.nodes().is_some()
                        && !hides_node_attributes(self.parsed())
                        && self.node_attribute(node, name).is_none()
                }
                AttributeScope::Recorded(_) => self.recorded_attribute(node, name).is_none(),
            };
        if is_missing {
            return AttributeValue::Undefined;
        }

        self.certain_attribute_value(name, node, attributes)
            .map_or(AttributeValue::Unknown, AttributeValue::Is)
    }

    /// Returns the value of a node attribute if it is certain: `#uname`, `#kind`, or a permanent attribute.
    ///
    /// The running cluster may have attributes that the document lacks, and may override permanent ones with transient
    /// ones.
    pub(in crate::cluster) fn certain_attribute_value<'s>(
        &'s self,
        attribute: &str,
        node: &'s ClusterNode<'_>,
        attributes: AttributeScope,
    ) -> Option<&'s str> {
        if is_built_in(attribute) {
            return node.built_in_attribute(attribute);
        }
        let setting = match attributes {
            AttributeScope::Recorded(_) => self.recorded_attribute(node, attribute)?,
            _ => self.node_attribute(node, attribute)?,
        };
        let is_certain = !setting.conditional
            && !setting.is_hidden()
            && (attributes != AttributeScope::All || !self.is_transient(attribute, node));
        is_certain.then(|| setting.value.as_str())
    }

    /// Returns whether the status section has this transient attribute for any node.
    pub fn is_transient_somewhere(&self, attribute: &str) -> bool {
        let names = self.transient_names.get_or_init(|| {
            let states = self.cib.status.iter().flat_map(|it| &it.node_states);
            let transient = states.flat_map(|state| &state.transient_attributes);
            let sets = transient.flat_map(|transient| &transient.instance_attributes);
            let pairs = sets.flat_map(|set| &set.pairs);
            let names = pairs.filter_map(|pair| pair.name.as_ref());
            names.map(|name| name.as_str().to_owned()).collect()
        });
        names.contains(attribute)
    }

    /// Returns whether the status section has this transient attribute for the node. It overrides a permanent one.
    fn is_transient(&self, attribute: &str, node: &ClusterNode<'_>) -> bool {
        // Fast path: few attributes are transient, and there may be many nodes.
        if !self.is_transient_somewhere(attribute) {
            return false;
        }

        let states = self
            .cib
            .status
            .iter()
            .flat_map(|status| &status.node_states);
        let mut own = states.filter(|state: &&NodeState<'_>| {
            text(state.uname.as_ref()).is_none_or(|name| node.is_named(name))
        });
        own.any(|state| {
            let transient = state.transient_attributes.iter();
            let sets = transient.flat_map(|transient| &transient.instance_attributes);
            let mut pairs = sets.flat_map(|set| &set.pairs);
            pairs.any(|pair| pair.is_named(attribute))
        })
    }
}

/// Returns whether Pacemaker provides an attribute. Other names with `#`, such as `#health-azure`, are ordinary ones.
fn is_built_in(name: &str) -> bool {
    facts::node_attributes()
        .iter()
        .any(|known| known.name == name)
}

fn text<'a>(attr: Option<&'a Attr<'_>>) -> Option<&'a str> {
    attr.map(Attr::as_str)
}

impl ClusterNode<'_> {
    /// Returns the value of `#uname` or `#kind`, and `None` for any other name.
    pub(crate) fn built_in_attribute(&self, name: &str) -> Option<&str> {
        match (name, self.kind) {
            ("#uname", _) => Some(&self.name),
            ("#kind", NodeKind::Member) => Some("cluster"),
            ("#kind", NodeKind::Remote | NodeKind::Leftover) => Some("remote"),
            ("#kind", NodeKind::Guest) => Some("container"),
            _ => None,
        }
    }
}
