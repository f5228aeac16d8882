//! One row for each command, format and kind of input, on eight seeded clusters.

use std::fs;
use std::path::Path;

use cib_tests::run::Invocation;

use crate::measure::Call;
use crate::running::start;
use crate::seeded::{HYPERVISOR, NODES, Variant};
use crate::table::Table;
use crate::{Outcome, library};

/// The number of services in a usual cluster, whose CIB has about 30 KB.
const USUAL: usize = 20;
const CLUSTERS_IN_FOLDER: usize = 10;

// These inputs take long to write, so only the rows that need them do.
const RUNNING: [&str; 3] = ["running.xml", "changed.xml", "recovery.xml"];
const PRINTED: [&str; 3] = ["cib.crm", "pcs.txt", "playbook.yml"];

// Pacemaker's tools for the same jobs. In all commands, `+` stands for a space within an argument.
const VERIFY: &str = "crm_verify -x cib.xml";
const VERIFY_EACH: &str = "find folder -name cib.xml -exec crm_verify -x {} ;";
const COLD_START_EACH: &str = "find folder -name cib.xml -exec crm_simulate -Rx {} ;";
const MONITOR_EACH: &str = "find folder -name cib.xml -exec env CIB_file={} crm_mon -1 ;";
const PREDICT_RECOVERY: &str = "crm_simulate -Rx recovery.xml";
const COLD_START: &str = "crm_simulate -Rx cib.xml";
const NODE_FAILS: &str = "crm_simulate -Rx running.xml --node-fail=n1";
const PREDICT: &str = "crm_simulate -Rx changed.xml";
const COMPARE: &str = "crm_diff -o running.xml -n changed.xml";
const COMPARE_EQUAL: &str = "crm_diff -o cib.xml -n equal.xml";
const MONITOR: &str = "env CIB_file=running.xml crm_mon -1";
const QUERY: &str = "env CIB_file=cib.xml cibadmin --query";
/// Adds only one device, and no ban. Without a network, pcs cannot look for the nodes.
const CREATE: &str =
    "unshare --net pcs -f copy.xml stonith create new fence_virsh ip=192.0.2.250 username=root";

/// The file to measure, our command, the formats to try it with, and Pacemaker's command.
type Feature = (&'static str, &'static str, &'static str, &'static str);

const FEATURES: &[Feature] = &[
    (
        "cib.xml",
        "cib-lint cib.xml",
        "concise text json sarif github gitlab junit checkstyle markdown html",
        VERIFY,
    ),
    (
        "cib.xml",
        "cib-lint --fix --unsafe-fixes copy.xml",
        "",
        VERIFY,
    ),
    (
        "cib.xml",
        "cib-lint --diff --unsafe-fixes cib.xml",
        "",
        VERIFY,
    ),
    ("cib.crm", "cib-lint cib.crm", "", VERIFY),
    ("pcs.txt", "cib-lint pcs.txt", "", VERIFY),
    ("playbook.yml", "cib-lint playbook.yml", "", VERIFY),
    ("cib.xml", "cib-lint folder", "", VERIFY_EACH),
    (
        "changed.xml",
        "cib-lint --baseline=running.xml changed.xml",
        "concise markdown",
        PREDICT,
    ),
    (
        "cib.xml",
        "cib-lint --baseline=report.json cib.xml",
        "",
        VERIFY,
    ),
    (
        "changed.xml",
        "cib-lint diff running.xml changed.xml",
        "text json markdown",
        PREDICT,
    ),
    (
        "changed.xml",
        "cib-lint diff running.xml changed.xml",
        "pcs crm patch",
        COMPARE,
    ),
    (
        "cib.xml",
        "cib-lint diff cib.xml equal.xml",
        "",
        COMPARE_EQUAL,
    ),
    (
        "changed.xml",
        "cib-lint diff running.xml change.sh",
        "",
        PREDICT,
    ),
    (
        "recovery.xml",
        "cib-lint diff running.xml recovery.xml",
        "",
        PREDICT_RECOVERY,
    ),
    (
        "changed.xml",
        "cib-lint --baseline=strict weakened",
        "",
        PREDICT,
    ),
    ("cib.xml", "cib-lint drill folder", "", COLD_START_EACH),
    ("cib.xml", "cib-lint status folder", "", MONITOR_EACH),
    ("cib.xml", "cib-lint drill cib.xml", "text json", COLD_START),
    (
        "running.xml",
        "cib-lint drill --event=n1+fails running.xml",
        "text json",
        NODE_FAILS,
    ),
    (
        "running.xml",
        "cib-lint status running.xml",
        "text json html nagios prometheus",
        MONITOR,
    ),
    (
        "running.xml",
        "cib-lint fencing running.xml",
        "text json svg dot mermaid",
        MONITOR,
    ),
    (
        "running.xml",
        "cib-lint show running.xml",
        "text svg dot mermaid",
        MONITOR,
    ),
    (
        "running.xml",
        "cib-lint needs running.xml",
        "text json",
        MONITOR,
    ),
    ("cib.xml", "cib-lint export cib.xml", "", QUERY),
    ("cib.xml", "cib-lint checksum cib.xml", "", QUERY),
    (
        "base.xml",
        "cib-gen --base=base.xml spec.toml",
        "xml configuration patch json pcs crmsh",
        CREATE,
    ),
    (
        "base32.xml",
        "cib-gen --base=base32.xml spec32.toml",
        "",
        CREATE,
    ),
    (
        "base.xml",
        "cib-gen --check --base=base.xml spec.toml",
        "",
        CREATE,
    ),
    ("cib.xml", "cib-gen spec --from=cib.xml", "", QUERY),
];

