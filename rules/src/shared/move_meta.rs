//! Meta-attributes on a member of the resource for which they are meant: a fix moves them there, where they take effect.

use cib_model::Cluster;
use cib_model::cib::{Attr, AttributeSet, ScopedMeta};
use cib_model::cluster::ClusterResource;
use cib_model::text::quote_value;

use crate::fix::{Fix, Safety};

/// Whether a meta-attribute can move from a member to its container, if that has none of its own: it must be a plain
/// value, without a rule or a reference to it.
pub(crate) fn may_move(cluster: &Cluster<'_>, meta: &ScopedMeta<'_>) -> bool {
    let (set, pair) = (meta.held.set, meta.setting.pair);
    let mut ids = [&set.id, &pair.id].into_iter().flatten();
    let is_shared = ids.any(|id| cluster.refers_to(id.as_str()));
    !is_shared && set.rules.is_empty() && pair.value.is_some()
}

/// Moves meta-attributes of one set, each of which may move.
pub(crate) fn move_to(
    cluster: &Cluster<'_>,
    to: &ClusterResource<'_>,
    metas: &[ScopedMeta<'_>],
) -> Option<Fix> {
    let set = metas.first()?.held.set;
    let pairs: Vec<_> = metas.iter().map(|meta| meta.setting.pair).collect();
    let mut edits = cluster.edits();
    if pairs.len() == set.pairs.len() {
        // An empty set has no effect.
        edits.remove(set.place);
    } else {
        for pair in &pairs {
            edits.remove(pair.place);
        }
    }
    let mut sets = to.meta_attributes().iter();
    if let Some(set) = sets.find(|set| is_plain(cluster, set)) {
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
    Some(Fix::new(Safety::Unsafe, title, edits))
}

/// Whether a pair that is added to the set always applies, and applies only there.
fn is_plain(cluster: &Cluster<'_>, set: &AttributeSet<'_>) -> bool {
    let id = set.id.as_ref();
    let is_shared = id.is_some_and(|id| cluster.refers_to(id.as_str()));
    set.rules.is_empty() && set.id_ref.is_none() && !is_shared
}
