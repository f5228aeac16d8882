//! The dependency report as JSON, version 1. Its schema is `docs/reference/schemas/needs-v1.schema.json`.

use std::io::{self, Write};

use serde::Serialize;

use super::{Need, NeedsReport};
use crate::report::not_checked::NotChecked;
use crate::report::outcome::Outcome;
use crate::text::json::write_pretty;
use crate::text::sanitize::TOOL;

#[derive(Serialize)]
struct Document<'r> {
    schema: u32,
    tool: Tool,
    outcome: Outcome,
    #[serde(flatten)]
    report: &'r NeedsReport,
    summary: Summary,
    not_checked: &'r [NotChecked],
}

#[derive(Serialize)]
struct Tool {
    name: &'static str,
    version: &'static str,
}

#[derive(Serialize)]
struct Summary {
    needs: usize,
    ensured: usize,
}

/// Writes the report as JSON, with the parts of the input that were not checked.
pub fn json(
    report: &NeedsReport,
    not_checked: &[NotChecked],
    out: &mut dyn Write,
) -> io::Result<()> {
    let document = Document {
        schema: 1,
        tool: Tool {
            name: TOOL.0,
            version: TOOL.1,
        },
        outcome: report.outcome(not_checked),
        report,
        summary: Summary {
            needs: report.needs.len(),
            ensured: report.needs.iter().filter(|it| Need::is_met(it)).count(),
        },
        not_checked,
    };
    write_pretty(&document, out)
}
