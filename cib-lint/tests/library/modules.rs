//! Ansible's modules and role, and templates, give the findings of what they stand for.

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_model::input::Translation;

fn rules(name: &str, text: &str) -> Vec<&'static str> {
    let report = Linter::new(Config::default())
        .review(&[SourceFile::new(name, text)])
        .report;
    report.findings().map(|it| it.rule.id).collect()
}

fn xml(name: &str, text: &str) -> Option<String> {
    let translation = Translation::of(&SourceFile::new(name, text))?;
    assert!(
        translation.unread().is_empty() && translation.ignored().is_empty(),
        "{translation:?}"
    );
    Some(translation.source().text().to_owned())
}

#[test]
fn module_is_its_command() {
    for (task, command) in [
        (
            "community.general.pacemaker_resource: {name: a, resource_type: {resource_standard: ocf, resource_provider: heartbeat, \
             resource_name: IPaddr2}, resource_option: [ip=192.0.2.1], resource_meta: [priority=1], resource_operation: \
             [{operation_action: monitor, operation_option: [interval=5s]}], resource_argument: {argument_action: group, argument_option: [g]}}",
            "resource create a ocf:heartbeat:IPaddr2 ip=192.0.2.1 op monitor interval=5s meta priority=1 --group g",
        ),
        (
            "pacemaker_stonith: {name: f, stonith_type: fence_xvm, stonith_options: ['pcmk_host_list=a b'], stonith_operations: \
             [{operation_action: monitor, operation_options: [interval=60s]}]}",
            "stonith create f fence_xvm 'pcmk_host_list=a b' op monitor interval=60s",
        ),
        (
            "pacemaker_cluster: {state: maintenance}",
            "property set maintenance-mode=true",
        ),
        (
            "pcs_resource: {name: a, resource_class: promotable, resource_type: 'ocf:pacemaker:Stateful', options: promotable}",
            "resource create a-child ocf:pacemaker:Stateful promotable a",
        ),
        (
            "pcs_property: name=no-quorum-policy value=freeze",
            "property set no-quorum-policy=freeze",
        ),
        (
            "pcs_resource_defaults: {defaults_type: op, name: timeout, value: 60s}",
            "resource op defaults timeout=60s",
        ),
        (
            "pcs_constraint_colocation: {resource1: a, resource2: b, resource2_role: Promoted, score: 100}",
            "constraint colocation add a with Promoted b score=100",
        ),
        (
            "pcs_constraint_order: {resource1: a, resource1_action: promote, resource2: b, kind: Optional}",
            "constraint order promote a then b kind=Optional",
        ),
        (
            "pcs_constraint_location: {resource: a, node_name: n, score: -INFINITY}",
            "constraint location a prefers n=-INFINITY",
        ),
        (
            "pcs_stonith_level: {level: 1, node_name: n, stonith_device: f}",
            "stonith level add 1 n f",
        ),
    ] {
        let expected = xml("a.sh", &format!("pcs {command}\n")).unwrap();
        assert_eq!(xml("a.yml", &format!("- {task}\n")), Some(expected));
    }
}

#[test]
fn module_with_other_arguments_is_reported() {
    for text in [
        "- pcs_resource: command=create type=IPaddr2\n",
        "vip:\n  pcs.resource_present:\n    - resource_id: vip\n",
    ] {
        assert_eq!(rules("a.yml", text), ["command-not-checked"]);
    }
}

#[test]
fn script_with_constraints_gets_their_checks() {
    let resources = "pcs resource create disk ocf:linbit:drbd drbd_resource=r0 promotable notify=true\n\
                     pcs resource create files Filesystem device=/dev/drbd0 directory=/srv fstype=ext4\n";
    let order = "pcs constraint order promote disk-clone then start files\n";
    let is_reported = |rest: &str| {
        rules("a.sh", &format!("{resources}{rest}")).contains(&"needed-resource-elsewhere")
    };
    assert!(is_reported(order));
    assert!(is_reported(&format!(
        "{order}pcs constraint colocation add disk-clone with Promoted files\n"
    )));
    assert!(!is_reported(&format!(
        "{order}pcs constraint colocation add files with Promoted disk-clone\n"
    )));
    assert!(!is_reported(&format!(
        "{order}pcs constraint colocation add files with other\n"
    )));
    assert!(!is_reported(&format!("{order}pcs constraint $MORE\n")));
    assert!(!is_reported(""));
}

