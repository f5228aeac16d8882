//! The attributes of nodes that last: those in `<nodes>`.

use crate::cib::query::setting::is_hidden;
use crate::cib::{NvPair, Setting};
use crate::cluster::settings::Layers;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts::{SpecialAttributeKind, special_attribute};

impl<'c> Cluster<'c> {
    /// The value of an attribute that `<nodes>` lists for the node.
    pub fn node_attribute(&self, node: &ClusterNode<'_>, name: &str) -> Option<Setting<'c>> {
        let element = self.nodes.element(&node.name)?;
        Layers::new(&element.instance_attributes, None, &self.references)
            .get(name, &self.references)
    }

    /// Every value of an attribute that `<nodes>` lists for the node and that may be in force.
    pub fn node_attributes(&self, node: &ClusterNode<'_>) -> Vec<Setting<'c>> {
        let Some(element) = self.nodes.element(&node.name) else {
            return Vec::new();
        };
        Layers::new(&element.instance_attributes, None, &self.references).all(&self.references)
    }

    /// Every value of node attributes that mean something to Pacemaker, of one kind, with its node; without those that are
    /// hidden.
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

    /// Whether `<nodes>` lists the attribute with this value, in any set and whatever wins: what the fencer looks for
    /// when a level of its topology is for an attribute (`daemons/fenced/fenced_cib.c`, `node_has_attr`). None where a
    /// value is hidden.
    pub(crate) fn node_lists(
        &self,
        node: &ClusterNode<'_>,
        name: &str,
        value: &str,
    ) -> Option<bool> {
        let mut listed = self.listed_attributes(node);
        if listed.any(|listed| listed == (name, value)) {
            return Some(true);
        }
        let mut listed = self.listed_attributes(node);
        let is_hidden = listed.any(|(known, value)| known == name && is_hidden(value));
        (!is_hidden).then_some(false)
    }

    /// The names and values of the attributes that `<nodes>` lists for the node, in any set and whatever wins.
    pub(crate) fn listed_attributes(
        &self,
        node: &ClusterNode<'_>,
    ) -> impl Iterator<Item = (&'c str, &'c str)> {
        self.listed(node)
            .filter_map(|pair| Some((pair.name.as_ref()?.as_str(), pair.value.as_ref()?.as_str())))
    }

    /// Whether `<nodes>` lists any health of the node.
    pub(crate) fn lists_health(&self, node: &ClusterNode<'_>) -> bool {
        self.listed(node).any(|pair| {
            let name = pair.name.as_ref();
            name.is_some_and(|name| name.as_str().starts_with("#health"))
        })
    }

    fn listed(&self, node: &ClusterNode<'_>) -> impl Iterator<Item = &'c NvPair<'c>> {
        let element = self.nodes.element(&node.name).into_iter();
        let sets = element.flat_map(|element| &element.instance_attributes);
        sets.flat_map(|set| &set.pairs)
    }
}
