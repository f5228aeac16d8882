//! Advice for a resource with a recorded failure.

use cib_model::Cluster;
use cib_model::text::quote_value;

use crate::finding::shell_safe_or;

/// The step that shows whether a fence device works, and why not.
pub const PROBE_ADVICE: &str = "run `cib-lint fencing --live --probe`";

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
