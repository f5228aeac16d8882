//! Nothing is written or compared from text with invalid bytes, and a rewritten file keeps its other bytes.

use std::fs;

use cib_tests::text::Assertions as _;

use crate::support::sample::{ha_text, healthy};
use crate::support::sandbox::{RunOutput, Sandbox};

/// A cluster with an unsafe fix: a parameter is misspelt.
const CRM: &str = r#"node 1: ash
node 2: elm
primitive st-ash stonith:external/libvirt params hostlist=ash hypervisor_uri="lxc+ssh://root@192.0.2.1/" pcmk_delay_base=10s op monitor interval=60s timeout=60s
primitive st-elm stonith:external/libvirt params hostlist=elm hypervisor_uri="lxc+ssh://root@192.0.2.1/" op monitor interval=60s timeout=60s
primitive vip IPaddr2 params ip=192.0.2.50 iflabel=LABEL cidr_netmsk=24 op monitor interval=10s timeout=20s
location ban-st-ash st-ash -inf: ash
location ban-st-elm st-elm -inf: elm
property cib-bootstrap-options: dc-version=2.1.5 cluster-name=shop stonith-enabled=true
"#;

const UNSAFE: &str = "--unsafe-fixes";
const COMMENT: &[u8] = b"# J\xf6rg knows more\n";
const COROSYNC: &[u8] = b"quorum {\n  provider: corosync_votequorum\n  two_node: 1\n}\n";

fn replaced(text: &str, old: &str, new: &[u8]) -> Vec<u8> {
    let (before, after) = text.split_once(old).unwrap();
    [before.as_bytes(), new, after.as_bytes()].concat()
}

fn crm(comment: &[u8], label: &[u8]) -> Vec<u8> {
    [comment, &replaced(CRM, "LABEL", label)].concat()
}

#[track_caller]
fn assert_says(result: &RunOutput, code: i32, words: &str) {
    let all = format!("{}{}", result.stdout, result.stderr);
    all.assert_has(words);
    assert_eq!(result.code, code, "{all}");
}

#[test]
fn text_with_invalid_bytes_is_linted_but_not_fixed() {
    let script =
        b"#!/bin/sh\npcs resource create vip IPaddr2 ip=192.0.2.1 cidr_netmsk=24 iflabel=Gr\xfcn\n";
    for (name, bytes) in [("a.crm", &*crm(COMMENT, b"a")), ("a.sh", script)] {
        let sandbox = Sandbox::new(&[(name, bytes)]);
        let lint = sandbox.run(&["--format", "json", name]).stdout;
        lint.assert_has("cidr_netmsk");
        lint.assert_lacks("\"unsafe\"");

        let result = sandbox.run(&["--fix", UNSAFE, name]);
        result.assert_stderr_has("save it as UTF-8");
        assert_eq!(fs::read(sandbox.path(name)).unwrap(), bytes);
        assert_eq!(sandbox.run(&["--diff", UNSAFE, name]).stdout, "");

        let result = sandbox.feed(&["--fix", "-"], bytes);
        assert_says(&result, 2, "save it as UTF-8");
        assert_eq!(result.stdout, "");
    }
}

#[test]
fn suggests_no_command_with_a_misread_value() {
    let has_command = |label: &[u8]| {
        let text = replaced(&CRM.replace("iflabel", "iflabl"), "LABEL", label);
        let args = ["--format", "text", "--commands", "pcs", "-"];
        let result = Sandbox::new(&[]).feed(&args, &text);
        result.stdout.contains("iflabel=Gr")
    };
    assert!(has_command("Gr\u{fc}n".as_bytes()));
    assert!(!has_command(b"Gr\xfcn"));
}

#[test]
fn valid_replacement_character_is_no_damage() {
    let text = crm(b"", "\u{fffd}".as_bytes());
    let sandbox = Sandbox::new(&[("old.crm", &crm(b"", b"a")), ("new.crm", &text)]);
    let plan = sandbox.run(&["diff", "--format", "crm", "old.crm", "new.crm"]);
    assert!(plan.stdout.contains('\u{fffd}'), "{}", plan.stderr);
    sandbox.run(&["--fix", UNSAFE, "new.crm"]);
    sandbox.read("new.crm").assert_lacks("netmsk");
}

