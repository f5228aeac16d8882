//! Runs plans on a live cluster, and compares what its agents do with what the plans announce.

mod failures;

use std::collections::BTreeSet;
use std::path::Path;

use cib_tests::cluster::{Containers, Site};

use super::user::{apply_spec, shell};
use crate::common::CIB_GEN;

/// The changes, as sed scripts for the output of `crm configure show`.
const CHANGES: [&str; 14] = [
    r"$a primitive one ocf:heartbeat:Dummy params state=/run/1\nprimitive two ocf:heartbeat:Dummy params state=/run/2\ngroup all one two\nlocation home all 100: a",
    "s|/run/1|/run/11|",
    "s|all one two|all two one|",
    "s|all two one|all one two|",
    r"s|\bone\b|uno|",
    r"s|\btwo\b|due|",
    "s|100: a|100: b|",
    "s|all uno|all uno tre|; $a primitive tre ocf:heartbeat:Dummy",
    r"$a primitive each ocf:heartbeat:Dummy\nclone every each",
    "$a order start Mandatory: every all",
    "s|: b$|& attributes standby=on|; /^location/s| attributes.*||",
    "s|standby=on|standby=off|",
    "/^primitive tre/d; s| tre | |",
    r"/^\(primitive each\|clone\|order\)/d",
];

/// Returns the starts and stops that the comments of a plan announce, such as `one start a`.
pub(super) fn announced(plan: &str) -> BTreeSet<String> {
    let mut actions = BTreeSet::new();
    for line in plan.lines().filter_map(|line| line.strip_prefix("#   ")) {
        let line = line.replace(", ", ",");
        let [verb, ids, ref nodes @ ..] = line.split(' ').collect::<Vec<_>>()[..] else {
            continue;
        };
        for id in ids.split(',') {
            match (verb, nodes) {
                ("restart", [_, from @ to]) | ("move", [_, from, _, to]) => {
                    actions.extend([format!("{id} stop {from}"), format!("{id} start {to}")]);
                }
                ("start" | "stop", [_, node]) => actions.extend([format!("{id} {verb} {node}")]),
                _ => {}
            }
        }
    }
    actions
}

#[test]
#[ignore = "live: needs a cluster, crm and pcs"]
fn plans_cause_the_announced_actions() {
    let Some(cluster) =
        Containers::require_site("plans on a live cluster", Site::new(&[&["a", "b"]]))
    else {
        return;
    };
    let programs = Path::new(CIB_GEN).parent().unwrap().display();
    let run_on = |node, script: &str| {
        let ran = shell(
            &cluster,
            node,
            &format!("set -e; PATH={programs}:$PATH; cd /run; {script}"),
            "",
        );
        assert_eq!(ran.code, 0, "{script}: {ran:?}");
        ran.stdout
    };
    let run = |script: &str| run_on("a", script);
    apply_spec(
        &cluster,
        "a",
        "[[hypervisor]]\nuri = 'lxc+tcp://10.77.0.1/'\nguests = ['a', 'b']",
    );
    for node in ["a", "b"] {
        run_on(
            node,
            r"printf '#!/bin/sh\necho $CRM_alert_rsc $CRM_alert_task $CRM_alert_node >>/run/actions\n' >alert; : >actions; chmod 777 alert actions",
        );
    }
    run("mkdir -p /var/log/crmsh; crm configure alert actions /run/alert");
    let plan = |edit: &str, format: &str| {
        run(&format!(
            "crm configure show | sed '{edit}' >new.crm; cib-lint diff --live --prune --format {format} new.crm >plan.sh; cat plan.sh"
        ))
    };

    for (edit, format) in CHANGES.iter().zip(["pcs", "crm"].iter().cycle()) {
        let text = plan(edit, format);
        assert!(text.contains("# Step 1"), "{edit}");
        run(
            "crm_attribute --node a --name lpa_prd_lpt --update $$; sh plan.sh; cib-lint diff --live --fail-on change new.crm",
        );
        cluster.settle().unwrap();
        let done = ["a", "b"]
            .map(|node| run_on(node, "grep -E ' (start|stop) ' actions || :; : >actions"))
            .concat();
        assert_eq!(
            done.lines().map(str::to_owned).collect::<BTreeSet<_>>(),
            announced(&text),
            "{text}"
        );
    }

    plan("s|/run/11|/run/12|", "pcs");
    let messages = run("crm_attribute --name batch-limit --update 7; ! sh plan.sh 2>&1");
    assert!(
        messages.contains("the configuration has changed")
            && run("cibadmin --query").contains("/run/11"),
        "{messages}"
    );
    plan("s|/run/11|/run/12|", "patch");
    run("cibadmin --patch --xml-file plan.sh; cib-lint diff --live --fail-on change new.crm");
}
