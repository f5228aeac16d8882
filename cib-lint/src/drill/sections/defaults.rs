//! Describes once what follows from Pacemaker's defaults, which most clusters keep on purpose.

use cib_model::internal::SortedGroups;

use crate::drill::{DrillReport, PlayedEvent};
use crate::text::phrases::short_list;

/// The maximum number of services that are named for one default.
const MAX_NAMES: usize = 4;

/// Returns a note for each meta-attribute that causes harm only because it is unset.
pub(super) fn notes(report: &DrillReport) -> Vec<String> {
    let mut by_setting = SortedGroups::default();
    let results = report
        .events
        .iter()
        .filter(|event| !event.is_unnoticed)
        .flat_map(PlayedEvent::outcomes);

    for harm in results.flat_map(|result| &result.harms) {
        if let Some(setting) = harm.unset
            && report
                .service(&harm.subject)
                .is_some_and(|service| !service.is_fence_device)
        {
            by_setting.push(setting, harm.subject.as_str());
        }
    }

    let mut sentences = Vec::new();
    for (setting, mut subjects) in by_setting {
        subjects.sort_unstable();
        subjects.dedup();
        let services: Vec<_> = report
            .collapse_to_services(&subjects)
            .into_iter()
            .map(str::to_owned)
            .collect();
        let services = short_list(&services, MAX_NAMES);
        sentences.push(match setting {
            "failure-timeout" => format!(
                "After a failure, {services} may need a manual cleanup. Set `{setting}` to let failures expire."
            ),
            "migration-threshold" => format!(
                "After repeated failures, {services} can restart on the same node forever. Set `{setting}` to fail over instead."
            ),
            _ => format!("By default, {services} can move while healthy. Set `{setting}` to prevent that."),
        });
    }
    sentences
}
