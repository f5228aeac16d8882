//! Notes and warnings about a successful result.

use std::fmt;

use cib_lint::hazards::Hazard;
use cib_model::secrets::Secrets;
use cib_rules::internal::{distribution_advice, ids};

use crate::diagnostic::text::{
    abbreviated_list, escape_unprintable, quoted_alternatives, quoted_list,
};

/// A note or a warning about the result.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Note {
    /// The connection to the hypervisor is not encrypted.
    NotEncrypted {
        /// The hypervisor's URI.
        uri: String,
    },
    /// libvirt uses TLS, because the URI names no transport.
    ImplicitTls {
        /// The hypervisor's URI.
        uri: String,
    },
    /// libvirt reads the login for the host from a file on the node.
    LoginInAuthConf {
        /// The host name of the hypervisor.
        host: String,
        /// The name of the service in this file.
        service: &'static str,
    },
    /// `fence_virtd` cannot run on the hypervisor.
    DaemonElsewhere {
        /// The host name of the hypervisor.
        host: String,
        /// The URI that the daemon needs.
        uri: String,
    },
    /// The password for the host is sent without encryption.
    PasswordInClear {
        /// The hypervisor's URI.
        uri: String,
    },
    /// The agent ignores a parameter of the URI.
    UriParameterLost {
        /// The name of the fence agent.
        agent: &'static str,
        /// The name of the parameter.
        name: String,
    },
    /// cib-gen does not know a parameter of the agent.
    ParameterUnknown {
        /// The name of the fence agent.
        agent: String,
        /// The name of the parameter.
        name: String,
    },
    /// `virsh` on the hypervisor needs a default driver.
    DriverNotTold {
        /// The host name of the hypervisor.
        host: String,
        /// The default URI that `virsh` needs on the hypervisor.
        uri: String,
    },
    /// A node reaches only its own hypervisor, and there are several.
    OwnHostOnly {
        /// The host name of the hypervisor.
        host: String,
        /// The parameter that causes this.
        name: &'static str,
    },
    /// A guest is no longer in the specification, but remains a target of a shared device.
    TargetStays {
        /// The name of the node.
        node: String,
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// Older releases of libvirt reject the path.
    LatePath {
        /// The URI.
        uri: String,
        /// The path that works with all releases.
        right: &'static str,
    },
    /// Domains of a hypervisor that are not cluster nodes.
    DomainsLeftOut {
        /// The domain names.
        domains: Vec<String>,
    },
    /// Transient domains, which cannot be started again after a stop.
    TransientLeftOut {
        /// The domain names.
        domains: Vec<String>,
    },
    /// A hypervisor that may be a cluster node.
    HypervisorMayBeNode {
        /// The hypervisor's host.
        host: String,
        /// The name of the node.
        node: String,
    },
    /// Fencing was disabled and is now enabled.
    FencingWasOff {
        /// The name of the cluster option.
        name: String,
        /// The option's previous value.
        value: String,
        /// The id of the option set.
        set: String,
    },
    /// A rule controlled whether fencing is enabled. It is now always enabled.
    FencingWasConditional {
        /// The name of the cluster option.
        name: String,
        /// The id of the option set.
        set: String,
    },
    /// Nodes of the base that no device can fence.
    Uncovered {
        /// The node names.
        nodes: Vec<String>,
    },
    /// A member that is fenced as soon as fencing is enabled.
    FencedAtOnce {
        /// The name of the cluster node.
        node: String,
    },
    /// Another device can also fence the guest.
    AlsoFencedBy {
        /// The node name of the guest.
        node: String,
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// A fence device that cib-gen did not create is used unchanged.
    Recognised {
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// An existing fence device was adopted and got its missing settings.
    Adopted {
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// A device or level that cib-gen created is no longer needed, but was not pruned.
    LeftBehind {
        /// The id of the device or level.
        id: String,
    },
    /// A device or level that was no longer needed was removed.
    Pruned {
        /// The id of the device or level.
        id: String,
    },
    /// The cluster still relies on watchdogs, which the specification no longer has.
    WatchdogsStay {
        /// The option's name, as spelled in the base.
        name: String,
    },
    /// The specification omits a device that it cannot express. Contains the reason.
    NotSaid(String),
    /// A secret that the specification does not contain.
    SecretNotSaid {
        /// The id of the fence device that the note is about.
        device: String,
        /// The name of the parameter.
        parameter: String,
    },
    /// The specification differs from the configuration that it was made from.
    WouldChange {
        /// The number of edits that a merge would make.
        places: usize,
    },
    /// The specification cannot be merged into the configuration that it was made from.
    WouldBeRefused {
        /// The error message of the merge.
        reason: String,
        /// The suggested fix, if any.
        help: Option<String>,
    },
    /// The cluster has one node, and the ban leaves no node for its device.
    OnlyNode {
        /// The name of the node.
        node: String,
    },
    /// No delay is set, because a device that cib-gen did not create has one.
    DelayElsewhere {
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// The specification has a delay for a guest, but the cluster does not have two nodes.
    DelayLeftOut {
        /// The node name of the guest.
        node: String,
    },
    /// A constraint prefers a node from which the device is now banned.
    BanOverrules {
        /// The id of the location constraint.
        constraint: String,
        /// The id of the fence device that the note is about.
        device: String,
        /// The name of the node.
        node: String,
    },
    /// A device no longer waits before it fences.
    DelayRemoved {
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// `ssh_options` of a device gets a prompt that all versions of its agent recognize.
    PromptChanged {
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// The user gave another device of cib-gen a random delay.
    DelayNotCertain {
        /// The id of the device with the random delay.
        device: String,
    },
    /// The cluster runs DLM, and now freezes without quorum.
    FrozenForDlm {
        /// The id of the DLM resource.
        resource: String,
    },
    /// Hosts with so many members that the others have no quorum without them.
    NoMajorityWithout {
        /// The host names of the hypervisors.
        hosts: Vec<String>,
        /// The number of cluster members.
        members: usize,
    },
    /// A device of several nodes has a random delay, because the release cannot delay only one target.
    LeftToChance {
        /// The id of the fence device that the note is about.
        device: String,
    },
    /// The specification has a random delay, but the cluster does not have two nodes.
    RandomDelayLeftOut,
    /// `priority-fencing-delay` is set, but no resource has a priority.
    NoPriorities,
    /// A secret parameter, which is readable in the configuration.
    Secret {
        /// The name of the fence agent.
        agent: String,
        /// The host name of the hypervisor.
        host: String,
        /// The name of the parameter.
        parameter: String,
    },
    /// A fencing level of a guest that cib-gen did not create.
    LevelOfOthers {
        /// The node name of the guest.
        node: String,
        /// The id of the fencing level.
        level: String,
    },
    /// A guest gets its own copy of a fencing level that matches it by pattern or attribute.
    #[non_exhaustive]
    LevelCopied {
        /// The node name of the guest.
        node: String,
        /// The id of the original level.
        level: String,
    },
    /// Pacemaker will not start some fence devices.
    #[non_exhaustive]
    StaysStopped {
        /// The ids of the fence devices.
        devices: Vec<String>,
        /// The setting or the nodes that prevent the start.
        reason: String,
    },
    /// A node has fencing levels, and none contains the planned device.
    NeverTried {
        /// The id of the fence device that the note is about.
        device: String,
        /// The name of the node.
        node: String,
    },
    /// A guest gets fencing levels, and none contains a device that cib-gen did not create.
    NoLongerTried {
        /// The id of the fence device that the note is about.
        device: String,
        /// The node name of the guest.
        node: String,
    },
    /// SBD must run in every guest, with its disks.
    SbdHasToRun,
    /// SBD must run before the configuration is loaded.
    SbdRunsFirst,
    /// Two nodes rely on their watchdogs, but nothing decides which one stops.
    WatchdogsOfTwo,
    /// No delay is necessary, because the quorum device decides which partition can fence.
    QuorumDeviceDecides,
    /// A release that is too old to read the delay of a device.
    DelayNotRead {
        /// The target Pacemaker release.
        version: String,
    },
    /// `priority-fencing-delay` is less than twice the device's delay, so it may have no effect.
    DelayBesidePriority,
    /// The base names no schema.
    NoSchema,
    /// The base names a schema that cib-gen does not know yet.
    NewSchema {
        /// The schema's name.
        schema: String,
    },
    /// The output format has no version check, so it overwrites concurrent changes.
    Unguarded,
    /// The base already matches the specification.
    NothingToChange,
    /// The devices use `fence_virsh`, because the distribution has no cluster-glue.
    #[non_exhaustive]
    DefaultAgent {
        /// The name of the distribution.
        distribution: &'static str,
    },
    /// A device that the specification no longer has loses some of its targets.
    #[non_exhaustive]
    TargetsRemoved {
        /// The id of the fence device.
        device: String,
        /// The node names.
        nodes: Vec<String>,
    },
    /// Values of an existing device are replaced or removed.
    #[non_exhaustive]
    Overwritten {
        /// The id of the fence device.
        device: String,
        /// A description of each change, without secrets.
        changes: Vec<String>,
    },
    /// A guest has moved, and a device that cib-gen did not create may still switch its old hypervisor.
    #[non_exhaustive]
    MayFenceOldHost {
        /// The id of the fence device.
        device: String,
        /// The node name of the guest.
        node: String,
        /// The old hypervisor.
        host: String,
    },
    /// Fencing does not start these migrating guests again.
    #[non_exhaustive]
    StaysOff {
        /// The node names.
        nodes: Vec<String>,
    },
    /// Existing `fence_virsh` devices get `LC_ALL=C` in their `ssh_options`.
    #[non_exhaustive]
    LanguageSet {
        /// The ids of the fence devices.
        devices: Vec<String>,
    },
    /// cib-gen cannot add `LC_ALL=C` to the `ssh_options` of these `fence_virsh` devices.
    #[non_exhaustive]
    LanguageNotSet {
        /// The ids of the fence devices.
        devices: Vec<String>,
    },
    /// A harm or risk that the review has found, and not refused.
    Hazard(Hazard),
    /// The delays of the cluster protect another node than the first guest, and stay.
    #[non_exhaustive]
    SurvivorStays {
        /// The node that survives a split.
        node: String,
    },
    /// No delay is set, because it would compete with the cluster's `priority-fencing-delay`.
    PriorityDecides,
    /// A device has no host list, and is assumed to fence these nodes.
    #[non_exhaustive]
    TargetsAssumed {
        /// The id of the fence device.
        device: String,
        /// The node names.
        nodes: Vec<String>,
    },
    /// No guests were named, so they are the cluster nodes.
    #[non_exhaustive]
    GuestsAssumed {
        /// The guests, as `node:domain`.
        guests: Vec<String>,
    },
    /// The base has no status section, although its cluster keeps state there.
    StatusMissing,
    /// A libvirt device without a host list stays beside the planned ones.
    #[non_exhaustive]
    UnlistedDeviceStays {
        /// The id of the fence device.
        device: String,
    },
    /// According to `cib-lint fencing`, a guest cannot be fenced in the result.
    #[non_exhaustive]
    FencingBroken {
        /// The node name of the guest.
        node: String,
        /// A phrase that names the findings.
        reason: String,
        /// The ids of their rules.
        rules: Vec<&'static str>,
    },
    /// An action on a service is in progress, so the configuration must not be replaced now. A patch is safe.
    #[non_exhaustive]
    ActionPending {
        /// The name of the action, such as `migrate_to`.
        action: String,
        /// The id of the resource.
        resource: String,
    },
    /// A guest is in `corosync.conf`, but not in the base yet.
    #[non_exhaustive]
    NotJoined {
        /// The node name of the guest.
        node: String,
        /// Whether `startup-fencing` lets Pacemaker fence the node before it joins.
        may_be_fenced: bool,
    },
    /// A device that cib-gen did not create uses another agent, and planned devices fence all its targets.
    #[non_exhaustive]
    Replaced {
        /// The id of the fence device.
        device: String,
        /// The commands that remove it. Empty if more than location constraints depend on it.
        commands: Vec<String>,
    },
    /// A guest's copy of a fencing level gets the devices that its original has now.
    #[non_exhaustive]
    CopyUpdated {
        /// The id of the copy.
        copy: String,
        /// The id of the original level.
        level: String,
    },
    /// A removed node loses its fence device, but returns to the CIB unless the remaining nodes have been restarted.
    #[non_exhaustive]
    NodeMayReturn {
        /// The name of the removed node.
        node: String,
    },
    /// The fencers may not have read the metadata of a new agent yet, which can keep an old device from stopping.
    #[non_exhaustive]
    MetadataUnread {
        /// The name of the fence agent.
        agent: String,
    },
}

impl Note {
    /// Redacts secrets in the notes that are written into a recovered specification.
    pub(crate) fn redact(&mut self, secrets: &Secrets<'_>) {
        match self {
            Self::NotSaid(reason) => secrets.hide_in_message(reason),
            Self::WouldBeRefused { reason, help } => {
                secrets.hide_in_message(reason);
                if let Some(help) = help {
                    secrets.hide_in_message(help);
                }
            }
            _ => {}
        }
    }

    /// Whether the note is a warning.
    pub fn is_warning(&self) -> bool {
        matches!(self, Self::Hazard(_)) || self.warning_id().is_some()
    }

    /// Returns the id of a warning other than a hazard: the rule of cib-lint that reports the same, or else `gen/NAME`.
    pub(crate) fn warning_id(&self) -> Option<&'static str> {
        Some(match self {
            Self::NotEncrypted { .. } | Self::PasswordInClear { .. } => {
                ids::HYPERVISOR_URI_UNENCRYPTED
            }
            Self::ImplicitTls { .. } => ids::HYPERVISOR_URI_IMPLICIT_TLS,
            Self::LoginInAuthConf { .. } => "gen/login-in-auth-conf",
            Self::DaemonElsewhere { .. } => "gen/daemon-elsewhere",
            Self::TransientLeftOut { .. } => "gen/transient-domain",
            Self::HypervisorMayBeNode { .. } => "gen/hypervisor-may-be-node",
            Self::DriverNotTold { .. } => ids::FENCE_VIRSH_DEFAULT_DRIVER,
            Self::ParameterUnknown { .. } => "gen/parameter-unknown",
            Self::OwnHostOnly { .. } => "gen/own-hypervisor-only",
            Self::Uncovered { .. } | Self::OnlyNode { .. } => ids::NODE_WITHOUT_FENCING,
            Self::FencedAtOnce { .. } => "gen/lost-node-fenced",
            Self::NotJoined {
                may_be_fenced: true,
                ..
            } => "gen/new-node-fenced",
            Self::DelayNotCertain { .. } | Self::LeftToChance { .. } => "gen/random-survivor",
            Self::DelayNotRead { .. } => "gen/delay-not-supported",
            Self::NoPriorities => "gen/no-priorities",
            Self::Secret { .. } => ids::PASSWORD_IN_CLEAR,
            Self::StaysStopped { .. } => "gen/device-stays-stopped",
            Self::NeverTried { .. } | Self::NoLongerTried { .. } => "gen/device-not-tried",
            Self::SbdRunsFirst => "gen/start-sbd-first",
            Self::WatchdogsOfTwo => "gen/watchdog-with-two-node",
            Self::WatchdogsStay { .. } => "gen/watchdog-option-stays",
            Self::NotSaid(_) | Self::SecretNotSaid { .. } => "gen/not-in-specification",
            Self::WouldBeRefused { .. } => "gen/merge-would-fail",
            Self::WouldChange { .. } => "gen/merge-would-change",
            Self::MayFenceOldHost { .. } => "gen/may-fence-old-host",
            Self::LanguageNotSet { .. } => "gen/language-not-set",
            Self::StatusMissing => "gen/status-missing",
            Self::ActionPending { .. } => "gen/action-pending",
            Self::FencingBroken { .. } => "gen/fencing-broken",
            Self::UnlistedDeviceStays { .. } => "gen/device-without-host-list",
            Self::NoSchema | Self::NewSchema { .. } => "gen/not-validated",
            Self::Unguarded => "gen/version-not-checked",
            _ => return None,
        })
    }

    /// Returns the ids by which a program can recognize a warning.
    pub(crate) fn rules(&self) -> Vec<String> {
        match self {
            Self::Hazard(hazard) => vec![hazard_id(hazard)],
            Self::FencingBroken { rules, .. } if !rules.is_empty() => {
                rules.iter().copied().map(str::to_owned).collect()
            }
            _ => Vec::from_iter(self.warning_id().map(str::to_owned)),
        }
    }
}

pub(crate) fn hazard_id(hazard: &Hazard) -> String {
    format!("gen/{}", hazard.kind)
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&escape_unprintable(&self.message()))
    }
}

impl Note {
    fn message(&self) -> String {
        match self {
            Self::NotEncrypted { uri } => format!("`{uri}` is not encrypted: an attacker on this network can take control of the hypervisor"),
            Self::ImplicitTls { uri } => format!("`{uri}` has no transport, so libvirt uses TLS, which requires certificates on every node"),
            Self::LoginInAuthConf { host, service } => format!("libvirt needs a user name and password for `{host}`: add them to /etc/libvirt/auth.conf on every node, using section `[auth-{service}-{host}]`"),
            Self::DaemonElsewhere { host, uri } => format!("`fence_virtd` cannot run on `{host}`: run it on another machine, with `uri = \"{uri}\"` for its backend"),
            Self::PasswordInClear { uri } => format!("`{uri}` sends the password without encryption: remove `transport=http`"),
            Self::UriParameterLost { agent, name } => format!("`{agent}` ignores `{name}` in the URI"),
            Self::ParameterUnknown { agent, name } => format!("`{name}` is not a known `{agent}` parameter: check that your version of the agent supports it"),
            Self::DriverNotTold { host, uri } => format!("`virsh` on `{host}` must use `{uri}` by default: set `uri_default = \"{uri}\"` in /etc/libvirt/libvirt.conf there"),
            Self::OwnHostOnly { host, name } => format!("with `{name}`, a node reaches only its own hypervisor: guests on `{host}` can be fenced only by each other"),
            Self::TargetStays { node, device } => format!("`{node}` is not in the specification but is still a target of `{device}`: use `--prune` to remove it"),
            Self::LatePath { uri, right } => format!("older libvirt releases reject the path in `{uri}`: `{right}` works with all releases"),
            Self::DomainsLeftOut { domains } => format!("skipped domains that do not match a cluster node name: {}", abbreviated_list(domains)),
            Self::TransientLeftOut { domains } => format!("skipped transient domains, which cannot be restarted once stopped: {}; use `virsh define` to make them persistent", abbreviated_list(domains)),
            Self::HypervisorMayBeNode { host, node } => format!("hypervisor `{host}` may be cluster node `{node}`: they must be separate machines"),
            Self::FencingWasOff { name, value, set } => format!("fencing is now enabled: `{name}` was `{value}` in `{set}`"),
            Self::FencingWasConditional { name, set } => format!("fencing is now always enabled: a rule controlled `{name}` in `{set}`"),
            Self::Uncovered { nodes } => format!("no fence device can fence {}", quoted_list(nodes)),
            Self::FencedAtOnce { node } => format!("`{node}` is not online: the cluster will fence it as soon as fencing works and maintenance mode is off"),
            Self::AlsoFencedBy { node, device } => format!("`{device}` can also fence `{node}`"),
            Self::Recognised { device } => format!("using existing fence device `{device}` unchanged"),
            Self::Adopted { device } => format!("adopting `{device}`: it keeps its id, and missing settings are added"),
            Self::LeftBehind { id } => format!("`{id}` is no longer needed but was kept: use `--prune` to remove it"),
            Self::Pruned { id } => format!("removing `{id}`, which is no longer needed"),
            Self::WatchdogsStay { name } => format!("`{name}` is still set, so Pacemaker assumes that a lost node without a fence device stops itself; remove the option before you remove SBD"),
            Self::NotSaid(reason) => reason.clone(),
            Self::SecretNotSaid { device, parameter } => format!("`{device}` has a secret `{parameter}`, which is not in the specification: it is kept when you merge into the original configuration"),
            Self::WouldChange { places } => {
                let changes = if *places == 1 { "1 change".to_owned() } else { format!("{places} changes") };
                format!("merging this into the original configuration would make {changes}: preview with `--diff`")
            }
            Self::WouldBeRefused { reason, help } => {
                let help = help.as_ref().map_or_else(String::new, |help| format!("; {help}"));
                format!("merging this into the original configuration would fail: {reason}{help}")
            }
            Self::OnlyNode { node } => format!("`{node}` cannot be fenced until a second node joins: its fence device is banned from it and stays stopped, so a failed stop blocks recovery"),
            Self::DelayElsewhere { device } => format!("no delay is set: the delay on `{device}` already decides which node survives a split"),
            Self::DelayLeftOut { node } => format!("the delay for `{node}` is ignored: it applies only to two-node clusters"),
            Self::BanOverrules {
                constraint,
                device,
                node,
            } => format!("the new ban overrides constraint `{constraint}`, which makes `{device}` prefer `{node}`, the node it fences"),
            Self::DelayRemoved { device } => format!("removing the delay from `{device}`"),
            Self::PromptChanged { device } => format!("updating `ssh_options` on `{device}`: `fence_virsh` before fence-agents 4.6.0 does not recognize the old prompt"),
            Self::DelayNotCertain { device } => format!("either node can survive a split: `{device}` has a random delay (`pcmk_delay_max`)"),
            Self::FrozenForDlm { resource } => format!("`no-quorum-policy` is now `freeze`: DLM (`{resource}`) cannot stop without quorum"),
            Self::NoMajorityWithout { hosts, members } => format!("this {members}-node cluster loses quorum if {} fails: {}", quoted_alternatives(hosts), distribution_advice(*members)),
            Self::LeftToChance { device } => format!("either node can survive a split: this Pacemaker release cannot delay `{device}` for just one target"),
            Self::DelayNotRead { version } => format!("no delay is set, because Pacemaker {version} ignores `pcmk_delay_base` (new in 1.1.18): in a network split, the two nodes can power each other off"),
            Self::RandomDelayLeftOut => "`delay-max` is ignored: it applies only to two-node clusters".to_owned(),
            Self::NoPriorities => "`priority-fencing-delay` has no effect: no resource has a `priority`".to_owned(),
            Self::Secret { agent, host, parameter } => readable_secret_message(agent, host, parameter),
            Self::LevelOfOthers { node, level } => format!("`{node}` keeps fencing level `{level}` unchanged"),
            Self::LevelCopied { node, level } => format!("`{node}` gets a copy of fencing level `{level}`: Pacemaker ignores the original for a node with its own levels"),
            Self::CopyUpdated { copy, level } => format!("updating `{copy}`, which differs from its original, fencing level `{level}`"),
            Self::StaysStopped { devices, reason } => format!("{} will stay stopped and unmonitored: {reason}", abbreviated_list(devices)),
            Self::NeverTried { device, node } => format!("Pacemaker never uses `{device}` to fence `{node}`: it is not in any of the node's fencing levels"),
            Self::NoLongerTried { device, node } => format!("Pacemaker no longer uses `{device}` to fence `{node}`: the node now has fencing levels, and the device is not in any of them"),
            Self::SbdHasToRun => "SBD must run with these disks in every guest: a guest without SBD counts as fenced but continues to run".to_owned(),
            Self::SbdRunsFirst => "start SBD on every node before you load this configuration: Pacemaker stops on a node without SBD".to_owned(),
            Self::WatchdogsOfTwo => "with `two_node`, sbd resets the surviving node too: use a quorum device".to_owned(),
            Self::QuorumDeviceDecides => "no delay is set: the quorum device decides which node survives a split".to_owned(),
            Self::DelayBesidePriority => "`priority-fencing-delay` may have no effect: set it to at least twice the fence device's delay".to_owned(),
            Self::NoSchema => "the base has no `validate-with`: Pacemaker 2 does not validate it, and Pacemaker 3 rejects it; run cib-lint to see which attributes to add".to_owned(),
            Self::NewSchema { schema } => format!("schema `{schema}` is too new for cib-gen, so the result is not validated"),
            Self::Unguarded => "`cibadmin --scope configuration` does not compare versions: it overwrites any changes made in the meantime".to_owned(),
            Self::DefaultAgent { distribution } => format!("using `fence_virsh` because {distribution} does not ship `external/libvirt`"),
            Self::TargetsRemoved { device, nodes } => format!("`{device}` no longer fences {}", abbreviated_list(nodes)),
            Self::Overwritten { device, changes } => format!("in `{device}`, {}", changes.join(", ")),
            Self::MayFenceOldHost { device, node, host } => format!("`{node}` has left `{host}`, but `{device}` still fences it: if this device powers off `{host}`, the node counts as fenced while it is still running"),
            Self::StaysOff { nodes } => format!("a migrating guest stays off after fencing, until you start it on one hypervisor: {}", abbreviated_list(nodes)),
            Self::LanguageSet { devices } => format!("adding `LC_ALL=C` to `ssh_options` on {}: without it, fencing leaves the guest running if `virsh` output is not in English", abbreviated_list(devices)),
            Self::LanguageNotSet { devices } => format!("`ssh_options` lacks `LC_ALL=C` on {}: if `virsh` output is not in English, fencing reports success but leaves the guest running; add `--adopt`, or set the variable for the shell that your options start", abbreviated_list(devices)),
            Self::Hazard(hazard) => hazard.message.clone(),
            Self::SurvivorStays { node } => format!("`{node}` still survives a split: to change that, give the other guest its own `delay`"),
            Self::PriorityDecides => "no delay is set: `priority-fencing-delay` decides which node survives a split, if their total priorities differ".to_owned(),
            Self::TargetsAssumed { device, nodes } => format!("`{device}` has no host list, and is assumed to fence {}: check that with `cib-gen probe`", abbreviated_list(nodes)),
            Self::GuestsAssumed { guests } => assumed_guests_message(guests),
            Self::StatusMissing => "the base has no status: replacing the CIB of a running cluster would erase its tickets, shutdown locks or remote node states; use `--live`, or `--format patch`".to_owned(),
            Self::UnlistedDeviceStays { device } => format!("`{device}` has no host list, so Pacemaker may use it for any guest, with its own domain and delay: give it a `pcmk_host_map`, and run cib-gen again"),
            Self::FencingBroken { node, reason, .. } => format!("`{node}` cannot be fenced, {reason}"),
            Self::ActionPending { action, resource } => pending_action_message(action, resource),
            Self::NotJoined { node, may_be_fenced: true } => format!("`{node}` has not joined yet: if Pacemaker restarts on another node before it does, the cluster fences it as an unseen node"),
            Self::NotJoined { node, .. } => format!("`{node}` has not joined yet: run cib-gen again when it has"),
            Self::Replaced { device, .. } => format!("`{device}` is no longer needed, because the specification has another agent for its targets, but cib-gen does not remove your own devices"),
            Self::NodeMayReturn { node } => format!("before Pacemaker 3, `{node}` returns to the CIB unless the remaining nodes have been restarted: without a fence device, it blocks all services the next time the whole cluster starts"),
            Self::MetadataUnread { agent } => format!("before Pacemaker 2.1.8, an old device can fail to stop if its monitor ends while the fencer first reads the metadata of `{agent}`: the cluster then fences its node"),
            Self::NothingToChange => "nothing to change: the configuration already has this fencing, so there is no need to load it".to_owned(),
        }
    }
}

pub(super) fn pending_action_message(action: &str, resource: &str) -> String {
    format!(
        "the `{action}` action on `{resource}` is in progress: after `cibadmin --replace`, Pacemaker may run it a second time"
    )
}

/// `guests` have the form `node:domain`.
fn assumed_guests_message(guests: &[String]) -> String {
    let own_name = |guest: &String| {
        let (node, domain) = guest.split_once(':')?;
        (node == domain).then(|| node.to_owned())
    };
    match guests.iter().map(own_name).collect::<Option<Vec<_>>>() {
        Some(nodes) => format!(
            "assuming that each domain is named after its node ({}); otherwise list all guests as `NODE:DOMAIN`",
            abbreviated_list(&nodes)
        ),
        None => format!(
            "assuming that the nodes have these domains: {}; otherwise list all guests as `NODE:DOMAIN`",
            abbreviated_list(guests)
        ),
    }
}

/// Returns the warning that a secret is readable in the configuration.
fn readable_secret_message(agent: &str, host: &str, parameter: &str) -> String {
    // Only passwords have a `_script` alternative.
    let instead = if parameter.contains("passw") {
        "; use `password_script`, a command that prints the password on every node"
    } else {
        ""
    };
    format!(
        "the `{agent}` device for `{host}` stores `{parameter}` in plain text: anyone who can read the configuration can see it{instead}"
    )
}
