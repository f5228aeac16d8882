//! Compares the replay of random operation histories with `crm_simulate`.

pub(crate) mod generate;

use std::collections::BTreeSet;

use cib_model::cluster::{FailureBan, OnFail};
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::differences::{Differences, Known};
use cib_tests::random::Random;
use cib_tests::release::{downgrade, pacemaker_release};
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip;
use cib_tests::tools::{Tool, crm_simulate};

use super::{Answer, ours, parse_answer};
use generate::{NODES, NOW, random_cib};

/// The cases that differ, each named `SEED-NUMBER`.
const DIFFERENT: &[Known] = &[
    Known {
        reason: "without fencing, a hard failure of a stop blocks the resource even if a later start succeeded",
        release: "",
        cases: &["1-9", "1-75", "1-372"],
    },
    Known {
        reason: "a failure that is ignored on one node also disables the migration threshold on the others",
        release: "",
        cases: &["1-487"],
    },
];

/// The consequences of the failures of the resource `r`.
#[derive(Debug, PartialEq, Eq)]
struct Failures {
    is_failed: bool,
    is_blocked: bool,
    /// The nodes on which it may not start. `None` if more than its failures decides, as in a clone.
    banned: Option<BTreeSet<String>>,
}

fn our_failures(cib: &str, compares_bans: bool) -> Failures {
    let source = SourceFile::new("cib.xml", cib);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(pacemaker_release()));
    let now = DateTime::from_epoch_seconds(NOW);
    let active = cluster.active_instances(now);
    let is_blocked = active.iter().any(|it| it.is_blocked);
    let histories = cluster.histories();
    let mut in_lint = histories
        .iter()
        .filter_map(|it| it.blocking_failure(Some(now)));
    assert_eq!(in_lint.next().is_some(), is_blocked, "{cib}");
    let failures = cluster.recorded_failures(now);
    let counts = cluster.fail_counts();
    let banned = NODES.into_iter().filter(|node| {
        let mut own = counts.iter().filter(|it| it.node.name == *node);
        own.any(|it| cluster.reached_threshold(it, Some(now)).is_some())
            || failures.iter().any(|it| {
                let is_standby = it.reaction == Some(OnFail::Standby) && !it.is_expired;
                it.ban == FailureBan::Everywhere
                    || (it.node == *node && (it.ban == FailureBan::Node || is_standby))
            })
    });
    Failures {
        is_failed: active.iter().any(|it| it.failure.is_some()),
        is_blocked,
        banned: compares_bans.then(|| banned.map(str::to_owned).collect()),
    }
}

fn theirs(cib: &str) -> (Answer, Failures) {
    let output = crm_simulate(cib, &["--output-as=xml", "--show-scores"]).unwrap();
    let document = roxmltree::Document::parse(&output.stdout).unwrap();
    let answer = parse_answer(&document).unwrap();
    let tagged = |tag| {
        document
            .descendants()
            .filter(move |it| it.has_tag_name(tag))
    };
    let status = tagged("cluster_status").next().unwrap();
    let any = |flag| {
        let mut active = status
            .descendants()
            .filter(|it| it.attribute("active") == Some("true"));
        active.any(|it| it.attribute(flag) == Some("true"))
    };
    let banned = tagged("node_weight")
        .filter(|it| it.attribute("id") == Some("r") && it.attribute("score") == Some("-INFINITY"))
        .map(|it| it.attribute("node").unwrap().to_owned());
    let in_standby = tagged("node").filter(|it| it.attribute("standby_onfail") == Some("true"));
    let banned = banned.chain(in_standby.map(|it| it.attribute("name").unwrap().to_owned()));
    let compares_bans = answer.fenced.is_empty()
        && !any("blocked")
        && !cib.contains("<clone")
        && !cib.contains("is-managed");
    let failures = Failures {
        is_failed: any("failed"),
        is_blocked: any("blocked"),
        banned: compares_bans.then(|| banned.collect()),
    };
    (answer, failures)
}

/// Clears the role of the instances with a pending action, for which `crm_simulate` prints that action instead.
fn forget_pending_roles(answer: &mut Answer, cib: &str) {
    let mut states = cib.split("<node_state").skip(1);
    let is_pending = NODES.map(|_| states.next().unwrap().contains(r#"op-status="-1""#));
    let active = std::mem::take(&mut answer.active).into_iter();
    answer.active = active
        .map(|(id, node, is_promoted)| {
            let at = NODES.iter().position(|it| *it == node).unwrap();
            (id, node, is_promoted && !is_pending[at])
        })
        .collect();
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn random_histories_agree_with_crm_simulate() {
    const WHAT: &str = "random operation histories";
    if !skip::require(WHAT, &[Tool::CrmSimulate]) {
        return;
    }
    if pacemaker_release() < cib_model::Version::new(2, 1, 0) {
        return skip::announce(WHAT, "the XML output of crm_simulate 2.1");
    }
    let mut random = Random::new(seed());
    let mut differences = Differences::default();
    for number in 0..sample_or_full(40, 500) {
        let cib = downgrade(&random_cib(&mut random));
        let mut theirs = theirs(&cib);
        let (mut answer, _) = ours(cib.as_bytes()).unwrap();
        forget_pending_roles(&mut answer, &cib);
        forget_pending_roles(&mut theirs.0, &cib);
        let ours = (answer, our_failures(&cib, theirs.1.banned.is_some()));
        let difference = format!("\n  ours: {ours:?}\n  Pacemaker: {theirs:?}\n{cib}");
        differences.add(
            &format!("{}-{number}", seed()),
            (ours != theirs).then_some(difference),
        );
    }
    differences.assert_known(DIFFERENT);
}
