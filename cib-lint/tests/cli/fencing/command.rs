//! Arguments, input and exit codes of `cib-lint fencing`.

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

use cib_tests::text::Assertions as _;
use tempfile::TempDir;

use crate::fencing::{check, cib, libvirt, report};

/// Writes `content` to `cib.xml` and runs the command. Returns the exit code, stdout and stderr.
fn run_on_cib(content: &str, args: &[&str]) -> (i32, String, String) {
    let folder = TempDir::new().unwrap();
    fs::write(folder.path().join("cib.xml"), content).unwrap();
    run(folder.path(), args, "")
}

fn run(folder: &Path, args: &[&str], stdin: &str) -> (i32, String, String) {
    let mut child = Command::new(env!("CARGO_BIN_EXE_cib-lint"))
        .args(args)
        .env_clear()
        .current_dir(folder)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // The command may exit without reading stdin.
    let _ = child.stdin.take().unwrap().write_all(stdin.as_bytes());
    let output = child.wait_with_output().unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8(output.stdout).unwrap(),
        String::from_utf8(output.stderr).unwrap(),
    )
}

fn fully_fenced_cib() -> String {
    let devices = libvirt("f1", "n1", "hv1") + &libvirt("f2", "n2", "hv2");
    cib(&["n1", "n2"], &devices, "")
}

