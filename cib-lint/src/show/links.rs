//! Describes the orders, colocations and missing constraints between top-level resources.

use cib_model::Cluster;
use cib_model::cluster::{ClusterResource, ColocatedPair, OrderAction, OrderKind};
use cib_model::internal::StableSort as _;
use cib_model::value::{Role, Score};

use super::units::Indexes;
use super::{Link, LinkKind};
use crate::needs::{Need, NeedsReport, Order, Place};

pub(super) fn of(cluster: &Cluster<'_>, indexes: &Indexes) -> Vec<Link> {
    let mut links = Vec::new();
    let mut add = |[dependent, primary]: [&ClusterResource<'_>; 2],
                   kind,
                   is_mandatory,
                   label: String,
                   text: String| {
        // The sentence stands below its unit, so only a member is named.
        let is_member = cluster
            .resource(dependent.id())
            .is_some_and(|it| cluster.container_of(it).is_some());
        let text = if is_member {
            format!("{} {text}", dependent.id())
        } else {
            text
        };
        if let (Some(&dependent), Some(&primary)) = (
            indexes.get(&dependent.number()),
            indexes.get(&primary.number()),
        ) {
            links.push(Link {
                dependent,
                kind,
                primary,
                is_mandatory,
                label,
                text,
            });
        }
    };

    for ordering in cluster.orderings().iter().filter(|it| !it.is_inverse) {
        let is_mandatory = ordering.kind == OrderKind::Mandatory && ordering.needs_all;
        let remark = match ordering.kind {
            OrderKind::Mandatory if is_mandatory => "",
            OrderKind::Mandatory => " (or another of its set)",
            OrderKind::Optional => " (optional)",
            OrderKind::Serialize => " (or before, but not at once)",
        };

        for (first, then) in ordering
            .first
            .iter()
            .flat_map(|first| ordering.then.iter().map(move |then| (first, then)))
        {
            let label = match (first.action, then.action) {
                (OrderAction::Start, OrderAction::Start) => "then".to_owned(),
                (first, then) => format!("{first:?}, then {then:?}").to_lowercase(),
            };
            let text = format!(
                "{} after {} {}{remark}",
                then.action.verb(),
                first.resource.id(),
                first.action.verb()
            );
            add(
                [then.resource, first.resource],
                LinkKind::Order,
                is_mandatory,
                label,
                text,
            );
        }
    }

    for pair in cluster
        .colocated_pairs()
        .iter()
        .filter(|pair| pair.score != Some(Score::ZERO))
    {
        let (kind, label, text) = colocation(pair);
        add(
            [pair.dependent.resource, pair.primary.resource],
            kind,
            pair.is_together() || pair.is_apart(),
            label,
            text,
        );
    }

    for need in NeedsReport::new(cluster).iter().flat_map(NeedsReport::gaps) {
        let (Some(dependent), Some(provider)) = (
            cluster.resource(&need.resource),
            cluster.resource(&need.provider),
        ) else {
            continue;
        };

        for (kind, label, lacking) in missing_constraints(need) {
            let text = format!(
                "NEEDS {}, but no constraint enforces {lacking}",
                need.provider
            );
            add([dependent, provider], kind, false, label.to_owned(), text);
        }
    }

    links.stable_sort();
    links.dedup();
    links
}

/// Returns the constraints that a dependency lacks, each with the label of its arrow and what it would enforce.
fn missing_constraints(need: &Need) -> Vec<(LinkKind, &'static str, &'static str)> {
    let (order, colocation) = if need.promoted {
        ("missing: promote, then start", "missing: with promoted")
    } else {
        ("missing order", "missing colocation")
    };
    let mut missing = Vec::new();
    if need.order != Order::Ensured {
        missing.push((LinkKind::MissingOrder, order, "the order"));
    }
    if need.place != Place::Ensured {
        missing.push((LinkKind::MissingColocation, colocation, "the same node"));
    }
    missing
}

fn colocation(pair: &ColocatedPair<'_, '_>) -> (LinkKind, String, String) {
    let [own, other] = [pair.dependent.role, pair.primary.role].map(|role| match role {
        Some(Role::Promoted) => "promoted ",
        Some(Role::Unpromoted) => "unpromoted ",
        _ => "",
    });
    let (kind, word) = if pair.score.is_some_and(|score| score < Score::ZERO) {
        (LinkKind::Apart, "apart from")
    } else {
        (LinkKind::Together, "with")
    };
    let (verb, score) = match pair.score {
        _ if pair.is_together() || pair.is_apart() => ("must run", String::new()),
        Some(score) => ("prefers to run", format!(" (score {score})")),
        None => ("runs", " (score not known)".to_owned()),
    };
    let attribute = pair
        .colocation
        .node_attribute
        .as_ref()
        .map_or_default(|it| format!(", by the node attribute {}", it.as_str()));
    (
        kind,
        format!("{own}{word} {other}").trim_end().to_owned(),
        format!(
            "{verb} {own}{word} {other}{}{score}{attribute}",
            pair.primary.resource.id()
        ),
    )
}
