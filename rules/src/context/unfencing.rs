//! Marks the fixes that make Pacemaker unfence the nodes again.

use cib_model::{Cluster, Span};

use crate::finding::Finding;
use crate::fix::Safety;

/// Makes each fix unsafe that changes a parameter of a device that provides unfencing, and says so in the help.
/// Pacemaker then unfences every node, and restarts the resources that need it (tested with `crm_simulate`).
pub(super) fn mark_fixes(cluster: &Cluster<'_>, findings: &mut [Finding]) {
    if findings.iter().all(|finding| finding.fix.is_none()) {
        return;
    }
    let devices = cluster.fence_devices().iter().filter(|device| {
        let provides = cluster.meta(&device.resource, "provides");
        provides.is_some_and(|setting| setting.value.as_str() == "unfencing")
    });
    let parameters = devices.flat_map(|device| cluster.parameters_of(device));
    let mut parameters: Vec<_> = parameters.map(|it| it.pair.place.whole).collect();
    parameters.sort_unstable();
    let changes_parameter = |edit: Span| {
        let next = parameters.get(parameters.partition_point(|it| it.end() <= edit.start()));
        next.is_some_and(|parameter| parameter.start() < edit.end())
    };
    for finding in findings {
        if let (Some(fix), Some(help)) = (&mut finding.fix, &mut finding.help)
            && fix.edits.iter().any(|edit| changes_parameter(edit.span))
        {
            fix.safety = fix.safety.min(Safety::Unsafe);
            help.push_str(" (the change restarts all resources that need unfencing)");
        }
    }
}
