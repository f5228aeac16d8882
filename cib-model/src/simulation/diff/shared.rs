//! Shows a value that primitives inherit at those primitives, and at its definition only if none of them uses it.

use super::{Change, ChangeKind, ObjectKind, PropertyChange, PropertyKind};
use crate::cluster::Cluster;
use crate::text::hash::HashSet;

/// Moves the changes to used templates, and to the parameters of groups, clones and bundles with members, out of
/// `changes`. Returns those that do more than move a value between such a definition and its primitives.
pub(super) fn separate(changes: &mut Vec<Change>, clusters: [&Cluster<'_>; 2]) -> Vec<Change> {
    let primitives = clusters.iter().flat_map(|it| it.cib.primitives());
    let used: HashSet<_> = primitives
        .filter_map(|it| Some(it.template.as_ref()?.as_str()))
        .collect();
    let of_primitives = changes
        .iter()
        .filter(|it| it.object == ObjectKind::Primitive);
    let shown = of_primitives.flat_map(|it| &it.properties);
    let spans: HashSet<_> = shown.clone().map(|it| it.span).collect();
    let names: HashSet<_> = shown.map(|it| it.name.clone()).collect();
    let mut shared = Vec::new();
    changes.retain_mut(|change| {
        let is_template = change.object == ObjectKind::Template && used.contains(&*change.id);
        let is_whole = matches!(change.kind, ChangeKind::Added | ChangeKind::Removed);
        if is_template && is_whole {
            shared.extend((change.kind == ChangeKind::Added).then(|| change.clone()));
            return false;
        }
        if !is_template && (change.references.is_empty() || !change.object.is_resource()) {
            return true;
        }

        let is_inherited = |it: &mut PropertyChange| match it.property {
            PropertyKind::Definition => is_template && it.name == "agent",
            kind => is_template || kind == PropertyKind::Parameter,
        };
        let mut properties: Vec<_> = change.properties.extract_if(.., is_inherited).collect();
        properties.retain(|it| {
            !is_whole && (it.kind == ChangeKind::Modified || names.contains(&it.name))
        });
        let overridden = properties.iter().filter(|it| {
            it.kind == ChangeKind::Modified && it.name != "agent" && !spans.contains(&it.span)
        });
        change.properties.extend(overridden.cloned());
        if !properties.is_empty() {
            shared.push(Change {
                properties,
                ..change.clone()
            });
        }
        change.kind != ChangeKind::Modified || !change.properties.is_empty()
    });
    shared
}
