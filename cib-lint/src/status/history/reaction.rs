//! What the scheduler decides for one input, and why.

use cib_model::cluster::{ClusterResource, NodeCondition};
use cib_model::diff::ActionKind;
use cib_model::drill::{self, Drill, Explainer, PlanAction};
use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;
use cib_model::value::Score;

use super::event::{Certainty, Event, EventKind};
use crate::status::forecast::Forecast;
use crate::status::snapshot::Snapshot;

/// The maximum number of actions of one input whose scores are examined.
const MAX_EXPLAINED: usize = 4;

/// The reason for an action on a resource or node.
#[derive(Clone)]
pub(super) struct Reason {
    pub(super) subject: String,
    pub(super) text: String,
    /// The line of the responsible setting.
    pub(super) line: Option<u32>,
    /// The time of the decision. `None` for the cause of a loss, which only a log shows.
    pub(super) time: Option<i64>,
    /// Whether the reason is void unless the subject does restart on its node.
    pub(super) is_for_restart: bool,
}

#[derive(Clone, Default)]
pub(super) struct Reaction {
    pub(super) planned: Vec<Event>,
    pub(super) reasons: Vec<Reason>,
    /// Whether the scheduler certainly does nothing.
    pub(super) is_idle: bool,
}

impl Reaction {
    pub(super) fn new<'v>(
        snapshot: &Snapshot<'v>,
        drill: &Drill<'v, 'v>,
        forecast: &Forecast<'v>,
        time: Option<i64>,
    ) -> Self {
        let mut reaction = Self {
            is_idle: forecast.unknown.is_none()
                && forecast.actions.is_empty()
                && forecast.fenced.is_empty(),
            ..Self::default()
        };

        for fencing in forecast.fenced.iter().filter(|it| !it.is_guest) {
            let obstacle = if snapshot.cluster.lacks_fencing() {
                ", but there was no fence device"
            } else {
                ""
            };
            reaction.planned.push(Event::of_node(
                EventKind::Fenced,
                fencing.node,
                time,
                "was to be fenced",
            ));
            let text = format!(
                "{} had to be fenced, as {}{obstacle}",
                quote_value(fencing.node),
                fencing.reason
            );
            reaction.reasons.push(Reason {
                subject: fencing.node.to_owned(),
                text,
                line: None,
                time: None,
                is_for_restart: false,
            });
        }

        let mut actions = forecast.lasting_actions(snapshot);
        // The others usually follow a resource that has failed or is demoted.
        actions.stable_sort_by_key(|action| {
            (
                !snapshot
                    .failures
                    .iter()
                    .any(|it| it.resource == action.resource),
                action.kind != ActionKind::Demote,
            )
        });
        reaction
            .planned
            .extend(actions.iter().filter_map(|action| planned(action, time)));
        let leaving = actions.iter().filter(|action| {
            matches!(
                action.kind,
                ActionKind::Move | ActionKind::Migrate | ActionKind::Stop | ActionKind::Demote
            )
        });
        // A node that leaves is reason enough, and a fence device is no service.
        let leaving = leaving.filter(|action| {
            action
                .from
                .is_some_and(|node| is_staying(snapshot, forecast, node))
                && snapshot.cluster.fence_device(action.resource).is_none()
        });
        let explainer = drill.explainer(None, &drill::Event::Now);
        let mut reasons: Vec<_> = leaving
            .take(MAX_EXPLAINED)
            .flat_map(|action| explain(snapshot, &explainer, action))
            .collect();
        // The reason of a resource itself is closer to the cause than one that it inherits.
        reasons.stable_sort_by_key(|(is_inherited, ..)| *is_inherited);
        let mut seen = foldhash::HashSet::default();
        let has_own = reasons
            .first()
            .is_some_and(|(is_inherited, ..)| !is_inherited);
        reasons.retain(|(is_inherited, words, _)| {
            !(*is_inherited && has_own) && seen.insert(words.clone())
        });
        reaction
            .reasons
            .extend(reasons.into_iter().map(|(.., reason)| reason).take(2));
        reaction
            .reasons
            .extend(group_reason(snapshot, forecast, &actions));

        for reason in &mut reaction.reasons {
            reason.time = Some(time.unwrap_or_default());
        }
        for event in &mut reaction.planned {
            event.certainty = Certainty::Planned;
        }
        reaction
    }
}

