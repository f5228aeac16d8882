//! What location constraints, colocations and orders say of the instances.

use std::collections::HashSet;

use super::exclusive::Exclusive;
use super::resources::Places;
use super::rules::Attributes;
use super::unknown::because;
use super::{Kind, Moving, Plan, PlanOrder, Preference, Tie};
use crate::cib::{Attr, Location};
use crate::cluster::{Cluster, ClusterResource, OrderAction, OrderKind, OrderedAction};
use crate::drill::{Clock, NotKnown};
use crate::value::{Boolean, Role, Scalar as _, Score};

pub(super) fn add<'v>(
    plan: &mut Plan<'v>,
    cluster: &'v Cluster<'_>,
    places: &Places,
    clock: Option<Clock>,
) -> Result<(), NotKnown<'v>> {
    let attributes = Attributes::new(cluster, places, clock);
    for location in cluster.cib.locations() {
        add_location(plan, cluster, places, &attributes, location)?;
    }
    add_colocations(plan, cluster, places, &attributes)?;
    plan.leader = attributes.leader(&plan.nodes);
    add_groups(plan);
    add_orders(plan, cluster, places);
    sort_ties(plan);
    Ok(())
}

/// A resource that a location constraint is about, with the role and the score that a set of its own gives it.
type Subject<'v, 'c> = (&'v ClusterResource<'c>, Option<Role>, Option<Score>);

fn subjects<'v, 'c>(
    cluster: &'v Cluster<'c>,
    location: &'v Location<'c>,
) -> Result<Vec<Subject<'v, 'c>>, NotKnown<'v>> {
    let role_of =
        |role: Option<&Attr<'_, Role>>| role.and_then(|role| Role::read(role.as_str()).ok());
    let mut found = Vec::new();
    let mut add = |name: &str, role: Option<Role>, score: Option<Score>| {
        if let Some(meant) = cluster.meaning_of(name) {
            let resources = meant.resources().iter();
            found.extend(
                resources
                    .filter(|it| !cluster.is_instance(it))
                    .map(|it| (*it, role, score)),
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
            return Err(because(
                "only Pacemaker can read the pattern of a location constraint",
                Some(pattern.span()),
            ));
        };
        found.extend(matched.into_iter().map(|it| (it, role, None)));
    }
    Ok(found)
}

fn add_location<'v, 'c>(
    plan: &mut Plan<'v>,
    cluster: &'v Cluster<'c>,
    places: &Places,
    attributes: &Attributes<'v, 'c>,
    location: &'v Location<'c>,
) -> Result<(), NotKnown<'v>> {
    if let Some(lifetime) = &location.lifetime {
        return Err(because(
            "a location constraint holds for a limited time",
            Some(lifetime.place.tag),
        ));
    }
    for (resource, role, own) in subjects(cluster, location)? {
        let mut said = Vec::new();
        if let Some(name) = &location.node {
            let score = own.or_else(|| location.score.as_ref()?.get().ok());
            let node = plan
                .nodes
                .iter()
                .position(|node| node.name.eq_ignore_ascii_case(name.as_str()));
            if let (Some(node), Some(score)) = (node, score) {
                said.push((role, vec![(node, score)]));
            }
        }
        for rule in &location.rules {
            let rule = cluster.resolved_rule(rule);
            let own_role = rule.role.as_ref();
            let own_role = own_role.and_then(|it| Role::read(it.as_str()).ok());
            let as_role = own_role.or(role);
            let Some(moving) = attributes.moving(&plan.nodes, rule)? else {
                said.push((as_role, attributes.scores(&plan.nodes, rule)?));
                continue;
            };
            if as_role == Some(Role::Promoted) || location.resource_discovery.is_some() {
                let reason = "a rule asks for an attribute that a resource sets";
                return Err(because(reason, Some(rule.place.tag)));
            }
            for unit in places.get(&resource.at()).into_iter().flatten() {
                plan.moving.push(Moving {
                    units: reached(plan, *unit),
                    location: Some(location),
                    ..moving.clone()
                });
            }
        }
        let exclusive = Exclusive::of(cluster, location);
        for (role, scores) in said {
            for unit in places.get(&resource.at()).into_iter().flatten() {
                match role {
                    Some(Role::Promoted) => {
                        let scores = scores.iter().map(|(node, score)| (*node, *score, location));
                        plan.units[*unit].promotion.extend(scores);
                    }
                    Some(Role::Stopped) => {}
                    _ => apply(plan, *unit, &scores, exclusive.as_ref(), location),
                }
            }
        }
    }
    Ok(())
}

