//! The nodes that may run each device.

use std::collections::BTreeSet;
use std::time::Duration;

use cib_model::{Cluster, SourceFile, parse};
use cib_tests::cluster::{NODE, OneNodeCluster};

use super::{INSTALLED_VERSION, cib, devices_in, meta, wait_for_devices};

/// Devices with their parent, meta-attribute or constraint. `@` is a placeholder for the device id, and `%` for the
/// attributes of a ban on the node. The node has the attributes `site` and `rack`, and is in standby.
const CASES: [&str; 33] = [
    "@",
    "@ target-role=Stopped",
    "@ target-role=stopped",
    "@ target-role=Unpromoted",
    "@ target-role=#default",
    "@ is-managed=false",
    "@ maintenance=true",
    "group target-role=Stopped",
    "group",
    r#"group <rsc_location id="@-l" rsc="@-c" %/>"#,
    r#"group <rsc_location id="@-l" rsc="@" %/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" %/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" % role="Promoted"/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" % role="Stopped"/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" node="NODE-A" score="-1"/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" node="node-a" score="-1"/><rsc_location id="@-m" rsc="@" node="node-a" score="1"/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" node="x" score="0" resource-discovery="exclusive"/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" node="gone" score="0" resource-discovery="exclusive"/>"#,
    r#"@ <rsc_location id="@-l" rsc="@" node="node-a" score="0" resource-discovery="exclusive"/>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="site" operation="eq" value="PARIS"/></rule></rsc_location>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="rack" operation="lt" value="10"/></rule></rsc_location>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="rack" operation="gt" value="10"/></rule></rsc_location>"#,
    r##"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="#kind" operation="ne" value="cluster"/></rule></rsc_location>"##,
    r#"@ <rsc_location id="@-l" rsc-pattern="^@$" %/>"#,
    r#"@ <rsc_location id="@-l" %><resource_set id="@-s"><resource_ref id="@"/></resource_set></rsc_location>"#,
    // The fencer does not see the transient attribute `pingd`.
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="pingd" operation="not_defined"/></rule></rsc_location>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="pingd" operation="defined"/></rule></rsc_location>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="pingd" operation="lt" value="1"/></rule></rsc_location>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score="-INFINITY"><expression id="@-e" attribute="pingd" operation="ne" value="1000"/></rule></rsc_location>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score-attribute="rack"><expression id="@-e" attribute="site" operation="defined"/></rule></rsc_location>"#,
    r#"@ <rsc_location id="@-l" rsc="@"><rule id="@-r" score-attribute="minus"><expression id="@-e" attribute="site" operation="defined"/></rule></rsc_location>"#,
    // The fencer ignores colocation constraints.
    r#"@ <rsc_colocation id="@-l" rsc="@" with-rsc="d0" score="-INFINITY"/>"#,
    r#"@ <rsc_colocation id="@-l" rsc="@" with-rsc="d1" score="INFINITY"/>"#,
];

const NODES: &str = r#"<nodes><node id="1" uname="node-a"><instance_attributes id="a">
<nvpair id="a1" name="standby" value="on"/><nvpair id="a2" name="site" value="paris"/><nvpair id="a3" name="rack" value="9"/>
<nvpair id="a4" name="minus" value="-5"/>
</instance_attributes></node><node id="2" uname="x"/></nodes>"#;

