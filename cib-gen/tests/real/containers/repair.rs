//! Repairs a live cluster with the recipes of the manual: with the plan for a fixed copy, and with `--adopt`.

use std::collections::BTreeSet;
use std::path::Path;

use cib_tests::cluster::{Containers, Site};
use cib_tests::text::Assertions as _;

use super::plans::announced;
use super::user::{apply_spec, assert_lint_passes, assert_unchanged, crash, shell};
use crate::common::CIB_GEN;

/// Each command makes the mistake of one rule.
const MISTAKES: [(&str, &str); 5] = [
    (
        "fence-device-without-ban",
        r#"cibadmin --delete-all --force --xpath "//rsc_location[@rsc='fence-a']""#,
    ),
    (
        "fence-action-stops-nothing",
        "pcs stonith update fence-b pcmk_reboot_action=monitor --force",
    ),
    (
        "parameter-unknown",
        "crm --force configure primitive web ocf:heartbeat:Dummy params stat=/run/web op monitor interval=10s",
    ),
    (
        "resource-without-monitor",
        "crm configure primitive db ocf:heartbeat:Dummy",
    ),
    (
        "meta-attribute-misspelt",
        "crm_attribute --type rsc_defaults --name resource-stickyness --update 100",
    ),
];

const RECORD_ACTIONS: &str = r"printf '#!/bin/sh\necho $CRM_alert_rsc $CRM_alert_task $CRM_alert_node >>/run/actions\n' >alert; : >actions; chmod 777 alert actions";

#[test]
#[ignore = "live: needs a cluster, crm and pcs"]
fn repaired_cluster_passes_lint_and_fences() {
    let site = Site::new(&[&["a", "b"]]);
    let Some(cluster) = Containers::require_site("the repair of a live cluster", site) else {
        return;
    };
    let programs = Path::new(CIB_GEN).parent().unwrap().display();
    let run = |node, script: &str| {
        let script = format!("set -e; PATH={programs}:$PATH; cd /run; {script}");
        let ran = shell(&cluster, node, &script, "");
        assert_eq!(ran.code, 0, "{script}: {ran:?}");
        ran.stdout
    };
    let spec = "[[hypervisor]]\nuri = 'lxc+tcp://10.77.0.1/'\nguests = ['a', 'b']";
    apply_spec(&cluster, "a", spec);
    run("a", "mkdir -p /var/log/crmsh");
    for (_, command) in MISTAKES {
        run("a", command);
    }
    cluster.settle().unwrap();
    for node in ["a", "b"] {
        run(node, RECORD_ACTIONS);
    }
    run("a", "crm --force configure alert actions /run/alert");
    let report = run("a", "cib-lint --live --format json || :");
    for (rule, _) in MISTAKES {
        report.assert_has(rule);
    }

    let plan = run(
        "a",
        "cibadmin --query | cib-lint --fix --unsafe-fixes - >repaired.xml || :
         cib-lint diff --live --format pcs repaired.xml >plan.sh; cat plan.sh",
    );
    run("a", "sh plan.sh");
    cluster.settle().unwrap();
    let done = ["a", "b"].map(|node| run(node, "grep -E ' (start|stop) ' actions || :"));
    let done: BTreeSet<_> = done.concat().lines().map(str::to_owned).collect();
    assert_eq!(done, announced(&plan), "{plan}");
    assert!(done.iter().any(|it| it.starts_with("web stop")), "{plan}");
    assert_lint_passes(&cluster, "a");
    crash(&cluster, "b", "a", 2);
}

#[test]
#[ignore = "live: needs a cluster"]
fn devices_of_the_article_are_adopted_and_fence() {
    let [first, second] = ["mon-conteneur", "mon-conteneur-2"];
    let site = Site::new(&[&[first, second]]);
    let Some(cluster) = Containers::require_site("the takeover of a live cluster", site) else {
        return;
    };
    let run = |script: &str, stdin: &str| {
        let ran = shell(&cluster, first, script, stdin);
        assert_eq!(ran.code, 0, "{script}: {ran:?}");
        ran
    };
    let article = include_str!("../../../../tests/fixtures/article/as-meant.xml")
        .replace("192.168.122.1", "10.77.0.1");
    for scope in ["resources", "constraints"] {
        run(
            &format!("cibadmin --replace --scope {scope} --xml-pipe"),
            &article,
        );
    }
    run("crm_attribute --name no-quorum-policy --update ignore", "");
    cluster.settle().unwrap();

    let spec = run(&format!("{CIB_GEN} spec --live"), "").stdout;
    let adopt = format!("{CIB_GEN} --live --adopt --allow-insecure -");
    let advice = run(&adopt, &spec).stderr;
    advice.assert_has(r#"set `no-quorum-policy = "stop"`"#);
    let spec = spec.replace(r#""ignore""#, r#""stop""#);
    run(&format!("{adopt} | cibadmin --replace --xml-pipe"), &spec);
    cluster.settle().unwrap();

    assert_unchanged(&cluster, first, &spec);
    assert_lint_passes(&cluster, first);
    let cib = run("cibadmin --query", "").stdout;
    assert_eq!(
        ["<primitive", "<rsc_location"].map(|tag| cib.matches(tag).count()),
        [2, 2]
    );
    crash(&cluster, second, first, 2);
}
