//! Compares the paths of disks. A disk has many names, so only two names of the same kind can show different disks.
//!
//! Sources: the udev rules `60-persistent-storage.rules` of systemd and `13-dm-disk.rules` of LVM; kpartx(8).

/// The kind of name that a path gives to a disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Naming {
    /// The world-wide id, in `wwn-0x6001…`, `scsi-36001…` or the name of a multipath device.
    WorldWideId,
    /// The name of a multipath device, or of another device of the device mapper.
    Mapper,
    /// A name that the kernel assigns in the order in which it finds the disks.
    Kernel,
    /// Any other name, of which one disk can have several.
    Other,
}

/// A disk or one of its partitions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskName {
    naming: Naming,
    disk: String,
    partition: Option<String>,
}

/// The prefixes after which udev puts a world-wide id.
const ID_PREFIXES: [&str; 3] = [
    "/dev/disk/by-id/wwn-0x",
    "/dev/disk/by-id/scsi-3",
    "/dev/disk/by-id/dm-uuid-mpath-3",
];

/// The prefixes of a name of the device mapper.
const MAPPER_PREFIXES: [&str; 2] = ["/dev/mapper/", "/dev/disk/by-id/dm-name-"];

/// The number of hexadecimal digits in the shortest world-wide id.
const MIN_ID_LENGTH: usize = 16;

impl DiskName {
    /// Parses a path. Returns `None` unless it is in `/dev`.
    pub fn parse(path: &str) -> Option<Self> {
        let name = path.strip_prefix("/dev/")?;
        let (path, partition) = split_partition(path, is_kernel_name(name));
        let (naming, disk) = match (world_wide_id(path), strip_any(path, &MAPPER_PREFIXES)) {
            (Some(id), _) => (Naming::WorldWideId, id.to_ascii_lowercase()),
            (None, Some(name)) => (Naming::Mapper, name.to_owned()),
            _ if is_kernel_name(name) => (Naming::Kernel, path.to_owned()),
            _ => (Naming::Other, path.to_owned()),
        };
        Some(Self {
            naming,
            disk,
            partition: partition.map(str::to_owned),
        })
    }

    /// Returns whether the name can refer to another disk on another node, or after a reboot.
    pub fn is_unstable(&self) -> bool {
        self.naming == Naming::Kernel
    }

    /// Returns the world-wide id of the disk, in lower case. No other name identifies a disk outside its cluster.
    pub fn world_wide_id(&self) -> Option<&str> {
        (self.naming == Naming::WorldWideId).then_some(&self.disk)
    }

    /// Returns whether both names certainly share blocks: they are equal, or one is a partition of the other.
    pub fn overlaps(&self, other: &Self) -> bool {
        let are_apart = self.partition.is_some()
            && other.partition.is_some()
            && self.partition != other.partition;
        self.naming == other.naming && self.disk == other.disk && !are_apart
    }

    /// Returns whether this is certainly not on the physical disk `disk`.
    pub(crate) fn is_outside(&self, disk: &Self) -> bool {
        let is_comparable = match self.naming {
            Naming::WorldWideId => true,
            // `vg-lv` is a logical volume, and `dm-3` may be one.
            Naming::Mapper | Naming::Kernel => !self.disk.contains('-'),
            Naming::Other => false,
        };
        // kpartx appends the number of a partition directly if the name ends with a letter.
        let rest = self.disk.strip_prefix(&disk.disk);
        let may_be_partition = rest.is_some_and(|rest| {
            let number = rest.trim_start_matches('p');
            number.bytes().all(|byte| byte.is_ascii_digit())
        });
        is_comparable && self.naming == disk.naming && !may_be_partition
    }
}

