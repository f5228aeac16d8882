//! Recognizes the programs that stop something that a resource may manage, such as `umount`.

use crate::readers::document::Invocation;
use crate::readers::draft::values::is_listed;

/// What the arguments of a command name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TargetKind {
    /// A unit of systemd, or its process.
    Unit,
    /// A directory or a block device.
    Mount,
    /// The value of one of these parameters.
    Parameter(&'static [&'static str]),
}

/// A command that stops something.
#[derive(Debug, Clone)]
pub(crate) struct StopCommand {
    pub(crate) kind: TargetKind,
    pub(crate) arguments: Vec<String>,
    /// The machine on which the command runs, if that is known.
    pub(crate) host: Option<String>,
    /// The number of steps before the command.
    pub(crate) earlier_steps: usize,
    /// Whether this command or a later one starts something of the same kind.
    pub(crate) is_undone: bool,
}

/// What a command does to a service. A restart does both.
#[derive(Debug, Clone, Copy)]
pub(super) struct Switch {
    pub(super) kind: TargetKind,
    pub(super) stops: bool,
    pub(super) starts: bool,
}

impl Switch {
    pub(super) fn of(invocation: &Invocation) -> Option<Self> {
        use TargetKind::{Mount, Parameter, Unit};

        let has = |words: &str| {
            invocation
                .arguments()
                .iter()
                .any(|word| is_listed(words, word.text()))
        };
        let (kind, stops, starts) = match invocation.name() {
            "umount" => (Mount, true, false),
            "mount" => (Mount, false, true),
            "systemctl" if has("--now") => (Unit, has("disable mask"), has("enable")),
            "systemctl" | "service" => (Unit, has("kill stop"), has("start")),
            "killall" | "pkill" => (Unit, !has("-0 -1 -HUP -USR1"), false),
            "lvchange" | "vgchange" => (
                Parameter(&["vgname", "volgrpname"]),
                has("-an -aln n"),
                has("-ay -aey y"),
            ),
            "drbdadm" => (
                Parameter(&["drbd_resource"]),
                has("down secondary"),
                has("adjust primary up"),
            ),
            "ip" if has("a addr address") => (Parameter(&["ip"]), has("del delete"), has("add")),
            "docker" | "podman" => (Parameter(&["name"]), has("kill rm stop"), has("run start")),
            "pg_ctl" => (Parameter(&["pgdata"]), has("stop"), has("start")),
            _ => return None,
        };

        let restarts = has("condrestart restart try-restart");
        Some(Self {
            kind,
            stops: stops || restarts,
            starts: starts || restarts,
        })
    }
}

impl StopCommand {
    /// Returns whether an argument names this value, as `vg0/data` names `vg0`, and `all` any DRBD resource.
    pub(crate) fn names(&self, value: &str) -> bool {
        self.arguments.iter().any(|argument| {
            let rest = argument.trim_start_matches("/dev/").strip_prefix(value);
            argument == "all" || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        })
    }
}
