//! Runs cib-lint on the files of a cluster, and reads its JSON reports.

use std::fs;
use std::path::Path;

use cib_tests::optimized::optimized;
use cib_tests::run::{Invocation, RunOutput};
use serde_json::Value;

use crate::cib_xml::cib;
use crate::cluster::Cluster;
use crate::corosync_conf::corosync_conf;
use crate::period::NOW;

/// The exit status and the JSON of one command.
#[derive(Debug)]
pub(crate) struct Report {
    pub(crate) code: i32,
    pub(crate) json: Value,
}

/// Writes `cib.xml` and `corosync.conf` into a folder.
pub(crate) fn write_files(cluster: &Cluster, folder: &Path) {
    fs::create_dir_all(folder).unwrap();
    fs::write(folder.join("cib.xml"), cib(cluster)).unwrap();
    let conf = corosync_conf(&cluster.corosync);
    fs::write(folder.join("corosync.conf"), conf).unwrap();
}

/// Runs cib-lint on the files of a folder.
pub(crate) fn cib_lint(folder: &Path, arguments: &[&str]) -> RunOutput {
    let ran = Invocation::new(optimized(Path::new(env!("CARGO_BIN_EXE_cib-lint"))))
        .args(arguments)
        .args(["--no-config", "--now", NOW])
        .args(
            ["cib.xml", "corosync.conf"]
                .iter()
                .filter(|name| folder.join(name).exists()),
        )
        // The test already runs one cluster on each processor.
        .env("RAYON_NUM_THREADS", "1")
        .current_dir(folder)
        .run()
        .unwrap();
    assert!(ran.code <= 1, "{arguments:?}: {ran:?}");
    ran
}

impl Report {
    pub(crate) fn of_lint(folder: &Path) -> Self {
        // That warning is true for every guest with one level, but the failure of a hypervisor is no core check.
        let ignored = "--ignore=fence-shared-hypervisor";
        Self::of(&["check", ignored, "--commands=pcs"], folder)
    }

    pub(crate) fn of(command: &[&str], folder: &Path) -> Self {
        let ran = cib_lint(folder, &[command, &["--format=json"]].concat());
        Self {
            code: ran.code,
            json: serde_json::from_str(&ran.stdout).unwrap(),
        }
    }

    /// Returns the elements of a list at the top of the report.
    pub(crate) fn list(&self, name: &str) -> &[Value] {
        elements(&self.json[name])
    }

    /// Returns the warnings and errors of the lint.
    pub(crate) fn alarms(&self) -> impl Iterator<Item = &Value> {
        let findings = self.list("findings").iter();
        findings.filter(|finding| finding["severity"] != "info")
    }

    /// Returns the entry of the lint for a core check.
    pub(crate) fn core_check(&self, name: &str) -> &Value {
        let mut checks = self.list("core_checks").iter();
        checks.find(|check| check["check"] == name).unwrap()
    }
}

/// Returns the elements of a list, which a report leaves out if it is empty.
pub(crate) fn elements(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Returns a string of a report, or the empty one for `null`.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
