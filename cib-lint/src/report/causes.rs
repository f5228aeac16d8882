//! Follows the links from findings to their causes, and gives each cause the severity of its consequences.

use std::iter;

use cib_rules::Severity;
use foldhash::HashMap;

use super::Report;

impl Report {
    /// Returns the position of the direct cause of each open finding, both in the order of [`findings`](Self::findings). A
    /// cause that is not open counts as none.
    pub(crate) fn cause_positions(&self) -> Vec<Option<usize>> {
        let mut positions = HashMap::default();
        if self.findings().any(|finding| finding.cause.is_some()) {
            positions.extend(self.findings().map(|finding| finding.id).zip(0..));
        }
        self.findings()
            .map(|finding| positions.get(&finding.cause?).copied())
            .collect()
    }

    /// Sets the [effective severity](super::ReportedFinding::effective_severity) of the open findings. Each step that sets
    /// findings aside ends with this, because only an open consequence raises its cause.
    pub(crate) fn update_effective_severities(&mut self) {
        let causes = self.cause_positions();
        let mut findings = Vec::new();
        for (index, file) in self.files.iter_mut().enumerate() {
            findings.extend(file.findings_mut().map(|finding| (index, finding)));
        }

        // One setting can give a finding for each of several objects. Only one is linked as the cause, but all are raised.
        let mut raised: HashMap<_, Severity> = HashMap::default();
        for (position, (_, consequence)) in findings.iter().enumerate() {
            let severity = consequence.direct_severity();
            for cause in iter::successors(causes[position], |cause| causes[*cause]) {
                let (file, cause) = &findings[cause];
                if !cause.has_configured_severity && cause.direct_severity() < severity {
                    let setting = (*file, cause.primary.span, cause.rule.id);
                    let worst = raised.entry(setting).or_insert(severity);
                    *worst = severity.max(*worst);
                }
            }
        }

        for (file, finding) in findings {
            let raised = raised.get(&(file, finding.primary.span, finding.rule.id));
            let direct = finding.direct_severity();
            finding.effective_severity = raised.map_or(direct, |raised| direct.max(*raised));
        }
    }
}
