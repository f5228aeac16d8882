//! Joins the verdict on the fencing of a node with the recorded state of its devices, and with the fencing history.

use cib_model::cib::LrmOperation;
use cib_model::cluster::{
    ClusterNode, FencingAttempt, FencingVerdict, NodeCondition, NodeKind, StepDevice,
};
use cib_model::internal::{BY_HAND, fencing_results, nodes_awaiting_fencing, relevant_failures};
use cib_model::text::{prose_list, quote_value};
use cib_rules::internal::failed_fencing_advice;

use super::snapshot::Snapshot;
use super::wording::{self, names};
use crate::linter::core_checks::verdict::NodeVerdict;

/// The known reasons why the fencing of a node cannot be expected to succeed.
pub(super) struct Outlook<'s> {
    snapshot: &'s Snapshot<'s>,
    node: &'s str,
    pub(super) fault: Option<DeviceFault<'s>>,
    /// The failed attempts, newest first: see [`relevant_failures`].
    pub(super) failed: Vec<&'s FencingAttempt>,
    pub(super) is_pending: bool,
}

/// The reason why no device of a node works.
#[derive(PartialEq, Eq)]
pub(super) enum DeviceFault<'s> {
    Missing,
    /// This device could fence the node, but is stopped on purpose.
    Disabled(&'s str),
    Failed(Vec<&'s str>),
}

impl<'s> Outlook<'s> {
    pub(super) fn new(snapshot: &'s Snapshot<'s>, node: &'s str) -> Self {
        let mut outlook = Self {
            snapshot,
            node,
            fault: device_fault(snapshot, node),
            failed: Vec::new(),
            is_pending: false,
        };
        if let Some(history) = snapshot.fencing_history {
            let attempts = history.open_attempts(node, false);
            outlook.is_pending = attempts.iter().any(|attempt| attempt.is_pending);
            outlook.failed = relevant_failures(snapshot.cluster, history, node);
        }
        outlook
    }

    /// Returns the main obstacle, as a short clause.
    pub(super) fn summary(&self) -> Option<String> {
        let node = quote_value(self.node);
        Some(match &self.fault {
            Some(DeviceFault::Missing) => format!("no device can fence {node}"),
            Some(DeviceFault::Disabled(id)) => {
                format!(
                    "the fence device {} for {node} is disabled",
                    quote_value(id)
                )
            }
            Some(DeviceFault::Failed(ids)) if ids.len() == 1 => {
                format!("the fence device {} for {node} has failed", names(ids))
            }
            Some(DeviceFault::Failed(ids)) => {
                format!("the fence devices {} for {node} have failed", names(ids))
            }
            None => count_attempts("fence", self.node, &self.failed)?,
        })
    }

    /// Returns the next steps if an attempt has failed.
    pub(super) fn advice(&self, verdict: &NodeVerdict) -> Option<String> {
        if self.failed.is_empty() {
            return None;
        }
        let cluster = self.snapshot.cluster;
        let mut waiting = nodes_awaiting_fencing(cluster).into_iter();
        if !waiting.any(|node| node.is_named(self.node)) {
            return Some(verdict.advice_after_failure(cluster));
        }
        // After a probe, its report has the remaining steps.
        (!verdict.has_passed_probe).then(|| failed_fencing_advice(cluster, self.node).into_string())
    }

    /// Returns all obstacles, with the time and reason of the last failed attempt.
    pub(super) fn details(&self) -> Option<String> {
        let attempts = describe_attempts(self.snapshot, "fence", self.node, &self.failed);
        match (self.fault.as_ref().and_then(|_| self.summary()), attempts) {
            (Some(fault), Some(attempts)) => Some(format!("{fault}, and {attempts}")),
            (fault, attempts) => fault.or(attempts),
        }
    }
}

/// Describes the failed attempts to unfence a node since the last success.
pub(super) fn failed_unfencing(snapshot: &Snapshot<'_>, node: &str) -> Option<String> {
    let mut attempts = snapshot.fencing_history.as_ref()?.open_attempts(node, true);
    attempts.retain(|it| !it.is_pending);
    describe_attempts(snapshot, "unfence", node, &attempts)
}

/// Names those of the offline nodes that a device has fenced, and that have not rejoined.
pub(super) fn describe_fenced(snapshot: &Snapshot<'_>, offline: &[&str]) -> Option<String> {
    let mut fenced = Vec::new();
    for node in offline {
        if let Some(time) = absent_since_fencing(snapshot, node) {
            let time = wording::time(time);
            fenced.push(format!("{} was fenced at {time}", quote_value(node)));
        }
    }
    let verb = match fenced.len() {
        0 => return None,
        1 => "has",
        _ => "they have",
    };
    let fenced = prose_list(fenced, "and");
    Some(format!("{fenced}, and {verb} not rejoined"))
}

/// Returns the time at which a device has fenced an offline node, unless the node has been back since.
fn absent_since_fencing(snapshot: &Snapshot<'_>, node: &str) -> Option<i64> {
    let last = fencing_results(snapshot.fencing_history?)
        .find(|result| result.has_succeeded && result.target.eq_ignore_ascii_case(node))?;
    // A node that rejoins probes the resources, and these records stay when it is shut down.
    let has_rejoined = snapshot.cluster.histories().iter().any(|history| {
        let time = history.last_action().and_then(LrmOperation::time);
        history.node.name.eq_ignore_ascii_case(node) && time > Some(last.time)
    });
    (!has_rejoined && last.executor.as_deref() != Some(BY_HAND)).then_some(last.time)
}

fn count_attempts(verb: &str, node: &str, failed: &[&FencingAttempt]) -> Option<String> {
    let node = quote_value(node);
    match failed.len() {
        0 => None,
        1 => Some(format!("an attempt to {verb} {node} has failed")),
        number => Some(format!("{number} attempts to {verb} {node} have failed")),
    }
}

fn describe_attempts(
    snapshot: &Snapshot<'_>,
    verb: &str,
    node: &str,
    failed: &[&FencingAttempt],
) -> Option<String> {
    let count = count_attempts(verb, node, failed)?;
    let when = wording::when(failed[0].completed, failed.len());
    let Some(mut reason) = failed[0].reason.clone() else {
        return Some(count + &when);
    };
    snapshot.cluster.secrets().hide_in_value(&mut reason);
    Some(format!("{count}{when}: {}", wording::quotation(&reason)))
}

fn device_fault<'s>(snapshot: &'s Snapshot<'s>, name: &str) -> Option<DeviceFault<'s>> {
    let cluster = snapshot.cluster;
    let node = cluster.node(name)?;
    let fencing = cluster.fencing_of(node);
    match fencing.verdict {
        FencingVerdict::Uncovered | FencingVerdict::OnlyByItself => {
            let mut devices = fencing.steps.iter().flat_map(|it| &it.devices);
            let disabled = devices.find(|it| it.is_stopped && it.can_fence != Some(false));
            return Some(
                disabled.map_or(DeviceFault::Missing, |it| DeviceFault::Disabled(it.name)),
            );
        }
        FencingVerdict::Covered | FencingVerdict::Undecided
            if !cluster.is_fenced_by_watchdog(node) => {}
        _ => return None,
    }

    let mut failed = Vec::new();
    for step in fencing.steps.iter().filter(|it| it.works() != Some(false)) {
        let devices = step.devices.iter();
        let (broken, intact): (Vec<_>, Vec<_>) = devices
            .filter(|it| it.is_usable() != Some(false))
            .partition(|it| has_failed(snapshot, it, node));
        // A level needs all its devices. Without levels, one is enough.
        if broken.is_empty() || (step.level.is_none() && !intact.is_empty()) {
            return None;
        }
        failed.extend(broken.iter().map(|it| it.name));
    }
    (!failed.is_empty()).then_some(DeviceFault::Failed(failed))
}

/// Returns the nodes that a device should fence, but cannot, because it has failed on all nodes that would survive them.
pub(super) fn unserved_targets<'v>(snapshot: &Snapshot<'v>, id: &str) -> Vec<&'v str> {
    let mut targets = Vec::new();
    for (node, _) in &snapshot.nodes {
        if node.kind == NodeKind::Guest {
            continue;
        }
        let fencing = snapshot.cluster.fencing_of(node);
        let mut devices = fencing.steps.iter().flat_map(|step| &step.devices);
        if devices.any(|device| {
            device.name == id
                && device.is_usable() != Some(false)
                && has_failed(snapshot, device, node)
        }) {
            targets.push(&*node.name);
        }
    }
    targets
}

/// Returns whether a device has failed, and works on no node that survives `target`. The fencer still tries it, usually
/// in vain.
fn has_failed(
    snapshot: &Snapshot<'_>,
    device: &StepDevice<'_, '_>,
    target: &ClusterNode<'_>,
) -> bool {
    let Some(index) = snapshot.service_of(device.name) else {
        return false;
    };

    let service = &snapshot.services[index];
    if service.last_failure().is_none() && service.at_threshold.is_empty() {
        return false;
    }
    if !snapshot.runs(service) {
        return true;
    }
    let Some(configured) = snapshot.cluster.fence_device(device.name) else {
        return false;
    };

    let mut survivors = Vec::new();
    for (node, may_use) in snapshot.cluster.runners(configured) {
        let is_gone = matches!(
            snapshot.condition(&node.name),
            Some(NodeCondition::Offline | NodeCondition::Unclean(_))
        );
        if may_use != Some(false) && !is_gone && !target.is_named(&node.name) {
            survivors.push(node);
        }
    }
    !survivors.is_empty() && survivors.iter().all(|node| service.has_failed_on(node))
}
