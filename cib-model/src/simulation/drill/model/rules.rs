//! Evaluates the rules of location constraints for each node.

use std::cell::{Cell, RefCell};

use super::resources::UnitMap;
use super::setters::{self, AttributeSetter, ChangedValues};
use super::unknown::{unconditional_value, with_rule_id};
use super::{DynamicLocation, ModelNode};
use crate::cib::gap::hides_node_attributes;
use crate::cib::{Attr, Condition, Rule};
use crate::cluster::rules::evaluate::{AttributeValue, Environment, Subject, Undecided};
use crate::cluster::status::promotion_scores::scored_resource;
use crate::cluster::{Cluster, ClusterNode};
use crate::simulation::drill::index::{NodeId, PerNode};
use crate::simulation::drill::model::Clock;
use crate::simulation::drill::outcome::NotKnown;
use crate::text::hash::HashMap;
use crate::value::{Scalar as _, Score, Version};

/// Evaluates rules against permanent node attributes and the transient ones in the status section.
pub(super) struct RuleEvaluator<'v, 'c> {
    cluster: &'v Cluster<'c>,
    transient: HashMap<(String, &'c str), &'c str>,
    clock: Option<Clock>,
    uses_is_dc: Cell<bool>,
    setters: Vec<AttributeSetter>,
    /// The values that replace the recorded ones after a change of the configuration.
    changed: ChangedValues,
    has_status: bool,
    /// The indexes of the setters assumed to run on the node being evaluated.
    active: RefCell<Vec<usize>>,
}

/// The first release that ignores a rule on a node that lacks its `score-attribute`.
const IGNORES_MISSING_SCORES: Version = Version::new(3, 0, 0);

/// The maximum number of resource-set attributes in one rule. Every combination is evaluated, and real rules use fewer.
const MAX_SETTERS_PER_RULE: usize = 4;

/// Returns whether a node attribute is a fail count, or the time of the last failure.
pub(in crate::simulation) fn records_failures(name: &str) -> bool {
    name.starts_with("fail-count-") || name.starts_with("last-failure-")
}

/// Returns whether a transient attribute records a passing state, such as a fail count, rather than a property of the
/// node.
fn is_volatile_attribute(name: &str) -> bool {
    name.starts_with("master-")
        || records_failures(name)
        || matches!(
            name,
            "shutdown" | "standby" | "terminate" | "probe_complete" | "#node-unfenced"
        )
}

impl<'v, 'c> RuleEvaluator<'v, 'c> {
    pub(super) fn new(
        cluster: &'v Cluster<'c>,
        unit_map: &UnitMap,
        clock: Option<Clock>,
        origin: Option<&Cluster<'_>>,
    ) -> Self {
        let mut transient = HashMap::default();
        for node in cluster.node_statuses() {
            for pair in node.transient_sets().flat_map(|set| &set.pairs) {
                let name = pair
                    .name
                    .as_ref()
                    .filter(|it| !is_volatile_attribute(it.as_str()));
                if let (Some(name), Some(value)) = (name, &pair.value) {
                    transient.insert(
                        (node.name.to_ascii_lowercase(), name.as_str()),
                        value.as_str(),
                    );
                }
            }
        }

        Self {
            cluster,
            transient,
            clock,
            uses_is_dc: Cell::new(false),
            setters: setters::find_setters(cluster, unit_map),
            changed: origin.map_or_default(|origin| setters::changed_values(origin, cluster)),
            has_status: !cluster.node_statuses().is_empty(),
            active: RefCell::new(Vec::new()),
        }
    }

    /// Returns the Designated Controller (DC), but only if an evaluated rule used `#is_dc`.
    pub(super) fn dc(&self, nodes: &PerNode<ModelNode<'v>>) -> Option<NodeId> {
        let dc = self
            .cluster
            .cib
            .dc_uuid
            .as_ref()
            .filter(|_| self.uses_is_dc.get())?;
        nodes.find_id(|node| {
            let node = self.cluster.node(node.name);
            node.and_then(|node| self.node_id(node)) == Some(dc.as_str())
        })
    }

