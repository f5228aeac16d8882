//! One line for each finding, in the format of compiler messages, which editors can parse.

use foldhash::HashMap;

use std::io::{self, Write};

use super::common::problems::with_effective_severities;
use crate::linter::review::{FileInfo, Review};
use crate::report::Report;
use crate::report::record::State;
use crate::text::sanitize::plain;

/// Writes `path:line:column: severity[rule] message` for every finding, with `(follows from RULE)` for a consequence.
/// A cause has the severity of its worst consequence.
/// Each of the [`Review::regressions`] follows as `warning[regression]`.
pub fn concise_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    concise_with_causes(&review.report, &review.file_infos, out)?;
    for entry in review.regressions() {
        let (line, column) = entry.position.map_or((1, 1), |at| (at.line, at.column));
        let (file, id) = (plain(&entry.file), entry.cause.rule_id());
        writeln!(
            out,
            "{file}:{line}:{column}: warning[{id}] {}",
            entry.message_and_help()
        )?;
    }
    Ok(())
}

fn concise_with_causes(
    report: &Report,
    file_infos: &[FileInfo],
    out: &mut dyn Write,
) -> io::Result<()> {
    let report = with_effective_severities(report, file_infos);
    let mut rules = HashMap::default();
    let records = || {
        file_infos
            .iter()
            .flat_map(|file_info| file_info.records.iter())
    };
    if records().any(|record| record.cause.is_some()) {
        let open = records().filter(|record| record.state == State::Open);
        rules.extend(open.map(|record| (record.id, record.rule.id)));
    }

    let mut line = Vec::new();
    for (index, file) in report.files.iter().enumerate() {
        let name = plain(&file.name);
        for finding in &file.findings {
            let start = finding.primary.start;
            line.clear();
            line.extend_from_slice(name.as_bytes());
            write!(line, ":{}:{}: ", start.line, start.column)?;

            let severity = finding.severity.name();
            let message = plain(&finding.message);
            for part in [severity, "[", finding.rule.id, "] ", &message] {
                line.extend_from_slice(part.as_bytes());
            }

            let file_info = file_infos
                .get(index)
                .filter(|file_info| file_info.is_of_play || !rules.is_empty());
            if let Some(record) = file_info.and_then(|file_info| file_info.records.of(finding)) {
                if let Some(cause) = record.cause.and_then(|id| rules.get(&id)) {
                    write!(line, " (follows from {cause})")?;
                }
                if let Some(shared) = &record.shared {
                    write!(line, " (in {})", plain(&shared.titles))?;
                }
            }
            line.push(b'\n');
            out.write_all(&line)?;
        }
    }
    Ok(())
}
