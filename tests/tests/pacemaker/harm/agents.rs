//! The behavior of a live cluster if agents get unsupported actions or too little time.

use std::collections::BTreeSet;
use std::time::Duration;

use cib_lint::{Config, Linter};
use cib_model::{SourceFile, Version};
use cib_tests::cluster::{Containers, NODES, OneNodeCluster};
use cib_tests::lint::ReportOnly as _;
use cib_tests::text::Assertions as _;
use cib_tests::xml::CibXml;

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);

/// The timeout for each wait. The slowest step waits for an operation timeout of 20 seconds.
const LIMIT: Duration = Duration::from_mins(15);

fn document(resources: &str, constraints: &str) -> String {
    CibXml::default()
        .attribute("admin_epoch", 1)
        .without_fencing()
        .resources(resources)
        .constraints(constraints)
        .to_string()
}

/// Returns the XML of a primitive. `meta`, `parameters` and `operations` are lists separated by spaces.
fn primitive(id: &str, agent: &str, meta: &str, parameters: &str, operations: &str) -> String {
    let (provider, kind) = agent.split_once(':').unwrap();
    let set = |name: &str, pairs: &str| {
        let pairs = pairs.split_whitespace().map(|pair| {
            let (name, value) = pair.split_once('=').unwrap();
            format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#)
        });
        let pairs: String = pairs.collect();
        if pairs.is_empty() {
            return pairs;
        }
        format!(r#"<{name} id="{id}-{name}">{pairs}</{name}>"#)
    };
    let operations = operations.split_whitespace().map(|operation| {
        let mut parts = operation.split(',');
        let (name, interval) = (parts.next().unwrap(), parts.next().unwrap());
        let more = parts.collect::<Vec<_>>().join(" ");
        format!(r#"<op id="{id}-{name}-{interval}" name="{name}" interval="{interval}" {more}/>"#)
    });
    let operations: String = operations.collect();
    let meta = set("meta_attributes", meta);
    let parameters = set("instance_attributes", parameters);
    format!(
        r#"<primitive id="{id}" class="ocf" provider="{provider}" type="{kind}">{meta}{parameters}<operations>{operations}</operations></primitive>"#
    )
}

fn clone(id: &str, option: &str, inner: &str) -> String {
    format!(
        r#"<clone id="{id}"><meta_attributes id="{id}-m"><nvpair id="{id}-m-1" name="{option}" value="true"/></meta_attributes>{inner}</clone>"#
    )
}

/// Returns the messages of a rule's findings.
fn finding_messages(rule: &str, text: &str) -> BTreeSet<String> {
    let mut config = Config::default();
    config.pacemaker = Some(INSTALLED_VERSION);
    let report = Linter::new(config).report_only(&[SourceFile::new("cib.xml", text)]);
    let findings = report.findings().filter(|finding| finding.rule.id == rule);
    findings.map(|finding| finding.message.clone()).collect()
}

/// Asserts that a rule reports exactly these resources.
fn assert_found(rule: &str, text: &str, resources: &[&str]) {
    let found = finding_messages(rule, text);
    assert_eq!(found.len(), resources.len(), "{rule}: {found:#?}");
    for (message, resource) in found.iter().zip(resources) {
        message.assert_has(&format!("`{resource}`"));
    }
}

/// Returns an attribute of a primitive from the XML output of `crm_mon`.
fn crm_mon_attribute(live: &OneNodeCluster, id: &str, attribute: &str) -> String {
    let ran = live
        .run("crm_mon", &["-1r", "--output-as=xml"], "")
        .unwrap();
    let resource = ran.stdout.split(&format!(r#"<resource id="{id}" "#)).nth(1);
    let tag = resource.unwrap().split('>').next().unwrap();
    let value = tag.split(&format!(r#"{attribute}=""#)).nth(1).unwrap();
    value.split('"').next().unwrap().to_owned()
}

fn role(live: &OneNodeCluster, id: &str) -> String {
    crm_mon_attribute(live, id, "role")
}

/// Returns a fail count. `counted` is the `RESOURCE#OPERATION_INTERVAL` part of its attribute name.
fn fail_count(live: &OneNodeCluster, counted: &str) -> u32 {
    let cib = live.cib().unwrap();
    let name = format!(r#" name="fail-count-{counted}" value=""#);
    let Some((_, value)) = cib.split_once(&name) else {
        return 0;
    };
    let (value, _) = value.split_once('"').unwrap();
    // The value may also be `INFINITY`.
    value.parse().unwrap_or(u32::MAX)
}

fn set_role(live: &OneNodeCluster, id: &str, role: &str) {
    let args = ["--meta", "-r", id, "-p", "target-role", "-v", role];
    let ran = live.run("crm_resource", &args, "").unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
}

#[test]
#[ignore = "live: needs a cluster"]
fn unsupported_recurring_operation_causes_restart_loop() {
    // Long intervals show that the failures do not come from repeating the operation.
    let resource = |id, operation: &str, meta: &str| {
        let meta = format!("target-role=Stopped {meta}");
        let operations = format!("monitor,10s {operation}");
        primitive(id, "pacemaker:Dummy", &meta, "", &operations)
    };
    let resources = resource("counted", "checkroute,1h", "")
        + &resource("limited", "checkroute,1h", "migration-threshold=3")
        + &resource("miscounted", "check_route,1h", "migration-threshold=3")
        + &resource("once", "checkroute,0", "")
        + &resource("right", "", "");
    let text = document(&resources, "");
    let rule = "operation-not-supported";
    assert_found(rule, &text, &["counted", "limited", "miscounted", "once"]);
    let Some(live) = OneNodeCluster::require("checks that agents lack", Some(&text)) else {
        return;
    };
    for id in ["once", "right", "limited", "miscounted", "counted"] {
        set_role(&live, id, "Started");
    }
    let often = |live: &OneNodeCluster| {
        let counted = fail_count(live, "counted#checkroute_3600000");
        // Pacemaker counts these for a resource `miscounted_check`, which does not exist.
        let miscounted = fail_count(live, "miscounted_check#route_3600000");
        Ok(counted > 10 && miscounted > 10)
    };
    live.wait_until("both were restarted ten times", LIMIT, often)
        .unwrap();
    assert_eq!(fail_count(&live, "limited#checkroute_3600000"), 3);
    assert_eq!(role(&live, "limited"), "Stopped");
    for id in ["once", "right"] {
        let is_started = |live: &OneNodeCluster| Ok(role(live, id) == "Started");
        live.wait_until("it runs", LIMIT, is_started).unwrap();
        assert_eq!(fail_count(&live, &format!("{id}#checkroute_0")), 0);
    }
}

/// Returns resources and constraints that test promotion, notification, unique parameters and the default timeout.
fn resources_that_settle() -> (String, String) {
    let promotable = |id: &str, agent: &str| {
        let inner = format!("{id}-1");
        clone(
            id,
            "promotable",
            &primitive(
                &inner,
                agent,
                "",
                "",
                "monitor,10s monitor,11s,role=\"Promoted\"",
            ),
        )
    };
    let plain = |id: &str, parameters: &str, operations: &str| {
        primitive(id, "pacemaker:Dummy", "", parameters, operations)
    };
    let slow = |id: &str, parameters: &str, operations: &str| {
        primitive(id, "heartbeat:Delay", "", parameters, operations)
    };
    let resources = promotable("able", "pacemaker:Stateful")
        + &promotable("asked", "pacemaker:Dummy")
        + &promotable("unasked", "pacemaker:Dummy")
        + &plain("follower", "", "monitor,10s")
        + &clone("told", "notify", &plain("told-1", "", "monitor,10s"))
        + &plain("one", "state=/run/cib-tests/shared", "monitor,1s")
        + &plain("other", "state=/run/cib-tests/shared", "monitor,1s")
        + &slow("slow-start", "startdelay=23 stopdelay=0 mondelay=0", "")
        + &slow("slow-stop", "startdelay=0 stopdelay=23 mondelay=0", "")
        + &slow(
            "with-time",
            "startdelay=23 stopdelay=0 mondelay=0",
            "start,0,timeout=\"40s\"",
        );
    let constraints = r#"<rsc_location id="l1" rsc="able" role="Promoted" node="node-a" score="100"/>
<rsc_location id="l2" rsc="asked" role="Promoted" node="node-a" score="100"/>
<rsc_colocation id="c1" rsc="follower" with-rsc="unasked" with-rsc-role="Promoted" score="INFINITY"/>"#;
    (resources, constraints.to_owned())
}

#[test]
#[ignore = "live: needs a cluster"]
fn unsupported_or_slow_actions_fail_or_never_run() {
    let (resources, constraints) = resources_that_settle();
    let text = document(&resources, &constraints);
    assert_found("promotion-not-supported", &text, &["asked", "unasked"]);
    assert_found("notification-not-supported", &text, &["told"]);
    assert_found("unique-parameter-shared", &text, &["one"]);
    let Some(live) = OneNodeCluster::require("what agents cannot do", Some(&text)) else {
        return;
    };
    assert_eq!(role(&live, "able-1"), "Promoted");
    // The agent implements neither the promotion nor the following demotion, so the resource is banned from the node.
    assert_eq!(fail_count(&live, "asked-1#promote_0"), 1);
    assert_eq!(fail_count(&live, "asked-1#demote_0"), 1);
    assert_eq!(role(&live, "asked-1"), "Stopped");
    assert_eq!(role(&live, "unasked-1"), "Unpromoted");
    assert_eq!(role(&live, "follower"), "Stopped");
    // The agent is called and rejects the notification, which Pacemaker ignores.
    live.logs().unwrap().assert_has("told-1 notify (call");
    assert_eq!(fail_count(&live, "told-1#notify_0"), 0);
    assert_eq!(role(&live, "told-1"), "Started");
    // The timeout is 20 seconds unless one is set.
    assert_eq!(fail_count(&live, "slow-start#start_0"), u32::MAX);
    assert_eq!(role(&live, "slow-start"), "Stopped");
    assert_eq!(role(&live, "with-time"), "Started");

    set_role(&live, "slow-stop", "Stopped");
    set_role(&live, "one", "Stopped");
    let is_blocked =
        |live: &OneNodeCluster| Ok(crm_mon_attribute(live, "slow-stop", "blocked") == "true");
    live.wait_until("its stop took too long", LIMIT, is_blocked)
        .unwrap();
    // Stopping one resource removed the state file that the other shares.
    let is_missed = |live: &OneNodeCluster| Ok(fail_count(live, "other#monitor_1000") == 1);
    live.wait_until("the other has failed", LIMIT, is_missed)
        .unwrap();
    assert_eq!(role(&live, "one"), "Stopped");
}

#[test]
#[ignore = "live: needs a cluster"]
fn failed_migration_bans_resource_from_source_node() {
    let resource = |id, migrates| {
        let meta = format!("allow-migrate={migrates}");
        primitive(id, "pacemaker:SysInfo", &meta, "", "monitor,30s")
    };
    let resources = resource("migrates", "true") + &resource("moves", "false");
    let location = |node| {
        ["migrates", "moves"].map(|id| {
            format!(r#"<rsc_location id="l-{id}" rsc="{id}" node="{node}" score="100"/>"#)
        })
    };
    let on = |node| document(&resources, &location(node).concat());
    assert_found("migration-not-supported", &on(NODES[0]), &["migrates"]);
    let Some(live) = Containers::require("a migration that the agent lacks") else {
        return;
    };
    let runs_on = |id: &str, node: &str| {
        let is = format!("* {id}\t(ocf:pacemaker:SysInfo):\t Started {node}");
        live.status(NODES[0]).unwrap().contains(&is)
    };
    for node in NODES {
        live.configure(&on(node)).unwrap();
        live.settle().unwrap();
        for id in ["migrates", "moves"] {
            assert!(runs_on(id, node), "{}", live.status(NODES[0]).unwrap());
        }
    }
    live.status(NODES[0])
        .unwrap()
        .assert_has("migrate_to on node1");
    let standby = ["--node", NODES[1], "--name", "standby", "--update", "on"];
    let ran = live.on(NODES[0], "crm_attribute").args(standby).run();
    assert_eq!(ran.unwrap().code, 0);
    live.settle().unwrap();
    let status = live.status(NODES[0]).unwrap();
    assert!(runs_on("moves", NODES[0]), "{status}");
    status.assert_has("migrates\t(ocf:pacemaker:SysInfo):\t Stopped");
}
