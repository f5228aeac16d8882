//! What the findings of a rule mean to the reports. Each rule declares this as `TRAITS`, beside its `RULE`.
//!
//! | type | describes | for a URI with `shh` instead of `ssh` |
//! |---|---|---|
//! | [`CoreCheck`] | the line of the report that a finding belongs to | `Connections` |
//! | [`FencingEffect`] | what happens when a node has to be fenced, which decides the verdict on that node | `DeviceFails` |
//! | [`Impact`] | whether that line can still pass | `Fails` |
//!
//! A rule declares the first two in its [`Traits`]. `classify` derives all three for one finding, as its [`Classification`].

use crate::severity::Severity;

/// One of the four questions that every report answers.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize,
)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CoreCheck {
    /// Is every failed node fenced before its resources are recovered?
    Fencing,
    /// Can each fence device work without the node that it fences?
    SelfFencing,
    /// Are the addresses, URIs and credentials of the fence devices valid?
    Connections,
    /// Does exactly one partition continue after a split?
    Quorum,
}

impl std::fmt::Display for CoreCheck {
    /// Writes the name that it is serialized with.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        serde::Serialize::serialize(self, f)
    }
}

impl CoreCheck {
    /// All checks, in the order of the reports.
    pub const ALL: [Self; 4] = [
        Self::Fencing,
        Self::SelfFencing,
        Self::Connections,
        Self::Quorum,
    ];
}

/// The words for a core check.
#[derive(Debug)]
pub struct Words {
    /// The name in all reports.
    pub id: &'static str,
    /// What is true if the check has passed.
    pub claim: &'static str,
}

impl Words {
    /// Returns the words for a check.
    pub fn of(check: CoreCheck) -> Self {
        let (id, claim) = match check {
            CoreCheck::Fencing => ("fencing", "every node can be fenced"),
            CoreCheck::SelfFencing => ("self-fencing", "no device depends on its target"),
            CoreCheck::Connections => ("connections", "addresses and URIs are valid"),
            CoreCheck::Quorum => ("quorum", "any one node can fail"),
        };
        Self { id, claim }
    }
}

/// What a warning or error means for the fencing of a failed node. An info has no effect.
///
/// A finding about devices concerns the targets whose entries it points to, or else all targets of the devices that it
/// points to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FencingEffect {
    /// The node is still fenced, or the verdict of the model already ignores what Pacemaker ignores.
    None,
    /// Fencing works, but a second mistake or failure makes it do harm unnoticed.
    Unreliable,
    /// A target cannot be fenced by the device, and the verdict of the model already says so.
    KnownToModel,
    /// The device may fail. The fencer then tries the next one.
    DeviceFails,
    /// The device may report success while the node keeps running. The fencer then tries no other.
    FalseSuccess,
    /// The fencing level that the finding points to does not stop the nodes that it points to, or else any target.
    LevelFails,
    /// Every device that uses libvirt may fail.
    HypervisorFails,
    /// SBD may not reset a node in time, whether it should do so after a message or after losing quorum.
    SbdFails,
    /// The nodes that the finding is about, or points to, may not be fenced. If there are none, this applies to all.
    NodeUnfenced,
    /// Corosync does not start, so that no node has quorum to fence another. Only an error has this effect.
    CorosyncFails,
}

impl FencingEffect {
    /// Returns whether a node that depends on the object of the finding must not be said to have fencing.
    pub fn disputes_fencing(self) -> bool {
        !matches!(self, Self::None | Self::Unreliable)
    }
}

/// How the line of a core check states a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fact {
    /// A whole clause.
    Clause(&'static str),
    /// What follows the name of one fence device, and what follows the names of several.
    OfDevices(&'static str, &'static str),
}

impl Fact {
    pub(crate) const CONNECTS_TO_TARGET: Self =
        Self::OfDevices("connects to its own target", "connect to their own targets");
}

