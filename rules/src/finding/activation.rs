//! Completes advice to edit `corosync.conf` with the steps that put the edit into effect.

use cib_model::input::{Companions, HostFiles};
use cib_model::internal::{GENERATED_COROSYNC, Unloaded, corosync_needs_restart, running_votes};

use super::Finding;

const RELOAD: &str = "run `corosync-cfgtool -R`";
const RESTART: &str = "restart the whole cluster, which stops all services (restarting only corosync can get a node fenced)";
const DEVICE: &str =
    "a quorum device also needs `corosync-qdevice` started or restarted on each node";

/// The steps after an edit of `corosync.conf`, on which a running corosync does not act by itself.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Activation {
    needs_restart: bool,
    concerns_device: bool,
}

impl Activation {
    /// Returns the steps for settings or sections such as `quorum.two_node`.
    pub(crate) fn of(settings: &[&str]) -> Self {
        Self {
            needs_restart: settings.iter().copied().any(corosync_needs_restart),
            concerns_device: settings
                .iter()
                .any(|name| name.starts_with("quorum.device")),
        }
    }

    /// Appends the steps to the advice that describes the edit.
    pub(crate) fn complete(self, advice: &str) -> String {
        // "did you mean `token`?"
        let joint = if advice.ends_with('?') {
            " Afterwards,"
        } else {
            "; then"
        };
        // sbd reads its timeout only at its start. With the old one, it resets the node as soon as there is a quorum device.
        let changes_sbd = advice.contains("SBD_WATCHDOG_TIMEOUT");
        let step = if self.needs_restart || changes_sbd {
            RESTART
        } else {
            RELOAD
        };
        let text = format!("{advice}{joint} copy corosync.conf to all nodes, and {step}");
        if self.concerns_device {
            return format!("{text}; {DEVICE}");
        }
        text
    }
}

/// What the help of a finding changes in `corosync.conf`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum CorosyncEdit {
    /// The setting that the finding is about, if it points into that file.
    #[default]
    OfSubject,
    Settings(Vec<String>),
    /// Nothing that a running cluster should load now.
    None,
}

impl Finding {
    /// Declares the settings of `corosync.conf` that the help changes, unless that is only the subject of the finding.
    #[must_use]
    pub(crate) fn edits_corosync(mut self, settings: &[&str]) -> Self {
        let settings = settings.iter().map(|name| (*name).to_owned());
        self.corosync_edit = CorosyncEdit::Settings(settings.collect());
        self
    }

    /// Declares that the help needs no further steps, although the finding points into `corosync.conf`.
    #[must_use]
    pub(crate) fn without_activation(mut self) -> Self {
        self.corosync_edit = CorosyncEdit::None;
        self
    }

    /// Appends to the help the steps that put its edit of `corosync.conf` into effect.
    pub(crate) fn complete_corosync_edit(
        &mut self,
        companions: &Companions<'_>,
        hosts: &HostFiles<'_>,
    ) {
        // The user edits the commands or variables, and their tool then writes and loads the file.
        if self.primary.file == GENERATED_COROSYNC {
            return;
        }

        let mut confs = companions.corosync.iter();
        let conf = confs.find(|conf| conf.file == self.primary.file);
        let mut settings = match &self.corosync_edit {
            CorosyncEdit::Settings(settings) => settings.iter().map(String::as_str).collect(),
            CorosyncEdit::OfSubject if conf.is_some() => {
                Vec::from_iter((self.subject.kind == "setting").then_some(&*self.subject.id))
            }
            CorosyncEdit::OfSubject | CorosyncEdit::None => return,
        };

        // Undoing an edit that corosync has never loaded needs no restart.
        if let (Some(conf), Some(running)) = (conf, running_votes(hosts)) {
            for difference in running.unloaded(conf) {
                if let Unloaded::Switch { setting, .. } = difference {
                    settings.retain(|name| *name != setting);
                }
            }
        }
        if let Some(help) = &mut self.help {
            *help = Activation::of(&settings).complete(help);
        }
    }
}
