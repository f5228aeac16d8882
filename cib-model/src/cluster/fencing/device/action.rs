//! Determines the action that the fencer requests from a device, and its timeout.

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::{FenceDevice, Target};
use crate::facts::FenceAction;
use crate::value::{Duration, Requires, Scalar as _, Timeout, Version};

/// The first release that accepts units in the timeouts of a fence device.
const TIMEOUT_UNITS_SINCE: Version = Version::new(2, 1, 8);
/// The first release that ignores the `action` parameter of a fence device.
const IGNORES_ACTION_SINCE: Version = Version::new(3, 0, 0);

/// The action that the fencer requests from a device, with its timeout.
#[derive(Debug, Clone)]
pub struct RequestedAction<'c> {
    /// The action passed to the agent.
    pub action: String,
    /// The timeout of the action, or `None` if it depends on a rule or the cluster options are unknown.
    pub timeout: Option<Duration>,
    /// The setting that the timeout comes from: a device parameter, or else the cluster option.
    pub limit: Option<Setting<'c>>,
}

/// # Fence devices: actions and timeouts
impl<'c> Cluster<'c> {
    /// Returns whether the cluster uses unfencing: some resource has `provides=unfencing` or `requires=unfencing`.
    ///
    /// Support by the agent alone is not enough (`lib/pengine/complex.c`; tested with `crm_simulate`). Conditional
    /// values count.
    pub fn unfences_nodes(&self) -> bool {
        let is_unfencing = |(_, setting): (_, Setting<'c>)| setting.value.as_str() == "unfencing";
        let requires = |(_, setting): (_, Setting<'c>)| {
            Requires::read(setting.value.as_str()) == Ok(Requires::Unfencing)
        };
        self.metas_in_force("provides").any(is_unfencing)
            || self.metas_in_force("requires").any(requires)
    }

    /// Returns the cluster's `stonith-action`, off or reboot, or `None` if it depends on a rule. An invalid value means
    /// reboot.
    pub fn fencing_action(&self) -> Option<FenceAction> {
        match self.option("fencing-action") {
            Some(setting) if setting.conditional => None,
            Some(setting) if is_off_action(setting.value.as_str()) => Some(FenceAction::Off),
            _ => Some(FenceAction::Reboot),
        }
    }

    /// Returns the action that the fencer requests from a device, or `None` if it is unknown or differs between levels
    /// or targets.
    pub fn uniform_requested_action(
        &self,
        device: &FenceDevice<'c>,
    ) -> Option<RequestedAction<'c>> {
        let levels = self.levels_with(device).iter();
        let mut own = levels.map(|level| level.device_names().count() > 1);
        let Some(together) = own.next() else {
            return self.requested_action(Some(device), false);
        };

        let has_levels = |target: &Target<'_>| {
            let levels = self.node(target.name).map(|node| self.levels_for(node));
            levels.flatten().is_some_and(|levels| !levels.is_empty())
        };
        let targets = device.known_targets();
        // For a target without levels, the device is used alone.
        let alone = targets.is_empty() || !targets.iter().all(has_levels);
        if own.any(|other| other != together) || (together && alone) {
            return None;
        }
        self.requested_action(Some(device), together)
    }

    /// Returns the parameter that overrides a device's `reboot` or `off` action.
    ///
    /// This is `pcmk_reboot_action` or `pcmk_off_action`, or else `action` before Pacemaker 3.0. `action` overrides
    /// both, except that `action=off` overrides only the reboot, and `action=reboot` is ignored (`xml2device_params` in
    /// `daemons/fenced/fenced_commands.c`; tested with a live fencer).
    ///
    /// If the document does not specify a release, an older one may be running, so `action` counts.
    pub fn replaced_action(
        &self,
        device: &FenceDevice<'c>,
        asked: FenceAction,
    ) -> Option<Setting<'c>> {
        let (replacing, _) = override_parameter_names(asked);
        let own = device.parameter(replacing);
        own.or_else(|| {
            let action = device.parameter("action")?;
            let replaces = match action.value.as_str() {
                "" | "reboot" => false,
                "off" => asked == FenceAction::Reboot,
                _ => true,
            };
            (replaces && !self.surely_runs(IGNORES_ACTION_SINCE)).then_some(action)
        })
    }

    /// Returns the action passed to a device's agent, with its timeout.
    ///
    /// A reboot becomes `off` if the agent cannot reboot, or the level has several devices (`together`): a node with
    /// two power supplies is off only when both are.
    pub(in crate::cluster::fencing) fn requested_action(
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
        let requested = replaced.map_or(asked.name(), |setting| setting.value.as_str());
        let (_, limiting) = override_parameter_names(asked);
        let timeout = device.and_then(|device| device.parameter(limiting));
        let own = timeout.filter(certain).and_then(|setting| {
            let timeout = self.device_timeout(setting.value.as_str())?;
            Some((timeout, setting))
        });
        Some(RequestedAction {
            action: requested.to_owned(),
            timeout: own.map_or_else(|| self.fencing_timeout(), |(timeout, _)| Some(timeout)),
            limit: own.map_or_else(
                || self.option("fencing-timeout"),
                |(_, setting)| Some(setting),
            ),
        })
    }

    /// Parses a device timeout such as `pcmk_reboot_timeout` as the fencer does. Returns `None` if the fencer uses
    /// `fencing-timeout` instead.
    ///
    /// Releases before 2.1.8 read the leading digits as seconds and ignore the unit (`get_action_timeout` in
    /// `daemons/fenced/fenced_commands.c`; tested with a live fencer). No release accepts ISO 8601.
    pub fn device_timeout(&self, text: &str) -> Option<Duration> {
        let timeout = if self.version < TIMEOUT_UNITS_SINCE {
            let start = text.trim_start();
            let digits = start.len() - start.trim_start_matches(|c: char| c.is_ascii_digit()).len();
            Duration::from_seconds(start.get(..digits)?.parse().ok()?)
        } else {
            Timeout::read(text).ok()?
        };
        (timeout > Duration::ZERO).then_some(timeout)
    }
}

/// Returns the names of the device parameters that override an action and its timeout.
fn override_parameter_names(asked: FenceAction) -> (&'static str, &'static str) {
    match asked {
        FenceAction::On => ("pcmk_on_action", "pcmk_on_timeout"),
        FenceAction::Off => ("pcmk_off_action", "pcmk_off_timeout"),
        FenceAction::Reboot => ("pcmk_reboot_action", "pcmk_reboot_timeout"),
        FenceAction::List => ("pcmk_list_action", "pcmk_list_timeout"),
        FenceAction::Status => ("pcmk_status_action", "pcmk_status_timeout"),
    }
}

fn is_off_action(text: &str) -> bool {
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
    fn older_releases_ignore_timeout_units() {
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
