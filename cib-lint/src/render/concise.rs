//! One line for each finding, in the format of compiler messages, which editors can parse.

use foldhash::HashMap;

use std::io::{self, Write};

use crate::linter::review::Review;
use crate::report::Report;
use crate::text::sanitize::plain;

/// Writes `path:line:column: severity[rule] message` for every finding, with `(follows from RULE)` for a consequence.
/// A cause has the severity of its worst consequence.
/// Each of the [`Review::regressions`] follows as `warning[regression]`.
pub fn concise_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    write_findings(&review.report, out)?;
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

fn write_findings(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let mut rules = HashMap::default();
    if report.findings().any(|finding| finding.cause.is_some()) {
        let open = report
            .all_findings()
            .filter(|finding| !finding.state.is_set_aside());
        rules.extend(open.map(|finding| (finding.id, finding.rule.id)));
    }

    let mut line = Vec::new();
    for file in &report.files {
        let name = plain(&file.name);
        for finding in file.findings() {
            let start = finding.primary.start;
            line.clear();
            line.extend_from_slice(name.as_bytes());
            write!(line, ":{}:{}: ", start.line, start.column)?;

            let severity = finding.effective_severity.name();
            let message = plain(&finding.message);
            for part in [severity, "[", finding.rule.id, "] ", &message] {
                line.extend_from_slice(part.as_bytes());
            }

            if let Some(cause) = finding.cause.and_then(|id| rules.get(&id)) {
                write!(line, " (follows from {cause})")?;
            }
            if let Some(shared) = &finding.shared {
                write!(line, " (in {})", plain(&shared.titles))?;
            }
            line.push(b'\n');
            out.write_all(&line)?;
        }
    }
    Ok(())
}
