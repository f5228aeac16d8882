//! Facts about Pacemaker, corosync, libvirt and agents: names, defaults, parameters and releases.
//!
//! The build script turns the files in `facts/` into static tables, so nothing is parsed at startup. Each file gives the sources of
//! its data.
//!
//! ```
//! use cib_model::facts;
//!
//! let option = facts::cluster_option("no-quorum-policy").unwrap();
//! assert_eq!(option.default_in(facts::newest_release()), Some("stop"));
//! assert!(facts::agent("ocf:heartbeat:IPaddr2").unwrap().parameter("ip").is_some());
//! ```

pub(crate) mod agent;
#[cfg(feature = "readers")]
pub(crate) mod command_forms;
mod connections;
pub(crate) mod corosync;
mod dependencies;
mod drbd;
pub(crate) mod fence_parameters;
pub(crate) mod fence_routes;
pub(crate) mod fence_values;
mod libvirt;
pub(crate) mod pacemaker;
mod platforms;
mod profiles;
pub(crate) mod replication;
mod requirements;
pub(crate) mod sbd;
mod secrets;
pub(crate) mod synonyms;
mod timeouts;
mod units;

pub use agent::catalogue::reload::is_reloadable;
pub(crate) use agent::catalogue::{
    AgentCorrection, agent_corrections, original_agent, shared_agent,
};
pub use agent::catalogue::{
    ReadByAnyAgent, agent, agent_names, packages_of_agent, read_by_any_agent,
};
pub use agent::{
    Agent, AgentAction, AgentParameter, AgentSuggestion, ParameterKind, ParameterValueError,
    ReadBoolean, ReloadMetadata,
};
pub(crate) use connections::{
    ConnectionParameter, ConnectionType, UriParameterFact, UriValueType, connection_type,
    service_on, uri_parameters,
};
pub use corosync::{
    CorosyncKey, CorosyncSection, CorosyncValue, Otherwise, corosync_section, corosync_sections,
};
pub(crate) use dependencies::is_local_filesystem;
pub use dependencies::{
    AgentNeeds, NodeList, Piece, Provision, Requirement, ResourceKind, Thing, ThingSource,
    agent_needs, is_accessory, is_reporter, node_list,
};
pub(crate) use dependencies::{Waits, waits};
pub(crate) use drbd::{DrbdKeyword, DrbdType, drbd_keywords, drbd_keywords_in};
use fence_parameters::HypervisorParameters;
use fence_values::{PlugOrigin, ValueCheck};
pub(crate) use libvirt::daemons::libvirt_daemon;
pub use libvirt::daemons::{
    DaemonSetting, DaemonSettingKind, DomainType, LibvirtDaemon, daemon_of_driver, daemon_setting,
    daemon_settings, domain_type, domain_types, libvirt_daemons,
};
pub(crate) use libvirt::daemons::{SettingSyntax, daemon_setting_syntax};
pub use libvirt::drivers::DirectDriver;
pub(crate) use libvirt::drivers::direct_driver;
pub use pacemaker::meta::{
    MetaAttribute, MetaKind, former_meta_attribute, is_meta_attribute_alone,
    is_option_of_operations, meta_attribute, meta_attributes,
};
pub use pacemaker::nodes::{
    SpecialAttribute, SpecialAttributeKind, is_health_agent, special_attribute,
};
pub(crate) use pacemaker::operations::remote_addresses;
pub(crate) use pacemaker::operations::remote_port;
pub use pacemaker::operations::{
    Action, OnFailValue, OperationFact, action, actions, control_port, on_fail_value,
    on_fail_values, operation_option, operation_options, reserved_dirs,
};
pub use pacemaker::options::{
    ClusterOption, EnumValue, Needs, OptionKind, cluster_option, cluster_options, spellings,
};
pub use pacemaker::read_by::ReadBy;
pub use pacemaker::retired::{
    Instead, Retired, retired_agent_class, retired_fence_parameter, retired_option,
    retired_option_value,
};
pub(crate) use pacemaker::rules::date_parts;
pub use pacemaker::rules::{DatePart, NodeAttribute, node_attributes};
pub(crate) use pacemaker::status::exit_status;
pub use pacemaker::status::op_status;
pub use platforms::{FormerAgent, Platform, former_agent, former_agents, platform, platforms};
pub use profiles::{
    Advice, AdvisedConstraint, AdvisedKind, Advisor, ConstraintKind, Given, Layer, OperationField,
    Profile, Topic, advice, advised_constraints, profile, profiles,
};
pub use requirements::{AgentRequirement, Demand, ParameterType};
pub(crate) use requirements::{Within, requirements_of};
pub use secrets::is_secret;
pub(crate) use secrets::{
    PasswordOption, is_login_connector, is_password_as_command, is_secret_setting,
    password_in_script, password_options, password_phrases, printed_text,
    strip_authorization_scheme,
};
pub use timeouts::{Harm, Inequality, Timer, inequalities};
pub(crate) use units::units_of_agent;

