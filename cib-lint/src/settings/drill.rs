//! The `[drill]` table of the settings file.

use serde::Deserialize;
use toml::Spanned;

use super::files::SettingsFile;
use super::{SettingsError, pattern};
use crate::drill::known_case::KnownCase;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct DrillTable {
    allow: Vec<AllowTable>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct AllowTable {
    event: Spanned<String>,
    subject: Spanned<String>,
    reason: Spanned<String>,
}

impl SettingsFile {
    /// Validates the `[[drill.allow]]` entries.
    pub(super) fn known_cases(&self) -> Result<Vec<KnownCase>, SettingsError> {
        let cases = self.keys.drill.allow.iter().map(|table| {
            self.value(&table.reason, |reason| match reason.trim() {
                "" => Err("add the reason for accepting this result".to_owned()),
                _ => Ok(()),
            })?;
            Ok(KnownCase {
                event: self.value(&table.event, pattern)?,
                subject: self.value(&table.subject, pattern)?,
            })
        });
        cases.collect()
    }
}
