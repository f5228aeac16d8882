//! The keys of a settings file, and how their values get into a [`Config`].

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::Deserialize;
use serde::de::IgnoredAny;
use toml::{Spanned, Value};

use super::allows::AllowTable;
use super::drill::DrillTable;
use super::files::SettingsFile;
use super::{SettingsError, invalid_setting, pattern, selector, severity, values};
use crate::linter::Config;

type Text = Spanned<String>;

/// The raw contents of a file. A key that is `None` keeps the value of the extended file.
///
/// Keep it in sync with `docs/reference/schemas/settings.schema.json`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub(super) struct Keys {
    pub(super) extend: Option<Spanned<Value>>,
    pub(super) skip: Vec<PathBuf>,
    pub(super) select: Option<Vec<Text>>,
    pub(super) ignore: Option<Vec<Text>>,
    pub(super) exclude: Option<Vec<Text>>,
    severity: BTreeMap<Text, Text>,
    commands: Option<Text>,
    pub(super) fail_on: Option<Text>,
    pub(super) strict: Option<bool>,
    whole_cluster: Option<bool>,
    pacemaker: Option<Text>,
    platform: Option<Text>,
    corosync_version: Option<Text>,
    schema: Option<Text>,
    profile: Option<Vec<Text>>,
    pub(super) agents: Option<Vec<PathBuf>>,
    pub(super) baseline: Option<PathBuf>,
    pub(super) drill: DrillTable,
    diff: DiffTable,
    pub(super) allow: Vec<AllowTable>,
    pub(super) checks: Vec<Spanned<PathBuf>>,
    // `Standard` reads these two, with the span of each key.
    check: IgnoredAny,
    r#override: IgnoredAny,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct DiffTable {
    ignore: Option<Vec<Text>>,
}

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

    /// Replaces a setting if this file has its key.
    pub(super) fn replace<T>(
        &self,
        setting: &mut Option<T>,
        text: Option<&Text>,
        read: fn(&str) -> Result<T, String>,
    ) -> Result<(), SettingsError> {
        if let Some(text) = text {
            *setting = Some(self.value(text, read)?);
        }
        Ok(())
    }

    pub(super) fn list<T>(
        &self,
        texts: &[Text],
        read: impl Fn(&str) -> Result<T, String>,
    ) -> Result<Vec<T>, SettingsError> {
        texts.iter().map(|text| self.value(text, &read)).collect()
    }

    /// Parses a setting with `read`, and adds its location to any error.
    pub(super) fn value<T>(
        &self,
        text: &Text,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Result<T, SettingsError> {
        read(text.get_ref()).map_err(|message| self.invalid(text, &message))
    }

    /// Returns an error that points at a value of this file.
    pub(super) fn invalid<T>(&self, value: &Spanned<T>, message: &str) -> SettingsError {
        invalid_setting(&self.source, &value.span(), message)
    }
}
