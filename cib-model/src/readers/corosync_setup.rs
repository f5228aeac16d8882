//! The settings of corosync that pcs and crm make, from their commands, their output or the variables of the Ansible
//! role. [`CorosyncSetup::write`] turns them into the `corosync.conf` that the rules check.

mod crm;
mod pcs;
mod writer;

pub(super) use pcs::device_error;

use super::calls::{Call, Program};
pub(super) use super::draft::corosync::{CorosyncSetup, Node, QuorumDevice, Totem};
use super::draft::{SpannedText, values};
use super::store::nvsets::Pair;
use crate::value::placeholder::HIDDEN;

/// Whether a command is sure to run. One that may not run can add settings, but cannot replace or remove any.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Runs {
    Certainly,
    Possibly,
}

impl Node {
    pub(super) fn new(name: SpannedText) -> Self {
        Self {
            name,
            addresses: Vec::new(),
        }
    }
}

/// Returns whether a call can change `corosync.conf`.
pub(super) fn concerns_corosync(call: &Call) -> bool {
    is_open_quorum_call(call)
        || matches!(
            (call.program, &call.subcommands()[..]),
            (
                Program::Pcs,
                ["cluster", "setup" | "node" | "config", ..]
                    | ["quorum", "update" | "device", ..]
                    | ["stonith", "sbd", "enable"]
            ) | (
                Program::Crm,
                ["cluster", "init" | "remove", ..] | ["corosync", "set", ..]
            )
        )
}

/// Returns whether a call is `pcs quorum` with a variable among its words. None of its subcommands changes the CIB.
pub(super) fn is_open_quorum_call(call: &Call) -> bool {
    let mut words = call.arguments.iter().map(SpannedText::text);
    call.program == Program::Pcs
        && call.subcommands().first() == Some(&"quorum")
        && !matches!(
            call.subcommands()[1..],
            ["device", "add"] | ["config" | "status", ..]
        )
        && words.any(values::is_open)
}

/// Returns whether a call is `pcs cluster setup`.
pub(super) fn is_setup(call: &Call) -> bool {
    call.program == Program::Pcs && call.subcommands().starts_with(&["cluster", "setup"])
}

impl CorosyncSetup {
    /// Returns whether quorum differs from the default of pcs.
    pub(super) fn sets_quorum(&self) -> bool {
        !self.quorum.is_empty() || self.device.is_some()
    }

    /// Applies a `pcs quorum` command whose arguments are unknown.
    fn hide_quorum(&mut self) {
        let names = ["auto_tie_breaker", "two_node", "wait_for_all"];
        let unknown =
            names.map(|name| (SpannedText::synthetic(name), SpannedText::synthetic(HIDDEN)));
        update(&mut self.quorum, unknown.into(), Runs::Possibly);
    }

    /// Applies a call for which [`concerns_corosync`] is true.
    pub(super) fn apply(&mut self, call: &Call, runs: Runs) {
        match call.program {
            Program::Pcs => pcs::apply(self, call, runs),
            Program::Crm => crm::apply(self, call, runs),
        }
        if is_open_quorum_call(call) {
            self.hide_quorum();
        }
    }

    /// Adds a quorum device, and removes the options that conflict with one, as pcs does.
    fn add_device(&mut self, device: QuorumDevice, runs: Runs) {
        if self.device.is_some() && runs == Runs::Possibly {
            return;
        }
        self.quorum.retain(|(name, _)| {
            name.text() != "auto_tie_breaker" && !name.text().starts_with("last_man_standing")
        });
        self.device = Some(device);
    }
}

/// Sets options. An empty value removes one.
fn update(options: &mut Vec<Pair>, changes: Vec<Pair>, runs: Runs) {
    for (name, value) in changes {
        if runs == Runs::Certainly {
            options.retain(|(known, _)| known.text() != name.text());
        }
        if !value.is_empty() && value_of(options, name.text()).is_none() {
            options.push((name, value));
        }
    }
}

fn value_of<'p>(options: &'p [Pair], name: &str) -> Option<&'p str> {
    let (_, value) = options.iter().find(|(known, _)| known.text() == name)?;
    Some(value.text())
}
