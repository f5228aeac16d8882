//! The sentences about a failure whose outcome has changed: "if n2 fails, app stays down instead of failing over to n1".

use cib_model::Cluster;
use cib_model::cluster::ClusterResource;
use cib_model::diff::{EventChange, Harm, Scenario};
use cib_model::drill::FailingOperation;
use cib_model::internal::{Avoidance, StableSort as _};
use cib_model::text::prose_list;
use cib_model::value::{Duration, Scalar as _};
use foldhash::{HashMap, HashSet};

use super::consequences::MAX_NAMES;
use crate::text::phrases::{name, short_list};

/// The resources that have the same outcome in one scenario.
pub(super) struct Outcome<'e> {
    pub(super) event: &'e EventChange,
    pub(super) resources: Vec<String>,
    avoidance: Avoidance,
}

impl<'e> Outcome<'e> {
    pub(super) fn new(event: &'e EventChange) -> Self {
        Self {
            event,
            resources: vec![event.resource.clone()],
            avoidance: event.avoidance,
        }
    }

    pub(super) fn is_like(&self, event: &EventChange) -> bool {
        self.event.harm == event.harm && self.event.otherwise == event.otherwise
    }

    pub(super) fn add(&mut self, event: &EventChange) {
        self.resources.push(event.resource.clone());
        if self.avoidance != event.avoidance {
            self.avoidance = Avoidance::Other;
        }
    }

    /// Returns the primitive that fails in the scenario, unless it is a clone.
    pub(super) fn failed_resource(&self) -> Option<&'e String> {
        match &self.event.scenario {
            Scenario::ResourceFails {
                resource,
                node: None,
            } => Some(resource),
            _ => None,
        }
    }

    /// Returns whether the scenario is the failure of a resource that the new configuration does not restart in place.
    fn skips_restart(&self, new: &Cluster<'_>) -> bool {
        match &self.event.scenario {
            Scenario::ResourceFails { resource, .. } => !restarts_in_place(resource, new),
            _ => false,
        }
    }

    /// Returns whether the other configuration also has the resources on the node that returns.
    fn ends_on_returning_node(&self) -> bool {
        matches!(&self.event.scenario, Scenario::NodeReturns(node) if self.event.otherwise.contains(node))
    }

    /// Returns whether the harm concerns nodes instead of resources.
    pub(super) fn is_about_nodes(&self) -> bool {
        matches!(self.event.harm, Harm::Fenced | Harm::NotFenced)
    }
}

