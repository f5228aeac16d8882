//! `--output` keeps a backup of each file that it replaces, unless nothing is lost.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::{Path, PathBuf};

use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::skip_unless_required;
use cib_tests::text::Assertions as _;
use tempfile::TempDir;

use crate::bases::{ban, cib, nodes, option};
use crate::common::{CIB_GEN, URI, cib_gen, refused};

const DB: &str = r#"<primitive id="db" class="systemd" type="db"/>"#;
const FIRST_BACKUP: &str = ".cib-gen-backups/new.xml.~1~";
const WEB: &str = r#"<primitive id="web" class="systemd" type="web"/>"#;

fn cluster(members: &[&str], resources: &str, constraints: &str) -> String {
    let name = option("cib-bootstrap-options", "cluster-name", "lab");
    cib([&name, &nodes(members), resources, constraints])
}

/// A folder in which a job writes `new.xml`.
struct Job(TempDir);

impl Job {
    fn after(base: &str) -> Self {
        let job = Self(TempDir::new().unwrap());
        assert_eq!(job.run(base, &[]).code, 0);
        job
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    fn run(&self, base: &str, more: &[&str]) -> RunOutput {
        let output = self.path("new.xml");
        let flags = [
            "--quiet",
            "--uri",
            URI,
            "--base=-",
            "-o",
            output.to_str().unwrap(),
        ];
        cib_gen(&[&flags[..], more].concat(), base)
    }

    fn mode(&self, name: &str) -> u32 {
        self.path(name).metadata().unwrap().permissions().mode() & 0o777
    }

    fn file_count(&self) -> usize {
        fs::read_dir(&self.0).unwrap().count()
    }
}

#[test]
fn note_names_the_private_backup() {
    let group = |members: &str| format!(r#"<group id="all">{members}</group>"#);
    let later = cluster(&["a", "b"], &group(DB), "").replace(r#" epoch="5""#, r#" epoch="6""#);
    for (earlier, lost) in [
        (cluster(&["a", "b"], &(group(DB) + WEB), ""), "`web`"),
        // These ids look like cib-gen's own.
        (
            cluster(
                &["a", "b"],
                &group(DB),
                &ban("all", "a", "5").replace("all-l", "all-ban"),
            ),
            "`all-ban`",
        ),
        (
            cluster(
                &["a", "b"],
                &(group(DB) + r#"<primitive id="fence-c" class="stonith" type="fence_kdump"/>"#),
                "",
            ),
            "`fence-c`",
        ),
        (
            cluster(&["a", "b"], &group(&[DB, WEB].concat()), ""),
            "`web`",
        ),
        (
            cluster(&["a", "b"], &group(DB), &ban("all", "a", "5")),
            "`all-l`",
        ),
        (cluster(&["a", "b", "c"], &group(DB), ""), "`c`"),
    ] {
        let job = Job::after(&earlier);
        let old = job.read("new.xml");
        fs::set_permissions(job.path("new.xml"), fs::Permissions::from_mode(0o640)).unwrap();
        let ran = job.run(&later, &[]);
        assert!(
            ran.code == 0 && ran.stderr.contains(FIRST_BACKUP),
            "{lost}: {ran:?}"
        );
        job.read("new.xml").assert_has(r#" epoch="6""#);
        assert_eq!(job.read(FIRST_BACKUP), old);
        assert_eq!(
            [job.mode(".cib-gen-backups"), job.mode(FIRST_BACKUP)],
            [0o700, 0o600]
        );
        assert_eq!(job.read(".cib-gen-backups/.gitignore"), "*\n");
    }
}

#[test]
fn keeps_any_edit_of_an_earlier_output() {
    let base = cluster(&["a", "b"], DB, "");
    for (format, from, to) in [
        ("xml", r#"type="db""#, r#"type="edited""#),
        ("xml", "<resources>", "<resources><!-- edited -->"),
        ("patch", "60s", "edited"),
    ] {
        let job = Job(TempDir::new().unwrap());
        assert_eq!(job.run(&base, &["--format", format]).code, 0);
        fs::write(job.path("new.xml"), job.read("new.xml").replace(from, to)).unwrap();
        assert_eq!(job.run(&base, &["--format", format]).code, 0);
        assert!(job.read(FIRST_BACKUP).contains("edited"), "{to}");
    }
}

#[test]
fn keeps_all_of_a_binary_file_that_new_replaces() {
    let job = Job(TempDir::new().unwrap());
    let output = job.path("new.xml");
    let old = vec![0; 100_000];
    fs::write(&output, &old).unwrap();
    let arguments = ["--new", "--uri", URI, "a", "-o", output.to_str().unwrap()];
    assert_eq!(cib_gen(&arguments, "").code, 0);
    assert_eq!(fs::read(job.path(FIRST_BACKUP)).unwrap(), old);
}

#[test]
fn keeps_the_last_twenty_and_those_of_other_files() {
    let job = Job::after(&cluster(&["a", "b"], WEB, ""));
    let backup = |number: u32| format!(".cib-gen-backups/new.xml.~{number}~");
    let others = ["new.xml.~1~", ".cib-gen-backups/other.xml.~1~"];
    fs::create_dir(job.path(".cib-gen-backups")).unwrap();
    for name in (1..=20).map(backup).chain(others.map(str::to_owned)) {
        fs::write(job.path(&name), "older").unwrap();
    }

    assert_eq!(job.run(&cluster(&["a", "b"], DB, ""), &[]).code, 0);
    job.read(&backup(21)).assert_has(WEB);
    assert!(!job.path(&backup(1)).exists());
    for name in [&backup(2), others[0], others[1]] {
        assert_eq!(job.read(name), "older");
    }
}

#[test]
fn backup_lies_beside_the_target_of_a_link() {
    let job = Job::after(&cluster(&["a", "b"], WEB, ""));
    fs::create_dir(job.path("real")).unwrap();
    fs::rename(job.path("new.xml"), job.path("real/new.xml")).unwrap();
    symlink("real/new.xml", job.path("new.xml")).unwrap();
    assert_eq!(job.run(&cluster(&["a", "b"], DB, ""), &[]).code, 0);
    job.read(&format!("real/{FIRST_BACKUP}")).assert_has(WEB);
    assert_eq!(job.file_count(), 2);
}

#[test]
fn file_stays_if_it_cannot_be_backed_up() {
    let job = Job::after(&cluster(&["a", "b"], WEB, ""));
    symlink(".", job.path(".cib-gen-backups")).unwrap();
    refused(
        &job.run(&cluster(&["a", "b"], DB, ""), &[]),
        &["cannot keep a backup"],
    );
    job.read("new.xml").assert_has(WEB);
}

#[test]
fn configuration_of_base_or_result_needs_no_backup() {
    let base = cluster(&["a", "b"], DB, "");
    let job = Job::after(&base);
    let result = job.read("new.xml");
    for old in [&base, &result] {
        let earlier = old.replace(r#" epoch="5""#, r#" epoch="4""#);
        fs::write(job.path("new.xml"), earlier).unwrap();
        let ran = job.run(&base, &[]);
        assert_eq!((ran.code, job.file_count()), (0, 1), "{ran:?}");
    }
}

#[test]
fn refusal_says_why_and_makes_no_backup() {
    let job = Job::after(&cluster(&["a", "b"], WEB, ""));
    let old = job.read("new.xml");
    let base = cluster(&["a", "b"], DB, "");
    for (base, format, reason) in [
        (
            base.replace(r#" epoch="5""#, r#" epoch="4""#),
            "xml",
            "higher epoch",
        ),
        (base.replace("lab", "shop"), "xml", "another cluster name"),
        (cluster(&["c", "d"], DB, ""), "xml", "other nodes"),
        (base.clone(), "patch", "only the changes"),
    ] {
        refused(
            &job.run(&base, &["--format", format]),
            &[reason, "(gen/output-exists)\n"],
        );
        assert_eq!((job.read("new.xml"), job.file_count()), (old.clone(), 1));
    }

    fs::write(job.path("new.xml.sig"), "").unwrap();
    refused(&job.run(&base, &[]), &["`.sig`", "(gen/write-failed)\n"]);
    assert_eq!((job.read("new.xml"), job.file_count()), (old, 2));

    fs::write(job.path("new.xml"), "notes").unwrap();
    refused(&job.run(&base, &[]), &["neither a CIB nor"]);
}

#[test]
fn lint_of_the_folder_ignores_backups() {
    let cib_lint = Path::new(CIB_GEN).with_file_name("cib-lint");
    if !cib_lint.exists() {
        return skip_unless_required("the lint of backups", "`cargo build -p cib-lint`");
    }
    let job = Job::after(&cluster(&["a", "b", "c"], WEB, ""));
    assert_eq!(job.run(&cluster(&["a", "b"], "", ""), &[]).code, 0);
    assert_eq!(job.file_count(), 2);

    // Only the backup has a service without a monitor.
    let lint = |path| {
        let lint = Invocation::new(&cib_lint).args(["--no-config", "--format=concise", path]);
        lint.current_dir(job.0.path()).run().unwrap()
    };
    lint(FIRST_BACKUP).assert_stdout_has("`web`");
    fs::remove_file(job.path(".cib-gen-backups/.gitignore")).unwrap();
    let ran = lint(".");
    assert!(ran.code == 0 && !ran.stdout.contains("`web`"), "{ran:?}");
    ran.assert_stderr_lacks("backups");
}