/// Returns the reason why the members of a group restart, move or stop with one that has failed. `actions` start with
/// those of failed resources.
fn group_reason<'v>(
    snapshot: &Snapshot<'v>,
    forecast: &Forecast<'v>,
    actions: &[&PlanAction<'v>],
) -> Option<Reason> {
    let cluster = snapshot.cluster;
    let failed = actions.first()?;
    let service = &snapshot.services[snapshot.service_of(failed.resource)?];
    service.failures.first()?;
    let group = cluster
        .container_of(service.resource)
        .filter(|container| container.is_group())?;

    // An old failure does not explain a move after `crm node standby`.
    let is_driven_off = failed
        .from
        .and_then(|name| cluster.node(name))
        .is_some_and(|node| {
            service.has_failed_on(node) && is_staying(snapshot, forecast, &node.name)
        });
    let (kind, words) = match failed.kind {
        ActionKind::Move if is_driven_off => (ActionKind::Move, "moves all members with"),
        ActionKind::Stop if is_driven_off => (ActionKind::Stop, "stops all members after"),
        _ => (ActionKind::Restart, "restarts all members after"),
    };

    let members = cluster
        .primitives_within(group)
        .into_iter()
        .map(ClusterResource::id);
    let follower = members
        .skip_while(|id| kind != ActionKind::Move && *id != failed.resource)
        .filter(|id| *id != failed.resource)
        .find(|id| {
            actions
                .iter()
                .any(|action| action.resource == *id && action.kind == kind)
        })?;
    Some(Reason {
        subject: follower.to_owned(),
        text: format!(
            "the group {} {words} {}",
            quote_value(group.id()),
            quote_value(failed.resource)
        ),
        line: None,
        time: None,
        is_for_restart: kind == ActionKind::Restart,
    })
}

/// Describes the `migration-threshold` of a resource, if that setting bans it from a node.
fn reached_threshold(snapshot: &Snapshot<'_>, resource: &str, node: &str) -> Option<String> {
    let service = &snapshot.services[snapshot.service_of(resource)?];
    // A failed start sets the count to `INFINITY`, which exceeds any threshold.
    if !service.at_threshold.contains(&node)
        || service.fail_counts.contains(&(node, Score::INFINITY))
    {
        return None;
    }

    let threshold = snapshot.cluster.migration_threshold(service.primitive?)?;
    Some(format!(
        "its failures there have reached `migration-threshold={threshold}`"
    ))
}

fn is_staying(snapshot: &Snapshot<'_>, forecast: &Forecast<'_>, node: &str) -> bool {
    !forecast.fences(node) && !matches!(snapshot.condition(node), Some(NodeCondition::ShuttingDown))
}

fn planned(action: &PlanAction<'_>, time: Option<i64>) -> Option<Event> {
    let (kind, words) = match action.kind {
        ActionKind::Start => (EventKind::Start, "start on"),
        ActionKind::Stop => (EventKind::Stop, "stop on"),
        ActionKind::Restart => (EventKind::Restart, "restart on"),
        ActionKind::Move | ActionKind::Migrate => (EventKind::Move, "move to"),
        ActionKind::Promote => (EventKind::Promote, "be promoted on"),
        ActionKind::Demote => (EventKind::Demote, "be demoted on"),
        _ => return None,
    };
    let node = action.to.or(action.from)?;
    Some(Event::of_resource(
        kind,
        &(action.resource.to_owned(), node.to_owned()),
        time,
        format!("was to {words} {}", quote_value(node)),
    ))
}

/// Returns the scores that drive a resource from its node: whether each is inherited, its words, and the reason.
fn explain<'v>(
    snapshot: &Snapshot<'v>,
    explainer: &Explainer<'_, 'v, 'v>,
    action: &PlanAction<'v>,
) -> Vec<(bool, String, Reason)> {
    let is_stop = action.kind == ActionKind::Stop;
    if is_stop
        && snapshot.lacks_quorum()
        && snapshot
            .cluster
            .option("no-quorum-policy")
            .is_none_or(|policy| matches!(policy.value.as_str(), "stop" | "demote"))
    {
        let text = "resources had to stop, as the cluster had no quorum".to_owned();
        return vec![(
            false,
            text.clone(),
            Reason {
                subject: action.resource.to_owned(),
                text,
                line: None,
                time: None,
                is_for_restart: false,
            },
        )];
    }

    let mut scores = explainer.scores(action.resource).unwrap_or_default();
    scores.stable_sort_by_key(|score| (Some(score.node) != action.from, -score.score));

    let mut reasons = Vec::new();
    for score in &scores {
        // What repels it from its node, or else what attracts it to another. After a stop, all nodes repel it.
        let (verb, part) = if Some(score.node) == action.from || is_stop {
            (
                if score.score < 0 {
                    "could not be on"
                } else {
                    "avoided"
                },
                score.parts.iter().find(|part| part.score < 0),
            )
        } else if reasons.is_empty() {
            ("preferred", score.parts.iter().find(|part| part.score > 0))
        } else {
            break;
        };
        let Some(part) = part else { continue };
        let threshold = reached_threshold(snapshot, action.resource, score.node);
        let (words, line) = match &threshold {
            Some(words) => (words, None),
            None => (&part.words, part.span.and_then(|span| snapshot.line(span))),
        };
        let role = if action.kind == ActionKind::Demote {
            "the promoted "
        } else {
            ""
        };
        let text = format!(
            "{role}{} {verb} {}: {words}",
            quote_value(action.resource),
            quote_value(score.node),
        );
        let is_inherited = part.through.is_some()
            || part.follows.is_some()
            || (action.kind == ActionKind::Demote && part.score > 0);
        reasons.push((
            is_inherited && threshold.is_none(),
            words.clone(),
            Reason {
                subject: action.resource.to_owned(),
                text,
                line,
                time: None,
                is_for_restart: false,
            },
        ));
    }
    reasons
}
