//! Finds the resources that belong on one node, but run apart after an event.

use cib_model::Cluster;
use cib_model::analysis;
use cib_model::internal::StableSort as _;

use super::Redactor;
use crate::drill::locations::Locations;
use crate::drill::{PlayedEvent, Role, Separation};

/// The redacted ids of a dependent and its provider, and whether the promoted instance is needed.
type Pair = (String, String, bool);

/// Sets [`PlayedEvent::apart`] for all events and their possible outcomes.
pub(super) fn add(cluster: &Cluster<'_>, redactor: &Redactor<'_>, events: &mut [PlayedEvent]) {
    let mut pairs: Vec<Pair> = analysis::partners(cluster)
        .into_iter()
        .map(|pair| {
            (
                redactor.name(pair.dependent.id()),
                redactor.name(pair.provider.id()),
                pair.is_promoted,
            )
        })
        .collect();
    pairs.stable_sort();
    pairs.dedup();
    if pairs.is_empty() {
        return;
    }

    for event in events {
        event.apart = separations(&pairs, event);
        for outcome in &mut event.possible {
            outcome.apart = separations(&pairs, outcome);
        }
    }
}

fn separations(pairs: &[Pair], event: &PlayedEvent) -> Vec<Separation> {
    let before = Locations::new(&event.before);
    let after = Locations::new(&event.placement);
    let found = pairs
        .iter()
        .filter_map(|pair @ (resource, needs, promoted)| {
            Some(Separation {
                node: node_without_provider(pair, &after)?.to_owned(),
                resource: resource.clone(),
                needs: needs.clone(),
                promoted: *promoted,
                is_new: node_without_provider(pair, &before).is_none(),
            })
        });
    found.collect()
}

/// Returns a node that runs the dependent while the provider runs only on others. A provider that runs nowhere is an
/// outage of its own.
fn node_without_provider<'r>(
    (dependent, provider, promoted): &Pair,
    locations: &Locations<'r>,
) -> Option<&'r str> {
    let providers: Vec<_> = locations
        .get(provider)
        .iter()
        .filter(|it| !promoted || it.1 == Role::Promoted)
        .map(|it| it.0)
        .collect();
    let mut nodes = locations.get(dependent).iter().map(|it| it.0);
    nodes.find(|node| !providers.is_empty() && providers.binary_search(node).is_err())
}
