//! Handles the sections that one of the two configurations lacks.

use super::{Change, ChangeKind, ObjectKind};
use crate::cib::gap::Gap;
use crate::cib::{Attr, Cib, Node, Parsed};
use crate::cluster::Cluster;
use crate::text::hash::{HashMap, HashSet};
use crate::text::sort::StableSort as _;

/// The error for a configuration that lacks a part of what the other one has.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "{file} is only a part of a configuration: it lacks {missing}, which would appear as {appearance}"
)]
#[non_exhaustive]
pub struct Fragment {
    /// The name of the incomplete file.
    pub file: String,
    /// An example of what it lacks, such as ``the primitive `vip` ``.
    pub missing: String,
    appearance: &'static str,
}

/// Rejects a comparison that would report an object as removed or added only because a file does not include its section.
pub(crate) fn check(
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    changes: &[Change],
) -> Result<(), Fragment> {
    for (cluster, other, kind, appearance) in [
        (new, old, ChangeKind::Removed, "deleted"),
        (old, new, ChangeKind::Added, "new"),
    ] {
        let is_missing = |change: &&Change| {
            let mut properties = change.properties.iter();
            let lacks_option = change.object.is_options() && properties.any(|it| it.kind == kind);
            (change.kind == kind || lacks_option)
                && !change.is_state
                && !has_all(cluster, change.object)
                && has_all(other, change.object)
        };
        if let Some(change) = changes.iter().find(is_missing) {
            let missing = match change.object {
                object if object.is_options() => format!("the {}", object.name()),
                object => format!("the {} `{}`", object.name(), change.id),
            };
            return Err(Fragment {
                file: cluster.parsed().source.name().to_owned(),
                missing,
                appearance,
            });
        }
    }
    Ok(())
}

/// Returns whether a configuration is known to have all objects of a kind.
fn has_all(cluster: &Cluster<'_>, object: ObjectKind) -> bool {
    match object {
        ObjectKind::Options => cluster.knows_options(),
        _ if object.is_resource() || object == ObjectKind::Template => cluster.knows_resources(),
        _ if object.is_constraint() => cluster.knows_constraints(),
        // The other sections are optional, so only a complete configuration shows that they are empty.
        _ => cluster.knows_resources() && cluster.knows_constraints(),
    }
}

/// Returns the CIB right after `new` is applied: its configuration, with the status and the nodes of `old`.
///
/// The controller adds a member again if the new configuration lacks it.
pub(crate) fn apply<'a>(old: &Parsed<'a>, new: &Parsed<'a>) -> Parsed<'a> {
    let mut cib = new.cib.clone();
    cib.status.clone_from(&old.cib.status);
    cib.dc_uuid.clone_from(&old.cib.dc_uuid);
    add_joined_nodes(&mut cib, old, new);
    let configuration = cib.configuration.get_or_insert_default();
    let nodes = &mut configuration.nodes.get_or_insert_default().nodes;

    let mut positions = HashMap::default();
    for (at, node) in new.cib.nodes().enumerate() {
        let name = node.uname.as_ref().map(Attr::as_str);
        positions.entry(name).or_insert(at);
    }

    for old_node in old.cib.nodes() {
        let name = old_node.uname.as_ref().map(Attr::as_str);
        let position = *positions.entry(name).or_insert(nodes.len());
        match nodes.get_mut(position) {
            Some(node) if new.has_gap(Gap::NodeAttributes) => {
                let shown = std::mem::replace(node, old_node.clone());
                if !shown.instance_attributes.is_empty() {
                    node.instance_attributes = shown.instance_attributes;
                }
                if !new.has_gap(Gap::NodeCapacities) {
                    node.utilization = shown.utilization;
                }
            }
            // The status section refers to the id, which crm and pcs output can omit.
            Some(node) => node.id.clone_from(&old_node.id),
            None if new.has_gap(Gap::Nodes) || new.cib.nodes().next().is_none() => {
                nodes.push(old_node.clone());
            }
            None => nodes.push(Node {
                instance_attributes: Vec::new(),
                utilization: Vec::new(),
                ..old_node.clone()
            }),
        }
    }

    // `check` has shown that the new configuration has everything that the old one has in these sections.
    if let Some(old) = &old.cib.configuration {
        if old.crm_config.is_some() {
            configuration.crm_config.get_or_insert_default();
        }
        if old.resources.is_some() {
            configuration.resources.get_or_insert_default();
        }
        if old.constraints.is_some() {
            configuration.constraints.get_or_insert_default();
        }
    }
    if is_text(old) || is_text(new) {
        keep_resource_order(old, &mut cib);
    }
    let gaps = new.gaps.iter().copied();
    Parsed {
        is_script: new.is_script,
        implied_release: new.implied_release,
        cib,
        root: new.root,
        root_tag: new.root_tag,
        source: new.source,
        gaps: gaps.filter(|gap| old.has_gap(*gap)).collect(),
        document: new.document.clone(),
    }
}

/// Adds the state of the nodes that only the new export has, and shows as online. They have joined, so Pacemaker does not
/// fence them as unseen. What they run is left to the prediction.
fn add_joined_nodes<'a>(cib: &mut Cib<'a>, old: &Parsed<'a>, new: &Parsed<'a>) {
    let (Some(status), Some(new_status)) = (&mut cib.status, &new.cib.status) else {
        return;
    };
    if status.node_states.is_empty() {
        return;
    }

    let listed = old.cib.nodes().map(|node| &node.uname);
    let known: HashSet<_> = listed
        .chain(status.node_states.iter().map(|state| &state.uname))
        .flatten()
        .map(|name| name.as_str().to_owned())
        .collect();
    for state in &new_status.node_states {
        let name = state.uname.as_ref();
        if name.is_some_and(|name| !known.contains(name.as_str()))
            && state.is_controller_online() == Some(true)
        {
            let mut state = state.clone();
            state.lrm.clear();
            status.node_states.push(state);
        }
    }
}

/// Returns whether a configuration was translated from crm or pcs syntax. Both tools sort their output.
pub(super) fn is_text(parsed: &Parsed<'_>) -> bool {
    parsed.has_gap(Gap::Ids)
}

/// Sorts the resources as in `old`, with new ones last, as `crm configure load update` does.
fn keep_resource_order(old: &Parsed<'_>, cib: &mut Cib<'_>) {
    let ids = old
        .cib
        .resources()
        .filter_map(|resource| Some(resource.id()?.as_str()));
    let positions: HashMap<&str, usize> = ids.zip(0..).collect();
    let Some(resources) = cib
        .configuration
        .as_mut()
        .and_then(|it| it.resources.as_mut())
    else {
        return;
    };
    resources.items.stable_sort_by_cached_key(|resource| {
        let position = resource.id().and_then(|id| positions.get(id.as_str()));
        position.copied().unwrap_or(usize::MAX)
    });
}
