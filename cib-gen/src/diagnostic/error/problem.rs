//! All kinds of errors, with their messages.

use cib_lint::hazards::Hazard;
use cib_model::cib::{FencingLevel, Mention};

use super::inventory::InventoryProblem;
use crate::agent::{Agent, Layout};
use crate::diagnostic::note::pending_action_message;
use crate::diagnostic::text::quoted_alternatives;

/// The cause of an [`Error`](super::Error).
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Problem {
    /// The specification is not valid TOML, or has an unknown key or a wrong type.
    #[error("{0}")]
    Toml(String),
    /// The libvirt domains cannot be turned into guests.
    #[error(transparent)]
    Inventory(InventoryProblem),
    /// The specification lists no guests.
    #[error("no guests are listed")]
    NoGuests,
    /// The configuration has no fence device from which to derive a specification.
    #[error("the configuration has no fence device for libvirt guests")]
    NoDevices,
    /// A specification cannot express an existing fence device.
    #[error("cannot convert fence device `{id}` to a specification: {reason}")]
    NotSaid {
        /// The id of the device.
        id: String,
        /// The reason why it cannot be expressed.
        reason: String,
    },
    /// A URI is invalid, or does not lead to a remote hypervisor.
    #[error("the URI `{uri}` {reason}")]
    Uri {
        /// The URI, with secrets redacted.
        uri: String,
        /// The reason why the URI is rejected.
        reason: String,
        /// The suggested fix.
        help: String,
    },
    /// A node or domain name cannot be passed to the fence agent.
    #[error("{what} `{name}` cannot be fenced: {reason}")]
    Name {
        /// The kind of name: "node" or "domain".
        what: &'static str,
        /// The rejected name.
        name: String,
        /// The reason why the name is rejected.
        reason: &'static str,
        /// The suggested fix.
        help: &'static str,
    },
    /// A node is listed twice.
    #[error("guest `{0}` is listed twice")]
    GuestTwice(String),
    /// Two nodes have the same domain on the same hypervisor.
    #[error("`{first}` and `{second}` both use domain `{domain}` on `{uri}`")]
    DomainTwice {
        /// The shared domain.
        domain: String,
        /// The URI of its hypervisor.
        uri: String,
        /// The first node.
        first: String,
        /// The second node.
        second: String,
    },
    /// A duration is invalid or out of range.
    #[error("`{key}` = `{value}` {reason}")]
    Time {
        /// The key in the specification.
        key: &'static str,
        /// The value as written.
        value: String,
        /// The reason why the value is rejected.
        reason: &'static str,
    },
    /// The value of `no-quorum-policy` is unknown.
    #[error("`{value}` is not a valid `no-quorum-policy`")]
    Policy {
        /// The value as written.
        value: String,
        /// The valid values.
        known: Vec<String>,
    },
    /// The target release does not support this `no-quorum-policy` yet.
    #[error("Pacemaker {version} does not support `{value}` for `no-quorum-policy`")]
    PolicyTooNew {
        /// The requested policy.
        value: String,
        /// The target Pacemaker release.
        version: String,
        /// The policies that this release supports.
        known: Vec<String>,
    },
    /// Two guests have a delay, but only one can survive a split.
    #[error(
        "`{first}` and `{second}` both have a delay, but only one guest can survive a network split"
    )]
    DelayTwice {
        /// The first guest.
        first: String,
        /// The second guest.
        second: String,
    },
    /// Both a fixed and a random delay are set.
    #[error(
        "both `delay` and `delay-max` are set: only one can decide which node survives a split"
    )]
    DelayAndRandom,
    /// The target release cannot delay only one target of a shared device.
    #[error(
        "Pacemaker {version} cannot delay fencing for `{node}` alone: `{device}` also fences other nodes"
    )]
    DelayOfShared {
        /// The target Pacemaker release.
        version: String,
        /// The guest that should survive a split.
        node: String,
        /// The id of the shared device.
        device: String,
    },
    /// The agent is unsuitable for fencing a hypervisor.
    #[error("agent `{name}` {reason}")]
    SecondLevelAgent {
        /// The agent's name.
        name: String,
        /// The reason why it is unsuitable.
        reason: &'static str,
        /// The suggested fix.
        help: String,
    },
    /// An agent parameter is not allowed, or has an invalid value.
    #[error("parameter `{name}` {reason}")]
    Parameter {
        /// The parameter's name.
        name: String,
        /// The reason why it is rejected.
        reason: &'static str,
        /// The suggested fix.
        help: String,
    },
    /// A connection parameter with which a device is certain to fail.
    #[error("`{parameter}` on `{device}` {reason}")]
    Connection {
        /// The id of the device.
        device: String,
        /// The parameter's name.
        parameter: Box<str>,
        /// The reason why the connection would fail.
        reason: String,
        /// The suggested fix.
        help: String,
    },
    /// Settings in the base would prevent fencing a guest.
    #[error("fencing `{node}` would fail: {reason}")]
    Unfenceable {
        /// The guest's node name.
        node: String,
        /// The reason why fencing would fail.
        reason: String,
        /// The suggested fix.
        help: String,
    },
    /// A required agent parameter is missing.
    #[error("`{agent}` requires {}", quoted_alternatives(names))]
    ParameterMissing {
        /// The agent's name.
        agent: String,
        /// Alternative parameter names, one of which is required.
        names: Vec<String>,
    },
    /// A plug name has characters that `pcmk_host_map` does not allow.
    #[error("`pcmk_host_map` cannot contain the plug `{0}`")]
    Plug(String),
    /// One machine has two different second levels, or two machines share one.
    #[error("`{first}` and `{second}` {}", if first.eq_ignore_ascii_case(second) { "are the same machine but have different `second-level` devices" } else { "have the same `second-level` device: the wrong machine would be fenced" })]
    SecondLevels {
        /// The first hypervisor.
        first: String,
        /// The second hypervisor.
        second: String,
    },
    /// `fence_virsh` has neither a key nor a password for its hypervisor.
    #[error("`fence_virsh` cannot log in to `{host}`: neither a key nor a password is set")]
    NoLogin {
        /// The hypervisor's host.
        host: String,
    },
    /// A hypervisor with one shared device is listed twice.
    #[error("hypervisor `{0}` is listed twice, but all its guests share one fence device")]
    HypervisorTwice(String),
    /// Requests for two hypervisors would reach the same `fence_virtd`.
    #[error("`{}` sends the same request to `{first}` and `{second}`: the first to answer may not know the guest", agent.name())]
    SameDaemon {
        /// The first hypervisor.
        first: String,
        /// The second hypervisor.
        second: String,
        /// The agent that both use.
        agent: Agent,
    },
    /// All nodes run on one hypervisor, so none would survive to fence it.
    #[error("every node runs on `{host}`, so no node would be left to fence it")]
    NobodyOutside {
        /// The hypervisor's host.
        host: String,
    },
    /// The `[sbd]` table has missing or conflicting keys.
    #[error("`sbd` {0}")]
    Sbd(&'static str),
    /// A disk path cannot be passed to SBD.
    #[error("SBD cannot use the path `{0}` as a disk")]
    Disk(String),
    /// SBD is requested for a container, which has no watchdog of its own.
    #[error("`{0}` is a container and has no watchdog: SBD cannot stop it")]
    SbdInContainer(String),
    /// A guest has both SBD and a second-level device.
    #[error("`{0}` cannot use both SBD and its hypervisor's `second-level`")]
    SbdBesideSecondLevel(String),
    /// According to `have-watchdog` in the base, SBD is not running.
    #[error(
        "SBD is not running in this cluster (`have-watchdog`): Pacemaker would stop on every node"
    )]
    NoWatchdog,
    /// The target release does not support a cluster option.
    #[error("Pacemaker {version} does not support `{name}`")]
    NoSuchOption {
        /// The option's name.
        name: &'static str,
        /// The target Pacemaker release.
        version: String,
    },
    /// `fencing-timeout` is shorter than fencing can take.
    #[error("`fencing-timeout` = `{value}` is too short: {what} can take {needed}")]
    FencingTimeout {
        /// The value as written.
        value: String,
        /// The minimum timeout.
        needed: String,
        /// The steps that need this time, such as "the watchdog".
        what: &'static str,
    },
    /// New levels for a node would override levels that match by pattern or attribute. They cannot be copied, because
    /// it is unknown which ones the fencer uses.
    #[error(
        "fencing level `{level}` may apply to `{node}`: new levels for this node would replace it"
    )]
    LevelForMany {
        /// The id of the existing level.
        level: String,
        /// The guest's node name.
        node: String,
    },
    /// A node has no free fencing level index.
    #[error(
        "`{node}` has no free fencing level: Pacemaker reads only levels 1 to {}",
        FencingLevel::HIGHEST_INDEX
    )]
    NoLevelLeft {
        /// The guest's node name.
        node: String,
    },
    /// A guest has its own monitor settings, but shares its device with other guests.
    #[error("`{key}` would have no effect for `{node}`: its fence device also fences other guests")]
    MonitorOfGuest {
        /// The guest's node name.
        node: String,
        /// The key in the specification.
        key: &'static str,
    },
    /// The XML is not well-formed.
    #[error("{0}")]
    Xml(String),
    /// The wrong kind of file was given.
    #[error("{message}")]
    OtherFile {
        /// A message that names the file's real type.
        message: String,
        /// Advice on which flag takes such a file, or how to get the right one.
        help: &'static str,
    },
    /// The base is not a complete CIB. Contains its root tag.
    #[error("the base is not a complete CIB: it starts with `{0}` instead of `cib`")]
    NotWhole(String),
    /// The base has a default XML namespace, which Pacemaker does not support.
    #[error("the base has a default namespace: Pacemaker would not recognize any of its elements")]
    Namespace,
    /// A section of the base is repeated or misplaced.
    #[error("`{0}` is repeated or misplaced in the base")]
    SectionTwice(String),
    /// The base comes from a report in which secrets are replaced by asterisks.
    #[error("the base has asterisks instead of a secret: the cluster would lose the secret")]
    Masked,
    /// The target release would reject the base's schema or feature set.
    #[error("{}", unread_message(name, value, release))]
    Unread {
        /// The attribute: `validate-with` or `crm_feature_set`.
        name: &'static str,
        /// The attribute's value, or empty if it is missing.
        value: String,
        /// The target Pacemaker release.
        release: String,
        /// The suggested fix.
        help: String,
    },
    /// The base violates its schema, so the cluster would reject the result.
    #[error(
        "the base does not match its schema `{schema}`{}",
        element_suffix(element, id)
    )]
    Invalid {
        /// The schema's name.
        schema: &'static str,
        /// The tag of the invalid element.
        element: String,
        /// The element's id, or empty if it has none.
        id: String,
        /// The number of further violations.
        others: usize,
    },
    /// The base has text between elements. `cibadmin` 2.1.5 crashes on text between sections.
    #[error("the base has text between its elements")]
    Text,
    /// A version attribute of the base is not a number, or could overflow.
    #[error("`{name}` = `{value}` {reason}")]
    Version {
        /// The attribute's name.
        name: &'static str,
        /// The attribute's value.
        value: String,
        /// The reason why the value is rejected.
        reason: &'static str,
    },
    /// A guest is not a node in the base.
    #[error("`{name}` is not a node in the base")]
    NoSuchNode {
        /// The guest's node name.
        name: String,
        /// The nodes of the base.
        known: Vec<String>,
    },
    /// The file is not a `corosync.conf`.
    #[error("this is not a corosync.conf")]
    NotCorosync,
    /// corosync itself would reject the `corosync.conf`.
    #[error("corosync rejects this corosync.conf: {0}")]
    Corosync(String),
    /// A guest is not in the node list of `corosync.conf`.
    #[error("`{name}` is not a node in corosync.conf")]
    NotInNodelist {
        /// The guest's node name.
        name: String,
        /// The nodes in `corosync.conf`.
        known: Vec<String>,
    },
    /// A hypervisor has the name of a cluster node.
    #[error("`{guest}` has cluster node `{node}` as its hypervisor: both would fail together")]
    HypervisorIsNode {
        /// The guest that runs on this hypervisor.
        guest: String,
        /// The node with the hypervisor's name.
        node: String,
    },
    /// The node is a Pacemaker guest node, which runs inside a cluster resource.
    #[error("`{0}` is a guest node: Pacemaker fences it by stopping the resource that it runs in")]
    GuestNode(String),
    /// A device that cib-gen did not create already fences the guest.
    #[error("`{id}` already fences `{node}`, but {reason}")]
    Foreign {
        /// The id of the device.
        id: String,
        /// The guest's node name.
        node: String,
        /// The reason why cib-gen does not manage the device.
        reason: &'static str,
        /// The settings that `--adopt` would change, or empty if the device cannot be adopted.
        adoptable: Box<[String]>,
    },
    /// A device that cib-gen did not create already fences the guest, with the other layout.
    #[error("`{id}` already fences `{node}` through the same hypervisor, {}", describe_layout(*layout))]
    OtherLayout {
        /// The id of the device.
        id: String,
        /// The guest's node name.
        node: String,
        /// The layout of the existing device.
        layout: Layout,
    },
    /// A device cannot be pruned, because another element refers to it.
    #[error("cannot remove `{device}`: {} `{}` still refers to `{}`", by.tag, by.owner, by.id)]
    StillNamed {
        /// The id of the device.
        device: String,
        /// The reference to the device, or to an element inside it.
        by: Box<Mention>,
    },
    /// No node is allowed to run a fence device, except possibly its target.
    #[error("no node can run fence device `{device}`{}", ban_reason(constraint.as_deref()))]
    NobodyMayRun {
        /// The id of the device.
        device: String,
        /// The node that it fences.
        node: String,
        /// The id of the constraint that bans the device, or `None` if `symmetric-cluster` is the cause.
        constraint: Option<String>,
    },
    /// The cluster option set with the highest precedence has a rule. Contains the set's id.
    #[error("a rule controls the cluster options in `{0}`, which take precedence over all others")]
    ConditionalOptions(String),
    /// Other settings in the base would override a device's new parameters.
    #[error("the new parameters for `{0}` would be overridden by existing ones")]
    Overridden(String),
    /// The output format cannot express a change.
    #[error("the `{format}` format cannot express {what}")]
    NoWords {
        /// The format's name.
        format: &'static str,
        /// A description of the change.
        what: String,
    },
    /// Another value in the base would override a new cluster option.
    #[error("the new value for cluster option `{name}` would be overridden by an existing one")]
    OptionOverridden {
        /// The option's name.
        name: &'static str,
        /// The value that would be written.
        value: String,
    },
    /// A migrating guest could count as fenced while it runs.
    #[error("migrating guest `{node}` cannot be fenced safely: {reason}")]
    #[non_exhaustive]
    Migration {
        /// The guest's node name.
        node: String,
        /// The reason why fencing would not be safe.
        reason: String,
        /// The suggested fix.
        help: &'static str,
    },
    /// The distribution lacks `external/libvirt`, and the specification does not suit `fence_virsh`.
    #[error("{distribution} does not ship `external/libvirt`, and {reason}")]
    #[non_exhaustive]
    NoDefaultAgent {
        /// The name of the distribution.
        distribution: &'static str,
        /// The reason why `fence_virsh` cannot be used.
        reason: String,
        /// The suggested fix.
        help: String,
    },
    /// A device in the result could report success without stopping a guest.
    #[error("`{node}` could count as fenced while it is still running: {reason}")]
    #[non_exhaustive]
    WrongMachine {
        /// The guest's node name.
        node: String,
        /// The device, and the machine that it switches.
        reason: String,
        /// The suggested fix.
        help: String,
    },
    /// The specification keeps the password of a device that has none, or does not exist.
    #[error("`{device}` has no password to keep: the specification has only asterisks")]
    #[non_exhaustive]
    NoPasswordToKeep {
        /// The id of the fence device.
        device: String,
    },
    /// The specification names no domain for a guest, and the cluster has another one than the default.
    #[error(
        "no domain is given for `{node}`, but `{device}` currently fences it as domain `{domain}`"
    )]
    #[non_exhaustive]
    DomainMissing {
        /// The guest's node name, which is the default for its domain.
        node: String,
        /// The domain in the existing device.
        domain: String,
        /// The id of that device.
        device: String,
    },
    /// cib-lint finds an error in a planned device.
    #[error("the result would have an error: {message}")]
    #[non_exhaustive]
    LintError {
        /// The id of the rule.
        rule: &'static str,
        /// The description of the error.
        message: String,
        /// The suggested fix.
        help: Option<String>,
    },
    /// Applying the result would harm the cluster in these ways, the worst first.
    #[error("the result would harm the cluster: {}", join_hazards(.0))]
    Harmful(Vec<Hazard>),
    /// The configuration would be replaced while an action on a service is in progress.
    #[error("{}", pending_action_message(action, resource))]
    #[non_exhaustive]
    ActionPending {
        /// The name of the action, such as `migrate_to`.
        action: String,
        /// The id of the resource.
        resource: String,
    },
    /// A node has left `corosync.conf` and the specification, but still runs the cluster. Contains its name.
    #[error(
        "`{0}` is still online, but is not in corosync.conf: Pacemaker resets it when corosync loads the file"
    )]
    StillOnline(String),
    /// The result cannot be written in the encoding of the base.
    #[error("cannot write the result in the same encoding as {name}: {reason}")]
    #[non_exhaustive]
    Encoding {
        /// The name of the base.
        name: String,
        /// The reason, as a sentence.
        reason: String,
    },
    /// The base has a character that cannot be converted to UTF-8 as Pacemaker would.
    #[error(
        "Pacemaker reads this character as another one: converting the base to UTF-8 could change a value"
    )]
    AmbiguousCharacter,
    /// A guest has the name of its domain first, and that of its node second.
    #[error("node and domain are reversed: the node is `{node}`, not `{domain}`")]
    #[non_exhaustive]
    ReversedGuest {
        /// The node, which was given as the domain.
        node: String,
        /// The domain, which was given as the node.
        domain: String,
    },
    /// A merge would ban a device from its listed node, although its id, domain or ban points to another one.
    #[error("the wrong machine may be powered off: {reason}")]
    #[non_exhaustive]
    DoubtfulTarget {
        /// The id of the fence device.
        device: String,
        /// The listed node and domain, and the evidence against them.
        reason: String,
        /// The fix for each of the two readings.
        help: String,
    },
}

fn join_hazards(hazards: &[Hazard]) -> String {
    let messages: Vec<_> = hazards
        .iter()
        .map(|hazard| hazard.message.as_str())
        .collect();
    messages.join("; ")
}

fn describe_layout(layout: Layout) -> &'static str {
    match layout {
        Layout::Hypervisor => "but as one device for all its guests",
        Layout::Guest => "but with one device per guest",
    }
}

fn unread_message(name: &str, value: &str, release: &str) -> String {
    match value {
        "" => format!("Pacemaker {release} rejects a configuration without `{name}`"),
        value => format!("Pacemaker {release} rejects a configuration with `{name}` = `{value}`"),
    }
}

fn element_suffix(element: &str, id: &str) -> String {
    match (element, id) {
        ("", _) => String::new(),
        (element, "") => format!(", in `{element}`"),
        (element, id) => format!(", in `{element}` element `{id}`"),
    }
}

fn ban_reason(constraint: Option<&str>) -> String {
    match constraint {
        Some(id) => format!(" except its own target: `{id}` forbids it"),
        None => ": `symmetric-cluster` is false, and no location constraint allows it".to_owned(),
    }
}
