//! Normalizes and compares file and device paths.

/// The directory in which udev names DRBD devices by their DRBD resource.
const DRBD_BY_RESOURCE: &str = "/dev/drbd/by-res/";

/// Normalizes an absolute path by removing empty and `.` components. Returns `None` for `/`, a relative path, or a path
/// with `..`.
pub(crate) fn normalize(path: &str) -> Option<String> {
    let parts: Vec<_> = path
        .strip_prefix('/')?
        .split('/')
        .filter(|part| !part.is_empty() && *part != ".")
        .collect();
    let is_plain = !parts.is_empty() && !parts.contains(&"..");
    is_plain.then(|| format!("/{}", parts.join("/")))
}

/// Returns a path and its parent directories, innermost first.
pub(crate) fn ancestors(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| {
        let (folder, _) = path.rsplit_once('/')?;
        (!folder.is_empty()).then_some(folder)
    })
}

/// Converts a device mapper path `/dev/mapper/vg-lv` to `/dev/vg/lv`. The device mapper doubles each hyphen within a
/// name.
pub(crate) fn logical_volume(device: &str) -> Option<String> {
    let name = device.strip_prefix("/dev/mapper/")?;
    let bytes = name.as_bytes();
    let is_hyphen = |at: usize| bytes.get(at) == Some(&b'-');
    let mut at = 0;
    while at < bytes.len() {
        if is_hyphen(at) && is_hyphen(at + 1) {
            at += 2;
        } else if is_hyphen(at) {
            let group = name.get(..at)?;
            let volume = name.get(at + 1..)?;
            let plain = |name: &str| name.replace("--", "-");
            return Some(format!("/dev/{}/{}", plain(group), plain(volume)));
        } else {
            at += 1;
        }
    }
    None
}

/// Returns one name for all spellings of a block device in a mount, such as `UUID=1a`, `-U 1a` and
/// `/dev/disk/by-uuid/1a`. Returns `None` for anything else.
pub(crate) fn block_device(source: &str) -> Option<String> {
    for (prefix, by) in [
        ("UUID=", "uuid"),
        ("-U", "uuid"),
        ("LABEL=", "label"),
        ("-L", "label"),
    ] {
        if let Some(name) = source.strip_prefix(prefix) {
            return Some(format!(
                "/dev/disk/by-{by}/{}",
                name.trim_matches([' ', '"'])
            ));
        }
    }
    let path = normalize(source).filter(|it| it.starts_with("/dev/"))?;
    Some(logical_volume(&path).unwrap_or(path))
}

/// Returns the mount point of a systemd mount unit: `srv-my\x2ddata.mount` is `/srv/my-data`.
pub(crate) fn mount_unit(unit: &str) -> Option<String> {
    let path = unit.strip_suffix(".mount")?.replace('-', "/");
    normalize(&format!("/{}", path.replace("\\x2d", "-")))
}

/// Returns whether a path is a DRBD device that does not name its DRBD resource, such as `/dev/drbd0`.
/// `/dev/drbd-vg/lv` is a logical volume instead.
pub(crate) fn is_numbered_drbd(device: &str) -> bool {
    let name = device.strip_prefix("/dev/drbd");
    let is_of_drbd = name.is_some_and(|name| name.starts_with('/') || !name.contains('/'));
    is_of_drbd && !is_named_drbd(device)
}

/// Returns whether a path is under `/dev/drbd/by-res/`.
pub(crate) fn is_named_drbd(device: &str) -> bool {
    device.starts_with(DRBD_BY_RESOURCE)
}

/// Returns the DRBD resource in a path such as `/dev/drbd/by-res/db/0`, ignoring the volume.
pub(crate) fn drbd_resource(device: &str) -> Option<&str> {
    device.strip_prefix(DRBD_BY_RESOURCE)?.split('/').next()
}

/// Returns the minor number in a path such as `/dev/drbd7`.
pub(crate) fn drbd_number(device: &str) -> Option<u32> {
    device.strip_prefix("/dev/drbd")?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::{ancestors, drbd_number, drbd_resource, logical_volume, normalize};

    #[test]
    fn lists_ancestors_innermost_first() {
        let ancestors: Vec<_> = ancestors("/srv/pg/data").collect();
        assert_eq!(ancestors, ["/srv/pg/data", "/srv/pg", "/srv"]);
    }

    #[test]
    fn normalizes_paths_and_rejects_non_paths() {
        assert_eq!(normalize("/srv//pg/"), Some("/srv/pg".to_owned()));
        for other in ["/", "LABEL=data", "nas:/srv", "/srv/../etc", "****"] {
            assert_eq!(normalize(other), None, "{other}");
        }
    }

    #[test]
    fn parses_drbd_resource_and_minor_number() {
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
    fn converts_device_mapper_paths() {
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
