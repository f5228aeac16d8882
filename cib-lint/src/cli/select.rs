//! Selects the rules to run.

use cib_rules::{Area, Category, Rule};

use super::args::LintArgs;
use crate::linter::checks::Check;
use crate::linter::selector::RuleSelector;

/// Returns the rules that the arguments select, in catalogue order, followed by the team's own checks.
pub(super) fn rules(args: &LintArgs, checks: &[Check]) -> Vec<&'static Rule> {
    let chosen: Vec<RuleSelector> = match args.target {
        Some(_) => vec![RuleSelector::Category(Category::Upgrade)],
        None => args
            .category
            .iter()
            .copied()
            .map(RuleSelector::Category)
            .collect(),
    };
    let mut rules = cib_rules::ALL.to_vec();
    rules.extend(checks.iter().map(|check| check.rule));
    rules.retain(|rule| {
        let is_named = args.select.iter().any(|choice| choice.names_directly(rule));
        let is_wanted = |choices: &[RuleSelector]| choices.is_empty() || covers(choices, rule);
        let is_ignored = covers(&args.ignore, rule) && !is_named || covers(&args.never, rule);
        is_wanted(&chosen) && is_wanted(&args.select) && !is_ignored
    });
    // Status rules run only on request: a saved status is stale, and is not part of a change under review.
    let asks_for_state = |choice: &RuleSelector| match choice {
        RuleSelector::Category(category) => *category == Category::State,
        RuleSelector::Area(area) => *area == Area::Status,
        RuleSelector::Rule(rule) => rule.area == Area::Status,
    };
    let checks_status = args.live || chosen.iter().chain(&args.select).any(asks_for_state);
    rules.retain(|rule| rule.area != Area::Status || checks_status);
    rules
}

fn covers(choices: &[RuleSelector], rule: &Rule) -> bool {
    choices.iter().any(|choice| choice.covers(rule))
}
