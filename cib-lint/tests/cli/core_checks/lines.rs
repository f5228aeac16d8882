//! The line of each core check states a fact about the cluster, and what to do.

use cib_tests::ending::check_line;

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

fn with_device(size: usize, agent_and_parameters: &str) -> String {
    nodes(size, "")
        + &format!("primitive st stonith:{agent_and_parameters} op monitor interval=60s\n")
}

#[test]
fn quorum_says_what_the_cib_shows() {
    assert_line(
        &with_bmcs(3, "no-quorum-policy=freeze"),
        "quorum",
        &[
            "partly checked: `no-quorum-policy` is safe (`freeze`)",
            "corosync.conf",
        ],
    );
    assert_line(
        &with_bmcs(3, "no-quorum-policy=ignroe"),
        "quorum",
        &["FAILED: ", "; remove `no-quorum-policy`"],
    );
}

#[test]
fn pass_names_its_risk_and_its_means() {
    assert_line(
        &with_bmcs(2, ""),
        "fencing",
        &[
            "passed, at risk: both nodes can be fenced, but",
            "fence each other",
        ],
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
        assert!(table.contains(text) && !table.contains("0 of 3"), "{table}");
    }
}

#[test]
fn failed_line_has_a_remedy_for_this_cluster() {
    let banned = with_device(2, "fence_xvm") + "location ban st -inf: n2\n";
    for check in ["fencing", "self-fencing"] {
        assert_line(
            &banned,
            check,
            &["use `st`", "; remove the location constraint `ban`"],
        );
    }
    let shared = with_device(3, "fence_xvm params pcmk_host_map=\"n1:vm1;n2:vm2\"");
    assert_line(
        &shared,
        "fencing",
        &["add `n3` to the `pcmk_host_map` of `st`, with its domain"],
    );
    assert_line(
        &(with_bmcs(2, "") + "node 3: n3\n"),
        "fencing",
        &["add a fence device for `n3`, like `st1`"],
    );
    let dump =
        "primitive dump stonith:fence_kdump params pcmk_host_list=n3\nfencing_topology n3: dump\n";
    assert_line(
        &(shared + dump),
        "fencing",
        &["the levels of `n3` have only `dump`", "add a later level"],
    );
    let forgotten = with_device(
        2,
        "external/libvirt params hostlist=n1 hypervisor_uri=qemu+ssh://kvm/system",
    );
    assert_line(&forgotten, "self-fencing", &["unless you add another node"]);
}

#[test]
fn failed_line_counts_the_other_findings() {
    let cib = with_bmcs(3, "startup-fencing=false") + "node 4: n4\n";
    assert_line(
        &cib,
        "fencing",
        &[
            "`n4`",
            "also correct 1 more finding (`startup-fencing-disabled`)",
        ],
    );
}

#[test]
fn finding_that_changes_or_is_excused_is_no_consequence() {
    let unprotected = with_bmcs(3, "stonith-enabled=false no-quorum-policy=ignore");
    assert_line(&unprotected, "quorum", &["remove `no-quorum-policy`"]);
    let laboratory = with_bmcs(3, "")
        + "primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\n\
        primitive vip IPaddr2 params ip=192.0.2.100\norder first Mandatory: dbs:promote vip:start\n";
    for (cib, rule) in [
        (unprotected, "[no-quorum-ignored-without-fencing]"),
        (laboratory, "[resource-agent-for-testing]"),
    ] {
        let stdout = files(&cib, 3, "").run(&["cib.crm"]).stdout;
        let line = stdout.lines().find(|line| line.contains(rule)).unwrap();
        assert!(!line.contains("follows from"), "{line}");
    }
}

#[test]
fn race_says_if_corosync_conf_could_settle_it() {
    let sandbox = files(&with_bmcs(2, ""), 2, "two_node: 1");
    for (path, is_open) in [("cib.crm", true), (".", false)] {
        let report = sandbox.run(&["--format=json", path]).stdout;
        assert!(
            report.contains("set `pcmk_delay_base` of `st1` to `10s`"),
            "{report}"
        );
        assert_eq!(report.contains("if a quorum device decides"), is_open);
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
        "</a> (and 1 more)",
    ] {
        assert!(page.contains(part), "{part}");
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
    assert_line(
        &cib,
        "fencing",
        &[
            "if `st2` is meant for `n2`",
            "write `n2` instead of `n1` in its `hostlist`",
        ],
    );
    assert_line(&cib, "self-fencing", &["same remedy as for fencing"]);
}

#[test]
fn quorum_of_a_larger_cluster_names_its_majority() {
    let stderr = files(&with_bmcs(5, ""), 5, "").run(&["."]).stderr;
    assert!(
        stderr.contains("any one of the 5 nodes can fail: quorum needs 3 of 5 votes"),
        "{stderr}"
    );
}

#[test]
fn remedy_takes_the_other_settings_into_account() {
    let copied = with_bmcs(2, "")
        .replace("list=n2", "list=n1")
        .replace("st2", "second");
    assert_line(&copied, "fencing", &["if `second` switches `n2`"]);
    let unchecked = with_bmcs(3, "").replace("list=n2", "list=n2 pcmk_host_check=none");
    assert_line(&unchecked, "fencing", &["; remove `pcmk_host_check`"]);
    let disabled = with_bmcs(2, "stonith-enabled=false") + "node 3: n3\n";
    assert_line(&disabled, "fencing", &["configure a fence device for `n3`"]);
}

#[test]
fn third_node_is_never_advised_together_with_two_node() {
    for (quorum, advice) in [
        ("", "only if you add no third node"),
        ("two_node: 1", "instead, and remove `two_node`"),
    ] {
        let report = files(&with_bmcs(3, ""), 2, quorum)
            .run(&["--format=json", "."])
            .stdout;
        assert!(report.contains(advice), "{report}");
    }
}
