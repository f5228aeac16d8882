//! Monitoring of remote nodes, bundles, fence devices and geo clusters, and the causes that it names.

use cib_tests::text::Assertions as _;

use super::verdicts::assert_says;
use super::{edited, run};
use crate::support::running_cib::running;

const VIP: &str = "primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s\n";
const DRBD: &str = "\
primitive db ocf:linbit:drbd params drbd_resource=r0
clone main db meta promotable=true
colocation with-db inf: vip main:Promoted
";

#[track_caller]
fn assert_check(cib: &str, state: i32, text: &str) {
    assert_says(&run(cib, &["--format", "nagios"]), state, text);
}

#[test]
fn spare_remote_node_must_be_able_to_take_over() {
    let cluster = |more: &str, n2: &str, r2: &str| {
        let services = format!(
            "{VIP}primitive r1 ocf:pacemaker:remote\nprimitive r2 ocf:pacemaker:remote {more}\n\
             location on-remotes vip rule -inf: #kind ne remote\n"
        );
        running(
            &services,
            &[("n1", "sbd r1"), ("n2", n2), ("r1", "vip"), ("r2", r2)],
        )
    };
    let lost = "if r1 fails, vip cannot run anywhere";
    assert_check(&cluster("", "r2", ""), 0, "services_without_failover=0");
    assert_check(&cluster("", "r2", "vip!"), 1, lost);
    assert_check(&cluster("meta target-role=Stopped", "", ""), 1, lost);
    assert_check(&cluster("", "r2", "standby=on"), 1, "r2 is in standby");
    assert_check(
        &cluster("", "r2", "maintenance=on"),
        1,
        "nodes_unavailable=1",
    );
    for pin in ["vip -inf: r2", "vip resource-discovery=exclusive 0: r1"] {
        let pinned = cluster(&format!("\nlocation pin {pin}"), "r2", "");
        assert_check(&pinned, 0, "no other node for 1 service (");
    }
}

#[test]
fn guest_node_fails_with_its_host() {
    let cluster = |more: &str, n2: &str, g2: &str| {
        let services = format!(
            "{VIP}primitive vm1 VirtualDomain params config=/etc/g1.xml meta remote-node=g1\n\
             primitive vm2 VirtualDomain params config=/etc/g2.xml meta remote-node=g2 {more}\n\
             location in-guests vip rule -inf: #kind ne container\nlocation disk vm1 -inf: n2\n"
        );
        running(
            &services,
            &[("n1", "sbd vm1 g1"), ("n2", n2), ("g1", "vip"), ("g2", g2)],
        )
    };
    let lost = "if n1 fails, vip cannot run anywhere";
    assert_check(
        &cluster("", "vm2 g2", ""),
        0,
        "no other node for 1 service (disk)",
    );
    assert_check(&cluster("", "vm2 g2", "vip!"), 1, lost);
    assert_check(&cluster("target-role=Stopped", "", ""), 1, lost);
}

#[test]
fn primitive_in_a_bundle_is_judged_like_a_clone() {
    let cluster = |promoted: u8, n2: &str, second: &str| {
        let services = format!(
            "primitive db galera meta container-attribute-target=host\n\
             bundle main podman image=db replicas=2 promoted-max={promoted} network control-port=3123 primitive db\n\
             location role main resource-discovery=exclusive rule 0: db-role eq true\n\
             node 1: n1 attributes db-role=true\nnode 2: n2 attributes db-role=true\n"
        );
        let n2 = format!("main-podman-1 main-1 {n2}");
        let n1 = "sbd main-podman-0 main-0 master-db=100";
        running(
            &services,
            &[
                ("n1", n1),
                ("n2", &n2),
                ("main-0", "db+"),
                ("main-1", second),
            ],
        )
    };
    assert_check(
        &cluster(2, "master-db=100", "db+"),
        0,
        "services_without_failover=0",
    );
    assert_check(&cluster(1, "", "db"), 1, "no takeover");
    assert_check(
        &cluster(2, "", "db"),
        1,
        "if n1 fails, db cannot be promoted",
    );
    assert_says(
        &run(&cluster(2, "", "db"), &[]),
        0,
        "only 1 of 2 promoted instances",
    );
    assert_says(&run(&cluster(2, "", "db!"), &[]), 1, "DEGRADED");
}