use crate::value::Version;

include!(concat!(env!("OUT_DIR"), "/facts.rs"));

#[derive(Debug)]
struct FeatureSet {
    release: Version,
    value: Version,
}

/// A version of Pacemaker's CIB schema.
#[derive(Debug, Clone, Copy)]
pub struct Schema {
    /// The value of `validate-with`.
    pub validate_with: &'static str,
    /// The schema version, such as 2.10.0 for `pacemaker-2.10`.
    pub version: Version,
    /// The first Pacemaker release that supports the schema.
    pub release: Version,
}

/// A legacy value of `validate-with` that does not name a current schema.
#[derive(Debug, Clone, Copy)]
pub struct FormerSchema {
    /// The value of `validate-with`.
    pub validate_with: &'static str,
    /// The first Pacemaker release that rejects a document with this value.
    pub read_until: Option<Version>,
}

/// A libvirt driver, such as `qemu`.
#[derive(Debug, Clone, Copy)]
pub struct LibvirtDriver {
    /// The driver name in a URI.
    pub name: &'static str,
    /// The URI paths of a system-wide connection. Empty if they are unknown.
    pub paths: &'static [&'static str],
    /// Further paths that newer releases of libvirt accept.
    pub late_paths: &'static [&'static str],
    /// The URI paths of a per-user session connection.
    pub session: &'static [&'static str],
    /// Whether the driver manages machines that can be fenced.
    pub hypervisor: bool,
    /// Whether current libvirt still includes the driver.
    pub supported: bool,
    /// Whether the name is only a placeholder for a driver that the daemon chooses.
    pub pseudo: bool,
}

/// A transport between libvirt's client and its daemon, such as `ssh` or `tls`.
#[derive(Debug, Clone, Copy)]
pub struct LibvirtTransport {
    /// The transport name in a URI.
    pub name: &'static str,
    /// Whether the transport connects to another host.
    pub network: bool,
    /// Whether the traffic is protected against eavesdropping and tampering.
    pub encrypted: bool,
    /// The default port.
    pub port: Option<u16>,
}

/// The known properties of a fence agent.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
#[derive(Debug, Clone, Copy)]
pub struct FenceAgent {
    /// The agent name, as in `<primitive type="...">`.
    pub name: &'static str,
    /// The parameter that names the nodes which the agent can fence.
    pub targets: Option<TargetParameter>,
    /// The kind of device or service that the agent uses for fencing.
    pub through: Option<Through>,
    /// The parameters that identify that device or service, such as its address.
    pub endpoint: &'static [&'static str],
    /// Whether the agent fences libvirt domains.
    pub libvirt: bool,
    /// Whether the agent cuts off a node's storage or network access instead of stopping the node.
    pub storage: bool,
    /// Whether the agent is unsuitable for production: it needs the target node or a person to cooperate, or only
    /// pretends to fence.
    pub testing: bool,
    /// Whether the agent only checks a condition or sends a notification, without stopping the node.
    pub heuristic: bool,
    /// Whether the agent reports success only after confirming that the node has stopped.
    pub confirms: bool,
    /// Whether the manager or cloud that the agent uses has physical machines, rather than guests.
    pub(crate) bare_metal: bool,
}

impl FenceAgent {
    /// Returns whether the agent uses a BMC in the node itself, which loses power together with the node.
    pub fn is_onboard(&self) -> bool {
        self.through == Some(Through::Board)
    }

