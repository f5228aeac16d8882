//! The complete answer of `cib-lint fencing`.

use std::io::{self, Write};

use cib_model::SourceFile;

use super::{FencingReport, ListDetail, Timeouts, json, table_with_timeouts};
use crate::linter::Config;
use crate::linter::core_checks::verdict::{Fenceability, FencingFindings, NodeVerdict};
use crate::linter::project::{LoadError, Project};
use crate::probe::report::{Outcome as ProbeOutcome, ProbeReport};
use crate::report::not_checked::{Cause, NotChecked, unjudged};
use crate::report::outcome::Outcome;
use crate::text::sanitize::plain;
use crate::text::terminal::{Page, Style};

/// Whether every node of a cluster can be fenced, according to its configuration, its related files and the findings about both.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct FencingCheck {
    /// The answer for the whole cluster. It has failed if a node is broken, there are [`failures`](Self::failures), or a
    /// device has failed the probe.
    pub outcome: Outcome,
    /// The verdict on each node, in the order of the nodes of the report.
    pub nodes: Vec<NodeVerdict>,
    /// The ids of the rules whose findings fail the check although no node is broken, such as `startup-fencing-disabled`.
    pub failures: Vec<&'static str>,
    /// The devices and weak points of each node.
    pub report: FencingReport,
    /// The chain of timeouts, and the longest failover time.
    pub timeouts: Timeouts,
    /// What could not be read or checked.
    pub not_checked: Vec<NotChecked>,
    #[serde(skip)]
    pub(super) probe: Option<ProbeReport>,
    /// One sentence for each of the `failures`.
    #[serde(skip)]
    pub(crate) failure_lines: Vec<String>,
}

/// The reason why there is no [`FencingCheck`]. The command exits with 2.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum FencingError {
    /// The files are not exactly one readable cluster.
    #[error(transparent)]
    Load(#[from] LoadError),
    /// The file with this name neither lists nor names its nodes.
    #[error("{0} lists no nodes; use the complete CIB of a running cluster")]
    NoNodes(String),
    /// This machine cannot probe the cluster, for this reason.
    #[error("{0}")]
    Probe(String),
}

impl FencingCheck {
    /// Checks the files of one cluster: its CIB in any form, and those of corosync, libvirt and SBD.
    ///
    /// All rules about fencing count, even if `config` ignores them or accepts their findings.
    pub fn new(sources: &[SourceFile], config: &Config) -> Result<Self, FencingError> {
        Project::load(sources, config, Self::of_project)?
    }

    /// Like [`new`](Self::new), for a cluster that is already loaded.
    pub fn of_project(project: &Project<'_>) -> Result<Self, FencingError> {
        Self::build(
            project,
            FencingFindings::of_project(project),
            None,
            ListDetail::Whole,
        )
    }

    /// Like [`new`](Self::new), and also asks each fence device about its nodes, as `--probe` does. Nothing is switched.
    ///
    /// This runs the agents that the CIB names. Call it as root on a cluster node, with the output of `cibadmin --query`.
    #[cfg(feature = "cli")]
    pub fn with_probe(sources: &[SourceFile], config: &Config) -> Result<Self, FencingError> {
        Project::load(sources, config, |project| {
            Self::run(
                project,
                Some(&|checks| crate::probe::run(checks, &|| ())),
                ListDetail::Whole,
            )
        })?
    }

    /// Checks a cluster, and probes it if there is a function that asks the devices.
    #[cfg(feature = "cli")]
    pub(crate) fn run(
        project: &Project<'_>,
        ask: Option<crate::probe::cluster::RunChecks<'_>>,
        lists: ListDetail,
    ) -> Result<Self, FencingError> {
        let mut findings = FencingFindings::of_project(project);
        let probe = ask
            .map(|ask| crate::probe::cluster::probe(project.cluster, &mut findings.verdicts, ask));
        Self::build(
            project,
            findings,
            probe.transpose().map_err(FencingError::Probe)?,
            lists,
        )
    }

