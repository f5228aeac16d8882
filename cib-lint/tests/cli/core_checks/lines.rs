//! The line of each core check states a fact about the cluster, and the log says what to do.

use cib_tests::ending::check_line;
use cib_tests::text::Assertions as _;

use super::json;
use crate::support::small_cluster::{files, nodes, with_bmcs};

/// Lints a CIB without `corosync.conf`, and expects each part in the line of one check, written as "result: text".
#[track_caller]
fn assert_line(cib: &str, check: &str, parts: &[&str]) {
    let stderr = files(cib, 0, "").run(&["cib.crm"]).stderr;
    let mut lines = stderr.lines().filter_map(check_line);
    let (_, result, text) = lines.find(|(name, ..)| *name == check).unwrap();
    let line = format!("{result}: {text}");
    assert!(parts.iter().all(|part| line.contains(part)), "{line}");
}

/// Expects a check to fail with this text in its help, and the log to give that help once.
#[track_caller]
fn assert_help(cib: &str, check: &str, help: &str) {
    let sandbox = files(cib, 0, "");
    let report = json(&sandbox, &["cib.crm"]);
    let mut results = report["core_checks"].as_array().unwrap().iter();
    let result = results.find(|result| result["check"] == check).unwrap();
    assert_eq!(result["result"], "failed");
    assert!(result["help"].as_str().unwrap().contains(help), "{result}");
    let log = sandbox.run(&["cib.crm"]).stderr;
    assert_eq!(log.matches(help).count(), 1, "{log}");
}

/// Expects a text among the findings of a log.
#[track_caller]
fn assert_finding(cib: &str, text: &str) {
    let stdout = files(cib, 0, "").run(&["cib.crm"]).stdout;
    stdout.assert_has(text);
}

fn with_device(size: usize, agent_and_parameters: &str) -> String {
    nodes(size, "")
        + &format!("primitive st stonith:{agent_and_parameters} op monitor interval=60s\n")
}

#[test]
fn quorum_says_what_the_cib_shows() {
    assert_line(
        &with_bmcs(3, "no-quorum-policy=freeze"),
        "quorum",
        &["partly checked: the policy is safe", "corosync.conf"],
    );
    let invalid = with_bmcs(3, "no-quorum-policy=ignroe");
    assert_line(&invalid, "quorum", &["FAILED: `no-quorum-policy`"]);
    assert_help(&invalid, "quorum", "remove `no-quorum-policy`");
}

#[test]
fn pass_names_its_risk_and_its_means() {
    assert_line(
        &with_bmcs(2, ""),
        "fencing",
        &["passed, at risk: ", "power each other off", "(line 4)"],
    );
    let watchdog = nodes(3, "have-watchdog=true stonith-watchdog-timeout=10");
    assert_line(&watchdog, "fencing", &["passed: all 3 nodes", "watchdog"]);
    assert_line(
        &(watchdog + "primitive watchdog stonith:fence_watchdog\n"),
        "fencing",
        &["passed: all 3 nodes"],
    );
    let guest = "primitive vm VirtualDomain params config=/etc/vm.xml meta remote-node=guest op monitor interval=30s\n";
    assert_line(
        &(with_bmcs(3, "") + guest),
        "fencing",
        &["all 3 nodes and 1 guest node"],
    );
}

#[test]
fn undecided_fencing_names_its_one_reason() {
    for (device, text) in [
        (
            "fence_xvm",
            "`st` has no host list; add `pcmk_host_map`, or run",
        ),
        (
            "fence_xvm params pcmk_host_check=status",
            "with its `pcmk_host_check`",
        ),
        (
            "fence_ours params pcmk_host_list=n1,n2,n3",
            "the agent `fence_ours` of `st` is not known",
        ),
    ] {
        let cib = with_device(3, device);
        assert_line(&cib, "fencing", &["not checked: ", text]);
        let table = files(&cib, 3, "").run(&["fencing", "cib.crm"]).stdout;
        table.assert_has(text);
        table.assert_lacks("0 of 3");
    }
}

#[test]
fn failed_check_has_a_remedy_for_this_cluster() {
    let banned = with_device(2, "fence_xvm") + "location ban st -inf: n2\n";
    for check in ["fencing", "self-fencing"] {
        assert_help(&banned, check, "remove location constraint `ban`");
    }
    assert_finding(&banned, "use `st`");
    let shared = with_device(3, "fence_xvm params pcmk_host_map=\"n1:vm1;n2:vm2\"");
    assert_help(
        &shared,
        "fencing",
        "add `n3` to `pcmk_host_map` on `st`, with its domain",
    );
    assert_help(
        &(with_bmcs(2, "") + "node 3: n3\n"),
        "fencing",
        "add a fence device for `n3`, similar to `st1`",
    );
    let dump =
        "primitive dump stonith:fence_kdump params pcmk_host_list=n3\nfencing_topology n3: dump\n";
    let only_dump = shared + dump;
    assert_finding(&only_dump, "`n3` is fenced only by `dump`");
    assert_help(&only_dump, "fencing", "add a later fencing level");
    let forgotten = with_device(
        2,
        "external/libvirt params hostlist=n1 hypervisor_uri=qemu+ssh://kvm/system",
    );
    assert_help(&forgotten, "self-fencing", "unless you add another node");
}