/// Describes outcomes that differ only in the resource that fails.
pub(super) fn describe(outcomes: &[&Outcome<'_>], new: &Cluster<'_>) -> String {
    let first = outcomes[0];
    let is_only_subject = |id: &String| first.resources == std::slice::from_ref(id);
    let subjects = match &first.event.scenario {
        _ if first.is_about_nodes() => first.resources.clone(),
        // Long lists share a line if they differ only in the names that it leaves out.
        _ if outcomes.iter().any(|it| it.resources != first.resources) => first.resources.clone(),
        Scenario::ResourceFails {
            resource: id,
            node: None,
        }
        | Scenario::ResourceKeepsFailing(id)
        | Scenario::FailsOnce {
            resource: id,
            node: None,
            ..
        }
        | Scenario::StopFails(id)
            if outcomes.len() == 1 && is_only_subject(id) =>
        {
            vec!["it".to_owned()]
        }
        _ => with_whole_groups(&first.resources, new),
    };
    format!(
        "{}, {} {}",
        condition(outcomes, new),
        short_list(&subjects, MAX_NAMES),
        predicate(outcomes, subjects.len(), new)
    )
}

/// Describes the failures of the last members of a group, if each takes down that member, the later ones, and the same
/// other resources.
pub(super) fn describe_members(
    outcomes: &[&Outcome<'_>],
    group: &str,
    new: &Cluster<'_>,
) -> Option<String> {
    let group = new.resource(group)?;
    let members: Vec<_> = new.members_of(group).map(ClusterResource::id).collect();
    let failing = &members[members.len().checked_sub(outcomes.len())?..];
    let by_member: HashMap<_, _> = outcomes
        .iter()
        .filter_map(|outcome| Some((outcome.failed_resource()?.as_str(), *outcome)))
        .collect();

    let last = by_member.get(failing.last()?)?;
    let mut others = last.resources.clone();
    others.retain(|id| !members.contains(&id.as_str()));
    for (position, member) in failing.iter().enumerate() {
        let outcome = by_member.get(member)?;
        let mut expected: HashSet<_> = failing[position..].iter().copied().collect();
        expected.extend(others.iter().map(String::as_str));
        let actual: HashSet<_> = outcome.resources.iter().map(String::as_str).collect();
        if actual != expected || !outcome.is_like(last.event) {
            return None;
        }
    }

    let triggers: HashSet<_> = failing.iter().map(|id| trigger(id, new)).collect();
    if triggers.len() > 1 {
        return None;
    }
    let mut subjects = vec![
        "it".to_owned(),
        format!("the members after it in group {}", name(group.id())),
    ];
    if !others.is_empty() {
        subjects.push(short_list(&with_whole_groups(&others, new), MAX_NAMES));
    }
    Some(format!(
        "{}, {} {}",
        condition(outcomes, new),
        prose_list(&subjects, "and"),
        predicate(outcomes, subjects.len(), new)
    ))
}

/// Returns the group that has this primitive.
pub(super) fn group_of<'v, 'c>(id: &str, new: &'v Cluster<'c>) -> Option<&'v ClusterResource<'c>> {
    let container = new.container_of(new.resource(id)?)?;
    container.is_group().then_some(container)
}

/// Sorts primitives as the configuration has them, which within a group is the start order.
fn in_order(ids: &[String], new: &Cluster<'_>) -> Vec<String> {
    let mut ids = ids.to_vec();
    ids.stable_sort_by_key(|id| new.resource(id).map(ClusterResource::number));
    ids
}

/// Returns the primitives in order, with a group in the place of its members if none is missing.
fn with_whole_groups(ids: &[String], new: &Cluster<'_>) -> Vec<String> {
    let ids = in_order(ids, new);
    let group_id = |id: &str| group_of(id, new).map(ClusterResource::id);
    let mut names = Vec::new();
    for members in ids.chunk_by(|one, next| group_id(one) == group_id(next)) {
        match group_of(&members[0], new) {
            Some(group) if members.len() > 1 && new.members_of(group).count() == members.len() => {
                names.push(group.id().to_owned());
            }
            _ => names.extend_from_slice(members),
        }
    }
    names
}

/// Returns what has to happen to a resource in [`Scenario::ResourceFails`].
pub(super) fn trigger(id: &str, new: &Cluster<'_>) -> &'static str {
    if restarts_in_place(id, new) {
        "cannot restart"
    } else {
        "fails"
    }
}

/// Returns whether Pacemaker first tries to restart a failed resource on the same node.
fn restarts_in_place(id: &str, new: &Cluster<'_>) -> bool {
    let Some(primitive) = new.resource(id).and_then(|own| new.resolved(own)) else {
        return false;
    };
    let mut operations = new.operations(primitive).into_iter();
    let has_other_recovery = operations.any(|operation| {
        let own = new.operation_value(operation, "on-fail");
        let on_fail = own.or_else(|| new.operation_default("on-fail"));
        operation.action() == "monitor"
            && on_fail.is_some_and(|value| !value.text.eq_ignore_ascii_case("restart"))
    });
    let threshold = new.meta(primitive, "migration-threshold");
    let leaves_at_once = threshold.is_some_and(|setting| setting.value.as_str() == "1");
    // The failure of a remote connection is that of its node.
    !has_other_recovery && !leaves_at_once && new.node(id).is_none()
}

/// Returns a clause such as "if fs or vip cannot restart".
fn condition(outcomes: &[&Outcome<'_>], new: &Cluster<'_>) -> String {
    match &outcomes[0].event.scenario {
        Scenario::ResourceFails { node: None, .. } => {}
        Scenario::ResourceFails {
            resource,
            node: Some(node),
        } => return format!("if {resource} {} on {node}", trigger(resource, new)),
        scenario => return describe_scenario(scenario),
    }

    let failed = outcomes.iter().filter_map(|it| it.failed_resource());
    let mut failed = in_order(&failed.cloned().collect::<Vec<_>>(), new);
    failed.stable_sort_by_key(|id| trigger(id, new));
    let mut clauses = Vec::new();
    for ids in failed.chunk_by(|one, next| trigger(one, new) == trigger(next, new)) {
        let names = if ids.len() > MAX_NAMES {
            format!("one of {}", short_list(ids, MAX_NAMES))
        } else {
            prose_list(ids, "or")
        };
        clauses.push(format!("if {names} {}", trigger(&ids[0], new)));
    }
    clauses.join(", or ")
}

/// Returns a clause such as "if n2 fails".
pub(super) fn describe_scenario(scenario: &Scenario) -> String {
    match scenario {
        Scenario::NodeFails(node) => format!("if {node} fails"),
        Scenario::NodeReturns(node) => format!("when {node} returns after a failure"),
        Scenario::ResourceFails { resource, node } => match node {
            Some(node) => format!("if {resource} fails on {node}"),
            None => format!("if {resource} fails"),
        },
        Scenario::HypervisorFails(host) => format!("if the hypervisor {host} fails"),
        Scenario::ResourceKeepsFailing(id) => format!("if {id} keeps failing"),
        Scenario::FailsOnce {
            resource,
            operation,
            node,
        } => match (operation, node) {
            (FailingOperation::Monitor, Some(node)) => {
                format!("if {resource} fails once on {node}")
            }
            (FailingOperation::Monitor, None) => format!("if {resource} fails once"),
            (FailingOperation::MigrateFrom, _) => {
                format!("if a migration of {resource} fails on the target node")
            }
            (other, _) => format!("if {} of {resource} fails", describe_operation(*other)),
        },
        Scenario::StartFailsOnce(id) => format!("if one start of {id} fails"),
        Scenario::StopFails(id) => format!("if a stop of {id} fails"),
        Scenario::ColdStart => "after a cold start".to_owned(),
        _ => "after a failure".to_owned(),
    }
}

/// Returns a phrase such as "a promotion".
pub(super) fn describe_operation(operation: FailingOperation) -> &'static str {
    match operation {
        FailingOperation::Promote => "a promotion",
        FailingOperation::Demote => "a demotion",
        FailingOperation::MigrateTo | FailingOperation::MigrateFrom => "a migration",
        _ => "a monitor",
    }
}

/// Returns whether the failure in a scenario is a single one, and has a `failure-timeout` in the new configuration.
fn expires(scenario: &Scenario, new: &Cluster<'_>) -> bool {
    let Scenario::FailsOnce { resource, .. } = scenario else {
        return false;
    };
    let timeout = new
        .resource(resource)
        .and_then(|own| new.meta_of(own, "failure-timeout"));
    timeout
        .is_some_and(|it| Duration::read(it.value.as_str()).is_ok_and(|time| time > Duration::ZERO))
}

/// A verb phrase in two forms, such as "stays down" and "staying down".
struct Phrase {
    present: String,
    gerund: String,
}

/// Says what happens to this number of subjects, and what happened before the change unless that is the mere opposite.
fn predicate(outcomes: &[&Outcome<'_>], subjects: usize, new: &Cluster<'_>) -> String {
    let first = outcomes[0];
    let event = first.event;
    let (s, is) = if subjects == 1 {
        ("s", "is")
    } else {
        ("", "are")
    };
    let phrase = |verb: &str, gerund: &str, rest: &str| Phrase {
        present: match verb {
            "be" => format!("{is} {rest}"),
            _ => format!("{verb}{s} {rest}"),
        },
        gerund: format!("{gerund} {rest}"),
    };

    let harm = match &event.harm {
        Harm::NotFenced if event.is_worse => return "can no longer be fenced".to_owned(),
        Harm::NotFenced => return "can now be fenced".to_owned(),
        Harm::NotRecovered if event.is_worse => return format!("{is} no longer recovered"),
        Harm::NotRecovered => return format!("{is} now recovered"),
        Harm::Fenced => phrase("be", "being", "fenced"),
        Harm::NotPromoted => phrase("stay", "staying", "unpromoted"),
        Harm::Separated(other) => phrase("run", "running", &format!("apart from {other}")),
        Harm::MovesBack => phrase("move", "moving", "back"),
        Harm::Interrupted => phrase("be", "being", "interrupted"),
        Harm::NeverMoves => phrase("restart", "restarting", "in place forever"),
        Harm::NeedsCleanup => phrase("need", "needing", "a cleanup"),
        _ if event.is_worse && expires(&event.scenario, new) => {
            phrase("stay", "staying", "down until the failure expires")
        }
        _ => phrase("stay", "staying", "down"),
    };

    let nodes = short_list(&event.otherwise, MAX_NAMES);
    let is_uniform = outcomes.iter().all(|it| it.avoidance == first.avoidance);
    let other = match (&event.harm, first.avoidance) {
        (Harm::Fenced, _) => None,
        // The old configuration may have recovered from the first failure with a restart in place.
        _ if event.is_worse && outcomes.iter().any(|it| it.skips_restart(new)) => None,
        _ if event.otherwise.is_empty() => Some(phrase("be", "being", "stopped")),
        (Harm::Separated(_) | Harm::Interrupted | Harm::NeedsCleanup, _) => None,
        (Harm::NotPromoted, _) => Some(phrase("be", "being", &format!("promoted on {nodes}"))),
        (Harm::MovesBack, _) if !event.is_worse || first.ends_on_returning_node() => None,
        (Harm::MovesBack, _) => Some(phrase("stay", "staying", &format!("on {nodes}"))),
        (_, Avoidance::FailsOver) if is_uniform && event.is_worse => {
            Some(phrase("fail", "failing", "over"))
        }
        (_, Avoidance::FailsOverThere) if is_uniform && event.is_worse => {
            Some(phrase("fail", "failing", &format!("over to {nodes}")))
        }
        _ => Some(phrase("run", "running", &format!("on {nodes}"))),
    };

    match other {
        Some(other) if event.is_worse => format!("{} instead of {}", harm.present, other.gerund),
        Some(other) => format!("{} instead of {}", other.present, harm.gerund),
        None if event.is_worse => harm.present,
        None => match event.harm {
            Harm::Fenced => format!("{is} no longer fenced"),
            Harm::Interrupted => format!("{is} no longer interrupted"),
            _ => format!("no longer {}", harm.present),
        },
    }
}
