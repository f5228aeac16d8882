//! Adds location, colocation and order constraints to the model.

use super::exclusive::ExclusiveNodes;
use super::resources::UnitMap;
use super::rules::RuleEvaluator;
use super::{DynamicLocation, LocationScore, Model, ModelColocation, ModelOrdering, UnitKind};
use crate::cib::{Attr, Location};
use crate::cluster::colocations::are_truncated;
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderKind, OrderedAction};
use crate::simulation::drill::index::{NodeId, PerUnit, UnitId};
use crate::simulation::drill::model::Clock;
use crate::simulation::drill::outcome::NotKnown;
use crate::text::hash::HashSet;
use crate::text::sort::StableSort as _;
use crate::value::{Boolean, Role, Scalar as _, Score};

/// The preference of a bundle's connection for the host of its container. It is finite, because that host may be a remote
/// node, where no connection can run.
const BUNDLE_CONNECTION_SCORE: i64 = 10_000;

pub(super) fn add_constraints<'v>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'_>,
    unit_map: &UnitMap,
    clock: Option<Clock>,
    origin: Option<&Cluster<'_>>,
) -> Result<(), NotKnown<'v>> {
    let evaluator = RuleEvaluator::new(cluster, unit_map, clock, origin);
    for location in cluster.cib.locations() {
        add_location(model, cluster, unit_map, &evaluator, location)?;
    }
    add_colocations(model, cluster, unit_map, &evaluator)?;
    model.dc = evaluator.dc(&model.nodes);
    add_implicit_colocations(model);
    add_orderings(model, cluster, unit_map);
    sort_colocations(model);
    Ok(())
}

/// A resource named by a location constraint, with its role and the score of its resource set, if any.
type LocationTarget<'v, 'c> = (&'v ClusterResource<'c>, Option<Role>, Option<Score>);

/// Returns the resource that a location constraint on `named` applies to. For a cloned primitive, that is the clone, as
/// soon as a node has probed it. Pacemaker finds no other resource inside a clone or bundle.
fn constrained_resource<'v, 'c>(
    cluster: &'v Cluster<'c>,
    named: &'v ClusterResource<'c>,
) -> Option<&'v ClusterResource<'c>> {
    if !cluster.is_instance(named) {
        return Some(named);
    }
    let clone = cluster.resource(cluster.outermost(named).id())?;
    let is_anonymous = clone.is_clone() && cluster.is_globally_unique(clone) == Some(false);
    (is_anonymous && cluster.resolved(named).is_some()).then_some(clone)
}

fn location_targets<'v, 'c>(
    cluster: &'v Cluster<'c>,
    location: &'v Location<'c>,
) -> Result<Vec<LocationTarget<'v, 'c>>, NotKnown<'v>> {
    let role_of =
        |role: Option<&Attr<'_, Role>>| role.and_then(|role| Role::read(role.as_str()).ok());
    let mut found = Vec::new();
    let mut add = |name: &str, role: Option<Role>, score: Option<Score>| {
        if let Some(meant) = cluster.resolve_constraint_target(name) {
            let resources = meant.resources().iter();
            found.extend(
                resources
                    .filter_map(|it| constrained_resource(cluster, it))
                    .map(|it| (it, role, score)),
            );
        }
    };
    let role = role_of(location.role.as_ref());
    if let Some(name) = &location.rsc {
        add(name.as_str(), role, None);
    }

    for set in &location.resource_sets {
        let set = cluster.resource_set(set);
        let own = role_of(set.role.as_ref()).or(role);
        let score = set.score.as_ref().and_then(|score| score.get().ok());
        for name in set.references.iter().filter_map(|it| it.id.as_ref()) {
            add(name.as_str(), own, score);
        }
    }

    if let Some(pattern) = &location.rsc_pattern {
        let Some(matched) = cluster.matched_by(pattern.as_str()) else {
            return Err(NotKnown::new(
                "only Pacemaker can read the pattern of a location constraint",
            )
            .at(pattern.span()));
        };
        found.extend(matched.into_iter().map(|it| (it, role, None)));
    }
    Ok(found)
}