#[test]
fn unfenceable_node_exits_1() {
    assert_eq!(
        run_on_cib(&fully_fenced_cib(), &["fencing", "cib.xml"]).0,
        0
    );
    let gap = cib(&["n1", "n2"], &libvirt("f1", "n1", "hv1"), "");
    for format in ["table", "json", "svg", "dot", "mermaid"] {
        let (code, stdout, stderr) = run_on_cib(&gap, &["fencing", "--format", format, "cib.xml"]);
        assert_eq!(code, 1);
        assert!(
            stderr
                .lines()
                .all(|line| line.contains("assumed: either node")),
            "{stderr}"
        );
        let gap = if format == "json" {
            "uncovered"
        } else {
            "CANNOT BE FENCED"
        };
        assert!(stdout.contains(gap), "{format}: {stdout}");
        assert!(stdout.ends_with('\n'), "{format}");
    }
    let off = fully_fenced_cib().replace(r#"value="true""#, r#"value="false""#);
    let (code, stdout, _) = run_on_cib(&off, &["fencing", "cib.xml"]);
    assert_eq!(code, 1);
    assert_eq!(stdout.matches("Fencing is disabled").count(), 1, "{stdout}");
}

#[test]
fn node_without_devices_takes_one_line() {
    let (_, stdout, _) = run_on_cib(&cib(&["n1", "n2"], "", ""), &["fencing", "cib.xml"]);
    for node in ["n1", "n2"] {
        let line = format!("{node}    CANNOT BE FENCED  no fence device can fence it\n");
        stdout.assert_has(&line);
    }
}

#[test]
fn both_partitions_fence_if_quorum_is_ignored() {
    let devices: String = ["n1", "n2", "n3"]
        .map(|node| libvirt(&format!("f-{node}"), node, "hv"))
        .concat();
    let asks = cib(&["n1", "n2", "n3"], &devices, "");
    let (_, stdout, _) = run_on_cib(&asks, &["fencing", "cib.xml"]);
    stdout.assert_lacks("In a split");
    let ignores = asks.replace(
        "</cluster_property_set>",
        r#"<nvpair id="nqp" name="no-quorum-policy" value="ignore"/></cluster_property_set>"#,
    );
    let (_, stdout, _) = run_on_cib(&ignores, &["fencing", "cib.xml"]);
    stdout.assert_has(
        "In a split into 1 and 2, n1 and the partition with n2 and n3 fence each other",
    );
}

#[test]
fn node_cannot_fence_itself() {
    let ban =
        r#"<constraints><rsc_location id="b" rsc="f1" node="n2" score="-INFINITY"/></constraints>"#;
    let devices = libvirt("f1", "n1", "hv1") + &libvirt("f2", "n2", "hv2");
    let (code, stdout, _) = run_on_cib(&cib(&["n1", "n2"], &devices, ban), &["fencing", "cib.xml"]);
    assert_eq!(code, 1);
    stdout.assert_has("only the node itself can run");
}

#[test]
fn device_that_cannot_connect_does_not_count() {
    let other = libvirt("f2", "n2", "hv2");
    let by_uri = |uri| {
        let parameters = [("hostlist", "n1"), ("hypervisor_uri", uri)];
        crate::fencing::device("f1", "external/libvirt", &parameters)
    };
    let by_address = |address| {
        let parameters = [("pcmk_host_list", "n1"), ("ipaddr", address)];
        crate::fencing::device("f1", "fence_virt", &parameters)
    };
    for (device, code) in [
        (by_address("hv1"), 1),
        (by_address("192.168.122.1"), 0),
        (by_uri("esx+ssh://root@esx1.example.com/"), 1),
        (by_uri("esx://root@esx1.example.com/"), 0),
    ] {
        let text = cib(&["n1", "n2"], &(device.clone() + &other), "");
        for format in ["table", "svg", "dot", "mermaid"] {
            let (exit, stdout, _) = run_on_cib(&text, &["fencing", "--format", format, "cib.xml"]);
            assert_eq!(exit, code, "{device}: {stdout}");
            let shown_text = stdout.contains("cannot work");
            assert_eq!(shown_text, code == 1, "{format}: {stdout}");
        }
    }
}

#[test]
fn no_op_level_fails_and_hides_next_level() {
    let device = |id: &str, agent: &str, action: &str| {
        let parameters = [
            ("ip", id),
            ("username", "admin"),
            ("password_script", "/bin/pw"),
            ("pcmk_host_list", "n1"),
            ("action", action),
        ];
        crate::fencing::device(id, agent, &parameters)
    };
    let levels = r#"<fencing-topology>
<fencing-level id="l1" target="n1" index="1" devices="ilo"/>
<fencing-level id="l2" target="n1" index="2" devices="pdu-a,pdu-b"/></fencing-topology>"#;
    let shown = |of_board, of_power| {
        let devices = device("ilo", "fence_ilo5", of_board)
            + &device("pdu-a", "fence_apc_snmp", of_power)
            + &device("pdu-b", "fence_apc_snmp", of_power)
            + &libvirt("f2", "n2", "hv2");
        let text = cib(&["n1", "n2"], &devices, levels);
        let args = ["fencing", "--pacemaker", "2.1.11", "cib.xml"];
        let (code, table, _) = run_on_cib(&text, &args);
        let shown_text = table.split_whitespace().collect::<Vec<_>>().join(" ");
        let works = report(&text).nodes[0]
            .ways
            .iter()
            .map(|way| way.works)
            .collect::<Vec<_>>();
        (code, shown_text, works)
    };
    let (code, shown_text, works) = shown("off", "monitor");
    assert_eq!((code, &works[..]), (1, &[Some(true), Some(false)][..]));
    shown_text.assert_has(
        "CANNOT BE FENCED because a fence device's action does not keep its target off",
    );

    let (code, shown_text, works) = shown("monitor", "off");
    assert_eq!((code, &works[..]), (1, &[Some(false), Some(true)][..]));
    let why = "CANNOT BE FENCED level 1 reports success without stopping the node: level 2 is never tried";
    shown_text.assert_has(why);
}

#[test]
fn unknown_agent_is_not_a_gap() {
    let device = crate::fencing::device("f1", "fence_of_mine", &[]);
    let (code, stdout, _) = run_on_cib(&cib(&["n1", "n2"], &device, ""), &["fencing", "cib.xml"]);
    assert_eq!(code, 0);
    stdout.assert_has("the fencing of 2 nodes is unknown");
}

#[test]
fn unusable_input_exits_2() {
    for (content, complaint) in [
        ("<resources/>", "cib-lint: cib.xml lists no nodes"),
        ("<nodes>\n<node></nodes>", "cib-lint: cib.xml:2:"),
        (
            "<html/>",
            "cib-lint: cib.xml is not a cluster configuration: this is a web page",
        ),
        ("<domain/>", "cib-lint: found no CIB"),
        ("totem {", "cib-lint: found no CIB"),
        ("[mysqld]", "cib-lint: cib.xml is not a file that"),
        ("", "cib-lint: cib.xml "),
    ] {
        let (code, stdout, stderr) = run_on_cib(content, &["fencing", "cib.xml"]);
        assert_eq!((code, &*stdout), (2, ""), "{content}");
        assert!(stderr.starts_with(complaint), "{content}: {stderr}");
        assert_eq!(stderr.lines().count(), 1, "{stderr}");
    }
    for args in [
        &["fencing"][..],
        &["fencing", "nosuch.xml"],
        &["fencing", "cib.xml", "cib.xml"],
        &["fencing", "--live", "cib.xml"],
        &["fencing", "--format", "png", "cib.xml"],
    ] {
        let (code, stdout, stderr) = run_on_cib(&fully_fenced_cib(), args);
        assert_eq!((code, &*stdout), (2, ""), "{args:?}");
        assert!(!stderr.is_empty());
    }
}

#[test]
fn reads_stdin_and_prefers_subcommand_over_file() {
    let folder = TempDir::new().unwrap();
    fs::write(folder.path().join("fencing"), "<resources/>").unwrap();
    let (code, stdout, _) = run(folder.path(), &["fencing", "-"], &fully_fenced_cib());
    assert_eq!(code, 0);
    stdout.assert_has("2 of 2 nodes can be fenced");
    let (code, ..) = run(folder.path(), &["./fencing"], "");
    assert_eq!(code, 0, "it is linted");
}

#[test]
fn color_adds_no_information() {
    let gap = cib(&["n1", "n2"], &libvirt("f1", "n1", "hv1"), "");
    let plain = run_on_cib(&gap, &["fencing", "cib.xml"]).1;
    let coloured = run_on_cib(&gap, &["fencing", "--color", "always", "cib.xml"]).1;
    assert!(!plain.contains('\u{1b}'));
    coloured.assert_has("\u{1b}[1m\u{1b}[97m\u{1b}[41mCANNOT BE FENCED\u{1b}[0m");
    let mut stripped = String::new();
    for part in coloured.split('\u{1b}') {
        let behind = part.split_once('m').filter(|_| part.starts_with('['));
        stripped.push_str(behind.map_or(part, |(_, text)| text));
    }
    assert_eq!(stripped, plain);
}

#[test]
fn corosync_conf_determines_quorum_after_split() {
    let folder = TempDir::new().unwrap();
    fs::write(folder.path().join("cib.xml"), fully_fenced_cib()).unwrap();
    for (quorum, expected_code, shown_text) in [
        ("two_node: 1", 0, "n1 and n2 fence each other"),
        ("", 1, "corosync gives quorum to neither partition"),
        (
            "auto_tie_breaker: 1",
            1,
            "only the partition that auto_tie_breaker selects",
        ),
        (
            "device {\n model: net\n}",
            1,
            "corosync gives quorum to neither partition",
        ),
        (
            "device {\n model: net\n votes: 1\n net {\n host: arbiter\n}\n}",
            0,
            "only the partition that the quorum device votes for",
        ),
    ] {
        let conf = format!("quorum {{\n provider: corosync_votequorum\n {quorum}\n}}\n");
        fs::write(folder.path().join("corosync.conf"), conf).unwrap();
        let (code, stdout, _) = run(folder.path(), &["fencing", "corosync.conf", "cib.xml"], "");
        assert_eq!(code, expected_code, "{quorum}");
        assert!(stdout.contains(shown_text), "{quorum}: {stdout}");
        let (_, directory, _) = run(folder.path(), &["fencing", "."], "");
        assert_eq!(directory, stdout);
    }
    let two = run(folder.path(), &["fencing", "cib.xml", "cib.xml"], "");
    assert_eq!((two.0, &*two.1), (2, ""));
}

#[test]
fn svg_counts_nodes_that_can_run_device() {
    let nodes = ["n1", "n2", "n3", "n4", "n5", "n6"];
    for (hosts, banned, words) in [
        ("n1 n2", "n1", "from 5 of 6 nodes"),
        ("n1 n2", "n2", "from 5 of 6 nodes"),
        ("n1 n2", "n7", "from all nodes"),
        ("n1", "n1", "from all other nodes"),
    ] {
        let ban = format!(
            r#"<constraints><rsc_location id="l" rsc="f" node="{banned}" score="-INFINITY"/></constraints>"#
        );
        let text = cib(&nodes, &libvirt("f", hosts, "hv"), &ban);
        let (_, stdout, _) = run_on_cib(&text, &["fencing", "--format", "svg", "cib.xml"]);
        assert!(stdout.contains(words), "{hosts}, {banned}: {stdout}");
        assert_eq!(stdout, cib_lint::fencing::svg(&report(&text)));
    }
}

#[test]
fn sbd_without_host_list_fences_conditionally() {
    let sbd = crate::fencing::device("sbd", "external/sbd", &[("pcmk_delay_max", "30")]);
    let (code, stdout, _) = run_on_cib(&cib(&["n1", "n2"], &sbd, ""), &["fencing", "cib.xml"]);
    assert_eq!(code, 0);
    assert_eq!(stdout.matches("if it runs SBD").count(), 1, "{stdout}");
    stdout.assert_has("\nn1    sbd ");
    stdout.assert_has("a random delay decides");
    stdout.assert_ends(
        "2 of 2 nodes can be fenced, each only if it runs SBD and has a slot on the disk of sbd\n",
    );
    // Another device makes the condition unnecessary.
    let both = cib(&["n1", "n2"], &(sbd + &libvirt("f1", "n1", "hv1")), "");
    report(&both)
        .summary()
        .assert_ends("1 of them only if it runs SBD and has a slot on the disk of sbd");
    let (_, stdout, _) = run_on_cib(&both, &["fencing", "cib.xml"]);
    stdout.assert_has("\nn2 can be fenced only if it runs SBD");
}

#[test]
fn disabled_fencing_is_skipped_and_said_once() {
    let off = r#"<crm_config><cluster_property_set id="o"><nvpair id="off" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>"#;
    let text = format!(
        r#"<configuration>{off}<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources/><constraints/></configuration>"#
    );
    let (_, stdout, _) = run_on_cib(&text, &["fencing", "cib.xml"]);
    assert_eq!(stdout.matches("is disabled").count(), 1, "{stdout}");
    stdout.assert_has("skipped  fence the node");
    stdout.assert_lacks("NODE");
    stdout.assert_lacks("Longest");
    stdout.assert_ends("2 of 2 nodes CANNOT BE FENCED (n1 and n2)\n");

    // Without a device, fencing is not skipped: it never ends.
    let (_, stdout, _) = run_on_cib(&text.replace("false", "true"), &["fencing", "cib.xml"]);
    stdout.assert_has("unknown  fence the node");
    stdout.assert_has("NODE  STATUS            REASON\nn1    CANNOT BE FENCED  no fence");
}

#[test]
fn shows_lint_findings_about_devices() {
    let cycle = [
        ("ip", "bmc1"),
        ("pcmk_host_list", "n1"),
        ("method", "cycle"),
    ];
    let devices = crate::fencing::device("ipmi", "fence_ipmilan", &cycle)
        + &crate::fencing::device(
            "scsi",
            "fence_scsi",
            &[("devices", "/dev/sdb"), ("pcmk_host_list", "n2")],
        );
    let (_, stdout, _) = run_on_cib(&cib(&["n1", "n2"], &devices, ""), &["fencing", "cib.xml"]);
    for rule in ["(fence-method-cycle)", "(fence-device-never-unfences)"] {
        assert_eq!(stdout.matches(rule).count(), 1, "{stdout}");
    }
}

#[test]
fn narrow_table_keeps_names_whole() {
    let nodes = ["mon-conteneur", "mon-conteneur-2"];
    let devices = nodes.map(|node| libvirt(&format!("fence-{node}"), node, "192.168.122.1"));
    let mut out = Vec::new();
    check(&cib(&nodes, &devices.concat(), ""))
        .write_text(false, 80, &mut out)
        .unwrap();
    let table = String::from_utf8(out).unwrap();
    let row: Vec<_> = table.lines().nth(3).unwrap().split_whitespace().collect();
    assert_eq!(
        row[..3],
        ["mon-conteneur", "fence-mon-conteneur", "mon-conteneur-2"],
        "{table}"
    );
    table.assert_has("weak point: all fencing depends on 192.168.122.1");
    assert!(
        table.lines().all(|line| line.chars().count() <= 80),
        "{table}"
    );
}

#[test]
fn kdump_level_is_not_a_fallback() {
    let devices = crate::fencing::device("kdump", "fence_kdump", &[("pcmk_host_list", "n1")])
        + &crate::fencing::device(
            "ipmi",
            "fence_ipmilan",
            &[("ip", "bmc1"), ("pcmk_host_list", "n1")],
        );
    let levels = r#"<fencing-topology>
<fencing-level id="l1" target="n1" index="1" devices="kdump"/>
<fencing-level id="l2" target="n1" index="2" devices="ipmi"/></fencing-topology>"#;
    let text = cib(&["n1", "n2"], &devices, levels);
    let report = report(&text);
    assert!(
        report.nodes[0]
            .weaknesses
            .iter()
            .any(|it| it.kind == "only-onboard")
    );
    run_on_cib(&text, &["cib.xml"])
        .1
        .assert_has("fenced-by-own-board-only");
}
