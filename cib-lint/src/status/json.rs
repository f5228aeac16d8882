//! Writes a status report as JSON, version 1.

use std::io::{self, Write};

use serde::Serialize;

use super::StatusReport;
use crate::report::outcome::Outcome;
use crate::text::json::write_pretty;

#[derive(Serialize)]
struct Document<'r> {
    schema: u32,
    outcome: Outcome,
    #[serde(flatten)]
    report: &'r StatusReport,
}

/// Writes the report as JSON.
pub fn json(report: &StatusReport, out: &mut dyn Write) -> io::Result<()> {
    let document = Document {
        schema: 1,
        outcome: report.outcome(),
        report,
    };
    write_pretty(&document, out)
}