fn add_location<'v, 'c>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'c>,
    unit_map: &UnitMap,
    evaluator: &RuleEvaluator<'v, 'c>,
    location: &'v Location<'c>,
) -> Result<(), NotKnown<'v>> {
    if let Some(lifetime) = &location.lifetime {
        return Err(
            NotKnown::new("a location constraint holds for a limited time").at(lifetime.place.tag),
        );
    }

    let exclusive = ExclusiveNodes::from_location(cluster, location);
    for (resource, role, own) in location_targets(cluster, location)? {
        let mut role_scores = Vec::new();
        if let Some(name) = &location.node {
            let score = own.or_else(|| location.score.as_ref()?.get().ok());
            let node = model
                .nodes
                .find_id(|node| node.name.eq_ignore_ascii_case(name.as_str()));
            if let (Some(node), Some(score)) = (node, score) {
                role_scores.push((role, vec![(node, score)]));
            }
        }

        for rule in &location.rules {
            let rule = cluster.resolved_rule(rule);
            let own_role = rule.role.as_ref();
            let own_role = own_role.and_then(|it| Role::read(it.as_str()).ok());
            let as_role = own_role.or(role);
            let Some(dynamic_location) = evaluator.dynamic_location(&model.nodes, rule)? else {
                role_scores.push((as_role, evaluator.scores(&model.nodes, rule)?));
                continue;
            };
            if exclusive.is_some() {
                let reason = "a rule with `resource-discovery=\"exclusive\"` uses an attribute that a resource sets";
                return Err(NotKnown::new(reason).at(rule.place.tag));
            }

            for unit in unit_map.get(&resource.at()).into_iter().flatten() {
                let (units, list) = match as_role {
                    Some(Role::Promoted) => (
                        vec![(model.role_holder(*unit), true)],
                        &mut model.dynamic_promotions,
                    ),
                    _ => (location_scope(model, *unit), &mut model.dynamic_locations),
                };
                list.push(DynamicLocation {
                    units,
                    location: Some(location),
                    ..dynamic_location.clone()
                });
            }
        }

        for (role, scores) in role_scores {
            for unit in unit_map.get(&resource.at()).into_iter().flatten() {
                match role {
                    Some(Role::Promoted) => {
                        let scores = scores.iter().map(|(node, score)| (*node, *score, location));
                        let holder = model.role_holder(*unit);
                        model.units[holder].promotion.extend(scores);
                    }
                    Some(Role::Stopped) => {}
                    _ => apply_location_scores(model, *unit, &scores, exclusive.as_ref(), location),
                }
            }
        }
    }
    Ok(())
}

/// Returns a resource and all its descendants, each with a flag for whether location scores apply to it. In a group,
/// they apply only to the first member; the other members are merely allowed on the node.
pub(super) fn location_scope(model: &Model<'_>, unit: UnitId) -> Vec<(UnitId, bool)> {
    let mut all = vec![(unit, true)];
    let replicas = model.bundle(unit).into_iter().flat_map(|it| &it.replicas);
    all.extend(replicas.filter_map(|it| Some((it.address?, true))));
    let mut at = 0;
    while let Some((one, counts)) = all.get(at).copied() {
        at += 1;
        let is_group = matches!(model.units[one].kind, UnitKind::Group { .. });
        let children = model.children(one).iter().enumerate();
        all.extend(children.map(|(number, child)| (*child, counts && (number == 0 || !is_group))));
    }
    all
}

fn apply_location_scores<'v>(
    model: &mut Model<'v>,
    unit: UnitId,
    scores: &[(NodeId, Score)],
    exclusive: Option<&ExclusiveNodes<'v>>,
    location: &'v Location<'_>,
) {
    for (unit, counts) in location_scope(model, unit) {
        for (node, score) in scores {
            let score = if counts { *score } else { Score::ZERO };
            model.units[unit].base.allow(*node, score);
            model.location_scores.push(LocationScore {
                unit,
                node: *node,
                score,
                location,
            });
        }

        if let Some(first) = exclusive {
            let exclusive = model.units[unit]
                .exclusive
                .get_or_insert_with(|| first.clone());
            exclusive.nodes.extend(scores.iter().map(|(node, _)| *node));
            exclusive.nodes.sort_unstable();
            exclusive.nodes.dedup();
        }
    }
}

