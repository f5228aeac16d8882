//! The rows for very large files, and for shapes that stress one part of the code.

use std::fs;
use std::path::{Path, PathBuf};

use cib_tests::large_cib::{self, Shape};

use crate::table::{LINT, Table};
use crate::{Outcome, workspace};

/// Adds rows for the same lint with the JSON and fancy formats.
fn add_format_rows(table: &Table, input: &Path) {
    for format in ["json", "fancy"] {
        let arguments = [LINT, "--format", format];
        table.row(&format!("  as {format}"), "cib-lint", &arguments, input);
    }
}

/// Adds a row for the diff of a change that moves resources: a ban from the first node.
fn add_diff_row(table: &Table, old: &Path, new: &Path) -> Outcome<()> {
    let ban =
        r#"<constraints><rsc_location id="ban" rsc-pattern=".*" node="n0" score="-INFINITY"/>"#;
    fs::write(
        new,
        fs::read_to_string(old)?.replacen("<constraints>", ban, 1),
    )?;
    table.row(
        "  diff",
        "cib-lint",
        &["diff", LINT, &old.to_string_lossy()],
        new,
    );
    Ok(())
}

pub(super) fn add_rows(table: &Table, folder: &Path) -> Outcome<()> {
    let file = |name: &str, text: &str| -> Outcome<PathBuf> {
        let path = folder.join(name);
        fs::write(&path, text)?;
        Ok(path)
    };
    let uri = "qemu+ssh://root@host/system";
    let small = workspace().join("tests/fixtures/healthy/postgresql-pgsql.xml");
    table.row("a cluster from a guide", "cib-lint", &[LINT], &small);
    add_format_rows(table, &small);
    for resources in [64, 120, 600, 1_000, 10_000, 100_000] {
        let path = file(&format!("{resources}.xml"), &large_cib::cib(resources))?;
        table.row(
            &format!("{resources} resources"),
            "cib-lint",
            &[LINT],
            &path,
        );
        if matches!(resources, 64 | 600) {
            // Remove the status section: its failures would make every drill result unknown.
            let text = large_cib::cib(resources);
            let (healthy, _) = text.split_once("<status>").unwrap_or((&text, ""));
            let healthy = file("healthy.xml", &format!("{healthy}</cib>"))?;
            table.row("  drill", "cib-lint", &["drill"], &healthy);
            add_diff_row(table, &healthy, &folder.join("changed.xml"))?;
        }
        if resources == 600 {
            add_format_rows(table, &path);
            let fix = [LINT, "--unsafe-fixes", "--diff"];
            table.row("  --fix", "cib-lint", &fix, &path);
            table.row("  fencing", "cib-lint", &["fencing"], &path);
            let merge = ["--uri", uri, "n0", "n1", "--base"];
            table.row("  cib-gen --base", "cib-gen", &merge, &path);
        }
    }
    for shape in Shape::ALL.into_iter().filter(|it| *it != Shape::Ordinary) {
        let path = file(&format!("{shape:?}.xml"), &shape.cib(1_000))?;
        table.row(
            &format!("1000 nodes, {shape:?}"),
            "cib-lint",
            &[LINT],
            &path,
        );
        add_format_rows(table, &path);
        if matches!(shape, Shape::OwnDevices | Shape::SharedDevices) {
            table.row("  fencing", "cib-lint", &["fencing"], &path);
            let picture = ["fencing", "--format", "svg"];
            table.row("  fencing as a picture", "cib-lint", &picture, &path);
        }
    }
    // One finding per 75 bytes, so the JSON report is ten times as large as the input.
    let path = file("findings.xml", &Shape::UnknownParameters.cib(4_000))?;
    table.row("4000 unknown parameters", "cib-lint", &[LINT], &path);
    add_format_rows(table, &path);
    let guests: Vec<_> = (0..1_000).map(|at| format!("\"n{at}\"")).collect();
    let guests = guests.join(",");
    let specification = format!("[[hypervisor]]\nuri = \"{uri}\"\nguests = [{guests}]\n");
    let path = file("guests.toml", &specification)?;
    table.row("1000 guests, cib-gen", "cib-gen", &[], &path);
    table.row("  checklist", "cib-gen", &["checklist"], &path);
    add_migration_rows(table, &path)
}

/// Adds rows for 320 guests that can run on each of 8, and of 80, hosts.
fn add_migration_rows(table: &Table, path: &Path) -> Outcome<()> {
    let guests: Vec<_> = (0..320).map(|at| format!("\"n{at}\"")).collect();
    let guests = guests.join(",");
    for hosts in [8, 80] {
        let hypervisors = (0..hosts).map(|at| {
            let uri = format!("qemu+ssh://root@host{at}/system?keyfile=/key");
            format!("[[hypervisor]]\nuri = \"{uri}\"\nmigrating = [{guests}]\n")
        });
        let hypervisors: String = hypervisors.collect();
        fs::write(path, format!("agent = \"fence_virsh\"\n{hypervisors}"))?;
        table.row(&format!("migrating, {hosts} hosts"), "cib-gen", &[], path);
    }
    Ok(())
}
