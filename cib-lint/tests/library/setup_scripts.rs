//! What a script that sets up a cluster leaves out, and what pcs and crmsh add to it or reject.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::slice;

use cib_lint::fencing::FencingCheck;
use cib_lint::{Cause, Config, CoreStatus, Gate, Linter, Outcome, Project, Review, SourceFile};
use cib_model::diff::{DiffOptions, apply_script};
use cib_model::{facts, parse};
use cib_tests::text::Assertions as _;

use crate::whole_cluster::{guide, problems, script};

const SETUP: &str = "pcs cluster setup shop ash birch cedar\n";
const VIP: &str = "pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.10\n";
const POWER: &str = "pcs stonith create power fence_virsh ip=192.0.2.1 username=root identity_file=/root/.ssh/fence \
    'pcmk_host_map=ash:vm1;birch:vm2;cedar:vm3'\n";
const WATCHDOG: &str = "pcs property set stonith-watchdog-timeout=10\n";
const DISK: &str = "pcs stonith create disk fence_sbd devices=/dev/disk/by-id/wwn-0x5000\n";

fn on(platform: &str) -> Config {
    Config::default().running_on(facts::platform(platform))
}

fn review(source: &SourceFile) -> Review {
    Linter::new(Config::default()).review(slice::from_ref(source))
}

fn lacks_sbd(source: &SourceFile) -> bool {
    let fencing = review(source).core_checks().remove(0).outcome;
    fencing.status == CoreStatus::NotChecked && format!("{fencing:?}").contains("SbdNotEnabled")
}

/// Returns the marked text and the help of each finding of a rule.
fn findings(source: &SourceFile, config: Config, rule: &str) -> Vec<(String, String)> {
    let report = Linter::new(config).review(slice::from_ref(source)).report;
    let all = report.findings().filter(|it| it.rule.id == rule);
    all.map(|it| {
        (
            source.slice(it.primary.span).to_owned(),
            it.help.clone().unwrap(),
        )
    })
    .collect()
}

#[test]
fn sbd_that_no_command_enables_is_not_checked() {
    for commands in [
        [WATCHDOG, ""],
        [DISK, ""],
        [WATCHDOG, POWER],
        [WATCHDOG, "dnf install sbd\nsystemctl enable pcsd\n"],
        [WATCHDOG, "# systemctl enable sbd\n"],
        [WATCHDOG, "echo 'now run systemctl enable sbd'\n"],
    ] {
        let source = script(&[SETUP, &commands.concat(), VIP]);
        assert!(lacks_sbd(&source), "{commands:?}");
        assert_eq!(review(&source).outcome(Gate::default()), Outcome::Unknown);
        let fencing = FencingCheck::new(&[source], &Config::default()).unwrap();
        assert_eq!(fencing.outcome, Outcome::Unknown, "{commands:?}");
    }
}

#[test]
fn sbd_that_is_enabled_or_not_needed_passes() {
    for commands in [
        ["systemctl enable sbd\n", WATCHDOG],
        ["ssh ash 'systemctl enable --now sbd.service'\n", DISK],
        [
            "for unit in sbd pacemaker; do\n  systemctl enable $unit\ndone\n",
            DISK,
        ],
        [POWER, DISK],
    ] {
        let checks = review(&script(&[SETUP, &commands.concat(), VIP])).core_checks();
        assert_eq!(checks[0].outcome.status, CoreStatus::Passed, "{commands:?}");
    }

    let with_pcs = script(&[SETUP, "pcs stonith sbd enable\n", WATCHDOG, VIP]);
    assert!(!lacks_sbd(&with_pcs) && problems(&with_pcs).is_empty());
    let steps = [SETUP, "systemctl enable sbd\n", WATCHDOG, VIP];
    assert!(!lacks_sbd(&guide(&[("# Steps", &steps)])));
}

#[test]
fn playbook_can_enable_sbd_with_a_module() {
    let playbook = |task: &str| {
        let commands = [SETUP, WATCHDOG, VIP].map(|it| format!("    - command: {it}"));
        let text = format!("- hosts: all\n  tasks:\n{task}{}", commands.concat());
        SourceFile::new("site.yml", text)
    };
    assert!(lacks_sbd(&playbook("    - package:\n        name: sbd\n")));
    for task in [
        "    - service:\n        name: sbd\n        enabled: true\n",
        "    - systemd: name=sbd enabled=yes\n",
    ] {
        assert!(!lacks_sbd(&playbook(task)), "{task}");
    }
}

