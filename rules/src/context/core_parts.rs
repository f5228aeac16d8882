//! Finds the core check that a part of the CIB belongs to.

use std::collections::BTreeMap;

use cib_model::cib::NvPair;
use cib_model::cluster::FenceDevice;
use cib_model::internal::is_connection_parameter;
use cib_model::{Cluster, Span};

use crate::traits::CoreCheck;

const QUORUM_POLICY: &str = "no-quorum-policy";

/// The end and the check of elements that do not overlap, by their start.
type Elements = BTreeMap<u32, (u32, CoreCheck)>;

/// The elements that the core checks depend on.
#[derive(Debug, Default)]
pub(crate) struct CoreParts {
    /// Cluster options, and the connection parameters of fence devices.
    pairs: Elements,
    /// Fence devices, their location constraints, and fencing levels.
    objects: Elements,
}

impl CoreParts {
    pub(super) fn new(cluster: &Cluster<'_>) -> Self {
        let mut parts = Self::default();

        for pair in cluster.cib.property_sets().flat_map(|set| &set.pairs) {
            if let Some(check) = check_of_option(cluster, pair) {
                insert(&mut parts.pairs, pair.place.whole, check);
            }
        }

        for device in cluster.fence_devices() {
            let primitive = device.resource.primitive;
            insert(
                &mut parts.objects,
                primitive.place.whole,
                CoreCheck::Fencing,
            );

            let sets = primitive
                .instance_attributes
                .iter()
                .chain(&primitive.meta_attributes);
            // A template, a clone or a shared set can have further parameters.
            let given = device.parameters().iter().map(|setting| setting.pair);
            for pair in sets.flat_map(|set| &set.pairs).chain(given) {
                if is_meant_for_connection(device, pair) {
                    insert(&mut parts.pairs, pair.place.whole, CoreCheck::Connections);
                }
            }
        }

        for location in cluster.cib.locations() {
            if let Some(resource) = &location.rsc
                && cluster.fence_device(resource.as_str()).is_some()
            {
                insert(
                    &mut parts.objects,
                    location.place.whole,
                    CoreCheck::SelfFencing,
                );
            }
        }

        for level in cluster.cib.fencing_levels() {
            insert(&mut parts.objects, level.place.whole, CoreCheck::Fencing);
        }
        parts
    }

    /// Returns the check of the smallest element that contains a span.
    pub(crate) fn check_at(&self, cluster: &Cluster<'_>, span: Span) -> Option<CoreCheck> {
        // The option in a wrong place, such as the resource defaults.
        if cluster.parsed().source.text().get(span.range()) == Some(QUORUM_POLICY) {
            return Some(CoreCheck::Quorum);
        }

        find(&self.pairs, span).or_else(|| find(&self.objects, span))
    }
}

fn insert(elements: &mut Elements, span: Span, check: CoreCheck) {
    elements.insert(span.start(), (span.end(), check));
}

fn find(elements: &Elements, span: Span) -> Option<CoreCheck> {
    let (_, (end, check)) = elements.range(..=span.start()).next_back()?;
    (span.end() <= *end).then_some(*check)
}

/// Returns the check that a cluster option belongs to, even if its name is misspelt.
fn check_of_option(cluster: &Cluster<'_>, pair: &NvPair<'_>) -> Option<CoreCheck> {
    let written = pair.name.as_ref()?.as_str();
    let name = cluster
        .suggest_option(written)
        .map_or(written, |option| option.name);
    if name == QUORUM_POLICY {
        return Some(CoreCheck::Quorum);
    }

    let mut words = name.split('-');
    words
        .any(|word| matches!(word, "stonith" | "fencing" | "fence"))
        .then_some(CoreCheck::Fencing)
}

/// Returns whether a pair is a connection parameter, even if its name is misspelt.
fn is_meant_for_connection(device: &FenceDevice<'_>, pair: &NvPair<'_>) -> bool {
    let Some(written) = &pair.name else {
        return false;
    };

    let mut name = written.as_str();
    if device.resource.reads(name) == Some(false)
        && let Some(agent) = device.resource.known_agent()
    {
        name = agent.meant_by(name).unwrap_or(name);
    }
    is_connection_parameter(device, name)
}
