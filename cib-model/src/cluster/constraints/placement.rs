//! Who may run what: location constraints, as far as a file can decide them.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;

use crate::cib::{Location, Rule};
use crate::cluster::nodes::any_case;
use crate::cluster::resources::ResolvedPrimitive;
use crate::cluster::rules::evaluate::Attributes;
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::text::hash::HashMap;
use crate::value::{Role, Scalar as _, Score};

/// How many nodes of which constraints say the same tell of one, and of several, without any one of them.
const ALIKE: usize = 3;
/// Up to so many constraints on a resource, it is faster to read all for each node than to sort them by nodes.
const FEW: usize = 16;

/// How much a resource likes a node.
#[derive(Debug, Clone)]
#[doc(alias = "Placement")]
pub struct PlacementScore<'c> {
    /// The sum of all that was decided; None where something cannot be decided from the file.
    pub score: Option<Score>,
    /// The constraints that speak of this resource on this node, and what they say.
    pub reasons: Vec<LocationScore<'c>>,
}

/// What one constraint says.
#[derive(Debug, Clone, Copy)]
pub struct LocationScore<'c> {
    /// The constraint.
    pub location: &'c Location<'c>,
    /// Its score; None where it depends on the clock or on attributes that the file does not have.
    pub score: Option<Score>,
}

/// What speaks of where a resource may run.
#[derive(Debug, Default)]
pub(in crate::cluster) struct ConstraintsOn<'c> {
    /// The constraints, each with whether it is certain that it is about the resource.
    locations: Vec<(&'c Location<'c>, bool)>,
    /// Those of them that keep the resource for their nodes (`resource-discovery="exclusive"`).
    exclusive: Vec<(&'c Location<'c>, bool)>,
    /// Their places among `locations` by the node that they name, in lower case.
    by_node: OnceCell<HashMap<Option<Cow<'c, str>>, Vec<usize>>>,
    needs_ticket: bool,
    attributes: Attributes,
}

impl<'c> ConstraintsOn<'c> {
    /// The constraints that may speak of a node, in the order of the document.
    fn for_node(&self, node: &ClusterNode<'_>) -> Cow<'_, [(&'c Location<'c>, bool)]> {
        if self.locations.len() <= FEW {
            return Cow::Borrowed(&self.locations);
        }
        let by_node = self.by_node.get_or_init(|| {
            let mut by_node: HashMap<_, Vec<_>> = HashMap::default();
            for (at, (location, _)) in self.locations.iter().enumerate() {
                let name = location.node.as_ref().map(|it| any_case(it.as_str()));
                by_node.entry(name).or_default().push(at);
            }
            by_node
        });
        let keys = [None, Some(any_case(&node.name))];
        let places = keys.iter().filter_map(|key| by_node.get(key)).flatten();
        let mut places: Vec<_> = places.copied().collect();
        places.sort_unstable();
        places.into_iter().map(|at| self.locations[at]).collect()
    }
}

impl PlacementScore<'_> {
    /// Whether the resource may run there: its score is not negative. None where that cannot be decided.
    pub fn is_allowed(&self) -> Option<bool> {
        self.score.map(|score| score >= Score::ZERO)
    }

    /// Whether the resource is kept off the node whatever else holds.
    pub fn is_banned(&self) -> bool {
        self.reasons
            .iter()
            .any(|reason| reason.score.is_some_and(Score::is_ban))
    }
}

