//! Whole clusters whose fencing only seems to work, each beside a similar one that does work.

use cib_lint::{Config, CoreStatus, Linter, Review, Severity};
use cib_model::{SourceFile, facts};
use cib_tests::text::Assertions as _;

const PAIR: &str = "node 1: n1\nnode 2: n2\n";
const OPTIONS: &str =
    "property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n";

fn review_with(config: Config, name: &str, text: &str) -> Review {
    Linter::new(config).review(&[SourceFile::new(name, text)])
}

fn review(definitions: &str) -> Review {
    review_with(
        Config::default(),
        "cib.crm",
        &format!("{PAIR}{definitions}\n{OPTIONS}"),
    )
}

/// Returns the help of the first warning or error of a rule.
fn help<'r>(review: &'r Review, rule: &str) -> Option<&'r str> {
    let mut findings = review.report.findings();
    let finding = findings.find(|it| it.rule.id == rule && it.severity > Severity::Info)?;
    finding.help.as_deref()
}

fn fencing(review: &Review) -> CoreStatus {
    review.core_checks()[0].outcome.status
}

#[test]
fn bmc_of_the_only_hypervisor_is_no_first_level() {
    const DEVICES: &str = r#"primitive guests stonith:external/libvirt params hostlist="n1 n2" hypervisor_uri="qemu+ssh://root@kvm1/system" pcmk_delay_max=15s
primitive bmc stonith:fence_ipmilan params ip=192.0.2.200 username=admin password_script=/etc/bmc pcmk_host_list="n1 n2" pcmk_delay_max=15s"#;
    const THIRD_NODE: &str = r#"node 3: n3
primitive other stonith:external/libvirt params hostlist=n3 hypervisor_uri="qemu+ssh://root@kvm2/system""#;
    for (rest, is_reported) in [
        ("fencing_topology bmc guests", true),
        ("", true),
        ("fencing_topology guests bmc", false),
        (THIRD_NODE, false),
    ] {
        let review = review(&format!("{DEVICES}\n{rest}"));
        assert_eq!(
            help(&review, "fence-board-shared").is_some(),
            is_reported,
            "{rest}"
        );
        assert!(
            !is_reported || fencing(&review) == CoreStatus::Failed,
            "{rest}"
        );
    }
}

/// Returns the devices and levels for two guests that migrate, and a third node with these targets of the first device.
fn migrating(prefix: &str, targets: &str) -> String {
    let device = |host, targets| {
        format!(
            r#"primitive {prefix}{host} stonith:fence_virsh params ip={host} username=root identity_file=/root/key missing_as_off=1 pcmk_reboot_action=off pcmk_host_list="{targets}""#
        )
    };
    let level = format!("{prefix}kvm1,{prefix}kvm2");
    format!(
        "node 3: n3\n{}\n{}\nfencing_topology n1: {level} n2: {level}",
        device("kvm1", targets),
        device("kvm2", "n1 n2")
    )
}

#[test]
fn new_migrating_guest_needs_all_hypervisors() {
    for (prefix, advice) in [
        ("fence-migrating-", "run cib-gen again"),
        (
            "f-",
            "a target of `f-kvm1` and `f-kvm2`, and give it one fencing level",
        ),
    ] {
        let missing = review(&migrating(prefix, "n1 n2"));
        help(&missing, "node-without-fencing")
            .unwrap()
            .assert_has(advice);
        assert_eq!(help(&missing, "missing-counts-as-off"), None);

        let on_one_device = review(&migrating(prefix, "n1 n2 n3"));
        help(&on_one_device, "missing-counts-as-off")
            .unwrap()
            .assert_has(advice);
        assert_ne!(fencing(&on_one_device), CoreStatus::Passed);
    }
}

#[test]
fn level_of_several_hypervisors_keeps_its_off_action() {
    let device = |host| {
        format!(
            r#"primitive {host} stonith:external/libvirt params hostlist="n1 n2" hypervisor_uri="qemu+ssh://root@{host}/system" pcmk_reboot_action=off"#
        )
    };
    let alone = review(&device("kvm1"));
    help(&alone, "libvirt-off-unverified")
        .unwrap()
        .assert_has("remove `pcmk_reboot_action`");
    let together = review(&format!(
        "{}\n{}\nfencing_topology kvm1,kvm2",
        device("kvm1"),
        device("kvm2")
    ));
    help(&together, "libvirt-off-unverified")
        .unwrap()
        .assert_has("keep `pcmk_reboot_action`");
}