#[test]
fn script_that_adds_to_a_cluster_assumes_sbd() {
    for command in [WATCHDOG, DISK] {
        let source = script(&[command, VIP]);
        assert!(!lacks_sbd(&source) && problems(&source).is_empty());
    }
}

#[test]
fn unknown_subcommands_and_renames_are_recorded() {
    for command in [
        "pcs cluster strat --all",
        "pcs cluster node ad elm",
        "pcs cluster config updat totem token=5000",
        "pcs cluster $ACTION --all",
        "pcs quorum devce add model net host=q algorithm=ffsplit",
        "pcs quorum device ad model net host=q algorithm=ffsplit",
        "pcs stonith sbd enabel",
        "pcs stonith sbd device stup device=/dev/sdb",
        "pcs stonith history clear",
        "pcs cluster node rename-corosync cedar elm",
        "pcs cluster node rename-cib cedar elm",
        "pcs cluster node remove-remote far",
    ] {
        let review = review(&script(&[SETUP, POWER, VIP, command]));
        let entries = review
            .not_checked
            .iter()
            .filter(|it| it.cause == Cause::Command);
        let lines: Vec<_> = entries.map(|it| it.position.unwrap().line).collect();
        assert_eq!(lines, [5], "{command}");
        assert_ne!(review.outcome(Gate::default()), Outcome::Passed);
    }
}

#[test]
fn commands_that_show_or_start_something_pass() {
    for command in [
        "pcs cluster start --all --wait=60",
        "pcs cluster enable ash",
        "pcs cluster status",
        "pcs cluster config show",
        "pcs cluster sync",
        "pcs cluster reload corosync",
        "pcs cluster node help",
        "pcs quorum",
        "pcs quorum status >/dev/null",
        "pcs quorum device status --full",
        "pcs stonith sbd status",
        "pcs stonith sbd watchdog list",
        "pcs stonith history show ash",
    ] {
        let review = review(&script(&[SETUP, POWER, VIP, command]));
        assert_eq!(
            review.outcome(Gate::default()),
            Outcome::Passed,
            "{command}"
        );
    }
}

#[test]
fn new_name_of_a_node_is_not_unknown() {
    let rename =
        "pcs cluster node rename-corosync cedar elm\npcs cluster node rename-cib cedar elm\n";
    let ban = "pcs constraint location vip avoids elm\n";
    assert!(problems(&script(&[SETUP, POWER, VIP, rename, ban])).is_empty());
    assert!(!problems(&script(&[SETUP, POWER, VIP, ban])).is_empty());
}

#[test]
fn pcs_adds_unfencing_to_disk_reservations() {
    let never_unfences = |command| {
        problems(&script(&[SETUP, command, VIP])).contains(&"fence-device-never-unfences")
    };
    let parameters = "devices=/dev/disk/by-id/wwn-0x5000 'pcmk_host_list=ash birch cedar'";
    let commands = [
        format!("pcs stonith create disks fence_scsi {parameters}\n"),
        format!("pcs stonith create disks fence_scsi {parameters} meta provides=nothing\n"),
        format!(
            "pcs stonith create disks fence_scsi {parameters}\npcs stonith meta disks provides=\n"
        ),
    ];
    let found = commands.each_ref().map(|it| never_unfences(it.as_str()));
    assert_eq!(found, [false, false, true]);

    let has_unfencing = |command: &str| {
        Project::load(&[script(&[command])], &Config::default(), |project| {
            project.cluster.parsed().source.text().contains("unfencing")
        })
    };
    assert!(has_unfencing("pcs stonith create d fence_mpath").unwrap());
    assert!(!has_unfencing("pcs stonith create d fence_brocade").unwrap());
    assert!(!has_unfencing("crm configure primitive d stonith:fence_scsi").unwrap());
}