    /// Returns whether the agent writes a message to a shared disk, which the node must read in order to stop (SBD).
    pub fn leaves_message(&self) -> bool {
        self.through == Some(Through::Disk) && !self.storage
    }
}

/// The kind of device or service that a fence agent uses to fence a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Through {
    /// The hypervisor that runs the node as a guest.
    Hypervisor,
    /// A BMC in the node itself.
    Board,
    /// A power distribution unit, a chassis or a switch.
    Switch,
    /// A server that manages many machines.
    Manager,
    /// The API of a cloud provider.
    Cloud,
    /// Disks that the nodes share.
    Disk,
    /// A daemon that listens on a multicast address.
    Multicast,
}

/// An action of a fence agent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FenceAction {
    /// Start the node, or restore its access (unfencing).
    On,
    /// Stop the node.
    Off,
    /// Stop the node and start it again.
    Reboot,
    /// List the nodes that the device can fence.
    List,
    /// Report whether a node is running.
    Status,
}

impl FenceAction {
    /// Returns the action name used in agent metadata.
    pub fn name(self) -> &'static str {
        match self {
            Self::On => "on",
            Self::Off => "off",
            Self::Reboot => "reboot",
            Self::List => "list",
            Self::Status => "status",
        }
    }
}

/// A fence device parameter that Pacemaker does not pass to the agent.
#[derive(Debug, Clone, Copy)]
pub struct IgnoredFenceParameter {
    /// The parameter name.
    pub name: &'static str,
    /// The name prefix of the agents to which this applies.
    agents: &'static str,
    /// The recommended alternative, as an imperative phrase.
    pub instead: &'static str,
}

/// A fence agent parameter that lists the target nodes.
#[derive(Debug, Clone, Copy)]
pub struct TargetParameter {
    /// The parameter name.
    pub name: &'static str,
    /// The syntax of the parameter's value.
    pub syntax: TargetSyntax,
}

/// The syntax of a fence agent's list of target nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TargetSyntax {
    /// A single host name.
    Host,
    /// Host names separated by spaces.
    Hosts,
    /// `host[:domain]` entries separated by spaces or commas.
    HostDomain,
}

/// A deprecated or removed meta-attribute.
#[derive(Debug, Clone, Copy)]
pub struct OldMeta {
    /// The name of the meta-attribute.
    pub name: &'static str,
    /// Whether it belongs to resources or to operations.
    pub of: MetaOf,
    /// The new name, if it was renamed.
    pub to: Option<&'static str>,
    /// The first release that warns about it or, if it was renamed, that reads the new name.
    pub deprecated: Version,
    /// The first release that no longer reads it.
    pub removed: Option<Version>,
    /// The advice if there is no new name.
    pub instead: Option<Instead>,
}

/// The kind of element that a meta-attribute belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MetaOf {
    /// Resources, templates and resource defaults.
    Resource,
    /// Operations and operation defaults.
    Operation,
}

/// Returns the newest Pacemaker release in the tables.
pub fn newest_release() -> Version {
    FEATURE_SETS
        .iter()
        .map(|row| row.release)
        .max()
        .unwrap_or(Version::new(0, 0, 0))
}

/// Returns the Pacemaker releases that a `crm_feature_set` can stand for, oldest first.
pub fn releases() -> impl Iterator<Item = Version> {
    FEATURE_SETS.iter().map(|row| row.release)
}

/// Returns the newest Pacemaker release whose feature set is at most `value`. This estimates which release wrote a
/// `crm_feature_set`.
pub(crate) fn release_of_feature_set(value: Version) -> Option<Version> {
    let known = FEATURE_SETS.iter().filter(|row| row.value <= value);
    known.map(|row| row.release).max()
}

/// Returns the feature set of a release, or that of the closest earlier release in the tables.
pub fn feature_set(release: Version) -> Option<Version> {
    let known = FEATURE_SETS.iter().filter(|row| row.release <= release);
    known.max_by_key(|row| row.release).map(|row| row.value)
}

/// Describes the replacement for an element or attribute that a later schema version removed.
pub fn replacement(name: &str) -> Option<&'static str> {
    let mut replacements = REPLACEMENTS.iter();
    replacements.find_map(|(old, new)| (*old == name).then_some(*new))
}