    fn build(
        project: &Project<'_>,
        findings: FencingFindings,
        probe: Option<ProbeReport>,
        lists: ListDetail,
    ) -> Result<Self, FencingError> {
        let Project {
            cluster,
            companions,
            hosts,
            ..
        } = *project;
        let file = project.source.name();
        let Some(report) = FencingReport::build(cluster, companions, &findings, lists) else {
            return Err(FencingError::NoNodes(plain(file).into_owned()));
        };

        let mut not_checked = project.unread.clone();
        not_checked.extend(project.unjudged(&["stonith"]));
        not_checked.extend(unjudged::nodes(file, cluster));
        not_checked.extend(unjudged::variables(file, cluster));
        not_checked.extend(unjudged::unseen_nodes(file, cluster, companions));
        not_checked.extend(unjudged::two_node(file, cluster, companions));
        let maintenance = unjudged::maintenance(file, cluster);
        let is_in_maintenance = maintenance.is_some();
        not_checked.extend(maintenance);

        let is_complete = cluster.nodes().is_some()
            && !is_in_maintenance
            && report.enabled.is_some()
            && !not_checked
                .iter()
                .any(|entry| entry.cause == Cause::Nodes || entry.leaves_cluster_open());
        let mut failures = findings.failures;
        let is_broken = |node: &NodeVerdict| node.verdict == Fenceability::Broken;
        if findings.verdicts.iter().any(is_broken) {
            failures.clear();
        }

        let outcome = match outcome(&findings.verdicts, probe.as_ref()) {
            _ if !failures.is_empty() => Outcome::Failed,
            Outcome::Passed if !is_complete => Outcome::Unknown,
            outcome => outcome,
        };
        Ok(Self {
            outcome: outcome.with_unread(&project.unread),
            nodes: findings.verdicts,
            failure_lines: failures
                .iter()
                .map(|(rule, message)| format!("The check FAILS: {} ({rule})", plain(message)))
                .collect(),
            failures: failures.into_iter().map(|(rule, _)| rule).collect(),
            report,
            timeouts: Timeouts::new(cluster, companions, hosts),
            not_checked,
            probe,
        })
    }

    /// Returns one sentence for each failure of the probe, those without a working fallback first.
    pub fn probe_failures(&self) -> Vec<String> {
        self.probe
            .as_ref()
            .map(ProbeReport::failures)
            .unwrap_or_default()
    }

    /// Writes the report of the command for a terminal with `width` columns.
    pub fn write_text(&self, color: bool, width: usize, out: &mut dyn Write) -> io::Result<()> {
        table_with_timeouts(&self.report, Some(&self.timeouts), color, width, out)?;
        let mut page = Page::new(color, width);
        for line in &self.failure_lines {
            page.paragraph(line, Style::Bad);
        }
        page.write(out)?;

        match &self.probe {
            Some(probe) => probe.write_text(color, width, out),
            None => Ok(()),
        }
    }

    /// Writes the report of the command as JSON.
    pub fn write_json(&self, out: &mut dyn Write) -> io::Result<()> {
        json::write(
            &self.report,
            Some(&self.timeouts),
            Some(self),
            &self.not_checked,
            out,
        )
    }
}

fn outcome(nodes: &[NodeVerdict], probe: Option<&ProbeReport>) -> Outcome {
    let has = |verdict| nodes.iter().any(|node| node.verdict == verdict);
    if has(Fenceability::Broken) || probe.is_some_and(ProbeReport::has_failure) {
        return Outcome::Failed;
    }

    let has_unprobed_node =
        probe.is_some_and(|probe| !probe.nodes_with(ProbeOutcome::NotChecked).is_empty());
    if has(Fenceability::Unknown) || has(Fenceability::Disputed) || has_unprobed_node {
        return Outcome::Unknown;
    }
    Outcome::Passed
}
