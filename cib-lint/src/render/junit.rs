//! JUnit's XML, which build servers show as tests: a suite for each file, a test for each rule that ran.
//!
//! Findings of severity `info` do not fail a test; they appear in its output.

use std::collections::BTreeMap;
use std::io::{self, Write};

use cib_rules::{Rule, Severity};
use xmlwriter::XmlWriter;

use crate::linter::review::Review;
use crate::report::not_checked::NotChecked;
use crate::report::{FileReport, ReportedFinding};
use crate::text::xml;

/// The name of the suite for what was not checked.
const NOT_CHECKED: &str = "not-checked";

/// Writes the open findings as JUnit XML, and a suite for what was not checked: a test with an error for input that
/// could not be read, and a skipped test for anything else.
pub fn junit_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let (report, not_checked) = (&review.report, review.skipped());
    let mut writer = xml::writer();
    writer.start_element("testsuites");
    writer.write_attribute("name", "cib-lint");
    for file in &report.files {
        suite(&mut writer, file, &report.rules);
    }
    if !not_checked.is_empty() {
        not_checked_suite(&mut writer, &not_checked);
    }
    out.write_all(writer.end_document().as_bytes())
}

fn not_checked_suite(writer: &mut XmlWriter, entries: &[NotChecked]) {
    let errors = entries.iter().filter(|it| it.cause.is_unread()).count();
    writer.start_element("testsuite");
    writer.write_attribute("name", NOT_CHECKED);
    writer.write_attribute("tests", &entries.len());
    writer.write_attribute("failures", "0");
    writer.write_attribute("errors", &errors);
    writer.write_attribute("skipped", &(entries.len() - errors));

    for entry in entries {
        writer.start_element("testcase");
        writer.write_attribute("classname", &xml::sanitize(&entry.file));
        writer.write_attribute("name", &format!("{NOT_CHECKED}.{}", entry.cause.name()));
        writer.start_element(if entry.cause.is_unread() {
            "error"
        } else {
            "skipped"
        });
        writer.write_attribute("message", &xml::sanitize(&entry.to_string()));
        writer.end_element();
        writer.end_element();
    }
    writer.end_element();
}

fn suite(writer: &mut XmlWriter, file: &FileReport, rules: &[&'static Rule]) {
    let mut found: BTreeMap<&str, Vec<&ReportedFinding>> = BTreeMap::new();
    for finding in file.findings() {
        found.entry(finding.rule.id).or_default().push(finding);
    }

    // A baseline can add a finding of a rule that is not selected.
    let mut ids: Vec<&str> = rules.iter().map(|rule| rule.id).collect();
    ids.extend(
        found
            .keys()
            .filter(|id| !rules.iter().any(|rule| rule.id == **id)),
    );
    let failures = found
        .values()
        .filter(|findings| findings.iter().any(|it| fails(it)));
    writer.start_element("testsuite");
    writer.write_attribute("name", &xml::sanitize(&file.name));
    writer.write_attribute("tests", &ids.len());
    writer.write_attribute("failures", &failures.count());
    writer.write_attribute("errors", "0");
    writer.write_attribute("skipped", "0");

    for id in ids {
        writer.start_element("testcase");
        writer.write_attribute("classname", &xml::sanitize(&file.name));
        writer.write_attribute("name", id);
        let findings = found.get(id).map_or_default(Vec::as_slice);
        let (failures, advice): (Vec<&ReportedFinding>, Vec<&ReportedFinding>) =
            findings.iter().partition(|it| fails(it));
        if let Some(first) = failures.first() {
            writer.start_element("failure");
            writer.write_attribute("type", first.effective_severity.name());
            writer.write_attribute("message", &xml::sanitize(&first.message));
            text(writer, file, &failures);
            writer.end_element();
        }
        if !advice.is_empty() {
            writer.start_element("system-out");
            text(writer, file, &advice);
            writer.end_element();
        }
        writer.end_element();
    }
    writer.end_element();
}

fn fails(finding: &ReportedFinding) -> bool {
    finding.effective_severity > Severity::Info
}

/// Writes one line for each finding, and one for its help.
fn text(writer: &mut XmlWriter, file: &FileReport, findings: &[&ReportedFinding]) {
    let mut lines = Vec::new();
    for finding in findings {
        let start = finding.primary.start;
        lines.push(format!(
            "{}:{}:{}: {}: {}",
            file.name, start.line, start.column, finding.effective_severity, finding.message
        ));
        lines.extend(finding.help.iter().map(|help| format!("  help: {help}")));
    }
    let lines: Vec<_> = lines.iter().map(|line| xml::sanitize(line)).collect();
    writer.set_preserve_whitespaces(true);
    writer.write_text(&lines.join("\n"));
    writer.set_preserve_whitespaces(false);
}
