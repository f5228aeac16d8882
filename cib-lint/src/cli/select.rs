//! Which rules run.

use cib_rules::{Area, Category, Rule};

use super::args::LintArgs;
use crate::linter::selector::RuleSelector;

/// The rules that the arguments ask for, in the order of the catalogue.
pub(super) fn rules(args: &LintArgs) -> Vec<&'static Rule> {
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
    rules.retain(|rule| {
        let is_named = args.select.iter().any(|choice| choice.names(rule));
        let is_wanted = |choices: &[RuleSelector]| choices.is_empty() || covers(choices, rule);
        let is_ignored = covers(&args.ignore, rule) && !is_named || covers(&args.never, rule);
        is_wanted(&chosen) && is_wanted(&args.select) && !is_ignored
    });
    // A saved status is out of date, and in a review it is not what was changed.
    let asks_for_state = |choice: &RuleSelector| match choice {
        RuleSelector::Category(category) => *category == Category::State,
        RuleSelector::Area(area) => *area == Area::Status,
        RuleSelector::Rule(rule) => rule.area == Area::Status,
    };
    let tells_state = args.live || chosen.iter().chain(&args.select).any(asks_for_state);
    rules.retain(|rule| rule.area != Area::Status || tells_state);
    rules
}

fn covers(choices: &[RuleSelector], rule: &Rule) -> bool {
    choices.iter().any(|choice| choice.covers(rule))
}
