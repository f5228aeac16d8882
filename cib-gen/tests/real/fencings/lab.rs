//! Runs cases through `tests/fencings/lab.sh`, and reads what it has recorded.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, thread};

use cib_tests::pacemaker_version;
use cib_tests::release::LOCATION;
use cib_tests::run::Invocation;
use cib_tests::sample_size::sample_or_full;
use cib_tests::skip::{require, skip_unless_required};
use cib_tests::tools::Tool;
use tempfile::TempDir;

use super::cases::Case;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/fencings/lab.sh");

/// The folder with the records: `CIB_FENCINGS`, which keeps them for the next run, or else a temporary one.
/// After changing the probe, delete each `probe.json` there.
pub(super) struct Lab {
    records: PathBuf,
    _temporary: TempDir,
}

impl Lab {
    pub(super) fn require(what: &str) -> Option<Self> {
        let tools = [
            Tool::Pacemakerd,
            Tool::Libvirtd,
            Tool::FenceVirsh,
            Tool::FenceVirtd,
            Tool::IpmiSim,
            Tool::Stonith,
        ];
        if !require(what, &tools) {
            return None;
        }
        let isolated = Invocation::new("unshare")
            .args(["--mount", "--net", "true"])
            .run();
        if isolated.unwrap().code != 0 {
            skip_unless_required(what, "root, and namespaces of its own");
            return None;
        }

        let temporary = tempfile::tempdir().unwrap();
        let root =
            env::var_os("CIB_FENCINGS").map_or_else(|| temporary.path().into(), PathBuf::from);
        Some(Self {
            records: root.join(pacemaker_version()),
            _temporary: temporary,
        })
    }

    pub(super) fn folder(&self, case: &Case) -> PathBuf {
        self.records.join(&case.name)
    }

    /// Fences in each case, and probes it with each named build of cib-lint, unless that is recorded.
    pub(super) fn record(&self, cases: &[Case], builds: &[(&str, PathBuf)]) {
        let mut open = Vec::new();
        for case in cases {
            let folder = self.folder(case);
            write_case(&folder, &case.cib);

            let is_probed = |name| folder.join(format!("{name}.json")).exists();
            if !folder.join("truth").exists() || !builds.iter().all(|(name, _)| is_probed(name)) {
                open.push(folder);
            }
        }

        // The agents and the fencer mostly sleep.
        let share = open.len().div_ceil(sample_or_full(2, 4)).max(1);
        thread::scope(|scope| {
            for folders in open.chunks(share) {
                scope.spawn(move || run_script(folders, builds));
            }
        });
    }

    /// Returns whether the fencer reported success, and the machine of the guest was the only one that went off.
    pub(super) fn was_fenced(&self, case: &Case) -> bool {
        self.read(case, "truth")
            .lines()
            .eq(["0", case.guest.domain])
    }

    pub(super) fn read(&self, case: &Case, file: &str) -> String {
        fs::read_to_string(self.folder(case).join(file)).unwrap()
    }
}

/// Writes the CIB of a case, and deletes the records of a different one.
fn write_case(folder: &Path, cib: &str) {
    let file = folder.join("cib.xml");
    if fs::read_to_string(&file).is_ok_and(|recorded| recorded != cib) {
        fs::remove_dir_all(folder).unwrap();
    }
    fs::create_dir_all(folder).unwrap();
    fs::write(file, cib).unwrap();
}

fn run_script(folders: &[PathBuf], builds: &[(&str, PathBuf)]) {
    let mut script = Invocation::new(SCRIPT)
        .env(LOCATION, env::var_os(LOCATION).unwrap_or_default())
        .limit(Duration::from_secs(3600));
    for (name, program) in builds {
        script = script
            .arg("--probe")
            .arg(format!("{name}={}", program.display()));
    }

    let ran = script.args(folders).run().unwrap();
    assert_eq!(ran.code, 0, "{}", ran.stderr);
}