fn add_colocations<'v, 'c>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'c>,
    unit_map: &UnitMap,
    evaluator: &RuleEvaluator<'v, 'c>,
) -> Result<(), NotKnown<'v>> {
    let mut names: Vec<&str> = Vec::new();
    let pairs = cluster.colocated_pairs();
    if are_truncated(&pairs) {
        return Err(NotKnown::new(
            "the sets of a colocation have too many pairs of resources",
        ));
    }
    for pair in pairs {
        let colocation = pair.colocation;
        if let Some(lifetime) = &colocation.lifetime {
            return Err(
                NotKnown::new("a colocation constraint holds for a limited time")
                    .at(lifetime.place.tag),
            );
        }
        let (Some(dependent), Some(primary)) = (
            unit_map.get(&pair.dependent.resource.at()),
            unit_map.get(&pair.primary.resource.at()),
        ) else {
            continue;
        };
        let ([dependent], [primary]) = (&dependent[..], &primary[..]) else {
            continue;
        };

        let score = pair.score.unwrap_or(Score::ZERO);
        if score == Score::ZERO || dependent == primary {
            continue;
        }

        let is_any = lacks_role(model, *primary, pair.primary.role);
        let is_clone = model.is_clone(*primary);
        // Pacemaker ignores a colocation with an impossible role, unless the primary is a clone: then any instance
        // matches.
        if lacks_role(model, *dependent, pair.dependent.role) || (is_any && !is_clone) {
            continue;
        }

        let attribute = colocation.node_attribute.as_ref();
        let attribute = match attribute.filter(|it| it.as_str() != "#uname") {
            None => None,
            Some(name) => {
                let known = names.iter().position(|known| *known == name.as_str());
                if known.is_none() {
                    names.push(name.as_str());
                    model
                        .attribute_groups
                        .push(evaluator.group_by_attribute(&model.nodes, name.as_str())?);
                }
                Some(known.unwrap_or(names.len() - 1))
            }
        };
        let influence = colocation
            .influence
            .as_ref()
            .and_then(|it| Boolean::read(it.as_str()).ok());
        model.colocations.push(ModelColocation {
            dependent: *dependent,
            primary: *primary,
            score,
            dependent_role: pair.dependent.role,
            primary_role: pair.primary.role.filter(|_| !is_any),
            blocks_dependent: !is_any,
            influence: influence.unwrap_or(model.units[*dependent].is_critical),
            attribute,
            ranks: (0, 0),
            constraint: Some(colocation),
        });
    }
    Ok(())
}

/// Returns whether `role` is promoted or unpromoted although the resource is not promotable.
fn lacks_role(model: &Model<'_>, unit: UnitId, role: Option<Role>) -> bool {
    let promotable = |kind: &UnitKind| {
        matches!(
            kind,
            UnitKind::Clone {
                promoted: Some(_),
                ..
            }
        )
    };
    matches!(role, Some(Role::Promoted | Role::Unpromoted))
        && !promotable(&model.units[model.role_holder(unit)].kind)
}

/// Adds the colocations that need no constraint: of each group member with the previous one, and of each resource with
/// its container.
fn add_implicit_colocations(model: &mut Model<'_>) {
    let mut implicit = Vec::new();
    for unit in model.units.iter() {
        if let UnitKind::Group { members } = &unit.kind {
            let pairs = members.windows(2);
            implicit.extend(pairs.map(|pair| {
                (
                    pair[1],
                    pair[0],
                    Score::INFINITY,
                    model.units[pair[1]].is_critical,
                )
            }));
        }
    }

    for &(first, then) in &model.containment {
        let unit = &model.units[then];
        implicit.push(match unit.container {
            // The address of a bundle starts before its container, but follows it.
            None => (first, then, Score::INFINITY, true),
            Some(_) if unit.is_replica => (then, first, Score::new(BUNDLE_CONNECTION_SCORE), true),
            Some(_) => (then, first, Score::INFINITY, true),
        });
    }

    for (dependent, primary, score, influence) in implicit {
        model.colocations.push(ModelColocation {
            dependent,
            primary,
            score,
            dependent_role: None,
            primary_role: None,
            blocks_dependent: true,
            influence,
            attribute: None,
            ranks: (0, 0),
            constraint: None,
        });
    }
}

