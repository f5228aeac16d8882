//! Selects the rules to run.

use cib_rules::internal::may_concern_core_check;
use cib_rules::{Area, Category, Rule};

use super::RuleSelector;
use crate::linter::checks::Check;

#[derive(Default)]
pub(crate) struct RuleSelection<'s> {
    pub(crate) categories: &'s [RuleSelector],
    pub(crate) select: &'s [RuleSelector],
    pub(crate) ignore: &'s [RuleSelector],
    /// Rules that stay off even if `select` names them.
    pub(crate) never: &'s [RuleSelector],
    /// The rules that a program adds to the catalogue.
    pub(crate) external: &'s [&'static Rule],
    pub(crate) is_live: bool,
}

impl RuleSelection<'_> {
    /// Returns the selected rules in catalogue order, followed by the team's own checks.
    pub(crate) fn rules(&self, checks: &[Check]) -> Vec<&'static Rule> {
        let mut rules = [cib_rules::ALL, self.external].concat();
        rules.extend(checks.iter().map(|check| check.rule));
        // Other rules than its own can fail a core check, so they run too. The linter hides their other findings.
        let has_core_check = self
            .select
            .iter()
            .any(|choice| choice.core_check().is_some());
        rules.retain(|rule| {
            let is_named = self.select.iter().any(|choice| choice.names_directly(rule));
            let is_wanted = |choices: &[RuleSelector]| choices.is_empty() || covers(choices, rule);
            let is_ignored = (covers(self.ignore, rule) && !is_named) || covers(self.never, rule);
            let is_selected =
                is_wanted(self.select) || (has_core_check && may_concern_core_check(rule));
            is_wanted(self.categories) && is_selected && !is_ignored
        });
        // Status rules run only on request: a saved status is stale, and is not part of a change under review.
        let asks_for_state = |choice: &RuleSelector| match choice {
            RuleSelector::Category(category) => *category == Category::State,
            RuleSelector::Area(area) => *area == Area::Status,
            RuleSelector::Rule(rule) => rule.area == Area::Status,
            RuleSelector::CoreCheck(_) => false,
        };
        let checks_status = self.is_live
            || self
                .categories
                .iter()
                .chain(self.select)
                .any(asks_for_state);
        rules.retain(|rule| rule.area != Area::Status || checks_status);
        rules
    }
}

fn covers(choices: &[RuleSelector], rule: &Rule) -> bool {
    choices.iter().any(|choice| choice.covers(rule))
}
