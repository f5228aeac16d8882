//! Copies a CIB as it will be once its temporary states have ended: maintenance, standby, and the absence of nodes.

use crate::cib::{Attr, AttributeSet, Cib, Group, Parsed, Resource};
use crate::cluster::management::{Management, management};
use crate::cluster::quorum::Quorum;
use crate::cluster::{Cluster, NodeKind};
use crate::input::Companions;
use crate::value::{Boolean, Scalar as _};

/// Returns whether the cluster, a node or a resource is in maintenance mode. An unmanaged resource counts too.
pub fn has_maintenance(cluster: &Cluster<'_>) -> bool {
    let mut resources = cluster.resources().iter();
    cluster.switched_on("maintenance-mode").is_some()
        || is_on_for_any_node(cluster, "maintenance")
        || resources.any(|resource| !matches!(management(cluster, resource), Management::Managed))
}

/// Returns a copy in which Pacemaker manages everything. Failures stay, and lost nodes stay lost.
pub fn without_maintenance<'a>(parsed: &Parsed<'a>) -> Parsed<'a> {
    let mut cib = parsed.cib.clone();
    overwrite_option(&mut cib, "maintenance-mode", "false");
    overwrite(node_attributes(&mut cib), "maintenance", "false");
    overwrite(meta_attributes(&mut cib), "maintenance", "false");
    overwrite(meta_attributes(&mut cib), "is-managed", "true");
    parsed.with_cib(cib)
}

impl<'a> Parsed<'a> {
    /// Returns a copy with an edited CIB.
    pub(in crate::simulation) fn with_cib(&self, cib: Cib<'a>) -> Self {
        Self {
            cib,
            gaps: self.gaps.clone(),
            document: self.document.clone(),
            ..*self
        }
    }
}

/// Returns whether a node is in standby, or is not online.
pub(in crate::simulation) fn lacks_nodes(cluster: &Cluster<'_>) -> bool {
    is_on_for_any_node(cluster, "standby") || has_absent_node(cluster)
}

/// Returns a copy without maintenance, in which no node is in standby.
pub(super) fn without_standby<'a>(parsed: &Parsed<'a>) -> Parsed<'a> {
    let mut copy = without_maintenance(parsed);
    end_standby(&mut copy.cib);
    copy
}

/// Takes all nodes out of standby.
pub(in crate::simulation) fn end_standby(cib: &mut Cib<'_>) {
    overwrite(node_attributes(cib), "standby", "false");
}

/// Enables the resources that are stopped or demoted on purpose.
pub(super) fn enable_all(cib: &mut Cib<'_>) {
    overwrite(meta_attributes(cib), "target-role", "Started");
}

/// Gives a cluster option another value, if it is set.
pub(super) fn overwrite_option(cib: &mut Cib<'_>, name: &str, value: &'static str) {
    let sections = cib
        .configuration
        .iter_mut()
        .flat_map(|all| &mut all.crm_config);
    overwrite(
        sections.flat_map(|section| &mut section.property_sets),
        name,
        value,
    );
}

/// Returns a copy without maintenance, in which all nodes can run resources.
pub(in crate::simulation) fn with_all_nodes<'c>(cluster: &Cluster<'c>) -> Parsed<'c> {
    let mut copy = without_standby(cluster.parsed());

    // The status cannot tell which attributes and promotion scores a node gets when it returns. A cold start has
    // assumptions for both. The tickets stay.
    if has_absent_node(cluster)
        && let Some(status) = &mut copy.cib.status
    {
        status.node_states.clear();
        copy.cib.have_quorum = None;
        remove_leftover_nodes(&mut copy.cib, cluster);
    }
    copy
}

