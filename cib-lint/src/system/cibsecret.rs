//! Reads the values that `cibsecret` keeps outside the CIB, as the fencer does.
//!
//! Source: `pcmk__substitute_secrets` in Pacemaker's `lib/common/cib_secrets.c`.

use std::path::Path;
use std::{fs, io};

use md5::{Digest as _, Md5};

const FOLDER: &str = "/var/lib/pacemaker/lrm/secrets";

/// The reason why a stored value is not available.
#[derive(Debug, thiserror::Error)]
pub(crate) enum SecretError {
    #[error("is missing on this node")]
    Missing,
    #[error("does not match its checksum on this node")]
    Damaged,
    #[error("cannot be read: {0}")]
    Unreadable(io::Error),
}

/// Returns the stored value of a resource's parameter.
pub(crate) fn read(resource: &str, parameter: &str) -> Result<String, SecretError> {
    read_below(Path::new(FOLDER), resource, parameter)
}

fn read_below(folder: &Path, resource: &str, parameter: &str) -> Result<String, SecretError> {
    // No name may lead out of the folder.
    if [resource, parameter]
        .iter()
        .any(|name| name.contains('/') || name.starts_with('.'))
    {
        return Err(SecretError::Missing);
    }

    let first_line = |name: &str| match fs::read_to_string(folder.join(resource).join(name)) {
        Ok(text) => Ok(text
            .lines()
            .next()
            .unwrap_or_default()
            .trim_ascii_end()
            .to_owned()),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Err(SecretError::Missing),
        Err(error) => Err(SecretError::Unreadable(error)),
    };
    let value = first_line(parameter)?;
    let checksum = first_line(&format!("{parameter}.sign"))?;
    let actual = u128::from_be_bytes(Md5::digest(&value).into());
    if checksum.eq_ignore_ascii_case(&format!("{actual:032x}")) {
        Ok(value)
    } else {
        Err(SecretError::Damaged)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_only_values_with_a_matching_checksum() {
        let folder = tempfile::tempdir().unwrap();
        let device = folder.path().join("fence");
        fs::create_dir(&device).unwrap();
        let read = |parameter| read_below(folder.path(), "fence", parameter);
        fs::write(device.join("password"), "hunter2\n").unwrap();
        assert!(matches!(read("password"), Err(SecretError::Missing)));
        fs::write(
            device.join("password.sign"),
            "2ab96390c7dbe3439de74d0c9b0b1767\n",
        )
        .unwrap();
        assert_eq!(read("password").unwrap(), "hunter2");
        assert!(matches!(
            read("../fence/password"),
            Err(SecretError::Missing)
        ));
        fs::write(device.join("password"), "hunter3\n").unwrap();
        assert!(matches!(read("password"), Err(SecretError::Damaged)));
    }
}
