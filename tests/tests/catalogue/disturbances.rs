//! A help says what it disturbs, also without a command.

use cib_lint::{Config, Linter, ReportedFinding};
use cib_model::SourceFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::text::Assertions as _;

use crate::safe_steps::helps;

const RESTARTS: &str = "restarts all services";

fn finding(rule: &str, name: &str, text: &str) -> Option<ReportedFinding> {
    let report = Linter::new(Config::default()).report_only(&[SourceFile::new(name, text)]);
    report
        .findings()
        .find(|finding| finding.rule.id == rule)
        .cloned()
}

fn help_for_device(rule: &str, options: &str, device: &str) -> String {
    helps(
        rule,
        &format!("have-watchdog=false {options}\nprimitive f stonith:{device}"),
        &[],
    )
    .remove(0)
}

#[test]
fn editing_an_unfencing_device_restarts_services() {
    let device = "fence_scsi params devices=/dev/sdb pcmk_host_list=a meta provides=unfencing";
    let disk = help_for_device("fence-disk-name-unstable", "", device);
    disk.assert_has(RESTARTS);
    disk.assert_has("update-scsi-devices");
    let node = help_for_device("node-without-fencing", "", device);
    node.assert_has(RESTARTS);
    node.assert_lacks("update-scsi-devices");
}

#[test]
fn edit_of_unfencing_device_precedes_enabling_fencing() {
    for (device, comes_first) in [
        (
            "fence_scsi params devices=/dev/sdb meta provides=unfencing",
            true,
        ),
        ("fence_sbd params devices=/dev/sdb", false),
    ] {
        let help = help_for_device("fence-disk-name-unstable", "stonith-enabled=false", device);
        assert_eq!(
            help.contains("before you enable fencing"),
            comes_first,
            "{help}"
        );
        help.assert_lacks("editing `f`");
    }
}

#[test]
fn scsi_update_is_promised_only_where_it_works() {
    for (release, pcs) in [
        ("2.0.5", None),
        ("2.1.2", Some("0.11.1")),
        ("2.1.6", Some("0.11.6")),
        ("2.1.7", None),
        ("3.0.2", None),
        ("3.0.3", Some("0.12.4")),
        ("", None),
    ] {
        let mut text =
            "primitive f stonith:fence_scsi params devices=/dev/sdb meta provides=unfencing\n"
                .to_owned();
        if !release.is_empty() {
            text = format!("{text}property dc-version={release}\n");
        }
        let help = finding("fence-disk-name-unstable", "cib.crm", &text)
            .unwrap()
            .help
            .unwrap();
        let promised = help.split_once("update-scsi-devices` of pcs ");
        assert_eq!(
            promised.map(|(_, rest)| &rest[..6]),
            pcs,
            "{release}: {help}"
        );
        help.assert_has(RESTARTS);
    }
}

#[test]
fn other_edits_restart_nothing() {
    let scsi = "fence_scsi params devices=/dev/sdb pcmk_host_list=\"a b\" meta provides=unfencing";
    for help in [
        help_for_device(
            "fence-disk-name-unstable",
            "",
            "fence_sbd params devices=/dev/sdb",
        ),
        help_for_device(
            "node-without-fencing",
            "",
            "fence_xvm params pcmk_host_list=a",
        ),
        help_for_device(
            "unfencing-device-banned",
            "",
            &format!("{scsi}\nlocation ban f -inf: a"),
        ),
    ] {
        help.assert_lacks(RESTARTS);
    }
}

#[test]
fn new_unfencing_is_mentioned_once() {
    const RULE: &str = "fence-device-never-unfences";
    let xml = r#"<resources><primitive id="f" class="stonith" type="fence_scsi"/></resources>"#;
    let help = finding(RULE, "cib.xml", xml).unwrap().help.unwrap();
    help.assert_has(RESTARTS);

    let device = "fence_scsi params pcmk_host_list=\"a b\"\nprimitive web systemd:nginx";
    let with_command = help_for_device(RULE, "", device);
    assert_eq!(
        with_command.matches("restarts").count(),
        1,
        "{with_command}"
    );
}

#[test]
fn enabling_fencing_names_the_node_with_a_failed_stop() {
    for (action, on_fail, is_fenced) in [
        ("stop", "", true),
        ("stop", r#"on-fail="block""#, false),
        ("start", "", false),
    ] {
        let xml = format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="e" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources><primitive id="db" class="systemd" type="db"><operations><op id="s" name="stop" interval="0" {on_fail}/></operations></primitive></resources>
<constraints/></configuration><status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources><lrm_resource id="db" class="systemd" type="db">
<lrm_rsc_op id="db_last_0" operation="{action}" call-id="5" rc-code="1" op-status="0" interval="0" transition-key="1:1:0:x"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>"#
        );
        let help = finding("fencing-disabled", "cib.xml", &xml)
            .unwrap()
            .help
            .unwrap();
        assert_eq!(
            help.contains("enabling fencing fences `a`"),
            is_fenced,
            "{help}"
        );
    }
}

