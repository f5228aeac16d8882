//! Why a core check has its status, and the sentences that follow from that.

use std::collections::BTreeSet;

use cib_model::internal::RebootCommand;
use cib_model::secrets::Secrets;
use cib_model::text::quote_value;
use cib_rules::internal::{PROBE_ADVICE, earlier_failure_advice};

use super::core_status::Status;
use super::not_checked::unjudged::{UNFILTERED_USER, list};

/// The help if the input lacks a part or a value.
pub(crate) const QUERY: &str = "pass the whole CIB, from `cibadmin --query`";

/// The help if a hand-written crm file may lack a part.
pub(crate) const DECLARE: &str = "set `whole-cluster = true` in cib-lint.toml if the crm files of the folder are complete, \
    or pass `cibadmin --query`";

/// The reason why nothing passes if the reply of cibadmin may be filtered.
pub(crate) const FILTERED: &str = "ACLs may hide parts of the CIB from this user";

const INSTALLED_AGENTS: &str = "run `cib-lint --installed-agents` on a node";
const CORRECT_VOTES: &str = "correct the votes in corosync.conf";
const NO_NODES: &str = "the file lists no nodes";

/// The nodes and fence devices that a result or a finding is about.
#[derive(Debug, Clone, Default)]
pub(crate) struct Concerned {
    pub(crate) nodes: BTreeSet<String>,
    pub(crate) devices: BTreeSet<String>,
}

impl Concerned {
    pub(crate) fn add(&mut self, other: &Self) {
        self.nodes.extend(other.nodes.iter().cloned());
        self.devices.extend(other.devices.iter().cloned());
    }

    pub(crate) fn redact(&mut self, secrets: &Secrets<'_>) {
        for names in [&mut self.nodes, &mut self.devices] {
            for mut name in std::mem::take(names) {
                secrets.hide_in_value(&mut name);
                names.insert(name);
            }
        }
    }
}

/// The reason for the status of a core check. "The nodes" and "the device" are those that are [`Concerned`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Reason {
    /// The evidence of a pass, or the findings that cause the result, say why.
    #[default]
    Explained,

    // Not selected.
    OnlyUpgrade,
    OtherRules,

    // Not applicable.
    OneNode,
    NoDevice,
    OnlyWatchdog,
    NoConnection,
    /// The device connects to the nodes themselves, by their names.
    OnlyTargets,

    // Failed.
    FencingDisabled,
    NoWorkingDevice,
    /// The nodes cannot be fenced, because the others lose quorum, or are reset by sbd.
    NoSurvivor {
        is_reset: bool,
    },
    OnlyByItself,
    /// The cluster does not survive the failure of one of the nodes.
    QuorumNeedsNodes {
        is_reset: bool,
    },

    // Not checked: the input as a whole.
    Unread,
    Filtered,
    NoCib,
    /// The file is a script, or a section of a CIB.
    Excerpt,
    /// The file only names the nodes, or none.
    UnlistedNodes {
        have_devices: bool,
    },
    TooLarge,
    /// A task undoes a harmful value, but only on a condition about its host or a registered result.
    TaskMayNotRun,
    RuleGaveUp {
        reason: String,
        help: &'static str,
    },

    // Not checked: fencing.
    /// An uncertain finding says that the fencing of the nodes may not work.
    Disputed,
    EnabledUnknown,
    Maintenance,
    LevelUnknown,
    CommandMayNotRun,
    AgentUnknown(String),
    RunnerUnknown,
    /// The device works only while the node that it fences does, so its constraints decide nothing.
    NeedsTarget,
    FailedStart,
    /// The nodes wait to be fenced, and the fencer does not tell whether attempts have failed.
    HistoryUnread,
    /// An attempt to fence the nodes has failed, and no device has fenced them since.
    FailedEarlier(RebootCommand),
    /// The device lacks a host list, which would be this parameter.
    NoHostList(&'static str),
    /// This parameter of the device is masked or computed.
    TargetsHidden(String),
    TargetsFromRule(String),
    TargetsFromAgent,
    ActionWithoutQuorumUnknown,
    SbdDiskUnknown,
    /// The nodes rely on SBD, and the script that sets up the cluster does not enable it.
    SbdNotEnabled,

    // Not checked: self-fencing.
    ScoreInvalid,
    PreferenceUnknown,

    // Not checked: connections. The sets have the names of agents or parameters.
    ParametersUnknown(BTreeSet<String>),
    ValuesHidden(BTreeSet<String>),
    Placeholders(BTreeSet<String>),
    EmptyLogin(String),

    // Not checked: quorum.
    PolicyUnknown,
    /// Only the CIB's part of quorum was checked. Two nodes need the `aid`. A harmful policy has a finding instead.
    OnlyPolicy {
        is_ignored: bool,
        aid: Option<&'static str>,
    },
    OnlyRunningVotes,
    CorosyncIncomplete,
    VotesUnknown,
    AbsentVoters,
}

