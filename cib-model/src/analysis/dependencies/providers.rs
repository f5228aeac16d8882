//! Collects what resources provide and need, and matches each need with its providers.

use crate::cib::Setting;
use crate::cluster::paths;
use crate::cluster::{Cluster, ClusterResource, ResolvedPrimitive, ResourceElement};
use crate::facts::{self, Thing, ThingSource};
use crate::libvirt::domain::GuestDisks;
use crate::text::hash::{HashMap, HashSet};
use crate::text::sort::StableSort as _;

/// A thing that a resource provides, such as a mount or an address.
pub(super) struct Supply<'v, 'c> {
    pub(super) provider: &'v ClusterResource<'c>,
    pub(super) is_promoted: bool,
    pub(super) value: String,
    pub(super) thing: Thing,
}

/// A thing that a resource needs, before it is matched with a provider.
pub(super) struct Requirement<'v, 'c> {
    pub(super) dependent: &'v ClusterResource<'c>,
    pub(super) thing: Thing,
    pub(super) value: String,
    pub(super) named: Option<Setting<'c>>,
    pub(super) is_anywhere_enough: bool,
    pub(super) is_needed_in_migration: bool,
}

/// Returns everything that resources provide. Resources in bundles are skipped, because they have their own file
/// system.
pub(super) fn supplies<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Supply<'v, 'c>> {
    let mut supplies = Vec::new();
    for (provider, primitive, needs) in resources_with_needs(cluster) {
        for given in needs.gives {
            let values = dependency_names(primitive, &given.source);
            supplies.extend(values.into_iter().map(|(value, _)| Supply {
                provider,
                is_promoted: given.promoted,
                thing: given.source.thing,
                value,
            }));
        }
    }

    let units = cluster.resources().iter().filter_map(|provider| {
        let primitive = cluster
            .resolved(provider)
            .filter(|it| it.class() == "systemd")?;
        let value = paths::mount_unit(primitive.agent()?.as_str())?;
        Some(Supply {
            provider,
            is_promoted: false,
            value,
            thing: facts::MOUNT,
        })
    });
    supplies.extend(units);
    supplies.stable_sort_by_key(|it| it.provider.at);
    supplies
}

/// Returns everything that resources need.
pub(super) fn requirements<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<Requirement<'v, 'c>> {
    let mut requirements = Vec::new();
    for (dependent, primitive, needs) in resources_with_needs(cluster) {
        if cluster.outermost(dependent).is_clone() && waits_for_dependencies(primitive) {
            continue;
        }

        for taken in needs.takes {
            let values = dependency_names(primitive, &taken.source);
            requirements.extend(values.into_iter().map(|(value, named)| Requirement {
                dependent,
                thing: taken.source.thing,
                value,
                named,
                is_anywhere_enough: taken.anywhere,
                is_needed_in_migration: taken.in_migration && cluster.allows_migration(primitive),
            }));
        }

        requirements.extend(disks_of_guest(cluster, primitive).map(|path| Requirement {
            dependent,
            thing: thing_of_path(&path),
            value: path,
            named: None,
            is_anywhere_enough: false,
            is_needed_in_migration: false,
        }));
    }
    requirements
}

/// Returns whether a path needs a device or a mount.
pub(super) fn thing_of_path(path: &str) -> Thing {
    if path.starts_with("/dev/") {
        facts::DEVICE
    } else {
        facts::MOUNT
    }
}

/// Iterates over the paths of the disks of a `VirtualDomain`, if its definition was given.
fn disks_of_guest<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> impl Iterator<Item = String> {
    let config = primitive.unconditional_parameter("config");
    let config = config.filter(|_| primitive.is_agent("ocf", None, "VirtualDomain"));
    let disks = config.and_then(|config| {
        cluster
            .guest_disks
            .get(GuestDisks::name_in(config.value.as_str()))
    });
    disks
        .into_iter()
        .flatten()
        .filter_map(|it| paths::normalize(it))
}

pub(super) fn resources_with_needs<'v, 'c>(
    cluster: &'v Cluster<'c>,
) -> impl Iterator<
    Item = (
        &'v ClusterResource<'c>,
        &'v ResolvedPrimitive<'c>,
        &'static facts::AgentNeeds,
    ),
> {
    cluster.resources().iter().filter_map(|resource| {
        let primitive = cluster.resolved(resource)?;
        // Fence devices neither provide nor need such things.
        if primitive.class() == "stonith" {
            return None;
        }

        let is_bundled = matches!(
            cluster.outermost(resource).element,
            ResourceElement::Bundle(_)
        );
        let needs = primitive.agent_needs()?;
        (!is_bundled).then_some((resource, primitive, needs))
    })
}

/// Returns whether a resource is configured to start without its dependencies and wait for them.
pub(super) fn waits_for_dependencies(primitive: &ResolvedPrimitive<'_>) -> bool {
    let told = facts::waits(&primitive.checked_agent_name()).and_then(|waits| {
        let setting = primitive.parameter(waits.parameter)?;
        Some((waits.words, setting.value.as_str()))
    });
    told.is_some_and(|(words, value)| {
        let mut given = value.split([',', ' ']);
        given.any(|word| words.contains(&word.split('=').next().unwrap_or_default()))
    })
}

