//! The record of what was not checked, as notifications of the tool (SARIF 2.1.0, 3.20.21).

use cib_rules::Severity;
use serde::Serialize;

use super::{ArtifactLocation, Message, message};
use crate::linter::review::Review;
use crate::report::not_checked::NotChecked;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Invocation {
    execution_successful: bool,
    tool_execution_notifications: Vec<Notification>,
}

#[derive(Serialize)]
struct Notification {
    level: &'static str,
    message: Message,
    locations: [Location; 1],
    properties: Properties,
}

#[derive(Serialize)]
struct Properties {
    cause: &'static str,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Location {
    physical_location: PhysicalLocation,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PhysicalLocation {
    artifact_location: ArtifactLocation,
    #[serde(skip_serializing_if = "Option::is_none")]
    region: Option<Region>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Region {
    start_line: u32,
    start_column: u32,
}

impl Invocation {
    pub(super) fn new(review: &Review) -> Self {
        let undecided = review.undecided_checks();
        let entries = review.not_checked.iter().chain(&undecided);
        Self {
            execution_successful: review.is_complete(),
            tool_execution_notifications: entries.map(Notification::new).collect(),
        }
    }
}

impl Notification {
    fn new(entry: &NotChecked) -> Self {
        let physical_location = PhysicalLocation {
            artifact_location: ArtifactLocation::new(&entry.file),
            region: entry.position.map(|position| Region {
                start_line: position.line,
                start_column: position.column,
            }),
        };
        Self {
            level: match entry.cause.severity() {
                Severity::Error => "error",
                Severity::Warning => "warning",
                Severity::Info => "note",
            },
            message: message(&entry.text()),
            locations: [Location { physical_location }],
            properties: Properties {
                cause: entry.cause.name(),
            },
        }
    }
}
