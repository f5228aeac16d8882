//! Classifies files by name, for cases that their content does not decide.

use std::path::Path;

/// Words in the names of backup copies, as made by users, editors, package managers, Pacemaker and compressors.
const BACKUP_WORDS: &[&str] = &[
    "backup", "bak", "bz2", "copia", "copie", "copy", "dpkg", "gz", "kopie", "old", "orig", "raw",
    "rpmnew", "rpmsave", "save", "saved", "tar", "tgz", "xz", "zip", "zst",
];

/// Extensions of files that contain a CIB. `txt` is not one: `cib.txt` of `crm report` is crm output.
const FORMATS: &[&str] = &["xml", "raw", "bz2", "gz", "xz", "zst", "tar", "tgz", "zip"];

/// The last words in the names of files that belong to another file: Pacemaker's checksums and counters, other checksums and
/// signatures, the swap and undo files of Vim, and the download marks of Windows (`:Zone.Identifier`).
const SIDECARS: &[&str] = &[
    "sig",
    "last",
    "md5",
    "md5sum",
    "sha1",
    "sha256",
    "sha256sum",
    "sha512",
    "asc",
    "swp",
    "swo",
    "swn",
    "un",
    "identifier",
];

const ARCHIVES: &[&str] = &["tar", "tgz", "tbz", "tbz2", "txz", "tzst", "zip"];
const UNSUPPORTED_ARCHIVES: &[&str] = &["7z", "rar"];
const COMPRESSIONS: &[&str] = &["bz2", "gz", "xz", "zst", "lz", "lz4"];

/// Returns whether a file is named like a CIB or `corosync.conf`, so that it must not be skipped silently.
pub(crate) fn is_named_like_configuration(path: &Path) -> bool {
    let name = name(path);
    let mut words = words(&name).into_iter().rev();
    let is_conf = words.find(|word| !BACKUP_WORDS.contains(word)) == Some("conf");
    is_named_like_cib(path) || (name.starts_with("corosync") && is_conf && !is_sidecar(path))
}

/// Returns whether a file has an extension that only cluster configurations have: `db.crm`, `db.cib`.
#[cfg(feature = "cli")]
pub(crate) fn has_cluster_extension(path: &Path) -> bool {
    let name = name(path);
    let extension = name.rsplit_once('.').map(|(_, extension)| extension);
    matches!(extension, Some("crm" | "cib")) && !is_sidecar(path)
}

/// Returns whether an editor, an operating system or a checksum tool has created the file for another one.
pub(crate) fn is_sidecar(path: &Path) -> bool {
    let name = name(path);
    // The resource forks of macOS, and the locks of Emacs and LibreOffice.
    ["._", ".#", ".~lock."]
        .iter()
        .any(|it| name.starts_with(it))
        || (words(&name).last().is_some_and(|it| SIDECARS.contains(it)) && name.contains('.'))
}

/// Returns whether a file has the name of an archive, such as `report.tar.zst`.
pub(crate) fn is_archive(path: &Path) -> bool {
    let name = name(path);
    let mut extensions = name.split('.').skip(1).collect::<Vec<_>>().into_iter();
    let format = extensions.rfind(|it| !COMPRESSIONS.contains(it));
    let is_archive =
        format.is_some_and(|it| ARCHIVES.contains(&it)) || is_unsupported_archive(&name);
    is_archive && !is_sidecar(path)
}

/// Returns whether a file has the name of an archive in a format that cib-lint cannot read.
pub(crate) fn is_unsupported_archive(name: &str) -> bool {
    let extension = name.rsplit_once('.').map(|(_, it)| it.to_lowercase());
    extension.is_some_and(|it| UNSUPPORTED_ARCHIVES.contains(&&*it))
}

/// Returns whether the name suggests a cluster file. Use it when the content cannot be read.
#[cfg(feature = "cli")]
pub(crate) fn may_be_configuration(path: &Path) -> bool {
    is_named_like_configuration(path) || (words(&name(path)).contains(&"xml") && !is_sidecar(path))
}

/// Returns whether a file is named like a CIB.
pub(crate) fn is_named_like_cib(path: &Path) -> bool {
    let name = name(path);
    let words = words(&name);
    let is_cib = |word: &&str| {
        let word = word.trim_matches(|c: char| c.is_ascii_digit());
        word.starts_with("cib") || word.ends_with("cib")
    };
    // In `parse_cib_xml.py`, `xml` is only a word.
    let extensions = name
        .split_once('.')
        .map_or(&*name, |(_, extensions)| extensions);
    let has_format = self::words(extensions)
        .iter()
        .any(|word| FORMATS.contains(word));
    let is_named = words.iter().any(is_cib) && has_format;
    (is_named || is_scheduler_input(path)) && !is_sidecar(path)
}

