//! Names what new settings no longer check or enforce.

use cib_model::text::{quote_value, truncated_list};
use cib_rules::internal::severities;
use cib_rules::{Rule, Severity};

use super::Settings;
use crate::linter::selector::RuleSelection;
use crate::text::phrases::count;

/// The maximum number of items in a clause.
const MAX_NAMED: usize = 3;

/// Returns a clause such as "drops `strict`" for each way in which `new` demands less than `old`.
pub(crate) fn describe(old: &Settings, new: &Settings) -> Vec<String> {
    let new_rules = new.rules();
    let (kept, lost): (Vec<_>, Vec<_>) = old
        .rules()
        .into_iter()
        .partition(|rule| new_rules.iter().any(|own| own.id == rule.id));
    let (lost_checks, lost_rules): (Vec<_>, Vec<_>) = lost
        .into_iter()
        .partition(|rule| old.hash_of(rule).is_some());
    let changed_checks = kept
        .iter()
        .filter(|rule| old.hash_of(rule) != new.hash_of(rule));
    let lowered = kept.iter().filter(|rule| is_lowered(rule, old, new));
    let id = |rule: &&Rule| quote_value(rule.id);

    let mut clauses = Vec::from_iter(describe_lost_rules(&lost_rules, old, new));
    clauses.extend(clause("no longer runs", lost_checks.iter().map(id)));
    clauses.extend(clause("changes the custom check", changed_checks.map(id)));
    clauses.extend(clause("lowers the severity of", lowered.map(id)));
    if old.strict && !new.strict {
        clauses.push("drops `strict`".to_owned());
    }
    if new.gate().fail_on > old.gate().fail_on {
        let level = old.gate().fail_on.unwrap_or(Severity::Warning);
        clauses.push(format!("no longer fails for {level}s"));
    }

    // Another baseline can hide any finding. Its folder differs between the two sides.
    let baseline = |settings: &Settings| Some(settings.baseline.as_ref()?.file_name()?.to_owned());
    if new.baseline.is_some() && baseline(old) != baseline(new) {
        clauses.push("sets another `baseline`".to_owned());
    }

    let profiles = |settings: &Settings| {
        Vec::from_iter(
            settings
                .config
                .profiles
                .iter()
                .map(|profile| quote_value(profile.name)),
        )
    };
    clauses.extend(clause("drops the profile", added(profiles, new, old)));
    clauses.extend(clause("overrides", added(overrides, old, new)));
    let excluded = |settings: &Settings| quoted(&settings.exclude.patterns);
    clauses.extend(clause("excludes", added(excluded, old, new)));
    let uncompared = |settings: &Settings| quoted(&settings.config.ignored_values);
    clauses.extend(clause("no longer compares", added(uncompared, old, new)));
    clauses.extend(clause("accepts", new_allows(old, new)));
    clauses.extend(clause("accepts in the drill", added(known_cases, old, new)));
    clauses
}

impl Settings {
    fn rules(&self) -> Vec<&'static Rule> {
        let selection = RuleSelection {
            select: &self.select,
            ignore: &self.ignore,
            ..RuleSelection::default()
        };
        selection.rules(&self.config.checks)
    }

    /// Returns the hash of a custom check, and `None` for a built-in rule.
    fn hash_of(&self, rule: &Rule) -> Option<u64> {
        let mut checks = self.config.checks.iter().zip(&self.check_hashes);
        Some(*checks.find(|(check, _)| check.rule.id == rule.id)?.1)
    }
}

fn clause(verb: &str, items: impl IntoIterator<Item = String>) -> Option<String> {
    let items = Vec::from_iter(items);
    (!items.is_empty()).then(|| format!("{verb} {}", truncated_list(items.into_iter(), MAX_NAMED)))
}

fn quoted(values: &[String]) -> Vec<String> {
    values.iter().map(|value| quote_value(value)).collect()
}

/// Returns the items that only `after` has.
fn added(
    items: impl Fn(&Settings) -> Vec<String>,
    before: &Settings,
    after: &Settings,
) -> Vec<String> {
    let known = items(before);
    let mut added = items(after);
    added.retain(|item| !known.contains(item));
    added
}

/// Names a few rules, and many by the entries of `ignore` that cover them.
fn describe_lost_rules(lost: &[&Rule], old: &Settings, new: &Settings) -> Option<String> {
    if lost.len() <= MAX_NAMED {
        return clause("switches off", lost.iter().map(|rule| quote_value(rule.id)));
    }
    let ignored = |settings: &Settings| {
        Vec::from_iter(
            settings
                .ignore
                .iter()
                .map(|selector| format!("`{selector}`")),
        )
    };
    let cause = clause("ignores", added(ignored, old, new))
        .unwrap_or_else(|| "changes `select`".to_owned());
    Some(format!(
        "{cause}, which switches off {}",
        count(lost.len(), "rule")
    ))
}

/// Returns whether some findings of a rule can be less severe than before.
fn is_lowered(rule: &Rule, old: &Settings, new: &Settings) -> bool {
    match [old, new].map(|settings| settings.config.configured_severity(rule)) {
        [None, None] => false,
        [None, Some(new)] => severities(rule).into_iter().any(|own| new < own),
        [Some(old), None] => rule.severity < old,
        [Some(old), Some(new)] => new < old,
    }
}

fn overrides(settings: &Settings) -> Vec<String> {
    let overrides = settings.config.overrides.iter();
    overrides
        .map(|value| format!("the profile's {}", quote_value(&value.name)))
        .collect()
}

fn known_cases(settings: &Settings) -> Vec<String> {
    let cases = settings.known_cases.iter();
    cases
        .map(|case| {
            format!(
                "{} for {}",
                quote_value(case.event.as_str()),
                quote_value(case.subject.as_str())
            )
        })
        .collect()
}

/// Describes the allows that are new, or that last longer.
fn new_allows(old: &Settings, new: &Settings) -> Vec<String> {
    let mut described = Vec::new();
    for allow in &new.config.allows {
        let expiry = allow.expires;
        let known = old.config.allows.iter();
        let before: Vec<_> = known
            .filter(|known| known.rule.id == allow.rule.id && known.subject == allow.subject)
            .map(|known| known.expires)
            .collect();
        if before
            .iter()
            .any(|before| before.is_none() || (expiry.is_some() && expiry <= *before))
        {
            continue;
        }
        let period = match (before.into_iter().flatten().max(), expiry) {
            (None, None) => String::new(),
            (None, Some(last)) => format!(" until {last}"),
            (Some(before), None) => format!(" beyond {before}, without an end"),
            (Some(before), Some(last)) => format!(" until {last} instead of {before}"),
        };
        described.push(format!(
            "`{}` for {}{period}",
            allow.rule.id,
            quote_value(allow.subject.as_str())
        ));
    }
    described
}
