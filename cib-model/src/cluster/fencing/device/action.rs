//! What a device is told to do, and for how long it may.

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::{FenceDevice, Target};
use crate::facts::FenceAction;
use crate::value::{Duration, Requires, Scalar as _, Timeout, Version};

/// The first release that reads units in the timeouts of a device.
const UNITS: Version = Version::new(2, 1, 8);
/// The first release that ignores `action` among the parameters of a device.
const IGNORES_ACTION: Version = Version::new(3, 0, 0);

/// What a device is told to do to a node.
#[derive(Debug, Clone)]
#[doc(alias = "Told")]
pub struct RequestedAction<'c> {
    /// The action that its agent is given.
    pub action: String,
    /// How long that may take. None where a rule decides, or the document has no options.
    pub timeout: Option<Duration>,
    /// Where that is set: on the device, else in the options.
    pub limit: Option<Setting<'c>>,
}

impl<'c> Cluster<'c> {
    /// Whether nodes are let in at their disks and networks when they start: a resource, any, says that it provides
    /// that, or that it requires it. That the agent can do it is not enough (`lib/pengine/complex.c`; tried with
    /// `crm_simulate`). A value that a rule may set counts.
    pub fn unfences_nodes(&self) -> bool {
        let is_unfencing = |(_, setting): (_, Setting<'c>)| setting.value.as_str() == "unfencing";
        let requires = |(_, setting): (_, Setting<'c>)| {
            Requires::read(setting.value.as_str()) == Ok(Requires::Unfencing)
        };
        self.metas_in_force("provides").any(is_unfencing)
            || self.metas_in_force("requires").any(requires)
    }

    /// What the cluster does to a node that has to be fenced (`stonith-action`): off, or reboot. What it cannot read is
    /// a reboot. None where a rule decides.
    pub fn fencing_action(&self) -> Option<FenceAction> {
        match self.option("fencing-action") {
            Some(setting) if setting.conditional => None,
            Some(setting) if is_off(setting.value.as_str()) => Some(FenceAction::Off),
            _ => Some(FenceAction::Reboot),
        }
    }

    /// What a device is told to do to a node, wherever it is used. None where that is not the same everywhere, or not
    /// known.
    pub fn told_everywhere(&self, device: &FenceDevice<'c>) -> Option<RequestedAction<'c>> {
        let levels = self.levels_with(device).iter();
        let mut own = levels.map(|level| level.device_names().count() > 1);
        let Some(together) = own.next() else {
            return self.told(Some(device), false);
        };
        let has_levels = |target: &Target<'_>| {
            let levels = self.node(target.name).map(|node| self.levels_for(node));
            levels.flatten().is_some_and(|levels| !levels.is_empty())
        };
        let targets = device.known_targets();
        // Against a node without levels it is used alone.
        let alone = targets.is_empty() || !targets.iter().all(has_levels);
        if own.any(|other| other != together) || together && alone {
            return None;
        }
        self.told(Some(device), together)
    }

    /// What the agent of a device is told in place of an action, `reboot` or `off`: `pcmk_reboot_action` or
    /// `pcmk_off_action`, else what Pacemaker before 3.0 makes of `action`. That replaces both, or the reboot alone if it
    /// is `off`; `reboot` is ignored (`daemons/fenced/fenced_commands.c`, `xml2device_params`; tried with a live fencer).
    ///
    /// Where the document tells no release, an older one may run: `action` counts.
    pub fn replaced_action(
        &self,
        device: &FenceDevice<'c>,
        asked: FenceAction,
    ) -> Option<Setting<'c>> {
        let (replacing, _) = parameters_about(asked);
        let own = self.device_parameter(device, replacing);
        own.or_else(|| {
            let action = self.device_parameter(device, "action")?;
            let replaces = match action.value.as_str() {
                "" | "reboot" => false,
                "off" => asked == FenceAction::Reboot,
                _ => true,
            };
            (replaces && !self.surely_runs(IGNORES_ACTION)).then_some(action)
        })
    }

