//! Parses the values that both the settings file and the command line have.

use cib_model::Version;
use cib_model::facts::{self, Platform, Profile, Schema};
use cib_model::text::{Language, suggest};
use cib_model::value::Scalar as _;
use cib_rules::Severity;
use foldhash::HashMap;
use glob::Pattern;
use ignore::gitignore::GitignoreBuilder;

use crate::linter::checks::Check;
use crate::linter::selector::{EXTERNAL_PREFIX, OWN, RuleSelector, UnknownChoice};
use crate::text::sanitize::plain;

pub(crate) fn platform(text: &str) -> Result<&'static Platform, String> {
    facts::platform(text).ok_or_else(|| {
        format!(
            "expected one of {}; for others, name the release of Pacemaker",
            platform_names()
        )
    })
}

pub(crate) fn platform_names() -> String {
    let names: Vec<_> = facts::platforms()
        .iter()
        .map(|it| format!("`{}`", it.name))
        .collect();
    names.join(", ")
}

/// Looks up a schema by version (`3.9`) or full name (`pacemaker-3.9`).
pub(crate) fn schema(text: &str) -> Result<&'static Schema, String> {
    let named = facts::schema(text).or_else(|| facts::schema(&format!("pacemaker-{text}")));
    named.ok_or_else(|| {
        let [first, .., last] = facts::schemas() else {
            return String::new();
        };
        let first = first.validate_with;
        let last = last.validate_with;
        format!("unknown schema version; cib-lint knows `{first}` to `{last}`")
    })
}

/// Parses a severity name.
pub(crate) fn severity(name: &str) -> Result<Severity, String> {
    let known = Severity::ALL
        .iter()
        .find(|severity| severity.name() == name);
    known.copied().ok_or_else(|| {
        format!(
            "`{}` is not a severity; write `info`, `warning` or `error`",
            plain(name)
        )
    })
}

/// Parses a selector, which can also name these checks.
pub(crate) fn selector(name: &str, checks: &[Check]) -> Result<RuleSelector, String> {
    if name.starts_with(EXTERNAL_PREFIX) {
        return Ok(RuleSelector::stand_in(name));
    }

    let mut rules = checks.iter().map(|check| check.rule);
    let ids = rules.clone().map(|rule| rule.id);
    if let Some(rule) = rules.find(|rule| rule.id == name) {
        return Ok(RuleSelector::Rule(rule));
    }
    let nearest =
        || suggest(name, ids.clone()).or_else(|| suggest(&format!("{OWN}/{name}"), ids.clone()));
    match RuleSelector::own(name) {
        Some(all) if all.to_string() == OWN => Ok(all),
        Some(_) if nearest().is_none() => Err(format!("the settings have no check `{name}`")),
        _ => name.parse().map_err(|error: UnknownChoice| {
            let nearest = nearest().map(str::to_owned).or(error.nearest);
            UnknownChoice { nearest, ..error }.to_string()
        }),
    }
}

pub(super) fn pattern(text: &str) -> Result<Pattern, String> {
    Pattern::new(text).map_err(|error| format!("the pattern is invalid: {}", error.msg))
}

/// Returns an error message if two of the profiles exclude each other.
pub(crate) fn conflicting_profiles(profiles: &[&'static Profile]) -> Option<String> {
    let mut by_layer: HashMap<&str, &'static Profile> = HashMap::default();
    profiles.iter().find_map(|profile| {
        let layer = profile.layer.name();
        let first = *by_layer.entry(layer).or_insert(profile);
        (first.name != profile.name).then(|| {
            format!(
                "the profiles `{}` and `{}` exclude each other: a cluster has one {layer}; run cib-lint once for each",
                first.name, profile.name,
            )
        })
    })
}

pub(super) fn tool(name: &str) -> Result<Language, String> {
    match name {
        "crm" | "crmsh" => Ok(Language::Crm),
        "pcs" => Ok(Language::Pcs),
        "xml" => Ok(Language::Xml),
        _ => Err(format!(
            "`{}` is not a tool; write `crm`, `pcs` or `xml`",
            plain(name)
        )),
    }
}

pub(super) fn release(text: &str) -> Result<Version, String> {
    Version::read(text).map_err(|error| error.to_string())
}

pub(super) fn profile(name: &str) -> Result<&'static Profile, String> {
    facts::profile(name).ok_or_else(|| {
        let names: Vec<_> = facts::profiles()
            .iter()
            .map(|profile| format!("`{}`", profile.name))
            .collect();
        format!(
            "unknown profile `{}`; use one of {}",
            plain(name),
            names.join(", ")
        )
    })
}

/// Validates a pattern of `exclude`.
pub(crate) fn exclusion(text: &str) -> Result<String, String> {
    GitignoreBuilder::new("")
        .add_line(None, text)
        .map_err(|error| format!("the pattern is invalid: {error}"))?;
    Ok(text.to_owned())
}
