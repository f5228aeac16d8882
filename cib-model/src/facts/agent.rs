//! Agent metadata: parameters, supported actions, and recommended timeouts and intervals.

pub(crate) mod catalogue;
pub(crate) mod corrections;
mod metadata;
mod names;
pub(crate) mod suggestion;
mod values;

use std::borrow::Cow;
use std::path::Path;

pub use metadata::ReloadMetadata;
pub use suggestion::AgentSuggestion;
pub use values::{ParameterValueError, ReadBoolean};

use crate::value::{Duration, Role, Scalar as _};

/// The parameters and actions of a resource agent or fence agent.
///
/// [`Agent::from_metadata`] reads them from the agent's metadata, and [`Agent::corrected`] fixes known errors in it.
/// [`facts::agent`](crate::facts::agent) returns the corrected agents of Debian's packages.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Agent {
    /// The full name: `class:provider:type`, or `class:type` for classes without providers. Examples:
    /// `ocf:heartbeat:IPaddr2`, `stonith:fence_virsh`.
    pub name: Cow<'static, str>,
    /// The agent's parameters, except those common to all agents of its class.
    pub parameters: Vec<AgentParameter>,
    /// Groups of parameters of which at least one must be set, in addition to the required parameters.
    pub one_of: Vec<Vec<Cow<'static, str>>>,
    /// Groups of parameters whose combined values must be unique among resources.
    pub unique: Vec<Vec<Cow<'static, str>>>,
    /// The supported actions. An action can appear several times, for different roles and depths.
    pub actions: Vec<AgentAction>,
    /// Whether the agent does not need, or must not have, a monitor operation.
    pub unmonitored: bool,
}

/// A parameter of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct AgentParameter {
    /// The parameter name.
    pub name: Cow<'static, str>,
    /// The type of the value.
    pub kind: ParameterKind,
    /// The value that applies if the parameter is not set.
    pub default: Option<Cow<'static, str>>,
    /// Whether the parameter must be set.
    pub required: bool,
    /// Whether the parameter is deprecated.
    pub deprecated: bool,
    /// The parameters that replace this one.
    pub replaced_by: Vec<Cow<'static, str>>,
    /// A short description of how the agent treats an invalid value.
    pub otherwise: Option<Cow<'static, str>>,
    /// Whether the agent fails on an invalid value.
    pub refuses: bool,
}

/// The value type of an agent parameter.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum ParameterKind {
    /// Any text, or an unknown type.
    #[default]
    String,
    /// An integer.
    Integer,
    /// A boolean. The accepted words depend on the agent.
    Boolean,
    /// A duration in seconds.
    Seconds,
    /// One of the listed values.
    Values(Vec<Cow<'static, str>>),
}

/// An action that an agent supports, with its recommended timeout and interval.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct AgentAction {
    /// The action name, as in `<op name="...">`.
    pub name: Cow<'static, str>,
    /// The role to which the entry applies, as written in the metadata.
    pub role: Option<Cow<'static, str>>,
    /// The depth of a monitor's check (`OCF_CHECK_LEVEL`).
    pub depth: Option<Cow<'static, str>>,
    /// The recommended minimum timeout.
    pub timeout: Option<Duration>,
    /// The recommended minimum interval.
    pub interval: Option<Duration>,
    /// The interval that pcs copies. Unlike `interval`, it ignores the versions of the agent that lack this entry.
    pub(crate) listed_interval: Option<Duration>,
    /// Whether the action must run on the target node itself. Used for the `on` action of fence agents.
    pub on_target: bool,
    /// Whether the cluster runs the action automatically when a node joins (unfencing). Used for the `on` action of
    /// fence agents.
    pub automatic: bool,
}

impl Agent {
    /// Derives the full agent name from the path of an agent or of its metadata file. The path must follow the layout
    /// of Pacemaker's agent directories, under any root, and may end in `.xml`.
    ///
    /// ```
    /// use std::path::Path;
    ///
    /// use cib_model::facts::Agent;
    ///
    /// let name_of = |path| Agent::name_of_file(Path::new(path));
    /// let installed = "/usr/lib/ocf/resource.d/heartbeat/IPaddr2";
    /// assert_eq!(name_of(installed).unwrap(), "ocf:heartbeat:IPaddr2");
    /// assert_eq!(name_of("agents/stonith/external/ipmi.xml").unwrap(), "stonith:external/ipmi");
    /// assert_eq!(name_of("/usr/sbin/fence_virsh").unwrap(), "stonith:fence_virsh");
    /// assert!(name_of("ocf/heartbeat/.ocf-shellfuncs").is_none());
    /// ```
    pub fn name_of_file(path: &Path) -> Option<String> {
        let mut parts = path.iter().rev().map(|part| part.to_str());
        let file = parts.next()??;
        let kind = file.strip_suffix(".xml").unwrap_or(file);
        if kind.is_empty() || kind.starts_with('.') || kind.contains(':') {
            return None;
        }
        let folder = parts.next().flatten();
        let above = parts.next().flatten();
        match (above, folder) {
            (Some("stonith" | "plugins"), Some("external")) => {
                Some(format!("stonith:external/{kind}"))
            }
            (Some("ocf" | "resource.d"), Some(provider)) => Some(format!("ocf:{provider}:{kind}")),
            (_, Some("stonith")) => Some(format!("stonith:{kind}")),
            _ if kind.starts_with("fence_") => Some(format!("stonith:{kind}")),
            _ => None,
        }
    }