#[test]
fn fence_device_must_work_on_a_survivor() {
    let two = running(VIP, &[("n1", "sbd vip"), ("n2", "sbd!")]);
    assert_check(&two, 1, "no other node can use it to fence n1");
    assert_check(&two, 1, "nodes_unfenceable=1");
    run(&two, &[]).assert_stdout_lacks("recovered");
    let three = running(
        &format!("node 3: n3\n{VIP}"),
        &[("n1", "sbd vip"), ("n2", "sbd!"), ("n3", "")],
    );
    assert_check(&three, 0, "nodes_unfenceable=0");
}

#[test]
fn recognizes_disconnected_drbd_secondary() {
    for (scale, score, state) in [
        ("", 10_000, 0),
        ("", 9999, 0),
        ("", 1000, 1),
        ("", 5, 1),
        ("adjust_master_score='0 10 500 10000'", 500, 1),
        ("adjust_master_score='0 10 10000 10000'", 10, 1),
        ("adjust_master_score='0 10 10000 10000'", 10_000, 0),
    ] {
        let services = VIP.to_owned() + &edited(DRBD, "=r0", &format!("=r0 {scale}"));
        let n2 = format!("db master-db={score}");
        let cib = running(
            &services,
            &[("n1", "sbd vip db+ master-db=10000"), ("n2", &n2)],
        );
        assert_check(
            &cib,
            state,
            if state == 0 {
                "OK"
            } else {
                "can promote old data"
            },
        );
    }
}

#[test]
fn lost_connectivity_is_no_pin() {
    for (name, state, text) in [
        ("pingd", 1, "if n1 fails"),
        ("gpu", 0, "no other node for 1 service (needs)"),
    ] {
        let services = format!(
            "{VIP}node 1: n1 attributes {name}=1\nlocation needs vip rule -inf: not_defined {name}\n"
        );
        assert_check(
            &running(&services, &[("n1", "sbd vip"), ("n2", "")]),
            state,
            text,
        );
    }
}

