//! The `needs` command and its output formats.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use cib_tests::text::Assertions as _;
use serde_json::Value;

const EXAMPLE: &str = "docs/examples/needs.xml";

fn workspace() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn run(args: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_cib-lint"))
        .arg("needs")
        .args(args)
        .current_dir(workspace())
        .env_clear()
        .stdin(Stdio::null())
        .output()
        .unwrap()
}

fn stdout(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

#[test]
fn json_matches_schema_and_reports_gap() {
    let printed = run(&["--format", "json", EXAMPLE]);
    let report: Value = serde_json::from_slice(&printed.stdout).unwrap();
    let schema = include_str!("../../../docs/reference/schemas/needs-v1.schema.json");
    let schema = serde_json::from_str(schema).unwrap();
    assert!(jsonschema::is_valid(&schema, &report), "{report}");
    let gap = &report["needs"][0];
    assert_eq!(gap["resource"], "files");
    assert_eq!(gap["provider"], "drbd");
    assert_eq!(gap["order"], "before-promotion");
    assert_eq!(report["summary"]["ensured"], 1);
}

#[test]
fn table_fits_narrow_terminal_without_breaking_names() {
    let text = fs::read_to_string(workspace().join(EXAMPLE)).unwrap();
    let name = "files-of-the-orders-database";
    let text = text.replace("\"files\"", &format!("\"{name}\""));
    let source = cib_model::SourceFile::new("cib.xml", text);
    let parsed = cib_model::parse(&source).unwrap();
    let cluster = cib_model::Cluster::new(&parsed, None);
    let report = cib_lint::needs::NeedsReport::new(&cluster).unwrap();
    let mut table = Vec::new();
    cib_lint::needs::table(&report, false, 46, &mut table).unwrap();
    let table = String::from_utf8(table).unwrap();
    assert!(table.lines().all(|line| line.len() <= 46), "{table}");
    assert_eq!(table.matches(name).count(), 3, "{table}");
}

#[test]
fn cluster_with_all_constraints_exits_0() {
    let printed = run(&["tests/fixtures/healthy/oracle.xml"]);
    assert_eq!(printed.status.code(), Some(0), "{}", stdout(&printed));
}

#[test]
fn cib_without_constraints_section_exits_2() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib.xml");
    fs::write(
        &path,
        "<cib><configuration><resources/></configuration></cib>",
    )
    .unwrap();
    let printed = run(&[path.to_str().unwrap()]);
    assert_eq!(printed.status.code(), Some(2));
    let said = String::from_utf8(printed.stderr).unwrap();
    said.assert_has("use the complete CIB");
    assert!(printed.stdout.is_empty());
}

#[test]
fn output_contains_no_password() {
    let text = fs::read_to_string(workspace().join(EXAMPLE)).unwrap();
    let text = text.replace("/srv/pg/data", "/srv/pg/http://root:hunter2@host/");
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib.xml");
    fs::write(&path, text).unwrap();
    for format in ["table", "json"] {
        let printed = run(&["--format", format, path.to_str().unwrap()]);
        stdout(&printed).assert_lacks("hunter2");
    }
}