/// Returns whether a CIB enables `promotable` and `interleave`.
fn clone_options(cib: &str) -> [bool; 2] {
    ["promotable", "interleave"].map(|name| cib.contains(&format!(r#"name="{name}" value="true""#)))
}

#[test]
fn new_crmsh_completes_a_typed_clone() {
    const DB: &str = "primitive db ocf:heartbeat:pgsql\n";
    let options = |config: &Config, text: String| {
        Project::load(&[SourceFile::new("db", text)], config, |project| {
            clone_options(project.cluster.parsed().source.text())
        })
        .unwrap()
    };
    let input = |call: &str, lines: &str| format!("#!/bin/sh\n{call} <<END\n{lines}END\n");
    let typed = |lines: &str| input("crm configure", lines);
    let (new, clone) = (on("debian-13"), format!("{DB}clone c db\n"));

    let calls = format!("#!/bin/sh\ncrm configure {DB}crm configure clone c db\n");
    assert_eq!(options(&new, calls), [true, true]);
    assert_eq!(options(&new, typed(&clone)), [true, true]);
    assert_eq!(
        options(&new, typed(&clone.replace("pgsql", "apache"))),
        [false, true]
    );
    let refused = format!("{DB}clone c db meta promotable=false\n");
    assert_eq!(options(&new, typed(&refused)), [false, true]);

    for (config, text) in [
        (on("debian-12"), typed(&clone)),
        (Config::default(), typed(&clone)),
        (
            on("debian-13"),
            typed(&format!("{DB}group g db\nclone c g\n")),
        ),
        (
            on("debian-13"),
            input("crm configure load update -", &clone),
        ),
        (on("debian-13"), clone.clone()),
    ] {
        assert_eq!(options(&config, text.clone()), [false, false], "{text}");
    }
}

#[test]
fn diff_completes_a_clone_as_the_release_does() {
    for (release, expected) in [("3.0.0", true), ("2.1.5", false)] {
        let xml = format!(
            r#"<configuration><crm_config><cluster_property_set id="o"><nvpair id="v" name="dc-version" value="{release}"/>
            </cluster_property_set></crm_config><nodes/><resources>
            <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/></resources><constraints/></configuration>"#
        );
        let old = SourceFile::new("cib.xml", xml);
        let change = script(&["crm configure clone c db\n"]);
        let new = apply_script(&change, &parse(&old).unwrap(), &DiffOptions::default()).unwrap();
        assert_eq!(
            clone_options(new.source().text()),
            [expected; 2],
            "{release}"
        );
    }
}

#[test]
fn recent_pcs_rejects_read_only_options() {
    let rejected = |config, command| {
        let found = findings(&script(&[command]), config, "command-unsupported");
        found.into_iter().map(|(word, _)| word).collect::<String>()
    };
    let command = "pcs property set stonith-enabled=true have-watchdog=true --force";
    assert_eq!(rejected(on("debian-12"), command), "have-watchdog");
    assert_eq!(
        rejected(on("el-10"), "pcs property unset cluster-name"),
        "cluster-name"
    );
    assert_eq!(rejected(on("ubuntu-22.04"), command), "");
    assert_eq!(rejected(Config::default(), command), "");
    assert_eq!(
        rejected(on("debian-12"), "pcs property config have-watchdog"),
        ""
    );
}

#[test]
fn older_pcs_rejects_the_newest_forms_of_fencing() {
    let ban = "pcs constraint location add ban power ash score=-INFINITY";
    let level = "pcs stonith level add 1 ash power id=first";
    let is_rejected = |platform, command| {
        !findings(&script(&[command]), on(platform), "command-unsupported").is_empty()
    };
    let platforms = ["debian-12", "el-9", "el-10"];
    assert_eq!(
        platforms.map(|it| is_rejected(it, ban)),
        [true, true, false]
    );
    assert_eq!(
        platforms.map(|it| is_rejected(it, level)),
        [true, false, false]
    );
}

#[test]
fn marks_the_bare_word_after_an_order() {
    let unreadable = |order: &str| {
        let source = script(&["pcs constraint order ", order]);
        findings(&source, Config::default(), "line-unreadable")
    };
    for (order, word, option) in [
        (
            "start data then start app INFINITY",
            "INFINITY",
            "kind=Mandatory",
        ),
        ("data then app Mandatory", "Mandatory", "kind=Mandatory"),
        ("data then app optional id=o", "optional", "kind=Optional"),
    ] {
        let found = unreadable(order);
        assert!(
            found[0].0 == word && found[0].1.contains(option),
            "{found:?}"
        );
    }
    for order in [
        "data then start app kind=Optional",
        "data then app symmetrical",
        "data then strat app",
    ] {
        assert_eq!(unreadable(order), [], "{order}");
    }
}

#[test]
fn suggests_the_policy_for_another_form_of_its_verb() {
    let help = |value: &str| {
        let source = script(&["pcs property set no-quorum-policy=", value]);
        findings(&source, Config::default(), "no-quorum-policy-invalid")
            .remove(0)
            .1
    };
    help("frozen").assert_starts("did you mean `no-quorum-policy=freeze`?");
    help("stopped").assert_starts("did you mean `no-quorum-policy=stop`?");
    assert_eq!(help("ignoring"), "remove `no-quorum-policy`");
    assert_eq!(help("free-for-all"), "remove `no-quorum-policy`");
}
