//! Runs the checklist's test commands on a live cluster, and compares their output with the expected one.

use cib_gen::internal::{Checklist, Item, Section, checklist};
use cib_gen::{ClusterContext, Encryption, Spec};
use cib_tests::cluster::Containers;
use cib_tests::run::RunOutput;
use cib_tests::text::Assertions as _;

use super::page;
use super::user::{apply_spec, boot_identity, wait_for, wait_for_all};

const NODES: [&str; 2] = ["web", "web-2"];

/// Runs the checklist command that starts with `start` on a node. Returns its result and the expected output.
#[track_caller]
fn run_checklist_command(
    cluster: &Containers,
    node: &str,
    sections: &[Section],
    start: &str,
) -> (RunOutput, String) {
    let proofs = sections.iter().flat_map(|section| &section.items);
    let mut proofs = proofs.filter_map(|item: &Item| item.proof.as_ref());
    let proof = proofs.find(|proof| proof.command.starts_with(start));
    let proof = proof.unwrap_or_else(|| unreachable!("no command begins with {start}"));
    let ran = cluster.on(node, "sh").args(["-c", &proof.command]).run();
    (ran.unwrap(), proof.prints.clone())
}

/// Builds the checklist for a specification.
fn list(text: &str) -> Checklist {
    let spec = Spec::from_toml(text, Encryption::Optional).unwrap();
    checklist(&spec, &ClusterContext::default()).unwrap()
}

#[test]
#[ignore = "live: needs a cluster"]
fn checklist_commands_print_expected_output() {
    let what = "the drill on a live cluster";
    let Some(cluster) = super::two_guests::cluster(what) else {
        return;
    };
    let spec = page::Section("One device for each guest").spec();
    apply_spec(&cluster, NODES[0], &spec);
    let list = list(&spec);
    check_harmless_tests(&cluster, &list);
    check_disruptive_tests(&cluster, &list);
}

fn check_harmless_tests(cluster: &Containers, list: &Checklist) {
    let (ran, _) = run_checklist_command(cluster, NODES[0], &list.drill, "crm_verify");
    assert_eq!((ran.code, &*ran.stdout, &*ran.stderr), (0, "", ""));
    let (ran, _) = run_checklist_command(cluster, NODES[0], &list.drill, "crm_mon");
    for (node, other) in NODES.iter().zip(NODES.iter().rev()) {
        let device = format!("fence-{node}");
        let line = ran
            .stdout
            .lines()
            .find(|line| line.contains(&format!("{device}\t")));
        let line = line.unwrap_or_default();
        assert!(
            line.contains("Started") && !line.ends_with(&format!("Started {node}")),
            "{ran:?}"
        );
        let (ran, prints) = run_checklist_command(
            cluster,
            other,
            &list.drill,
            &format!("stonith_admin --list {node}"),
        );
        assert!(
            ran.code == 0 && ran.stdout.contains(&device) && prints.contains(&device),
            "{ran:?}"
        );
    }
    ran.assert_stdout_lacks("Failed");
    for (at, node) in NODES.iter().enumerate() {
        let own = [list.nodes[at + 1].clone()];
        let (ran, _) = run_checklist_command(cluster, node, &own, "crm_node");
        assert_eq!((ran.code, ran.stdout.trim()), (0, *node), "{ran:?}");
        let (ran, _) = run_checklist_command(cluster, node, &own, "tr ");
        ran.assert_stdout_has(&format!("LIBVIRT_LXC_NAME={node}\n"));
    }
    let (ran, prints) =
        run_checklist_command(cluster, NODES[0], &list.nodes, "corosync-quorumtool");
    assert!(
        prints.contains("`2Node`") && ran.stdout.contains("2Node"),
        "{ran:?}"
    );
    assert!(
        ran.stdout
            .lines()
            .any(|line| line.starts_with("Quorate:") && line.ends_with("Yes")),
        "{ran:?}"
    );
}

fn check_disruptive_tests(cluster: &Containers, list: &Checklist) {
    let before = boot_identity(cluster, NODES[1]);
    let command = format!("stonith_admin --reboot {}", NODES[1]);
    let (ran, _) = run_checklist_command(cluster, NODES[0], &list.drill, &command);
    assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");
    assert_ne!(boot_identity(cluster, NODES[1]), before);
    wait_for_all(cluster, NODES[0], 2);
    let command = format!("stonith_admin --history {}", NODES[1]);
    let (ran, prints) = run_checklist_command(cluster, NODES[0], &list.drill, &command);
    assert_eq!(ran.code, 0, "{ran:?}");
    let told = format!("reboot of {} successful", NODES[1]);
    prints.assert_has(&told);
    ran.assert_stdout_has(&told);
    ran.assert_stdout_has(&format!("Online: [ {} ]", NODES.join(" ")));
    // The protected node is fenced last.
    let first = list.drill[2].items[0].proof.as_ref().unwrap();
    assert_eq!(
        first.command,
        format!("stonith_admin --reboot {}", NODES[1])
    );
    let before = boot_identity(cluster, NODES[1]);
    let (_, _) = run_checklist_command(cluster, NODES[1], &list.drill, "pkill");
    wait_for(cluster, "the node has another life", |cluster| {
        let now = boot_identity(cluster, NODES[1]);
        now.is_some() && now != before
    });
    wait_for_all(cluster, NODES[0], 2);
}
