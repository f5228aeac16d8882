//! Interrupts plans on a live cluster, and lets the start or stop of a resource fail.

use std::path::Path;

use cib_tests::cluster::{Containers, Site};
use cib_tests::run::RunOutput;
use cib_tests::text::Assertions as _;

use super::super::user::{apply_spec, require_cib_lint, shell};

/// An agent whose action waits while `/run/slow-ACTION` exists, and fails if `/run/fail-ACTION` does.
const AGENT: &str = r"#!/bin/sh
### BEGIN INIT INFO
# Provides: app
### END INIT INFO
touch /run/busy-$1
while [ -e /run/slow-$1 ]; do sleep 0.2; done
[ ! -e /run/fail-$1 ] || exit 1
case $1 in start) touch /run/app ;; stop) rm -f /run/app ;; *) [ -e /run/app ] || exit 3 ;; esac
";

struct Administrator<'a> {
    cluster: &'a Containers,
    programs: &'a Path,
}

impl Administrator<'_> {
    fn try_on(&self, node: &str, script: &str) -> RunOutput {
        let programs = self.programs.display();
        let start =
            format!("set -e; PATH={programs}:$PATH; cd /run; mkdir -p tmp; export TMPDIR=/run/tmp");
        shell(self.cluster, node, &format!("{start}; {script}"), AGENT)
    }

    /// Runs a script that must succeed, and returns its messages.
    fn on(&self, node: &str, script: &str) -> String {
        let ran = self.try_on(node, script);
        assert_eq!(ran.code, 0, "{script}: {ran:?}");
        ran.stdout + &ran.stderr
    }

    /// Writes a plan for a sed script, which edits the output of `crm configure show`.
    fn plan(&self, edit: &str, format: &str) {
        self.cluster.settle().unwrap();
        let diff = format!("cib-lint diff --live --prune --format {format} new.crm >plan.sh");
        self.on(
            "a",
            &format!("crm configure show | sed '{edit}' >new.crm; {diff}"),
        );
    }

    /// Sends a signal to the plan while the agent runs an action, and returns the messages of the plan.
    fn interrupt(&self, signal: &str, action: &str) -> String {
        // A background job ignores SIGINT, and so do its children. The tests themselves may run as one.
        let sender = format!(
            "(until [ -e busy-{action} ]; do sleep 0.1; done; kill -{signal} $(cat pid)) &"
        );
        let plan = "! sh -c 'echo $$ >pid; exec env --default-signal sh plan.sh' >out 2>&1";
        self.on(
            "a",
            &format!(
                "rm -f busy-*; touch slow-{action}; {sender} {plan}; rm slow-{action}; cat out"
            ),
        )
    }
}

#[test]
#[ignore = "live: needs a cluster, crm and pcs"]
fn plans_resume_and_report_their_result() {
    let site = Site::new(&[&["a", "b"]]);
    let (Some(cib_lint), Some(cluster)) = (
        require_cib_lint(),
        Containers::require_site("plans that fail", site),
    ) else {
        return;
    };
    let user = Administrator {
        cluster: &cluster,
        programs: cib_lint.parent().unwrap(),
    };
    apply_spec(
        &cluster,
        "a",
        "[[hypervisor]]\nuri = 'lxc+tcp://10.77.0.1/'\nguests = ['a', 'b']",
    );
    for node in ["a", "b"] {
        user.on(node, "mkdir -p /var/log/crmsh; mount -t tmpfs cib-tests /etc/init.d; cat >/etc/init.d/app; chmod +x /etc/init.d/app");
    }
    user.plan(
        r"$a primitive app0 lsb:app op monitor interval=60s\nlocation home app0 100: a",
        "crm",
    );
    user.on("a", "sh plan.sh");

    let interruptions = [
        ("HUP", "stop"),
        ("INT", "stop"),
        ("TERM", "start"),
        ("KILL", "stop"),
        ("TERM", "stop"),
    ];
    for (number, ((signal, action), format)) in interruptions
        .into_iter()
        .zip(["pcs", "crm"].iter().cycle())
        .enumerate()
    {
        user.plan(&format!("s/app{number}/app{}/", number + 1), format);
        let messages = user.interrupt(signal, action);
        let is_named = messages.contains(&format!("app{number} is left stopped"));
        assert_eq!(
            is_named,
            signal != "KILL" && action == "stop",
            "{signal}: {messages}"
        );
        let left = user.on("a", "find tmp -type f; rm -rf tmp");
        assert!(
            left.lines()
                .all(|file| signal == "KILL" && file.contains(".patch")),
            "{signal}: {left}"
        );
        let messages = user.on(
            "a",
            "sh plan.sh; cib-lint diff --live --fail-on change new.crm; test -e app",
        );
        assert!(
            messages.contains("has the result of step"),
            "{signal}: {messages}"
        );
    }

    user.plan("s/100: a/100: b/", "pcs");
    let messages =
        user.on("b", "touch fail-start") + &user.on("a", "touch fail-start; ! sh plan.sh");
    messages.assert_has("app5 does not run");
    user.on("a", "rm fail-start");
    user.on("b", "rm fail-start; crm_resource --cleanup; until [ -e app ]; do sleep 0.2; done; touch fail-stop");

    user.plan("s/app5/app6/; s/100: b/100: a/", "crm");
    let messages = user.on("a", "! sh plan.sh");
    messages.assert_has("the node b was fenced");
}