/// Removes the cluster nodes that cannot return, because `corosync.conf` lacks them.
fn remove_leftover_nodes(cib: &mut Cib<'_>, cluster: &Cluster<'_>) {
    let quorum = Quorum::new(cluster, &Companions::default());
    for section in cib.configuration.iter_mut().flat_map(|all| &mut all.nodes) {
        section.nodes.retain(|entry| {
            let node = entry
                .uname
                .as_ref()
                .and_then(|name| cluster.node(name.as_str()));
            node.is_none_or(|node| !quorum.cannot_join(&node.name))
        });
    }
}

fn has_absent_node(cluster: &Cluster<'_>) -> bool {
    !cluster.unseen_members().is_empty()
        || cluster.node_statuses().iter().any(|status| {
            matches!(status.kind, Some(NodeKind::Member | NodeKind::Remote))
                && (status.state.is_online() != Some(true)
                    || cluster.shutdown_request(status).is_some())
        })
}

fn is_on_for_any_node(cluster: &Cluster<'_>, attribute: &str) -> bool {
    let nodes = cluster.nodes().unwrap_or_default().iter();
    nodes
        .filter_map(|node| cluster.recorded_attribute(node, attribute))
        .any(|setting| Boolean::read(setting.value.as_str()) == Ok(true))
}

/// Gives each pair with this name another value. Removing the pair would break an `id-ref` to it.
pub(super) fn overwrite<'s, 'a: 's>(
    sets: impl IntoIterator<Item = &'s mut AttributeSet<'a>>,
    name: &str,
    value: &'static str,
) {
    for pair in sets.into_iter().flat_map(|set| &mut set.pairs) {
        if pair.is_named(name)
            && let Some(old) = &mut pair.value
        {
            *old = Attr::with_spans(value.into(), old.name_span(), old.span());
        }
    }
}

/// Returns the permanent and the transient attribute sets of all nodes.
fn node_attributes<'s, 'a>(cib: &'s mut Cib<'a>) -> Vec<&'s mut AttributeSet<'a>> {
    let mut sets = Vec::new();
    let sections = cib.configuration.iter_mut().flat_map(|all| &mut all.nodes);
    for node in sections.flat_map(|section| &mut section.nodes) {
        sets.extend(&mut node.instance_attributes);
    }
    let states = cib
        .status
        .iter_mut()
        .flat_map(|status| &mut status.node_states);
    for transient in states.flat_map(|state| &mut state.transient_attributes) {
        sets.extend(&mut transient.instance_attributes);
    }
    sets
}

/// Returns the meta-attribute sets of all resources and templates, and the resource defaults.
fn meta_attributes<'s, 'a>(cib: &'s mut Cib<'a>) -> Vec<&'s mut AttributeSet<'a>> {
    let mut sets = Vec::new();
    let Some(configuration) = &mut cib.configuration else {
        return sets;
    };
    if let Some(defaults) = &mut configuration.rsc_defaults {
        sets.extend(&mut defaults.meta_attributes);
    }
    let Some(resources) = &mut configuration.resources else {
        return sets;
    };
    for template in &mut resources.templates {
        sets.extend(&mut template.meta_attributes);
    }

    let mut groups: Vec<&mut Group<'a>> = Vec::new();
    let mut primitives = Vec::new();
    for resource in &mut resources.items {
        match resource {
            Resource::Primitive(primitive) => sets.extend(&mut primitive.meta_attributes),
            Resource::Group(group) => groups.push(group),
            Resource::Clone(clone) | Resource::Master(clone) => {
                sets.extend(&mut clone.meta_attributes);
                groups.extend(&mut clone.groups);
                primitives.extend(&mut clone.primitives);
            }
            Resource::Bundle(bundle) => {
                sets.extend(&mut bundle.meta_attributes);
                primitives.extend(&mut bundle.primitive);
            }
        }
    }
    for group in groups {
        sets.extend(&mut group.meta_attributes);
        primitives.extend(&mut group.primitives);
    }
    for primitive in primitives {
        sets.extend(&mut primitive.meta_attributes);
    }
    sets
}