#[test]
fn failed_line_locates_the_other_findings() {
    let cib = with_bmcs(3, "startup-fencing=false") + "node 4: n4\n";
    assert_line(&cib, "fencing", &["`n4`", "(line 11; see also line 1)"]);
}

#[test]
fn finding_that_changes_or_is_excused_is_no_consequence() {
    let unprotected = with_bmcs(3, "stonith-enabled=false no-quorum-policy=ignore");
    assert_help(&unprotected, "quorum", "remove `no-quorum-policy`");
    let laboratory = with_bmcs(3, "")
        + "primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\n\
        primitive vip IPaddr2 params ip=192.0.2.100\norder first Mandatory: dbs:promote vip:start\n";
    for (cib, rule) in [
        (unprotected, "[no-quorum-ignored-without-fencing]"),
        (laboratory, "[resource-agent-for-testing]"),
    ] {
        let stdout = files(&cib, 3, "").run(&["cib.crm"]).stdout;
        let line = stdout.lines().find(|line| line.contains(rule)).unwrap();
        line.assert_lacks("follows from");
    }
}

#[test]
fn race_says_if_corosync_conf_could_settle_it() {
    let sandbox = files(&with_bmcs(2, ""), 2, "two_node: 1");
    for (path, is_open) in [("cib.crm", true), (".", false)] {
        let report = sandbox.run(&["--format=json", path]).stdout;
        report.assert_has("set `pcmk_delay_base=10s` on `st1`");
        assert_eq!(report.contains("if you use a quorum device"), is_open);
    }
}

#[test]
fn constraint_for_several_nodes_has_one_label() {
    let cib = with_bmcs(3, "").replace("st1 -inf: n1", "st1 rule -inf: defined #uname");
    let text = files(&cib, 3, "").run(&["--format=text", "cib.crm"]).stdout;
    assert_eq!(text.matches("excludes a node").count(), 1, "{text}");
}

#[test]
fn html_colours_results_and_counts_similar_findings() {
    let cib = with_bmcs(2, "") + "node 3: n3\nnode 4: n4\n";
    let page = files(&cib, 4, "").run(&["--format=html", "cib.crm"]).stdout;
    for part in [
        r#"<b class="error">FAILED"#,
        "\nb.error,",
        "\nb.warning,",
        "</a> (and 1 similar finding)",
    ] {
        page.assert_has(part);
    }
}

#[test]
fn copied_device_gets_one_remedy() {
    let device = |id| {
        format!(
            "primitive st{id} stonith:external/libvirt params hostlist=n1 hypervisor_uri=qemu+ssh://kvm/system\nlocation ban{id} st{id} -inf: n{id}\n"
        )
    };
    let cib = nodes(2, "") + &device(1) + &device(2);
    for check in ["fencing", "self-fencing"] {
        assert_help(
            &cib,
            check,
            "if `st2` is meant for `n2`, replace `n1` with `n2` in `hostlist`",
        );
    }
}

#[test]
fn quorum_of_a_larger_cluster_names_its_majority() {
    let stderr = files(&with_bmcs(5, ""), 5, "").run(&["."]).stderr;
    stderr.assert_has("any one of the 5 nodes can fail: quorum needs 3 of 5 votes");
}

#[test]
fn remedy_takes_the_other_settings_into_account() {
    let copied = with_bmcs(2, "")
        .replace("list=n2", "list=n1")
        .replace("st2", "second");
    assert_help(&copied, "fencing", "if `second` controls `n2`");
    let unchecked = with_bmcs(3, "").replace("list=n2", "list=n2 pcmk_host_check=none");
    assert_help(&unchecked, "fencing", "remove `pcmk_host_check`");
    let disabled = with_bmcs(2, "stonith-enabled=false") + "node 3: n3\n";
    assert_help(&disabled, "fencing", "configure a fence device for `n3`");
}

#[test]
fn third_node_is_never_advised_together_with_two_node() {
    for (quorum, advice) in [
        ("", "unless you are adding a third node"),
        ("two_node: 1", "instead, and remove `two_node`"),
    ] {
        let report = files(&with_bmcs(3, ""), 2, quorum)
            .run(&["--format=json", "."])
            .stdout;
        report.assert_has(advice);
    }
}
