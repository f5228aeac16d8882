//! The one way out of a failed fencing: probe, fix the cause, retry, and confirm only a node that is off.

use cib_model::Cluster;
use cib_model::internal::{RebootCommand, is_in_membership, lacks_quorum};
use cib_model::text::quote_value;

use crate::finding::{Help, shell_safe_or};
use crate::shared::absent_nodes::{after_split_warning, confirmation_advice};
use crate::shared::failures::PROBE_ADVICE;

/// The steps around the command that fences a waiting node again.
#[derive(Debug)]
pub struct Retry {
    /// The words that lead up to the command. Empty unless the node is online.
    pub preparation: String,
    /// The step to take if the node cannot be fenced.
    pub fallback: String,
}

impl Retry {
    /// Returns `None` if the node must not be fenced from here, because it may be serving on the other side of a split.
    pub fn new(cluster: &Cluster<'_>, node: &str) -> Option<Self> {
        if lacks_quorum(cluster) && !is_in_membership(cluster, node) {
            return None;
        }

        let is_online = cluster.node_statuses().iter().any(|status| {
            status.name.eq_ignore_ascii_case(node) && status.state.is_online() == Some(true)
        });
        let preparation = if is_online {
            let name = quote_value(node);
            format!("put {name} in standby (it is online, and a retry restarts it), and ")
        } else {
            String::new()
        };
        Some(Self {
            preparation,
            fallback: fallback_advice(cluster, node),
        })
    }
}

/// Returns all steps for a node that still waits to be fenced after a failed attempt.
pub fn failed_fencing_advice(cluster: &Cluster<'_>, node: &str) -> Help {
    let repair = Help::from(format!("{PROBE_ADVICE}, and fix the cause"));
    if let Some(retry) = retry_steps(cluster, node) {
        return repair.then(retry);
    }
    let advice = repair.join("; ", fallback_advice(cluster, node));
    after_split_warning(cluster, node, advice)
}

/// Returns the steps of [`failed_fencing_advice`] that remain once the devices of the node pass the probe.
pub fn retry_advice(cluster: &Cluster<'_>, node: &str) -> Help {
    retry_steps(cluster, node)
        .unwrap_or_else(|| after_split_warning(cluster, node, confirmation_advice(cluster, node)))
}

fn retry_steps(cluster: &Cluster<'_>, node: &str) -> Option<Help> {
    let Retry {
        preparation,
        fallback,
    } = Retry::new(cluster, node)?;
    let retry = format!(
        "{preparation}{}",
        retry_with(RebootCommand::of(cluster), node)
    );
    Some(Help::from(retry).join("; ", fallback))
}

fn retry_with(reboot: RebootCommand, node: &str) -> String {
    format!(
        "retry with `{}`",
        reboot.for_node(shell_safe_or(node, "NODE"))
    )
}

fn fallback_advice(cluster: &Cluster<'_>, node: &str) -> String {
    let confirmation = confirmation_advice(cluster, node);
    format!("if that is impossible, {confirmation}")
}

/// Returns the advice for a node that no longer waits to be fenced after a failed attempt, if its devices were not probed.
pub fn earlier_failure_advice(reboot: RebootCommand, node: &str) -> String {
    format!(
        "{PROBE_ADVICE} on the other nodes, and fix the cause; then, {}",
        retest_advice(reboot, node)
    )
}

/// Returns the steps of [`earlier_failure_advice`] that remain once the devices of the node pass the probe.
pub fn retest_advice(reboot: RebootCommand, node: &str) -> String {
    // While a node is missing, it may be the one that serves on the other side of a split.
    format!(
        "while all nodes are online, put it in standby and {}, which restarts it, \
         or clear the failure with `stonith_admin --history {} --cleanup`",
        retry_with(reboot, node),
        shell_safe_or(node, "NODE")
    )
}
