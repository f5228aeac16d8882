//! Following the help of a fencing or quorum rule removes the finding, and causes no new warning or error.
//!
//! `examples.rs` applies the automatic fixes. These cases are for help that the user has to follow by hand.

use cib_lint::{Config, Linter, Report, Severity};
use cib_model::SourceFile;
use cib_tests::cases;
use cib_tests::lint::ReportOnly as _;
use cib_tests::remedy::reloads_quorum_aid;
use cib_tests::text::Assertions as _;

/// A cluster of two nodes, healthy but for a second fencing level.
const CIB: &str = r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
  <nvpair id="name" name="cluster-name" value="lab"/><!--option-->
</cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources>
  <primitive id="fence-a" class="stonith" type="fence_virsh">
    <instance_attributes id="a-params">
      <nvpair id="a-ip" name="ip" value="kvm1"/><nvpair id="a-user" name="username" value="root"/>
      <nvpair id="a-key" name="identity_file" value="/root/key"/><nvpair id="a-plug" name="plug" value="vm-a"/>
      <nvpair id="a-list" name="pcmk_host_list" value="a"/><nvpair id="a-delay" name="pcmk_delay_base" value="10s"/><!--parameter-->
    </instance_attributes>
    <operations><op id="a-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
  <primitive id="fence-b" class="stonith" type="external/libvirt">
    <instance_attributes id="b-params">
      <nvpair id="b-list" name="hostlist" value="b:vm-b"/>
      <nvpair id="b-uri" name="hypervisor_uri" value="qemu+ssh://root@kvm2/system"/>
    </instance_attributes>
    <operations><op id="b-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
<constraints><rsc_location id="ban-b" rsc="fence-b" node="b" score="-INFINITY"/>
<rsc_location id="ban-a" rsc="fence-a" node="a" score="-INFINITY"/></constraints></configuration><status/></cib>"#;

const COROSYNC: &str = "totem {\n version: 2\n cluster_name: lab\n crypto_cipher: aes256\n crypto_hash: sha256\n}
nodelist {\n node {\n name: a\n nodeid: 1\n ring0_addr: 192.0.2.11\n }\n node {\n name: b\n nodeid: 2\n ring0_addr: 192.0.2.12\n }\n}
quorum {\n provider: corosync_votequorum\n two_node: 1\n}\n";

const QUORUM_DEVICE: &str =
    "device {\n model: net\n votes: 1\n net {\n host: 192.0.2.99\n algorithm: ffsplit\n }\n }";

/// The old and the new text of a replacement, applied to whichever file contains the old one.
type Edit<'a> = (&'a str, &'a str);

