//! One line for each finding, in the format of compiler messages, which editors can parse.

use std::io::{self, Write};

use crate::report::Report;
use crate::text::sanitize::plain;

/// Writes `path:line:column: severity[rule] message` for every finding, and nothing else.
pub fn concise(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let mut line = Vec::new();
    for file in &report.files {
        let name = plain(&file.name);
        for finding in &file.findings {
            let start = finding.primary.start;
            line.clear();
            line.extend_from_slice(name.as_bytes());
            write!(line, ":{}:{}: ", start.line, start.column)?;
            let (severity, message) = (finding.severity.name(), plain(&finding.message));
            for part in [severity, "[", finding.rule.id, "] ", &message, "\n"] {
                line.extend_from_slice(part.as_bytes());
            }
            out.write_all(&line)?;
        }
    }
    Ok(())
}