    /// Returns the agent class, such as `ocf` or `stonith`.
    pub fn class(&self) -> &str {
        self.name.split(':').next().unwrap_or_default()
    }

    /// Returns the provider, if the agent's class has providers.
    pub fn provider(&self) -> Option<&str> {
        let mut parts = self.name.split(':').skip(1);
        let provider = parts.next();
        parts.next().and(provider)
    }

    /// Returns the agent type, which is the part of the name after the last colon.
    pub fn kind(&self) -> &str {
        self.name.rsplit(':').next().unwrap_or_default()
    }

    /// Returns the parameter with this name, which is case-sensitive.
    pub fn parameter(&self, name: &str) -> Option<&AgentParameter> {
        self.parameters
            .iter()
            .find(|parameter| parameter.name == name)
    }

    /// Returns whether the agent supports an action, according to its metadata.
    pub fn can(&self, action: &str) -> bool {
        self.actions_called(action).next().is_some()
    }

    /// Returns all entries for the action with this name.
    pub fn actions_called(&self, name: &str) -> impl Iterator<Item = &AgentAction> {
        self.actions
            .iter()
            .filter(move |action| action.name == name)
    }

    /// Returns the recommended minimum timeout of an action for a role and a depth (`OCF_CHECK_LEVEL`).
    pub fn advised_timeout(
        &self,
        action: &str,
        role: Option<Role>,
        depth: Option<&str>,
    ) -> Option<Duration> {
        let meant = self.advertised(action, role, depth);
        meant.map(|action| action.timeout).min().flatten()
    }

    /// Returns the recommended minimum monitor interval for a role and a depth.
    pub fn advised_interval(&self, role: Option<Role>, depth: Option<&str>) -> Option<Duration> {
        let meant = self.advertised("monitor", role, depth);
        meant.map(|action| action.interval).min().flatten()
    }

    /// Returns the entries that best match an action, role and depth. Prefers the exact role, then entries for any
    /// role; among those, prefers the exact depth (0 by default).
    fn advertised(
        &self,
        action: &str,
        role: Option<Role>,
        depth: Option<&str>,
    ) -> impl Iterator<Item = &AgentAction> {
        let role = role.filter(|role| !matches!(role, Role::Started | Role::Stopped));
        let depth = depth.unwrap_or("0");
        let distance = move |entry: &AgentAction| {
            let own = entry.parsed_role();
            let is_of_role = role.is_some() && own == role;
            let is_of_any =
                entry.role.is_none() || (role.is_none() && own == Some(Role::Unpromoted));
            let is_as_deep = entry.depth.as_deref().unwrap_or("0") == depth;
            (!is_of_role, !is_of_any, !is_as_deep)
        };
        let least = self.actions_called(action).map(distance).min();
        let all = self.actions_called(action);
        all.filter(move |entry| Some(distance(entry)) == least)
    }

    /// Returns whether the agent requires unfencing when a node joins the cluster.
    pub fn unfences(&self) -> bool {
        self.actions_called("on").any(|on| on.automatic)
    }
}

impl AgentAction {
    /// Returns the parsed role, or `None` if it is missing or invalid.
    fn parsed_role(&self) -> Option<Role> {
        Role::read(self.role.as_deref()?).ok()
    }
}

#[cfg(test)]
mod tests {
    use crate::facts;
    use crate::value::{Duration, Role};

    #[test]
    fn recommended_times_depend_on_role_and_depth() {
        let seconds = |seconds| Some(Duration::from_seconds(seconds));
        let galera = facts::agent("ocf:heartbeat:galera").unwrap();
        assert_eq!(galera.advised_interval(None, None), seconds(20));
        assert_eq!(
            galera.advised_interval(Some(Role::Promoted), None),
            seconds(10)
        );
        // This agent has monitor entries only for specific roles.
        let drbd = facts::agent("ocf:linbit:drbd").unwrap();
        assert_eq!(drbd.advised_interval(None, None), seconds(20));
        assert_eq!(drbd.advised_timeout("start", None, None), seconds(240));
        let nginx = facts::agent("ocf:heartbeat:nginx").unwrap();
        assert_eq!(
            nginx.advised_timeout("monitor", None, Some("20")),
            seconds(45)
        );
        assert_eq!(
            nginx.advised_timeout("monitor", None, Some("99")),
            seconds(30)
        );
        assert_eq!(nginx.advised_timeout("promote", None, None), None);
    }

    #[test]
    fn recommended_times_are_merged_across_versions() {
        // Releases after 4.12 have no entry for this role, and recommend 20s for any role.
        let galera = facts::agent("ocf:heartbeat:galera").unwrap();
        let interval = galera.advised_interval(Some(Role::Unpromoted), None);
        assert_eq!(interval, Some(Duration::from_seconds(20)));
        // The role was renamed in 4.12, but kept its times.
        let mysql = facts::agent("ocf:heartbeat:mysql").unwrap();
        let interval = mysql.advised_interval(Some(Role::Promoted), None);
        assert_eq!(interval, Some(Duration::from_seconds(10)));
    }
}
