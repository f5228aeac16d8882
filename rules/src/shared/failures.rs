//! Advice for a resource with a recorded failure.

use cib_model::Cluster;
use cib_model::text::quote_value;

use crate::finding::shell_safe_or;

/// The step that shows whether a fence device works, and why not.
pub const PROBE_ADVICE: &str = "run `cib-lint fencing --live --probe`";

/// Returns the advice to show that a node can be fenced after an earlier attempt has failed, or to forget that attempt.
pub fn retest_advice(node: &str) -> String {
    // While a node is missing, it may be the one that serves on the other side of a split.
    let node = shell_safe_or(node, "NODE");
    format!(
        "while all nodes are online, reboot it with `stonith_admin --reboot {node}` as a new test, \
         or clear the failure with `stonith_admin --history {node} --cleanup`"
    )
}

/// Returns the advice for a node whose fencing has failed earlier, if its devices were not probed.
pub fn earlier_failure_advice(node: &str) -> String {
    format!(
        "{PROBE_ADVICE} on the other nodes, and fix the cause; then, {}",
        retest_advice(node)
    )
}

/// Returns the advice to find the cause of a failure, and to clear it.
pub(crate) fn cleanup_advice(cluster: &Cluster<'_>, resource: &str, node: &str) -> String {
    let first = match cluster.fence_device(resource) {
        Some(_) => &format!("{PROBE_ADVICE} on {}, fix the cause", quote_value(node)),
        None => "find out why it failed",
    };
    format!(
        "{first}, then run `crm_resource --cleanup --resource {} --node {}`",
        shell_safe_or(resource, "ID"),
        shell_safe_or(node, "NODE")
    )
}
