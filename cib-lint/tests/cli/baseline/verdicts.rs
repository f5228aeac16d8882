//! Both gates compare the verdict on each node, whatever the findings are.

use crate::support::sandbox::{RunOutput, Sandbox};

/// A healthy cluster of three nodes, as `crm configure show` prints it. `job` lacks a monitor.
pub(super) const CLUSTER: &str = "node 1: a
node 2: b
node 3: c
primitive fence-a stonith:fence_redfish params ip=192.0.2.1 username=f password_script=/etc/pw pcmk_host_list=a op monitor interval=60
primitive fence-b stonith:fence_redfish params ip=192.0.2.2 username=f password_script=/etc/pw pcmk_host_list=b op monitor interval=60
primitive fence-c stonith:fence_redfish params ip=192.0.2.3 username=f password_script=/etc/pw pcmk_host_list=c op monitor interval=60
primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s
primitive job systemd:job
location ban-a fence-a -inf: a
location ban-b fence-b -inf: b
location ban-c fence-c -inf: c
property cib-bootstrap-options: dc-version=2.1.5 cluster-name=demo
";

pub(super) const COROSYNC: &str =
    "totem {\n version: 2\n cluster_name: demo\n crypto_cipher: aes256\n crypto_hash: sha256\n}
nodelist {
 node {\n name: a\n nodeid: 1\n ring0_addr: 198.51.100.1\n }
 node {\n name: b\n nodeid: 2\n ring0_addr: 198.51.100.2\n }
 node {\n name: c\n nodeid: 3\n ring0_addr: 198.51.100.3\n }
}
quorum {\n provider: corosync_votequorum\n}\n";

const PDU: &str = "primitive pdu stonith:fence_apc params ip=pdu username=f password_script=/etc/pw pcmk_host_map=b:2 op monitor interval=60\n";

/// Returns a text without the lines that have a word.
pub(super) fn without(text: &str, word: &str) -> String {
    let lines = text.split_inclusive('\n');
    lines.filter(|line| !line.contains(word)).collect()
}

pub(super) fn disabled(text: &str) -> String {
    text.replace("cluster-name", "stonith-enabled=false cluster-name")
}

/// Creates the folders `old` and `new`, each with `cib.crm` and `corosync.conf`.
pub(super) fn change(old: &str, new: &str) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    for (folder, text) in [("old", old), ("new", new)] {
        sandbox.write(&format!("{folder}/cib.crm"), text);
        sandbox.write(&format!("{folder}/corosync.conf"), COROSYNC);
    }
    sandbox
}

pub(super) fn review(sandbox: &Sandbox, format: &str) -> RunOutput {
    let now = "--now=2027-01-05T12:00:00Z";
    sandbox.run(&[now, "--format", format, "--baseline", "old", "new"])
}

pub(super) fn diff(sandbox: &Sandbox) -> RunOutput {
    let now = "--now=2027-01-05T12:00:00Z";
    sandbox.run(&["diff", now, "--fail-on", "regression", "old", "new"])
}

/// Checks that both gates fail for a change, and pass for its reverse.
#[track_caller]
fn assert_worse(better: &str, worse: &str) {
    for (old, new, code) in [(better, worse, 1), (worse, better, 0)] {
        let sandbox = change(old, new);
        for ran in [review(&sandbox, "text"), diff(&sandbox)] {
            assert_eq!(ran.code, code, "{ran:?}");
            assert!(code == 0 || !ran.stdout.contains("solve"), "{ran:?}");
        }
    }
}

/// The first device of `b` has too little time, and a second level makes up for it.
fn with_fallback() -> String {
    let slow = CLUSTER.replace("list=b", "list=b pcmk_reboot_timeout=3s");
    format!("{slow}{PDU}fencing_topology b: fence-b pdu\n")
}

#[test]
fn known_finding_returns_if_it_breaks_a_node() {
    let old = with_fallback();
    let new = without(&old, "pdu");
    assert_worse(&old, &new);

    let sandbox = change(&old, &new);
    let saved = sandbox.run(&["--format", "json", "old"]).stdout;
    sandbox.write("old.json", &saved);
    for baseline in ["old", "old.json"] {
        let ran = sandbox.run(&["--baseline", baseline, "new"]);
        let line = ran
            .stdout
            .lines()
            .find(|line| line.contains("[fence-timeout-too-short]"));
        assert!(
            ran.code == 1 && line.unwrap().ends_with("(new for `b`)"),
            "{ran:?}"
        );
    }

    // A report without verdicts matches as it did before they were saved.
    sandbox.write("old.json", saved.replace("\"verdicts\"", "\"unknown\""));
    assert_eq!(sandbox.run(&["--baseline", "old.json", "new"]).code, 0);
}

