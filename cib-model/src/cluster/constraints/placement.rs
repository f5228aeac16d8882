//! Computes the score of a resource on a node from location constraints, as far as the document determines it.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;

use crate::cib::{Location, Rule};
use crate::cluster::nodes::lowercase_key;
use crate::cluster::resources::ResolvedPrimitive;
use crate::cluster::rules::nodes::AttributeScope;
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::text::hash::HashMap;
use crate::value::{DateTime, Role, Scalar as _, Score};

/// The number of nodes that represent all nodes with the same score. Three are enough to distinguish one node from
/// several after any one is excluded.
const SAMPLE_SIZE: usize = 3;
/// With up to this many constraints on a resource, a linear scan per node is faster than an index by node.
const LINEAR_SCAN_LIMIT: usize = 16;

/// The location score of a resource on a node, with the constraints that contribute to it.
#[derive(Debug, Clone)]
pub struct PlacementScore<'c> {
    /// The total score, or `None` if the document does not determine it.
    pub score: Option<Score>,
    /// The constraints that apply to this resource on this node, with their scores.
    pub reasons: Vec<LocationScore<'c>>,
}

/// The score that one location constraint gives a resource on a node.
#[derive(Debug, Clone, Copy)]
pub struct LocationScore<'c> {
    /// The constraint.
    pub location: &'c Location<'c>,
    /// The score, or `None` if it depends on the time or on node attributes that are not in the document.
    pub score: Option<Score>,
}

/// The location and ticket constraints on one resource.
#[derive(Debug, Default)]
pub(in crate::cluster) struct ResourceConstraints<'c> {
    /// The location constraints, each with whether it definitely applies to the resource.
    locations: Vec<(&'c Location<'c>, bool)>,
    /// The constraints with `resource-discovery="exclusive"`, which restrict the resource to their nodes.
    exclusive: Vec<(&'c Location<'c>, bool)>,
    /// The indexes into `locations`, by lowercase node name. Constraints without a node have the key `None`.
    by_node: OnceCell<HashMap<Option<Cow<'c, str>>, Vec<usize>>>,
    needs_ticket: bool,
    attributes: AttributeScope,
}

impl<'c> ResourceConstraints<'c> {
    pub(in crate::cluster) fn locations(&self) -> impl Iterator<Item = &'c Location<'c>> {
        self.locations.iter().map(|(location, _)| *location)
    }

    /// Returns the constraints that may apply to a node, in document order.
    fn for_node(&self, node: &ClusterNode<'_>) -> Cow<'_, [(&'c Location<'c>, bool)]> {
        if self.locations.len() <= LINEAR_SCAN_LIMIT {
            return Cow::Borrowed(&self.locations);
        }

        let by_node = self.by_node.get_or_init(|| {
            let mut by_node: HashMap<_, Vec<_>> = HashMap::default();
            for (at, (location, _)) in self.locations.iter().enumerate() {
                let name = location.node.as_ref().map(|it| lowercase_key(it.as_str()));
                by_node.entry(name).or_default().push(at);
            }
            by_node
        });
        let keys = [None, Some(lowercase_key(&node.name))];
        let mut indexes: Vec<_> = keys
            .iter()
            .filter_map(|key| by_node.get(key))
            .flatten()
            .copied()
            .collect();
        indexes.sort_unstable();
        indexes.into_iter().map(|at| self.locations[at]).collect()
    }
}

impl PlacementScore<'_> {
    /// Returns whether the score is zero or positive, so that the resource may run on the node. `None` if the score is
    /// unknown.
    pub fn is_allowed(&self) -> Option<bool> {
        self.score.map(|score| score >= Score::ZERO)
    }

    /// Returns whether a constraint gives the node `-INFINITY`, which no other score can override.
    pub fn is_banned(&self) -> bool {
        self.reasons
            .iter()
            .any(|reason| reason.score.is_some_and(Score::is_ban))
    }
}

