//! Finds what `--live` knows about the votes: `corosync.conf`, and what the running corosync has loaded.

use std::path::Path;

use cib_model::corosync::CorosyncConf;
use cib_model::{Cluster, SourceFile, parse};

use crate::input;
use crate::report::not_checked::{Cause, NotChecked, Topic};
use crate::system::corosync::Corosync;
use crate::system::live_cib;
use crate::text::sanitize::plain;

const PATH: &str = "etc/corosync/corosync.conf";

/// The votes of the running cluster, as far as this machine knows them.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct LiveCorosync {
    /// This machine's `corosync.conf`, unless the user has named another.
    pub conf: Option<SourceFile>,
    /// The output of `corosync-quorumtool -s`.
    pub running: Option<SourceFile>,
    /// What is assumed or not checked instead.
    pub note: Option<NotChecked>,
}

impl LiveCorosync {
    /// Asks this machine about the cluster with this CIB. `named` is the `corosync.conf` that the user has named.
    pub fn read(cib: &SourceFile, named: Option<&SourceFile>) -> Self {
        if live_cib::is_other() {
            return Self::default();
        }
        Self::read_below(Path::new("/"), cib, named, Corosync::ask())
    }

    fn read_below(
        root: &Path,
        cib: &SourceFile,
        named: Option<&SourceFile>,
        corosync: Corosync,
    ) -> Self {
        let mut live = Self::default();
        let help = match corosync {
            // The file of a remote node is an old copy, or the example of the package.
            Corosync::NotRunning => return live,
            Corosync::Running(output) => {
                let output = *output;
                live.running = Some(output);
                None
            }
            Corosync::Denied => Some("to check that, run as root or with `sg haclient`"),
            Corosync::Unknown => Some("find out why `corosync-quorumtool -s` fails"),
        };

        let path = root.join(PATH);
        if named.is_none() && path.is_file() {
            match read_file(&path) {
                Ok(conf) => live.conf = Some(conf).filter(|conf| live.belongs_to(conf, cib)),
                // This does not fail the run: the user has not asked for the file.
                Err(reason) => {
                    let message = format!("not checked: {reason}");
                    let name = path.to_string_lossy();
                    live.note = Some(NotChecked::new(Cause::Skipped, name, message));
                }
            }
        }

        if let Some(help) = help.filter(|_| named.is_some() || live.conf.is_some()) {
            let message =
                "the running corosync has loaded corosync.conf, and any quorum device votes";
            let mut note = NotChecked::new(Cause::Assumed, cib.name(), message);
            note.help = Some(help.to_owned());
            live.note = Some(note.about(Topic::Quorum));
        }
        live
    }

    /// Returns whether a file has the name of the cluster. The package installs an example, and corosync can run with a
    /// file in another place.
    fn belongs_to(&self, conf: &SourceFile, cib: &SourceFile) -> bool {
        let Ok(parsed) = parse(cib) else {
            return false;
        };
        let cluster = Cluster::new(&parsed, None);
        let name = cluster.option("cluster-name").map(|it| it.value.as_str());
        let conf = CorosyncConf::parse(conf);
        let written = conf.value("totem.cluster_name").map(|entry| entry.value);
        name == written && (name.is_some() || self.running.is_some())
    }
}

fn read_file(path: &Path) -> Result<SourceFile, String> {
    let name = path.to_string_lossy();
    let bytes = super::bytes(path).map_err(|error| format!("{}: {error}", plain(&name)))?;
    input::decode(&name, bytes).map_err(|error| error.to_string())
}

/// Returns this machine's `corosync.conf`, if it is readable, and belongs to the running cluster with this CIB.
pub fn local_corosync_conf(cib: &SourceFile) -> Option<SourceFile> {
    LiveCorosync::read(cib, None).conf
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const CIB: &str = r#"<crm_config><cluster_property_set id="o">
      <nvpair id="n" name="cluster-name" value="lab"/>
    </cluster_property_set></crm_config>"#;

    fn read(cluster_name: &str, corosync: Corosync) -> LiveCorosync {
        let root = tempfile::tempdir().unwrap();
        let path = root.path().join(PATH);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(
            path,
            format!("totem {{\n  cluster_name: {cluster_name}\n}}\n"),
        )
        .unwrap();
        LiveCorosync::read_below(root.path(), &SourceFile::new("<live>", CIB), None, corosync)
    }

    #[test]
    fn drops_file_only_if_no_corosync_runs() {
        let live = read("lab", Corosync::NotRunning);
        assert!(live.conf.is_none() && live.note.is_none());

        for corosync in [Corosync::Denied, Corosync::Unknown] {
            let live = read("lab", corosync);
            assert!(live.conf.is_some());
            assert_eq!(live.note.unwrap().cause, Cause::Assumed);
        }
    }

    #[test]
    fn keeps_running_votes_beside_file_of_another_cluster() {
        let live = read(
            "debian",
            Corosync::Running(SourceFile::new("votes", "").into()),
        );
        assert!(live.conf.is_none() && live.running.is_some());
    }
}
