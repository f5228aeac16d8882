//! Runbooks as people write them: with markup and prompts, and with commands that bypass the cluster.

use serde_json::Value;

use crate::fix::repair::cluster::xml;
use crate::support::sandbox::{RunOutput, Sandbox};

fn diff(name: &str, text: &str) -> RunOutput {
    let old = xml(&[("order", "location home disk role=Promoted 50: n1\norder")]);
    Sandbox::new(&[("cib.xml", old.as_bytes()), (name, text.as_bytes())]).run(&[
        "diff",
        "--fail-on",
        "regression",
        "--format",
        "json",
        "cib.xml",
        name,
    ])
}

fn list(ran: &RunOutput, name: &str) -> Vec<Value> {
    assert_ne!(ran.code, 2, "{ran:?}");
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    report[name].as_array().unwrap().clone()
}

#[test]
fn manual_stop_fails_while_the_resource_is_managed() {
    for command in [
        "umount -l /srv/db/",
        "umount /dev/drbd0",
        "sudo systemctl restart nginx.service",
        "systemctl disable --now nginx",
        "service mariadb stop",
        "drbdadm down all",
        "ip addr del 192.0.2.50/24 dev eth0",
    ] {
        let ran = diff("run.sh", &format!("ssh n1 {command}\n"));
        assert!(
            ran.code == 1 && ran.stdout.contains("manual-stop"),
            "{command}: {ran:?}"
        );
    }

    for (before, after, code) in [
        ("pcs resource disable web", "pcs resource enable web", 1),
        ("pcs node maintenance n2", "pcs node unmaintenance n2", 1),
        (
            "pcs resource unmanage shop; pcs resource manage shop",
            "",
            1,
        ),
        ("pcs resource disable shop", "pcs resource enable shop", 0),
        ("pcs resource unmanage shop", "pcs resource manage shop", 0),
        ("pcs node standby n1", "pcs node unstandby n1", 0),
        ("pcs node maintenance n1", "pcs node unmaintenance n1", 0),
        (
            "pcs property set maintenance-mode=true",
            "pcs property unset maintenance-mode",
            0,
        ),
        (
            "# cib-lint: allow(command-not-checked) a test of the recovery",
            "",
            0,
        ),
    ] {
        let ran = diff(
            "run.sh",
            &format!("{before}\nssh n1 umount /srv/db\nssh n1 mount /srv/db\n{after}\n"),
        );
        assert_eq!(ran.code, code, "{before}: {ran:?}");
    }

    let unrelated =
        "umount /srv/db2 /srv/db/snapshot\nsystemctl stop cron\nsystemctl reload nginx\n";
    assert_eq!(diff("run.sh", unrelated).code, 0);
}

#[test]
fn markup_and_prompts_change_nothing() {
    let summary = |name, text| {
        let ran = diff(name, text);
        let actions: Vec<_> = list(&ran, "actions")
            .iter()
            .map(|it| format!("{} {}", it["action"], it["resource"]))
            .collect();
        (ran.code, actions)
    };
    let expected = summary("run.sh", "pcs resource disable web\numount /srv/db\n");
    assert_eq!((expected.0, expected.1.len()), (1, 1));

    for (name, text) in [
        (
            "run.md",
            "# It's time\n\n    date\n\n## Copy it for a rollback\n\n```sh\nID=web\npcs resource disable $ID\n```\n\n```\nOnline: [ n1 ]\n/dev/sda1 10G\n```\n\nThen:\n\n    umount /srv/db\n",
        ),
        (
            "run.md",
            "```\n# pcs resource disable web\nWaiting (it's slow)\n```\n\nThen:\n\n```\n# umount /srv/db\n```\n",
        ),
        (
            "run.md",
            "1. `pcs resource disable web`\n2. Check `pcs status`, then:\n\n   ```\n   $ umount /srv/db\n   ```\n\n## Rollback\n\n```\npcs resource enable web\n```\n",
        ),
        (
            "run.rst",
            ".. code-block:: sh\n\n   pcs resource disable web\n   umount /srv/db\n",
        ),
        (
            "run.txt",
            "[root@n1 ~]# pcs resource \\\n  disable web\nWarning: it's off\n[root@n1 ~]# umount /srv/db\n",
        ),
        (
            "run.txt",
            "n1:~ # crm <<END\nresource stop web\nEND\nn1:~ # umount /srv/db\n",
        ),
    ] {
        assert_eq!(summary(name, text), expected, "{text}");
    }
}

#[test]
fn advice_of_a_refusal_works() {
    let with_node = xml(&[("node 2", "node 3: n3\nnode 2")]);
    for (refused, advice, rewritten, result) in [
        (
            "NODE=$1\npcs node standby $NODE",
            "`NODE=node1`",
            "NODE=n1\npcs node standby $NODE",
            "\"move\"",
        ),
        (
            "pcs node standby $(hostname -s)",
            "an example in its place",
            "pcs node standby n1",
            "\"move\"",
        ),
        (
            "pcs cluster node add n3 --start",
            "`<node>` in a copy",
            &with_node,
            "node-without-fencing",
        ),
        (
            "crm cluster join -c n1",
            "`<node>` in a copy",
            &with_node,
            "node-without-fencing",
        ),
        (
            "```\n```\nNow run `pcs node standby n1`.",
            "a line of its own",
            "```\n```\n`pcs node standby n1`",
            "\"move\"",
        ),
    ] {
        let ran = diff("new", refused);
        assert!(ran.code == 2 && ran.stderr.contains(advice), "{ran:?}");
        assert!(
            diff("new", rewritten).stdout.contains(result),
            "{rewritten}"
        );
    }
}

#[test]
fn blames_the_ban_and_solves_nothing() {
    let ran = diff(
        "run.sh",
        "pcs resource ban shop n1\npcs property set stonith-enabled=false\n",
    );
    let (changes, actions) = (list(&ran, "changes"), list(&ran, "actions"));
    let ban = changes
        .iter()
        .position(|change| change["object"] == "location")
        .unwrap();

    assert!(!actions.is_empty());
    for action in actions {
        assert_eq!(
            action["causes"],
            serde_json::json!([{"change": ban, "property": null}]),
            "{action}"
        );
    }
    assert!(
        list(&ran, "better")
            .iter()
            .all(|entry| entry["kind"] != "finding"),
        "{ran:?}"
    );
}

#[test]
fn service_must_run_before_the_maintenance_ends() {
    for (work, code) in [
        ("systemctl stop nginx", 1),
        ("systemctl restart nginx; umount /srv/db", 1),
        ("systemctl restart nginx", 0),
        ("systemctl stop nginx; systemctl start nginx", 0),
        ("systemctl stop nginx; pcs resource refresh web", 0),
    ] {
        let ran = diff(
            "run.sh",
            &format!("pcs resource unmanage shop\n{work}\npcs resource manage shop\n"),
        );
        assert_eq!(ran.code, code, "{work}: {ran:?}");
    }
}

#[test]
fn stopping_a_group_solves_none_of_its_findings() {
    let old = xml(&[("order", "location ban shop -inf: n1\norder")]);
    for (command, is_solved) in [
        ("pcs constraint remove ban", true),
        ("pcs resource disable shop", false),
    ] {
        let ran = Sandbox::new(&[("cib.xml", old.as_bytes())])
            .feed(&["diff", "cib.xml", "-"], command.as_bytes());
        assert_eq!(ran.stdout.contains("solved"), is_solved, "{ran:?}");
    }
}