fn lint(edits: &[Edit<'_>]) -> Report {
    let mut texts = [CIB.to_owned(), COROSYNC.to_owned()];
    for (old, new) in edits {
        assert!(texts.iter().any(|text| text.contains(old)), "{old}");
        texts = texts.map(|text| text.replacen(old, new, 1));
    }
    let [cib, corosync] = texts;
    let sources = [
        SourceFile::new("cib.xml", cib),
        SourceFile::new("corosync.conf", corosync),
    ];
    let mut config = Config::default();
    config
        .rules
        .retain(|rule| rule.id != "fence-shared-hypervisor");
    Linter::new(config).report_only(&sources)
}

/// Makes a mistake, expects a finding whose help contains `help`, and follows that help with `correction`.
#[track_caller]
fn assert_advice_works(mistake: &[Edit<'_>], help: &str, correction: &[Edit<'_>]) {
    let before = lint(mistake);
    let serious = before.findings().filter(|it| it.severity > Severity::Info);
    let helps: Vec<_> = serious.filter_map(|it| it.help.as_deref()).collect();
    assert!(helps.iter().any(|it| it.contains(help)), "{helps:?}");
    let after = lint(&[mistake, correction].concat());
    let left = after.findings().filter(|it| it.severity > Severity::Info);
    let left: Vec<_> = left.map(|it| &it.message).collect();
    assert!(left.is_empty(), "{left:#?}");
}

fn pair(name: &str, value: &str) -> String {
    format!(r#"<nvpair id="new-{name}" name="{name}" value="{value}"/>"#)
}

#[test]
fn advice_about_uris_works() {
    for (wrong, help, old, new) in [
        (
            "root@2001:db8::1/system",
            "put the address in brackets",
            "2001:db8::1",
            "[2001:db8::1]",
        ),
        (
            "root@${HOST}/system",
            "replace the placeholder",
            "${HOST}",
            "kvm2",
        ),
        (
            "root:secret@kvm2/system",
            "remove the password",
            ":secret",
            "",
        ),
        ("root@kvm2:16509/system", "port `22`", "16509", "22"),
        (
            "root@kvm2/system?no_tty=yes",
            "set `no_tty=1`",
            "=yes",
            "=1",
        ),
        (
            "root@kvm2/system?no_verify=true",
            "set `no_verify=0`",
            "=true",
            "=0",
        ),
        (
            "root@kvm2/system?proxy=nc",
            "one of `auto`, `netcat`",
            "=nc",
            "=netcat",
        ),
        (
            "root@kvm2/system?mode=direct",
            "remove `mode`",
            "?mode=direct",
            "",
        ),
        (
            "root@kvm2/system?pkipath=/pki",
            "remove `pkipath`",
            "?pkipath=/pki",
            "",
        ),
        (
            "root@kvm2/system?no_tty=1&amp;amp;keyfile=/key",
            "remove `amp;`",
            "amp;keyfile",
            "keyfile",
        ),
        (
            "root@192.0.2.12/system",
            "`qemu+ssh://root@HOST/system`",
            "root@192.0.2.12",
            "root@kvm2",
        ),
    ] {
        assert_advice_works(&[("root@kvm2/system", wrong)], help, &[(old, new)]);
    }
    let quoted = [(
        "\"qemu+ssh://root@kvm2/system\"",
        "\"&quot;qemu+ssh://root@kvm2/system&quot;\"",
    )];
    assert_advice_works(
        &quoted,
        "remove the quotation marks",
        &[("&quot;", ""), ("&quot;", "")],
    );
}

#[test]
fn advice_about_hosts_works() {
    let port = pair("ipport", "2222");
    assert_advice_works(
        &[("kvm1", "kvm1:2222")],
        "`kvm1`, and set `ipport` to `2222`",
        &[(":2222", ""), ("<!--parameter-->", &port)],
    );
    assert_advice_works(
        &[("kvm1", "root@kvm1")],
        "`kvm1`, and move the user name to `username`",
        &[("root@kvm1", "kvm1")],
    );
    assert_advice_works(
        &[("kvm1", "127.0.0.1")],
        "of the hypervisor",
        &[("127.0.0.1", "kvm1")],
    );
}

#[test]
fn advice_about_parameters_works() {
    let options = pair("ssh_options", "-4");
    assert_advice_works(
        &[("<!--parameter-->", &options)],
        "remove `ssh_options`",
        &[(&options, "")],
    );
    let check = pair("pcmk_host_check", "static");
    assert_advice_works(
        &[("<!--parameter-->", &check)],
        "`static-list`",
        &[("\"static\"", "\"static-list\"")],
    );
    assert_advice_works(
        &[("b:vm-b", "b:a")],
        "map `b` to the domain it runs in",
        &[("b:a", "b:vm-b")],
    );
    let timeout = pair("stonith-timeout", "2s");
    assert_advice_works(
        &[("<!--option-->", &timeout)],
        "set `stonith-timeout` to at least 70s",
        &[("\"2s\"", "\"70s\"")],
    );
}

#[test]
fn advice_about_fixed_plugs_works() {
    let list = r#"<nvpair id="a-list" name="pcmk_host_list" value="a"/>"#;
    let plug = r#"<nvpair id="a-plug" name="plug" value="vm-a"/>"#;
    assert_advice_works(
        // With a ban, the device could only fence the peer.
        &[
            (list, ""),
            ("-INFINITY\"/></constraints>", "0\"/></constraints>"),
        ],
        "remove `plug` and map the node to that plug",
        &[
            (plug, &pair("pcmk_host_map", "a:vm-a")),
            ("0\"/></constraints>", "-INFINITY\"/></constraints>"),
        ],
    );

    let address_as_port = pair("port", "192.0.2.21") + &pair("port_as_ip", "1");
    assert_advice_works(
        &[
            ("3.16.2", "3.20.5"),
            ("fence_virsh", "fence_ipmilan"),
            (r#"<nvpair id="a-ip" name="ip" value="kvm1"/>"#, ""),
            ("identity_file", "password_script"),
            (plug, &address_as_port),
        ],
        "the address in `ip`, remove `port` and `port_as_ip`",
        &[(&address_as_port, &pair("ip", "192.0.2.21"))],
    );
}

#[test]
fn advice_about_constraints_works() {
    let (right, wrong) = (r#"rsc="fence-a" node="a""#, r#"rsc="fence-a" node="b""#);
    assert_advice_works(
        &[(right, wrong)],
        "ban `fence-a` from `a`, and remove location constraint `ban-a`",
        &[(wrong, right)],
    );
}

#[test]
fn advice_names_the_ban_to_remove() {
    let second_ban = r#"<rsc_location id="extra" rsc="fence-a" node="b" score="-INFINITY"/>"#;
    assert_advice_works(
        &[("</constraints>", &format!("{second_ban}</constraints>"))],
        "remove location constraint `extra`",
        &[(second_ban, "")],
    );

    // Removing this ban would also allow the device on its target.
    let on_target = r#"rsc="fence-a" node="a" score="-INFINITY"/>"#;
    let everywhere = r##"rsc="fence-a"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>"##;
    assert_advice_works(
        &[(on_target, everywhere)],
        "change location constraint `ban-a` so that the other nodes can use `fence-a`",
        &[(everywhere, on_target)],
    );
}

#[test]
fn advice_names_two_node_without_quorum_device() {
    assert_advice_works(
        &[("two_node: 1", "expected_votes: 3")],
        "remove `expected_votes`, and set `two_node: 1`",
        &[("expected_votes: 3", "two_node: 1")],
    );
    assert_advice_works(
        &[("two_node: 1", "device {\n votes: 1\n }")],
        "remove the `device` section, and set `two_node: 1`",
        &[("device {\n votes: 1\n }", "two_node: 1")],
    );
}

#[test]
fn advice_about_quorum_works() {
    let ignore = pair("no-quorum-policy", "ignore");
    let delay = r#"<nvpair id="a-delay" name="pcmk_delay_base" value="10s"/>"#;
    let with_device = [
        ("<!--option-->", &*ignore),
        ("two_node: 1", QUORUM_DEVICE),
        (delay, ""),
    ];
    assert_advice_works(&with_device, "corosync already decides", &[(&ignore, "")]);
    let without = [("<!--option-->", &*ignore), ("two_node: 1", "# here")];
    assert_advice_works(
        &without,
        "first set `two_node: 1`",
        &[(&ignore, ""), ("# here", "two_node: 1")],
    );
    assert_advice_works(
        &[("two_node: 1", "auto_tie_breaker: 1")],
        "remove `auto_tie_breaker`, and set `two_node: 1`",
        &[("auto_tie_breaker: 1", "two_node: 1")],
    );
    assert_advice_works(
        &[
            ("two_node: 1", "# here"),
            ("nodeid: 1", "nodeid: 1\n quorum_votes: 2"),
        ],
        "remove `quorum_votes`, and set `two_node: 1`",
        &[("quorum_votes: 2", ""), ("# here", "two_node: 1")],
    );
}

#[test]
fn advice_about_votes_puts_the_edit_into_effect() {
    const RELOAD: &str = "to all nodes, and run `corosync-cfgtool -R`";
    const RESTART: &str = "to all nodes, and restart the whole cluster, which stops all services";
    const DAEMON: &str = "`corosync-cfgtool -R`; a quorum device also needs `corosync-qdevice`";

    let two_votes = QUORUM_DEVICE.replace("votes: 1", "votes: 2");
    for (mistake, steps) in [
        (("two_node: 1", ""), RELOAD),
        (("two_node: 1", "two_nodes: 1"), RELOAD),
        (("two_node: 1", "auto_tie_breaker: 1"), RESTART),
        (("two_node: 1", "two_node: 1\n wait_for_all: 0"), RESTART),
        (("two_node: 1", "two_node: 1\n wait_for_al: 0"), RESTART),
        (("two_node: 1", &two_votes), DAEMON),
    ] {
        let report = lint(&[mistake]);
        let alarms = report.findings().filter(|it| it.severity > Severity::Info);
        let helps: Vec<_> = alarms.filter_map(|it| it.help.as_deref()).collect();
        assert!(!helps.is_empty(), "{mistake:?}");
        assert!(helps.iter().all(|help| help.contains(steps)), "{helps:?}");
    }
}

#[test]
fn other_corosync_advice_names_only_the_edit() {
    for (mistake, words) in [
        (
            &[("version: 2", "version: 2\n transport: tcp")][..],
            "`knet`",
        ),
        (
            &[("aes256", "none"), ("sha256", "none")],
            "`corosync-keygen`",
        ),
        (
            &[
                ("version: 2", "version: 2\n transport: udpu"),
                ("nodeid: 1", ""),
            ],
            "`nodeid`",
        ),
        (
            &[(
                "two_node: 1",
                "two_node: 1\n last_man_standing_window: 9000",
            )],
            "remove `last_man",
        ),
    ] {
        let report = lint(mistake);
        let helps: Vec<_> = report
            .findings()
            .filter_map(|it| it.help.as_deref())
            .collect();
        assert!(helps.iter().any(|help| help.contains(words)), "{helps:?}");
        assert!(
            !helps.iter().any(|help| help.contains("copy corosync.conf")),
            "{helps:?}"
        );
    }
}

#[test]
fn diskless_sbd_without_cib_gets_no_two_node() {
    let linter = Linter::new(Config::default());
    for (sbd, advice) in [
        ("SBD_WATCHDOG_DEV=/dev/watchdog\n", "add a quorum device"),
        (
            "SBD_DEVICE=/dev/disk/by-id/sbd\n",
            "first make sure that fencing works; then set `two_node: 1`",
        ),
    ] {
        let report = linter.report_only(&[
            SourceFile::new("corosync.conf", COROSYNC.replace("two_node: 1", "")),
            SourceFile::new("sbd", sbd),
        ]);
        let mut findings = report.findings();
        let finding = findings
            .find(|it| it.rule.id == "two-node-missing")
            .unwrap();
        let help = finding.help.as_deref().unwrap();
        help.assert_starts(advice);
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn no_example_gets_a_reload_with_diskless_sbd() {
    let linter = Linter::new(Config::default());
    let mut restarts = 0;
    for example in cib_rules::ALL.iter().flat_map(|rule| cases::all(rule)) {
        let mut sources = Vec::new();
        for (name, marked) in example.texts() {
            sources.push(SourceFile::new(name, cases::unmark(marked).0));
        }
        sources.push(SourceFile::new("sbd", "SBD_WATCHDOG_DEV=/dev/watchdog\n"));

        for finding in linter.report_only(&sources).findings() {
            let help = finding.help.as_deref().unwrap_or_default();
            assert!(
                !reloads_quorum_aid(&finding.message, help),
                "{}: {help}",
                example.title
            );
            restarts += usize::from(help.contains("after a reload, sbd"));
        }
    }
    assert!(restarts > 20, "{restarts}");
}

#[test]
fn leftover_node_gets_no_device_and_no_vote() {
    let leftover = ("</nodes>", r#"<node id="3" uname="old"/></nodes>"#);
    let report = lint(&[leftover]);
    for finding in report.findings().filter(|it| it.subject.id == "old") {
        let help = finding.help.as_deref().unwrap();
        help.assert_starts("remove the node with `crm_node --force --remove old`");
    }
    assert!(
        report
            .findings()
            .all(|it| it.rule.id != "fence-delay-in-larger-cluster")
    );

    let delay = r#"<nvpair id="a-delay" name="pcmk_delay_base" value="10s"/>"#;
    assert!(
        lint(&[leftover, (delay, "")])
            .findings()
            .any(|it| it.rule.id == "fence-race")
    );
}