/// The properties of a rule that the reports need. Users write a [`Rule`](crate::Rule) as a literal, so it can get no field for them.
///
/// Most rules need only `Traits::core`. The flags are for special cases, so that the linter rarely has to name a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "the properties are independent"
)]
pub struct Traits {
    /// The core check that a warning or error of this rule belongs to.
    pub core_check: Option<CoreCheck>,
    /// The effect of a warning or error. A rule with several conditions declares the main one here, and marks the
    /// findings of the others.
    pub effect: FencingEffect,
    /// The words for the line of its core check, if neither the summary nor the effect says it well.
    pub fact: Option<Fact>,
    /// The severities that the rule gives to some findings instead of its default one.
    pub other_severities: &'static [Severity],
    /// Whether the rule checks all resources, so that the check and the effect apply only to fence devices.
    pub checks_any_resource: bool,
    /// Whether a cluster with a warning of this rule may still work, depending on what its files do not show.
    pub has_uncertain_warnings: bool,
    /// Whether a finding points to the first wrong entry of a host list, but concerns all.
    pub concerns_whole_list: bool,
    /// Whether a finding about a fixed plug for several targets spares the target that the plug belongs to.
    pub spares_owner_of_plug: bool,
    /// Whether the rule sees its problem only while the fence devices work. The linter repairs them in a copy.
    pub needs_working_devices: bool,
    /// Whether an option or device with this problem defeats other devices, such as those that cib-gen adds.
    pub defeats_other_devices: bool,
    /// Whether the findings rest on the bundled metadata of an agent, which a repository's own agent replaces.
    pub uses_agent_metadata: bool,
    /// Whether the rule reports two definitions that cannot both be meant. Branches of a template are no such conflict.
    pub reports_conflict: bool,
    /// Whether a finding can explain why an operation timed out.
    pub is_about_timeout: bool,
    /// Whether the rule finds that `corosync.conf` does not name the nodes of the cluster.
    pub is_about_node_list: bool,
    /// Whether a finding can explain why the other nodes lack quorum after one has failed.
    pub explains_lost_quorum: bool,
    /// Whether other changes can only excuse a finding, and never correct it. It is then no consequence of another.
    pub has_no_cause: bool,
    /// Whether the rule leaves out work if [`Context::is_for_verdicts`](crate::Context) is set. Other rules never see that set.
    pub is_shorter_for_verdicts: bool,
    /// Whether many users must live with the risk, so that the help of a warning says how to accept it.
    pub is_often_accepted: bool,
    /// Whether some of the findings have a fix.
    pub has_fix: bool,
}

impl Traits {
    /// The traits of a rule that belongs to no core check, and has no effect on fencing.
    pub const NOT_CORE: Self = Self {
        core_check: None,
        effect: FencingEffect::None,
        fact: None,
        other_severities: &[],
        checks_any_resource: false,
        has_uncertain_warnings: false,
        concerns_whole_list: false,
        spares_owner_of_plug: false,
        needs_working_devices: false,
        defeats_other_devices: false,
        uses_agent_metadata: false,
        reports_conflict: false,
        is_about_timeout: false,
        is_about_node_list: false,
        explains_lost_quorum: false,
        has_no_cause: false,
        is_shorter_for_verdicts: false,
        is_often_accepted: false,
        has_fix: false,
    };

    /// The traits of a rule about votes that can leave the survivors of a failure without quorum.
    pub(crate) const LOST_QUORUM: Self = Self {
        explains_lost_quorum: true,
        ..Self::core(CoreCheck::Quorum, FencingEffect::None)
    };

    /// The traits of a rule whose errors keep corosync from starting.
    pub(crate) const STOPS_COROSYNC: Self =
        Self::core(CoreCheck::Quorum, FencingEffect::CorosyncFails);

    /// Returns the traits of a rule that belongs to a core check.
    pub(crate) const fn core(check: CoreCheck, effect: FencingEffect) -> Self {
        Self {
            core_check: Some(check),
            effect,
            ..Self::NOT_CORE
        }
    }
}

/// What a finding does to a core check, from the mildest to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Impact {
    /// The thing works, as an unencrypted URI does. The check passes, and names the finding.
    Warns,
    /// The files can neither confirm nor rule out the problem. The check neither passes nor fails.
    LeavesOpen,
    /// The thing does not work, or endangers data.
    Fails,
}

/// The core check of one finding, and its effect on that check and on the fencing of nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Classification {
    /// The core check that the finding belongs to.
    pub core_check: Option<CoreCheck>,
    /// The effect on the fencing of a failed node.
    pub effect: FencingEffect,
    /// What the finding does to the checks that it concerns.
    pub impact: Impact,
}

impl Classification {
    /// The classification of a finding that concerns no core check.
    pub const NOT_CORE: Self = Self {
        core_check: None,
        effect: FencingEffect::None,
        impact: Impact::Warns,
    };

    /// Returns whether the finding concerns a core check: its own, or one that its effect defeats too.
    pub fn concerns(self, check: CoreCheck) -> bool {
        match check {
            _ if self.core_check == Some(check) => true,
            CoreCheck::Fencing => self.effect.disputes_fencing(),
            // A device that fails with its own target has the wrong address.
            CoreCheck::Connections => {
                self.core_check == Some(CoreCheck::SelfFencing)
                    && self.effect == FencingEffect::DeviceFails
            }
            CoreCheck::SelfFencing | CoreCheck::Quorum => false,
        }
    }
}