    fn node_id(&self, node: &ClusterNode<'_>) -> Option<&'v str> {
        let mut nodes = self.cluster.cib.nodes();
        let element = nodes.find(|element| {
            element
                .uname
                .as_ref()
                .is_some_and(|name| node.is_named(name.as_str()))
        })?;
        element.id.as_ref().map(Attr::as_str)
    }

    /// Returns whether an attribute, such as `master-db`, is the promotion score of a resource. It changes with the roles.
    fn is_promotion_score(&self, name: &str) -> bool {
        let resource = scored_resource(name).and_then(|id| self.cluster.resource(id));
        resource.is_some_and(|it| self.cluster.is_promotable(it) == Some(true))
    }

    /// Returns the value of the attribute that the setter with this index writes.
    fn value_of_setter(&self, at: usize, node: &ClusterNode<'_>) -> Option<&str> {
        let setter = &self.setters[at];
        let is_active = self.active.borrow().contains(&at);
        // A recorded value lasts until the resource starts or stops there: a ping target that is down stays down.
        let is_current = is_active == setter.recorded_on.iter().any(|name| node.is_named(name));
        if let Some(value) = self.changed_value(&setter.name, node)
            && (is_current || !self.has_status)
        {
            return value.as_deref();
        }
        let key = (node.name.to_ascii_lowercase(), setter.name.as_str());
        match self.transient.get(&key as &(String, &str)) {
            Some(recorded) if is_current => Some(recorded),
            _ if is_active => Some(&setter.active),
            _ => setter.inactive.as_deref(),
        }
    }

    fn changed_value(&self, name: &str, node: &ClusterNode<'_>) -> Option<&Option<String>> {
        if self.changed.is_empty() {
            return None;
        }
        self.changed
            .get(&(node.name.to_ascii_lowercase(), name.to_owned()))
    }

    /// Returns the score of a rule whose `score-attribute` a node lacks. Pacemaker 2 bans the node.
    fn score_without_attribute(&self, name: &str) -> Option<Score> {
        let cluster = self.cluster;
        let mut nodes = cluster.nodes().unwrap_or_default().iter();
        // Without a status section, an agent may set the attribute as soon as the cluster runs.
        let is_missing =
            self.has_status || nodes.any(|node| cluster.node_attribute(node, name).is_some());
        (is_missing && cluster.version < IGNORES_MISSING_SCORES).then_some(Score::MINUS_INFINITY)
    }

    fn value<'s>(
        &'s self,
        name: &str,
        node: &'s ClusterNode<'_>,
    ) -> Result<Option<&'s str>, NotKnown<'v>> {
        match name {
            "#uname" | "#kind" => return Ok(node.built_in_attribute(name)),
            "#id" => return Ok(self.node_id(node).or(Some(&node.name))),
            "#is_dc" => {
                let dc = self.cluster.cib.dc_uuid.as_ref().map(Attr::as_str);
                if dc.is_none() {
                    return Err(NotKnown::new("a rule asks which node leads the cluster"));
                }
                self.uses_is_dc.set(true);
                let is_dc = dc == self.node_id(node);
                return Ok(Some(if is_dc { "true" } else { "false" }));
            }
            "#cluster-name" => return unconditional_value(self.cluster.option("cluster-name")),
            "#site-name" => {
                let site = self.value("site-name", node)?;
                return Ok(site.or(self.value("#cluster-name", node)?));
            }
            "#ra-version" | "#digests-all" => {
                return Err(NotKnown::new(format!("a rule asks for `{name}`")));
            }
            // Until a failure occurs, the attribute is known to be undefined.
            _ if records_failures(name) && self.cluster.is_transient_somewhere(name) => {
                let reason = format!(
                    "a rule asks for `{name}`, which changes with each failure and cleanup"
                );
                return Err(NotKnown::new(reason));
            }
            _ => {}
        }
        if let Some(at) = self.setters.iter().position(|it| it.name == name) {
            return Ok(self.value_of_setter(at, node));
        }
        if let Some(value) = self.changed_value(name, node) {
            return Ok(value.as_deref());
        }

        if !self.transient.is_empty() {
            let key = (node.name.to_ascii_lowercase(), name);
            if let Some((_, value)) = self.transient.get_key_value(&key as &(String, &str)) {
                return Ok(Some(value));
            }
        }
        let value = self.cluster.node_attribute(node, name);
        if value.is_none()
            && (self.is_promotion_score(name)
                || (self.transient.is_empty() && self.cluster.is_replication_attribute(name)))
        {
            let reason = format!("a rule asks for `{name}`, which an agent sets while it runs");
            return Err(NotKnown::new(reason));
        }
        if value.map_or(hides_node_attributes(self.cluster.parsed()), |it| {
            it.is_hidden()
        }) {
            return Err(NotKnown::new(format!(
                "the input does not show the node attribute `{name}`"
            )));
        }
        Ok(value.map(|it| it.value.as_str()))
    }

