//! Selects the rules to run.

use cib_rules::{Category, Rule};

use super::args::LintArgs;
use crate::linter::checks::Check;
use crate::linter::selector::RuleSelection;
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
    RuleSelection {
        categories: &chosen,
        select: &args.select,
        ignore: &args.ignore,
        never: &args.never,
        is_live: args.live,
    }
    .rules(checks)
}
