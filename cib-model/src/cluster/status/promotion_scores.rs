//! Finds the node attributes that Pacemaker uses as promotion scores.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use super::History;
use super::history::strip_instance_number;
use crate::cluster::Cluster;
use crate::text::hash::HashMap;
use crate::value::placeholder::is_unknown;
use crate::value::{Scalar as _, Score};

/// The instance and the node that a promotion score belongs to.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ScoreOwner<'c> {
    /// The name of the node with the attribute, in lower case.
    pub node: String,
    /// The id of the primitive.
    pub resource: &'c str,
    /// The instance number, for a globally unique clone.
    pub instance: Option<u32>,
}

/// The promotion scores of a cluster.
pub type PromotionScores<'c> = BTreeMap<ScoreOwner<'c>, Score>;

/// A node attribute: its node, name and value.
type Attribute<'n, 'c> = (&'n str, &'c str, &'c str);

/// Returns the promotion scores in effect. A transient attribute replaces a permanent one.
pub fn promotion_scores<'c>(cluster: &Cluster<'c>) -> PromotionScores<'c> {
    let mut attributes = permanent_attributes(cluster);
    for status in cluster.node_statuses() {
        for pair in status.transient_sets().flat_map(|set| &set.pairs) {
            if let (Some(name), Some(value)) = (&pair.name, &pair.value) {
                attributes.push((status.name, name.as_str(), value.as_str()));
            }
        }
    }
    select_scores(cluster, &attributes)
}

/// Returns the promotion scores that remain when a node leaves the cluster.
#[cfg(feature = "simulation")]
pub(crate) fn permanent_scores<'c>(cluster: &Cluster<'c>) -> PromotionScores<'c> {
    select_scores(cluster, &permanent_attributes(cluster))
}

/// Returns the primitive whose promotion score an attribute is: `db` for `master-db:1`.
#[cfg(feature = "simulation")]
pub(crate) fn scored_resource(attribute: &str) -> Option<&str> {
    instance_in_name(attribute).map(strip_instance_number)
}

fn instance_in_name(attribute: &str) -> Option<&str> {
    attribute.strip_prefix("master-")
}

fn permanent_attributes<'n, 'c>(cluster: &'n Cluster<'c>) -> Vec<Attribute<'n, 'c>> {
    let mut attributes = Vec::new();
    for node in cluster.nodes().unwrap_or_default() {
        for setting in cluster.node_attributes(node) {
            attributes.push((&*node.name, setting.name, setting.value.as_str()));
        }
    }
    attributes
}

/// Selects one score for each owner. Of two attributes with the same name, the later one counts.
fn select_scores<'c>(
    cluster: &Cluster<'c>,
    attributes: &[Attribute<'_, 'c>],
) -> PromotionScores<'c> {
    let histories = LazyCell::new(|| histories_by_owner(cluster));
    let mut scores = PromotionScores::new();
    let mut numbered = PromotionScores::new();
    for &(node, name, value) in attributes {
        let Some(id) = instance_in_name(name).filter(|_| !is_unknown(value)) else {
            continue;
        };
        // Pacemaker reads `master-db=""` and `master-db=high` as 0, which allows a promotion (crm_simulate 2.1.5).
        let score = Score::read(value).unwrap_or(Score::ZERO);
        let owner = owner_of(cluster, node, id);
        if owner.instance.is_some() || id == owner.resource {
            scores.insert(owner, score);
            continue;
        }

        // Old releases numbered anonymous instances too, and so does a clone that was unique. Pacemaker prefers the
        // name under which the instance runs. One that has yet to start can get any number, unless it was probed without.
        let own = histories.get(&owner).map_or(&[][..], Vec::as_slice);
        let applies = match own.iter().find(|history| history.is_active()) {
            Some(active) => active.id == id,
            None => own.iter().all(|history| history.id != owner.resource),
        };
        if applies {
            numbered.insert(owner, score);
        }
    }
    scores.extend(numbered);
    scores
}

fn histories_by_owner<'v, 'c>(
    cluster: &'v Cluster<'c>,
) -> HashMap<ScoreOwner<'c>, Vec<History<'v, 'c>>> {
    let mut histories = HashMap::<_, Vec<_>>::default();
    for history in cluster.histories() {
        let owner = owner_of(cluster, history.node.name, history.id);
        histories.entry(owner).or_default().push(history);
    }
    histories
}

fn owner_of<'c>(cluster: &Cluster<'_>, node: &str, id: &'c str) -> ScoreOwner<'c> {
    ScoreOwner {
        node: node.to_ascii_lowercase(),
        resource: strip_instance_number(id),
        instance: cluster.unique_instance(id),
    }
}