/// A resource and all that is in it, each with whether the scores of a location constraint count for it. Of a group they
/// count for the first member; the others are only allowed there.
fn reached(plan: &Plan<'_>, unit: usize) -> Vec<(usize, bool)> {
    let mut all = vec![(unit, true)];
    let mut at = 0;
    while let Some((one, counts)) = all.get(at).copied() {
        at += 1;
        let is_group = matches!(plan.units[one].kind, Kind::Group { .. });
        let children = plan.children(one).iter().enumerate();
        all.extend(children.map(|(number, child)| (*child, counts && (number == 0 || !is_group))));
    }
    all
}

fn apply<'v>(
    plan: &mut Plan<'v>,
    unit: usize,
    scores: &[(usize, Score)],
    exclusive: Option<&Exclusive<'v>>,
    location: &'v Location<'_>,
) {
    for (unit, counts) in reached(plan, unit) {
        for (node, score) in scores {
            let score = if counts { *score } else { Score::ZERO };
            plan.units[unit].base.allow(*node, score);
            plan.preferences.push(Preference {
                unit,
                node: *node,
                score,
                location,
            });
        }
        if let Some(first) = exclusive {
            let exclusive = plan.units[unit]
                .exclusive
                .get_or_insert_with(|| first.clone());
            exclusive.nodes.extend(scores.iter().map(|(node, _)| *node));
        }
    }
}

fn add_colocations<'v, 'c>(
    plan: &mut Plan<'v>,
    cluster: &'v Cluster<'c>,
    places: &Places,
    attributes: &Attributes<'v, 'c>,
) -> Result<(), NotKnown<'v>> {
    let mut names: Vec<&str> = Vec::new();
    for pair in cluster.colocations() {
        let colocation = pair.colocation;
        if let Some(lifetime) = &colocation.lifetime {
            return Err(because(
                "a colocation constraint holds for a limited time",
                Some(lifetime.place.tag),
            ));
        }
        let (Some(dependent), Some(primary)) = (
            places.get(&pair.dependent.resource.at()),
            places.get(&pair.primary.resource.at()),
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
        let is_any = lacks_role(plan, *primary, pair.primary.role);
        let is_clone = matches!(plan.units[*primary].kind, Kind::Clone { .. });
        // Such a constraint is ignored, but for a clone: any of its instances will do.
        if lacks_role(plan, *dependent, pair.dependent.role) || is_any && !is_clone {
            continue;
        }
        let attribute = colocation.node_attribute.as_ref();
        let attribute = match attribute.filter(|it| it.as_str() != "#uname") {
            None => None,
            Some(name) => {
                let known = names.iter().position(|known| *known == name.as_str());
                if known.is_none() {
                    names.push(name.as_str());
                    plan.likeness
                        .push(attributes.likeness(&plan.nodes, name.as_str())?);
                }
                Some(known.unwrap_or(names.len() - 1))
            }
        };
        let influence = colocation
            .influence
            .as_ref()
            .and_then(|it| Boolean::read(it.as_str()).ok());
        plan.ties.push(Tie {
            dependent: *dependent,
            primary: *primary,
            score,
            dependent_role: pair.dependent.role,
            primary_role: pair.primary.role.filter(|_| !is_any),
            waits: !is_any,
            influence: influence.unwrap_or(plan.units[*dependent].is_critical),
            attribute,
            ranks: (0, 0),
            colocation: Some(colocation),
        });
    }
    Ok(())
}

