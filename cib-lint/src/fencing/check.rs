//! The complete answer of `cib-lint fencing`.

use std::collections::BTreeSet;
use std::io::{self, Write};

use cib_model::SourceFile;
use cib_rules::internal::ids;

use super::table::{details, verdict_style};
use super::{FencingReport, ListDetail, Timeouts, labels};
use crate::linter::Config;
use crate::linter::core_checks::verdict::{Fenceability, FencingFindings, NodeVerdict};
use crate::linter::project::{LoadError, Project};
use crate::probe::report::{Outcome as ProbeOutcome, ProbeReport};
use crate::report::core_reason::FILTERED;
use crate::report::not_checked::{Cause, NotChecked, Topic, unjudged};
use crate::report::outcome::Outcome;
use crate::text::phrases::with_other_cib;
use crate::text::sanitize::plain;
use crate::text::terminal::{Page, Style};

/// Whether every node of a cluster can be fenced, according to its configuration, its related files and the findings about both.
///
/// [`write_json`](Self::write_json) writes the published format. Serializing gives the fields of this type.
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
    /// The message and the rule of each of the `failures`.
    #[serde(skip)]
    failure_messages: Vec<String>,
    /// The nodes that are offline according to the status section.
    #[serde(skip)]
    offline_nodes: BTreeSet<String>,
    #[serde(skip)]
    risk: Option<String>,
    #[serde(skip)]
    other_cib: Option<String>,
    /// Whether the command exits with 0 even if the check fails.
    #[serde(skip)]
    pub(crate) is_tolerated: bool,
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

    /// Like [`new`](Self::new), and also asks each fence device about its nodes, as `--probe` does. Nothing is powered off.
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
        let lost_quorum = unjudged::lost_quorum(file, cluster);
        let is_suspended = maintenance.is_some() || lost_quorum.is_some();
        not_checked.extend(maintenance);
        not_checked.extend(lost_quorum);

        let is_complete = cluster.nodes().is_some()
            && !is_suspended
            && !cluster.is_filtered()
            && report.enabled.is_some()
            && !not_checked.iter().any(|entry| {
                entry.cause == Cause::Nodes
                    || entry.topic == Topic::Failures
                    || entry.leaves_cluster_open()
            });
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
            risk: findings.risk,
            other_cib: project.config.other_cib.clone(),
            is_tolerated: false,
            offline_nodes: unjudged::offline_nodes(cluster),
            failure_messages: failures
                .iter()
                .map(|(rule, message)| format!("{} ({rule})", plain(message)))
                .collect(),
            failures: failures.into_iter().map(|(rule, _)| rule).collect(),
            report,
            timeouts: Timeouts::new(cluster, companions, hosts),
            not_checked: not_checked
                .into_iter()
                .map(|entry| entry.redacted(&project.secrets))
                .collect(),
            probe,
        })
    }

    /// Returns one sentence for each failure of the probe, those without a working fallback first.
    pub fn probe_failures(&self) -> Vec<String> {
        self.probe.as_ref().map_or_default(ProbeReport::failures)
    }

    /// Writes the report of the command for a terminal with `width` columns.
    pub fn write_text(&self, color: bool, width: usize, out: &mut dyn Write) -> io::Result<()> {
        let timeouts = Some(&self.timeouts);
        details(&self.report, timeouts, color, width).write(out)?;
        let mut page = Page::new(color, width);
        if let Some(probe) = &self.probe {
            probe.write_text(color, width, out)?;
        }

        let style = match self.outcome {
            Outcome::Passed if self.risk.is_none() => verdict_style(&self.report, timeouts),
            Outcome::Passed | Outcome::Unknown => Style::Doubtful,
            Outcome::Failed | Outcome::Incomplete => Style::Bad,
        };
        page.paragraph(&self.result_line(), style);
        page.write(out)
    }

    /// Returns the last line of the report, which begins with the outcome.
    pub(crate) fn result_line(&self) -> String {
        with_other_cib(self.describe_outcome(), self.other_cib.as_deref())
    }

    fn describe_outcome(&self) -> String {
        let start = match self.outcome {
            Outcome::Passed if self.risk.is_some() => "Passed, at risk",
            Outcome::Passed => "Passed",
            Outcome::Unknown => "Not fully checked",
            Outcome::Failed if self.is_tolerated => "Not enforced (`--exit-zero`)",
            Outcome::Failed => "Failed",
            Outcome::Incomplete => "Incomplete",
        };
        let line = format!(
            "{start}: {}",
            labels::verdict(&self.report, Some(&self.timeouts))
        );

        let mut caveats = self.failure_messages.clone();
        if self.outcome == Outcome::Passed {
            caveats.extend(self.risk.clone());
        }
        caveats.extend(self.hidden_reason().map(str::to_owned));
        caveats.extend(unjudged::status_caveat(
            &self.not_checked,
            &self.offline_nodes,
        ));
        if caveats.is_empty() {
            return line;
        }
        let joint = if self.report.tally().fenced < self.report.tally().nodes {
            ";"
        } else {
            ", but"
        };
        format!("{line}{joint} {}", plain(&caveats.join(", and ")))
    }

    /// Returns the reason for the outcome, unless the verdicts or the failures show it.
    fn hidden_reason(&self) -> Option<&'static str> {
        let probe = self.probe.as_ref();
        if probe.is_some_and(|probe| probe.failed_devices() > 0) {
            return Some("a device fails the probe");
        }
        if probe.is_some_and(has_unprobed_node) {
            return Some("the probe has not checked every node");
        }
        let has_failed = |node: &NodeVerdict| node.rules.contains(&ids::NODE_UNCLEAN);
        if probe.is_none() && self.nodes.iter().any(has_failed) {
            return Some("the last fencing has failed (`--live --probe` tests the devices)");
        }
        let is_repaired = |node: &NodeVerdict| node.needs_retry() && node.has_passed_probe;
        if self.nodes.iter().any(is_repaired) {
            return Some("the last fencing has failed, although the devices answer now");
        }
        if self.nodes.iter().any(|node| node.has_failed_earlier) {
            return Some("an earlier fencing has failed");
        }
        self.not_checked
            .iter()
            .find_map(|entry| match (entry.cause, entry.topic) {
                (_, Topic::Filtered) => Some(FILTERED),
                _ if entry.leaves_cluster_open() => Some("part of the input was not read"),
                (Cause::Status, Topic::Quorum) => {
                    Some("no node is fenced until the cluster has quorum")
                }
                (Cause::Assumed, Topic::Options) => {
                    Some("no node is fenced while `maintenance-mode` is on")
                }
                _ => None,
            })
    }
}

fn outcome(nodes: &[NodeVerdict], probe: Option<&ProbeReport>) -> Outcome {
    let has = |verdict| nodes.iter().any(|node| node.verdict == verdict);
    if has(Fenceability::Broken) || probe.is_some_and(ProbeReport::has_failure) {
        return Outcome::Failed;
    }

    if has(Fenceability::Unknown)
        || has(Fenceability::Disputed)
        || probe.is_some_and(has_unprobed_node)
    {
        return Outcome::Unknown;
    }
    Outcome::Passed
}

fn has_unprobed_node(probe: &ProbeReport) -> bool {
    !probe.nodes_with(ProbeOutcome::NotChecked).is_empty()
}
