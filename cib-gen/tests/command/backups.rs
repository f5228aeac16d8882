//! `--output` keeps a backup of an earlier CIB that has objects which the result lacks.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::skip_unless_required;
use tempfile::TempDir;

use crate::bases::{ban, cib, nodes, option};
use crate::common::{CIB_GEN, URI, cib_gen, refused};

const DB: &str = r#"<primitive id="db" class="systemd" type="db"/>"#;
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

    fn file_count(&self) -> usize {
        fs::read_dir(&self.0).unwrap().count()
    }
}

#[test]
fn note_names_the_backup_and_the_lost_object() {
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
        let note = format!("new.xml.~1~, because the result lacks {lost}\n");
        assert!(ran.code == 0 && ran.stderr.contains(&note), "{ran:?}");
        assert!(job.read("new.xml").contains(r#" epoch="6""#));
        assert_eq!(job.read("new.xml.~1~"), old);
        let backup = fs::metadata(job.path("new.xml.~1~")).unwrap();
        assert_eq!(backup.permissions().mode() & 0o777, 0o640);
    }
}

#[test]
fn backup_is_never_replaced() {
    let job = Job::after(&cluster(&["a", "b"], WEB, ""));
    for name in ["new.xml.~1~", "new.xml.~9~"] {
        fs::write(job.path(name), "older").unwrap();
    }
    assert_eq!(job.run(&cluster(&["a", "b"], DB, ""), &[]).code, 0);
    assert!(job.read("new.xml.~10~").contains(WEB));
    assert_eq!(
        [job.read("new.xml.~1~"), job.read("new.xml.~9~")],
        ["older"; 2]
    );
}

#[test]
fn ordinary_regeneration_makes_no_backup() {
    let base = cluster(&["a", "b", "c"], DB, "");
    let job = Job::after(&base);
    let grown = cluster(&["a", "b", "c"], &[DB, WEB].concat(), "");
    for (base, guests) in [(&base, &[][..]), (&grown, &[]), (&grown, &["a", "b"])] {
        let ran = job.run(base, guests);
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
    assert!(lint("new.xml.~1~").stdout.contains("`web`"));
    let ran = lint(".");
    assert!(ran.code == 0 && !ran.stdout.contains("`web`"), "{ran:?}");
}