/// Whether a colocation is about a role that the resource can never have.
fn lacks_role(plan: &Plan<'_>, unit: usize, role: Option<Role>) -> bool {
    let promotable = |kind: &Kind| {
        matches!(
            kind,
            Kind::Clone {
                promoted: Some(_),
                ..
            }
        )
    };
    matches!(role, Some(Role::Promoted | Role::Unpromoted)) && !promotable(&plan.units[unit].kind)
}

/// The members of a group follow each other.
fn add_groups(plan: &mut Plan<'_>) {
    for unit in 0..plan.units.len() {
        let Kind::Group { members } = &plan.units[unit].kind else {
            continue;
        };
        let pairs: Vec<_> = members.windows(2).map(|pair| (pair[1], pair[0])).collect();
        for (dependent, primary) in pairs {
            plan.ties.push(Tie {
                dependent,
                primary,
                score: Score::INFINITY,
                dependent_role: None,
                primary_role: None,
                waits: true,
                influence: plan.units[dependent].is_critical,
                attribute: None,
                ranks: (0, 0),
                colocation: None,
            });
        }
    }
}

/// The order in which the scheduler looks at the ties of a resource: those with important resources first, then those
/// with clones, then by name.
fn sort_ties(plan: &mut Plan<'_>) {
    let keys = plan.units.iter().map(|unit| {
        let kind = match unit.kind {
            Kind::Clone {
                promoted: Some(_), ..
            } => 0,
            Kind::Clone { .. } => 1,
            Kind::Group { .. } => 2,
            Kind::Primitive => 3,
        };
        (std::cmp::Reverse(unit.priority), kind, unit.id)
    });
    let keys: Vec<_> = keys.collect();
    let mut ties: Vec<usize> = (0..plan.ties.len()).collect();
    ties.sort_by_key(|at| (keys[plan.ties[*at].primary], std::cmp::Reverse(*at)));
    let mut rank = 0;
    let mut last = None;
    for at in &ties {
        let tie = &mut plan.ties[*at];
        rank += usize::from(last.replace(tie.primary) != Some(tie.primary));
        tie.ranks.0 = rank;
        plan.units[tie.dependent].placed_by.push(*at);
    }
    ties.sort_by_key(|at| (keys[plan.ties[*at].dependent], std::cmp::Reverse(*at)));
    last = None;
    for at in &ties {
        let tie = &mut plan.ties[*at];
        rank += usize::from(last.replace(tie.dependent) != Some(tie.dependent));
        tie.ranks.1 = rank;
        plan.units[tie.primary].places.push(*at);
    }
}

/// Of two orders of the same actions the first counts, also where it is optional.
fn add_orders<'v>(plan: &mut Plan<'v>, cluster: &'v Cluster<'_>, places: &Places) {
    let mut seen = HashSet::new();
    let action = |it: &OrderedAction<'_, '_>| {
        let units = places.get(&it.resource.at())?;
        Some((*units.first()?, it.action))
    };
    for ordering in cluster.orderings().iter().filter(|it| !it.is_inverse) {
        let first: Vec<_> = ordering.first.iter().filter_map(action).collect();
        let require_all = ordering.order.require_all.as_ref();
        for (then, then_action) in ordering.then.iter().filter_map(action) {
            let mut add = |first: &[(usize, OrderAction)]| {
                let is_new = seen.insert((first.to_vec(), then, then_action));
                if is_new && ordering.kind == OrderKind::Mandatory {
                    plan.orders.push(PlanOrder {
                        first: first.to_vec(),
                        needs_all: ordering.needs_all,
                        is_lenient: require_all.is_some_and(|it| it.get() == Ok(false)),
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
}
