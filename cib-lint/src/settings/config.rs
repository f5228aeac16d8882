//! Applies the keys of a settings file to a [`Config`].

use super::error::SettingsError;
use super::files::SettingsFile;
use super::values::{self, pattern, selector, severity};
use crate::linter::Config;

impl SettingsFile {
    /// Applies the keys to the settings of the files that this one extends. `config` already has the checks of all files.
    pub(super) fn apply_to_config(
        &self,
        config: &mut Config,
        is_inherited: bool,
    ) -> Result<(), SettingsError> {
        let keys = &self.keys;
        for (rules, level) in &keys.severity {
            config.severities.push((
                self.value(rules, |name| selector(name, &config.checks))?,
                self.value(level, severity)?,
            ));
        }
        self.add_allows(config, is_inherited)?;

        self.replace(&mut config.commands, keys.commands.as_ref(), values::tool)?;
        self.replace(
            &mut config.pacemaker,
            keys.pacemaker.as_ref(),
            values::release,
        )?;
        self.replace(
            &mut config.current_platform,
            keys.platform.as_ref(),
            values::platform,
        )?;
        self.replace(
            &mut config.corosync,
            keys.corosync_version.as_ref(),
            values::release,
        )?;
        self.replace(&mut config.schema, keys.schema.as_ref(), values::schema)?;
        if let Some(names) = &keys.profile {
            config.profiles = self.list(names, values::profile)?;
        }
        if let Some(patterns) = &keys.diff.ignore {
            config.ignored_values = self.list(patterns, |text| Ok(pattern(text)?.to_string()))?;
        }
        config.has_whole_crm_files = keys.whole_cluster.unwrap_or(config.has_whole_crm_files);
        Ok(())
    }
}