/// # Constraints: location scores
impl<'c> Cluster<'c> {
    /// Returns the score of a resource on a node, from its location constraints and `symmetric-cluster`.
    ///
    /// Colocations are not included. The score is unknown if it depends on a ticket or on the node's health.
    pub fn placement(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        node: &ClusterNode<'_>,
    ) -> PlacementScore<'c> {
        // For a single node, indexing the constraints by node does not pay off.
        let on = self.constraints_on(primitive);
        self.sum_location_scores(&on.locations, &on, node)
    }

    /// Like [`Cluster::placement`], for a document with a status section: rules are evaluated with the recorded node
    /// attributes, at the time `now`. Tickets are ignored.
    pub fn recorded_placement(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        node: &ClusterNode<'_>,
        now: DateTime,
    ) -> PlacementScore<'c> {
        let on = ResourceConstraints {
            attributes: AttributeScope::Recorded(now),
            needs_ticket: false,
            ..self.constraints_on(primitive)
        };
        self.sum_location_scores(&on.locations, &on, node)
    }

    /// Returns whether a ticket constraint refers to a primitive, or to its group or clone.
    pub(crate) fn needs_ticket(&self, primitive: &ResolvedPrimitive<'c>) -> bool {
        !self.locations.is_empty() && self.locations.needs_ticket(&self.referring_ids(primitive))
    }

    /// Collects the location constraints that apply to a resource.
    pub(in crate::cluster) fn constraints_on(
        &self,
        primitive: &ResolvedPrimitive<'c>,
    ) -> ResourceConstraints<'c> {
        if self.locations.is_empty() {
            return ResourceConstraints::default();
        }

        let names = self.referring_ids(primitive);
        let locations = self
            .locations
            .for_resource(&names, primitive.top_level_id());
        let exclusive = locations.iter().filter(|(location, _)| {
            let discovery = location.resource_discovery.as_ref();
            discovery.is_some_and(|text| text.as_str().eq_ignore_ascii_case("exclusive"))
        });
        ResourceConstraints {
            exclusive: exclusive.copied().collect(),
            locations,
            by_node: OnceCell::new(),
            needs_ticket: self.locations.needs_ticket(&names),
            // The fencer decides which nodes can use a device.
            attributes: match primitive.class() {
                "stonith" => AttributeScope::Permanent,
                _ => AttributeScope::All,
            },
        }
    }

    /// Returns the score of a resource on a node, given the resource's constraints.
    pub(in crate::cluster) fn placement_with_constraints(
        &self,
        on: &ResourceConstraints<'c>,
        node: &ClusterNode<'_>,
    ) -> PlacementScore<'c> {
        self.sum_location_scores(&on.for_node(node), on, node)
    }

    /// Returns the score of a resource on a node. `locations` must include all constraints that apply to the node.
    fn sum_location_scores(
        &self,
        locations: &[(&'c Location<'c>, bool)],
        on: &ResourceConstraints<'c>,
        node: &ClusterNode<'_>,
    ) -> PlacementScore<'c> {
        let mut reasons = Vec::new();
        for (location, certain) in locations {
            if let Some(score) = self.location_score(location, node, on.attributes) {
                let score = score.filter(|_| *certain);
                reasons.push(LocationScore { location, score });
            }
        }

        let mut placement = PlacementScore {
            score: None,
            reasons,
        };
        // A definite ban decides the score, even if other scores are unknown.
        let is_exclusive_to_other_nodes = self.is_exclusive_to_other_nodes(on, node);
        placement.score = if placement.is_banned() || is_exclusive_to_other_nodes == Some(true) {
            Some(Score::MINUS_INFINITY)
        } else if is_exclusive_to_other_nodes.is_none()
            || on.needs_ticket
            || self.health_affects_score(node)
        {
            None
        } else {
            let sum =
                |sum: Option<Score>, reason: &LocationScore<'_>| Some(sum?.plus(reason.score?));
            let base = self.starting_score(&placement.reasons);
            placement.reasons.iter().fold(base, sum)
        };
        placement
    }

    /// Returns a sample of cluster nodes that represents all of them for the placement of a resource.
    ///
    /// The sample has the nodes that constraints name and three others, which is enough even if one is excluded. It is
    /// empty if the nodes are unknown.
    pub fn representative_nodes(&self, primitive: &ResolvedPrimitive<'c>) -> Vec<&ClusterNode<'c>> {
        self.representative_members(&self.constraints_on(primitive))
    }

    /// Like [`Cluster::representative_nodes`], for constraints that are already collected.
    pub(in crate::cluster) fn representative_members(
        &self,
        on: &ResourceConstraints<'c>,
    ) -> Vec<&ClusterNode<'c>> {
        let Some(named_nodes) = self.node_indexes_named_by(on) else {
            return self.indexed_members().map(|(_, node)| node).collect();
        };
        let alike = self.indexed_members();
        let alike = alike
            .filter(|(at, _)| !named_nodes.contains(at))
            .map(|(at, _)| at)
            .take(SAMPLE_SIZE);
        let mut sample: Vec<_> = alike.chain(named_nodes.iter().copied()).collect();
        sample.sort_unstable();
        let nodes = self.nodes.listed_or_named().unwrap_or_default();
        let nodes = sample.into_iter().filter_map(|at| nodes.get(at));
        nodes.filter(|node| node.kind == NodeKind::Member).collect()
    }

    /// Returns the indexes of the nodes that a resource's constraints name. All other nodes have the same score.
    ///
    /// Returns `None` if rules or node health may give the other nodes different scores.
    pub(in crate::cluster) fn node_indexes_named_by(
        &self,
        on: &ResourceConstraints<'c>,
    ) -> Option<BTreeSet<usize>> {
        let mut indexes = BTreeSet::new();
        for (location, _) in &on.locations {
            let name = location.node.as_ref()?;
            indexes.extend(self.nodes.index_of(name.as_str()));
        }
        (!self.has_health_strategy()).then_some(indexes)
    }

    /// Returns whether `resource-discovery="exclusive"` restricts the resource to other nodes.
    ///
    /// If there are such constraints, the resource may run only on their nodes (tested with `crm_simulate` and a live
    /// fencer).
    fn is_exclusive_to_other_nodes(
        &self,
        on: &ResourceConstraints<'c>,
        node: &ClusterNode<'_>,
    ) -> Option<bool> {
        let mut for_others = Some(false);
        for (location, certain) in &on.exclusive {
            match self.location_score(location, node, on.attributes) {
                // The constraint applies, or may apply, to this node too.
                Some(score) => return score.filter(|_| *certain).map(|_| false),
                None if !certain => for_others = None,
                None => {
                    for_others =
                        for_others.map(|other| other || self.enables_exclusive_discovery(location));
                }
            }
        }
        for_others
    }

    /// Returns whether an exclusive constraint restricts its resource. A rule does even if it matches no node, but an
    /// unknown node name has no effect.
    fn enables_exclusive_discovery(&self, location: &Location<'_>) -> bool {
        match &location.node {
            Some(name) => self.node(name.as_str()).is_some() || self.nodes().is_none(),
            None => true,
        }
    }

    /// Returns whether `node-health-strategy` is enabled and the document has health attributes for this node.
    fn health_affects_score(&self, node: &ClusterNode<'_>) -> bool {
        self.has_health_strategy() && self.has_health_attribute(node)
    }

    fn has_health_strategy(&self) -> bool {
        *self.has_health_strategy.get_or_init(|| {
            let strategy = self.option("node-health-strategy");
            strategy.is_some_and(|strategy| !strategy.value.as_str().eq_ignore_ascii_case("none"))
        })
    }

    /// Returns the score that the location scores are added to. In an opt-in cluster, a score of zero or more enables
    /// the node.
    fn starting_score(&self, reasons: &[LocationScore<'_>]) -> Option<Score> {
        let base = self.default_node_score()?;
        let opted_in =
            |reason: &LocationScore<'_>| reason.score.is_some_and(|score| score >= Score::ZERO);
        if base.is_ban() && reasons.iter().any(opted_in) {
            return Some(Score::ZERO);
        }
        if base.is_ban() && reasons.iter().any(|reason| reason.score.is_none()) {
            return None;
        }
        Some(base)
    }

    /// Returns all ids by which a constraint can refer to the resource, including tags.
    fn referring_ids(&self, primitive: &ResolvedPrimitive<'c>) -> Vec<&'c str> {
        let mut names: Vec<_> = primitive.constraint_ids().collect();
        let tags: Vec<_> = names
            .iter()
            .flat_map(|id| self.references.tags_of(id))
            .copied()
            .collect();
        names.extend(tags);
        names
    }

    /// Returns the score that a constraint gives a node: `None` if it does not apply to the node, `Some(None)` if it is
    /// unknown whether it applies or with which score.
    #[expect(
        clippy::option_option,
        reason = "says nothing, and cannot be decided, are two things"
    )]
    fn location_score(
        &self,
        location: &'c Location<'c>,
        node: &ClusterNode<'_>,
        attributes: AttributeScope,
    ) -> Option<Option<Score>> {
        if location.lifetime.is_some() {
            let other = location
                .node
                .as_ref()
                .is_some_and(|name| !node.is_named(name.as_str()));
            return (!other).then_some(None);
        }
        if let Some(name) = &location.node {
            return node
                .is_named(name.as_str())
                .then(|| read_score(location.score.as_ref()));
        }

        let mut sum = None;
        for rule in &location.rules {
            let rule = self.references.rule(rule);
            if is_for_another_role(rule) {
                continue;
            }

            match self.evaluate_rule(rule, node, attributes) {
                Some(false) => {}
                Some(true) => {
                    let score = self.rule_score(rule, node, attributes);
                    sum = Some(match (sum, score) {
                        (None, score) => score,
                        (Some(Some(sum)), Some(score)) => Some(Score::plus(sum, score)),
                        _ => None,
                    });
                }
                None => sum = Some(None),
            }
        }
        sum
    }

    /// Returns the score of a rule that is true on a node. A `score-attribute` is known only for the fencer: for the
    /// scheduler, an agent may override it at any time.
    fn rule_score(
        &self,
        rule: &Rule<'_>,
        node: &ClusterNode<'_>,
        attributes: AttributeScope,
    ) -> Option<Score> {
        match (&rule.score_attribute, &rule.score, attributes) {
            (None, score, _) => read_score(score.as_ref()),
            (Some(name), None, AttributeScope::Permanent | AttributeScope::Recorded(_)) => {
                Score::read(self.certain_attribute_value(name.as_str(), node, attributes)?).ok()
            }
            _ => None,
        }
    }
}

fn read_score(score: Option<&crate::cib::Attr<'_, Score>>) -> Option<Score> {
    score?.get().ok()
}

/// Returns whether a rule applies only to the `Promoted` or `Stopped` role.
pub(in crate::cluster) fn is_for_another_role(rule: &Rule<'_>) -> bool {
    let only_as = rule
        .role
        .as_ref()
        .and_then(|role| Role::read(role.as_str()).ok());
    matches!(only_as, Some(Role::Promoted | Role::Stopped))
}