#[test]
fn fix_refuses_bytes_that_the_text_does_not_show() {
    // Shift_JIS has two codes for this character, and the encoder writes the other one.
    let xml = r#"<?xml version="1.0" encoding="Shift_JIS"?><resources><!-- CODE -->
<primitive id="f" class="stonith" type="external/libvirt"><instance_attributes id="p">
<nvpair id="h" name="hostlist" value="a a"/></instance_attributes></primitive></resources>"#;
    let mac = CRM.replace('\n', "\r").into_bytes();
    for bytes in [replaced(xml, "CODE", b"\x87\x90"), mac] {
        let result = Sandbox::new(&[]).feed(&["--fix", "-"], &bytes);
        assert_says(&result, 2, "bytes would be lost");
        assert_eq!(result.stdout, "");
    }

    let usual = replaced(xml, "CODE", b"\x81\xe0");
    let sandbox = Sandbox::new(&[("cib.xml", &usual)]);
    sandbox.run(&["--fix", "cib.xml"]);
    let expected = replaced(&xml.replace("a a", "a"), "CODE", b"\x81\xe0");
    assert_eq!(fs::read(sandbox.path("cib.xml")).unwrap(), expected);
}

#[test]
fn no_plan_from_text_with_an_invalid_comment() {
    let mixed = crm(COMMENT, "Gr\u{fc}n".as_bytes());
    let sandbox = Sandbox::new(&[("a.crm", &crm(b"", b"a")), ("b.crm", &mixed)]);
    for [old, new] in [["a.crm", "b.crm"], ["b.crm", "a.crm"]] {
        let result = sandbox.run(&["diff", "--format", "crm", old, new]);
        assert_says(&result, 2, "b.crm is not valid UTF-8 at line 1, column 4");
        assert_eq!(result.stdout, "");
    }

    let result = sandbox.run(&["diff", "a.crm", "b.crm"]);
    result.assert_stdout_has("Gr\u{fc}n");
    result.assert_stdout_lacks("UTF-8");
}

#[test]
fn comparison_of_invalid_values_is_not_checked() {
    let guide = |label| {
        let command =
            "```console\n# pcs resource create vip IPaddr2 ip=192.0.2.1 iflabel=LABEL\n```\n";
        replaced(command, "LABEL", label)
    };
    let sandbox = Sandbox::new(&[
        ("old/a.crm", &crm(b"", b"\xe4")),
        ("new/a.crm", &crm(b"", b"\xf6")),
        ("a.md", &guide(b"\xe4")),
    ]);
    let words = "a.crm is not valid UTF-8 at line 5";
    assert_says(&sandbox.run(&["diff", "old/a.crm", "new/a.crm"]), 2, words);
    let gate = ["--baseline", "old/a.crm", "new/a.crm"];
    assert_says(&sandbox.run(&gate), 2, words);
    assert_says(&sandbox.run(&["checksum", "new/a.crm"]), 2, words);
    assert_says(&sandbox.run(&["checksum", "a.md"]), 2, "not valid UTF-8");
}

#[test]
fn review_refuses_only_a_changed_cluster_with_invalid_values() {
    let changed = |text: Vec<u8>| [&text[..], b"property batch-limit=9\n"].concat();
    let [latin1, utf8] = [&b"\xe4"[..], "\u{e4}".as_bytes()].map(|label| crm(b"", label));
    for (case, old, new, code) in [
        ("changed", latin1.clone(), changed(latin1.clone()), 2),
        ("damaged", utf8.clone(), latin1.clone(), 2),
        (
            "converted and changed",
            latin1.clone(),
            changed(utf8.clone()),
            2,
        ),
        ("converted", latin1.clone(), utf8, 0),
        ("left alone", latin1.clone(), latin1, 0),
        (
            "in a comment",
            crm(COMMENT, b"a"),
            changed(crm(COMMENT, b"a")),
            0,
        ),
    ] {
        let ran = Sandbox::new(&[("old/a.crm", &old), ("new/a.crm", &new)]).run(&[
            "--baseline",
            "old/a.crm",
            "new/a.crm",
        ]);
        assert_eq!(ran.code, code, "{case}: {ran:?}");
        assert_eq!(
            ran.stderr.contains("in the baseline, "),
            case == "converted and changed",
            "{ran:?}"
        );
        assert_eq!(
            ran.stderr.contains("merge that conversion on its own"),
            code == 2,
            "{case}: {ran:?}"
        );
    }
}

