//! Advice for a resource with a recorded failure.

use cib_model::Cluster;
use cib_model::text::quote_value;

use crate::finding::{Help, shell_safe_or};

/// The step that shows whether a fence device works, and why not.
pub const PROBE_ADVICE: &str = "run `cib-lint fencing --live --probe`";

/// Returns the advice to find the cause of a failure, and to clear it.
pub(crate) fn cleanup_advice(cluster: &Cluster<'_>, resource: &str, node: &str) -> Help {
    let first = match cluster.fence_device(resource) {
        Some(_) => Help::from(format!("{PROBE_ADVICE} on {}", quote_value(node)))
            .join(", ", "fix the cause"),
        None => "find out why it failed".into(),
    };
    let cleanup = format!(
        "run `crm_resource --cleanup --resource {} --node {}`",
        shell_safe_or(resource, "ID"),
        shell_safe_or(node, "NODE")
    );
    first.join(", then ", cleanup)
}
