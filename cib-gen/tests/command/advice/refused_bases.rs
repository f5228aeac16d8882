//! Base configurations that cib-gen rejects, in general or for a given specification.

use crate::advice::errors::{Attempt, hypervisor};
use crate::bases::{MONITOR, ON, TWO_HOSTS, URI, ban, cib, device, meta, nodes, option};

const TIME_WITH_UNIT: &str = "agent = 'fence_xvm'\n[[hypervisor]]\nuri = 'qemu+ssh://h/system'\nguests = ['a']\nparameters = { timeout = '30s' }\n";

pub(crate) fn all() -> Vec<Attempt> {
    let mut all = malformed_bases();
    all.extend(conflicting_bases());
    let elsewhere = device(
        "st",
        &[("hostlist", "a,b"), ("hypervisor_uri", "lxc+ssh://x/")],
        "",
    );
    let without_glue = option("build", "dc-version", "2.1.7-5.el9-0f7f88312");
    let numbered = device("st", &[("hostlist", "a:vm1"), ("hypervisor_uri", URI)], "");
    let crossed = cib([
        ON,
        &nodes(&["a", "b"]),
        &numbered,
        &ban("st", "b", "-INFINITY"),
    ]);
    let listed = format!("[[hypervisor]]\nuri = '{URI}'\nguests = ['a:vm1']\n");
    all.push(Attempt::new(&listed, Some(&crossed), None));
    for base in [
        cib([ON, "", &elsewhere, ""]),
        cib([&without_glue, "", "", ""]),
    ] {
        all.push(Attempt::new(&hypervisor(URI, ""), Some(&base), None));
    }
    all
}

/// Returns runs with malformed or invalid bases.
fn malformed_bases() -> Vec<Attempt> {
    let plain = cib([ON, &nodes(&["a", "b"]), "", ""]);
    let texts = [
        "<cib>".to_owned(),
        "<resources/>".to_owned(),
        plain.replace("<cib", "<cib xmlns=\"urn:x\""),
        plain.replace("<nodes", "<nodes/><nodes"),
        plain.replace("value=\"true\"", "value=\"****\""),
        plain.replace("<nodes", "text<nodes"),
        plain.replace("uname", "name"),
        plain
            .replace("uname", "name")
            .replace("<resources/>", "<resources><thing/></resources>"),
        plain.replace("pacemaker-3.9", "pacemaker-1.1"),
        plain.replace("pacemaker-3.9", "pacemaker-3,9"),
        plain.replace("epoch=\"5\"", "epoch=\"x\""),
        plain.replace("num_updates=\"7\"", "num_updates=\"2000000001\""),
    ];
    let spec = hypervisor(URI, "");
    let tried = texts
        .iter()
        .map(|base| Attempt::new(&spec, Some(base), None));
    tried.collect()
}

/// Returns runs with bases that conflict with the specification.
fn conflicting_bases() -> Vec<Attempt> {
    let one = hypervisor(URI, "");
    let names = nodes(&["a", "b"]);
    let plain = cib([ON, &names, "", ""]);
    let own =
        |id: &str, uri: &str| device(id, &[("hostlist", "a"), ("hypervisor_uri", uri)], MONITOR);
    let rule = r#"<rule id="r" score="1"><date_expression id="e" operation="gt" start="2030-01-01"/></rule><nvpair"#;
    let levels = |levels: &str| {
        plain.replace(
            "</configuration>",
            &format!("<fencing-topology>{levels}</fencing-topology></configuration>"),
        )
    };
    let level =
        |at: u8| format!(r#"<fencing-level id="l{at}" target="a" index="{at}" devices="x"/>"#);
    let shared = device(
        "st-all",
        &[("hostlist", "a,b"), ("hypervisor_uri", URI)],
        MONITOR,
    );
    let guest = r#"<primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"><meta_attributes id="m"><nvpair id="m1" name="remote-node" value="b"/></meta_attributes></primitive>"#;
    let reference = r#"<cluster_property_set id="cib-bootstrap-options"><nvpair id-ref="x-stonith-enabled"/></cluster_property_set>"#;
    let watchdog = option("cib-bootstrap-options", "have-watchdog", "false");
    let from_elsewhere = r#"<primitive id="o" class="ocf" provider="x" type="y"><instance_attributes id="s"><nvpair id="s1" name="hostlist" value="a"/><nvpair id="s2" name="hypervisor_uri" value="x"/></instance_attributes></primitive><primitive id="fence-a" class="stonith" type="external/libvirt"><instance_attributes id="fence-a-params"/><instance_attributes id-ref="s"/></primitive>"#;
    let stopped =
        own("fence-a", URI).replace(MONITOR, &(meta("r", "target-role", "Stopped") + MONITOR));
    let texts = [
        (one.as_str(), cib([ON, &nodes(&["a", "c"]), "", ""])),
        (&one, cib([ON, &nodes(&["a", "b", "h"]), "", ""])),
        (&one, cib([ON, &nodes(&["a"]), guest, ""])),
        (
            &one,
            cib([ON, &names, &own("st-a", URI), &ban("st-a", "a", "5")]),
        ),
        (
            &one,
            cib([
                ON,
                &names,
                &format!("<group id=\"g\">{}</group>", own("st-a", "lxc+ssh://x/")),
                "",
            ]),
        ),
        (&one, cib([ON, &names, &shared, ""])),
        (
            &one,
            cib([ON, &names, &stopped, ""]),
        ),
        (TIME_WITH_UNIT, cib([ON, &names, "", ""])),
        (
            &one,
            cib([
                ON,
                &names,
                "",
                r#"<rsc_location id="all" rsc-pattern="fence-.*" node="b" score="-INFINITY"/>"#,
            ]),
        ),
        (
            &one,
            cib([
                &ON.replace("<nvpair", rule).replace("true", "false"),
                &names,
                "",
                "",
            ]),
        ),
        (
            &one,
            cib([
                &(option("x", "stonith-enabled", "off") + reference),
                "",
                "",
                "",
            ]),
        ),
        (&one, cib([ON, "", from_elsewhere, ""])),
        (
            TWO_HOSTS,
            levels(r#"<fencing-level id="many" target-pattern="[ab]" index="1" devices="x"/><fencing-level id="all" target-pattern="." index="1" devices="x"/>"#)
                .replace(&names, &nodes(&["a", "b", "c", "d"])),
        ),
        (
            TWO_HOSTS,
            levels(&(1..=9).map(level).collect::<String>())
                .replace(&names, &nodes(&["a", "b", "c", "d"])),
        ),
        (
            "[sbd]\nwatchdog-timeout = \"10s\"\n[[hypervisor]]\nuri = \"qemu+ssh://root@h1/system\"\nguests = [\"a\", \"b\"]\n",
            cib([&watchdog, &names, "", ""]),
        ),
    ];
    let tried = texts
        .iter()
        .map(|(spec, base)| Attempt::new(spec, Some(base), None));
    tried.collect()
}
