//! Builds fixes that move meta-attributes from a member to its parent resource, where they take effect.

use cib_model::Cluster;
use cib_model::cib::{Attr, AttributeSet, ScopedMeta};
use cib_model::cluster::ClusterResource;
use cib_model::text::quote_value;

use crate::fix::{Fix, Safety};

/// Returns whether a meta-attribute can be moved to a parent that does not set it. It must be a plain value that has no
/// rule and is not referenced.
pub(crate) fn may_move(cluster: &Cluster<'_>, meta: &ScopedMeta<'_>) -> bool {
    let set = meta.held.set;
    let pair = meta.setting.pair;
    let mut ids = [&set.id, &pair.id].into_iter().flatten();
    let is_shared = ids.any(|id| cluster.refers_to(id.as_str()));
    !is_shared && set.rules.is_empty() && pair.value.is_some()
}

/// Returns a fix that moves meta-attributes of one set to the resource `to`. Each must pass [`may_move`].
pub(crate) fn move_metas_fix(
    cluster: &Cluster<'_>,
    to: &ClusterResource<'_>,
    metas: &[ScopedMeta<'_>],
) -> Option<Fix> {
    let set = metas.first()?.held.set;
    let pairs: Vec<_> = metas.iter().map(|meta| meta.setting.pair).collect();
    let mut edits = cluster.edits();
    if pairs.len() == set.pairs.len() {
        // Remove the whole set, which would be left empty.
        edits.remove(set.place);
    } else {
        for pair in &pairs {
            edits.remove(pair.place);
        }
    }
    let mut sets = to.meta_attributes().iter();
    if let Some(set) = sets.find(|set| is_unconditional_and_unshared(cluster, set)) {
        for pair in &pairs {
            edits.append(set.place, pair.to_xml("nvpair"));
        }
    } else {
        let id = cluster.free_id(&format!("{}-meta_attributes", to.id()));
        let set = AttributeSet {
            id: Some(Attr::new(id.as_str())),
            pairs: pairs.into_iter().cloned().collect(),
            ..AttributeSet::default()
        };
        let member = cluster.members_of(to).next()?;
        edits.insert_before(member.place(), set.to_xml("meta_attributes"));
    }
    let them = if metas.len() > 1 { "them" } else { "it" };
    let title = format!("move {them} to the {} {}", to.kind(), quote_value(to.id()));
    Some(Fix::new(Safety::Unsafe, title, edits).with_place_in_title())
}

/// Returns whether a pair added to this set would apply unconditionally, and only to the set's owner.
fn is_unconditional_and_unshared(cluster: &Cluster<'_>, set: &AttributeSet<'_>) -> bool {
    let id = set.id.as_ref();
    let is_shared = id.is_some_and(|id| cluster.refers_to(id.as_str()));
    set.rules.is_empty() && set.id_ref.is_none() && !is_shared
}

/// Returns whether a setting can stop a resource or end its management, so that only the user may make it take effect.
pub(crate) fn suspends(name: &str) -> bool {
    matches!(
        name,
        "target-role" | "is-managed" | "maintenance" | "enabled"
    )
}
