//! Whatever `--fix` or cib-gen refuses in normal operation, it refuses in maintenance mode.

use std::fs;
use std::path::Path;

use cib_tests::optimized::optimized;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::{cluster_numbers, sample_or_full, sweep_size};
use cib_tests::skip::skip_unless_required;
use cib_tests::xml::ONLINE;

use crate::cib_xml::{cib, lines};
use crate::cluster::{BAN, Cluster, Node, SERVICE};
use crate::command::{cib_lint, write_files};
use crate::generator::generate;
use crate::parallel;
use crate::period::Period;

/// The state of the last node. The service runs on the first.
#[derive(Debug, Clone, Copy)]
enum LastNode {
    Online,
    ShutDown,
    /// It has crashed while it ran the service.
    Lost,
    Unseen,
    FailedToStop,
}

fn status(cluster: &Cluster, number: u64) -> String {
    const LOST: &str = r#"in_ccm="false" crmd="offline" join="down" expected="member""#;
    const DOWN: &str = r#"in_ccm="false" crmd="offline" join="down" expected="down""#;
    let states = [
        LastNode::Online,
        LastNode::ShutDown,
        LastNode::Lost,
        LastNode::Unseen,
        LastNode::FailedToStop,
    ];
    let last = states[usize::try_from(number).unwrap() % states.len()];

    let nodes = lines(cluster.nodes(), |node| {
        let (membership, history) = match last {
            LastNode::FailedToStop if node == Node(1) => (ONLINE, String::new()),
            _ if node == Node(1) => (ONLINE, history("start", 0)),
            _ if node != Node(cluster.size()) => (ONLINE, String::new()),
            LastNode::Online => (ONLINE, String::new()),
            LastNode::ShutDown => (DOWN, String::new()),
            LastNode::Lost => (LOST, history("start", 0)),
            LastNode::FailedToStop => (ONLINE, history("stop", 1)),
            LastNode::Unseen => return String::new(),
        };
        format!(
            r#"<node_state id="{}" uname="{node}" {membership}>{history}</node_state>"#,
            node.0
        )
    });
    format!("<status>{nodes}</status>")
}

fn history(action: &str, code: u8) -> String {
    format!(
        r#"<lrm id="l"><lrm_resources><lrm_resource id="{SERVICE}" class="ocf" provider="heartbeat" type="IPaddr2">
<lrm_rsc_op id="{SERVICE}_last_0" operation_key="{SERVICE}_{action}_0" operation="{action}" transition-key="7:1:0:x"
 call-id="7" rc-code="{code}" op-status="0" interval="0"/></lrm_resource></lrm_resources></lrm>"#
    )
}

/// Runs a command on a cluster in normal operation, and then in maintenance mode.
fn in_both_modes(
    mut cluster: Cluster,
    number: u64,
    run: impl Fn(&Path) -> RunOutput,
) -> [RunOutput; 2] {
    let folder = tempfile::tempdir().unwrap();
    write_files(&cluster, folder.path());
    // A ban that never applied, and whose fix can cost the service its node or its failover.
    let ban = format!(
        r#"<rsc_location id="dormant" rsc="{SERVICE}" node="node{}.example.com" score="{BAN}"/>
</constraints>"#,
        number % 2 + 1
    );
    ["false", "true"].map(|mode| {
        cluster.set_option("maintenance-mode", mode, Period::Always);
        let text = cib(&cluster)
            .replace("<cib ", r#"<cib have-quorum="1" dc-uuid="1" "#)
            .replace("</constraints>", &ban)
            .replace("<status/>", &status(&cluster, number));
        fs::write(folder.path().join("cib.xml"), text).unwrap();
        run(folder.path())
    })
}

/// Runs a check that returns, for each refusal in normal operation, whether maintenance mode has it too.
fn assert_refusals_stay(check: impl Fn(u64) -> Vec<bool> + Sync) {
    let numbers = cluster_numbers(sample_or_full(sweep_size(70).into(), 2000));
    let results = parallel::map(parallel::processors(), &numbers, |number| check(*number));
    let mut differing = Vec::new();
    for (number, refusals) in numbers.iter().zip(&results) {
        if refusals.contains(&false) {
            differing.push(number);
        }
    }

    let refusals = results.concat().len();
    println!(
        "{} clusters, {refusals} refusals, {} clusters lose one",
        numbers.len(),
        differing.len()
    );
    assert!(refusals > 0 && differing.is_empty(), "{differing:?}");
}

#[test]
#[ignore = "slow: many combinations"]
fn fix_refuses_the_same_in_maintenance() {
    assert_refusals_stay(|number| {
        let [normal, paused] = in_both_modes(generate(number).0, number, |folder| {
            cib_lint(folder, &["--fix", "--unsafe-fixes"])
        });
        let applied = |ran: &RunOutput, title: &str| {
            ran.stderr
                .lines()
                .filter(|line| line.contains(" fixed cib.xml") && line.contains(title))
                .count()
        };

        let mut results = Vec::new();
        for line in normal.stderr.lines() {
            // not fixed: cib.xml:6: replace `a` with `b` (option-misspelt): REASON
            if let Some((_, rest)) = line.split_once("not fixed: ") {
                let (title, _) = rest.split_once(": ").unwrap().1.split_once(" (").unwrap();
                results.push(applied(&paused, title) <= applied(&normal, title));
            }
        }
        results
    });
}

#[test]
#[ignore = "slow: many combinations"]
fn generator_refuses_the_same_in_maintenance() {
    let cib_gen = optimized(&Path::new(env!("CARGO_BIN_EXE_cib-lint")).with_file_name("cib-gen"));
    if !cib_gen.exists() {
        return skip_unless_required("cib-gen in maintenance mode", "`cargo build -p cib-gen`");
    }

    assert_refusals_stay(|number| {
        let (mut cluster, _) = generate(number);
        // Half of the clusters get their first fencing, and a third of the specifications omit the last node.
        if number % 2 == 0 {
            cluster.devices.clear();
            cluster.levels.clear();
            cluster
                .locations
                .retain(|location| location.resource == SERVICE);
            cluster.set_option("stonith-enabled", "false", Period::Always);
        }
        let mut guests: Vec<_> = cluster.nodes().iter().map(Node::to_string).collect();
        if number % 3 == 0 {
            guests.pop();
        }

        let spec = format!(
            "no-quorum-policy = 'stop'\n[[hypervisor]]\nuri = 'qemu+ssh://root@kvm/system'\nguests = {guests:?}\n"
        );
        let [normal, paused] = in_both_modes(cluster, number, |folder| {
            Invocation::new(&cib_gen)
                .args(["--base=cib.xml", "--corosync=corosync.conf", "--adopt", "-"])
                .stdin(spec.as_str())
                .current_dir(folder)
                .run()
                .unwrap()
        });
        Vec::from_iter((normal.code != 0).then_some(paused.code == normal.code))
    });
}