#[test]
fn review_refuses_only_a_changed_playbook_with_invalid_yaml() {
    let playbook = |name: &str, limit: u8| {
        format!(
            "- hosts: all\n  tasks:\n    - name: {name}\n      command: pcs property set batch-limit={limit}\n"
        )
    };
    let old = playbook("limit: set", 8);
    for (new, code) in [
        (playbook("limit: set", 9), 2),
        (old.clone(), 0),
        (playbook("limit", 8), 0),
    ] {
        let sandbox = Sandbox::new(&[
            ("old/site.yml", old.as_bytes()),
            ("new/site.yml", new.as_bytes()),
        ]);
        let ran = sandbox.run(&["--baseline", "old", "new"]);
        assert_eq!(ran.code, code, "{new}: {ran:?}");
        assert!(
            code == 0 || ran.stderr.contains("new/site.yml:3:"),
            "{ran:?}"
        );
    }
}

#[test]
fn joined_files_name_the_one_with_invalid_bytes() {
    let part = b"\nprimitive b Dummy params fake=\xe4\n";
    let sandbox = Sandbox::new(&[
        ("cib-lint.toml", b"whole-cluster = true\n"),
        ("old/a.crm", &crm(b"", b"a")),
        ("new/a.crm", &crm(b"", b"a")),
        ("new/b.crm", part),
    ]);
    let result = sandbox.run(&["diff", "--format", "crm", "old", "new"]);
    assert_says(&result, 2, "b.crm is not valid UTF-8 at line 2, column 31");
}

#[test]
fn comment_in_corosync_conf_hinders_no_fix_or_plan() {
    let corosync = [COMMENT, COROSYNC].concat();
    let sandbox = Sandbox::new(&[
        ("old/a.crm", &crm(b"", b"a")),
        ("old/corosync.conf", &corosync),
        ("new/a.crm", &crm(b"", b"b")),
        ("new/corosync.conf", &corosync),
    ]);
    let plan = sandbox.run(&["diff", "--format", "crm", "old", "new"]);
    assert!(plan.stdout.starts_with("#!/bin/sh"), "{}", plan.stderr);
    let result = sandbox.run(&["--fix", UNSAFE, "new"]);
    result.assert_stderr_lacks("UTF-8");
    sandbox.read("new/a.crm").assert_lacks("netmsk");
}

#[test]
fn mark_in_corosync_conf_is_a_finding() {
    let marked = [b"\xef\xbb\xbf", COROSYNC].concat();
    let result = Sandbox::new(&[("corosync.conf", &marked)]).run(&["corosync.conf"]);
    assert_says(&result, 1, "byte order mark");
}

#[test]
fn stored_baselines_open_in_any_encoding() {
    let sandbox = Sandbox::new(&[("a.crm", &crm(b"", b"a")), ("old.crm", &crm(COMMENT, b"a"))]);
    let report = format!(
        "\u{feff}{}",
        sandbox.run(&["--format", "json", "a.crm"]).stdout
    );
    let utf16: Vec<_> = report.encode_utf16().flat_map(u16::to_le_bytes).collect();
    sandbox.write("utf8.json", report);
    sandbox.write("utf16.json", utf16);
    for baseline in ["old.crm", "utf8.json", "utf16.json"] {
        let result = sandbox.run(&["--baseline", baseline, "a.crm"]);
        assert_eq!(result.code, 0, "{baseline}: {}", result.stderr);
        assert!(!result.stdout.contains("cidr_netmsk"), "{baseline}");
    }
}

#[test]
fn xml_with_invalid_bytes_never_passes() {
    let lint = |text: &str| {
        let bytes = replaced(text, "host1", b"h\xf6st");
        Sandbox::new(&[("saved", &bytes)]).run(&["saved"])
    };
    let session = format!("[root@alpha1 ~]# cibadmin -Q\n{}", healthy());
    assert_says(&lint(&session), 2, "save it as UTF-8");
    assert_says(&lint(&ha_text(&healthy())), 1, "invalid in its encoding");
}

#[test]
fn misspelt_label_is_unknown_even_for_ascii_text() {
    let text = format!("<?xml version='1.0' encoding='ISO-8895-1'?>{}", healthy());
    let result = Sandbox::new(&[]).feed(&["-"], text.as_bytes());
    assert_says(&result, 1, "declares an unknown encoding");
}