/// Sorts each resource's colocations as the scheduler does: by the other resource's priority, then its kind (bundle,
/// promotable clone, clone, group, primitive), then its id.
fn sort_colocations(model: &mut Model<'_>) {
    let keys = model.units.indexed().map(|(at, unit)| {
        let kind = match unit.kind {
            _ if model.bundle(at).is_some() => -1,
            UnitKind::Clone {
                promoted: Some(_), ..
            } => 0,
            UnitKind::Clone { .. } => 1,
            UnitKind::Group { .. } => 2,
            UnitKind::Primitive => 3,
        };
        (std::cmp::Reverse(unit.priority), kind, unit.id)
    });
    let keys: PerUnit<_> = keys.collect();
    let mut colocations: Vec<usize> = (0..model.colocations.len()).collect();
    colocations
        .stable_sort_by_key(|at| (keys[model.colocations[*at].primary], std::cmp::Reverse(*at)));

    let mut rank = 0;
    let mut last = None;
    for at in &colocations {
        let colocation = &mut model.colocations[*at];
        rank += usize::from(last.replace(colocation.primary) != Some(colocation.primary));
        colocation.ranks.0 = rank;
        model.units[colocation.dependent].as_dependent.push(*at);
    }

    colocations.stable_sort_by_key(|at| {
        (
            keys[model.colocations[*at].dependent],
            std::cmp::Reverse(*at),
        )
    });
    last = None;

    for at in &colocations {
        let colocation = &mut model.colocations[*at];
        rank += usize::from(last.replace(colocation.dependent) != Some(colocation.dependent));
        colocation.ranks.1 = rank;
        model.units[colocation.primary].as_primary.push(*at);
    }
}

/// Adds the mandatory orderings. If two constraints order the same actions, only the first counts, even if it is
/// optional.
fn add_orderings<'v>(model: &mut Model<'v>, cluster: &'v Cluster<'_>, unit_map: &UnitMap) {
    let mut seen = HashSet::default();
    let action = |ordered: &OrderedAction<'_, '_>| {
        let units = unit_map.get(&ordered.resource.at())?;
        let unit = *units.first()?;
        Some(match ordered.action {
            OrderAction::Promote | OrderAction::Demote => (model.role_holder(unit), ordered.action),
            OrderAction::Start | OrderAction::Stop => (unit, ordered.action),
        })
    };

    let mut orderings = Vec::new();
    // The reverse of an earlier start order takes the place of a stop order.
    let is_stop = |it: &OrderedAction<'_, '_>| it.action == OrderAction::Stop;
    for ordering in cluster
        .orderings()
        .iter()
        .filter(|it| !it.is_inverse || it.then.iter().all(is_stop))
    {
        let first: Vec<_> = ordering.first.iter().filter_map(action).collect();
        let require_all = ordering.order.require_all.as_ref();
        for (then, then_action) in ordering.then.iter().filter_map(action) {
            let mut add = |first: &[(UnitId, OrderAction)]| {
                let is_new = seen.insert((first.to_vec(), then, then_action));
                if is_new && !ordering.is_inverse && ordering.kind == OrderKind::Mandatory {
                    orderings.push(ModelOrdering {
                        first: first.to_vec(),
                        needs_all: ordering.needs_all,
                        any_instance_suffices: require_all.is_some_and(|it| it.get() == Ok(false)),
                        then,
                        then_action,
                        is_symmetrical: ordering.order.is_symmetrical(),
                        order: ordering.order,
                    });
                }
            };
            if ordering.needs_all {
                for one in &first {
                    add(std::slice::from_ref(one));
                }
            } else {
                add(&first);
            }
        }
    }
    model.orderings = orderings;
}