#[test]
fn platform_decides_whether_fence_sbd_needs_devices() {
    let text = format!(
        "{PAIR}primitive sbd stonith:fence_sbd params pcmk_delay_max=30s\n{}",
        OPTIONS.replace("2.1.5", "3.0.0 have-watchdog=true")
    );
    for (platform, is_missing, is_assumed) in [
        ("debian-13", true, false),
        ("rhel-9.4", true, false),
        ("sles-16", false, false),
        ("ubuntu-24.04", true, false),
        ("ubuntu-26.04", false, false),
        ("", false, true),
    ] {
        let config = Config::default().running_on(facts::platform(platform));
        let review = review_with(config, "cib.crm", &text);
        assert_eq!(
            help(&review, "parameter-missing").is_some(),
            is_missing,
            "{platform}"
        );
        assert_eq!(
            fencing(&review) == CoreStatus::Failed,
            is_missing,
            "{platform}"
        );
        let mut notes = review.not_checked.iter();
        assert_eq!(
            notes.any(|it| it.message.contains("SBD_DEVICE")),
            is_assumed,
            "{platform}"
        );
    }

    // The metadata of an installed agent that does not need the parameter.
    let mut config = Config::default().running_on(facts::platform("debian-13"));
    config.agents.extend(facts::agent("stonith:fence_sbd"));
    assert_eq!(
        help(&review_with(config, "cib.crm", &text), "parameter-missing"),
        None
    );
}

#[test]
fn property_that_crmsh_rejects_is_not_applied() {
    let script = |statement| {
        let text = format!(
            "#!/bin/sh\ncrm configure property stonith-enabled=false\ncrm configure {statement}\n"
        );
        review_with(Config::default(), "setup.sh", &text)
    };
    for statement in [
        "property set stonith-enabled=true",
        "property stonith-enabled true",
        "property stonith-enabled = true",
        "property stonith-enabled=",
        "property stonith-enabled=true \\\ncrm configure property concurrent-fencing=true",
        "rsc_defaults resource-stickiness 100",
        "op_defaults timeout",
    ] {
        let review = script(statement);
        assert!(help(&review, "line-unreadable").is_some(), "{statement}");
        assert!(help(&review, "fencing-disabled").is_some(), "{statement}");
    }
    for statement in [
        "property stonith-enabled=true",
        "property $OPTIONS",
        "property stonith-timeout=$SECONDS",
    ] {
        assert_eq!(
            help(&script(statement), "line-unreadable"),
            None,
            "{statement}"
        );
    }

    // `load` accepts an empty value, and crm prints an nvpair without a value as its name.
    for (statement, is_rejected) in [
        ("property set stonith-enabled=true", true),
        ("property site: note=\"\"", false),
        ("property site: note", false),
    ] {
        assert_eq!(
            help(&review(statement), "line-unreadable").is_some(),
            is_rejected,
            "{statement}"
        );
    }
}

#[test]
fn ssh_agent_depends_on_its_target() {
    let checks =
        review(r#"primitive st stonith:external/ssh params hostlist="n1 n2""#).core_checks();
    assert_eq!(checks[1].outcome.status, CoreStatus::NotChecked);
    checks[2]
        .outcome
        .reason
        .as_ref()
        .unwrap()
        .assert_has("connects only to the nodes");
}

#[test]
fn user_is_renamed_instead_of_removed() {
    let review = review(
        "primitive f stonith:fence_ipmilan params ip=192.0.2.1 user=admin pcmk_host_list=n1",
    );
    help(&review, "parameter-unknown")
        .unwrap()
        .assert_starts("rename `user` to `username`");
}

#[test]
fn suggested_colocation_score_outweighs_the_stickiness() {
    let helps = |score| -> Vec<_> {
        let review = review(&format!(
            "primitive sbd stonith:external/sbd\nprimitive a systemd:a\nprimitive b systemd:b
colocation apart {score}: b a\nrsc_defaults resource-stickiness=10000"
        ));
        let findings = review
            .report
            .findings()
            .filter(|it| it.rule.id == "colocation-outweighed");
        findings.filter_map(|it| it.help.clone()).collect()
    };
    helps(-5000)[0].assert_ends("stickiness of 10000, such as `-20000`");
    assert_eq!(helps(-20000), [""; 0]);
}