#[test]
fn passive_site_is_healthy_while_the_lease_lasts() {
    let site = |booth: &str, ticket: &str| {
        let services = format!(
            "{VIP}primitive booth ocf:pacemaker:booth-site {booth}\nrsc_ticket needs erp: vip\n"
        );
        let n1 = if booth.is_empty() { "sbd booth" } else { "sbd" };
        let tickets = format!(
            r#"<status><tickets><ticket_state id="erp" granted="false" {ticket}/></tickets>"#
        );
        edited(
            &running(&services, &[("n1", n1), ("n2", "")]),
            "<status>",
            &tickets,
        )
    };
    let leased = r#"owner="1398211807" expires="4000000000""#;
    assert_check(
        &site("", leased),
        0,
        "the ticket erp is granted to another site",
    );
    run(&site("", leased), &[]).assert_stdout_lacks("--grant");
    for cib in [
        site("", r#"owner="1398211807" expires="1000000000""#),
        site("", r#"owner="-1" expires="4000000000""#),
        site("", ""),
        site("meta target-role=Stopped", leased),
    ] {
        assert_check(&cib, 2, "the ticket erp is not granted");
    }
}

#[test]
fn names_the_unhealthy_node() {
    for strategy in ["only-green", "progressive node-health-yellow=-10"] {
        let services =
            format!("{VIP}location own sbd -inf: n1\nproperty node-health-strategy={strategy}\n");
        let cib = running(&services, &[("n1", "vip"), ("n2", "#health-disk=yellow")]);
        assert_check(
            &cib,
            1,
            "but n2 is marked as unhealthy (#health-disk), so nothing can fail over",
        );
    }
}

#[test]
fn names_a_clone_limit_of_zero() {
    for (limit, instance) in [("promoted-max", "db master-db=10000"), ("clone-max", "")] {
        let services = VIP.to_owned() + &edited(DRBD, "=true", &format!("=true {limit}=0"));
        let cib = running(
            &services,
            &[("n1", &format!("sbd {instance}")), ("n2", instance)],
        );
        assert_check(&cib, 2, &format!("down: {limit} of main is 0"));
    }
}

#[test]
fn drill_names_the_ban_rather_than_the_colocation() {
    for banned in ["vip", "main"] {
        let services = format!("{VIP}{DRBD}location leftover {banned} -inf: n2\n");
        let n2 = if banned == "vip" {
            "db master-db=10000"
        } else {
            ""
        };
        let cib = running(
            &services,
            &[("n1", "sbd vip db+ master-db=10000"), ("n2", n2)],
        );
        let sandbox = crate::support::sandbox::Sandbox::new(&[("cib.xml", cib.as_bytes())]);
        let text = sandbox.run(&["drill", "cib.xml"]).stdout;
        text.assert_has("`leftover`");
        text.assert_lacks("`with-db`");
    }
}

#[test]
fn default_means_managed() {
    let cib = |meta: &str| {
        running(
            &edited(VIP, "\n", &format!(" meta {meta}\n")),
            &[("n1", "sbd vip"), ("n2", "")],
        )
    };
    assert_check(&cib("is-managed=default"), 0, "services_unmanaged=0");
    assert_check(&cib("is-managed=ture"), 1, "services_unmanaged=1");
}

#[test]
fn warns_of_services_behind_a_disabled_one() {
    let cluster = |more: &str, n1: &str| {
        let services = format!(
            "{VIP}primitive data Dummy meta target-role=Stopped\nprimitive mail Dummy\n{more}\n"
        );
        running(&services, &[("n1", n1), ("n2", "sbd mail")])
    };

    for dependency in [
        "group shop data vip",
        "order first Mandatory: data vip",
        "colocation with inf: vip data",
    ] {
        let cib = cluster(dependency, "");
        assert_check(
            &cib,
            1,
            "2 of 3 services are stopped (1 of them only as a side effect): data is disabled |",
        );
        assert_check(&cib, 1, "services_down=1;");
        assert_says(&run(&cib, &["vip"]), 0, "vip is down as a side effect");
    }

    assert_check(&cluster("", "vip"), 0, "services_stopped=1;");
    assert_check(
        &cluster("group shop data vip meta target-role=Stopped", ""),
        0,
        "services_stopped=2;",
    );
}

#[test]
fn warns_of_services_behind_a_demotion_or_disabled_node() {
    let demoted = DRBD.replace("=true", "=true target-role=Unpromoted");
    let cib = running(
        &format!("{VIP}{demoted}"),
        &[("n1", "sbd db"), ("n2", "db")],
    );
    assert_says(
        &run(&cib, &[]),
        0,
        "vip is down only because the promotion of db is disabled",
    );
    assert_check(&cib, 1, "1 of them only as a side effect");

    let remote = "primitive r1 ocf:pacemaker:remote meta target-role=Stopped\nlocation on-remotes vip rule -inf: #kind ne remote\n";
    let cib = running(
        &format!("{VIP}{remote}"),
        &[("n1", "sbd"), ("n2", ""), ("r1", "")],
    );
    assert_check(&cib, 1, "only as a side effect): r1 is disabled");
}

#[test]
fn warns_if_every_service_is_disabled() {
    let nodes = [("n1", "sbd"), ("n2", "")];
    let disabled = running("primitive data Dummy meta target-role=Stopped\n", &nodes);
    assert_check(
        &disabled,
        1,
        "The only service is stopped: data is disabled",
    );
    assert_check(&running("", &nodes), 0, "has no services");
}

#[test]
fn warns_of_disabled_monitors() {
    let cluster = |more: &str| running(&VIP.replace("10s", more), &[("n1", "sbd vip"), ("n2", "")]);
    assert_check(
        &cluster("10s enabled=false"),
        1,
        "the monitoring of vip is disabled",
    );
    assert_check(
        &cluster("10s enabled=false op monitor interval=20s"),
        0,
        "The only service is running",
    );

    // With an interval of 0, the monitor runs only once, as the probe.
    assert_check(&cluster("0"), 1, "the monitoring of vip is disabled");
    assert_check(
        &cluster("0 op monitor interval=20s"),
        0,
        "The only service is running",
    );

    let promotable = "primitive db ocf:pacemaker:Stateful op monitor interval=10s op monitor interval=9s role=Promoted enabled=false\nclone main db meta promotable=true\n";
    let cib = running(
        promotable,
        &[("n1", "sbd db+ master-db=10"), ("n2", "db master-db=5")],
    );
    assert_check(&cib, 1, "the monitoring of db is disabled");
}

#[test]
fn ban_from_promotion_is_no_promotion_score() {
    let cib = running(
        "primitive db ocf:pacemaker:Stateful\nclone all db meta promotable=true\nlocation l all rule $role=Promoted -inf: #uname ne n1\n",
        &[("n1", "db"), ("n2", "db"), ("n2", "sbd")],
    );
    let text = crate::support::sandbox::Sandbox::new(&[])
        .feed(&["status", "-"], cib.as_bytes())
        .stdout;
    text.assert_has("promotion score");
    text.assert_lacks("promotes it next");
}
