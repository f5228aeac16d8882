//! A fix costs no more than it is worth, and the report offers only those that pass.

use cib_tests::text::Assertions as _;

use super::cluster::{without_n2, xml};
use crate::support::sandbox::Sandbox;

/// Returns the text after all fixes, and the messages.
fn fix(cib: &str, flags: &[&str]) -> (String, String) {
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    let ran = sandbox.run(&[&["--fix", "--unsafe-fixes", "cib.xml"], flags].concat());
    (sandbox.read("cib.xml"), ran.stderr)
}

/// Asserts that nothing is fixed for this reason, and that the report promises nothing.
pub(super) fn assert_held_back(cib: &str, reason: &str) {
    let (text, messages) = fix(cib, &[]);
    assert!(text == cib && messages.contains(reason), "{messages}");

    let report = Sandbox::new(&[])
        .feed(&["--format", "json", "-"], cib.as_bytes())
        .stdout;
    let report: serde_json::Value = serde_json::from_str(&report).unwrap();
    for finding in report["findings"].as_array().unwrap() {
        assert!(
            finding["fix"].is_null() || finding["fix"]["safety"] == "manual",
            "{finding}"
        );
    }
}

#[test]
fn info_restarts_a_service_only_if_selected() {
    let cib = xml(&[("fstype=xfs", r#"fstype=xfs options="""#)]);
    assert_held_back(&cib, "--select parameter-empty");
    assert_eq!(fix(&cib, &["--select", "style"]).0, cib);
    assert_eq!(fix(&cib, &["--select", "parameter-empty"]).0, xml(&[]));
}

#[test]
fn disabled_monitor_stays_disabled() {
    assert_held_back(
        &xml(&[(
            "interval=22s",
            "interval=22s op monitor interval=90s enabled=false",
        )]),
        "",
    );
}

#[test]
fn no_fix_takes_away_a_failover() {
    let with_score = |score| {
        xml(&[(
            "order",
            &format!("location old shop {score}: n1.example.com\norder"),
        )])
    };
    assert_held_back(
        &with_score("-inf"),
        "no longer survives the failure of `n2`",
    );
    fix(&with_score("50"), &[]).0.assert_lacks("example.com");
}

#[test]
fn repaired_device_announces_pending_fencing() {
    let broken = xml(&[("list=n2", "list=n2.example.com")]);
    assert_held_back(&without_n2(&broken), "`n2` is fenced");

    for (cib, is_pending) in [(without_n2(&broken), true), (broken, false)] {
        let sandbox = Sandbox::new(&[
            ("cib.xml", cib.as_bytes()),
            ("fix.sh", b"pcs stonith update f2 pcmk_host_list=n2"),
        ]);
        for (arguments, words) in [
            (
                "--format=text --commands=pcs cib.xml",
                "pending fencing of `n2`",
            ),
            ("diff cib.xml fix.sh", "fencing of n2 is pending"),
            (
                "diff --format=pcs cib.xml fix.sh",
                "fencing of n2 is pending",
            ),
        ] {
            let ran = sandbox.run(&arguments.split(' ').collect::<Vec<_>>());
            assert_eq!(ran.stdout.contains(words), is_pending, "{ran:?}");
        }
    }
}

#[test]
fn unreliable_device_can_complete_a_pending_fencing() {
    let cib = xml(&[
        (
            "fence_ipmilan params ip=192.0.2.2 username=fence password=Kq81zzp lanplus=1 pcmk_host_list=n2",
            "external/ssh params hostlist=n2",
        ),
        ("location ban2 f2 -inf: n2\n", ""),
    ]);
    let (_, messages) = fix(&without_n2(&cib), &["--select=fence-device-without-ban"]);
    messages.assert_has("`n2` is fenced");
}

#[test]
fn advice_corrects_what_exists_instead_of_adding() {
    for (mistake, advice) in [
        (
            ("interval=22s", "interval=22s enabled=false"),
            "remove `enabled`",
        ),
        (("inf: shop", "100: shop"), "raise the score to `INFINITY`"),
        (
            ("disk:promote shop:start", "shop:start disk:promote"),
            "reverse the order",
        ),
    ] {
        let ran = Sandbox::new(&[]).feed(&["--format=json", "-"], xml(&[mistake]).as_bytes());
        ran.assert_stdout_has(advice);
    }
}

#[test]
fn no_fix_fences_an_absent_node() {
    let cib = xml(&[("dc-version", "startup-fencing=false dc-version")]);
    assert_eq!(fix(&cib, &[]).0, xml(&[]));

    assert_held_back(&without_n2(&cib), "`n2` is fenced");
}

#[test]
fn new_monitor_follows_agent_and_defaults() {
    let database = (
        "order",
        "primitive sap ocf:heartbeat:SAPDatabase params SID=PRD DBTYPE=ORA\norder",
    );
    for (default, monitor) in [
        ("timeout=600", r#"interval="120s"/>"#),
        ("timeout=30", r#"interval="120s" timeout="60s"/>"#),
    ] {
        let (text, _) = fix(
            &xml(&[database, ("timeout=600", default)]),
            &["--select", "resource-without-monitor"],
        );
        text.assert_has(monitor);
    }
}

#[test]
fn delay_protects_the_node_with_the_services() {
    for race in [
        (" pcmk_delay_base=10s", ""),
        ("lanplus", "pcmk_delay_base=10s lanplus"),
    ] {
        for node in ["n1", "n2"] {
            let preference = format!("location home disk role=Promoted 500: {node}\norder");
            let (text, _) = fix(&xml(&[race, ("order", &preference)]), &[]);

            let (first, second) = text.split_once(r#"id="f2""#).unwrap();
            let delays = [first, second].map(|device| device.contains("pcmk_delay_base"));
            assert_eq!(delays, [node == "n1", node == "n2"], "{race:?}");
        }
    }
}

#[test]
fn revealed_mistakes_hold_nothing_back() {
    for mistakes in [
        [
            ("shop disk:Promoted", "shop disk"),
            ("disk:promote", "disk:start"),
        ],
        [("IPaddr2", "IPadrr2"), ("cidr_netmask", "cidr_netmsk")],
        [
            ("list=n2", "list=n2.example.com"),
            (" pcmk_delay_base=10s", ""),
        ],
    ] {
        let (_, messages) = fix(&xml(&mistakes), &[]);
        assert_eq!(messages.matches("cib-lint: fixed").count(), 2, "{messages}");
    }
}

#[test]
fn swaps_driver_and_transport() {
    assert_eq!(fix(&xml(&[("qemu+ssh", "ssh+qemu")]), &[]).0, xml(&[]));
}

#[test]
fn crossed_ban_has_only_a_command() {
    let cib = xml(&[("f1 -inf: n1", "f1 -inf: n2")]);
    assert_held_back(&cib, "");

    let ran = Sandbox::new(&[]).feed(
        &["--format", "json", "--commands", "crm", "-"],
        cib.as_bytes(),
    );
    ran.assert_stdout_has("location ban1 f1 -inf: n1");
}

#[test]
fn removed_delay_needs_no_longer_timeout() {
    let cib = xml(&[
        ("node 2: n2", "node 2: n2\nnode 3: n3"),
        (r#"hostlist="n1""#, r#"hostlist="n1 n3""#),
        ("pcmk_delay_base=10s", "pcmk_delay_max=120s"),
    ]);
    let (text, messages) = fix(&cib, &[]);
    assert!(
        !text.contains("pcmk_delay_max") && !messages.contains("timeout"),
        "{messages}"
    );
}

#[test]
fn corrected_option_is_completed_unless_it_is_harmful() {
    let fixed = |option: &str| {
        fix(
            &xml(&[("stonith-timeout", &format!("{option} stonith-timeout"))]),
            &[],
        )
        .0
    };
    let text = fixed("priority_fencing_delay=30");
    text.assert_has(r#"name="priority-fencing-delay""#);
    text.assert_has(r#"name="priority""#);
    fixed("startup_fencing=false").assert_has(r#"name="startup_fencing""#);
}

#[test]
fn systemd_unit_gets_the_recommended_monitor() {
    let cib = xml(&[
        (" op monitor interval=63s", ""),
        ("op_defaults timeout=600\n", ""),
    ]);
    let (text, _) = fix(&cib, &["--select", "resource-without-monitor"]);
    text.assert_has(r#"interval="60s" timeout="100s""#);
}

#[test]
fn output_is_not_mistaken_for_the_fixed_file() {
    let cib = xml(&[(" op monitor interval=63s", "")]);
    let (text, messages) = fix(&cib, &["-o", "repaired.xml"]);
    assert!(
        text == cib && messages.contains("<cib.xml >repaired.xml"),
        "{messages}"
    );
    assert_ne!(fix(&cib, &["-o", "report.xml", "--format", "junit"]).0, cib);
}
