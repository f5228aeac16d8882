//! Infers needs that the facts about agents do not list: from the paths and addresses in the parameters of any agent,
//! from default data directories, and from constraints with DRBD.

use super::is_collective;
use super::providers::resources_with_needs;
use super::providers::waits_for_dependencies;
use super::providers::{Requirement, Supply, thing_of_path};
use crate::cib::Setting;
use crate::cluster::paths;
use crate::cluster::{Cluster, ClusterResource, OrderAction, ResolvedPrimitive, ResourceElement};
use crate::facts::{self, Piece, ResourceKind, Thing};
use crate::text::hash::{HashMap, HashSet};
use crate::value::Role;

/// The parts of parameter names that mark an address on the resource's own node.
const LOCAL_ADDRESS_WORDS: [&str; 2] = ["listen", "bind"];

impl<'v, 'c> Requirement<'v, 'c> {
    fn local(dependent: &'v ClusterResource<'c>, thing: Thing, value: String) -> Self {
        Self {
            dependent,
            thing,
            value,
            named: None,
            is_anywhere_enough: false,
            is_needed_in_migration: false,
        }
    }
}

/// Returns the requirements for the paths and cluster addresses in parameters, and for default data directories.
pub(super) fn inferred_requirements<'v, 'c>(
    cluster: &'v Cluster<'c>,
    supplies: &[Supply<'v, 'c>],
) -> Vec<Requirement<'v, 'c>> {
    let addresses: HashSet<_> = supplies
        .iter()
        .filter(|it| it.thing == facts::ADDRESS && !it.value.is_empty())
        .map(|it| it.value.as_str())
        .collect();

    let mut requirements = data_directories(cluster, supplies);
    for dependent in cluster.resources() {
        let Some(primitive) = cluster.resolved(dependent) else {
            continue;
        };

        let kind = primitive.kind();
        let top = cluster.outermost(dependent);
        let is_bundled = matches!(top.element, ResourceElement::Bundle(_));
        if is_bundled
            || matches!(kind, ResourceKind::Other | ResourceKind::Address)
            || (top.is_clone() && waits_for_dependencies(primitive))
        {
            continue;
        }

        // The address of a promotable clone follows the promotion.
        let may_need_address =
            kind != ResourceKind::Helper && cluster.is_promotable(dependent) == Some(false);
        for setting in searchable_parameters(primitive) {
            let named = |requirement| Requirement {
                named: Some(setting),
                ..requirement
            };

            for path in paths_in(setting.value.as_str()) {
                let thing = thing_of_path(&path);
                requirements.push(named(Requirement::local(dependent, thing, path)));
            }

            let mentioned = hosts_in(setting.value.as_str())
                .filter(|it| may_need_address && addresses.contains(it));
            requirements.extend(mentioned.map(|address| {
                Requirement {
                    is_anywhere_enough: top.is_clone()
                        || !LOCAL_ADDRESS_WORDS
                            .iter()
                            .any(|it| setting.name.contains(it)),
                    ..named(Requirement::local(
                        dependent,
                        facts::ADDRESS,
                        address.to_owned(),
                    ))
                }
            }));
        }
    }
    requirements
}

