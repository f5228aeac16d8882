//! The parameters of fence devices, as the fencer and the agents read them.

use crate::cib::Setting;
use crate::cluster::fencing::FenceDevice;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts::fence_parameters::later_release_of_fence_parameter;
use crate::text::hash::HashSet;
use crate::value::Version;

/// The first release in which the fencer is called `pacemaker-fenced`.
const FENCER_RENAMED_IN: Version = Version::new(2, 0, 0);

/// # Fence devices: parameters
impl<'c> Cluster<'c> {
    /// Returns every fence device parameter that may take effect. A parameter that devices share appears once, with the
    /// first of them.
    pub fn fence_parameters(&self) -> Vec<(&FenceDevice<'c>, Setting<'c>)> {
        self.each_fence_parameter().collect()
    }

    /// Like [`Cluster::fence_parameters`], but returns an iterator.
    pub fn each_fence_parameter(&self) -> impl Iterator<Item = (&FenceDevice<'c>, Setting<'c>)> {
        let all = || {
            let of_devices = self.devices.iter().flat_map(|device| {
                let settings = device.parameters().iter();
                settings.map(move |it| (device, it))
            });
            of_devices.enumerate()
        };
        let repeated = self.repeated_fence_parameters.get_or_init(|| {
            let mut seen = HashSet::default();
            seen.reserve(all().count());
            let repeated = all().filter(|(_, (_, it))| !seen.insert(std::ptr::from_ref(it.pair)));
            repeated.map(|(number, _)| number).collect()
        });
        let first_occurrences = all().filter(|(number, _)| !repeated.contains(number));
        first_occurrences.map(|(_, (device, setting))| (device, *setting))
    }

    /// Returns the fence device parameters whose name satisfies the predicate.
    pub fn fence_parameters_named(
        &self,
        predicate: fn(&str) -> bool,
    ) -> Vec<(&FenceDevice<'c>, Setting<'c>)> {
        let is_of_device = |primitive: &ResolvedPrimitive<'c>, name| {
            primitive.class() == "stonith" && predicate(name)
        };
        if self.devices.is_empty() || !self.has_parameter(&is_of_device) {
            return Vec::new();
        }
        let all = self.each_fence_parameter();
        all.filter(|(_, setting)| predicate(setting.name)).collect()
    }

    /// Returns a `pcmk_` parameter of a device, unless the release is too old to read it.
    pub(in crate::cluster::fencing) fn fencer_parameter(
        &self,
        device: &FenceDevice<'c>,
        name: &str,
    ) -> Option<Setting<'c>> {
        let setting = device.parameter(name)?;
        let is_read = later_release_of_fence_parameter(name, self.version).is_none();
        is_read.then_some(setting)
    }

    /// Returns a boolean parameter of a `fence_*` agent if it is unconditionally true. Of its alternative `names`, the
    /// first that is set counts.
    ///
    /// Source: fence-agents, `lib/fencing.py.py`.
    pub fn agent_flag(&self, device: &FenceDevice<'c>, names: &[&str]) -> Option<Setting<'c>> {
        let setting = self.first_parameter(device, names)?;
        let value = setting.value.as_str().to_ascii_lowercase();
        let is_on = matches!(value.as_str(), "1" | "yes" | "on" | "true");
        (is_on && !setting.conditional).then_some(setting)
    }

    /// Returns `missing_as_off` if it is unconditionally true. The agent then reports an unknown machine as fenced.
    pub fn missing_as_off(&self, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
        self.agent_flag(device, &["missing_as_off", "missing-as-off"])
    }

    /// Returns `port_as_ip` if it is unconditionally true. The agent then connects to the plug as its address.
    pub fn port_as_ip(&self, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
        self.agent_flag(device, &["port_as_ip", "port-as-ip"])
    }

    /// Returns whether a `fence_*` agent definitely applies `power_timeout`, `login_timeout` and `shell_timeout` when
    /// the fencer runs it.
    ///
    /// fence-agents 4.7.0 and later ignore them unless `disable_timeout` is false, and a CIB does not record the
    /// fence-agents release. The agent recognizes the fencer by the name that it has in Pacemaker 2.0 and later.
    ///
    /// Source: fence-agents, `lib/fencing.py.py`, `check_input()`.
    pub fn agent_limits_itself(&self, device: &FenceDevice<'c>) -> bool {
        let setting = self.first_parameter(device, &["disable_timeout", "disable-timeout"]);
        match setting {
            Some(setting) => {
                let value = setting.value.as_str().to_ascii_lowercase();
                let is_on = matches!(value.as_str(), "1" | "yes" | "on" | "true");
                !is_on && !setting.conditional && !setting.is_hidden()
            }
            None => self.version < FENCER_RENAMED_IN,
        }
    }

    /// Parses a parameter of a `fence_*` agent as seconds. Returns `None` if it is unset, conditional or not a plain
    /// integer.
    pub fn agent_seconds(
        &self,
        device: &FenceDevice<'c>,
        name: &str,
    ) -> Option<(u64, Setting<'c>)> {
        let setting = device.parameter(name)?;
        let seconds = setting.value.as_str().parse().ok()?;
        (!setting.conditional).then_some((seconds, setting))
    }
}