    /// Returns a group number for each node. Nodes with the same value of the attribute share a number.
    pub(super) fn group_by_attribute(
        &self,
        nodes: &PerNode<ModelNode<'v>>,
        name: &str,
    ) -> Result<PerNode<usize>, NotKnown<'v>> {
        let mut values = Vec::new();
        let mut attribute_groups = PerNode::default();
        for node in nodes.iter() {
            let value = match self.cluster.node(node.name) {
                Some(node) => self.value(name, node)?.map(str::to_ascii_lowercase),
                None => None,
            };
            let known = values.iter().position(|known| *known == value);
            attribute_groups.push(known.unwrap_or(values.len()));
            if known.is_none() {
                values.push(value);
            }
        }
        Ok(attribute_groups)
    }

    /// Returns the nodes that match a rule, each with the rule's score.
    pub(super) fn scores(
        &self,
        nodes: &PerNode<ModelNode<'v>>,
        rule: &'v Rule<'c>,
    ) -> Result<Vec<(NodeId, Score)>, NotKnown<'v>> {
        let mut scores = Vec::new();
        for (at, node) in nodes.indexed() {
            let Some(node) = self.cluster.node(node.name) else {
                continue;
            };

            let named = |why| with_rule_id(why, rule);
            if !self.rule_matches(rule, node).map_err(named)? {
                continue;
            }

            let score = match &rule.score_attribute {
                None => rule.score.as_ref().and_then(|it| it.get().ok()),
                Some(name) => match self.value(name.as_str(), node).map_err(named)? {
                    Some(value) => Score::read(value).ok(),
                    None => self.score_without_attribute(name.as_str()),
                },
            };
            scores.extend(score.map(|score| (at, score)));
        }
        Ok(scores)
    }

    /// Collects the indexes of the setters whose attributes a rule or its nested rules use.
    fn collect_setters(&self, rule: &Rule<'c>, found: &mut Vec<usize>) {
        let mut names = vec![&rule.score_attribute];
        for condition in &rule.conditions {
            match condition {
                Condition::Rule(inner) => self.collect_setters(inner, found),
                Condition::Expression(expression) => names.push(&expression.attribute),
                _ => {}
            }
        }
        for name in names.into_iter().flatten() {
            let mut setters = self.setters.iter();
            if let Some(at) = setters.position(|setter| setter.name == name.as_str())
                && !found.contains(&at)
            {
                found.push(at);
            }
        }
    }

    /// Evaluates a rule for every combination of running setters. Returns `None` if the rule uses no attribute that a
    /// resource sets.
    pub(super) fn dynamic_location(
        &self,
        nodes: &PerNode<ModelNode<'v>>,
        rule: &'v Rule<'c>,
    ) -> Result<Option<DynamicLocation<'v>>, NotKnown<'v>> {
        let mut used_setters = Vec::new();
        self.collect_setters(rule, &mut used_setters);
        if used_setters.is_empty() {
            return Ok(None);
        }
        if used_setters.len() > MAX_SETTERS_PER_RULE {
            return Err(NotKnown::new(
                "a rule asks for many attributes that resources set",
            ));
        }

        let mut cases = Vec::new();
        for case in 0..1_usize << used_setters.len() {
            let active = (0..used_setters.len()).filter(|bit| case >> bit & 1 == 1);
            self.active
                .replace(active.map(|bit| used_setters[bit]).collect());
            cases.push(self.scores(nodes, rule)?);
        }

        self.active.take();
        let setters = used_setters
            .iter()
            .map(|at| self.setters[*at].units.clone());
        Ok(Some(DynamicLocation {
            setters: setters.collect(),
            cases,
            units: Vec::new(),
            location: None,
        }))
    }

    fn rule_matches(
        &self,
        rule: &'v Rule<'c>,
        node: &ClusterNode<'_>,
    ) -> Result<bool, NotKnown<'v>> {
        let lookup = |name: &str| match self.value(name, node) {
            Ok(value) => value.map_or(AttributeValue::Undefined, AttributeValue::Is),
            Err(_) => AttributeValue::Unknown,
        };
        let environment = Environment {
            clock: self.clock.map(|it| (it.now, it.zone)),
            subject: Subject::Node(&lookup),
        };
        self.cluster
            .evaluate(rule, environment)
            .map_err(|why| match why {
                Undecided::Attribute(name) => self.value(name, node).err().unwrap_or_default(),
                Undecided::Time(span) => NotKnown::new("a rule depends on the time").at(span),
                Undecided::Parameter(span) => {
                    NotKnown::new("a rule compares with a parameter").at(span)
                }
                Undecided::Unsupported(span) => {
                    NotKnown::new("the drill does not cover a comparison in a rule").at(span)
                }
            })
    }
}
