//! A predicted outage fails `--baseline`, and a lost failover, colocation or fencing level gives a warning.

use cib_tests::text::Assertions as _;
use serde_json::{Value, json};

use super::verdicts::{CLUSTER, COROSYNC, change, review, without};
use crate::support::sandbox::Sandbox;

const RULE: &str = "change-causes-outage";

const SHOP: &str = "\
primitive db systemd:db op monitor interval=60s
primitive app systemd:app op monitor interval=60s
primitive cache systemd:cache op monitor interval=60s
group shop db app
colocation cache-with-shop inf: cache shop
";

pub(super) fn shop() -> String {
    format!("{CLUSTER}{SHOP}")
}

/// Sets `target-role=Stopped` on these resources.
pub(super) fn stop(cluster: &str, ids: &[&str]) -> String {
    let mut text = String::new();
    for line in cluster.lines() {
        let is_named = line.split(' ').nth(1).is_some_and(|id| ids.contains(&id));
        text.extend([
            line,
            if is_named {
                " meta target-role=Stopped\n"
            } else {
                "\n"
            },
        ]);
    }
    text
}

/// Returns the exit status, the primitives that go down, and the number of warnings about a regression.
pub(super) fn result(sandbox: &Sandbox, flags: &[&str]) -> (i32, Value, usize) {
    let ran = sandbox.run(&[&["--format=json", "--baseline=old", "new"], flags].concat());
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let down = findings
        .filter(|finding| finding["rule"] == RULE)
        .flat_map(|finding| finding["affected"].as_array().unwrap());
    let entries = report["not_checked"].as_array().unwrap().iter();
    let warnings = entries.filter(|entry| entry["cause"] == "regression");
    (
        ran.code,
        down.map(|object| object["id"].clone()).collect(),
        warnings.count(),
    )
}