/// Returns all known schemas, oldest first.
pub fn schemas() -> &'static [Schema] {
    SCHEMAS
}

/// Returns the schema with this `validate-with` value.
///
/// ```
/// use cib_model::{Version, facts};
///
/// assert_eq!(facts::schema("pacemaker-2.10").unwrap().version, Version::new(2, 10, 0));
/// assert!(facts::schema("none").is_none());
/// ```
pub fn schema(validate_with: &str) -> Option<&'static Schema> {
    SCHEMAS
        .iter()
        .find(|schema| schema.validate_with == validate_with)
}

/// Returns the legacy values of `validate-with` that do not name a current schema.
pub fn former_schemas() -> &'static [FormerSchema] {
    FORMER_SCHEMAS
}

/// Returns the newest schema that a Pacemaker release supports, or `None` for releases before 1.0.
pub fn newest_schema(release: Version) -> Option<&'static Schema> {
    SCHEMAS.iter().rfind(|schema| schema.release <= release)
}

/// Returns the libvirt driver with this name, ignoring case.
pub(crate) fn libvirt_driver(name: &str) -> Option<&'static LibvirtDriver> {
    LIBVIRT_DRIVERS
        .iter()
        .find(|driver| driver.name.eq_ignore_ascii_case(name))
}

/// Returns all libvirt drivers.
pub fn libvirt_drivers() -> &'static [LibvirtDriver] {
    LIBVIRT_DRIVERS
}

/// Returns the intended libvirt driver for a commonly mistaken name, such as `qemu` for `kvm`. Ignores case.
pub fn libvirt_driver_meant(name: &str) -> Option<&'static str> {
    let mut mistaken = MISTAKEN_LIBVIRT_DRIVERS.iter();
    mistaken.find_map(|(written, meant)| written.eq_ignore_ascii_case(name).then_some(*meant))
}

/// Returns the libvirt transport with this name, ignoring case as libvirt does.
pub fn libvirt_transport(name: &str) -> Option<&'static LibvirtTransport> {
    LIBVIRT_TRANSPORTS
        .iter()
        .find(|transport| transport.name.eq_ignore_ascii_case(name))
}

/// Returns all libvirt transports.
pub fn libvirt_transports() -> &'static [LibvirtTransport] {
    LIBVIRT_TRANSPORTS
}

/// Returns the parameter of a fence agent that overrides `plug`, including the value that Pacemaker supplies.
pub(crate) fn plug_parameter(agent: &str) -> Option<&'static str> {
    let mut known = PLUG_PARAMETERS.iter();
    known.find(|(name, _)| *name == agent).map(|(_, it)| *it)
}

/// Returns the fence agent with this name, which is the `type` of a `stonith` primitive.
pub fn fence_agent(name: &str) -> Option<&'static FenceAgent> {
    FENCE_AGENTS.iter().find(|agent| agent.name == name)
}

/// Returns a short description of the tool command that creates constraints with this id, or `None` for a user-defined
/// id.
///
/// ```
/// assert_eq!(cib_model::facts::left_by("cli-prefer-db"), Some("a move"));
/// assert_eq!(cib_model::facts::left_by("db-where"), None);
/// ```
pub fn left_by(id: &str) -> Option<&'static str> {
    let mut left = LEFT_BY_TOOLS.iter();
    left.find(|(prefix, _)| id.starts_with(prefix))
        .map(|(_, by)| *by)
}

/// Returns the constraint elements in which an attribute of a `<resource_set>` has an effect. Empty for an unknown
/// attribute.
///
/// ```
/// assert_eq!(cib_model::facts::set_attribute_used_in("kind"), ["rsc_order"]);
/// ```
pub fn set_attribute_used_in(name: &str) -> &'static [&'static str] {
    let mut attributes = SET_ATTRIBUTES.iter();
    let known = attributes.find(|(known, _)| *known == name);
    known.map_or(&[], |(_, used_in)| used_in)
}

/// Returns the alert meta-attributes that Pacemaker reads.
pub fn alert_options() -> &'static [&'static str] {
    ALERT_OPTIONS
}

/// Returns the path prefixes of directories that users other than root can write to.
pub fn writable_folders() -> &'static [&'static str] {
    WRITABLE_FOLDERS
}

