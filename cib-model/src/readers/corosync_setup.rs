//! The settings of corosync that pcs and crm make, from their commands, their output or the variables of the Ansible
//! role. [`CorosyncSetup::write`] turns them into the `corosync.conf` that the rules check.

mod crm;
mod pcs;
mod writer;

pub(super) use pcs::device_error;

use super::calls::{Call, Program};
use super::draft::SpannedText;
pub(super) use super::draft::corosync::{CorosyncSetup, Node, QuorumDevice, Totem};
use super::store::nvsets::Pair;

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
    matches!(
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

/// Returns whether a call is `pcs cluster setup`.
pub(super) fn is_setup(call: &Call) -> bool {
    call.program == Program::Pcs && call.subcommands().starts_with(&["cluster", "setup"])
}

impl CorosyncSetup {
    /// Returns whether quorum differs from the default of pcs.
    pub(super) fn sets_quorum(&self) -> bool {
        !self.quorum.is_empty() || self.device.is_some()
    }

    /// Applies a call for which [`concerns_corosync`] is true.
    pub(super) fn apply(&mut self, call: &Call, runs: Runs) {
        match call.program {
            Program::Pcs => pcs::apply(self, call, runs),
            Program::Crm => crm::apply(self, call, runs),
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
