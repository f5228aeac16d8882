//! Paths that mean the same, and paths below others.

/// The folder in which udev names the devices of DRBD by their resources.
const DRBD_BY_RESOURCE: &str = "/dev/drbd/by-res/";

/// A path without what means nothing; none for what is no path, or the root of all.
pub(super) fn tidy(path: &str) -> Option<String> {
    let parts: Vec<_> = path
        .strip_prefix('/')?
        .split('/')
        .filter(|part| !part.is_empty() && *part != ".")
        .collect();
    let is_plain = !parts.is_empty() && !parts.contains(&"..");
    is_plain.then(|| format!("/{}", parts.join("/")))
}

/// A path, and all folders that it is in, the innermost first.
pub(super) fn folders(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| {
        let (folder, _) = path.rsplit_once('/')?;
        (!folder.is_empty()).then_some(folder)
    })
}

/// How a logical volume is called in its volume group, where it is named by the device mapper: `/dev/mapper/vg-lv`, with
/// every hyphen of a name doubled.
pub(super) fn logical_volume(device: &str) -> Option<String> {
    let name = device.strip_prefix("/dev/mapper/")?;
    let bytes = name.as_bytes();
    let is_hyphen = |at: usize| bytes.get(at) == Some(&b'-');
    let mut at = 0;
    while at < bytes.len() {
        if is_hyphen(at) && is_hyphen(at + 1) {
            at += 2;
        } else if is_hyphen(at) {
            let (group, volume) = (name.get(..at)?, name.get(at + 1..)?);
            let plain = |name: &str| name.replace("--", "-");
            return Some(format!("/dev/{}/{}", plain(group), plain(volume)));
        } else {
            at += 1;
        }
    }
    None
}

/// Whether a device belongs to DRBD, and its name does not tell to which resource. `/dev/drbd-vg/lv` is in a volume group.
pub(super) fn is_numbered_drbd(device: &str) -> bool {
    let name = device.strip_prefix("/dev/drbd");
    let is_of_drbd = name.is_some_and(|name| name.starts_with('/') || !name.contains('/'));
    is_of_drbd && !is_named_drbd(device)
}

/// Whether a device is named by its resource of DRBD.
pub(super) fn is_named_drbd(device: &str) -> bool {
    device.starts_with(DRBD_BY_RESOURCE)
}

/// The resource of DRBD by which a device is named, whichever volume it is.
pub(super) fn drbd_resource(device: &str) -> Option<&str> {
    device.strip_prefix(DRBD_BY_RESOURCE)?.split('/').next()
}

/// The number of a device of DRBD.
pub(super) fn drbd_number(device: &str) -> Option<u32> {
    device.strip_prefix("/dev/drbd")?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::{drbd_number, drbd_resource, folders, logical_volume, tidy};

    #[test]
    fn a_path_is_in_folders_by_whole_names() {
        let folders: Vec<_> = folders("/srv/pg/data").collect();
        assert_eq!(folders, ["/srv/pg/data", "/srv/pg", "/srv"]);
    }

    #[test]
    fn a_path_is_tidied_and_what_is_none_is_left_out() {
        assert_eq!(tidy("/srv//pg/"), Some("/srv/pg".to_owned()));
        for other in ["/", "LABEL=data", "nas:/srv", "/srv/../etc", "****"] {
            assert_eq!(tidy(other), None, "{other}");
        }
    }

    #[test]
    fn a_device_of_drbd_has_a_resource_or_a_number() {
        let devices = [
            ("/dev/drbd/by-res/db/0", Some("db"), None),
            ("/dev/drbd/by-res/db", Some("db"), None),
            ("/dev/drbd7", None, Some(7)),
            ("/dev/drbd_db", None, None),
            ("/dev/sdb1", None, None),
        ];
        for (device, resource, number) in devices {
            let found = (drbd_resource(device), drbd_number(device));
            assert_eq!(found, (resource, number), "{device}");
        }
    }

    #[test]
    fn the_device_mapper_doubles_hyphens() {
        let names = [
            ("/dev/mapper/vg_db-data", Some("/dev/vg_db/data")),
            ("/dev/mapper/vg--db-data--1", Some("/dev/vg-db/data-1")),
            ("/dev/mapper/mpatha", None),
            ("/dev/vg/lv", None),
        ];
        for (device, volume) in names {
            assert_eq!(logical_volume(device).as_deref(), volume, "{device}");
        }
    }
}
