//! Follows the recipes of `docs/cib-gen/guests.md` on a live cluster, and then the way out of a failed fencing.

mod lab;
mod race;
mod steps;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use self::lab::{FIRST, Lab, NEW, SECOND};
use self::steps::{Action, Page, Place, Step};
use super::user::{shell, wait_for};

/// Takes steps of a recipe, and returns what they print. After each step, no node may have been reset, and the service
/// may have been restarted only if the step says so.
fn follow(lab: &Lab, steps: &[Step]) -> String {
    let lives = lab.lives();
    let mut printed = String::new();
    for step in steps {
        let service = lab.service_starts();
        for action in &step.actions {
            match action {
                Action::Edit { file, old, new } => lab.edit(file, old, new),
                Action::Run(Place::Node(node), command) => printed += &lab.run(node, command),
                Action::Run(Place::EachNode, command) => {
                    for node in &lab.members {
                        printed += &lab.run(node, command);
                    }
                }
            }
        }

        lab.wait_until_idle();
        assert_eq!(lab.lives(), lives, "a node was reset: {step:?}");
        let is_interrupted = lab.service_starts() != service;
        assert_eq!(is_interrupted, step.interrupts_services, "{step:?}");
    }
    printed
}

/// The number of steps with actions after which "Add a guest" says that the user can commit.
const COMMIT: usize = 3;

/// Saves the files of the cluster in a folder, as for a commit.
fn export(lab: &Lab, name: &str) {
    let folder = format!("/root/exports/{name}");
    let save = format!(
        "mkdir -p {folder} && cibadmin --query >{folder}/cib.xml && cp /etc/corosync/corosync.conf {folder}"
    );
    lab.run(FIRST, &save);
}

/// Exports the cluster, and asserts that this passes a review against each earlier export with a caution.
fn review(lab: &Lab, earlier: &[&str], name: &str) {
    export(lab, name);
    for old in earlier {
        let lint =
            format!("cib-lint --format text --baseline /root/exports/{old} /root/exports/{name}");
        let ran = lab.try_run(FIRST, &lint);
        let headline = ran.stdout.lines().last().unwrap_or_default();
        assert!(
            ran.code == 0 && headline.contains("caution"),
            "{old} to {name}: {ran:?}"
        );
    }
}

#[test]
#[ignore = "live: needs a cluster"]
fn recipes_reset_no_node_and_end_with_working_fencing() {
    let Some(mut lab) = Lab::start() else { return };
    let page = Page::read(&lab.site);
    lab.set_up(page.first_specification());

    export(&lab, "two");
    lab.members.push(NEW);
    let steps = page.steps("Add a guest");
    follow(&lab, &steps[..COMMIT]);
    review(&lab, &["two"], "prepared");
    let printed = follow(&lab, &steps[COMMIT..]);
    review(&lab, &["two", "prepared"], "three");
    printed.assert_has("3 of 3 nodes can be fenced");

    lab.move_service(NEW);
    lab.members.pop();
    follow(&lab, &page.steps("Remove a guest"));
    review(&lab, &["three"], "two-again");
    let configuration = lab.run(FIRST, "cibadmin --query --scope configuration");
    configuration.assert_lacks(NEW);

    let printed = follow(&lab, &page.steps("Change the agent"));
    for action in &page.steps("Change the agent")[4].actions {
        assert!(
            matches!(action, Action::Run(_, command) if printed.contains(command)),
            "{action:?}: {printed}"
        );
    }
    let configuration = lab.run(FIRST, "cibadmin --query --scope configuration");
    configuration.assert_lacks("external/");

    follow(&lab, &page.steps("Rotate the key"));
    lab.site
        .on_hypervisor(r#"[ "$(wc -l <home/.ssh/authorized_keys)" = 3 ]"#);
    lab.run(FIRST, "cib-gen --live --check cluster.toml");

    recover_from_failed_fencing(&lab);
}

#[test]
#[ignore = "live: needs a cluster"]
fn restart_of_pacemaker_fences_a_new_guest() {
    let Some(mut lab) = Lab::start() else { return };
    let page = Page::read(&lab.site);
    lab.set_up(page.first_specification());
    lab.members.push(NEW);
    let printed = follow(&lab, &page.steps("Add a guest")[..3]);
    for warning in ["`node3` has not joined yet", "corosync-not-reloaded"] {
        printed.assert_has(warning);
    }

    let before = lab.lives()[2];
    lab.run(FIRST, "corosync-cfgtool -R");
    lab.wait_until_idle();
    assert_eq!(lab.lives()[2], before);
    lab.run(
        SECOND,
        "systemctl stop pacemaker && systemctl start pacemaker",
    );
    wait_for(&lab.site.cluster, "the new guest is reset", |_| {
        lab.lives()[2] != before
    });
}

/// Crashes the node of the service while libvirt is down, and then does what cib-lint says.
fn recover_from_failed_fencing(lab: &Lab) {
    let cluster = &lab.site.cluster;
    let report = |arguments: &str| lab.try_run(FIRST, &format!("cib-lint {arguments}")).stdout;
    let help = || {
        let lint: Value = serde_json::from_str(&report("--live --format json")).ok()?;
        let mut findings = lint["findings"].as_array()?.iter();
        let unclean = findings.find(|finding| finding["rule"] == "node-unclean")?;
        let help = unclean["help"].as_str()?;
        help.contains("--probe").then(|| help.to_owned())
    };
    lab.move_service(SECOND);
    // Pacemaker gives up at once, instead of after ten attempts.
    lab.run(
        FIRST,
        "crm_attribute --name stonith-max-attempts --update 1",
    );
    let [first, second, _] = lab.lives();

    lab.site.on_hypervisor("stop_libvirtd");
    shell(cluster, SECOND, "pkill -KILL --exact corosync", "");
    wait_for(cluster, "the fencing has failed", |_| help().is_some());
    let help = help().unwrap();
    let is_command = |part: &&str| part.contains(" --");
    let commands: Vec<_> = help.split('`').filter(is_command).collect();
    let [probe, retry, confirm] = commands[..] else {
        panic!("{help}");
    };
    assert_eq!(confirm, "stonith_admin --confirm node2");
    let failed = lab.try_run(FIRST, probe).stdout;
    failed.assert_has("libvirt is not running");

    lab.site.on_hypervisor("start_libvirtd");
    let passed = lab.try_run(FIRST, probe);
    assert_eq!(passed.code, 1, "{passed:?}");
    passed.assert_stdout_has("The probe passed for 2 of 2 nodes");
    passed.assert_stdout_has(retry);
    lab.run(FIRST, retry);
    wait_for(cluster, "the service has failed over", |_| {
        !lab.service_starts()[0].is_empty()
    });
    lab.wait_until_idle();
    let lives = lab.lives();
    assert!(lives[0] == first && lives[1] != second, "{lives:?}");
    lab.run(FIRST, probe);
}
