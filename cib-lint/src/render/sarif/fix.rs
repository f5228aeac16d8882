//! Fixes of SARIF results, for editors that offer them.

use cib_rules::Safety;
use serde::Serialize;

use super::{ArtifactLocation, ConvertedFiles, Message, Region, message};
use crate::report::{FileReport, ReportedFinding};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SarifFix<'a> {
    description: Message,
    artifact_changes: [ArtifactChange<'a>; 1],
    properties: FixProperties,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ArtifactChange<'a> {
    artifact_location: ArtifactLocation,
    replacements: Vec<Replacement<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Replacement<'a> {
    deleted_region: Region,
    inserted_content: Content<'a>,
}

#[derive(Serialize)]
struct Content<'a> {
    text: &'a str,
}

#[derive(Serialize)]
struct FixProperties {
    safety: &'static str,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    unverified: bool,
}

impl<'a> SarifFix<'a> {
    /// Returns the fix of a finding if an editor may apply it: it contains no secret, and needs no manual decision.
    pub(super) fn of(
        file: &FileReport,
        converted: &ConvertedFiles<'_>,
        finding: &'a ReportedFinding,
    ) -> Vec<Self> {
        let fix = finding.fix.iter();
        let fix = fix.filter(|fix| fix.safety != Safety::Manual);
        let fixes = fix.map(|fix| {
            let replacements = fix.shown_edits().map(|(place, text)| Replacement {
                deleted_region: converted.region(&file.name, place),
                inserted_content: Content { text },
            });
            let change = ArtifactChange {
                artifact_location: ArtifactLocation::new(&file.name),
                replacements: replacements.collect(),
            };
            // An editor shows only the description.
            let remark = if finding.is_fix_unverified {
                " (not verified: this may disturb a service)"
            } else {
                ""
            };
            Self {
                description: message(&format!("{}{remark}", fix.title)),
                artifact_changes: [change],
                properties: FixProperties {
                    safety: fix.safety.name(),
                    unverified: finding.is_fix_unverified,
                },
            }
        });
        // SARIF does not allow a change without a replacement (3.56.3).
        fixes
            .filter(|fix| !fix.artifact_changes[0].replacements.is_empty())
            .collect()
    }
}