/// Returns whether a file is named like a backup or an older version: `cib.xml.bak`, `cib (1).xml`,
/// `cib-2024-01-31.xml`.
pub(crate) fn is_backup(path: &Path) -> bool {
    let name = name(path);
    let is_digits = |word: &str| !word.is_empty() && word.bytes().all(|b| b.is_ascii_digit());
    let is_date = |word: &str| match word.len() {
        4 => word.starts_with("20"),
        8 | 10 | 12 | 14 => true,
        _ => false,
    };
    let mut words = words(&name).into_iter();
    let is_numbered = name.split_once('(').is_some_and(|(_, rest)| {
        rest.split_once(')')
            .is_some_and(|(number, _)| is_digits(number))
    });
    let is_rotated = name.rsplit('.').next().is_some_and(is_digits);
    words.any(|word| BACKUP_WORDS.contains(&word) || (is_digits(word) && is_date(word)))
        || name.ends_with(['~', '#'])
        || is_numbered
        || is_rotated
        || is_scheduler_input(path)
}

/// Returns whether a file is named like a saved scheduler input, such as `pe-input-7.bz2`.
pub(crate) fn is_scheduler_input(path: &Path) -> bool {
    let name = name(path);
    ["pe-input-", "pe-warn-", "pe-error-"]
        .iter()
        .any(|start| name.starts_with(start))
// crmsh adds the graph of each transition.
&& !words(&name).iter().any(|word| matches!(*word, "dot" | "png" | "svg"))
}

/// Returns whether the name of `path` starts with the name of `other`.
#[cfg(feature = "cli")]
pub(crate) fn is_named_after(path: &Path, other: &Path) -> bool {
    name(path).starts_with(&name(other))
}

/// Returns whether a file is named like a log with messages of the cluster, also a rotated one such as `messages-20260701.xz`.
pub(crate) fn is_log(path: &Path) -> bool {
    const STARTS: [&str; 9] = [
        "pacemaker.log",
        "corosync.log",
        "cluster-log",
        "ha-log",
        "ha.txt",
        "daemon.log",
        "syslog",
        "messages",
        "journal",
    ];
    let name = name(path);
    // sos keeps the end of a large log as `var.log.pacemaker.pacemaker.log.tailed`.
    let is_tail_of = |start: &str| name.ends_with(".tailed") && name.contains(&format!(".{start}"));
    STARTS
        .iter()
        .any(|start| name.starts_with(start) || is_tail_of(start))
        && !words(&name).iter().any(|word| {
            matches!(
                *word,
                "info" | "conf" | "service" | "socket" | "xml" | "crm" | "usage" | "boots"
            )
        })
        && !is_archive(path)
}

/// Returns whether the name of a file suggests any log, such as `node1-journal.txt` or `ansible.log.1`.
#[cfg(feature = "cli")]
pub(crate) fn may_be_log(path: &Path) -> bool {
    const WORDS: [&str; 5] = ["log", "logs", "syslog", "messages", "journal"];
    words(&name(path)).iter().any(|word| WORDS.contains(word))
}

fn name(path: &Path) -> String {
    let name = path.file_name().unwrap_or_default();
    name.to_string_lossy().to_lowercase()
}

fn words(name: &str) -> Vec<&str> {
    let words = name.split(|c: char| !c.is_alphanumeric());
    words.filter(|word| !word.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_configuration_file_names() {
        for name in [
            "cib.xml",
            "CIB.XML",
            "cib-prod.xml",
            "node1-cib.xml",
            "mycib.xml",
            "cib2.xml",
            "cib-7.raw",
            "cib (1).xml",
            "cib.xml.bz2",
            "cib.tar.gz",
            "pe-input-12.bz2",
            "pe-warn-3",
            "corosync.conf",
            "corosync-node1.conf",
            "corosync.conf.gz",
            "corosync.conf.bak",
        ] {
            assert!(is_named_like_configuration(Path::new(name)), "{name}");
        }

        for name in [
            "mysql.cnf",
            "recibo.xml",
            "cib.sh",
            "parse_cib_xml.pyc",
            "cib-xml.md",
            "cib.txt",
            "cib-7.raw.sig",
            "cib.xml.sig",
            "cib.last",
            "._cib.xml",
            ".cib.xml.swp",
            "cib.xml:Zone.Identifier",
            "cib.xml.sha256",
            "pe-input.last",
            "corosync.conf.5",
            "network.xml",
            "picture.png",
        ] {
            assert!(!is_named_like_configuration(Path::new(name)), "{name}");
        }
    }

    #[test]
    fn recognizes_backup_file_names() {
        for name in [
            "cib.xml~",
            "cib.xml.bak",
            "cib.xml.1",
            "cib (1).xml",
            "cib - Copy.xml",
            "cib-2024-01-31.xml",
            "cib.xml.20240131",
            "cib-0.raw",
            "cib.xml.gz",
            "pe-input-0",
            "old_cib.xml",
        ] {
            assert!(is_backup(Path::new(name)), "{name}");
        }

        for name in [
            "cib.xml",
            "cib-1.xml",
            "cib2.xml",
            "cib-prod.xml",
            "golden.xml",
            "cib (prod).xml",
        ] {
            assert!(!is_backup(Path::new(name)), "{name}");
        }
    }
}
