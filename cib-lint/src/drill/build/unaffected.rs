//! Removes the services that a resource failure does not affect from its placements. A large cluster has thousands of
//! such events, and their complete placements would take most of the time and memory.

use cib_model::Cluster;
use cib_model::analysis;
use cib_model::drill::{Instance, Outcome, Placement};
use foldhash::{HashMap, HashSet};

use crate::drill::Service;

/// Finds the service of each primitive.
pub(in crate::drill) struct ServiceIndex<'r> {
    services: HashMap<&'r str, usize>,
    /// The primitives that belong on one node. To see them separate, both must stay in the placement.
    partners: Vec<[&'r str; 2]>,
}

impl<'r> ServiceIndex<'r> {
    pub(super) fn new(cluster: &'r Cluster<'_>, services: &'r [Service]) -> Self {
        let numbered = services.iter().enumerate();
        let resources = numbered.flat_map(|(at, service)| {
            service
                .resources
                .iter()
                .chain(&service.containers)
                .map(move |id| (&**id, at))
        });
        let partners = analysis::partners(cluster).into_iter();
        Self {
            services: resources.collect(),
            partners: partners
                .map(|it| [it.dependent.id(), it.provider.id()])
                .collect(),
        }
    }

    /// Keeps only the services that fail, change, restart or are stopped in any result, and their partners.
    pub(super) fn remove_unaffected(&self, failing: &str, outcome: &mut Outcome<'_>) {
        let mut affected: HashSet<_> = [self.services.get(failing)].into_iter().collect();
        let assumed = outcome.after.iter().map(|after| (after, &outcome.restarts));
        for (after, restarts) in
            assumed.chain(outcome.otherwise.iter().map(|it| (&it.after, &it.restarts)))
        {
            let pairs = by_resource(&outcome.before).zip(by_resource(after));
            let changed =
                pairs.filter(|(before, after)| before != after || after[0].node.is_none());
            let ids = changed
                .map(|(before, _)| before[0].resource)
                .chain(restarts.iter().map(|it| it.resource));
            affected.extend(ids.map(|id| self.services.get(id)));
        }

        let pairs = self
            .partners
            .iter()
            .map(|pair| pair.map(|id| self.services.get(id)));
        let partners: Vec<_> = pairs
            .filter(|pair| pair.iter().any(|it| affected.contains(it)))
            .flatten()
            .collect();
        affected.extend(partners);
        let alternative_placements = outcome
            .otherwise
            .iter_mut()
            .flat_map(|it| [&mut it.before, &mut it.after]);

        for placement in alternative_placements
            .chain([&mut outcome.before])
            .chain(&mut outcome.after)
        {
            placement
                .instances
                .retain(|it| affected.contains(&self.services.get(it.resource)));
        }
    }
}

/// Splits a placement into the instances of each primitive. All placements list the same primitives in one order.
fn by_resource<'p, 'v>(placement: &'p Placement<'v>) -> impl Iterator<Item = &'p [Instance<'v>]> {
    placement
        .instances
        .chunk_by(|one, other| one.resource == other.resource)
}
