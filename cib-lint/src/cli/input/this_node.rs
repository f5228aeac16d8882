//! Reads the host files of this machine for `--live`.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use cib_model::host::{SbdConfig, is_same_host};
use cib_model::{Cluster, SourceFile, parse};

use super::live_corosync::LiveCorosync;
use super::{Input, InputFile};
use crate::input::{self, Note, host};
use crate::system::{identity, live_cib, process};
use crate::text::sanitize::plain;

const UNIT_FOLDERS: [&str; 2] = ["etc/systemd/system", "usr/lib/systemd/system"];
const CLUSTER_UNITS: [&str; 4] = [
    "corosync.service",
    "pacemaker.service",
    "resource-agents-deps.target",
    "sbd.service",
];
/// A disk that does not answer must not block the check.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The files of a node, and notes about those that could not be read.
#[derive(Default)]
pub(super) struct NodeFiles {
    pub(super) files: Vec<InputFile>,
    pub(super) notes: Vec<Note>,
}

/// Returns the name of this machine in its cluster.
pub(in crate::cli) fn name() -> Option<String> {
    if live_cib::is_other() {
        return None;
    }
    identity::node_name()
}

/// Returns whether a path is in one of the folders that have the files of a node.
pub(in crate::cli) fn may_read(path: &Path) -> bool {
    let mut folders = UNIT_FOLDERS.iter().chain(&["etc"]);
    folders.any(|folder| path.starts_with(Path::new("/").join(folder)))
}

/// Reads the files that concern the cluster with this CIB. Nothing is read unless this machine is one of its nodes.
pub(super) fn read(cib: &SourceFile) -> NodeFiles {
    if live_cib::is_other() {
        return NodeFiles::default();
    }
    read_below(
        Path::new("/"),
        cib,
        read_votes(cib, None),
        &|program, arguments| {
            let answer =
                process::run(program, arguments, TIMEOUT)?.ok_or(io::ErrorKind::TimedOut)?;
            if answer.status.success() {
                Ok(answer.stdout)
            } else {
                Err(io::Error::other("the command failed; run cib-lint as root"))
            }
        },
    )
}

/// Reads only the votes, for a user who has named files of the cluster. `named` is the `corosync.conf` among them.
pub(super) fn read_votes(cib: &SourceFile, named: Option<&SourceFile>) -> NodeFiles {
    NodeFiles::from(LiveCorosync::read(cib, named))
}

/// A function that runs a program and returns its output.
type Run<'r> = &'r dyn Fn(&str, &[&str]) -> io::Result<Vec<u8>>;

/// Adds the host files to those of corosync, which `node` has.
fn read_below(root: &Path, cib: &SourceFile, mut node: NodeFiles, run: Run<'_>) -> NodeFiles {
    let Ok(parsed) = parse(cib) else {
        return node;
    };

    let cluster = Cluster::new(&parsed, None);
    let host = fs::read_to_string(root.join("proc/sys/kernel/hostname")).unwrap_or_default();
    if node.files.is_empty()
        && !cluster
            .nodes()
            .unwrap_or_default()
            .iter()
            .any(|it| is_same_host(&it.name, host.trim()))
    {
        let message = "not checked: the files of this machine, because it does not seem to be a node of the cluster";
        let notes = cluster.nodes().map(|_| Note::skipped("/etc", message));
        return NodeFiles {
            files: Vec::new(),
            notes: notes.into_iter().collect(),
        };
    }

    for path in paths(root, &cluster) {
        node.add_file(&path);
    }

    let configs = node
        .files
        .iter()
        .filter(|it| it.source.name().ends_with("/sbd") && cluster.has_watchdog());
    let disks: Vec<_> = configs
        .flat_map(|it| SbdConfig::parse(&it.source).devices())
        .map(|it| it.text.to_owned())
        .collect();
    if !disks.is_empty() {
        let arguments: Vec<_> = disks
            .iter()
            .flat_map(|it| ["-d", it])
            .chain(["dump"])
            .collect();
        node.add("<sbd dump>", run("sbd", &arguments));
    }
    if root.join("run/systemd/system").is_dir() {
        node.add(
            "<systemctl list-unit-files>",
            run(
                "systemctl",
                &["list-unit-files", "--type=service", "--no-pager", "--full"],
            ),
        );
    }
    node
}