impl Reason {
    pub(super) fn status(&self) -> Status {
        match self {
            Self::OnlyUpgrade | Self::OtherRules => Status::NotSelected,
            Self::OneNode
            | Self::NoDevice
            | Self::OnlyWatchdog
            | Self::NoConnection
            | Self::OnlyTargets => Status::NotApplicable,
            Self::FencingDisabled
            | Self::NoWorkingDevice
            | Self::NoSurvivor { .. }
            | Self::OnlyByItself
            | Self::QuorumNeedsNodes { .. } => Status::Failed,
            _ => Status::NotChecked,
        }
    }

    /// Returns the clause that explains the status.
    pub(super) fn describe(&self, concerned: &Concerned) -> Option<String> {
        let nodes = list(&concerned.nodes);
        let device = list(&concerned.devices);
        let text = match self {
            Self::Explained => return None,
            Self::OnlyUpgrade => "--target checks only the upgrade",
            Self::OtherRules => "other rules are selected",
            Self::OneNode => "the cluster has one node",
            Self::NoDevice => "there is no fence device",
            Self::OnlyWatchdog => "the watchdog needs no fence device",
            Self::NoConnection => "no fence device connects to a host",
            Self::OnlyTargets => &format!("{device} connects only to the nodes, by their names"),
            Self::NeedsTarget => {
                &format!("{device} logs in to its targets, so no ban makes it independent of them")
            }
            Self::FencingDisabled => "fencing is disabled",
            Self::NoWorkingDevice | Self::NoSurvivor { is_reset: true } => {
                &format!("{nodes} cannot be fenced")
            }
            Self::NoSurvivor { .. } => &format!("{nodes} cannot be fenced without quorum"),
            Self::OnlyByItself => &format!("no other node can fence {nodes}"),
            Self::QuorumNeedsNodes { is_reset: true } => "sbd resets the surviving node",
            Self::QuorumNeedsNodes { .. } => &format!("quorum depends on {nodes}"),
            Self::Unread => "part of the input was not read",
            Self::Filtered => FILTERED,
            Self::NoCib => "there is no CIB",
            Self::Excerpt => "the file may be only a part of the configuration",
            Self::UnlistedNodes { .. } if concerned.nodes.is_empty() => NO_NODES,
            Self::UnlistedNodes { have_devices: true } => {
                let verb = if concerned.nodes.len() == 1 {
                    "has"
                } else {
                    "have"
                };
                &format!("{nodes} {verb} a device, but {NO_NODES}")
            }
            Self::UnlistedNodes { .. } => &format!("{NO_NODES} (assumed: {nodes})"),
            Self::TooLarge => "there are too many devices for each node",
            Self::TaskMayNotRun => "a task that undoes a setting may not run",
            Self::RuleGaveUp { reason, .. } => reason,
            Self::Disputed => &format!("fencing may fail for {nodes}"),
            Self::EnabledUnknown => "a rule or variable decides `stonith-enabled`",
            Self::Maintenance => "no node is fenced while `maintenance-mode` is on",
            Self::LevelUnknown => {
                &format!("the file does not show which fencing level stops {nodes}")
            }
            Self::CommandMayNotRun => "a command about the fence devices may not run",
            Self::AgentUnknown(agent) => {
                &format!("the agent {} of {device} is not known", quote_value(agent))
            }
            Self::RunnerUnknown => {
                &format!("the file does not show whether another node can use {device}")
            }
            Self::FailedStart => &format!("{device} has failed to start on {nodes}"),
            Self::FailedEarlier(_) => &format!("an earlier attempt to fence {nodes} has failed"),
            Self::HistoryUnread => {
                &format!("{nodes} must be fenced, and the fencing history cannot be read")
            }
            Self::NoHostList(_) => &format!("{device} has no host list"),
            Self::TargetsHidden(name) => {
                &format!("the {} of {device} is not known", quote_value(name))
            }
            Self::TargetsFromRule(name) => {
                &format!("a rule decides the {} of {device}", quote_value(name))
            }
            Self::TargetsFromAgent => {
                &format!("with its `pcmk_host_check`, only the agent of {device} knows the targets")
            }
            Self::ActionWithoutQuorumUnknown => {
                "the files do not show whether the other nodes may act without quorum"
            }
            Self::SbdDiskUnknown => "if it has no disk, sbd resets the surviving node",
            Self::SbdNotEnabled => "fencing relies on SBD, but no command enables it",
            Self::ScoreInvalid => &format!("a location constraint of {device} has no valid score"),
            Self::PreferenceUnknown => {
                &format!("the file does not tell whether {device} prefers its own target")
            }
            Self::ParametersUnknown(agents) => {
                &format!("the parameters of {} are not known", list(agents))
            }
            Self::ValuesHidden(names) => &format!("the value of {} is not known", list(names)),
            Self::Placeholders(names) => &format!("there is a placeholder in {}", list(names)),
            Self::EmptyLogin(name) => &format!("the `{name}` of {device} is empty"),
            Self::PolicyUnknown => "the value of `no-quorum-policy` is not known",
            Self::OnlyPolicy {
                is_ignored: true, ..
            } => "quorum loss is ignored",
            Self::OnlyPolicy { aid: Some(aid), .. } => &format!("safe with {aid}"),
            Self::OnlyPolicy { .. } => "the policy is safe",
            Self::OnlyRunningVotes => "only the running votes were checked",
            Self::CorosyncIncomplete => "some settings of corosync are left out or computed",
            Self::VotesUnknown => "corosync.conf does not show the votes",
            Self::AbsentVoters => {
                &format!("quorum after a failure depends on {nodes}, which the CIB lacks")
            }
        };
        Some(text.to_owned())
    }

