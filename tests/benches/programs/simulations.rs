//! The rows for the commands that run the scheduler, at full size and at a tenth of it.

use std::fmt::Write as _;
use std::fs;
use std::io::Write as _;
use std::path::Path;

use cib_tests::large_cib;
use cib_tests::run::Invocation;

use crate::Outcome;
use crate::running::{scheduler_input, start};
use crate::table::{LINT, Table};

pub(super) fn add_rows(table: &Table, folder: &Path) -> Outcome<()> {
    let [old, new, script] = ["old.xml", "new.xml", "change.sh"].map(|name| folder.join(name));
    for part in [10, 1] {
        fs::write(&old, cluster(32 / part, 300 / part, 10 / part)?)?;
        table.row(
            &format!("drill, 1/{part}"),
            "cib-lint",
            &["drill", LINT],
            &old,
        );
        start(&old, &new)?;
        table.row(
            "  monitoring",
            "cib-lint",
            // An unknown result exits with 3, and is then not measured.
            &["status", "--format=nagios"],
            &new,
        );
        if part == 10 {
            add_history_row(table, &fs::read_to_string(&new)?, &folder.join("history"))?;
        }

        let text = cluster(16_usize.div_ceil(part), 400 / part, 0)?;
        fs::write(&old, &text)?;
        fs::write(&new, text.replace(r#"value="100""#, r#"value="200""#))?;
        let diff = ["diff", LINT, &old.to_string_lossy()];
        table.row("  diff of two files", "cib-lint", &diff, &new);
        let commands: Vec<_> = (0..100 / part)
            .map(|at| format!("crm resource param r{at} set nic eth1"))
            .collect();
        fs::write(&script, commands.join("\n"))?;
        table.row("  diff of a script", "cib-lint", &diff, &script);

        fs::write(&old, large_cib::chains(0))?;
        fs::write(&new, large_cib::chains(600 / part))?;
        for format in ["pcs", "crm"] {
            let plan = [&diff[..], &["--format", format]].concat();
            table.row(&format!("  {format} plan"), "cib-lint", &plan, &new);
        }
    }
    Ok(())
}

/// Measures 4,000 inputs, in every second of which a monitor has failed, and 1 GB of logs.
fn add_history_row(table: &Table, cib: &str, folder: &Path) -> Outcome<()> {
    const START: usize = 1_780_272_000;
    fs::create_dir(folder)?;
    let mut log = fs::File::create(folder.join("pacemaker.log"))?;
    for at in 0..4000 {
        let second = 20 * at;
        let text = scheduler_input(cib, [START + second; 2], "10000", at % 2);
        fs::write(folder.join(format!("pe-input-{at}")), text)?;
        let time = format!(
            "Jun 01 {:02}:{:02}:{:02}",
            second / 3600,
            second / 60 % 60,
            second % 60
        );
        let noise = format!(
            "{time}.000 n0 pacemaker-based [9] (cib_process_request) info: Completed cib_modify operation for section status: OK\n"
        );
        writeln!(
            log,
            "{}{time} n0 IPaddr2(r0)[7]: ERROR: no such interface",
            noise.repeat(250_000 / noise.len())
        )?;
    }
    Invocation::new("find")
        .arg(folder)
        .args(["-name", "pe-*", "-exec", "bzip2", "-1", "{}", "+"])
        .run()?;
    table.row("  history", "cib-lint", &["status", "--history"], folder);
    Ok(())
}

/// Returns a cluster whose nodes are online, with addresses in chains of three. The first chains need a promoted clone.
fn cluster(nodes: usize, addresses: usize, clones: usize) -> Outcome<String> {
    let set = |tag, id: &str, name, value: &str| {
        format!(r#"<{tag} id="{id}-s"><nvpair id="{id}-p" name="{name}" value="{value}"/></{tag}>"#)
    };
    let [mut members, mut states, mut resources, mut constraints] = [const { String::new() }; 4];
    for at in 0..nodes {
        write!(
            members,
            r#"<node id="{at}" uname="n{at}"><instance_attributes id="n{at}-s">"#
        )?;
        for clone in 0..clones {
            write!(
                members,
                r#"<nvpair id="n{at}-{clone}" name="master-d{clone}" value="5"/>"#
            )?;
        }
        members.push_str("</instance_attributes></node>\n");
        writeln!(
            states,
            r#"<node_state id="{at}" uname="n{at}" in_ccm="true" crmd="online" join="member" expected="member"/>"#
        )?;
        let target = set(
            "instance_attributes",
            &format!("f{at}"),
            "pcmk_host_list",
            &format!("n{at}"),
        );
        writeln!(
            resources,
            r#"<primitive id="f{at}" class="stonith" type="fence_xvm">{target}</primitive>"#
        )?;
    }
    for at in 0..addresses {
        let ip = set(
            "instance_attributes",
            &format!("r{at}"),
            "ip",
            &format!("2001:db8::1:{at}"),
        );
        writeln!(
            resources,
            r#"<primitive id="r{at}" class="ocf" provider="heartbeat" type="IPaddr2">{ip}<operations><op id="r{at}-m" name="monitor" interval="10s"/></operations></primitive>"#
        )?;
        if at % 3 > 0 {
            writeln!(
                constraints,
                r#"<rsc_colocation id="c{at}" rsc="r{at}" with-rsc="r{0}" score="INFINITY"/><rsc_order id="o{at}" first="r{0}" then="r{at}"/>"#,
                at - 1
            )?;
        }
    }
    for at in 0..clones {
        let promotable = set("meta_attributes", &format!("m{at}"), "promotable", "true");
        writeln!(
            resources,
            r#"<clone id="m{at}">{promotable}<primitive id="d{at}" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="d{at}-m" name="monitor" interval="9s"/></operations></primitive></clone>"#
        )?;
        writeln!(
            constraints,
            r#"<rsc_colocation id="p{at}" rsc="r{}" with-rsc="m{at}" with-rsc-role="Promoted" score="INFINITY"/>"#,
            3 * at
        )?;
    }
    let (release, stickiness) = (
        set("cluster_property_set", "o", "dc-version", "2.1.5"),
        set("meta_attributes", "s", "resource-stickiness", "100"),
    );
    Ok(format!(
        r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="0"><configuration>
<crm_config>{release}</crm_config><nodes>{members}</nodes><resources>{resources}</resources><constraints>{constraints}</constraints>
<rsc_defaults>{stickiness}</rsc_defaults></configuration><status>{states}</status></cib>"#
    ))
}