    /// The action that the agent is given, and how long it may take.
    ///
    /// An agent without a reboot is told to switch off, and so is each of several devices of one level
    /// (`together`): a node that has power from two sides is off only when both are.
    pub(in crate::cluster::fencing) fn told(
        &self,
        device: Option<&FenceDevice<'c>>,
        together: bool,
    ) -> Option<RequestedAction<'c>> {
        let action = self.fencing_action()?;
        let lacks_reboot = |device: &FenceDevice<'_>| device.lacks(FenceAction::Reboot);
        let off = action == FenceAction::Off || together || device.is_some_and(lacks_reboot);
        let asked = if off {
            FenceAction::Off
        } else {
            FenceAction::Reboot
        };
        let certain = |setting: &Setting<'c>| !setting.conditional && !setting.is_hidden();
        let replaced = device.and_then(|device| self.replaced_action(device, asked));
        let replaced = replaced.filter(certain);
        let told = replaced.map_or(asked.name(), |setting| setting.value.as_str());
        let (_, limiting) = parameters_about(asked);
        let timeout = device.and_then(|device| self.device_parameter(device, limiting));
        let own = timeout.filter(certain).and_then(|setting| {
            let timeout = self.device_timeout(setting.value.as_str())?;
            Some((timeout, setting))
        });
        Some(RequestedAction {
            action: told.to_owned(),
            timeout: own.map_or_else(|| self.fencing_timeout(), |(timeout, _)| Some(timeout)),
            limit: own.map_or_else(
                || self.option("fencing-timeout"),
                |(_, setting)| Some(setting),
            ),
        })
    }

    /// How the fencer reads `pcmk_reboot_timeout` and its like: releases before 2.1.8 take the digits at the start for
    /// seconds, whatever follows (`daemons/fenced/fenced_commands.c`, `get_action_timeout`; tried with a live
    /// fencer). None reads the form of ISO 8601. None where it goes by `fencing-timeout` instead.
    pub fn device_timeout(&self, text: &str) -> Option<Duration> {
        let timeout = if self.version < UNITS {
            let start = text.trim_start();
            let digits = start.len() - start.trim_start_matches(|c: char| c.is_ascii_digit()).len();
            Duration::from_seconds(start.get(..digits)?.parse().ok()?)
        } else {
            Timeout::read(text).ok()?
        };
        (timeout > Duration::ZERO).then_some(timeout)
    }
}

/// The parameters of a device that say what its agent is told in place of an action, and how long that may take.
fn parameters_about(asked: FenceAction) -> (&'static str, &'static str) {
    match asked {
        FenceAction::On => ("pcmk_on_action", "pcmk_on_timeout"),
        FenceAction::Off => ("pcmk_off_action", "pcmk_off_timeout"),
        FenceAction::Reboot => ("pcmk_reboot_action", "pcmk_reboot_timeout"),
        FenceAction::List => ("pcmk_list_action", "pcmk_list_timeout"),
        FenceAction::Status => ("pcmk_status_action", "pcmk_status_timeout"),
    }
}

fn is_off(text: &str) -> bool {
    ["off", "poweroff"]
        .iter()
        .any(|off| text.eq_ignore_ascii_case(off))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cib::parse;
    use crate::text::SourceFile;

    #[test]
    fn older_releases_take_the_first_digits_of_a_timeout_for_seconds() {
        let source = SourceFile::new("cib.xml", "<cib/>");
        let parsed = parse(&source).unwrap();
        let read = |text: &str, (major, minor, patch)| {
            let cluster = Cluster::new(&parsed, Some(Version::new(major, minor, patch)));
            let timeout = cluster.device_timeout(text);
            timeout.map(|timeout| timeout.milliseconds() / 1000)
        };
        for old in [(2, 1, 5), (2, 1, 7)] {
            assert_eq!(read("120", old), Some(120), "{old:?}");
            assert_eq!(read("2min", old), Some(2), "{old:?}");
            assert_eq!(read("PT2M", old), None, "{old:?}");
        }
        for new in [(2, 1, 8), (2, 1, 10), (3, 0, 0), (3, 0, 2)] {
            assert_eq!(read("120", new), Some(120), "{new:?}");
            assert_eq!(read("2min", new), Some(120), "{new:?}");
            assert_eq!(read("PT2M", new), None, "{new:?}");
        }
    }
}
