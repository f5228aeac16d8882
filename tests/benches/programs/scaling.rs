//! The rows for inputs that are large in one respect: a log, a script, a history, remote nodes, or clusters. Most come in two sizes.

use std::fs;
use std::path::Path;

use cib_tests::run::Invocation;
use cib_tests::xml::{CibXml, PrimitiveXml, location};

use crate::Outcome;
use crate::measure::Call;
use crate::running::{scheduler_input, start};
use crate::seeded::{NODES, Variant};
use crate::table::Table;

/// The text with which each row's name starts.
pub(super) const LABEL: &str = "scaling";

const SMALL: Variant = Variant {
    services: 10,
    is_broken: false,
    has_remote_nodes: false,
};

pub(super) fn add_rows(table: &Table, seed: u64, folder: &Path) -> Outcome<()> {
    let write = |name: &str, text: &str| -> Outcome<()> {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().unwrap_or(folder))?;
        Ok(fs::write(path, text)?)
    };
    // The last argument is the input.
    let row = |name: &str, arguments: &[&str]| {
        let input = folder.join(arguments[arguments.len() - 1]);
        table.compare(
            &format!("{LABEL}: {name}"),
            &input,
            &Call::new("cib-lint", arguments),
            None,
        );
    };

    write("logged/cib.xml", &SMALL.cib(seed))?;
    row("start-up", &["--version"]);
    row("a folder", &["logged"]);
    let line = "Jan 03 18:14:00.123 n1 pacemaker-controld  [812] (crm_update_peer_proc) \tinfo: Node n2[2] is now online\n";
    write(
        "logged/pacemaker.log",
        &line.repeat((100 << 20) / line.len()),
    )?;
    row("the same with a log of 100 MiB", &["logged"]);

    for lines in [2_000, 24_000] {
        write("setup.sh", &script(lines / 2))?;
        row(&format!("a script of {lines} lines"), &["setup.sh"]);
    }

    write_history(folder, seed)?;
    for (name, since) in [("12 hours", "2026-06-28T06:40Z"), ("all", "2026-06-01")] {
        row(
            &format!("the history of 4000 inputs, {name}"),
            &["status", "--history", "--since", since, "history"],
        );
    }

    for count in [50, 100] {
        let cib = with_remote_nodes(count);
        write("old.xml", &cib.to_string())?;
        let ban = location("ban", "fence-n1", "n1", "-INFINITY");
        write("new.xml", &cib.constraints(ban).to_string())?;
        row(
            &format!("diff with {count} remote nodes"),
            &["diff", "old.xml", "new.xml"],
        );
    }

    for count in [250, 500] {
        for number in 0..count {
            // Each cluster has its own hypervisor.
            let cib = SMALL
                .cib(seed + number)
                .replace("192.0.2.250", &format!("host{number}"));
            write(&format!("fleet/{number}/cib.xml"), &cib)?;
            write(
                &format!("fleet/{number}/cib-lint.toml"),
                "extend = \"../cib-lint.toml\"\n",
            )?;
        }
        write("fleet/cib-lint.toml", &shared_settings(count))?;
        row(&format!("{count} clusters with extend"), &["fleet"]);
    }
    Ok(())
}

fn script(resources: usize) -> String {
    let commands = (0..resources).map(|at| {
        let group = at / 10;
        format!("pcs resource create r{at} systemd:s{at} --group g{group}\npcs resource meta r{at} priority=1")
    });
    commands.collect::<Vec<_>>().join("\n")
}

/// Writes an input for each ten minutes from 2026-06-01 on. In every sixth, a monitor has failed.
fn write_history(folder: &Path, seed: u64) -> Outcome<()> {
    const START: usize = 1_780_272_000;
    let [idle, running, history] =
        ["idle.xml", "running.xml", "history"].map(|name| folder.join(name));
    fs::write(&idle, SMALL.cib(seed))?;
    start(&idle, &running)?;
    let cib = fs::read_to_string(running)?;

    fs::create_dir_all(&history)?;
    for at in 0..4000 {
        let failures = usize::from(at % 6 == 1);
        let text = scheduler_input(&cib, [START, START + 600 * at], "30000", failures);
        fs::write(history.join(format!("pe-input-{at}")), text)?;
    }
    let compress = ["-name", "pe-*", "-exec", "bzip2", "-1", "{}", "+"];
    Invocation::new("find").arg(history).args(compress).run()?;
    Ok(())
}

/// Returns a cluster without stickiness, whose remote nodes each run an instance of one clone.
fn with_remote_nodes(count: usize) -> CibXml {
    let device = |node: &str| {
        let device = PrimitiveXml::new(&format!("fence-{node}"), "stonith:fence_ipmilan");
        device.parameters(&[("ip", &format!("bmc-{node}")), ("pcmk_host_list", node)])
    };
    let only_remote = r##"<rsc_location id="only-remote" rsc="workers" resource-discovery="exclusive"><rule id="rule" score="0">
<expression id="kind" attribute="#kind" operation="eq" value="remote"/></rule></rsc_location>"##;
    let worker = PrimitiveXml::new("worker", "systemd:worker");

    let mut cib = CibXml::with_nodes(&NODES)
        .resources(format!(r#"<clone id="workers">{worker}</clone>"#))
        .constraints(only_remote);
    for node in NODES {
        cib = cib.resources(device(node));
    }
    for node in (0..count).map(|number| format!("r{number}")) {
        let connection =
            PrimitiveXml::new(&node, "ocf:pacemaker:remote").monitor(r#"interval="60s""#);
        cib = cib.resources(connection).resources(device(&node));
    }
    cib
}

/// Returns twenty checks, and an allow for every fifth cluster.
fn shared_settings(clusters: u64) -> String {
    let checks = (0..20).map(|at| {
        format!("[[check]]\nid = \"k{at}\"\nmessage = \"m\"\nagent = \"stonith:*\"\noperations.monitor.interval = {{ max = \"1{at}0s\" }}\n")
    });
    let allows = (0..clusters / 5).map(|at| {
        format!("[[allow]]\nrule = \"fence-shared-hypervisor\"\nsubject = \"*host{at}\"\nreason = \"r\"\n")
    });
    checks.chain(allows).collect()
}
