//! Permanent node attributes, which are stored in `<nodes>`.

use crate::cib::gap::hides_node_attributes;
use crate::cib::query::setting::is_hidden;
use crate::cib::{AttributeSet, NvPair, Setting};
use crate::cluster::settings::LayeredSets;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts::{SpecialAttributeKind, special_attribute};

/// # Nodes: attributes
impl<'c> Cluster<'c> {
    /// Returns the value of a permanent node attribute.
    pub fn node_attribute(&self, node: &ClusterNode<'_>, name: &str) -> Option<Setting<'c>> {
        LayeredSets::new(self.attribute_sets(node), None, &self.references)
            .get(name, &self.references)
    }

    /// Returns every permanent attribute value of a node that may take effect, including conditional ones.
    pub fn node_attributes(&self, node: &ClusterNode<'_>) -> Vec<Setting<'c>> {
        LayeredSets::new(self.attribute_sets(node), None, &self.references).all(&self.references)
    }

    /// Returns whether the node can have this attribute although the input does not show it.
    pub(crate) fn may_omit_attribute(&self, node: &ClusterNode<'_>, name: &str) -> bool {
        hides_node_attributes(self.parsed()) && self.node_attribute(node, name).is_none()
    }

    /// Returns the sets with the permanent attributes of a node.
    pub(crate) fn attribute_sets(&self, node: &ClusterNode<'_>) -> &'c [AttributeSet<'c>] {
        let element = self.nodes.element(&node.name);
        element.map_or(&[], |it| &it.instance_attributes)
    }

    /// Returns the permanent node attributes of one kind that Pacemaker itself interprets, each with its node. Hidden
    /// values are skipped.
    pub fn special_attributes(
        &self,
        kind: SpecialAttributeKind,
    ) -> impl Iterator<Item = (&ClusterNode<'c>, Setting<'c>)> {
        let nodes = self.nodes().unwrap_or_default().iter();
        let all = nodes.flat_map(|node| {
            let settings = self.node_attributes(node).into_iter();
            settings.map(move |setting| (node, setting))
        });
        all.filter(move |(_, setting)| {
            let known = special_attribute(setting.name);
            known.is_some_and(|known| known.kind == kind) && !setting.is_hidden()
        })
    }

    /// Returns whether any permanent attribute set of the node has this name and value, regardless of precedence.
    /// `None` if the value is hidden.
    ///
    /// The fencer matches a level's `target-attribute` this way (`node_has_attr` in `daemons/fenced/fenced_cib.c`).
    pub(crate) fn has_permanent_attribute(
        &self,
        node: &ClusterNode<'_>,
        name: &str,
        value: &str,
    ) -> Option<bool> {
        let mut listed = self.permanent_attributes(node);
        if listed.any(|listed| listed == (name, value)) {
            return Some(true);
        }
        let mut listed = self.permanent_attributes(node);
        let is_hidden = listed.any(|(known, value)| known == name && is_hidden(value));
        (!is_hidden && !self.may_omit_attribute(node, name)).then_some(false)
    }

    /// Returns the names and values in all permanent attribute sets of a node, regardless of precedence.
    pub(crate) fn permanent_attributes(
        &self,
        node: &ClusterNode<'_>,
    ) -> impl Iterator<Item = (&'c str, &'c str)> {
        self.permanent_nvpairs(node)
            .filter_map(|pair| Some((pair.name.as_ref()?.as_str(), pair.value.as_ref()?.as_str())))
    }

    /// Returns whether the node has a permanent `#health` attribute that can have a score other than 0.
    pub(crate) fn has_health_attribute(&self, node: &ClusterNode<'_>) -> bool {
        let is_neutral = |value| {
            value == "0" || (value == "green" && self.option("node-health-green").is_none())
        };
        let mut attributes = self.permanent_attributes(node);
        attributes.any(|(name, value)| name.starts_with("#health") && !is_neutral(value))
    }

    fn permanent_nvpairs(&self, node: &ClusterNode<'_>) -> impl Iterator<Item = &'c NvPair<'c>> {
        let element = self.nodes.element(&node.name).into_iter();
        let sets = element.flat_map(|element| &element.instance_attributes);
        sets.flat_map(|set| &set.pairs)
    }
}
