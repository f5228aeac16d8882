//! Damages running clusters, and compares the all-clears of monitoring and `diff` with what `crm_simulate` loses.

#![expect(clippy::unwrap_used, reason = "test helpers")]
#![expect(clippy::print_stdout, reason = "the counts are for the manual")]

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;

use cib_lint::compare::DiffReport;
use cib_lint::status::{StatusOptions, StatusReport, Verdict};
use cib_lint::{Config, Linter};
use cib_model::drill::InstanceRole;
use cib_model::input::Translation;
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::prepared::release;
use super::simulation::{status_with_members_online, with_attribute, without_attribute};
use super::transition;
use crate::random::Random;

const NODES: [&str; 3] = ["n1", "n2", "n3"];

/// A cluster at rest.
struct State {
    cib: String,
    nodes: &'static [&'static str],
    /// Each primitive that runs, and again if it is promoted: at present, and after the failure of each node.
    services: BTreeSet<(Option<&'static str>, String, bool)>,
}

impl State {
    fn healthy(services: &str, nodes: &'static [&'static str]) -> Self {
        let mut text = format!(
            "{services}\nprimitive sbd stonith:external/sbd params pcmk_delay_max=15 op monitor interval=600s\n\
             property node-health-strategy=migrate-on-red dc-version={}\nrsc_defaults resource-stickiness=1000 migration-threshold=3\n",
            release()
        );
        for (id, node) in (1..).zip(nodes) {
            writeln!(text, "node {id}: {node}").unwrap();
        }
        let translation = Translation::of(&SourceFile::new("crm.txt", text)).unwrap();
        let (_, rest) = translation
            .source()
            .text()
            .split_once("<configuration>")
            .unwrap();
        let (sections, _) = rest.split_once("</configuration>").unwrap();
        let configuration = format!("<configuration>{sections}</configuration>");
        let status = status_with_members_online(&configuration).unwrap();
        let mut cib = format!(
            r#"<cib validate-with="none" epoch="1" admin_epoch="0" num_updates="0" have-quorum="1" dc-uuid="1">{configuration}{status}</cib>"#
        );
        for (node, score) in nodes.iter().zip(["150", "100", "50"]) {
            cib = with_attribute(&cib, node, "master-db", score).unwrap();
            cib = with_attribute(&cib, node, "pingd", "1000").unwrap();
        }
        Self::new(&cib, nodes)
    }

    fn new(cib: &str, nodes: &'static [&'static str]) -> Self {
        let mut state = Self {
            cib: String::new(),
            nodes,
            services: BTreeSet::new(),
        };
        let cib = state.settle(cib, None);
        for node in nodes {
            state.settle(&cib, Some(node));
        }
        Self { cib, ..state }
    }

    /// Runs transitions until the cluster is idle, records its services, and returns its CIB.
    fn settle(&mut self, cib: &str, failed: Option<&'static str>) -> String {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, cib).unwrap();
        let event = Vec::from_iter(failed.map(|node| format!("--node-fail={node}")));
        let mut last = transition::run(file.path(), file.path(), &event).unwrap();
        for _ in 0..8 {
            if last.has_acted {
                last = transition::run(file.path(), file.path(), &[]).unwrap();
            }
        }
        for (name, _, node, role) in last.placement {
            if name != "sbd" && node.is_some() && node.as_deref() != failed {
                self.services.extend([
                    (failed, name.clone(), false),
                    (failed, name, role == InstanceRole::Promoted),
                ]);
            }
        }
        fs::read_to_string(&file).unwrap()
    }

    fn is_ok(&self) -> bool {
        let source = SourceFile::new("cib.xml", self.cib.as_str());
        let options = StatusOptions::at(DateTime::from_epoch_seconds(1_900_000_000));
        let report =
            StatusReport::new(&Cluster::new(&parse(&source).unwrap(), None), &options).unwrap();
        Verdict::of(Ok(&report)) == Verdict::Ok
    }

    /// Returns whether `diff --fail-on regression,unknown` accepts a new configuration.
    fn accepts(&self, new: &str) -> bool {
        let [old, new] = [&self.cib, new].map(|text| [SourceFile::new("cib.xml", text)]);
        let report = DiffReport::new(&old, &new, &Linter::new(Config::default())).unwrap();
        !report.is_regression() && report.known
    }

    fn random_primitive(&self, random: &mut Random) -> &str {
        &self
            .services
            .iter()
            .nth(random.below(self.services.len()))
            .unwrap()
            .1
    }

    /// Damages a state of this cluster, as agents, failures and daily work do.
    fn damage(&self, cib: &str, random: &mut Random) -> String {
        let node = *random.pick(self.nodes);
        let set = |name: &str, value: &str| with_attribute(cib, node, name, value);
        let damaged = match random.below(14) {
            0..=2 => set(
                "master-db",
                random.pick::<&str>(&["-INFINITY", "-1000", "-1", "0", "5"]),
            ),
            3 => without_attribute(cib, node, "master-db"),
            4 | 5 => set("pingd", "0"),
            6..=8 => set(
                &format!("fail-count-{}#monitor_10000", self.random_primitive(random)),
                random.pick::<&str>(&["1", "3", "INFINITY"]),
            ),
            9 => set("standby", "on"),
            10 => set("#health-disk", random.pick::<&str>(&["red", "yellow"])),
            11 => Some(cib.replace(r#"have-quorum="1""#, r#"have-quorum="0""#)),
            12 => Some(with_ban(cib, "cli-ban-", node, "Started", random)),
            _ => Some(with_ban(
                cib,
                "drbd-fence-by-handler-",
                node,
                "Promoted",
                random,
            )),
        };
        damaged.unwrap_or_else(|| cib.to_owned())
    }

    /// Changes a configuration of this cluster. Also returns the primitive that the change disables.
    fn change(&self, cib: &str, random: &mut Random) -> (String, Option<&str>) {
        let node = *random.pick(self.nodes);
        let set = |tag: &str, name: &str, value: &str| {
            format!(r#"<{tag} id="set"><nvpair id="pair" name="{name}" value="{value}"/></{tag}>"#)
        };
        let on_node = |name, value| {
            cib.replacen(
                &format!(r#"uname="{node}"/>"#),
                &format!(
                    r#"uname="{node}">{}</node>"#,
                    set("instance_attributes", name, value)
                ),
                1,
            )
        };
        match random.below(6) {
            0 => (with_ban(cib, "avoid-", node, "Started", random), None),
            1 => (with_ban(cib, "avoid-", node, "Promoted", random), None),
            2 => (on_node("standby", "on"), None),
            3 => (on_node("#health-cpu", "red"), None),
            _ => {
                let id = self.random_primitive(random);
                let (before, rest) =
                    cib.split_at(cib.find(&format!(r#"<primitive id="{id}""#)).unwrap());
                let stopped = set("meta_attributes", "target-role", "Stopped");
                (
                    before.to_owned() + &rest.replacen('>', &format!(">{stopped}"), 1),
                    Some(id),
                )
            }
        }
    }
}

fn with_ban(cib: &str, prefix: &str, node: &str, role: &str, random: &mut Random) -> String {
    let ban = format!(
        r#"<rsc_location id="{prefix}{}" rsc="main" role="{role}" node="{node}" score="-INFINITY"/>"#,
        random.number()
    );
    cib.replace("</constraints>", &format!("{ban}</constraints>"))
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn no_all_clear_where_pacemaker_loses_a_service() {
    if !require("the verdicts of monitoring and diff", &[Tool::CrmSimulate]) {
        return;
    }
    let mut clusters = Vec::new();
    for services in include_str!("verdicts.crm").split("\n\n").skip(1) {
        clusters.extend([2, 3].map(|count| State::healthy(services, &NODES[..count])));
    }
    for healthy in &clusters {
        assert!(healthy.is_ok(), "{}", healthy.cib);
        assert!(
            healthy.accepts(&healthy.cib.replace("192.0.2.10", "192.0.2.20")),
            "{}",
            healthy.cib
        );
    }
    let (mut vulnerable, mut harmful, mut wrong) = (0, 0, Vec::new());
    let mut random = Random::new(seed());
    for (number, healthy) in clusters
        .iter()
        .cycle()
        .take(sample_or_full(36, 500))
        .enumerate()
    {
        let cib = (0..=random.below(3)).fold(healthy.cib.clone(), |cib, _| {
            healthy.damage(&cib, &mut random)
        });
        let damaged = State::new(&cib, healthy.nodes);
        if let Some(lost) = healthy.services.difference(&damaged.services).next() {
            vulnerable += 1;
            wrong.extend(
                damaged
                    .is_ok()
                    .then(|| format!("state {number} is OK, but loses {lost:?}")),
            );
        }
        let (new, disabled) = healthy.change(&damaged.cib, &mut random);
        let changed = State::new(&new, healthy.nodes);
        let mut lost = damaged.services.difference(&changed.services);
        if let Some(lost) = lost.find(|(_, id, _)| Some(id.as_str()) != disabled) {
            harmful += 1;
            wrong.extend(
                damaged
                    .accepts(&new)
                    .then(|| format!("change {number} passes, but loses {lost:?}")),
            );
        }
    }
    println!("{vulnerable} states and {harmful} changes lose a service");
    assert!(
        vulnerable > 5 && harmful > 5 && wrong.is_empty(),
        "{wrong:#?}"
    );
}