#[test]
fn further_node_of_a_broken_device_fails() {
    let shared = |nodes: &str| {
        format!(
            "primitive hv stonith:external/libvirt params hostlist=\"{nodes}\" hypervisor_uri=\"qemu+ssh://root@kvm/system\" reset_method=reboot op monitor interval=60\n"
        )
    };
    let others = without(&without(CLUSTER, "fence-b"), "fence-c");
    let old = others.clone() + &shared("b c");
    let sandbox = change(&old, &(format!("node 4: d\n{others}") + &shared("b c d")));
    let fourth = COROSYNC.replace(
        "nodelist {",
        "nodelist {\n node {\n name: d\n nodeid: 4\n ring0_addr: 198.51.100.4\n }",
    );
    sandbox.write("new/corosync.conf", fourth);

    let ran = review(&sandbox, "concise");
    let line = ran
        .stdout
        .lines()
        .find(|line| line.contains("[reset-method-reboot]"));
    assert!(
        line.is_some_and(|line| line.ends_with("(new for `d`)")),
        "{ran:?}"
    );
    diff(&sandbox).assert_stdout_has("d cannot be fenced");
}

#[test]
fn longer_period_without_fencing_is_worse() {
    let during = |dates: &str| {
        format!("{CLUSTER}property off: rule date spec {dates} stonith-enabled=false\n")
            .replace("property cib-bootstrap-options:", "property normal:")
    };
    assert_worse(&during("weekdays=7 hours=1"), &during("weekdays=1-6"));
    assert_worse(&during("weekdays=7 hours=1"), &disabled(CLUSTER));
}

#[test]
#[ignore = "slow: many combinations"]
fn covered_regression_gets_a_warning_in_every_format() {
    let allow = "[[allow]]\nrule = 'fencing-disabled'\nsubject = '*'\nreason = 'new cables'";
    for (settings, entry) in [
        ("ignore = ['fencing-disabled']", "leaves out"),
        (allow, "new cables"),
        ("severity.fencing-disabled = 'info'", "lowers"),
    ] {
        let sandbox = change(CLUSTER, &disabled(CLUSTER));
        sandbox.write("cib-lint.toml", settings);
        for format in
            "text concise json sarif github gitlab junit checkstyle markdown html".split(' ')
        {
            let ran = review(&sandbox, format);
            let words = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
            assert_eq!(ran.code, 0, "{ran:?}");
            assert!(
                words.contains("after this change") && words.contains(entry),
                "{format}: {ran:?}"
            );
            assert!(
                !words.contains("change solves") && !words.contains("failed, as before"),
                "{ran:?}"
            );
        }
        review(&sandbox, "github").assert_stdout_has("::warning ");
        for flags in [&["--statistics"][..], &["--quiet", "--format=text"]] {
            let ran = sandbox.run(&[flags, &["--baseline", "old", "new"]].concat());
            ran.assert_stderr_has("caution: after this change");
        }
        assert_eq!(diff(&sandbox).code, 1);
    }
}

#[test]
fn old_failure_gets_no_warning() {
    let old = disabled(CLUSTER);
    let sandbox = change(&old, &old.replace("2.10", "2.11"));
    let ran = review(&sandbox, "text");
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("failed, as before");
    ran.assert_stdout_lacks("after this change");
}

#[test]
fn check_that_becomes_unknown_gets_a_warning() {
    let sandbox = change(CLUSTER, CLUSTER);
    std::fs::remove_file(sandbox.path("new/corosync.conf")).unwrap();
    let ran = review(&sandbox, "concise");
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("warning[regression] after this change, quorum is not checked");

    let unknown = CLUSTER
        .replace(
            "fence_redfish params ip=192.0.2.3",
            "fence_own params ip=192.0.2.3",
        )
        .replace(" pcmk_host_list=c", "");
    let ran = review(&change(CLUSTER, &unknown), "concise");
    ran.assert_stdout_has("do not show the fencing of `c`");
}

#[test]
fn renamed_objects_keep_their_findings() {
    let old = with_fallback();
    let new = old
        .replace("primitive job", "primitive nightly")
        .replace("fence-b", "bmc-b");
    let sandbox = change(&old, &new);
    assert_eq!([review(&sandbox, "text").code, diff(&sandbox).code], [0, 0]);
    review(&sandbox, "text").assert_stdout_lacks("solves");
}

#[test]
fn removed_resource_solves_nothing() {
    let ran = review(&change(CLUSTER, &without(CLUSTER, "job")), "text");
    assert!(ran.code == 0 && !ran.stdout.contains("solves"), "{ran:?}");
}

