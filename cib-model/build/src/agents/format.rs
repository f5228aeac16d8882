//! The file format of `facts/agents/packages/*.toml`. The importer writes these files, and the build script reads them.

use serde::{Deserialize, Serialize};

/// The agent metadata of one source package across all imported versions. Each package has one file.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Package {
    /// The name of the source package.
    pub(crate) source: String,
    /// The imported package versions, oldest first.
    pub(crate) versions: Vec<String>,
    #[serde(default)]
    pub(crate) agent: Vec<AgentRow>,
}

#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AgentRow {
    /// The full agent name, `class:provider:type`.
    pub(crate) name: String,
    /// The binary packages that contain the agent.
    pub(crate) packages: Vec<String>,
    /// The package versions that contain the agent. Empty means all of them.
    #[serde(default, rename = "in")]
    pub(crate) versions: Vec<String>,
    #[serde(default)]
    pub(crate) parameters: Vec<ParameterRow>,
    #[serde(default)]
    pub(crate) actions: Vec<ActionRow>,
}

#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a flag in the metadata"
)]
pub(crate) struct ParameterRow {
    pub(crate) name: String,
    /// The value type: `integer`, `boolean` or `seconds`. Empty means any text.
    #[serde(default, rename = "type", skip_serializing_if = "String::is_empty")]
    pub(crate) kind: String,
    /// The allowed values, if the parameter is an enum.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) values: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) default: Option<String>,
    #[serde(default, skip_serializing_if = "is_not")]
    pub(crate) required: bool,
    #[serde(default, skip_serializing_if = "is_not")]
    pub(crate) unique: bool,
    /// The other parameters in the same unique group.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unique_with: Vec<String>,
    /// Whether the metadata has `reloadable="1"` (OCF 1.1).
    #[serde(default, skip_serializing_if = "is_not")]
    pub(crate) reloadable: bool,
    #[serde(default, skip_serializing_if = "is_not")]
    pub(crate) deprecated: bool,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) replaced_by: Vec<String>,
    /// The package versions to which this row applies. Empty means all versions that contain the agent.
    #[serde(default, rename = "in", skip_serializing_if = "Vec::is_empty")]
    pub(crate) versions: Vec<String>,
}

#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ActionRow {
    pub(crate) name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) role: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) depth: Option<String>,
    /// The recommended timeout in Pacemaker's notation, such as `20s`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) timeout: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) interval: Option<String>,
    #[serde(default, skip_serializing_if = "is_not")]
    pub(crate) on_target: bool,
    #[serde(default, skip_serializing_if = "is_not")]
    pub(crate) automatic: bool,
    /// The OCF version that the agent declares. Recorded only for `reload` and `reload-agent`, whose meaning depends on it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) ocf_version: Option<String>,
    #[serde(default, rename = "in", skip_serializing_if = "Vec::is_empty")]
    pub(crate) versions: Vec<String>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks it so")]
fn is_not(flag: &bool) -> bool {
    !flag
}