/// Returns the fence device parameters that Pacemaker itself reads, such as `pcmk_host_list`.
pub fn fence_parameters() -> &'static [&'static str] {
    FENCE_PARAMETERS
}

/// Returns whether a name starts with `pcmk`, like Pacemaker's own fence device parameters. The name need not be valid.
pub fn looks_like_fence_parameter(name: &str) -> bool {
    let start = name.get(.."pcmk".len());
    start.is_some_and(|start| start.eq_ignore_ascii_case("pcmk"))
}

/// Returns the valid values of `pcmk_host_check`, which are case-insensitive.
pub fn host_checks() -> &'static [&'static str] {
    HOST_CHECKS
}

/// Returns whether a fence action leaves the node running. Ignores case, as the agents do.
pub fn leaves_node_running(action: &str) -> bool {
    LEAVE_RUNNING
        .iter()
        .any(|known| known.eq_ignore_ascii_case(action))
}

/// Returns whether a fence agent completes this action without contacting its device.
pub fn is_answered_by_agent(action: &str) -> bool {
    ANSWERED_BY_AGENT
        .iter()
        .any(|known| known.eq_ignore_ascii_case(action))
}

/// Returns the entry for a parameter if Pacemaker does not pass it to this fence agent.
pub fn ignored_fence_parameter(name: &str, agent: &str) -> Option<&'static IgnoredFenceParameter> {
    IGNORED_FENCE_PARAMETERS
        .iter()
        .find(|ignored| ignored.name == name && agent.starts_with(ignored.agents))
}

/// Returns whether the text of this libvirt domain element may be shown without redaction.
pub(crate) fn is_safe_domain_element(element: &str) -> bool {
    SHOWN_IN_DOMAINS.contains(&element)
}

/// Returns the deprecated or removed meta-attribute with this name.
///
/// ```
/// use cib_model::facts::{self, MetaOf};
///
/// let old = facts::old_meta(MetaOf::Resource, "master-max").unwrap();
/// assert_eq!(old.to, Some("promoted-max"));
/// assert!(facts::old_meta(MetaOf::Operation, "master-max").is_none());
/// ```
pub fn old_meta(of: MetaOf, name: &str) -> Option<&'static OldMeta> {
    OLD_META.iter().find(|old| old.of == of && old.name == name)
}

/// Returns the old and the new name of each renamed meta-attribute.
pub(crate) fn renamed_metas() -> impl Iterator<Item = (&'static str, &'static str)> {
    OLD_META.iter().filter_map(|old| Some((old.name, old.to?)))
}

/// Returns whether Pacemaker before 2.0 read this operation option from the operation's instance attributes.
pub fn was_operation_option(name: &str) -> bool {
    OPERATION_OPTIONS.contains(&name)
}

/// Returns whether this meta-attribute ran a resource in a container in Pacemaker 1.1.
pub fn was_isolation(name: &str) -> bool {
    ISOLATION.contains(&name)
}

/// Returns whether this meta-attribute is a predecessor of `migration-threshold`.
pub fn was_failure_stickiness(name: &str) -> bool {
    FAILURE_STICKINESS.contains(&name)
}

/// Returns whether this meta-attribute treats the value `default` as unset.
pub fn takes_default(name: &str) -> bool {
    TAKES_DEFAULT.contains(&name)
}

#[cfg(test)]
mod tests {
    use super::{FENCE_AGENTS, fence_agent};

    #[test]
    fn fence_agents_have_no_duplicates() {
        for (at, agent) in FENCE_AGENTS.iter().enumerate() {
            let earlier = &FENCE_AGENTS[..at];
            assert!(
                earlier.iter().all(|other| other.name != agent.name),
                "{}",
                agent.name
            );
        }
    }

    #[test]
    fn fence_agents_have_expected_flags() {
        let idrac = fence_agent("fence_idrac").unwrap();
        assert!(idrac.is_onboard());
        assert!(fence_agent("null").unwrap().testing);
        assert!(fence_agent("fence_kdump").unwrap().heuristic);
        assert!(fence_agent("fence_kdump").unwrap().confirms);
        assert!(!fence_agent("fence_heuristics_ping").unwrap().confirms);
    }
}
