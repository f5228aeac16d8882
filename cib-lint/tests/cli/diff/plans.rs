//! Drift, and the plans that end it.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

const OLD: &str = "\
node 1: n1 attributes lpa_prd_lpt=1700000000 standby=off
node 2: n2 attributes standby=on rack=7
primitive ipmi stonith:fence_ipmilan params ip=192.0.2.1 username=ha password=Kq81zzp pcmk_host_list=\"n1 n2\"
primitive vip IPaddr2 params ip=192.0.2.10 meta target-role=Started
primitive web systemd:nginx
primitive mail systemd:postfix
group shop vip web mail
location drbd-fence-by-handler-r0 shop -inf: n2
property cib-bootstrap-options: cluster-name=prod maintenance-mode=false
";

fn diff(edits: &[(&str, &str)], arguments: &str) -> RunOutput {
    let new = edits
        .iter()
        .fold(OLD.to_owned(), |text, (from, to)| text.replace(from, to));
    let sandbox = Sandbox::new(&[
        ("old.crm", OLD.as_bytes()),
        ("new.crm", new.as_bytes()),
        ("cib-lint.toml", b"diff.ignore = ['n?/rack']"),
    ]);
    sandbox.run(
        &["diff", "old.crm", "new.crm"]
            .into_iter()
            .chain(arguments.split(' '))
            .collect::<Vec<_>>(),
    )
}

#[test]
fn state_and_defaults_are_no_drift() {
    let edits = [
        ("1700000000", "30"),
        (" standby=off", ""),
        (" rack=7", ""),
        (" meta target-role=Started", ""),
        ("location", "# location"),
        (
            "cluster-name=prod maintenance-mode=false",
            "stonith-enabled=yes",
        ),
    ];
    let ran = diff(&edits, "--fail-on change");
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("node n1: lpa_prd_lpt");
    assert_eq!(
        diff(&edits, "--format pcs").stdout,
        "#!/bin/sh\n# Nothing to change.\n"
    );
    assert_eq!(
        diff(&[("standby=off", "standby=on")], "--fail-on change").code,
        1
    );
}

#[test]
fn plan_has_only_the_changes() {
    for (edits, pcs, crm) in [
        (
            &[("2.1 ", "2.9 "), ("Kq81zzp", "******")][..],
            "stonith update ipmi ip=192.0.2.9\n",
            "param ipmi set ip 192.0.2.9\n",
        ),
        (
            &[("web mail", "mail web")],
            "group add shop mail --before web",
            "modgroup shop add mail before web",
        ),
        (
            &[("vip", "address")],
            "require_stopped vip",
            "rename vip address",
        ),
        (
            &[("standby=on", "standby=false")],
            "node attribute n2 standby=false",
            "n2 set standby false",
        ),
    ] {
        for (format, command) in [("pcs", pcs), ("crm", crm)] {
            let ran = diff(edits, &format!("--format {format}"));
            assert!(ran.code == 0 && ran.stdout.contains(command), "{ran:?}");
            assert!(
                !["Kq81zzp", "lpa_", "drbd", "**"]
                    .iter()
                    .any(|it| ran.stdout.contains(it)),
                "{ran:?}"
            );
        }
    }
}

#[test]
fn plan_notes_secrets_and_what_it_keeps() {
    let ran = diff(
        &[("Kq81zzp", "\"a b;c\""), ("standby=on ", "")],
        "--format pcs --fail-on change",
    );
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("password='a b;c'");
    ran.assert_stdout_lacks("node attribute");
    ran.assert_stderr_has("secret `password` of `ipmi`");
    ran.assert_stderr_has("`standby` of the node `n2` stays");
}

#[test]
fn refusal_prints_no_plan() {
    let without_mail = [("primitive mail", "# "), ("web mail", "web")];
    assert_eq!(diff(&without_mail, "--format crm --prune").code, 0);
    for (edits, format, reason) in [
        (&without_mail[..], "crm", "add --prune"),
        (
            &[("vip", "address")],
            "patch",
            "use `--format pcs` or `--format crm`",
        ),
        (&[("=prod", "=test")], "pcs", "another cluster"),
    ] {
        let ran = diff(edits, &format!("--format {format}"));
        assert!(
            ran.code == 2 && ran.stdout.is_empty() && ran.stderr.contains(reason),
            "{ran:?}"
        );
    }
}

const XML: &str = r#"<cib validate-with="pacemaker-3.9" epoch="1"><configuration><crm_config/>
<nodes><node id="1" uname="n1" description="left"/></nodes><resources>
<primitive id="fence" class="stonith" type="fence_xvm"/>
<template id="base" class="ocf" provider="pacemaker" type="Dummy">
 <instance_attributes id="base-p"><nvpair id="base-fake" name="fake" value="in-template"/></instance_attributes></template>
<primitive id="shop" template="base"/>
<primitive id="a" class="systemd" type="a">
 <meta_attributes id="shared"><nvpair id="shared-p" name="priority" value="111"/></meta_attributes>
 <operations><op id="a-m" name="monitor" interval="10s" timeout="20s" description="ping"/></operations></primitive>
<primitive id="b" class="systemd" type="b"><meta_attributes id-ref="shared"/></primitive>
<group id="g"><instance_attributes id="g-p"><nvpair id="g-fake" name="fake" value="in-group"/></instance_attributes>
 <primitive id="c" class="ocf" provider="pacemaker" type="Dummy"/></group>
