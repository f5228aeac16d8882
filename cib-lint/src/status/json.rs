//! Writes a status report as JSON, version 1.

use std::io::{self, Write};

use serde::Serialize;

use super::StatusReport;
use crate::report::outcome::Outcome;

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
    serde_json::to_writer_pretty(&mut *out, &document)?;
    writeln!(out)
}
