//! Selects the rules and cases for a test that is too slow for all of them.

use cib_rules::internal::traits;
use cib_rules::{ALL, Example, Rule};

use crate::sample_size::{is_full, one_in, sweep};

/// Returns whether a rule belongs to one of the four core checks.
pub fn is_core(rule: &Rule) -> bool {
    traits(rule).core_check.is_some()
}

/// Returns the name of a case in samples, in messages and in lists of known differences.
pub fn name(rule: &Rule, example: &Example) -> String {
    format!("{}: {}", rule.id, example.title)
}

/// Returns all core rules, and a [`sweep`] of the others.
pub fn sampled_rules() -> Vec<&'static Rule> {
    let (mut core, others): (Vec<&Rule>, Vec<_>) = ALL.iter().partition(|rule| is_core(rule));
    core.extend(sweep(others, |rule| rule.id.to_owned()));
    core
}

/// Returns all `cases` of a core rule. Of another rule, a normal run takes only the first `count`.
pub fn sample_of<T>(
    rule: &Rule,
    count: usize,
    cases: impl IntoIterator<Item = T>,
) -> impl Iterator<Item = T> {
    let takes_all = is_core(rule) || is_full();
    cases
        .into_iter()
        .take(if takes_all { usize::MAX } else { count })
}

/// Returns the first case of each core rule, and a [`sweep`] of [`one_in`] `n` other cases of all rules. This is for the
/// slowest tests, which run several programs for each case.
pub fn small_sample(n: u64) -> Vec<(&'static Rule, &'static Example)> {
    let (mut sample, mut others) = (Vec::new(), Vec::new());
    for &rule in ALL {
        let mut cases = super::all(rule).map(|example| (rule, example));
        if is_core(rule) {
            sample.extend(cases.next());
        }
        others.extend(cases);
    }
    let name = |(rule, example): &(&Rule, &Example)| name(rule, example);
    sample.extend(sweep(one_in(n, others, name), name));
    sample
}
