//! Finds node attributes that no node has, and evaluates the rules that test them.

use std::collections::BTreeSet;

use crate::cib::{Attr, Condition};
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts;
#[cfg(feature = "simulation")]
use crate::facts::replication::states;
use crate::text::hash::HashSet;
use crate::text::suggest::suggest;

/// An attribute in a location rule that nothing sets, next to a similar one that an agent sets and no rule uses.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct MisnamedAttribute<'v, 'c> {
    /// The name in the rule.
    pub used: &'c Attr<'c>,
    /// The name that the agent sets.
    pub set: String,
    /// The resource that sets the attribute.
    pub setter: &'v ResolvedPrimitive<'c>,
}

/// The node attributes that resources may set.
#[derive(Debug, Default)]
pub(in crate::cluster) struct SetAttributes {
    names: HashSet<String>,
    prefixes: BTreeSet<String>,
    /// The ids of all primitives, which agents use in the names of their own attributes.
    ids: HashSet<String>,
    id_lengths: BTreeSet<usize>,
    /// The indexes of the promotable resources, whose agents may report the state of their replication.
    promotable: Vec<usize>,
}

impl SetAttributes {
    fn new(cluster: &Cluster<'_>) -> Self {
        let mut set = Self::default();
        for primitive in cluster.primitives() {
            if !primitive.id().is_empty() {
                set.ids.insert(primitive.id().to_owned());
                set.id_lengths.insert(primitive.id().len());
            }
            let needs = primitive.agent_needs();
            let sets = needs.into_iter().flat_map(|it| it.sets);
            for (name, _) in sets.flat_map(|pieces| primitive.expand_name_pattern(pieces)) {
                match name.strip_suffix('*') {
                    Some(prefix) => set.prefixes.insert(prefix.to_owned()),
                    None => set.names.insert(name),
                };
            }
        }

        for (index, resource) in cluster.resources().iter().enumerate() {
            if cluster.is_promotable(resource) == Some(true) {
                set.promotable.push(index);
            }
        }
        set
    }
}

/// # Nodes: missing attributes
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

    /// Returns whether the agent of a promotable clone sets this attribute to report the state of its replication, such
    /// as `readable` or `ID-status`. No configuration determines such a value.
    #[cfg(feature = "simulation")]
    pub(crate) fn is_replication_attribute(&self, name: &str) -> bool {
        let is_permanent = || {
            let mut nodes = self.nodes().unwrap_or_default().iter();
            nodes.any(|node| self.node_attribute(node, name).is_some())
        };
        let set = self.set_attributes.get_or_init(|| SetAttributes::new(self));
        let replicas = set.promotable.iter().map(|index| &self.resources()[*index]);
        replicas.filter_map(|it| self.resolved(it)).any(|replica| {
            let needs = replica.agent_needs();
            let sets = needs.into_iter().flat_map(|it| it.sets);
            let mut names = sets.flat_map(|pieces| replica.expand_name_pattern(pieces));
            let mut states = states(replica.agent().map_or("", Attr::as_str));
            let has_id = name
                .strip_prefix(replica.id())
                .is_some_and(|rest| rest.starts_with('-'));
            // An installer can name a permanent attribute after the resource too, as OpenStack does with `galera-role`.
            (has_id && !is_permanent())
                || states.any(|state| state.attribute.replace("{id}", replica.id()) == name)
                || names.any(|(set, _)| set == name)
        })
    }

    /// Returns the attributes in location rules that were probably meant as those of a resource such as `ping`.
    pub fn misnamed_attributes(&self) -> Vec<MisnamedAttribute<'_, 'c>> {
        let in_rules = self.attributes_in_rules();
        if in_rules.is_empty() || !self.knows_resources() {
            return Vec::new();
        }

        let setters = self
            .primitives()
            .iter()
            .filter_map(|it| Some((published_attribute(it)?, it)));
        let unused: Vec<_> = setters
            .filter(|(name, _)| !in_rules.contains(name.as_str()))
            .collect();
        if unused.is_empty() {
            return Vec::new();
        }

        let set = self.set_attributes.get_or_init(|| SetAttributes::new(self));
        let nodes = self.nodes().unwrap_or_default();
        let is_unset = |name: &str| {
            !name.starts_with('#')
                && !set.names.contains(name)
                && !self.is_transient_somewhere(name)
                && nodes
                    .iter()
                    .all(|node| self.node_attribute(node, name).is_none())
        };
        let unset = self
            .location_attributes()
            .filter(|used| is_unset(used.as_str()));
        let misnamed = unset.filter_map(|used| {
            let name = used.as_str();
            let (set, setter) = unused.iter().find(|(set, setter)| {
                let agent = setter.agent().map_or("", Attr::as_str);
                let stem = |text: &str| text.chars().take(4).collect::<String>();
                name == setter.id()
                    || stem(name) == stem(agent)
                    || suggest(name, std::iter::once(set.as_str())).is_some()
            })?;
            Some(MisnamedAttribute {
                used,
                set: set.clone(),
                setter,
            })
        });
        misnamed.collect()
    }

    /// Returns the attribute names in the rules of location constraints, including `score-attribute`.
    fn location_attributes(&self) -> impl Iterator<Item = &'c Attr<'c>> {
        let rules = self.cib.locations().flat_map(|it| &it.rules);
        rules.flat_map(|rule| {
            let conditions = rule.all_conditions().into_iter();
            let tested = conditions.filter_map(|condition| match condition {
                Condition::Expression(expression) => expression.attribute.as_ref(),
                _ => None,
            });
            tested.chain(&rule.score_attribute)
        })
    }

    /// Returns the names of the node attributes that any rule or colocation uses.
    pub(in crate::cluster) fn attributes_in_rules(&self) -> HashSet<&'c str> {
        let expressions = self
            .scoped_rules()
            .flat_map(|held| held.rule().node_expressions());
        let tested = expressions.filter_map(|it| it.attribute.as_ref());
        let compared = self
            .cib
            .colocations()
            .filter_map(|it| it.node_attribute.as_ref());
        tested
            .chain(self.location_attributes())
            .chain(compared)
            .map(Attr::as_str)
            .collect()
    }

    /// Returns whether a rule uses, or tries to use, an attribute that this resource sets. `None` if that is unknown.
    pub(in crate::cluster) fn is_attribute_used(
        &self,
        of: &ResolvedPrimitive<'c>,
        in_rules: &HashSet<&str>,
    ) -> Option<bool> {
        let name = published_attribute(of);
        // Pacemaker itself uses an attribute that starts with `#`. Any other counts as used if a rule tests a custom attribute,
        // whose name may be a misspelling of it.
        let is_used = name.is_some_and(|it| it.starts_with('#'))
            || in_rules.iter().any(|it| !it.starts_with('#'));
        self.knows_constraints().then_some(is_used)
    }
}

/// Returns the attribute that a resource such as `ping` exists to set.
fn published_attribute(of: &ResolvedPrimitive<'_>) -> Option<String> {
    let needs = of.agent_needs()?;
    let pieces = needs
        .sets
        .first()
        .filter(|_| needs.kind != facts::ResourceKind::Service)?;
    let (name, _) = of.expand_name_pattern(pieces).pop()?;
    let chosen = || Some(of.parameter("name")?.value.as_str().to_owned());
    if name.ends_with('*') {
        chosen()
    } else {
        Some(name)
    }
}
