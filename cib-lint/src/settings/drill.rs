//! The `[drill]` table of the settings file.

use super::error::SettingsError;
use super::files::SettingsFile;
use super::values::pattern;
use crate::drill::known_case::KnownCase;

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
