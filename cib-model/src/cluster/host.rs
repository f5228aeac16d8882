//! The things on a host that the cluster manages or relies on: mounts, volume groups, DRBD resources, systemd units and SBD.

use std::collections::BTreeMap;

use super::paths;
use super::{Cluster, FenceDevice, ResolvedPrimitive, read};
use crate::cib::Setting;
use crate::facts::{self, FenceAgent};
use crate::host::unit_name;
use crate::input::HostFiles;
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::value::{Boolean, placeholder};

/// A resource, and the span of the parameter or agent name by which it manages something.
pub type Manager<'v, 'c> = (&'v ResolvedPrimitive<'c>, Span);

/// The directories, devices and volume groups that resources manage.
#[derive(Debug, Default)]
pub struct ManagedStorage<'v, 'c> {
    directories: BTreeMap<String, Manager<'v, 'c>>,
    devices: BTreeMap<String, Manager<'v, 'c>>,
    groups: HashMap<&'c str, Manager<'v, 'c>>,
}

/// A volume group that a resource activates.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct VolumeGroup<'v, 'c> {
    /// The resource.
    pub resource: &'v ResolvedPrimitive<'c>,
    /// The parameter that names the volume group.
    pub name: Setting<'c>,
    /// How the group is protected from other nodes.
    pub access: VolumeAccess<'c>,
}

/// The way in which LVM keeps other nodes from a volume group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum VolumeAccess<'c> {
    /// The group has the system id of its node.
    SystemId,
    /// The group has this tag, which only the agent may activate.
    Tag(&'c str),
    /// lvmlockd holds locks.
    Lvmlockd,
    /// clvmd holds locks.
    Clvmd,
    /// Nothing protects the group.
    Unprotected,
}

/// # The files of the nodes
impl<'c> Cluster<'c> {
    /// Adds what the files of the nodes specify about watchdog fencing, the running votes and the disks of guests.
    #[must_use]
    pub fn with_hosts(mut self, hosts: &HostFiles<'_>) -> Self {
        self.node_files.lacks_sbd_timeout = hosts.sbd.iter().any(|it| it.lacks_timeout_variable());
        self.node_files.has_diskless_sbd =
            hosts.sbd.iter().map(|sbd| sbd.depends_on_quorum()).max();
        self.node_files.running_votes = hosts.running_votes.as_deref().cloned();
        for guest in &hosts.guests {
            let entries = guest
                .names
                .iter()
                .map(|name| (name.clone(), guest.paths.clone()));
            self.guest_disks.extend(entries);
        }
        self
    }

    /// Returns a parameter that depends on no rule and has no placeholder.
    pub fn literal_parameter(&self, of: &ResolvedPrimitive<'c>, name: &str) -> Option<Setting<'c>> {
        of.parameter(name).filter(|setting| {
            !setting.conditional
                && !setting.is_hidden()
                && !placeholder::is_unknown(setting.value.as_str())
        })
    }

    /// Iterates over the fence devices that write to an SBD disk, and are not stopped.
    pub fn sbd_fence_devices(&self) -> impl Iterator<Item = &FenceDevice<'c>> {
        let devices = self.fence_devices().iter();
        devices.filter(|device| {
            device.known.is_some_and(FenceAgent::leaves_message)
                && self.is_stopped(&device.resource).is_none()
        })
    }

    /// Returns whether the cluster uses SBD. The package installs a configuration file even where it does not.
    pub fn uses_sbd(&self, hosts: &HostFiles<'_>) -> bool {
        let has_disk =
            !hosts.sbd_headers.is_empty() || hosts.sbd.iter().any(|it| !it.devices().is_empty());
        let runs = read::<Boolean>(self.option("have-watchdog"));
        let is_likely = has_disk || (!self.knows_options() && !hosts.sbd.is_empty());
        runs.unwrap_or(is_likely)
            || self.sets_watchdog_timeout()
            || self.sbd_fence_devices().next().is_some()
    }

    /// Iterates over the resources that manage DRBD, each with the parameter that names its DRBD resource.
    pub fn drbd_primitives(&self) -> impl Iterator<Item = (&ResolvedPrimitive<'c>, Setting<'c>)> {
        let primitives = self
            .primitives()
            .iter()
            .filter(|it| it.is_agent("ocf", None, "drbd"));
        primitives.filter_map(|it| Some((it, self.literal_parameter(it, "drbd_resource")?)))
    }

    /// Returns the systemd units that start what a resource manages, by their name.
    pub fn managed_units(&self) -> BTreeMap<String, Manager<'_, 'c>> {
        let mut units = BTreeMap::new();
        for primitive in self.primitives() {
            let Some(agent) = primitive.agent() else {
                continue;
            };
            let manager = (primitive, agent.span());
            if matches!(primitive.class(), "systemd" | "service" | "lsb") {
                units.insert(unit_name(agent.as_str()), manager);
            }
            for unit in facts::units_of_agent(&primitive.agent_name()) {
                units.entry(unit_name(unit)).or_insert(manager);
            }
        }
        units
    }

