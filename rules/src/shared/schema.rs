//! Turns schema violations into findings.

use cib_model::Version;
use cib_model::facts::{self, Schema};
use cib_model::schema::{Problem, RelatedRole, SchemaRange, Violation};
use cib_model::text::{prose_list, quote_value};

use crate::context::Context;
use crate::finding::{Finding, Subject};

/// The first release that rejects a document without a schema.
pub(crate) const REQUIRED_SINCE: Version = Version::new(3, 0, 0);

/// The `why` text of the schema rules: the consequence of a violation.
///
/// Source: `readCibXmlFile()` and `cib_process_request()` in Pacemaker's `daemons/based/`.
pub(crate) const REJECTED: &str = "Pacemaker rejects a configuration that does not match its \
                                   schema: `cibadmin`, crmsh and pcs cannot load it. If a node \
                                   already has such a configuration on its disk, Pacemaker on that \
                                   node refuses all requests until the file is corrected and \
                                   Pacemaker restarted.";

/// The help text for a document that no schema accepts.
pub(crate) const NO_SCHEMA_FITS_HELP: &str = "correct the configuration first: no schema accepts it, and \
                                    `cib-lint --schema pacemaker-3.9` shows the mistakes";

/// Reports every violation for which `describe` returns a message and a help.
pub(crate) fn report_problems<'c>(
    cx: &mut Context<'c>,
    describe: impl Fn(&Problem<'c>) -> Option<(String, String)>,
) {
    report_violations(cx, |violation| describe(&violation.problem));
}

/// Like [`report_problems`], but `describe` gets the whole violation, including its related locations.
pub(crate) fn report_violations<'c>(
    cx: &mut Context<'c>,
    describe: impl Fn(&Violation<'c>) -> Option<(String, String)>,
) {
    let judgement = cx.judgement;
    for violation in &judgement.violations {
        if let Some((message, help)) = describe(violation) {
            cx.report(finding(violation, message).help(help));
        }
    }
}

/// Creates a finding at the span of a violation, with its related locations.
pub(crate) fn finding(violation: &Violation<'_>, message: impl Into<String>) -> Finding {
    let owner = &violation.owner;
    let kind = if owner.name.is_empty() {
        "document"
    } else {
        owner.name
    };
    let subject = Subject::new(kind, owner.id.as_ref());

    let mut finding = Finding::new(subject, violation.span, message);
    if let Problem::MissingAttributes { names, .. } = &violation.problem {
        finding = finding.involves(names.iter().copied());
    }
    for related in &violation.related {
        let text = match related.role {
            RelatedRole::First => "first used here",
            RelatedRole::Other => "conflicts with this",
            RelatedRole::Reference => "referenced here",
            RelatedRole::Missed => "missing here",
            // The message gives the number of these instead.
            RelatedRole::Copy | RelatedRole::Alike => continue,
        };
        finding = finding.related(related.span, text);
    }
    finding
}

/// Describes a range of schema versions, such as "2.10 or later".
pub(crate) fn describe_range(range: SchemaRange) -> String {
    let schemas = facts::schemas();
    let is_first = schemas
        .first()
        .is_some_and(|first| first.version == range.first.version);
    let is_last = schemas
        .last()
        .is_some_and(|last| last.version == range.last.version);
    let first = version_number(range.first);
    let last = version_number(range.last);
    match (is_first, is_last) {
        (true, true) => "every version".to_owned(),
        (true, false) => format!("{last} or earlier"),
        (false, true) => format!("{first} or later"),
        (false, false) if first == last => first,
        (false, false) => format!("{first} to {last}"),
    }
}

/// Quotes and joins names, with `word` ("and", "or") before the last one.
pub(crate) fn quote_list(names: &[&str], word: &str) -> String {
    prose_list(names.iter().map(|name| quote_value(name)), word)
}

/// Returns the version number of a schema, such as `2.10` for `pacemaker-2.10`.
pub(crate) fn version_number(schema: &Schema) -> String {
    format!("{}.{}", schema.version.major, schema.version.minor)
}

/// Returns whether this value of `validate-with` disables validation. The comparison ignores case.
pub(crate) fn disables_validation(named: &str) -> bool {
    named.eq_ignore_ascii_case("none")
}

/// Returns the newest schema that accepts the document and that the [`oldest_likely_release`] supports, or else
/// the oldest one that accepts it.
pub(crate) fn newest_accepting_schema(cx: &Context<'_>) -> Option<&'static str> {
    let mut known: Vec<_> = cx.judgement.accepting().collect();
    known.retain(|schema| schema.release <= cx.cluster.version);
    let portable = known
        .iter()
        .rfind(|schema| schema.release <= oldest_likely_release(cx));
    portable
        .or(known.first())
        .map(|schema| schema.validate_with)
}

/// Returns the release that must know an advised schema. If the file does not tell, the cluster may still run Pacemaker 2.1.
pub(crate) fn oldest_likely_release(cx: &Context<'_>) -> Version {
    let release = cx.cluster.version;
    if cx.cluster.surely_runs(release) {
        release
    } else {
        release.min(Version::new(2, 1, 0))
    }
}
