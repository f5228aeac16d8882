//! Copies the owner, permissions and extended attributes of a file to its replacement.

use std::fs::{File, Metadata};
use std::io;

/// The extended attribute that holds the ACL. A new file inherits it from the default ACL of its folder.
const ACCESS_LIST: &str = "system.posix_acl_access";

/// Gives `new` the owner, permissions and extended attributes of `old`. Each is compared first: a file system with one
/// owner or mode for all files refuses to set even the same value.
///
/// # Errors
///
/// Fails if one of them would be lost, except for the owner: users other than root own the files that they write, as
/// with `sed -i`.
pub(super) fn copy_metadata(old: &File, new: &File) -> io::Result<()> {
    let wanted = old.metadata()?;
    copy_owner(new, &wanted)?;
    // Set the permissions last: changing the owner clears some bits, and with an ACL they are its mask.
    copy_xattrs(old, new, &[])?;
    if new.metadata()?.permissions() != wanted.permissions() {
        new.set_permissions(wanted.permissions())?;
    }
    Ok(())
}

/// Like [`copy_metadata`], but `new` keeps its own mode, and does not get the ACL.
pub(super) fn copy_all_but_permissions(old: &File, new: &File) -> io::Result<()> {
    copy_owner(new, &old.metadata()?)?;
    copy_xattrs(old, new, &[ACCESS_LIST])
}

#[cfg(unix)]
pub(super) fn can_others_read(file: &File) -> io::Result<bool> {
    use std::os::unix::fs::MetadataExt as _;
    Ok(file.metadata()?.mode() & 0o004 != 0)
}

#[cfg(not(unix))]
pub(super) fn can_others_read(_: &File) -> io::Result<bool> {
    Ok(false)
}

#[cfg(unix)]
fn copy_owner(new: &File, wanted: &Metadata) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt as _, fchown};

    let has = new.metadata()?;
    if has.gid() != wanted.gid()
        && let Err(error) = fchown(new, None, Some(wanted.gid()))
    {
        let group = wanted.mode() >> 3 & 7;
        let others = wanted.mode() & 7;
        // If group and others have the same permissions, the group makes no difference.
        if error.kind() != io::ErrorKind::PermissionDenied || group != others {
            return Err(metadata_lost_error(
                &format_args!("group {}", wanted.gid()),
                &error,
            ));
        }
    }
    if has.uid() == wanted.uid() {
        return Ok(());
    }

    match fchown(new, Some(wanted.uid()), None) {
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(()),
        given => given,
    }
}

#[cfg(not(unix))]
fn copy_owner(_: &File, _: &Metadata) -> io::Result<()> {
    Ok(())
}

/// Copies the extended attributes: POSIX ACLs, security labels, capabilities and user attributes.
#[cfg(target_os = "linux")]
fn copy_xattrs(old: &File, new: &File, except: &[&str]) -> io::Result<()> {
    use xattr::FileExt as _;

    /// Signatures of the old content. The kernel writes new ones where needed.
    const SIGNATURES: [&str; 2] = ["security.evm", "security.ima"];

    let names: Vec<_> = match old.list_xattr() {
        // The file system has no extended attributes.
        Err(error) if error.kind() == io::ErrorKind::Unsupported => return Ok(()),
        names => names?.collect(),
    };
    if !names.iter().any(|name| name == ACCESS_LIST)
        && new.list_xattr()?.any(|name| name == ACCESS_LIST)
    {
        new.remove_xattr(ACCESS_LIST)?;
    }

    for name in names {
        if SIGNATURES
            .iter()
            .chain(except)
            .any(|left_out| name == *left_out)
        {
            continue;
        }

        let value = old.get_xattr(&name)?;
        let has = new.get_xattr(&name).unwrap_or_default();
        if let Some(value) = value.filter(|value| has.as_ref() != Some(value)) {
            let kept = new.set_xattr(&name, &value);
            kept.map_err(|error| {
                metadata_lost_error(&format_args!("attribute `{}`", name.display()), &error)
            })?;
        }
    }
    Ok(())
}

/// Copies nothing: other systems have attributes that cannot be set, such as `com.apple.provenance`.
#[cfg(not(target_os = "linux"))]
fn copy_xattrs(_: &File, _: &File, _: &[&str]) -> io::Result<()> {
    Ok(())
}

#[cfg(unix)]
fn metadata_lost_error(what: &dyn std::fmt::Display, error: &io::Error) -> io::Error {
    let message = format!("its {what} would be lost: {error}");
    io::Error::new(error.kind(), message)
}