    /// Returns the volume groups that resources activate.
    pub fn volume_groups(&self) -> Vec<VolumeGroup<'_, 'c>> {
        let runs = |names: &[&str]| {
            self.primitives()
                .iter()
                .any(|it| it.agent().is_some_and(|it| names.contains(&it.as_str())))
        };
        let locks = [
            (runs(&["lvmlockd"]), VolumeAccess::Lvmlockd),
            (runs(&["clvm", "clvmd"]), VolumeAccess::Clvmd),
        ];
        let locks = locks
            .into_iter()
            .find_map(|(runs, access)| runs.then_some(access));
        let groups = self.primitives().iter().filter_map(|resource| {
            let value = |name| resource.parameter(name).map(|it| it.value.as_str());
            let tag = || VolumeAccess::Tag(value("tag").unwrap_or("pacemaker"));
            let (name, access) = if resource.is_agent("ocf", None, "LVM-activate") {
                let access = match self
                    .literal_parameter(resource, "vg_access_mode")?
                    .value
                    .as_str()
                {
                    "system_id" => VolumeAccess::SystemId,
                    "tagging" => tag(),
                    "lvmlockd" => VolumeAccess::Lvmlockd,
                    "clvmd" => VolumeAccess::Clvmd,
                    _ => return None,
                };
                ("vgname", access)
            } else if resource.is_agent("ocf", None, "LVM") {
                let is_exclusive = read::<Boolean>(resource.parameter("exclusive")) == Some(true);
                (
                    "volgrpname",
                    locks
                        .or(is_exclusive.then(tag))
                        .unwrap_or(VolumeAccess::Unprotected),
                )
            } else {
                return None;
            };
            Some(VolumeGroup {
                resource,
                name: self.literal_parameter(resource, name)?,
                access,
            })
        });
        groups.collect()
    }

    /// Indexes the storage that resources mount or activate.
    pub fn managed_storage(&self) -> ManagedStorage<'_, 'c> {
        let mut storage = ManagedStorage::default();
        for mount in self
            .primitives()
            .iter()
            .filter(|it| it.is_agent("ocf", None, "Filesystem"))
        {
            let entry = |name, key: fn(&str) -> Option<String>| {
                let value = self.literal_parameter(mount, name)?.value;
                Some((key(value.as_str())?, (mount, value.span())))
            };
            storage
                .directories
                .extend(entry("directory", paths::normalize));
            storage.devices.extend(entry("device", canonical_device));
        }

        // A resource for one logical volume leaves the others to the host.
        for group in self
            .volume_groups()
            .iter()
            .filter(|it| it.resource.parameter("lvname").is_none())
        {
            storage.groups.insert(
                group.name.value.as_str(),
                (group.resource, group.name.value.span()),
            );
        }
        storage
    }
}

impl<'v, 'c> ManagedStorage<'v, 'c> {
    /// Returns the resource that mounts this directory or one above it, and whether it is this one.
    pub fn directory(&self, path: &str) -> Option<(Manager<'v, 'c>, bool)> {
        let path = paths::normalize(path)?;
        paths::ancestors(&path).find_map(|it| Some((*self.directories.get(it)?, it == path)))
    }

    /// Returns the resource that mounts a block device.
    pub fn device(&self, device: &str) -> Option<Manager<'v, 'c>> {
        self.devices.get(&canonical_device(device)?).copied()
    }

    /// Returns the resource that activates the volume group of a logical volume.
    pub fn volume_group(&self, device: &str) -> Option<Manager<'v, 'c>> {
        self.groups.get(volume_group_of(device)?.as_str()).copied()
    }
}

/// Returns the volume group in the path of a logical volume: `/dev/vg/lv` or `/dev/mapper/vg-lv`.
pub fn volume_group_of(device: &str) -> Option<String> {
    /// The folders in `/dev` that are not volume groups.
    const FOLDERS: [&str; 9] = [
        "block",
        "cciss",
        "disk",
        "drbd",
        "mapper",
        "md",
        "oracleasm",
        "rbd",
        "zvol",
    ];
    let device = canonical_device(device)?;
    let (group, volume) = device.strip_prefix("/dev/")?.split_once('/')?;
    // The device mapper also names partitions and encrypted disks with a hyphen.
    let is_other = volume.starts_with("part")
        || volume.contains('/')
        || group == "luks"
        || group.starts_with("mpath");
    (!is_other && !FOLDERS.contains(&group)).then(|| group.to_owned())
}

/// Returns one path for the spellings of a block device, such as `UUID=1234` and `/dev/disk/by-uuid/1234`.
fn canonical_device(device: &str) -> Option<String> {
    let tags = [
        ("UUID=", "uuid"),
        ("-U", "uuid"),
        ("LABEL=", "label"),
        ("-L", "label"),
    ];
    let tagged = tags.iter().find_map(|(tag, folder)| {
        Some(format!(
            "/dev/disk/by-{folder}/{}",
            device.strip_prefix(tag)?.trim_matches([' ', '"'])
        ))
    });
    let path = tagged
        .or_else(|| paths::normalize(device))
        .filter(|it| it.starts_with("/dev/"))?;
    Some(paths::logical_volume(&path).unwrap_or(path))
}
