//! The answers of the lint, `fencing` and the drill, without the details that depend on the form of the input.

use std::collections::{BTreeMap, BTreeSet};

use cib_lint::drill::DrillReport;
use cib_lint::fencing::{Coverage, FencingCheck, Kind};
use cib_lint::{Area, Config, Linter, Project, Rule, Severity};
use cib_model::SourceFile;
use cib_rules::ALL;
use cib_tests::lint::ReportOnly as _;

use super::clusters::TestCluster;

/// The rule and the device or node of each warning and error.
pub(super) type Findings = BTreeSet<(&'static str, String)>;

/// For each event, the number of running instances of each resource in each role. `None` if the result is not known.
type Outcomes = BTreeMap<String, Option<BTreeMap<String, usize>>>;

#[derive(Debug, Clone)]
pub(super) struct Answer {
    pub(super) findings: Findings,
    pub(super) verdicts: Option<BTreeMap<String, Coverage>>,
    pub(super) drill: Option<Outcomes>,
}

pub(super) fn is_core(rule: &Rule) -> bool {
    matches!(
        rule.area,
        Area::Fencing | Area::FencingTopology | Area::Quorum
    )
}

impl Answer {
    pub(super) fn of_xml(cluster: &TestCluster) -> Self {
        Self::new(cluster, &SourceFile::new("cib.xml", cluster.xml.as_str()))
    }

    /// Returns the answer for one form of a cluster.
    pub(super) fn new(cluster: &TestCluster, text: &SourceFile) -> Self {
        let sources = sources(cluster, text);
        let config = config(cluster);
        let verdicts = Project::load_each(&sources, &config, |project| {
            Some(FencingCheck::of_project(project).ok()?.report)
        })
        .swap_remove(0);
        let verdicts = verdicts.map(|report| {
            let nodes = report.nodes.into_iter();
            // Only the XML still lists a remote node that was removed.
            nodes
                .filter(|node| node.kind != Kind::Leftover)
                .map(|node| (node.name.to_ascii_lowercase(), node.coverage))
                .collect()
        });
        let drill = Project::load_each(&sources, &config, |project| {
            DrillReport::new(project.cluster)
        })
        .swap_remove(0);
        Self {
            findings: findings(cluster, text, is_core),
            verdicts,
            drill: drill.as_ref().map(outcomes),
        }
    }

    /// Returns whether the drill knows the result of any event.
    pub(super) fn has_drill(&self) -> bool {
        let mut outcomes = self.drill.iter().flat_map(BTreeMap::values);
        outcomes.any(Option::is_some)
    }
}

fn config(cluster: &TestCluster) -> Config {
    let mut config = Config::default();
    config.pacemaker = Some(cluster.pacemaker);
    config.running_on(cluster.platform)
}

fn sources(cluster: &TestCluster, text: &SourceFile) -> Vec<SourceFile> {
    let mut sources = vec![SourceFile::new(text.name(), text.text())];
    for (name, content) in &cluster.files {
        sources.push(SourceFile::new(*name, content.as_str()));
    }
    sources
}

pub(super) fn findings(
    cluster: &TestCluster,
    text: &SourceFile,
    is_selected: fn(&Rule) -> bool,
) -> Findings {
    findings_from(Severity::Warning, cluster, text, is_selected)
}

/// Returns the findings that have at least this severity.
pub(super) fn findings_from(
    least: Severity,
    cluster: &TestCluster,
    text: &SourceFile,
    is_selected: fn(&Rule) -> bool,
) -> Findings {
    let mut config = config(cluster);
    config.rules = ALL
        .iter()
        .copied()
        .filter(|rule| is_selected(rule))
        .collect();
    let report = Linter::new(config).report_only(&sources(cluster, text));
    let mut found = Findings::new();
    for finding in report.findings() {
        // The tools do not print the ids of other objects, such as fencing levels.
        let object = match finding.subject.kind {
            "primitive" | "node" => finding.subject.id.clone(),
            _ => String::new(),
        };
        if finding.severity >= least {
            found.insert((finding.rule.id, object));
        }
    }
    found
}

/// Leaves out the nodes: crm and pcs sort nodes and resources, and their order breaks ties in the scheduler.
fn outcomes(report: &DrillReport) -> Outcomes {
    let mut outcomes = Outcomes::new();
    for event in &report.events {
        let mut running = BTreeMap::new();
        for instance in event.placement.iter().filter(|it| it.node.is_some()) {
            let name = format!("{} {:?}", instance.resource, instance.role);
            *running.entry(name).or_default() += 1;
        }
        let name = format!(
            "{:?} {}",
            event.event,
            event.subject.as_deref().unwrap_or("")
        );
        outcomes
            .entry(name)
            .or_insert(event.known.then_some(running));
    }
    outcomes
}