#[test]
fn requested_stop_excuses_children_but_no_dependants() {
    for (stopped, status, down) in [
        (&["db"][..], 1, json!(["cache", "app"])),
        (&["shop"], 1, json!(["cache"])),
        (&["shop", "cache"], 0, json!([])),
        (&["db", "app", "cache"], 0, json!([])),
    ] {
        let sandbox = change(&shop(), &stop(&shop(), stopped));
        assert_eq!(result(&sandbox, &[]), (status, down, 0), "{stopped:?}");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn outage_fails_in_every_format() {
    let sandbox = change(&shop(), &stop(&shop(), &["shop"]));
    for format in [
        "text",
        "concise",
        "json",
        "sarif",
        "github",
        "gitlab",
        "junit",
        "checkstyle",
        "markdown",
        "html",
    ] {
        let ran = review(&sandbox, format);
        assert!(
            ran.code == 1 && ran.stdout.contains("takes down"),
            "{format}: {ran:?}"
        );
    }
}

#[test]
fn outage_after_a_maintenance_fails() {
    let old = shop() + "property maintenance-mode=true\n";
    assert_eq!(
        result(&change(&old, &stop(&old, &["shop"])), &[]),
        // That nothing happens at once is a hidden side effect.
        (1, json!(["cache"]), 1)
    );
}

#[test]
fn lost_promotion_fails_unless_requested() {
    let old = format!(
        "{CLUSTER}primitive data ocf:pacemaker:Stateful\nclone copies data meta promotable=true\n"
    );
    let banned = format!("{old}location nowhere copies rule role=Promoted -inf: defined #uname\n");
    assert_eq!(result(&change(&old, &banned), &[]).1, json!(["data"]));
    let requested = banned.replace("promotable=true", "promotable=true target-role=Unpromoted");
    assert_eq!(result(&change(&old, &requested), &[]).1, json!([]));
}

#[test]
fn saved_report_predicts_nothing() {
    let sandbox = change(&shop(), &stop(&shop(), &["shop"]));
    sandbox.run(&["old", "--output=json:old.json"]);
    let ran = sandbox.run(&["--format=markdown", "--baseline=old.json", "new"]);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("; effects not predicted\n");
}

#[test]
fn accepted_outage_passes_with_a_warning() {
    let new = stop(&shop(), &["shop"]);
    let sandbox = change(&shop(), &new);
    assert_eq!(result(&sandbox, &["--ignore", RULE]), (0, json!([]), 1));
    let lowered = format!("--severity={RULE}=info");
    assert_eq!(result(&sandbox, &[&lowered]), (0, json!(["cache"]), 1));
    sandbox.write(
        "cib-lint.toml",
        format!("[[allow]]\nrule = '{RULE}'\nsubject = 'cache'\nreason = 'planned'\n"),
    );
    assert_eq!(result(&sandbox, &[]), (0, json!([]), 1));

    let comment = format!("# cib-lint: allow({RULE}) planned\nprimitive cache");
    let sandbox = change(&shop(), &new.replace("primitive cache", &comment));
    assert_eq!(result(&sandbox, &[]), (0, json!([]), 1));
    // After the merge, the comment must not fail the lint.
    let select = format!("--select={RULE},allow-without-effect");
    assert_eq!(sandbox.run(&[&select, "new"]).code, 0);
}

#[test]
fn outage_points_into_its_own_crm_file() {
    let cache = "primitive cache systemd:cache op monitor interval=60s timeout=100s op start timeout=100s op stop timeout=100s\n";
    let sandbox = Sandbox::new(&[]);
    let unused = "[[allow]]\nrule = 'fence-race'\nsubject = '*'\nreason = 'none'\n";
    sandbox.write("cib-lint.toml", format!("whole-cluster = true\n{unused}"));
    for (side, text) in [("old", shop()), ("new", stop(&shop(), &["shop"]))] {
        sandbox.write(
            &format!("{side}/1.crm"),
            without(&text, "primitive cache").replace("dc-version=2.1.5 ", ""),
        );
        sandbox.write(&format!("{side}/2.crm"), cache);
        sandbox.write(&format!("{side}/corosync.conf"), COROSYNC);
    }
    let ran = review(&sandbox, "text");
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("new/2.crm:1:11");
    ran.assert_stdout_has("systemd:cache");
}

#[test]
fn lost_safeguard_passes_with_a_warning() {
    let second_device =
        "primitive xvm stonith:fence_xvm params pcmk_host_list=a op monitor interval=60s\n";
    let pinned = "location only-a vip rule -inf: #uname ne a\n";
    for (old, new) in [
        (shop(), shop() + pinned),
        (shop(), without(&shop(), "colocation")),
        (
            shop() + second_device + "fencing_topology a: fence-a xvm\n",
            shop(),
        ),
    ] {
        assert_eq!(result(&change(&old, &new), &[]), (0, json!([]), 1), "{new}");
    }
    let failback = shop() + "location home vip inf: a\n";
    assert_eq!(result(&change(&shop(), &failback), &[]), (0, json!([]), 0));
}

#[test]
fn service_does_not_stay_on_a_removed_node() {
    let old = shop() + "location only-c vip rule -inf: #uname ne c\n";
    let sandbox = change(&old, &old.replace("node 3: c", "node 3: d"));
    // corosync still has the node, so the controller adds it again.
    assert_eq!(result(&sandbox, &[]).1, json!([]));
    sandbox.write("new/corosync.conf", COROSYNC.replace("name: c", "name: d"));
    assert_eq!(result(&sandbox, &[]).1, json!(["vip"]));
}

#[test]
fn leftover_status_does_not_keep_a_removed_node() {
    let third = r#"<node id="3" uname="c"/>"#;
    let states = [(1, "a"), (2, "b"), (3, "c")].map(|(id, name)| format!(r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#)).concat();
    let old = format!(
        r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration><crm_config/>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/>{third}</nodes>
<resources><primitive id="xvm" class="stonith" type="fence_xvm"/><primitive id="db" class="systemd" type="db"/></resources>
<constraints><rsc_location id="not-a" rsc="db" node="a" score="-INFINITY"/><rsc_location id="not-b" rsc="db" node="b" score="-INFINITY"/></constraints>
</configuration><status>{states}</status></cib>"#
    );
    let sandbox = Sandbox::new(&[("old/cib.xml", old.as_bytes())]);
    sandbox.write("new/cib.xml", old.replace(third, ""));
    assert_eq!(result(&sandbox, &[]).1, json!(["db"]));
}

#[test]
fn maintenance_is_not_the_cause_of_an_outage() {
    let new = stop(&shop(), &["shop"]) + "property maintenance-mode=true\n";
    let ran = review(&change(&shop(), &new), "concise");
    let line = ran.stdout.lines().find(|line| line.contains(RULE)).unwrap();
    line.assert_has("target-role");
    line.assert_lacks("maintenance-mode");
}
