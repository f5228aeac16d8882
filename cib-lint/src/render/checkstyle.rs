//! Checkstyle's XML, which many build servers and editors read.

use std::io::{self, Write};

use crate::linter::review::Review;
use crate::text::xml;

/// Writes the open findings as Checkstyle XML, and an item for each part that was not checked.
pub fn checkstyle_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let mut writer = xml::writer();
    writer.start_element("checkstyle");
    writer.write_attribute("version", "4.3");

    for file in &review.report.files {
        writer.start_element("file");
        writer.write_attribute("name", &xml::sanitize(&file.name));
        for finding in file.findings() {
            let start = finding.primary.start;
            writer.start_element("error");
            writer.write_attribute("line", &start.line);
            writer.write_attribute("column", &start.column);
            writer.write_attribute("severity", finding.effective_severity.name());
            let message = match &finding.help {
                Some(help) => &format!("{} (help: {help})", finding.message),
                None => &finding.message,
            };
            writer.write_attribute("message", &xml::sanitize(message));
            writer.write_attribute("source", &format!("cib-lint.{}", finding.rule.id));
            writer.end_element();
        }
        writer.end_element();
    }

    for entries in review.skipped().chunk_by(|one, next| one.file == next.file) {
        writer.start_element("file");
        writer.write_attribute("name", &xml::sanitize(&entries[0].file));
        for entry in entries {
            writer.start_element("error");
            writer.write_attribute("line", &entry.position.map_or(1, |it| it.line));
            writer.write_attribute("severity", entry.cause.severity().name());
            writer.write_attribute("message", &xml::sanitize(&entry.text()));
            writer.write_attribute("source", &format!("cib-lint.{}", entry.cause.rule_id()));
            writer.end_element();
        }
        writer.end_element();
    }
    out.write_all(writer.end_document().as_bytes())
}