/// The file to pass, the function, and Pacemaker's command.
const LIBRARY_CALLS: [(&str, &str, &str); 2] = [
    ("cib.xml", "review", VERIFY),
    ("base.xml", "generate_reviewed", CREATE),
];

/// Adds the rows whose name contains `wanted`.
pub(super) fn add_rows(table: &Table, seed: u64, wanted: &str) -> Outcome<()> {
    for (label, variant) in variants() {
        let name = format!("programs/{seed}/{}", label.replace(' ', "-"));
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let mut rows = rows(&folder);
        rows.retain(|row| format!("{label}: {}", row.name).contains(wanted));
        if !rows.is_empty() {
            write_files(
                &folder,
                variant,
                seed,
                &table.first_build().join("cib-lint"),
            )?;
        }
        if rows.iter().any(|row| RUNNING.contains(&row.input)) {
            write_running_files(&folder)?;
        }
        if rows.iter().any(|row| PRINTED.contains(&row.input)) {
            write_printed_files(&folder)?;
        }
        for Row {
            name,
            input,
            ours,
            peer,
        } in rows
        {
            table.compare(
                &format!("{label}: {name}"),
                &folder.join(input),
                &ours,
                Some(call(peer)),
            );
        }
    }
    Ok(())
}

struct Row {
    name: String,
    input: &'static str,
    ours: Call,
    peer: &'static str,
}

fn rows(folder: &Path) -> Vec<Row> {
    let mut rows = Vec::new();
    for &(input, command, formats, peer) in FEATURES {
        for format in formats.split(' ') {
            let name = match format {
                "" => command.to_owned(),
                _ => format!("{command} --format={format}"),
            };
            rows.push(Row {
                ours: call(&name),
                name,
                input,
                peer,
            });
        }
    }
    for (input, function, peer) in LIBRARY_CALLS {
        let name = format!("library {function}");
        rows.extend(
            library::program(function, &folder.join(input)).map(|ours| Row {
                name,
                input,
                ours,
                peer,
            }),
        );
    }
    rows
}

fn call(command: &str) -> Call {
    let words: Vec<_> = command
        .split(' ')
        .map(|word| word.replace('+', " "))
        .collect();
    Call::new(&words[0], &words[1..])
}

fn variants() -> Vec<(String, Variant)> {
    let mut variants = Vec::new();
    for (size, services) in [("usual", USUAL), ("large", 10 * USUAL)] {
        for (health, is_broken) in [("healthy", false), ("broken", true)] {
            for (nodes, has_remote_nodes) in [("plain", false), ("remote", true)] {
                let variant = Variant {
                    services,
                    is_broken,
                    has_remote_nodes,
                };
                variants.push((format!("{size} {health} {nodes}"), variant));
            }
        }
    }
    variants
}

