//! Writes a diff report as JSON, version 1.

use std::io::{self, Write};

use serde::Serialize;

use super::DiffReport;
use crate::text::sanitize::TOOL;

#[derive(Serialize)]
struct Document<'r> {
    schema: u32,
    tool: Tool,
    #[serde(flatten)]
    report: &'r DiffReport,
    disruption: bool,
    regression: bool,
}

#[derive(Serialize)]
struct Tool {
    name: &'static str,
    version: &'static str,
}

/// Writes the report as JSON.
pub fn json(report: &DiffReport, out: &mut dyn Write) -> io::Result<()> {
    let document = Document {
        schema: 1,
        tool: Tool {
            name: TOOL.0,
            version: TOOL.1,
        },
        report,
        disruption: report.shows_disruption(),
        regression: report.shows_regression(),
    };
    serde_json::to_writer_pretty(&mut *out, &document)?;
    writeln!(out)
}