/// Returns a requirement for each mount on or below the default data directory of a service. A directory
/// that several resources have as their default is skipped, because at most one of them uses it.
fn data_directories<'v, 'c>(
    cluster: &'v Cluster<'c>,
    supplies: &[Supply<'v, 'c>],
) -> Vec<Requirement<'v, 'c>> {
    let mut users: Vec<(&str, Option<&ClusterResource<'c>>)> = Vec::new();
    for (resource, _, needs) in resources_with_needs(cluster) {
        for directory in needs.uses {
            match users.iter_mut().find(|(known, _)| known == directory) {
                Some((_, user)) => *user = None,
                None => users.push((directory, Some(resource))),
            }
        }
    }

    let contains = |outer: &str, inner: &str| paths::ancestors(inner).any(|it| it == outer);
    let mut requirements = Vec::new();
    for (directory, user) in users.into_iter().filter_map(|(it, user)| Some((it, user?))) {
        let mounts = supplies.iter().filter(|it| it.thing == facts::MOUNT);
        // A mount further up, such as /srv, may be for anything.
        let inside = mounts.filter(|it| contains(directory, &it.value));
        requirements
            .extend(inside.map(|it| Requirement::local(user, facts::MOUNT, it.value.clone())));
    }
    requirements
}

/// Returns the requirements that constraints with a DRBD clone imply, whatever the name of the device.
///
/// A mount or volume that is colocated with DRBD uses it. A service may only follow it, so it also needs an order.
pub(super) fn requirements_from_constraints<'s, 'v, 'c>(
    cluster: &'v Cluster<'c>,
    supplies: &'s [Supply<'v, 'c>],
) -> Vec<(Requirement<'v, 'c>, &'s Supply<'v, 'c>)> {
    let replicated: HashMap<_, _> = supplies
        .iter()
        .filter(|it| it.is_promoted && cluster.is_promotable(it.provider) == Some(true))
        .map(|it| (cluster.outermost(it.provider).at, it))
        .collect();
    if replicated.is_empty() {
        return Vec::new();
    }

    let pairs = cluster
        .colocated_pairs()
        .into_iter()
        .filter(|it| it.is_together() && it.primary.role != Some(Role::Unpromoted));
    let mut links: Vec<_> = pairs
        .map(|it| (it.dependent.resource, it.primary.resource.at, false))
        .collect();
    let colocated: HashSet<_> = links
        .iter()
        .map(|(it, primary, _)| (it.at, *primary))
        .collect();

    for ordering in cluster.orderings().iter().filter(|it| !it.is_inverse) {
        for first in ordering
            .first
            .iter()
            .filter(|it| replicated.contains_key(&it.resource.at))
        {
            let then = ordering.then.iter().filter(|ordered| {
                let is_used = first.action == OrderAction::Promote
                    || colocated.contains(&(ordered.resource.at, first.resource.at));
                ordered.action == OrderAction::Start && is_used
            });
            links.extend(then.map(|it| (it.resource, first.resource.at, true)));
        }
    }

    let mut firsts = HashMap::default();
    let requirements = links
        .into_iter()
        .filter_map(|(dependent, primary, is_ordered)| {
            let supply = *replicated.get(&primary)?;
            let mut first_of = |kind| {
                *firsts
                    .entry((dependent.at, kind))
                    .or_insert_with(|| cluster.first_of_kind(dependent, kind))
            };
            let storage = [ResourceKind::Device, ResourceKind::Mount].map(&mut first_of);
            let may_be_service = is_ordered && !is_collective(&cluster.outermost(dependent));
            let service = first_of(ResourceKind::Service).filter(|_| may_be_service);
            let dependent = storage
                .into_iter()
                .flatten()
                .min_by_key(|it| it.at)
                .or(service)?;
            let requirement = Requirement::local(dependent, supply.thing, supply.value.clone());
            (cluster.is_promotable(dependent) == Some(false)).then_some((requirement, supply))
        });
    requirements.collect()
}

/// Returns the parameters of a primitive that are unconditional, not secret, and do not name what it provides.
fn searchable_parameters<'p, 'c>(
    of: &'p ResolvedPrimitive<'c>,
) -> impl Iterator<Item = Setting<'c>> + 'p {
    let needs = of.agent_needs();
    let names_own_supply = move |name: &str| {
        let gives = needs.into_iter().flat_map(|it| it.gives);
        gives
            .flat_map(|it| it.source.value)
            .filter_map(Piece::parameter)
            .any(|it| it == name)
    };
    of.parameters().iter().copied().filter(move |setting| {
        !setting.conditional
            && !setting.is_hidden()
            && !facts::is_secret(setting.name)
            && !names_own_supply(setting.name)
    })
}

/// Returns the absolute paths in a value such as `--data=/srv/db -v /srv/www:/www`. The part after a colon is in a
/// container or on another host.
pub(super) fn paths_in(value: &str) -> impl Iterator<Item = String> {
    let words = value.split([' ', '\t', ',', ';', '=', '"', '\'']);
    words.filter_map(|word| paths::normalize(word.split(':').next()?))
}

/// Returns the words that may be IP addresses in a value such as `nfs://10.0.0.1:2049 [fd00::1]:80`.
pub(super) fn hosts_in(value: &str) -> impl Iterator<Item = &str> {
    let words = value.split(|it: char| !it.is_ascii_alphanumeric() && !matches!(it, '.' | ':'));
    words.flat_map(|word| word.split(if word.contains('.') { ':' } else { ' ' }))
}
