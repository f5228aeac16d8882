//! Selects the rules to run.

use cib_rules::internal::ids;
use cib_rules::{ALL, Category, Rule};

use super::args::LintArgs;
use crate::linter::checks::Check;
use crate::linter::selector::RuleSelection;
use crate::linter::selector::RuleSelector;

/// Returns the rules that the arguments select, in catalogue order, followed by the team's own checks.
pub(super) fn rules(args: &LintArgs, checks: &[Check]) -> Vec<&'static Rule> {
    let chosen: Vec<RuleSelector> = match args.target {
        Some(_) => {
            // This rule is about the present release too, so it has another category.
            let plugs = ALL.iter().filter(|rule| rule.id == ids::FENCE_PLUG_FIXED);
            let mut chosen = vec![RuleSelector::Category(Category::Upgrade)];
            for rule in plugs {
                chosen.push(RuleSelector::Rule(rule));
            }
            chosen
        }
        None => args
            .category
            .iter()
            .copied()
            .map(RuleSelector::Category)
            .collect(),
    };
    RuleSelection {
        categories: &chosen,
        select: &args.select,
        ignore: &args.ignore,
        never: &args.never,
        external: &[],
        is_live: args.live,
    }
    .rules(checks)
}
