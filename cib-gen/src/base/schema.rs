//! Checks the schema of a base. `cibadmin` rejects an invalid CIB (exit status 78) and one from a later release (76).

use cib_model::cib::Attr;
use cib_model::schema::{self, ValidationReport, Violation, validate};
use cib_model::text::suggest;
use cib_model::{Cib, Parsed, Span, Version, facts};

use crate::diagnostic::error::{Error, Input, Problem};

/// The first release that requires `validate-with`.
const SCHEMA_REQUIRED_SINCE: Version = Version::new(3, 0, 0);

const NEWER_BASE_HELP: &str = "remove `--pacemaker`, or use the release that wrote the base";
const UPGRADE_HELP: &str = "upgrade the schema on the cluster first: `cibadmin --upgrade --force`";
const SET_SCHEMA_HELP: &str =
    "set `validate-with` to the configuration's schema, such as `pacemaker-3.9`";

/// Returns the release that introduced the CIB's schema, or the newest known release for a future schema.
pub(super) fn release_of_schema(cib: &Cib<'_>) -> Option<Version> {
    let name = cib.validate_with.as_ref()?.as_str();
    let known = facts::schema(name).map(|schema| schema.release);
    known.or_else(|| is_future_schema(name).then(facts::newest_release))
}

/// Rejects a base written by a later release than the requested one. Without a requested release there is nothing to
/// check: any mismatch already exists in the cluster.
pub(super) fn check_not_newer(parsed: &Parsed<'_>, asked: Option<Version>) -> Result<(), Error> {
    let cib = &parsed.cib;
    let Some(release) = asked.filter(|asked| *asked < facts::newest_release()) else {
        return Ok(());
    };

    if let Some(written) = &cib.crm_feature_set {
        let known = written.get().ok().zip(facts::feature_set(release));
        if known.is_some_and(|(written, known)| written > known) {
            let value = written.as_str();
            let span = written.span();
            return Err(
                unsupported_attribute("crm_feature_set", value, release, NEWER_BASE_HELP)
                    .at(Input::Base, span),
            );
        }
    }
    let is_newer = |brought: Version| brought > release;
    match &cib.validate_with {
        Some(named) if release_of_schema(cib).is_some_and(is_newer) => {
            let problem =
                unsupported_attribute("validate-with", named.as_str(), release, NEWER_BASE_HELP);
            Err(problem.at(Input::Base, named.span()))
        }
        _ => Ok(()),
    }
}

/// Rejects a base whose `validate-with` the target release does not support.
pub(super) fn check_schema_supported(parsed: &Parsed<'_>, release: Version) -> Result<(), Error> {
    let named = parsed.cib.validate_with.as_ref();
    let name = named.map_or("", Attr::as_str);
    match unsupported_schema_help(name, release) {
        Some(help) => {
            let span = named.map_or(parsed.root_tag, Attr::span);
            Err(unsupported_attribute("validate-with", name, release, &help).at(Input::Base, span))
        }
        None => Ok(()),
    }
}

fn unsupported_attribute(name: &'static str, value: &str, release: Version, help: &str) -> Problem {
    Problem::Unread {
        name,
        value: value.to_owned(),
        release: release.to_string(),
        help: help.to_owned(),
    }
}

/// Returns help text if the release does not support the schema. `None` for a supported or future schema.
fn unsupported_schema_help(name: &str, release: Version) -> Option<String> {
    if facts::schema(name).is_some() || is_future_schema(name) {
        return None;
    }
    if ["", "none"].contains(&name) {
        return (release >= SCHEMA_REQUIRED_SINCE).then(|| SET_SCHEMA_HELP.to_owned());
    }
    let mut former = facts::former_schemas().iter();
    if let Some(former) = former.find(|former| former.validate_with == name) {
        let end = former.read_until;
        return end
            .is_some_and(|end| release >= end)
            .then(|| UPGRADE_HELP.to_owned());
    }
    let known = facts::schemas().iter().map(|schema| schema.validate_with);
    let meant = suggest(name, known).map(|near| format!("did you mean `{near}`?"));
    Some(meant.unwrap_or_else(|| SET_SCHEMA_HELP.to_owned()))
}

/// Whether the schema is newer than all that cib-gen knows.
pub(crate) fn is_future_schema(name: &str) -> bool {
    let number = name.strip_prefix("pacemaker-").map(str::parse::<Version>);
    let newest = facts::schemas().last().map(|schema| schema.version);
    matches!((number, newest), (Some(Ok(number)), Some(newest)) if number > newest)
}

/// Rejects a base that makes the merged result violate its schema. Missing sections do not count, because the merge
/// adds them.
pub(crate) fn check_valid(result: &Parsed<'_>, base: &Parsed<'_>) -> Result<(), Error> {
    let report = ValidationReport::new(result, None, None);
    let Some(schema) = report.schema.or(facts::schemas().last()) else {
        return Ok(());
    };
    if report.schema.is_some() && report.violations.is_empty() {
        return Ok(());
    }

    let before = validate(base, schema);
    let is_text = |violation: &&Violation<'_>| {
        matches!(violation.problem, schema::Problem::UnexpectedText { .. })
    };
    if let Some(text) = before.iter().find(is_text) {
        return Err(Problem::Text.at(Input::Base, text.span));
    }
    if report.schema.is_none() {
        return Ok(());
    }

    let stays = |violation: &&Violation<'_>| {
        let mut after = report.violations.iter();
        after.any(|after| after.problem == violation.problem)
    };
    let first = before.iter().find(stays).or(before.first());
    let problem = Problem::Invalid {
        schema: schema.validate_with,
        element: first.map_or("", |first| first.owner.name).to_owned(),
        id: first.map_or_else(String::new, |first| first.owner.id.to_string()),
        others: before.len().saturating_sub(1),
    };
    Err(problem.at(Input::Base, first.map_or(Span::NONE, |first| first.span)))
}