/// Writes the files that the features read. `cib_lint` writes the saved report.
fn write_files(folder: &Path, variant: Variant, seed: u64, cib_lint: &Path) -> Outcome<()> {
    fs::create_dir_all(folder)?;
    let write = |name: &str, text: &str| fs::write(folder.join(name), text);

    let cib = variant.cib(seed);
    write("cib.xml", &cib)?;
    write("equal.xml", &cib)?;
    for (base, spec, count) in [
        ("base.xml", "spec.toml", NODES.len()),
        ("base32.xml", "spec32.toml", 32),
    ] {
        let guests: Vec<_> = (1..=count).map(|number| format!("n{number}")).collect();
        write(base, &variant.unfenced_cib(seed, &guests))?;
        write(
            spec,
            &format!("[[hypervisor]]\nuri = {HYPERVISOR:?}\nguests = {guests:?}\n"),
        )?;
    }
    let lint = Invocation::new(cib_lint).current_dir(folder);
    write(
        "report.json",
        &lint.args(["--format=json", "cib.xml"]).run()?.stdout,
    )?;

    for number in 0..CLUSTERS_IN_FOLDER {
        let name = format!("folder/{number}");
        fs::create_dir_all(folder.join(&name))?;
        write(
            &format!("{name}/cib.xml"),
            &variant.cib(seed + u64::try_from(number)?),
        )?;
    }
    Ok(())
}

/// Writes the CIB of the running cluster, and changes to it.
fn write_running_files(folder: &Path) -> Outcome<()> {
    let write = |name: &str, text: &str| fs::write(folder.join(name), text);

    // `crm_simulate` needs minutes to start a large cluster, so the result of an earlier run is kept.
    let cib = fs::read_to_string(folder.join("cib.xml"))?;
    if !fs::read_to_string(folder.join("started.xml")).is_ok_and(|earlier| earlier == cib) {
        start(&folder.join("cib.xml"), &folder.join("running.xml"))?;
        write("started.xml", &cib)?;
    }

    let ban = r#"<constraints><rsc_location id="new-ban" rsc="ip0" node="n1" score="-INFINITY"/>"#;
    let running = fs::read_to_string(folder.join("running.xml"))?;
    let changed = running.replacen("<constraints>", ban, 1);
    write("changed.xml", &changed)?;
    write("change.sh", "pcs constraint location ip0 avoids n1\n")?;
    let threshold = |value| format!(r#"name="migration-threshold" value="{value}""#);
    write(
        "recovery.xml",
        &running.replace(&threshold(3), &threshold(1)),
    )?;

    for (name, cib, settings) in [
        ("strict", &running, "strict = true\n"),
        ("weakened", &changed, "ignore = [\"fence-race\"]\n"),
    ] {
        fs::create_dir_all(folder.join(name))?;
        write(&format!("{name}/cib.xml"), cib)?;
        write(&format!("{name}/cib-lint.toml"), settings)?;
    }
    Ok(())
}

/// Writes the configuration as crm and pcs print it.
fn write_printed_files(folder: &Path) -> Outcome<()> {
    let write = |name: &str, text: &str| fs::write(folder.join(name), text);
    let tool = |command: &str| -> Outcome<String> {
        let call = Invocation::new("unshare")
            .env("CIB_file", "cib.xml")
            .current_dir(folder);
        let ran = call.arg("--net").args(command.split(' ')).run()?;
        if ran.code != 0 {
            return Err(format!("{command}: {}", ran.stderr).into());
        }
        Ok(ran.stdout)
    };
    write("cib.crm", &tool("crm configure show")?)?;
    write("pcs.txt", &tool("pcs -f cib.xml config")?)?;
    write(
        "playbook.yml",
        &playbook(&tool("pcs -f cib.xml resource config --output-format=cmd")?),
    )?;
    Ok(())
}

/// Returns a playbook with one task for each command that pcs has printed.
fn playbook(commands: &str) -> String {
    let mut text = "- hosts: all\n  tasks:\n".to_owned();
    for command in commands.replace("\\\n", "").lines() {
        text.extend(["    - shell: ", command.trim_end_matches(';'), "\n"]);
    }
    text
}
