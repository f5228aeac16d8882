//! What a new file takes over from the one in whose place it is put: who may do what with it, and what else the system
//! keeps beside the content.

use std::fs::{File, Metadata};
use std::io;

/// Gives `new` the owner, the permissions and the extended attributes of `old`. Each is compared first: a file system
/// that has one owner or mode for all files refuses even to set that.
///
/// # Errors
///
/// Where one of them would be lost. Only the owner may be: whoever is not root owns what they write, as with `sed -i`.
pub(super) fn keep(old: &File, new: &File) -> io::Result<()> {
    let wanted = old.metadata()?;
    give_to_owner(new, &wanted)?;
    // The permissions last: a new owner takes some away, and where there is an access list, they are its mask.
    keep_attributes(old, new)?;
    if new.metadata()?.permissions() != wanted.permissions() {
        new.set_permissions(wanted.permissions())?;
    }
    Ok(())
}

#[cfg(unix)]
fn give_to_owner(new: &File, wanted: &Metadata) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt as _, fchown};

    let has = new.metadata()?;
    if has.gid() != wanted.gid()
        && let Err(error) = fchown(new, None, Some(wanted.gid()))
    {
        let (group, others) = (wanted.mode() >> 3 & 7, wanted.mode() & 7);
        // Where everybody may do the same, the group makes no difference.
        if error.kind() != io::ErrorKind::PermissionDenied || group != others {
            return Err(lost(&format_args!("group {}", wanted.gid()), &error));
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
fn give_to_owner(_: &File, _: &Metadata) -> io::Result<()> {
    Ok(())
}

/// POSIX access lists, security labels, capabilities, and whatever users and programs note beside a file.
#[cfg(target_os = "linux")]
fn keep_attributes(old: &File, new: &File) -> io::Result<()> {
    use xattr::FileExt as _;

    /// The only attribute that a folder hands on to new files: from its default access list.
    const ACCESS_LIST: &str = "system.posix_acl_access";
    /// These sign the old content. The kernel writes them where it needs them.
    const SIGNATURES: [&str; 2] = ["security.evm", "security.ima"];

    let names: Vec<_> = match old.list_xattr() {
        // A file system without attributes.
        Err(error) if error.kind() == io::ErrorKind::Unsupported => return Ok(()),
        names => names?.collect(),
    };
    if !names.iter().any(|name| name == ACCESS_LIST)
        && new.list_xattr()?.any(|name| name == ACCESS_LIST)
    {
        new.remove_xattr(ACCESS_LIST)?;
    }
    for name in names {
        if SIGNATURES.iter().any(|signature| name == *signature) {
            continue;
        }
        let value = old.get_xattr(&name)?;
        let has = new.get_xattr(&name).unwrap_or_default();
        if let Some(value) = value.filter(|value| has.as_ref() != Some(value)) {
            let kept = new.set_xattr(&name, &value);
            kept.map_err(|error| lost(&format_args!("attribute `{}`", name.display()), &error))?;
        }
    }
    Ok(())
}

/// Elsewhere the system has attributes that nobody may set, such as `com.apple.provenance`.
#[cfg(not(target_os = "linux"))]
fn keep_attributes(_: &File, _: &File) -> io::Result<()> {
    Ok(())
}

#[cfg(unix)]
fn lost(what: &dyn std::fmt::Display, error: &io::Error) -> io::Error {
    let message = format!("its {what} would be lost: {error}");
    io::Error::new(error.kind(), message)
}