#[test]
fn sarif_has_byte_offsets_only_where_they_are_right() {
    for (label, letter, has_offsets) in [
        ("ISO-8859-1", &b"\xf6"[..], false),
        ("ISO-8859-1", b"o", true),
        ("UTF-8", "\u{f6}".as_bytes(), true),
    ] {
        let text = format!(
            "<?xml version='1.0' encoding='{label}'?><!-- @ -->{}",
            crate::BROKEN
        );
        let sandbox = Sandbox::new(&[("cib.xml", &replaced(&text, "@", letter))]);
        let report = sandbox.run(&["--format=sarif", "cib.xml"]).stdout;
        report.assert_has("startLine");
        assert_eq!(report.contains("byteOffset"), has_offsets, "{label}");
    }
}

#[test]
fn wrong_declaration_is_a_syntax_error() {
    let cib = healthy().replace("host1", "h\u{f6}st");
    for (label, words) in [
        ("UFT-8", "declares an unknown encoding"),
        ("US-ASCII", "declares ASCII, but has other characters"),
        ("UTF-16LE", "is not in the encoding that it declares"),
    ] {
        let text = format!("<?xml version='1.0' encoding='{label}'?>{cib}");
        let sandbox = Sandbox::new(&[("old.xml", cib.as_bytes()), ("cib.xml", text.as_bytes())]);
        let finding = format!("cib.xml:1:31: error[xml-syntax] the file {words}");
        assert_says(&sandbox.run(&["cib.xml"]), 1, &finding);
        let plan = sandbox.run(&["diff", "--format", "pcs", "old.xml", "cib.xml"]);
        assert_says(&plan, 2, words);
    }

    for label in ["US-ASCII", "CP850", "ISO-2022-KR", "ISO8859_1"] {
        let text = format!("<?xml version='1.0' encoding='{label}'?>{}", healthy());
        let result = Sandbox::new(&[]).feed(&["-"], text.as_bytes());
        assert_eq!(result.code, 0, "{label}: {}", result.stdout);
    }
}

#[test]
fn only_pacemaker_3_rejects_utf8_declared_as_utf16() {
    let text = format!("<?xml version='1.0' encoding='utf-16'?>{}", healthy());
    let marked = format!("\u{feff}{text}");
    let utf16: Vec<_> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let lint = |release, bytes| Sandbox::new(&[]).feed(&["--pacemaker", release, "-"], bytes);
    assert_says(&lint("3.0.0", text.as_bytes()), 1, "declares UTF-16");
    assert_eq!(lint("2.1.5", text.as_bytes()).code, 0);
    assert_eq!(lint("3.0.0", &utf16).code, 0);
}

#[test]
fn only_a_real_trailing_comment_may_be_invalid() {
    let diff = |line: &[u8]| {
        let script = [b"#!/bin/sh\npcs resource update vip ", line, b"\n"].concat();
        let sandbox = Sandbox::new(&[("a.crm", &crm(b"", b"a")), ("change.sh", &script)]);
        sandbox.run(&["diff", "--fail-on", "never", "a.crm", "change.sh"])
    };
    assert_says(&diff(b"iflabel=b # f\xfcr Wartung"), 0, "iflabel");
    for line in [
        &b"iflabel=\"b # f\xfcr\""[..],
        b"iflabel='b # f\xfcr'",
        b"iflabel=\xfc # b",
    ] {
        assert_says(&diff(line), 2, "change.sh is not valid UTF-8 at line 2");
    }
}

#[test]
fn node_file_hinders_no_comparison() {
    let fstab = b"/dev/sda1 / ext4 defaults 0 1\n//nas/B\xfcro /mnt cifs guest 0 0\n";
    let sandbox = Sandbox::new(&[
        ("old/a.crm", &crm(b"", b"a")),
        ("old/etc/fstab", fstab),
        ("new/a.crm", &crm(b"", b"b")),
        ("new/etc/fstab", fstab),
    ]);
    let result = sandbox.run(&["diff", "--fail-on", "never", "old", "new"]);
    assert_says(&result, 0, "iflabel");
}

#[test]
fn utf8_mark_must_agree_with_the_declaration() {
    let lint = |cib: String| {
        let text = format!("\u{feff}<?xml version='1.0' encoding='ISO-8859-1'?>{cib}");
        Sandbox::new(&[]).feed(&["-"], text.as_bytes())
    };
    let accented = healthy() + "<!-- Ger\u{e4}t -->";
    assert_says(
        &lint(accented),
        1,
        "is not in the encoding that it declares",
    );
    assert_eq!(lint(healthy()).code, 0);
}