#[test]
fn placeholder_is_one_unknown_value() {
    let node =
        "  node {\n    name: {{ name }}\n    nodeid: 1\n    ring0_addr: <%= @address %>\n  }\n";
    let corosync = format!(
        "totem {{\n  version: 2\n  cluster_name: {{{{ name }}}}\n}}\nnodelist {{\n{node}{node}}}\nquorum {{\n  provider: corosync_votequorum\n  two_node: 1\n}}\n"
    );
    let mut found = rules("corosync.conf.j2", &corosync);
    found.retain(|it| it.ends_with("repeated"));
    assert_eq!(found, ["corosync-node-id-repeated"]);
    let drbd = "resource {{ name }} {\n  device /dev/drbd0;\n  disk {{ disk }};\n  meta-disk internal;\n  \
                on a {\n    address {{ one }}:7788;\n  }\n  on b {\n    address ${OTHER}:7788;\n  }\n}\n";
    assert_eq!(rules("r0.res.j2", drbd), [""; 0]);
    assert_eq!(
        rules("r0.res.j2", &drbd.replace("internal;", "internal")),
        ["host-file-malformed"]
    );
    let sbd = "SBD_DEVICE=\"{{ disk }}\"\nSBD_WATCHDOG_TIMEOUT={{ timeout }}\nSBD_PACEMAKER=no\n";
    assert_eq!(rules("sbd.j2", sbd), ["sbd-setting-risky"]);
}

#[test]
fn sbd_variables_reach_the_sbd_rules() {
    let role = |disks: &str, more: &str| {
        let text = format!(
            "ha_cluster_cluster_name: c\nha_cluster_sbd_enabled: true\n\
             ha_cluster_resource_primitives:\n  - {{id: f, agent: \"stonith:fence_sbd\"}}\nha_cluster_node_options:\n  \
             - {{node_name: a, corosync_addresses: [a], sbd_devices: [{disks}]}}\n  \
             - {{node_name: b, corosync_addresses: [b], sbd_devices: [{disks}]}}\n{more}"
        );
        rules("vars.yml", &text)
    };
    assert!(role("", "").contains(&"sbd-differs-from-cib"));
    assert!(
        !role("/dev/mapper/sbd", "")
            .iter()
            .any(|it| it.starts_with("sbd") || *it == "line-unreadable")
    );
    for option in [
        "{name: two_node, value: 1}",
        "{name: auto_tie_breaker, value: 0}",
    ] {
        let quorum = format!("ha_cluster_quorum: {{options: [{option}]}}\n");
        assert!(role("", &quorum).contains(&"line-unreadable"));
    }
}

#[test]
fn output_of_crm_has_no_variables() {
    let text = "primitive f stonith:external/libvirt params hostlist=a hypervisor_uri=\"qemu+ssh://$HOST/system\"\n";
    let options = "property cib-bootstrap-options: dc-version=2.1.5-a3f44794f94\n";
    assert!(!rules("a.crm", text).contains(&"fence-address-invalid"));
    let found = rules("a.crm", &format!("{text}{options}"));
    assert!(found.contains(&"fence-address-invalid"), "{found:?}");
}

#[test]
fn script_for_pcs_0_9_may_have_surplus_words() {
    let order = "pcs constraint order start a then start b option kind=Optional\n";
    assert_eq!(rules("a.sh", order), ["line-unreadable"]);
    let old = format!("pcs resource create b systemd:b --clone\n{order}");
    assert_eq!(rules("a.sh", &old), ["command-not-checked"]);
}

#[test]
fn old_option_name_in_crm_output_is_reported() {
    let is_reported = |release: &str| {
        let text = format!(
            "property cib-bootstrap-options: dc-version={release} no_quorum_policy=freeze\n"
        );
        rules("a.crm", &text).contains(&"option-renamed")
    };
    assert!(is_reported("2.1.5-a3f44794f94"));
    assert!(!is_reported("1.0.12-066152e"));
}
