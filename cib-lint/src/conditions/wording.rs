//! Describes the present conditions.

use std::fmt;

use cib_model::Cluster;
use cib_model::cib::Location;
use cib_model::diff::ActionKind;
use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_model::value::{Role, Scalar as _, Score};
use foldhash::HashSet;

use super::{Condition, NodeState};

/// The maximum number of names in a list. The rest is counted.
const MAX_NAMES: usize = 4;
/// The maximum number of conditions in a clause.
const MAX_CLAUSES: usize = 2;

/// Formats names as "`a`, `b` and 3 more", without repetitions.
pub(crate) fn names(names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let mut seen = HashSet::default();
    let quoted: Vec<_> = names
        .into_iter()
        .map(|it| quote_value(it.as_ref()))
        .filter(|it| seen.insert(it.clone()))
        .collect();
    if quoted.len() <= MAX_NAMES + 1 {
        prose_list(quoted, "and")
    } else {
        truncated_list(quoted.iter(), MAX_NAMES)
    }
}

/// Formats "`a` is" or "`a` and `b` are".
pub(crate) fn names_are(all: &[&str]) -> String {
    let is_single = all.iter().all(|name| *name == all[0]);
    let verb = if is_single { "is" } else { "are" };
    format!("{} {verb}", names(all))
}

/// Replaces primitives by their group wherever the list has all its members, and removes repetitions.
pub(crate) fn service_names<'v>(cluster: &'v Cluster<'_>, ids: &[&'v str]) -> Vec<&'v str> {
    let listed: HashSet<_> = ids.iter().copied().collect();
    let mut seen = HashSet::default();
    let names = ids.iter().map(|&id| {
        let parent = cluster.resource(id).and_then(|it| cluster.container_of(it));
        let group = parent.filter(|parent| {
            let mut members = cluster.members_of(parent);
            parent.is_group() && members.all(|member| listed.contains(member.id()))
        });
        group.map_or(id, |group| group.id())
    });
    names.filter(|name| seen.insert(*name)).collect()
}

/// Joins conditions into one clause. Those beyond the first few are counted.
pub(crate) fn describe(conditions: &[&Condition<'_>]) -> String {
    let mut clauses: Vec<_> = conditions.iter().map(ToString::to_string).collect();
    if clauses.len() > MAX_CLAUSES + 1 {
        let more = clauses.split_off(MAX_CLAUSES).len();
        clauses.push(format!("{more} more conditions apply"));
    }
    match clauses.split_last() {
        Some((last, others @ [_, ..])) => format!("{}, and {last}", others.join(", ")),
        _ => clauses.concat(),
    }
}

/// Describes a node whose health attributes with these names report a problem, as a phrase that can follow "is".
pub(crate) fn unhealthy(attributes: &[&str]) -> String {
    if attributes.is_empty() {
        return "marked as unhealthy".to_owned();
    }
    format!("marked as unhealthy ({})", names(attributes))
}

fn ban(location: &Location<'_>) -> String {
    let id = quote_value(location.id());
    let Some(resource) = location.rsc.as_ref().map(|it| quote_value(it.as_str())) else {
        return format!("{id} is left over from a manual ban or move");
    };

    let role = location.role.as_ref().map(|it| Role::read(it.as_str()));
    let subject = if role == Some(Ok(Role::Promoted)) {
        format!("the promoted {resource}")
    } else {
        resource
    };
    let score = location.score.as_ref().and_then(|it| it.get().ok());
    match (&location.node, score) {
        (Some(node), Some(score)) if score < Score::ZERO => {
            let node = quote_value(node.as_str());
            format!("a manual ban keeps {subject} off {node} ({id})")
        }
        (Some(node), _) => {
            let node = quote_value(node.as_str());
            format!("a manual move ties {subject} to {node} ({id})")
        }
        // With a lifetime, the node is in a rule.
        _ => format!("a manual ban or move restricts {subject} ({id})"),
    }
}

impl fmt::Display for Condition<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MaintenanceMode(_) => out.write_str("the cluster is in maintenance mode"),
            Self::NoQuorum => out.write_str("the cluster has no quorum"),
            Self::Nodes(state, nodes) => write!(out, "{} {state}", names_are(nodes)),
            Self::Unmanaged(ids) => write!(out, "{} unmanaged", names_are(ids)),
            Self::Failure(id, nodes) => write!(
                out,
                "{} already failed on {}",
                quote_value(id),
                names(nodes)
            ),
            Self::Ban(location) => out.write_str(&ban(location)),
            Self::Recovery(kind, ids, nodes) => {
                let verb = match kind {
                    ActionKind::Move => "moving to",
                    ActionKind::Migrate => "migrating to",
                    ActionKind::Restart => "restarting on",
                    ActionKind::Promote => "being promoted on",
                    _ => "starting on",
                };
                write!(out, "{} {verb} {}", names_are(ids), names(nodes))
            }
        }
    }
}

impl fmt::Display for NodeState<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::AwaitingFencing => "waiting for fencing",
            Self::Unclean => "UNCLEAN and not fenced",
            Self::Offline => "offline",
            Self::Unreachable => "offline or unreachable",
            Self::ShuttingDown => "shutting down",
            Self::Joining => "still joining",
            Self::Standby => "in standby",
            Self::ForcedStandby => "in standby after a failure",
            Self::Maintenance => "in maintenance mode",
            Self::Unhealthy(attributes) => return out.write_str(&unhealthy(attributes)),
        })
    }
}
