//! What rules of location constraints say of each node.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use super::resources::Places;
use super::setters::{self, Setter};
use super::unknown::{because, in_rule};
use super::{Moving, PlanNode};
use crate::cib::{Attr, Condition, Expression, Rule};
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::drill::{Clock, NotKnown};
use crate::value::{Scalar as _, Score, leading_integer};

/// The attributes of nodes: those that last, and those that nodes had when the document was written.
pub(super) struct Attributes<'v, 'c> {
    cluster: &'v Cluster<'c>,
    transient: HashMap<(String, &'c str), &'c str>,
    clock: Option<Clock>,
    asks_for_leader: Cell<bool>,
    setters: Vec<Setter>,
    /// Which of the setters run on the node that is asked about.
    active: RefCell<Vec<usize>>,
}

/// A rule that asks for more attributes that resources set is none that anybody writes.
const MOST_ASKED: usize = 4;

/// Attributes that say what has just happened, and not what a node is.
fn is_of_the_moment(name: &str) -> bool {
    ["master-", "fail-count-", "last-failure-"]
        .iter()
        .any(|it| name.starts_with(it))
        || matches!(
            name,
            "shutdown" | "standby" | "terminate" | "probe_complete" | "#node-unfenced"
        )
}

impl<'v, 'c> Attributes<'v, 'c> {
    pub(super) fn new(cluster: &'v Cluster<'c>, places: &Places, clock: Option<Clock>) -> Self {
        let mut transient = HashMap::new();
        for node in cluster.node_statuses() {
            for pair in node.transient_sets().flat_map(|set| &set.pairs) {
                let name = pair
                    .name
                    .as_ref()
                    .filter(|it| !is_of_the_moment(it.as_str()));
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
            asks_for_leader: Cell::new(false),
            setters: setters::find(cluster, places),
            active: RefCell::new(Vec::new()),
        }
    }

    /// The node that leads the cluster, if a rule has asked for it.
    pub(super) fn leader(&self, nodes: &[PlanNode<'v>]) -> Option<usize> {
        let leader = self
            .cluster
            .cib
            .dc_uuid
            .as_ref()
            .filter(|_| self.asks_for_leader.get())?;
        nodes.iter().position(|node| {
            let node = self.cluster.node(node.name);
            node.and_then(|node| self.id_of(node)) == Some(leader.as_str())
        })
    }

    fn id_of(&self, node: &ClusterNode<'_>) -> Option<&'v str> {
        let mut nodes = self.cluster.cib.nodes();
        let element = nodes.find(|it| {
            it.uname
                .as_ref()
                .is_some_and(|name| node.is_named(name.as_str()))
        })?;
        element.id.as_ref().map(Attr::as_str)
    }

    fn value<'s>(
        &'s self,
        name: &str,
        node: &'s ClusterNode<'_>,
    ) -> Result<Option<&'s str>, NotKnown<'v>> {
        match name {
            "#uname" => return Ok(Some(&node.name)),
            "#kind" if node.kind == NodeKind::Remote => return Ok(Some("remote")),
            "#kind" => return Ok(Some("cluster")),
            "#id" => return Ok(self.id_of(node)),
            "#is_dc" => {
                let leader = self.cluster.cib.dc_uuid.as_ref().map(Attr::as_str);
                if leader.is_none() {
                    return Err(because("a rule asks which node leads the cluster", None));
                }
                self.asks_for_leader.set(true);
                let is_leader = leader == self.id_of(node);
                return Ok(Some(if is_leader { "true" } else { "false" }));
            }
            "#site-name" | "#cluster-name" | "#ra-version" | "#digests-all" => {
                return Err(because(format!("a rule asks for `{name}`"), None));
            }
            _ => {}
        }
        if let Some(at) = self.setters.iter().position(|it| it.name == name) {
            let setter = &self.setters[at];
            let key = (node.name.to_ascii_lowercase(), name);
            let told = self.transient.get(&key as &(String, &str)).copied();
            // An answer that a host owes may come or not.
            let is_usual =
                |told: &str| told == setter.active || setter.inactive.as_deref() == Some(told);
            if let Some(told) = told.filter(|it| !is_usual(it)) {
                let reason = format!(
                    "a rule asks for `{name}`, which is `{told}` on `{}` for now",
                    node.name
                );
                return Err(because(reason, None));
            }
            let is_active = self.active.borrow().contains(&at);
            let value = if is_active {
                Some(&setter.active)
            } else {
                setter.inactive.as_ref()
            };
            return Ok(value.map(String::as_str));
        }
        if !self.transient.is_empty() {
            let key = (node.name.to_ascii_lowercase(), name);
            if let Some((_, value)) = self.transient.get_key_value(&key as &(String, &str)) {
                return Ok(Some(value));
            }
        }
        Ok(self
            .cluster
            .node_attribute(node, name)
            .map(|it| it.value.as_str()))
    }

    /// For each node the number of the value that an attribute has there: the same where the value is.
    pub(super) fn likeness(
        &self,
        nodes: &[PlanNode<'v>],
        name: &str,
    ) -> Result<Vec<usize>, NotKnown<'v>> {
        let mut values = Vec::new();
        let mut likeness = Vec::new();
        for node in nodes {
            let value = match self.cluster.node(node.name) {
                Some(node) => self.value(name, node)?.map(str::to_ascii_lowercase),
                None => None,
            };
            let known = values.iter().position(|known| *known == value);
            likeness.push(known.unwrap_or(values.len()));
            if known.is_none() {
                values.push(value);
            }
        }
        Ok(likeness)
    }

    /// The nodes for which a rule holds, with its score.
    pub(super) fn scores(
        &self,
        nodes: &[PlanNode<'v>],
        rule: &'v Rule<'c>,
    ) -> Result<Vec<(usize, Score)>, NotKnown<'v>> {
        let mut scores = Vec::new();
        for (at, node) in nodes.iter().enumerate() {
            let Some(node) = self.cluster.node(node.name) else {
                continue;
            };
            let named = |why| in_rule(why, rule);
            if !self.holds(rule, node).map_err(named)? {
                continue;
            }
            let score = match &rule.score_attribute {
                None => rule.score.as_ref().and_then(|it| it.get().ok()),
                Some(name) => {
                    let value = self.value(name.as_str(), node).map_err(named)?;
                    value.and_then(|value| Score::read(value).ok())
                }
            };
            scores.extend(score.map(|score| (at, score)));
        }
        Ok(scores)
    }

    /// The setters of attributes that a rule asks for.
    fn asked(&self, rule: &Rule<'c>, found: &mut Vec<usize>) {
        for condition in &rule.conditions {
            match condition {
                Condition::Rule(inner) => self.asked(inner, found),
                Condition::Expression(expression) => {
                    let name = expression.attribute.as_ref().map(Attr::as_str);
                    let mut setters = self.setters.iter();
                    let setter = setters.position(|it| Some(it.name.as_str()) == name);
                    found.extend(setter.filter(|it| !found.contains(it)));
                }
                _ => {}
            }
        }
    }

    /// What a rule says in each case, where it asks for attributes that resources set. None where it does not.
    pub(super) fn moving(
        &self,
        nodes: &[PlanNode<'v>],
        rule: &'v Rule<'c>,
    ) -> Result<Option<Moving<'v>>, NotKnown<'v>> {
        let mut asked = Vec::new();
        self.asked(rule, &mut asked);
        if asked.is_empty() {
            return Ok(None);
        }
        if asked.len() > MOST_ASKED {
            return Err(because(
                "a rule asks for many attributes that resources set",
                None,
            ));
        }
        let mut cases = Vec::new();
        for case in 0..1_usize << asked.len() {
            let active = (0..asked.len()).filter(|bit| case >> bit & 1 == 1);
            self.active.replace(active.map(|bit| asked[bit]).collect());
            cases.push(self.scores(nodes, rule)?);
        }
        self.active.take();
        let setters = asked.iter().map(|at| self.setters[*at].units.clone());
        Ok(Some(Moving {
            setters: setters.collect(),
            cases,
            units: Vec::new(),
            location: None,
        }))
    }

    fn holds(&self, rule: &'v Rule<'c>, node: &ClusterNode<'_>) -> Result<bool, NotKnown<'v>> {
        let any = rule.is_any();
        for condition in &rule.conditions {
            let holds = match condition {
                Condition::Expression(expression) => self.is_true(expression, node)?,
                Condition::Rule(inner) => self.holds(inner, node)?,
                Condition::Date(date) => {
                    let Some(clock) = self.clock else {
                        return Err(because("a rule depends on the time", Some(date.place.tag)));
                    };
                    self.cluster.date_holds(date, clock.now, clock.zone)
                }
                Condition::Resource(_) | Condition::Operation(_) => false,
            };
            if holds == any {
                return Ok(any);
            }
        }
        Ok(!any)
    }

    fn is_true(
        &self,
        expression: &'v Expression<'c>,
        node: &ClusterNode<'_>,
    ) -> Result<bool, NotKnown<'v>> {
        let (Some(name), Some(operation)) = (&expression.attribute, &expression.operation) else {
            return Ok(false);
        };
        let actual = self.value(name.as_str(), node)?;
        let operation = operation.as_str().to_ascii_lowercase();
        match operation.as_str() {
            "defined" => return Ok(actual.is_some()),
            "not_defined" => return Ok(actual.is_none()),
            _ => {}
        }
        let Some(wanted) = expression.literal() else {
            return Err(because(
                "a rule compares with a parameter",
                Some(name.span()),
            ));
        };
        // What is not there differs from everything, and is neither more nor less.
        let Some(actual) = actual else {
            return Ok(operation == "ne");
        };
        let kind = expression.kind.as_ref().map(Attr::as_str);
        let is_compared = matches!(operation.as_str(), "lt" | "lte" | "gt" | "gte");
        let order = match kind.unwrap_or(if is_compared { "number" } else { "string" }) {
            // What follows the digits is cut off: 3.4 and 3.6 are the same.
            "integer" => {
                let numbers = leading_integer(actual).zip(leading_integer(wanted));
                numbers.map(|(actual, wanted)| actual.cmp(&wanted))
            }
            "number" => {
                let number = |text: &str| text.trim().parse::<f64>().ok();
                let numbers = number(actual).zip(number(wanted));
                numbers.and_then(|(actual, wanted)| actual.partial_cmp(&wanted))
            }
            "string" => Some(
                actual
                    .to_ascii_lowercase()
                    .cmp(&wanted.to_ascii_lowercase()),
            ),
            _ => None,
        };
        let Some(order) = order else {
            let reason = "the drill does not cover a comparison in a rule";
            return Err(because(reason, Some(name.span())));
        };
        Ok(match operation.as_str() {
            "eq" => order.is_eq(),
            "ne" => order.is_ne(),
            "lt" => order.is_lt(),
            "lte" => order.is_le(),
            "gt" => order.is_gt(),
            "gte" => order.is_ge(),
            _ => false,
        })
    }
}
