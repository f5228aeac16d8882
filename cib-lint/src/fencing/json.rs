//! The fencing report as JSON, version 1. Its schema is `docs/reference/schemas/fencing-v1.schema.json`.

use std::io::{self, Write};

use serde::Serialize;

use super::{FencingCheck, FencingReport, Tally, Timeouts};
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::probe::report::ProbeReport;
use crate::report::not_checked::NotChecked;
use crate::report::outcome::Outcome;
use crate::text::json::write_pretty;
use crate::text::sanitize::TOOL;

#[derive(Serialize)]
struct Document<'r> {
    schema: u32,
    tool: Tool,
    #[serde(flatten)]
    report: &'r FencingReport,
    timeouts: &'r Timeouts,
    #[serde(skip_serializing_if = "Option::is_none")]
    probe: Option<&'r ProbeReport>,
    verdicts: &'r [NodeVerdict],
    failures: &'r [&'static str],
    outcome: Outcome,
    summary: Tally,
    not_checked: &'r [NotChecked],
}

#[derive(Serialize)]
struct Tool {
    name: &'static str,
    version: &'static str,
}

impl FencingCheck {
    /// Writes the report of the command as JSON.
    pub fn write_json(&self, out: &mut dyn Write) -> io::Result<()> {
        let document = Document {
            schema: 1,
            tool: Tool {
                name: TOOL.0,
                version: TOOL.1,
            },
            report: &self.report.for_json(),
            timeouts: &self.timeouts,
            probe: self.probe.as_ref(),
            verdicts: &self.nodes,
            failures: &self.failures,
            outcome: self.outcome,
            summary: self.report.tally(),
            not_checked: &self.not_checked,
        };
        write_pretty(&document, out)
    }
}