/// Returns the world-wide id that the path of a whole disk contains.
fn world_wide_id(path: &str) -> Option<&str> {
    let id = match strip_any(path, &MAPPER_PREFIXES) {
        // The device mapper accepts any name, so a short one is not an id.
        Some(name) if name.len() <= MIN_ID_LENGTH => return None,
        Some(name) => name.strip_prefix('3')?,
        None => strip_any(path, &ID_PREFIXES)?,
    };
    let is_hexadecimal = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_hexadecimal.then_some(id)
}

fn strip_any<'a>(path: &'a str, prefixes: &[&str]) -> Option<&'a str> {
    prefixes.iter().find_map(|prefix| path.strip_prefix(prefix))
}

/// Returns whether a name in `/dev` is one such as `sdb`, `vdb1` or `nvme0n1`.
fn is_kernel_name(name: &str) -> bool {
    let prefixes = ["sd", "vd", "dm-", "nvme"];
    !name.contains('/') && prefixes.iter().any(|prefix| name.starts_with(prefix))
}

/// Splits the number of a partition from a path: `…-part1`, `/dev/sdb1`, `/dev/nvme0n1p1` or `/dev/mapper/mpatha1`.
fn split_partition(path: &str, is_of_kernel: bool) -> (&str, Option<&str>) {
    let stem = path.trim_end_matches(|c: char| c.is_ascii_digit());
    let number = &path[stem.len()..];
    let name = stem.rsplit('/').next().unwrap_or_default();
    let after_digit = stem
        .strip_suffix('p')
        .filter(|disk| disk.ends_with(|c: char| c.is_ascii_digit()));
    let is_lettered = (is_of_kernel && name.starts_with(['s', 'v']))
        || (name.starts_with("mpath") && name.len() == "mpatha".len());
    let disk = ["-part", "_part"]
        .iter()
        .find_map(|separator| stem.strip_suffix(separator))
        .or(after_digit)
        .or(is_lettered.then_some(stem));
    match disk {
        Some(disk) if !number.is_empty() => (disk, Some(number)),
        _ => (path, None),
    }
}

#[cfg(test)]
mod tests {
    use super::DiskName;

    /// Returns whether two disks overlap, and whether the first is certainly outside the second.
    fn compare(one: &str, other: &str) -> (bool, bool) {
        let [one, other] = [one, other].map(|name| {
            let path = format!("/dev/{name}").replace("ID", "6001405aaaa0001b");
            DiskName::parse(&path).unwrap()
        });
        (one.overlaps(&other), one.is_outside(&other))
    }

    #[test]
    fn recognizes_one_disk_under_several_names() {
        for (one, other) in [
            ("disk/by-id/wwn-0xID", "disk/by-id/scsi-3ID"),
            ("disk/by-id/wwn-0xID-part1", "mapper/3ID"),
            ("disk/by-id/dm-name-data", "mapper/data"),
            ("mapper/mpatha1", "mapper/mpatha"),
            ("sdb1", "sdb"),
            ("nvme0n1p2", "nvme0n1"),
            ("disk/by-label/data", "disk/by-label/data"),
        ] {
            assert_eq!(compare(one, other), (true, false), "{one} {other}");
        }
    }

    #[test]
    fn tells_disks_apart_only_by_the_same_naming() {
        for (one, other, is_outside) in [
            ("disk/by-id/wwn-0xID0a", "disk/by-id/scsi-3ID0b", true),
            ("disk/by-id/wwn-0x60a1", "disk/by-id/wwn-0x60b2", true),
            ("mapper/3a", "disk/by-id/wwn-0x60b2", false),
            ("mapper/logs", "mapper/data-lun", true),
            ("sdc1", "sdb", true),
            ("sdb2", "sdb1", false),
            ("mapper/data1", "mapper/data", false),
            ("mapper/vg-data", "mapper/mpatha", false),
            ("sdc", "disk/by-id/wwn-0xID", false),
            ("disk/by-path/a", "disk/by-path/b", false),
        ] {
            assert_eq!(compare(one, other), (false, is_outside), "{one} {other}");
        }
    }
}