#[test]
fn new_object_gets_its_own_words_and_line() {
    let old = format!("{CLUSTER}{PDU}fencing_topology b: fence-b pdu\n");
    let ran = review(&change(&old, CLUSTER), "concise");
    assert!(
        ran.stdout.starts_with("new/cib.crm:5:")
            && ran.stdout.contains("[fenced-by-own-board-only] `b` can "),
        "{ran:?}"
    );
}

#[test]
fn weak_point_of_a_repaired_node_is_not_worse() {
    let ran = diff(&change(
        &CLUSTER.replace("list=b", "list=b.example.net"),
        CLUSTER,
    ));
    ran.assert_stdout_has("b can now be fenced");
    ran.assert_stdout_lacks("Worse");
}

#[test]
fn kdump_is_no_fallback() {
    let kdump =
        "primitive kdump stonith:fence_kdump params pcmk_host_list=b pcmk_reboot_action=off\n";
    let with_kdump = format!("{CLUSTER}{kdump}fencing_topology b: kdump fence-b\n");
    let with_outlet = format!("{CLUSTER}{PDU}fencing_topology b: fence-b pdu\n");
    for (old, new, is_lost) in [
        (&with_outlet, &*with_kdump, true),
        (&with_kdump, CLUSTER, false),
    ] {
        let ran = diff(&change(old, new));
        assert_eq!(ran.stdout.contains("loses a fallback"), is_lost, "{ran:?}");
    }
}

#[test]
fn mistake_in_a_service_excuses_no_weak_fencing() {
    let guests = |host_of_b: &str, host_of_c: &str| {
        let device = |node: &str, host: &str| {
            format!(
                "primitive fence-{node} stonith:external/libvirt params hostlist={node} hypervisor_uri=\"qemu+ssh://root@{host}/system\" op monitor interval=60\n"
            )
        };
        let rest = without(CLUSTER, "fence_redfish")
            + "primitive data Filesystem params device=/dev/vg/data op monitor interval=20s\n";
        rest + &device("a", "kvm1") + &device("b", host_of_b) + &device("c", host_of_c)
    };
    let sandbox = change(&guests("kvm1", "kvm1"), &guests("kvm2", "kvm3"));
    assert_eq!([review(&sandbox, "text").code, diff(&sandbox).code], [1, 1]);
}

#[test]
fn allow_for_first_object_names_the_others() {
    let slow = CLUSTER.replace("cluster-name", "stonith-timeout=3s cluster-name");
    let sandbox = change("", &slow);
    let allow = |subject: &str| {
        format!(
            "[[allow]]\nrule = 'fence-timeout-too-short'\nsubject = '{subject}'\nreason = 'fast'\n"
        )
    };
    sandbox.write("cib-lint.toml", allow("fence-a"));
    let ran = sandbox.run(&["--format=text", "new"]);
    assert!(
        ran.stdout.replace("\n ", "").contains("also accepts"),
        "{ran:?}"
    );
    sandbox.write(
        "cib-lint.toml",
        allow("fence-a") + &allow("fence-b") + &allow("fence-c"),
    );
    let ran = sandbox.run(&["--format=text", "new"]);
    ran.assert_stdout_lacks("also accepts");
    ran.assert_stdout_lacks("allow-without-effect");
}

#[test]
fn node_that_has_joined_is_not_fenced() {
    let export = |nodes: &[&str], online: &[&str]| {
        let listed = nodes
            .iter()
            .map(|name| format!(r#"<node id="{name}" uname="{name}"/>"#));
        let states = online.iter().map(|name| {
            format!(r#"<node_state id="{name}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#)
        });
        format!(
            r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="a"><configuration><crm_config/>
<nodes>{}</nodes><resources><primitive id="sbd" class="stonith" type="fence_sbd"/></resources><constraints/></configuration><status>{}</status></cib>"#,
            listed.collect::<Vec<_>>().concat(),
            states.collect::<Vec<_>>().concat()
        )
    };
    let sandbox = Sandbox::new(&[]);
    let (three, four) = (["a", "b", "c"], ["a", "b", "c", "d"]);
    sandbox.write("old.xml", export(&three, &three));
    for (online, is_fenced) in [(&four[..], false), (&three[..], true)] {
        sandbox.write("new.xml", export(&four, online));
        let ran = sandbox.run(&["diff", "old.xml", "new.xml"]);
        assert_eq!(ran.stdout.contains("d is fenced"), is_fenced, "{ran:?}");
    }
}

#[test]
fn finding_that_another_replaces_is_not_solved() {
    let sandbox = change(CLUSTER, CLUSTER);
    let plain = without(COROSYNC, "crypto_").replace("version: 2", "version: 2\n transport: udpu");
    sandbox.write("new/corosync.conf", plain);
    let ran = review(&sandbox, "text");
    ran.assert_stdout_has("corosync-transport-outdated");
    ran.assert_stdout_lacks("solves");
}
