//! The keys of a settings file, as serde reads them.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::Deserialize;
use serde::de::IgnoredAny;
use toml::{Spanned, Value};

pub(super) type Text = Spanned<String>;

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
    pub(super) severity: BTreeMap<Text, Text>,
    pub(super) commands: Option<Text>,
    pub(super) fail_on: Option<Text>,
    pub(super) strict: Option<bool>,
    pub(super) whole_cluster: Option<bool>,
    pub(super) pacemaker: Option<Text>,
    pub(super) platform: Option<Text>,
    pub(super) corosync_version: Option<Text>,
    pub(super) schema: Option<Text>,
    pub(super) profile: Option<Vec<Text>>,
    pub(super) agents: Option<Vec<PathBuf>>,
    pub(super) baseline: Option<PathBuf>,
    pub(super) drill: DrillTable,
    pub(super) diff: DiffTable,
    pub(super) allow: Vec<AllowTable>,
    pub(super) checks: Vec<Spanned<PathBuf>>,
    // `Standard` reads these two, with the span of each key.
    check: IgnoredAny,
    r#override: IgnoredAny,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct DiffTable {
    pub(super) ignore: Option<Vec<Text>>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct DrillTable {
    pub(super) allow: Vec<DrillAllowTable>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DrillAllowTable {
    pub(super) event: Text,
    pub(super) subject: Text,
    pub(super) reason: Text,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AllowTable {
    pub(super) rule: Text,
    pub(super) subject: Option<Text>,
    pub(super) reason: Text,
    pub(super) expires: Option<Spanned<Value>>,
}