impl<'c> Cluster<'c> {
    /// How much a resource likes a node by its location constraints and `symmetric-cluster`. Colocations, which
    /// move it further, are not counted; that it needs a ticket, or the node's health counts, is not decided.
    pub fn placement(
        &self,
        of: &ResolvedPrimitive<'c>,
        node: &ClusterNode<'_>,
    ) -> PlacementScore<'c> {
        // For one node, it does not pay to sort the constraints by nodes.
        let on = self.constraints_on(of);
        self.placement_among(&on.locations, &on, node)
    }

    /// The location constraints that are about a resource.
    pub(in crate::cluster) fn constraints_on(
        &self,
        of: &ResolvedPrimitive<'c>,
    ) -> ConstraintsOn<'c> {
        if self.locations.are_none() {
            return ConstraintsOn::default();
        }
        let names = self.names_of(of);
        let locations = self.locations.concerning(&names, of.top_level_id());
        let exclusive = locations.iter().filter(|(location, _)| {
            let discovery = location.resource_discovery.as_ref();
            discovery.is_some_and(|text| text.as_str().eq_ignore_ascii_case("exclusive"))
        });
        ConstraintsOn {
            exclusive: exclusive.copied().collect(),
            locations,
            by_node: OnceCell::new(),
            needs_ticket: self.locations.needs_ticket(&names),
            // The fencer decides which nodes can use a device.
            attributes: match of.class() {
                "stonith" => Attributes::Permanent,
                _ => Attributes::All,
            },
        }
    }

    /// How much a resource likes a node by what is known of it.
    pub(in crate::cluster) fn placement_by(
        &self,
        on: &ConstraintsOn<'c>,
        node: &ClusterNode<'_>,
    ) -> PlacementScore<'c> {
        self.placement_among(&on.for_node(node), on, node)
    }

    /// The same, where no other constraints than these speak of the node.
    fn placement_among(
        &self,
        locations: &[(&'c Location<'c>, bool)],
        on: &ConstraintsOn<'c>,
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
        // A ban that is certain decides, whatever else is not known.
        let is_excluded = self.is_excluded(on, node);
        placement.score = if placement.is_banned() || is_excluded == Some(true) {
            Some(Score::MINUS_INFINITY)
        } else if is_excluded.is_none() || on.needs_ticket || self.is_health_counted(node) {
            None
        } else {
            let sum =
                |sum: Option<Score>, reason: &LocationScore<'_>| Some(sum?.plus(reason.score?));
            let base = self.asymmetric_base(&placement.reasons);
            placement.reasons.iter().fold(base, sum)
        };
        placement
    }

    /// Members that speak for all about where the resource may run: those of which constraints speak, and of the others
    /// three, which are enough whichever one is left out. Nobody where the members are not known.
    pub fn telling_members(&self, of: &ResolvedPrimitive<'c>) -> Vec<&ClusterNode<'c>> {
        self.members_telling_by(&self.constraints_on(of))
    }

    /// The same by what is known of the resource.
    pub(in crate::cluster) fn members_telling_by(
        &self,
        on: &ConstraintsOn<'c>,
    ) -> Vec<&ClusterNode<'c>> {
        let Some(spoken_of) = self.places_named_by(on) else {
            return self.runner_nodes().map(|(_, node)| node).collect();
        };
        let alike = self.runner_nodes();
        let alike = alike.filter(|(at, _)| !spoken_of.contains(at));
        let alike = alike.map(|(at, _)| at).take(ALIKE);
        let mut telling: Vec<_> = alike.chain(spoken_of.iter().copied()).collect();
        telling.sort_unstable();
        let nodes = self.nodes().unwrap_or_default();
        let nodes = telling.into_iter().filter_map(|at| nodes.get(at));
        nodes.filter(|node| node.kind == NodeKind::Member).collect()
    }

    /// The places of the nodes that constraints on a resource name, where these say the same of all others. None
    /// where rules or the health of nodes may tell those apart.
    pub(in crate::cluster) fn places_named_by(
        &self,
        on: &ConstraintsOn<'c>,
    ) -> Option<BTreeSet<usize>> {
        let mut places = BTreeSet::new();
        for (location, _) in &on.locations {
            let name = location.node.as_ref()?;
            places.extend(self.nodes.place(name.as_str()));
        }
        (!self.has_health_strategy()).then_some(places)
    }

    /// Whether other nodes have the resource for themselves (`resource-discovery="exclusive"`): it may run nowhere but
    /// on the nodes of such constraints, if there are any of those (tried with `crm_simulate` and a live fencer).
    fn is_excluded(&self, on: &ConstraintsOn<'c>, node: &ClusterNode<'_>) -> Option<bool> {
        let mut for_others = Some(false);
        for (location, certain) in &on.exclusive {
            match self.location_score(location, node, on.attributes) {
                // For the node too, or only perhaps.
                Some(score) => return score.filter(|_| *certain).map(|_| false),
                None if !certain => for_others = None,
                None => for_others = for_others.map(|other| other || self.is_for_some(location)),
            }
        }
        for_others
    }

    /// Whether the constraint keeps a resource for its nodes: a rule does even where it holds on none, a node that there
    /// is not does nothing.
    fn is_for_some(&self, location: &Location<'_>) -> bool {
        match &location.node {
            Some(name) => self.node(name.as_str()).is_some() || self.nodes().is_none(),
            None => true,
        }
    }

    /// Whether resources avoid nodes by their health, and the document lists health of this one.
    fn is_health_counted(&self, node: &ClusterNode<'_>) -> bool {
        self.has_health_strategy() && self.lists_health(node)
    }

    fn has_health_strategy(&self) -> bool {
        *self.has_health_strategy.get_or_init(|| {
            let strategy = self.option("node-health-strategy");
            strategy.is_some_and(|strategy| !strategy.value.as_str().eq_ignore_ascii_case("none"))
        })
    }

    /// What counts before any preference. In a cluster that is not symmetric a positive preference opts in.
    fn asymmetric_base(&self, reasons: &[LocationScore<'_>]) -> Option<Score> {
        let base = self.base_score()?;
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

    /// Every name under which a constraint can mean the resource.
    fn names_of(&self, of: &ResolvedPrimitive<'c>) -> Vec<&'c str> {
        let mut names: Vec<_> = of.addresses().collect();
        let tags = names.iter().flat_map(|id| self.references.tags_of(id));
        let tags: Vec<_> = tags.copied().collect();
        names.extend(tags);
        names
    }

    /// The score of a constraint for a node: None where it says nothing of the node, `Some(None)` where that or the
    /// score cannot be decided.
    #[expect(
        clippy::option_option,
        reason = "says nothing, and cannot be decided, are two things"
    )]
    fn location_score(
        &self,
        location: &'c Location<'c>,
        node: &ClusterNode<'_>,
        attributes: Attributes,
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
            match self.rule_holds(rule, node, attributes) {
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
        attributes: Attributes,
    ) -> Option<Score> {
        match (&rule.score_attribute, &rule.score, attributes) {
            (None, score, _) => read_score(score.as_ref()),
            (Some(name), None, Attributes::Permanent) => {
                Score::read(self.value_on(name.as_str(), node, attributes)?).ok()
            }
            _ => None,
        }
    }
}

fn read_score(score: Option<&crate::cib::Attr<'_, Score>>) -> Option<Score> {
    score?.get().ok()
}

/// A rule may be for one role only.
fn is_for_another_role(rule: &Rule<'_>) -> bool {
    let only_as = rule
        .role
        .as_ref()
        .and_then(|role| Role::read(role.as_str()).ok());
    matches!(only_as, Some(Role::Promoted | Role::Stopped))
}