#[test]
fn withheld_command_names_the_hidden_problem() {
    let device = "fence_scsi params devices=/dev/mapper/data pcmk_host_list=\"a b\"";
    let help = help_for_device("fencing-disabled", "stonith-enabled=false", device);
    help.assert_has("`f` is missing `provides=unfencing`");
}

#[test]
fn agent_with_the_name_of_its_resource_is_not_replaced() {
    for (id, has_fix) in [("lsyncd", false), ("sync", true)] {
        let xml =
            format!(r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="lsyncd"/>"#);
        assert_eq!(
            finding("agent-misspelt", "cib.xml", &xml)
                .unwrap()
                .fix
                .is_some(),
            has_fix
        );
    }
}

#[test]
fn disabled_device_needs_a_delay_only_once_enabled() {
    let crm = "node 1: a\nnode 2: b\nproperty cib-bootstrap-options: dc-version=2.1.5
primitive fence-a stonith:fence_xvm params pcmk_host_map=a:vm1 pcmk_delay_base=10s
primitive fence-b stonith:fence_xvm params pcmk_host_map=b:vm2
primitive old stonith:fence_xvm params pcmk_host_map=a:vm1 meta target-role=";
    for (role, start) in [("Stopped", "if you enable `old`, set"), ("Started", "set")] {
        let help = finding("fence-race", "cib.crm", &format!("{crm}{role}\n"))
            .unwrap()
            .help
            .unwrap();
        help.assert_starts(start);
    }
}

#[test]
fn shared_hypervisor_names_each_node_at_risk() {
    let device = |node, host| {
        format!(
            "primitive f-{node} stonith:external/libvirt params hostlist={node} hypervisor_uri=\"qemu+ssh://{host}/system\"\n"
        )
    };
    let start = format!(
        "node 1: a\nnode 2: b\nproperty cib-bootstrap-options: dc-version=2.1.5\n{}",
        device("a", "kvm1")
    );
    let message = |rest: &str| {
        finding(
            "fence-shared-hypervisor",
            "cib.crm",
            &format!("{start}{rest}"),
        )
        .unwrap()
        .message
    };
    message(&device("b", "kvm2")).assert_starts("`a` and `b` cannot be fenced");
    let with_bmc = "primitive f-b stonith:fence_ipmilan params ip=192.0.2.2 username=u password=p pcmk_host_list=b\n";
    message(with_bmc).assert_starts("`a` cannot be fenced");
}

#[test]
fn refused_watchdog_device_gets_no_delay() {
    let crm = "node 1: a\nnode 2: b\nproperty cib-bootstrap-options: dc-version=2.1.5
primitive fence-a stonith:fence_xvm params pcmk_host_map=a:vm1 pcmk_delay_base=10s
primitive fence-b stonith:fence_xvm params pcmk_host_map=b:vm2
primitive watchdog stonith:fence_watchdog params pcmk_host_list=\"a b\"\n";
    assert!(finding("fence-race", "cib.crm", crm).is_none());
    assert!(
        finding(
            "fence-race",
            "cib.crm",
            &crm.replace("pcmk_delay_base=10s", "")
        )
        .is_some()
    );
}

#[test]
fn option_is_removed_under_both_names() {
    let crm = "property cib-bootstrap-options: dc-version=3.0.2 have-watchdog=false fencing-watchdog-timeout=10";
    for (old, is_named) in [(" stonith-watchdog-timeout=10\n", true), ("\n", false)] {
        let found = finding(
            "watchdog-timeout-without-watchdog",
            "cib.crm",
            &format!("{crm}{old}"),
        )
        .unwrap();
        let help = found.help.unwrap();
        let (advice, command) = help.split_once('\n').unwrap();
        for text in [advice, command] {
            assert_eq!(
                text.contains("stonith-watchdog-timeout"),
                is_named,
                "{help}"
            );
        }
    }
}

#[test]
fn enabling_fencing_names_a_lost_node() {
    for (expected, is_fenced) in [("member", true), ("down", false)] {
        let xml = format!(
            r#"<cib have-quorum="1"><configuration><resources/><constraints/>
<crm_config><cluster_property_set id="o"><nvpair id="e" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes></configuration><status>
<node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="b" in_ccm="false" crmd="offline" join="down" expected="{expected}"/></status></cib>"#
        );
        let help = finding("fencing-disabled", "cib.xml", &xml)
            .unwrap()
            .help
            .unwrap();
        assert_eq!(
            help.contains("enabling fencing fences the missing `b`"),
            is_fenced,
            "{help}"
        );
    }
}

#[test]
fn enabling_fencing_names_a_device_that_unfences() {
    let provides = r#"<meta_attributes id="m"><nvpair id="p" name="provides" value="unfencing"/></meta_attributes>"#;
    for (agent, meta, restarts) in [("fence_scsi", provides, true), ("fence_xvm", "", false)] {
        let xml = format!(
            r#"<configuration><resources><primitive id="f" class="stonith" type="{agent}">{meta}</primitive></resources>
<crm_config><cluster_property_set id="o"><nvpair id="e" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
</configuration>"#
        );
        let help = finding("fencing-disabled", "cib.xml", &xml)
            .unwrap()
            .help
            .unwrap();
        assert_eq!(help.contains(RESTARTS), restarts, "{help}");
    }
}