/// Returns the names of the things that a primitive provides or needs, each with the parameter that it comes from.
/// Empty if a parameter is unset or unknown.
fn dependency_names<'c>(
    primitive: &ResolvedPrimitive<'c>,
    source: &ThingSource,
) -> Vec<(String, Option<Setting<'c>>)> {
    let certain = |name: &str| primitive.unconditional_parameter(name);
    let mut when = source.when.iter();
    let counts = when
        .all(|(name, values)| certain(name).is_some_and(|it| values.contains(&it.value.as_str())));
    let is_replaced = |name: &str| primitive.parameter(name).is_some();
    if !counts || source.unless.is_some_and(is_replaced) {
        return Vec::new();
    }

    let values = primitive.expand_name_pattern(source.value);
    let is_path = source.thing.nested;
    let tidied = values.into_iter().filter_map(|(value, named)| {
        let value = if is_path {
            paths::normalize(&value)?
        } else {
            value
        };
        Some((value, named))
    });
    tidied.collect()
}

/// An index of everything that resources provide, by kind and value.
pub(super) struct SupplyIndex<'s, 'v, 'c> {
    by_value: HashMap<&'static str, HashMap<&'s str, Vec<&'s Supply<'v, 'c>>>>,
    /// The DRBD devices that a numbered path such as `/dev/drbd0` may refer to.
    numbered_drbd: Vec<&'s Supply<'v, 'c>>,
}

impl<'s, 'v, 'c> SupplyIndex<'s, 'v, 'c> {
    pub(super) fn new(
        supplies: &'s [Supply<'v, 'c>],
        requirements: &[Requirement<'v, 'c>],
    ) -> Self {
        let mut by_value: HashMap<_, HashMap<_, Vec<_>>> = HashMap::default();
        for supply in supplies {
            let of_thing = by_value.entry(supply.thing.name).or_default();
            of_thing
                .entry(supply.value.as_str())
                .or_default()
                .push(supply);
        }
        Self {
            by_value,
            numbered_drbd: drbd_by_number(supplies, requirements),
        }
    }

    /// Returns the providers for a requirement in document order. For a path, only the innermost provided directory
    /// counts.
    pub(super) fn providers(&self, requirement: &Requirement<'v, 'c>) -> &[&'s Supply<'v, 'c>] {
        self.providers_for(
            requirement.thing,
            &requirement.value,
            Some(requirement.dependent),
        )
    }

    /// Like [`SupplyIndex::providers`], but the `dependent` need not be a resource.
    pub(super) fn providers_for(
        &self,
        thing: Thing,
        value: &str,
        dependent: Option<&ClusterResource<'c>>,
    ) -> &[&'s Supply<'v, 'c>] {
        let of = |value: &str| {
            let providers = self.by_value.get(thing.name).and_then(|it| it.get(value));
            let providers = providers.map_or(&[][..], Vec::as_slice);
            // A resource that mounts on a directory does not depend on other mounts on that directory.
            let is_own = dependent
                .is_some_and(|dependent| !supplies_of_resource(providers, dependent.at).is_empty());
            if is_own { &[] } else { providers }
        };
        if !thing.nested {
            return of(value);
        }
        if thing == facts::DEVICE && paths::is_numbered_drbd(value) {
            return &self.numbered_drbd;
        }

        let volume = paths::logical_volume(value);
        let names = std::iter::once(value).chain(volume.as_deref());
        let mut providers = names.flat_map(paths::ancestors).map(of);
        providers.find(|it| !it.is_empty()).unwrap_or_default()
    }
}

/// Returns the supplies of the resource with index `at`. `supplies` must be in document order.
pub(super) fn supplies_of_resource<'l, 's, 'v, 'c>(
    supplies: &'l [&'s Supply<'v, 'c>],
    at: usize,
) -> &'l [&'s Supply<'v, 'c>] {
    let start = supplies.partition_point(|it| it.provider.at < at);
    &supplies[start..supplies.partition_point(|it| it.provider.at <= at)]
}

/// Returns the DRBD devices that a numbered path may refer to.
///
/// The list is empty if some numbers must belong to devices outside the cluster, because it is unknown which ones.
fn drbd_by_number<'s, 'v, 'c>(
    supplies: &'s [Supply<'v, 'c>],
    requirements: &[Requirement<'v, 'c>],
) -> Vec<&'s Supply<'v, 'c>> {
    let devices: Vec<_> = supplies
        .iter()
        .filter(|it| it.thing.nested)
        .filter(|it| paths::is_named_drbd(&it.value))
        .collect();
    let wanted = || requirements.iter().filter(|it| it.thing.nested);
    let names: HashSet<_> = wanted()
        .filter_map(|it| paths::drbd_resource(&it.value))
        .collect();
    let is_free = |supply: &&&Supply<'_, '_>| {
        paths::drbd_resource(&supply.value).is_some_and(|name| !names.contains(name))
    };
    // The volumes of one DRBD resource have consecutive numbers.
    let numbers: HashSet<_> = wanted()
        .filter_map(|it| paths::drbd_number(&it.value))
        .collect();
    let is_first = |number: &&u32| {
        let before = number.checked_sub(1);
        before.is_none_or(|before| !numbers.contains(&before))
    };
    let rows = numbers.iter().filter(is_first).count();
    if rows > devices.iter().filter(is_free).count() {
        return Vec::new();
    }
    devices
}