    /// Returns the one thing to do about it.
    pub(super) fn help(&self, concerned: &Concerned) -> Option<String> {
        let text = match self {
            Self::Explained
            | Self::OtherRules
            | Self::OneNode
            | Self::NoDevice
            | Self::OnlyWatchdog
            | Self::NoConnection
            | Self::OnlyTargets => return None,
            Self::Excerpt
            | Self::UnlistedNodes { .. }
            | Self::EnabledUnknown
            | Self::CommandMayNotRun
            | Self::TaskMayNotRun
            | Self::TargetsHidden(_)
            | Self::ActionWithoutQuorumUnknown
            | Self::ValuesHidden(_)
            | Self::PolicyUnknown => QUERY,
            Self::LevelUnknown
            | Self::RunnerUnknown
            | Self::TargetsFromRule(_)
            | Self::TargetsFromAgent => PROBE_ADVICE,
            Self::NoSurvivor { .. } | Self::QuorumNeedsNodes { .. } => CORRECT_VOTES,
            Self::AgentUnknown(_) | Self::ParametersUnknown(_) => INSTALLED_AGENTS,
            Self::OnlyUpgrade => "omit --target to check this",
            Self::FencingDisabled => "set up fence devices, then enable it",
            Self::NoWorkingDevice => "give each node a fence device that another node can use",
            Self::OnlyByItself => "allow each fence device on a node other than its target",
            Self::NeedsTarget => "fence through the hypervisor, a BMC, a power supply, or SBD",
            Self::Unread => "correct the input, or check the output of `cibadmin --query`",
            Self::Filtered => UNFILTERED_USER,
            Self::NoCib => "also pass the CIB of the cluster",
            Self::TooLarge => "name the targets of each device in `pcmk_host_list`",
            Self::RuleGaveUp { help, .. } => help,
            Self::Disputed => "check that the CIB and corosync.conf have the same nodes",
            Self::Maintenance => "check again afterwards",
            Self::FailedStart => &format!("{PROBE_ADVICE} there"),
            Self::FailedEarlier(reboot) => match Vec::from_iter(&concerned.nodes)[..] {
                [node] => &earlier_failure_advice(*reboot, node),
                _ => &format!("for each node, {}", earlier_failure_advice(*reboot, "NODE")),
            },
            Self::HistoryUnread => &format!("as root, {PROBE_ADVICE}"),
            Self::NoHostList(name) => &format!("add `{name}`, or {PROBE_ADVICE}"),
            Self::SbdDiskUnknown => "also pass /etc/sysconfig/sbd",
            Self::SbdNotEnabled => "run `pcs stonith sbd enable` before the cluster starts",
            Self::ScoreInvalid => {
                "give each location constraint a valid score, such as -INFINITY for a ban"
            }
            Self::PreferenceUnknown => {
                "name the target of each device in `pcmk_host_list`, and ban it from there"
            }
            Self::Placeholders(_) => "replace it with the real value",
            Self::EmptyLogin(_) => "give it a value, or remove it",
            Self::OnlyPolicy {
                is_ignored: false,
                aid: Some(_),
            } => "add corosync.conf to check",
            Self::OnlyPolicy { .. } => "add corosync.conf to check the votes",
            Self::OnlyRunningVotes => "also pass corosync.conf",
            Self::CorosyncIncomplete => "pass the corosync.conf of a node",
            Self::VotesUnknown => "run `corosync-quorumtool` on a node",
            Self::AbsentVoters => "start the missing nodes, or remove them from corosync.conf",
        };
        Some(text.to_owned())
    }
}
