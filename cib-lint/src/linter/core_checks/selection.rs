//! Limits a report to the core checks that `--select` names.

use cib_rules::Rule;
use cib_rules::internal::{CoreCheck, traits};
use foldhash::HashSet;

use crate::linter::Linter;
use crate::linter::cluster_findings::ClusterFindings;
use crate::linter::diagnostic::Diagnostic;
use crate::report::state::State;

impl Linter {
    /// Returns whether all findings of a rule are reported, and not only those about a selected core check.
    pub(in crate::linter) fn reports_all_of(&self, rule: &Rule) -> bool {
        let selectors = &self.config.selected;
        let is_wanted = self.named_checks().next().is_none()
            || selectors.iter().any(|selector| selector.covers(rule));
        is_wanted && self.is_enabled(rule.id)
    }

    /// Hides the findings of the rules that ran for a core check, unless they concern it, or cause a finding that does.
    pub(in crate::linter) fn hide_unselected(&self, found: &mut ClusterFindings) {
        if self.named_checks().next().is_none() {
            return;
        }

        let is_selected = |found: &Diagnostic| {
            self.reports_all_of(found.rule)
                || self.named_checks().any(|check| {
                    let stops_fencing =
                        check == CoreCheck::Fencing && traits(found.rule).explains_lost_quorum;
                    found.core.classification.concerns(check) || stops_fencing
                })
        };
        let selected = found.iter_mut().filter(|found| is_selected(found));
        let causes: HashSet<_> = selected.filter_map(|found| found.cause).collect();
        for found in found.iter_mut() {
            if !is_selected(found) && !causes.contains(&found.id) {
                found.state = State::Ignored;
            }
        }
    }

    fn named_checks(&self) -> impl Iterator<Item = CoreCheck> {
        self.config
            .selected
            .iter()
            .filter_map(|selector| selector.core_check())
    }
}