<bundle id="cache"><podman image="redis:6" options="-e REDIS_PASSWORD=Kq81zzp"/></bundle>
</resources><constraints></constraints>
<acls><acl_role id="r"/><acl_target id="operator" name="anna"><role id="r"/></acl_target></acls>
</configuration><status/></cib>"#;

fn diff_xml(from: &str, to: &str, arguments: &[&str]) -> RunOutput {
    XML.assert_has(from);
    let new = XML.replace(from, to);
    let sandbox = Sandbox::new(&[("old.xml", XML.as_bytes()), ("new.xml", new.as_bytes())]);
    sandbox.run(&[&["diff", "old.xml", "new.xml"], arguments].concat())
}

#[test]
fn patch_changes_a_value_where_it_is_defined() {
    for (from, to, id) in [
        ("in-template", "new", "base-fake"),
        ("111", "222", "shared-p"),
        ("in-group", "new", "g-fake"),
        ("anna", "ben", "operator"),
        ("ping", "new", "a-m"),
    ] {
        assert_eq!(
            diff_xml(from, to, &["--fail-on", "change"]).code,
            1,
            "{from}"
        );
        let patch = diff_xml(from, to, &["--format", "patch"]).stdout;
        let is_only_change = patch.matches("<change ").count() == 1;
        assert!(
            is_only_change && patch.contains(&format!("[@id='{id}']\"")),
            "{from}: {patch}"
        );
    }
}

#[test]
fn script_changes_a_shared_definition_or_refuses() {
    for (from, format, text) in [
        (
            "in-template",
            "crm",
            r#"<nvpair id="base-fake" value="5"/>"#,
        ),
        ("in-group", "crm", r#"<nvpair id="g-fake" value="5"/>"#),
        ("111", "crm", "meta a set priority 5\n}"),
        ("111", "pcs", "update a meta priority=5\n}"),
        (
            "in-template",
            "pcs",
            "use `--format crm` or `--format patch`",
        ),
        ("in-group", "pcs", "use `--format crm` or `--format patch`"),
        ("left", "pcs", "`description` of the node `n1` stays"),
    ] {
        let ran = diff_xml(from, "5", &["--format", format]);
        assert!(
            ran.stdout.contains(text) || ran.stderr.contains(text),
            "{from}: {ran:?}"
        );
    }
}

#[test]
fn note_covers_a_secret_outside_of_parameters() {
    let ran = diff_xml("redis:6", "redis:7", &["--format", "patch"]);
    ran.assert_stderr_has("secret `options` of `cache`");
    ran.assert_stderr_lacks("Kq81zzp");
}

#[test]
fn pcs_never_deletes_the_last_device_without_force() {
    let plan = |to| {
        diff_xml(
            r#""fence" class="stonith" type="fence_xvm""#,
            to,
            &["--prune", "--format", "pcs"],
        )
        .stdout
    };
    let other = plan(r#""other" class="stonith" type="fence_virt""#);
    let position = |command| other.find(command).unwrap();
    assert!(
        position("stonith create other") < position("\" stonith delete fence"),
        "{other}"
    );
    for same in [
        r#""fence" class="stonith" type="fence_virt""#,
        r#""other" class="stonith" type="fence_xvm""#,
    ] {
        assert!(
            plan(same).contains("--force stonith delete fence"),
            "{same}"
        );
    }
}

#[test]
fn crm_plan_refuses_values_that_crmsh_cannot_read_back() {
    let rule = |value| {
        format!(
            r#"<rsc_location id="l" rsc="a"><rule id="l-r" score="1"><expression id="l-e" attribute="site" operation="eq" value="{value}"/></rule></rsc_location></constraints>"#
        )
    };
    for (from, to) in [
        ("in-group", r"end\".to_owned()),
        ("111", r"a\&quot;b".to_owned()),
        ("</constraints>", rule("two words")),
        ("</constraints>", rule("it's")),
        ("</constraints>", rule("a{b}")),
    ] {
        let ran = diff_xml(from, &to, &["--format", "crm"]);
        assert!(
            ran.code == 2 && ran.stderr.contains("`--format patch`"),
            "{to}: {ran:?}"
        );
    }
}

#[test]
fn checksum_follows_settings_but_not_state() {
    let sum = |from, to| {
        Sandbox::new(&[])
            .feed(&["checksum", "-"], OLD.replace(from, to).as_bytes())
            .stdout
    };
    let old = sum("", "");
    assert_eq!(sum("1700000000", "30"), old);
    assert!(old.starts_with(sum("Kq81zzp", "******").trim()));
    for (from, to) in [
        ("Kq81zzp", "other"),
        ("web mail", "mail web"),
        ("=off", "=on"),
    ] {
        assert_ne!(sum(from, to), old);
    }
}

#[test]
fn changed_corosync_conf_shows_its_values() {
    let sandbox = Sandbox::new(&[]);
    for (folder, token) in [("old", 3000), ("new", 5000)] {
        sandbox.write(&format!("{folder}/cib.crm"), OLD);
        sandbox.write(
            &format!("{folder}/corosync.conf"),
            format!("totem {{\n version: 2\n token: {token}\n}}\n"),
        );
    }
    let ran = sandbox.run(&["diff", "old", "new"]);
    ran.assert_stdout_has(r#"totem.token: "3000" -> "5000""#);
}
