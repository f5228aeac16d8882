//! cib-gen notices a step that was skipped while a guest is removed from a running cluster.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::{ClusterContext, Error, Message, ReviewOptions, Reviewed, Spec, generate_reviewed};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, URI, cib, corosync_conf, forced, merge_into, nodes, online, option, parsed_spec, spec,
    with_status,
};

const ALL: [&str; 4] = ["a", "b", "c", "d"];

/// Builds a cluster with generated fencing for `guests`, of which the first `running` are online.
fn cluster(options: &str, spec: &Spec, guests: &[&str], running: usize) -> String {
    let fenced = merge_into(spec, &cib([options, &nodes(guests), "", ""])).unwrap();
    let mut states = String::new();
    for (id, name) in guests.iter().enumerate().take(running) {
        states += &online(id, name, "");
    }
    with_status(&fenced.document, &states)
}

fn merge(spec: &Spec, base: &str, nodelist: &[&str]) -> Result<Reviewed, Error> {
    let base = SourceFile::new("base", base);
    let conf = SourceFile::new("corosync.conf", corosync_conf(nodelist));
    let context = ClusterContext {
        corosync: Some(&conf),
        ..ClusterContext::of(&base)
    };
    generate_reviewed(spec, &context, ReviewOptions::default())
}

#[test]
fn refuses_while_a_leaving_node_is_online() {
    for count in [3, 4] {
        let (before, after) = (&ALL[..count], &ALL[..count - 1]);
        let base = cluster(ON, &spec(before), before, count);
        for spec in [spec(after), spec(after).pruning()] {
            let error = merge(&spec, &base, after).unwrap_err();
            let node = before[count - 1];
            assert_eq!(error.ids(), ["gen/node-still-online"]);
            error
                .to_string()
                .assert_starts(&format!("`{node}` is still online"));
            let help = error.problem.help().unwrap();
            help.assert_starts(&format!("stop the cluster on `{node}`"));
        }
    }
}

#[test]
fn accepts_a_node_that_is_stopped_or_stays() {
    let (three, two) = (&ALL[..3], &ALL[..2]);
    let running = |count| cluster(ON, &spec(three), three, count);
    merge(&spec(two), &running(2), two).unwrap();
    // Only this copy of the file lacks the node, which cib-lint reports.
    merge(&spec(three), &running(3), two).unwrap();
    merge(&spec(two), &running(3), three).unwrap();
    merge(&spec(two), &running(3), &["a", "b", "c.example.com"]).unwrap();
}

fn with_layout(layout: &str, guests: &[&str]) -> Spec {
    parsed_spec(&format!(
        "layout = '{layout}'\n[[hypervisor]]\nuri = '{URI}'\nguests = {guests:?}"
    ))
}

/// Builds a cluster after `crm_node --remove c`.
fn without_c(options: &str, layout: &str, running: usize) -> String {
    let base = cluster(options, &with_layout(layout, &ALL[..3]), &ALL[..3], running);
    base.replace(r#"<node id="2" uname="c"/>"#, "")
}

fn release(version: &str) -> String {
    ON.to_owned() + &option("build", "dc-version", version)
}

fn restart_note(result: &Reviewed) -> Option<Message> {
    let mut notes = result.notes().into_iter();
    notes.find(|note| note.text.contains("restarted"))
}

#[test]
fn pruning_a_removed_node_asks_for_restarts() {
    for layout in ["guest", "hypervisor"] {
        let known = without_c(&release("2.1.5"), layout, 2);
        let unknown = without_c(ON, layout, 2).replace(r#" crm_feature_set="3.16.1""#, "");
        for base in [known, unknown] {
            let result = forced(&with_layout(layout, &ALL[..2]).pruning(), &base).unwrap();
            let note = restart_note(&result).unwrap();
            assert!(note.text.contains("`c` returns"), "{note}");
            note.help.unwrap().assert_has("each remaining node in turn");
        }
    }
}

#[test]
fn other_pruning_needs_no_restarts() {
    let pair = spec(&ALL[..2]);
    let pruning = pair.clone().pruning();
    let old = release("2.1.5");
    let newer = without_c(&release("3.0.0"), "guest", 2).replace("3.16.1", "3.20.0");
    for (spec, base) in [
        (&pruning, newer),
        (&pruning, without_c(&old, "guest", 0)),
        (&pruning, cluster(&old, &spec(&ALL[..3]), &ALL[..3], 2)),
        (&pair, without_c(&old, "guest", 2)),
    ] {
        assert_eq!(restart_note(&forced(spec, &base).unwrap()), None, "{base}");
    }

    // `c` has never joined.
    let result = merge(&pruning, &without_c(&old, "guest", 2), &ALL[..3]).unwrap();
    assert_eq!(restart_note(&result), None);
}
