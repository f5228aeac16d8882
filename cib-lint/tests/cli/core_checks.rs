//! Every report ends with the four core checks, and `--strict` fails if one was not decided.

mod affected_nodes;
mod deliberate_bans;
mod expired_bans;
mod failed_fencing;
mod lines;
mod live_view;
mod open_devices;
mod running_votes;
mod survivor;
mod verdict;

use std::fmt::Write as _;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;

const HEALTHY: &str = "\
node 1: a.example.com
node 2: b.example.com
primitive fence-a stonith:fence_virsh params ip=192.0.2.1 username=root identity_file=/root/.ssh/id pcmk_host_map=\"a.example.com:vm-a\" pcmk_delay_base=5s op monitor interval=60s
primitive fence-b stonith:fence_virsh params ip=192.0.2.1 username=root identity_file=/root/.ssh/id pcmk_host_map=\"b.example.com:vm-b\" op monitor interval=60s
location ban-a fence-a -inf: a.example.com
location ban-b fence-b -inf: b.example.com
primitive vip IPaddr2 params ip=192.0.2.50 cidr_netmask=24 op monitor interval=10s
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync stonith-enabled=true
";

const COROSYNC: &str = "\
totem {
  version: 2
}
nodelist {
  node {
    name: a.example.com
    nodeid: 1
    ring0_addr: 192.0.2.11
  }
  node {
    name: b.example.com
    nodeid: 2
    ring0_addr: 192.0.2.12
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
";

fn cluster(text: &str) -> Sandbox {
    Sandbox::new(&[
        ("cib.crm", text.as_bytes()),
        ("corosync.conf", COROSYNC.as_bytes()),
    ])
}

fn json(sandbox: &Sandbox, args: &[&str]) -> Value {
    let run = sandbox.run(&[&["--format", "json"], args].concat());
    serde_json::from_str(&run.stdout).unwrap()
}

fn values(list: &Value, key: &str) -> Vec<String> {
    let items = list.as_array().unwrap().iter();
    items
        .map(|item| item[key].as_str().unwrap().to_owned())
        .collect()
}

/// Returns the results for fencing, self-fencing, connections and quorum.
fn results(sandbox: &Sandbox, args: &[&str]) -> String {
    values(&json(sandbox, args)["core_checks"], "result").join(" ")
}

#[test]
fn each_mistake_fails_its_check() {
    for (right, wrong, expected) in [
        ("", "", "passed passed passed passed"),
        (
            "enabled=true",
            "enabled=false",
            "failed passed passed passed",
        ),
        (
            "fence-a -inf:",
            "fence-a 100:",
            "passed failed passed passed",
        ),
        (
            "ip=192.0.2.1 ",
            "ip=192.0.2.300 ",
            "failed passed failed passed",
        ),
        (
            "enabled=true",
            "enabled=true no-quorum-policy=stpo",
            "passed passed passed failed",
        ),
    ] {
        let sandbox = cluster(&HEALTHY.replace(right, wrong));
        assert_eq!(
            results(&sandbox, &["cib.crm", "corosync.conf"]),
            expected,
            "{wrong}"
        );
    }
}

#[test]
fn missing_input_is_not_checked() {
    let sandbox = cluster(HEALTHY);
    assert_eq!(
        results(&sandbox, &["cib.crm"]),
        "passed passed passed not-checked"
    );
    results(&sandbox, &["corosync.conf"]).assert_lacks("passed");
    sandbox.write("cut.xml", "<resources><primitive");
    results(&sandbox, &["cut.xml"]).assert_lacks("passed");
    sandbox.write("typo.crm", format!("{HEALTHY}primitve x Dummy\n"));
    results(&sandbox, &["typo.crm", "corosync.conf"]).assert_lacks("passed");
}

#[test]
fn hidden_finding_still_fails_its_check() {
    let risky = HEALTHY.replace("enabled=true", "enabled=true startup-fencing=false");
    let sandbox = cluster(&risky);
    sandbox.write("old.crm", &risky);
    sandbox.write(
        "allow.toml",
        "[[allow]]\nrule = \"startup-fencing-disabled\"\nsubject = \"*\"\nreason = \"lab\"\n",
    );
    for (flag, value, reason) in [
        ("--ignore", "startup-fencing-disabled", "ignored"),
        ("--baseline", "old.crm", "in the baseline"),
        ("--config", "allow.toml", "accepted"),
    ] {
        let args = [flag, value, "cib.crm"];
        let check = &json(&sandbox, &args)["core_checks"][0];
        assert_eq!(check["result"], "failed");
        assert_eq!(check["causes"][0], "startup-fencing-disabled");
        let ran = sandbox.run(&[&args[..], &["--format=text"]].concat());
        let words = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
        let end = format!("({reason}: startup-fencing-disabled) self-fencing");
        assert!(ran.code == 0 && words.contains(&end), "{ran:?}");
    }
}

#[test]
fn all_clear_says_if_fencing_was_not_checked() {
    let sandbox = Sandbox::new(&[("part.xml", b"<constraints/>")]);
    let text = sandbox.run(&["--format", "text", "part.xml"]).stdout;
    text.assert_ends("No errors or warnings in part.xml, but none of the four checks was made.\n");
}

#[test]
fn formats_for_people_list_what_passed() {
    let sandbox = cluster(HEALTHY);
    for format in ["text", "markdown", "html"] {
        let text = sandbox.run(&["--format", format, "cib.crm"]).stdout;
        text.assert_has("both nodes can be fenced");
        text.assert_has("add corosync.conf");
    }
    let page = sandbox.run(&["--format", "html", "cib.crm"]).stdout;
    let (_, areas) = page.split_once("Rules without findings").unwrap();
    areas.assert_has(">location<");
    areas.assert_lacks(">corosync<");
}

#[test]
fn concise_format_has_one_line_for_each_note() {
    let sandbox = cluster(&format!(
        "{HEALTHY}primitive app ocf:ours:app op monitor interval=10s\n"
    ));
    let notes = sandbox.run(&["--format=concise", "cib.crm"]).stderr;
    assert_eq!(notes.lines().count(), 2, "{notes}");
    notes.assert_has("ocf:ours:app");
    notes.assert_has("corosync.conf");
    assert_eq!(
        cluster(HEALTHY)
            .run(&["--format=concise", "cib.crm", "corosync.conf"])
            .stderr,
        ""
    );
}

#[test]
fn strict_fails_on_undecided_core_check() {
    let sandbox = cluster(HEALTHY);
    assert_eq!(sandbox.run(&["cib.crm"]).code, 0);
    assert_eq!(
        sandbox.run(&["--strict", "cib.crm", "corosync.conf"]).code,
        0
    );
    let run = sandbox.run(&["--strict", "--quiet", "--exit-zero", "cib.crm"]);
    assert_eq!(run.code, 2);
    run.assert_stderr_has("add corosync.conf");
    sandbox.write("cib-lint.toml", "strict = true\n");
    assert_eq!(sandbox.run(&["cib.crm"]).code, 2);
}

#[test]
fn strict_fails_on_undecided_own_check() {
    let sandbox = cluster(HEALTHY);
    let check = "[[check]]\nid = \"token\"\nmessage = \"too short\"\ncorosync.totem.token = { max = 60000 }\n";
    sandbox.write("cib-lint.toml", check);
    sandbox.write(
        "corosync.conf",
        COROSYNC.replace("version: 2", "version: 2\n  token: 5000"),
    );
    let own = ["--strict", "--select", "own", "cib.crm"];
    assert_eq!(sandbox.run(&own).code, 2);
    assert_eq!(
        sandbox.run(&[&own[..], &["corosync.conf"]].concat()).code,
        0
    );
}

#[test]
fn rule_that_gives_up_says_so() {
    let mut text = format!("{HEALTHY}primitive web systemd:web op monitor interval=10s\n");
    text.push_str("order stop-first Mandatory: vip:stop web:stop symmetrical=false\n");
    for number in 0..1000 {
        writeln!(
            text,
            "primitive r{number} systemd:r{number} op monitor interval=10s"
        )
        .unwrap();
    }
    let sandbox = cluster(&text);
    let skipped = json(&sandbox, &["cib.crm"])["not_checked"].clone();
    assert_eq!(values(&skipped, "cause"), ["rule"]);
    assert_eq!(values(&skipped, "help"), ["use `cib-lint --drill`"]);
    let skipped = json(&sandbox, &["--drill", "cib.crm"])["not_checked"].clone();
    assert!(values(&skipped, "cause").is_empty());
}

#[test]
fn rule_that_a_loop_keeps_from_simulating_says_so() {
    let sandbox = cluster(&format!(
        "{HEALTHY}primitive web systemd:web op monitor interval=10s
order stop-first Mandatory: vip:stop web:stop symmetrical=false
primitive pg ocf:pacemaker:Stateful
clone pgs pg meta promotable=true
primitive report systemd:report meta resource-stickiness=1000
colocation with-replica inf: report pgs:Unpromoted
"
    ));
    let skipped = json(&sandbox, &["cib.crm"])["not_checked"].clone();
    assert_eq!(values(&skipped, "help"), ["end the loop, and check again"]);
    let message = skipped[0]["message"].as_str().unwrap();
    message.assert_has("`stop-order-restarts-resource`");
    message.assert_lacks("`cluster-never-settles`");
}

#[test]
fn broken_device_hides_no_race_or_hypervisor() {
    let racing = HEALTHY
        .replace(" pcmk_delay_base=5s", "")
        .replacen("192.0.2.1 ", "192.0.2.2 ", 1);
    for (right, wrong) in [
        ("b.example.com:vm-b", "b:vm-b"),
        ("b.example.com:vm-b", "vm-b:b.example.com"),
        ("b.example.com:vm-b", "b.example.com:vm-b,x"),
        (".example.com:vm", ":vm"),
    ] {
        let sandbox = cluster(&racing.replace(right, wrong));
        let rules = values(&json(&sandbox, &["cib.crm"])["findings"], "rule");
        for rule in ["fence-race", "fence-shared-hypervisor"] {
            assert!(rules.contains(&rule.to_owned()), "{wrong}: {rules:?}");
        }
        sandbox.write("repaired.crm", &racing);
        let run = sandbox.run(&["diff", "--fail-on", "regression", "cib.crm", "repaired.crm"]);
        assert_eq!(run.code, 0, "{}", run.stdout);
    }
}

#[test]
fn correction_that_hides_a_finding_is_no_cause() {
    let banned = "location no-a vip -inf: a.example.com\nlocation no-b vip -inf: b.example.com\n";
    let text = HEALTHY.replace("interval=10s", "interval=10s meta target_role=Stopped") + banned;
    let report = cluster(&text).run(&["cib.crm"]).stdout;
    report.assert_has("resource-without-node");
    report.assert_has("target_role");
    report.assert_lacks("follows from");
}

#[test]
fn fencing_names_a_broken_chain_of_timeouts() {
    let sandbox = cluster(
        "node 1: a\nnode 2: b\nprimitive sbd stonith:external/sbd params pcmk_delay_max=30s\nproperty cib-bootstrap-options: have-watchdog=true dc-version=2.1.5\n",
    );
    sandbox.write("dump.txt", "==Dumping header on disk /dev/mapper/sbd\nTimeout (watchdog) : 60\nTimeout (msgwait)  : 120\n==Header on disk /dev/mapper/sbd is dumped\n");
    let text = sandbox.run(&["fencing", "cib.crm", "dump.txt"]).stdout;
    text.assert_ends("2 of 2 nodes CANNOT BE FENCED (a and b); the chain of timeouts is broken\n");
}

#[test]
fn unmanaged_machine_disputes_only_its_guest_node() {
    let machine = "primitive vm VirtualDomain params config=/etc/vm.xml meta remote-node=guest is-managed=false op monitor interval=30s\n";
    let report =
        cluster(&format!("{HEALTHY}{machine}")).run(&["fencing", "--format", "json", "cib.crm"]);
    let report: Value = serde_json::from_str(&report.stdout).unwrap();
    assert_eq!(
        values(&report["nodes"], "coverage"),
        ["covered", "covered", "undecided"]
    );
}

#[test]
fn cause_has_one_severity_unless_the_user_sets_it() {
    let sandbox = Sandbox::new(&[]);
    sandbox.write("cib.crm", HEALTHY.replace("b.example.com:vm-b", "b:vm-b"));
    let report = |format| sandbox.run(&["--format", format, "cib.crm"]).stdout;
    for format in ["text", "concise"] {
        report(format).assert_has("error[fence-target-unknown]");
    }
    let json: Value = serde_json::from_str(&report("json")).unwrap();
    let mut findings = json["findings"].as_array().unwrap().iter();
    let cause = findings
        .find(|finding| finding["rule"] == "fence-target-unknown")
        .unwrap();
    assert_eq!(
        [&cause["severity"], &cause["effective_severity"]],
        ["warning", "error"]
    );

    sandbox.write(
        "cib-lint.toml",
        "[severity]\nfence-target-unknown = \"warning\"\n",
    );
    for format in ["text", "concise"] {
        let text = report(format);
        text.assert_has("warning[fence-target-unknown]");
        text.assert_has("error[node-without-fencing]");
    }
}

#[test]
fn accepted_risk_is_listed_and_its_check_still_fails() {
    let sandbox = Sandbox::new(&[]);
    sandbox.write(
        "cib.crm",
        HEALTHY.replace("stonith-enabled=true", "no-quorum-policy=ignore"),
    );
    sandbox.write("cib-lint.toml", "[[allow]]\nrule = \"no-quorum-ignored\"\nsubject = \"*\"\nreason = \"only a laboratory\"\n");
    for format in ["text", "markdown", "html"] {
        let text = sandbox.run(&["--format", format, "cib.crm"]).stdout;
        text.assert_has("but the quorum check failed");
        text.assert_has("(accepted: no-quorum-ignored)");
        assert_eq!(text.contains("only a laboratory"), format != "text");
    }
}
