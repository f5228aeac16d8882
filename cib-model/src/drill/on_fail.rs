//! What the cluster does about a resource that fails: the `on-fail` of its operations.

use super::outcome::{InstanceRole, NotKnown};
use crate::cib::Operation;
use crate::cluster::{Cluster, OperationValue, ResolvedPrimitive};
use crate::facts;
use crate::text::Span;
use crate::value::Role;

/// What follows when the monitor of a resource fails, and then its start on the same node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Recovery {
    /// It may not run on that node any more.
    Leave,
    /// It stays where it is, in its role.
    Stay,
    /// It is stopped, and starts nowhere.
    Stop,
    /// The node is put in standby.
    Standby,
    /// The node is fenced.
    Fence,
    /// It stays as it is until somebody cleans up.
    Block(Option<Span>),
}

/// The recovery of a primitive that fails in a role. One that gives up on a node after a single failure is not started
/// there again, and not demoted to stay there.
pub(super) fn of<'v>(
    cluster: &'v Cluster<'_>,
    resource: &'v str,
    role: InstanceRole,
    gives_up: bool,
) -> Result<Recovery, NotKnown<'v>> {
    let Some(resolved) = resolved(cluster, resource) else {
        return Ok(Recovery::Leave);
    };
    let after_monitor = after_monitor(cluster, resolved, (role, gives_up))?;
    if after_monitor != Recovery::Leave || gives_up {
        return Ok(after_monitor);
    }
    let operations = cluster.operations(resolved);
    let start = operations.iter().find(|it| it.action() == "start");
    match after(cluster, resolved, start.copied(), (role, gives_up))? {
        // A start is done once: a promoted instance is not there yet.
        Recovery::Stay => Err(NotKnown {
            reason: format!("a failed start of `{resource}` is ignored"),
            span: start
                .and_then(|it| it.on_fail.as_ref())
                .map(crate::cib::Attr::span),
            resource: Some(resolved.id()),
        }),
        answer => Ok(answer),
    }
}

/// Whether a failed monitor is enough: no start is tried on the same node.
pub(super) fn is_at_once(
    cluster: &Cluster<'_>,
    resource: &str,
    role: InstanceRole,
    gives_up: bool,
) -> bool {
    let after = resolved(cluster, resource)
        .and_then(|it| after_monitor(cluster, it, (role, gives_up)).ok());
    match after {
        Some(Recovery::Leave) => gives_up,
        Some(Recovery::Stop | Recovery::Standby | Recovery::Fence) => true,
        Some(Recovery::Stay | Recovery::Block(_)) | None => false,
    }
}

fn resolved<'v, 'c>(cluster: &'v Cluster<'c>, resource: &str) -> Option<&'v ResolvedPrimitive<'c>> {
    let resource = cluster.resource(resource)?;
    cluster.resolved(resource)
}

/// What follows when the monitor for a role fails.
fn after_monitor<'v>(
    cluster: &'v Cluster<'_>,
    resolved: &'v ResolvedPrimitive<'_>,
    state: (InstanceRole, bool),
) -> Result<Recovery, NotKnown<'v>> {
    let (role, _) = state;
    let operations = cluster.operations(resolved);
    let monitors = operations.iter().filter(|it| {
        let is_for_it = match it.for_role() {
            Some(Role::Promoted) => role == InstanceRole::Promoted,
            Some(Role::Unpromoted) => role == InstanceRole::Unpromoted,
            Some(Role::Stopped) => false,
            Some(Role::Started) | None => true,
        };
        it.action() == "monitor" && is_for_it && !it.is_off()
    });
    let mut answers = Vec::new();
    for monitor in monitors {
        answers.push(after(cluster, resolved, Some(monitor), state)?);
    }
    if answers.windows(2).any(|pair| pair[0] != pair[1]) {
        return Err(NotKnown {
            reason: format!("it depends on which monitor of `{}` fails", resolved.id()),
            span: None,
            resource: Some(resolved.id()),
        });
    }
    match answers.first() {
        Some(answer) => Ok(*answer),
        None => after(cluster, resolved, None, state),
    }
}

/// What the failure of one operation leads to.
fn after<'v>(
    cluster: &'v Cluster<'_>,
    of: &'v ResolvedPrimitive<'_>,
    operation: Option<&'v Operation<'_>>,
    state: (InstanceRole, bool),
) -> Result<Recovery, NotKnown<'v>> {
    let own = operation.and_then(|it| cluster.operation_value(it, "on-fail"));
    let Some(value) = own.or_else(|| cluster.operation_default("on-fail")) else {
        return Ok(Recovery::Leave);
    };
    if value.conditional {
        return Err(NotKnown {
            reason: "a rule decides whether `on-fail` is in force".into(),
            span: Some(value.span),
            resource: Some(of.id()),
        });
    }
    Ok(read(cluster, value, operation, state))
}

fn read(
    cluster: &Cluster<'_>,
    value: OperationValue<'_>,
    operation: Option<&Operation<'_>>,
    (role, gives_up): (InstanceRole, bool),
) -> Recovery {
    let name = facts::on_fail_value(value.text).map(|it| it.name);
    // Only a monitor of promoted instances can ask for a demotion.
    let is_of_promoted = role == InstanceRole::Promoted
        && operation.and_then(Operation::for_role) == Some(Role::Promoted);
    match name {
        Some("ignore") => Recovery::Stay,
        // It is promoted again.
        Some("demote") if is_of_promoted && !gives_up => Recovery::Stay,
        Some("stop") => Recovery::Stop,
        Some("standby") => Recovery::Standby,
        Some("fence") if cluster.fencing_enabled() == Some(false) => Recovery::Stop,
        Some("fence") => Recovery::Fence,
        Some("block") => Recovery::Block(Some(value.span)),
        _ => Recovery::Leave,
    }
}
