//! Shared by the rules about the schema: turns violations into findings.

use cib_model::Version;
use cib_model::facts::{self, Schema};
use cib_model::schema::{Problem, RelatedRole, SchemaRange, Violation};
use cib_model::text::{prose_list, quote_value};

use crate::context::Context;
use crate::finding::{Finding, Subject};

/// The first release that rejects a document without a schema.
pub(crate) const REQUIRED_SINCE: Version = Version::new(3, 0, 0);

/// What happens with a document that its schema does not accept.
///
/// Source: `readCibXmlFile()` and `cib_process_request()` in Pacemaker's `daemons/based/`.
pub(crate) const REJECTED: &str = "Pacemaker rejects a configuration that does not match its \
                                   schema: `cibadmin`, crmsh and pcs cannot load it. If a node \
                                   already has such a configuration on its disk, Pacemaker on that \
                                   node refuses all requests until the file is corrected and \
                                   Pacemaker restarted.";

/// What to do with a document that no schema accepts.
pub(crate) const FITS_NONE: &str = "correct the configuration first: no schema accepts it, and \
                                    `--schema pacemaker-3.9` shows the mistakes";

/// Reports every violation for which `describe` returns a message and a help.
pub(crate) fn report<'c>(
    cx: &mut Context<'c>,
    describe: impl Fn(&Problem<'c>) -> Option<(String, String)>,
) {
    report_all(cx, |violation| describe(&violation.problem));
}

/// The same if the message depends on the related places, too.
pub(crate) fn report_all<'c>(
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

/// A finding at the place of a violation, with the related places.
pub(crate) fn finding(violation: &Violation<'_>, message: impl Into<String>) -> Finding {
    let owner = &violation.owner;
    let kind = if owner.name.is_empty() {
        "document"
    } else {
        owner.name
    };
    let subject = Subject::new(kind, owner.id.as_ref());
    let mut finding = Finding::new(subject, violation.span, message);
    for related in &violation.related {
        let text = match related.role {
            RelatedRole::First => "first used here",
            RelatedRole::Other => "conflicts with this",
            RelatedRole::Reference => "referenced here",
            RelatedRole::Missed => "missing here",
            // The message counts them.
            RelatedRole::Copy | RelatedRole::Alike => continue,
        };
        finding = finding.related(related.span, text);
    }
    finding
}

/// A range of schema versions in words.
pub(crate) fn versions(range: SchemaRange) -> String {
    let schemas = facts::schemas();
    let is_first = schemas
        .first()
        .is_some_and(|first| first.version == range.first.version);
    let is_last = schemas
        .last()
        .is_some_and(|last| last.version == range.last.version);
    let (first, last) = (number(range.first), number(range.last));
    match (is_first, is_last) {
        (true, true) => "every version".to_owned(),
        (true, false) => format!("{last} or earlier"),
        (false, true) => format!("{first} or later"),
        (false, false) if first == last => first,
        (false, false) => format!("{first} to {last}"),
    }
}

/// Names in backticks, with `word` before the last one.
pub(crate) fn listed(names: &[&str], word: &str) -> String {
    prose_list(names.iter().map(|name| quote_value(name)), word)
}

/// `2.10` of `pacemaker-2.10`.
pub(crate) fn number(schema: &Schema) -> String {
    format!("{}.{}", schema.version.major, schema.version.minor)
}

/// Whether this value of `validate-with` disables validation, in upper or lower case.
pub(crate) fn is_none(named: &str) -> bool {
    named.eq_ignore_ascii_case("none")
}

/// The newest schema that accepts the document and that its release knows.
pub(crate) fn fitting(cx: &Context<'_>) -> Option<&'static str> {
    let release = cx.cluster.version;
    let known = cx
        .judgement
        .accepting()
        .filter(|schema| schema.release <= release);
    known.last().map(|schema| schema.validate_with)
}