/// Returns a CIB with the devices `d0`, `d1` and so on.
fn document() -> String {
    let mut resources = String::new();
    let mut constraints = String::new();
    for (number, case) in CASES.iter().enumerate() {
        let id = format!("d{number}");
        let (place, rest) = case.split_once(' ').unwrap_or((case, ""));
        let (of, own) = match rest.split_once('=').filter(|_| !rest.starts_with('<')) {
            Some((name, value)) if place == "@" => (String::new(), meta(&id, name, value)),
            Some((name, value)) => (meta(&id, name, value), String::new()),
            None => {
                let ban = format!(r#"node="{NODE}" score="-INFINITY""#);
                constraints += &rest.replace('@', &id).replace('%', &ban);
                (String::new(), String::new())
            }
        };
        let device = super::device(&id, "null", &own, &[("hostlist", "a")]);
        let placed = match place {
            "@" => device,
            group => format!(r#"<{group} id="{id}-c">{of}{device}</{group}>"#),
        };
        resources.push_str(&placed);
    }
    let options = r#"<crm_config><cluster_property_set id="o"><nvpair id="o1" name="startup-fencing" value="false"/></cluster_property_set></crm_config>"#;
    cib(&resources)
        .replace("<crm_config/>", options)
        .replace("<nodes/>", NODES)
        .replace(
            "<constraints/>",
            &format!("<constraints>{constraints}</constraints>"),
        )
}

#[test]
#[ignore = "live: needs a cluster"]
fn usable_devices_match_fencer() {
    let text = document();
    let Some(live) = OneNodeCluster::require("who may use a device", Some(&text)) else {
        return;
    };
    let source = SourceFile::new("cib", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    let usable = cluster.fence_devices().iter().filter(|device| {
        let mut runners = cluster.runners(device);
        let (_, may) = runners.find(|(node, _)| node.is_named(NODE)).unwrap();
        let is_stopped = cluster.is_stopped(&device.resource).is_some();
        !is_stopped && may.unwrap()
    });
    let ours: BTreeSet<String> = usable.map(|device| device.id().to_owned()).collect();
    wait_for_devices(&live, ours.len());
    // A new device makes the fencer evaluate all constraints again, now that the attribute exists.
    let pingd = [
        "--type", "status", "--node", NODE, "--name", "pingd", "--update", "1000",
    ];
    assert_eq!(live.run("crm_attribute", &pingd, "").unwrap().code, 0);
    let written = || {
        live.run("cibadmin", &["--query", "--scope", "status"], "")
            .unwrap()
            .stdout
    };
    assert!((0..1000).any(|_| written().contains("pingd")));
    let late = super::device("d99", "null", "", &[("hostlist", "a")]);
    let create = ["--create", "--scope", "resources", "--xml-pipe"];
    assert_eq!(live.run("cibadmin", &create, late).unwrap().code, 0);
    wait_for_devices(&live, ours.len() + 1);
    let ran = live.run("stonith_admin", &["--list-registered"], "");
    let mut theirs = devices_in(&ran.unwrap().stdout);
    assert!(theirs.remove("d99"));
    let wrong = ours.symmetric_difference(&theirs);
    let wrong: Vec<_> = wrong
        .map(|id| CASES[id[1..].parse::<usize>().unwrap()])
        .collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "live: needs a cluster"]
fn resource_defaults_can_stop_a_device() {
    let resources = super::device("d0", "null", "", &[("hostlist", "a")])
        + &super::device(
            "d1",
            "null",
            &meta("d1", "target-role", "Started"),
            &[("hostlist", "a")],
        );
    let defaults = meta("all", "target-role", "Stopped");
    let defaults = format!("<constraints/><rsc_defaults>{defaults}</rsc_defaults>");
    let text = cib(&resources).replace("<constraints/>", &defaults);
    let Some(live) = OneNodeCluster::require("devices that are stopped", Some(&text)) else {
        return;
    };
    wait_for_devices(&live, 1);
    let source = SourceFile::new("cib", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    let ours = cluster.devices_for("a").unwrap();
    let ours: Vec<_> = ours.iter().map(|device| device.id()).collect();
    assert_eq!(ours, ["d1"]);
    assert!(super::devices_for_target(&live, "a").contains("d1"));
}

/// The fencer itself does not notice the end of a ban. It gets the device because the scheduler starts it on this node.
#[test]
#[ignore = "live: needs a cluster"]
fn stopped_device_works_again_after_ban_expires() {
    let Some(live) = OneNodeCluster::require("a ban that expires", None) else {
        return;
    };
    let run = |program, args: &[&str]| live.run(program, args, "").unwrap();
    let end = run("date", &["--utc", "--date", "40 seconds", "+%F %T Z"]).stdout;
    let end = end.trim();
    // `d1` has no ban, and shows when the fencer has read the configuration.
    let devices = super::device("d0", "null", "", &[("hostlist", "x")])
        + &super::device("d1", "null", "", &[("hostlist", "y")]);
    let configuration = format!(
        r##"<configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o1" name="startup-fencing" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="{NODE}"/><node id="2" uname="x"/></nodes><resources>{devices}</resources>
<constraints><rsc_location id="own" rsc="d0" node="x" score="-INFINITY"/>
<rsc_location id="timed" rsc="d0"><rule id="r" score="-INFINITY" boolean-op="and">
<expression id="e" attribute="#uname" operation="eq" value="{NODE}"/><date_expression id="t" operation="lt" end="{end}"/>
</rule></rsc_location></constraints></configuration>"##
    );
    let replace = ["--replace", "--scope", "configuration", "--xml-pipe"];
    assert_eq!(
        live.run("cibadmin", &replace, configuration).unwrap().code,
        0
    );

    let limit = Duration::from_secs(600);
    let wait_for_only = |expected: &[&str]| {
        live.wait_until("the devices are registered", limit, |live| {
            let ran = live.run("stonith_admin", &["--list-registered"], "")?;
            Ok(devices_in(&ran.stdout).iter().eq(expected))
        })
        .unwrap();
    };
    let reboot = || run("stonith_admin", &["--reboot", "x", "--timeout", "20"]);
    wait_for_only(&["d1"]);
    let refused = reboot();
    refused.assert_stderr_has("No such device");

    wait_for_only(&["d0", "d1"]);
    let fenced = reboot();
    assert_eq!(fenced.code, 0, "{fenced:?}");
}
