//! All that can be wrong, in words.

use cib_model::cib::{FencingLevel, Mention};

use super::inventory::InventoryProblem;
use crate::agent::{Agent, Layout};
use crate::diagnostic::text::either;

/// What is wrong.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Problem {
    /// The specification is no TOML, or has a key or a type that it should not have.
    #[error("{0}")]
    Toml(String),
    /// The domains that were found are no guests.
    #[error(transparent)]
    Inventory(InventoryProblem),
    /// There is nobody to fence.
    #[error("no guest is named")]
    NoGuests,
    /// Nothing that a specification could name.
    #[error("the configuration has no fence device for libvirt guests")]
    NoDevices,
    /// A device that no specification could ask for.
    #[error("a specification cannot express the fence device `{id}`: {reason}")]
    NotSaid {
        /// The device.
        id: String,
        /// Why not.
        reason: String,
    },
    /// A URI that does not lead to a hypervisor on another machine.
    #[error("the URI `{uri}` {reason}")]
    Uri {
        /// The URI, without what must not be shown.
        uri: String,
        /// What is wrong with it.
        reason: String,
        /// What to do.
        help: String,
    },
    /// A node or a domain that the agent could not be told of.
    #[error("the {what} `{name}` cannot be fenced: {reason}")]
    Name {
        /// "node" or "domain".
        what: &'static str,
        /// The name.
        name: String,
        /// Why not.
        reason: &'static str,
        /// What to do.
        help: &'static str,
    },
    /// The same node twice.
    #[error("the guest `{0}` is named twice")]
    GuestTwice(String),
    /// Two nodes that would be one machine.
    #[error("the nodes `{first}` and `{second}` have the same domain: `{domain}` on `{uri}`")]
    DomainTwice {
        /// The domain.
        domain: String,
        /// Its hypervisor.
        uri: String,
        /// One node.
        first: String,
        /// The other.
        second: String,
    },
    /// A length of time that makes no sense.
    #[error("`{key}` = `{value}` {reason}")]
    Time {
        /// The key.
        key: &'static str,
        /// What was written.
        value: String,
        /// What is wrong with it.
        reason: &'static str,
    },
    /// A word that is no policy.
    #[error("Pacemaker does not support the `no-quorum-policy` `{value}`")]
    Policy {
        /// What was written.
        value: String,
        /// Those that there are.
        known: Vec<String>,
    },
    /// A policy that the release does not know yet.
    #[error("Pacemaker {version} does not support the `no-quorum-policy` `{value}`")]
    PolicyTooNew {
        /// The policy.
        value: String,
        /// The release.
        version: String,
        /// Those that it knows.
        known: Vec<String>,
    },
    /// Two guests that are to survive a split.
    #[error(
        "the guests `{first}` and `{second}` both have a delay: only one guest can survive a split"
    )]
    DelayTwice {
        /// One guest.
        first: String,
        /// The other.
        second: String,
    },
    /// A guest that is to survive, and chance that is to decide.
    #[error(
        "both `delay` and `delay-max` are set: only one can decide which node survives a split"
    )]
    DelayAndRandom,
    /// A device of several nodes cannot wait for one of them only.
    #[error(
        "Pacemaker {version} cannot delay the fencing of `{node}` alone: `{device}` also fences other nodes"
    )]
    DelayOfShared {
        /// The release.
        version: String,
        /// The guest that is to survive.
        node: String,
        /// The device.
        device: String,
    },
    /// An agent that is no good for a second level.
    #[error("the agent `{name}` {reason}")]
    SecondLevelAgent {
        /// The agent.
        name: String,
        /// Why not.
        reason: &'static str,
        /// What to do.
        help: String,
    },
    /// A parameter that the specification must not have, or not so.
    #[error("the parameter `{name}` {reason}")]
    Parameter {
        /// Its name.
        name: String,
        /// What is wrong with it.
        reason: &'static str,
        /// What to do.
        help: String,
    },
    /// A connection parameter with which a device is certain to fail.
    #[error("the `{parameter}` of the fence device `{device}` {reason}")]
    Connection {
        /// The device.
        device: String,
        /// The parameter.
        parameter: Box<str>,
        /// What is wrong with it.
        reason: String,
        /// What to do.
        help: String,
    },
    /// A guest that could not be fenced in the result, because of what the base has.
    #[error("the node `{node}` could not be fenced: {reason}")]
    Unfenceable {
        /// The guest.
        node: String,
        /// What prevents it.
        reason: String,
        /// What to do.
        help: String,
    },
    /// A parameter without which the agent cannot work.
    #[error("the fence agent `{agent}` requires {}", either(names))]
    ParameterMissing {
        /// The agent.
        agent: String,
        /// One of these has to be there.
        names: Vec<String>,
    },
    /// A plug that `pcmk_host_map` cannot carry.
    #[error("`pcmk_host_map` cannot contain the plug `{0}`")]
    Plug(String),
    /// One machine with two second levels, or two machines with one.
    #[error("the second levels of `{first}` and `{second}` {}", if first.eq_ignore_ascii_case(second) { "differ: both names are the same machine" } else { "are the same: the wrong machine would be fenced" })]
    SecondLevels {
        /// One hypervisor.
        first: String,
        /// The other.
        second: String,
    },
    /// A device that could not log in to its hypervisor.
    #[error("`fence_virsh` cannot log in to `{host}`: neither a key nor a password is set")]
    NoLogin {
        /// The hypervisor.
        host: String,
    },
    /// Two devices that would be one.
    #[error("the hypervisor `{0}` is repeated: one fence device fences all its guests")]
    HypervisorTwice(String),
    /// Two hypervisors that answer for each other.
    #[error("`{}` sends the same request to `{first}` and `{second}`: the first to answer may not know the guest", agent.name())]
    SameDaemon {
        /// One hypervisor.
        first: String,
        /// The other.
        second: String,
        /// The agent of both.
        agent: Agent,
    },
    /// Nobody outlives the fencing of the hypervisor.
    #[error("every node is a guest of `{host}`: no node remains to fence it")]
    NobodyOutside {
        /// The hypervisor.
        host: String,
    },
    /// A table of SBD that says too little or too much.
    #[error("`sbd` {0}")]
    Sbd(&'static str),
    /// A disk that SBD cannot be told of.
    #[error("SBD cannot use the path `{0}` as a disk")]
    Disk(String),
    /// A guest without a watchdog of its own.
    #[error("`{0}` is a container and has no watchdog: SBD cannot stop it")]
    SbdInContainer(String),
    /// Two ways for one level.
    #[error("`{0}` has both SBD and the second level of its hypervisor")]
    SbdBesideSecondLevel(String),
    /// The base says that SBD does not run.
    #[error(
        "SBD is not running in this cluster (`have-watchdog`): Pacemaker would stop on every node"
    )]
    NoWatchdog,
    /// An option that the release does not have.
    #[error("Pacemaker {version} does not support `{name}`")]
    NoSuchOption {
        /// The option.
        name: &'static str,
        /// The release.
        version: String,
    },
    /// A time that is too short for what it has to hold.
    #[error("`fencing-timeout` = `{value}` is too short: {what} can take {needed}")]
    FencingTimeout {
        /// What was written.
        value: String,
        /// What is needed.
        needed: String,
        /// What needs it.
        what: &'static str,
    },
    /// Levels that would be put out of force.
    #[error(
        "the fencing level `{level}` also applies to `{node}`: new levels for this node would replace it"
    )]
    LevelForMany {
        /// The level.
        level: String,
        /// The guest.
        node: String,
    },
    /// More levels than the fencer reads.
    #[error(
        "`{node}` has no free fencing level: Pacemaker reads only levels 1 to {}",
        FencingLevel::HIGHEST_INDEX
    )]
    NoLevelLeft {
        /// The guest.
        node: String,
    },
    /// A guest with a monitor that no device has.
    #[error("`{key}` of `{node}` would have no effect: its fence device also fences other guests")]
    MonitorOfGuest {
        /// The guest.
        node: String,
        /// The key.
        key: &'static str,
    },
    /// The base is not well-formed.
    #[error("{0}")]
    Xml(String),
    /// A file of another kind was named.
    #[error("{message}")]
    OtherFile {
        /// What it is.
        message: String,
        /// Where such a file belongs, or how to get the right one.
        help: &'static str,
    },
    /// The base is one section, or something else.
    #[error("the base starts with `{0}`: it is not a complete `cib`")]
    NotWhole(String),
    /// The base's elements have a namespace, and Pacemaker's have none.
    #[error("the base has a default namespace: Pacemaker would not recognize any of its elements")]
    Namespace,
    /// A section that stands twice, or in the wrong place.
    #[error("`{0}` is repeated or misplaced in the base")]
    SectionTwice(String),
    /// The base is a report, in which stars stand for secrets.
    #[error("the base has asterisks instead of a secret: the cluster would lose the secret")]
    Masked,
    /// The release that will read the result does not read such a document.
    #[error("{}", unread(name, value, release))]
    Unread {
        /// The attribute of the base that says what it is written for.
        name: &'static str,
        /// Its value; empty where it is missing.
        value: String,
        /// The release.
        release: String,
        /// What to do.
        help: String,
    },
    /// Something in the base that its schema does not allow, so that the cluster would refuse the result.
    #[error("the base does not match its schema `{schema}`{}", within(element, id))]
    Invalid {
        /// The schema.
        schema: &'static str,
        /// The element that is wrong.
        element: String,
        /// Its id; empty where it has none.
        id: String,
        /// How many other places are wrong.
        others: usize,
    },
    /// Text beside elements, on which `cibadmin` 2.1.5 crashes where it stands between sections.
    #[error("the base has text between its elements")]
    Text,
    /// A number of the base's version that `cibadmin` would read otherwise than meant.
    #[error("`{name}` = `{value}` {reason}")]
    Version {
        /// The attribute.
        name: &'static str,
        /// Its value.
        value: String,
        /// What is wrong with it.
        reason: &'static str,
    },
    /// A name that the base does not know.
    #[error("`{name}` is not a node in the base")]
    NoSuchNode {
        /// The name.
        name: String,
        /// The nodes of the base.
        known: Vec<String>,
    },
    /// A text that is something else than a corosync.conf.
    #[error("this is not a corosync.conf")]
    NotCorosync,
    /// A corosync.conf that corosync itself would refuse.
    #[error("corosync rejects this corosync.conf: {0}")]
    Corosync(String),
    /// A name that corosync.conf does not know.
    #[error("`{name}` is not a node in the corosync.conf")]
    NotInNodelist {
        /// The name.
        name: String,
        /// The nodes of its list.
        known: Vec<String>,
    },
    /// A hypervisor that has a node's name.
    #[error("the hypervisor of `{guest}` is the cluster node `{node}`: both would fail together")]
    HypervisorIsNode {
        /// The guest.
        guest: String,
        /// The node.
        node: String,
    },
    /// A node that lives in a resource of the cluster.
    #[error("`{0}` is a guest node: Pacemaker fences it by stopping the resource that it runs in")]
    GuestNode(String),
    /// Somebody else's device does what ours would.
    #[error("the fence device `{id}` already fences `{node}`, and {reason}")]
    Foreign {
        /// The device.
        id: String,
        /// The guest.
        node: String,
        /// Why it is not cib-gen's.
        reason: &'static str,
        /// What `--adopt` would set in it; nothing where it would not change it.
        adoptable: Box<[String]>,
    },
    /// Somebody else's devices do the same in the other layout.
    #[error("the fence device `{id}` already fences `{node}` through the same hypervisor, {}", with_others(*layout))]
    OtherLayout {
        /// The device.
        id: String,
        /// The guest.
        node: String,
        /// The layout that they have.
        layout: Layout,
    },
    /// A device is to go, and something refers to it.
    #[error("cannot remove `{device}`: the {} `{}` refers to `{}`", by.tag, by.owner, by.id)]
    StillNamed {
        /// The device.
        device: String,
        /// What names it, or something in it.
        by: Box<Mention>,
    },
    /// A device that would fence nobody.
    #[error("no node can run the fence device `{device}`{}", forbidden(constraint.as_deref()))]
    NobodyMayRun {
        /// The device.
        device: String,
        /// The node that it fences.
        node: String,
        /// What forbids it, if not `symmetric-cluster`.
        constraint: Option<String>,
    },
    /// A rule decides whether nodes are fenced, in the set that wins.
    #[error("a rule controls the cluster options in `{0}`, which take precedence over all others")]
    ConditionalOptions(String),
    /// The base overrides what was written to a device.
    #[error("other parameters would override the new ones of the fence device `{0}`")]
    Overridden(String),
    /// A format that cannot say what changes.
    #[error("the format `{format}` cannot express {what}")]
    NoWords {
        /// Its name.
        format: &'static str,
        /// What it cannot say.
        what: String,
    },
    /// The base overrides what was written to the options.
    #[error("another value would override the new value of the cluster option `{name}`")]
    OptionOverridden {
        /// Its name.
        name: &'static str,
        /// The value that would be written.
        value: String,
    },
}

fn with_others(layout: Layout) -> &'static str {
    match layout {
        Layout::Hypervisor => "together with its other guests",
        Layout::Guest => "and each guest has its own device",
    }
}

fn unread(name: &str, value: &str, release: &str) -> String {
    match value {
        "" => format!("Pacemaker {release} rejects a configuration without `{name}`"),
        value => format!("Pacemaker {release} rejects a configuration with `{name}` = `{value}`"),
    }
}

fn within(element: &str, id: &str) -> String {
    match (element, id) {
        ("", _) => String::new(),
        (element, "") => format!(", in `{element}`"),
        (element, id) => format!(", in the `{element}` `{id}`"),
    }
}

fn forbidden(constraint: Option<&str>) -> String {
    match constraint {
        Some(id) => format!(" except its own target: `{id}` forbids it"),
        None => ": `symmetric-cluster` is false, and no location constraint allows it".to_owned(),
    }
}
