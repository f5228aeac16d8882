//! What the drill does not know of a cluster: whatever else is in it, an answer would be a guess.

use super::{Kind, Plan, Tie};
use crate::cib::{Attr, Rule, Setting};
use crate::cluster::{Cluster, NodeKind};
use crate::drill::NotKnown;
use crate::text::Span;
use crate::value::{Role, Score};

/// A reason with the place that it is about.
pub(super) fn because<'v>(reason: impl Into<String>, span: Option<Span>) -> NotKnown<'v> {
    NotKnown {
        reason: reason.into(),
        span,
        resource: None,
    }
}

/// The same with the id of the rule that asks.
pub(super) fn in_rule<'v>(why: NotKnown<'v>, rule: &Rule<'_>) -> NotKnown<'v> {
    let reason = match &rule.id {
        Some(id) => format!("{} (`{}`)", why.reason, id.as_str()),
        None => why.reason,
    };
    NotKnown { reason, ..why }
}

/// A setting that is in force for sure.
pub(super) fn certain(setting: Option<Setting<'_>>) -> Result<Option<&str>, NotKnown<'static>> {
    let Some(setting) = setting else {
        return Ok(None);
    };
    if setting.conditional {
        let reason = format!("a rule decides whether `{}` is in force", setting.name);
        return Err(because(reason, Some(setting.value.span())));
    }
    if setting.is_hidden() {
        let reason = format!("the value of `{}` is hidden", setting.name);
        return Err(because(reason, Some(setting.value.span())));
    }
    Ok(Some(setting.value.as_str()))
}

/// Finds what the scheduler heeds and the drill does not.
pub(super) fn check<'v>(cluster: &'v Cluster<'_>) -> Result<(), NotKnown<'v>> {
    let Some(nodes) = cluster
        .nodes()
        .filter(|_| cluster.members().is_some_and(|it| !it.is_empty()))
    else {
        return Err(because("the configuration lists no nodes", None));
    };
    if !cluster.knows_resources() || !cluster.knows_constraints() || !cluster.knows_options() {
        return Err(because("the configuration is not complete", None));
    }
    if let Some((bundle, _)) = cluster.bundles().next() {
        return Err(because(
            format!(
                "the drill does not cover bundles, and `{}` is one",
                bundle.id()
            ),
            Some(bundle.span()),
        ));
    }
    if let Some(node) = nodes.iter().find(|node| node.kind == NodeKind::Guest) {
        return Err(because(
            format!(
                "the drill does not cover guest nodes, and `{}` is one",
                node.name
            ),
            Some(node.span),
        ));
    }
    let health = cluster.option("node-health-strategy");
    if let Some(setting) = health.filter(|it| !it.value.as_str().eq_ignore_ascii_case("none")) {
        return Err(because(
            "the drill does not cover the health of nodes",
            Some(setting.value.span()),
        ));
    }
    Ok(())
}

/// Finds clones and colocations that the drill does not follow.
pub(super) fn check_ties<'v>(plan: &Plan<'v>) -> Result<(), NotKnown<'v>> {
    let is_crowded = |kind: &Kind| matches!(kind, Kind::Clone { promoted: Some(_), most_per_node, .. } if *most_per_node > 1);
    if let Some(clone) = plan.units.iter().find(|it| is_crowded(&it.kind)) {
        return Err(NotKnown {
            reason: format!(
                "the drill does not cover promotable clones with several instances on a node, and `{}` is one",
                clone.id
            ),
            span: None,
            resource: Some(clone.id),
        });
    }
    let of_unpromoted = |it: &&Tie<'_>| it.dependent_role == Some(Role::Unpromoted);
    if let Some(tie) = plan.ties.iter().find(of_unpromoted) {
        return Err(NotKnown {
            reason: "the drill does not cover colocations of unpromoted instances".into(),
            span: tie.colocation.map(|it| it.place.tag),
            resource: Some(plan.units[tie.dependent].id),
        });
    }
    let Some(tie) = plan.ties.iter().find(|tie| is_in_loop(plan, tie)) else {
        return Ok(());
    };
    let id = tie.colocation.and_then(|it| it.id.as_ref());
    Err(NotKnown {
        reason: format!(
            "the drill does not cover loops of colocations with clones, and the constraint `{}` is in one",
            id.map_or("", Attr::as_str)
        ),
        span: tie.colocation.map(|it| it.place.tag),
        resource: Some(plan.units[tie.dependent].id),
    })
}

/// Whether a colocation keeps two resources apart, or is about roles or an attribute, and one of the two is placed by the other in both
/// directions, through any chain with a clone in it. Then the order in which the scheduler looks at them decides.
fn is_in_loop(plan: &Plan<'_>, tie: &Tie<'_>) -> bool {
    let has_roles = tie.dependent_role.is_some() || tie.primary_role.is_some();
    let is_plain = !has_roles && tie.attribute.is_none();
    if tie.score >= Score::ZERO && is_plain {
        return false;
    }
    let is_clone = |unit: usize| matches!(plan.units[unit].kind, Kind::Clone { .. });
    let has_clone = |unit: usize| {
        let of = &plan.units[unit];
        let mut placing = of.placed_by.iter().map(|it| plan.ties[*it].primary);
        let mut placed = of.places.iter().map(|it| plan.ties[*it].dependent);
        is_clone(unit) || placing.any(is_clone) || placed.any(is_clone)
    };
    let first = has_clone(tie.dependent) || has_clone(tie.primary);
    let mut chain = vec![(tie.primary, first)];
    let mut at = 0;
    while let Some((unit, is_near)) = chain.get(at).copied() {
        at += 1;
        if unit == tie.dependent {
            if is_near {
                return true;
            }
            continue;
        }
        for next in &plan.units[unit].placed_by {
            let primary = plan.ties[*next].primary;
            let next = (primary, is_near || has_clone(primary));
            if !chain.contains(&next) {
                chain.push(next);
            }
        }
    }
    false
}
