//! Identifies a cluster across files and over time.

use std::collections::BTreeSet;

use cib_model::cib::Attr;
use cib_model::input::Companions;
use cib_model::internal::{Play, is_unknown};
use cib_model::secrets::Secrets;
use cib_model::{Cib, SourceFile};
use serde::{Deserialize, Serialize};

use crate::text::phrases::{name, short_list};

const MAX_NODES: usize = 4;

/// The name and the nodes of a cluster, as far as its CIB has them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Identity {
    name: Option<String>,
    /// The name in `corosync.conf`. Unlike that in the CIB, it does not count for [`differs_from`](Self::differs_from).
    #[serde(skip)]
    corosync_name: Option<String>,
    nodes: BTreeSet<String>,
    /// The inventory of a playbook.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) inventory: Option<String>,
}

impl Identity {
    pub(crate) fn from_cib(cib: &Cib<'_>) -> Self {
        let mut options = cib.property_sets().flat_map(|set| &set.pairs);
        let name = options.find(|it| it.name.as_ref().map(Attr::as_str) == Some("cluster-name"));
        let name = name.and_then(|option| option.value.as_ref());
        let nodes = cib.nodes().filter_map(|node| node.uname.as_ref());
        Self {
            name: name.map(|it| it.as_str().to_owned()),
            nodes: nodes.map(|it| it.as_str().to_owned()).collect(),
            ..Self::default()
        }
    }

    /// Adds the name from `corosync.conf`, which commands or the Ansible role may write.
    pub(crate) fn with_name_from(mut self, companions: &Companions<'_>) -> Self {
        let name = companions
            .corosync
            .iter()
            .find_map(|conf| conf.value("totem.cluster_name"));
        self.corosync_name = name
            .filter(|name| !name.value.is_empty() && !is_unknown(name.value))
            .map(|name| name.value.to_owned());
        self
    }

    /// Adds the inventory, if the cluster's file is a playbook.
    pub(crate) fn with_inventory_of(self, source: &SourceFile) -> Self {
        let inventory = Play::of(source).and_then(|play| play.inventory.clone());
        Self { inventory, ..self }
    }

    /// Returns the name of the cluster's main file, such as `cib.xml` or `site.yml with staging`.
    pub(crate) fn title(&self, file: &str) -> String {
        match &self.inventory {
            Some(inventory) => format!("{file} with {inventory}"),
            None => file.to_owned(),
        }
    }

    /// Returns the name of the cluster, or else that of its first node.
    pub(crate) fn label(&self) -> Option<&str> {
        self.name
            .as_ref()
            .or(self.nodes.first())
            .map(String::as_str)
    }

    /// Returns a phrase such as `the cluster shop (node1 and node2)`.
    pub(crate) fn describe(&self) -> Option<String> {
        let nodes = short_list(&self.nodes.iter().cloned().collect::<Vec<_>>(), MAX_NODES);
        match (&self.name, self.nodes.is_empty()) {
            (Some(cluster), false) => Some(format!("the cluster {} ({nodes})", name(cluster))),
            (Some(cluster), true) => Some(format!("the cluster {}", name(cluster))),
            (None, false) => Some(format!("the cluster of {nodes}")),
            (None, true) => None,
        }
    }

    /// Returns whether the clusters are certainly different: they have different names, or no node in common.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        let names = self.name.as_ref().zip(other.name.as_ref());
        let have_nodes = !self.nodes.is_empty() && !other.nodes.is_empty();
        names.is_some_and(|(one, other)| one != other)
            || (have_nodes && self.nodes.is_disjoint(&other.nodes))
    }

    /// Returns whether both clusters have a name, and these differ. A copied CIB can still have the name of its original,
    /// so `corosync.conf` counts too.
    pub(crate) fn has_other_name(&self, other: &Self) -> bool {
        let in_cib = [self, other].map(|it| it.name.as_deref());
        let running = [self, other].map(|it| it.corosync_name.as_deref().or(it.name.as_deref()));
        [in_cib, running].into_iter().any(|names| match names {
            [Some(one), Some(other)] => one != other && !is_unknown(one) && !is_unknown(other),
            _ => false,
        })
    }

    /// Returns whether the clusters have the same name, or a node in common.
    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        (self.name().is_some() && self.name() == other.name())
            || !self.nodes.is_disjoint(&other.nodes)
    }

    pub(crate) fn name(&self) -> Option<&str> {
        self.name.as_deref().or(self.corosync_name.as_deref())
    }

    pub(crate) fn lists_nodes(&self) -> bool {
        !self.nodes.is_empty()
    }

    #[cfg(feature = "archives")]
    pub(crate) fn has_node(&self, name: &str) -> bool {
        // Support tools name the folder of a node after its short or full host name.
        let short = |name: &str| name.split('.').next().unwrap_or_default().to_lowercase();
        let is_it = |node: &String| short(node) == short(name);
        self.nodes.iter().any(is_it)
    }

    /// Masks secrets that were entered as names by mistake.
    pub(crate) fn redacted(self, secrets: &Secrets<'_>) -> Self {
        let redact = |mut name: String| {
            secrets.hide_in_value(&mut name);
            name
        };
        Self {
            name: self.name.map(redact),
            corosync_name: self.corosync_name.map(redact),
            nodes: self.nodes.into_iter().map(redact).collect(),
            ..self
        }
    }
}