/// Returns the paths of the host files that the rules need for this cluster. Not all of them exist.
fn paths(root: &Path, cluster: &Cluster<'_>) -> Vec<PathBuf> {
    let with_extensions = |folder: PathBuf, extensions: &[&str]| {
        let mut files = super::folder::files_in(&folder).unwrap_or_default();
        files.retain(|path| {
            path.extension()
                .and_then(OsStr::to_str)
                .is_some_and(|it| extensions.contains(&it))
        });
        files
    };
    let mut paths = vec![root.join("etc/fstab"), root.join("etc/systemd/system.conf")];
    paths.extend(
        ["etc/sysconfig/sbd", "etc/default/sbd"]
            .iter()
            .map(|it| root.join(it))
            .find(|it| it.exists()),
    );
    if !cluster.volume_groups().is_empty() {
        paths.extend(["etc/lvm/lvm.conf", "etc/lvm/lvmlocal.conf"].map(|it| root.join(it)));
    }
    if cluster.drbd_primitives().next().is_some() {
        paths.push(root.join("etc/drbd.conf"));
        paths.extend(with_extensions(root.join("etc/drbd.d"), &["conf", "res"]));
    }
    let managed = cluster.managed_units();
    let units = managed
        .keys()
        .map(String::as_str)
        .filter(|it| !it.contains('/') && !CLUSTER_UNITS.contains(it));

    for unit in units.chain(CLUSTER_UNITS) {
        for folder in UNIT_FOLDERS.map(|it| root.join(it)) {
            paths.push(folder.join(unit));
            paths.extend(with_extensions(folder.join(format!("{unit}.d")), &["conf"]));
        }
    }
    paths
}

impl From<LiveCorosync> for NodeFiles {
    fn from(live: LiveCorosync) -> Self {
        let sources = live.conf.into_iter().chain(live.running);
        Self {
            files: sources.map(live_file).collect(),
            notes: Vec::from_iter(live.note.map(Note::NotChecked)),
        }
    }
}

fn live_file(source: SourceFile) -> InputFile {
    InputFile {
        input: Input::Live,
        source,
        origin: PathBuf::from("."),
    }
}

impl NodeFiles {
    fn add_file(&mut self, path: &Path) {
        // A masked unit is a link to `/dev/null`.
        if path.is_file() {
            self.add(&path.to_string_lossy(), super::bytes(path));
        }
    }

    /// Adds a file. One that cannot be read gets a note, but does not fail the run: the user has not asked for it.
    fn add(&mut self, name: &str, bytes: io::Result<Vec<u8>>) {
        if bytes.as_ref().is_ok_and(|it| it.trim_ascii().is_empty()) {
            return;
        }

        let bytes = bytes.map_err(|error| format!("{}: {error}", plain(name)));
        match bytes.and_then(|bytes| input::decode(name, bytes).map_err(|error| error.to_string()))
        {
            Ok(source) if host::kind(&source).is_some() => self.files.push(live_file(source)),
            Ok(_) => {}
            Err(reason) => self
                .notes
                .push(Note::skipped(name, format!("not checked: {reason}"))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CIB: &str = r#"<configuration>
      <crm_config><cluster_property_set id="o"><nvpair id="w" name="have-watchdog" value="true"/></cluster_property_set></crm_config>
      <nodes><node id="1" uname="node1"/></nodes>
      <resources><primitive id="web" class="systemd" type="httpd"/></resources>
    </configuration>"#;

    fn read_as(host: &str, run: Run<'_>) -> (Vec<String>, Vec<String>) {
        let root = tempfile::tempdir().unwrap();
        for (path, text) in [
            ("proc/sys/kernel/hostname", host),
            ("etc/default/sbd", "SBD_DEVICE=/dev/a;/dev/b\n"),
            ("etc/lvm/lvm.conf", "global {\n}\n"),
            ("etc/systemd/system/httpd.service.d/a.conf", "[Service]\n"),
            ("etc/systemd/system/other.service", "[Service]\n"),
        ] {
            let path = root.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }

        let node = read_below(
            root.path(),
            &SourceFile::new("<live>", CIB),
            NodeFiles::default(),
            run,
        );
        let names = node.files.iter().map(|file| {
            file.source
                .name()
                .replace(&*root.path().to_string_lossy(), "")
        });
        (
            names.collect(),
            node.notes.iter().map(Note::to_string).collect(),
        )
    }

    #[test]
    fn reads_only_files_that_concern_the_cluster() {
        let (names, notes) = read_as("node1.example.com\n", &|program, arguments| {
            assert_eq!(
                (program, arguments.join(" ").as_str()),
                ("sbd", "-d /dev/a -d /dev/b dump")
            );
            Ok(b"==Dumping header on disk /dev/a\n".to_vec())
        });
        assert_eq!(
            names,
            [
                "/etc/default/sbd",
                "/etc/systemd/system/httpd.service.d/a.conf",
                "<sbd dump>"
            ]
        );
        assert!(notes.is_empty(), "{notes:?}");
    }

    #[test]
    fn notes_failed_command_and_foreign_machine() {
        let fails: Run<'_> = &|_, _| Err(io::ErrorKind::TimedOut.into());
        assert_eq!(
            read_as("node1", fails).1,
            ["not checked: <sbd dump>: timed out"]
        );
        let (names, notes) = read_as("laptop", fails);
        assert!(names.is_empty() && notes[0].contains("does not seem to be a node"));
    }
}
