//! The report of `cib-lint status`: what is down, why, and what to do.
//!
//! [`StatusReport`] is plain data with secrets redacted. In its texts, names from the CIB are in backticks.
//!
//! | module | step |
//! |---|---|
//! | `snapshot` | sorts the instances and failures of the status section by service |
//! | `forecast` | gets Pacemaker's next actions from the [drill](cib_model::drill) |
//! | `fencing` | finds why the fencing of a node cannot succeed |
//! | `diagnosis` | finds the state of each service and node, and its direct cause (`causes`) |
//! | `remedy`, `effect` | give the command that removes a cause, and simulate it |
//! | `availability`, `failover`, `risks` | find what the cluster could not survive in its present state |
//! | `subject` | selects the resource or node that a report is limited to |
//! | `build` | groups the consequences under their root causes |
//! | `outages`, `headline`, `summary` | count the services by state, and write the first line and the next actions |
//! | `health`, `monitoring` | reduce the report to numbers and a verdict, and write them for Nagios and Prometheus |
//! | `probed` | adds the result of `--probe` |
//! | `logs` | selects the log lines to quote |
//! | `history` | explains the incidents in a series of scheduler inputs |
//!
//! ```
//! use cib_lint::status::{StatusOptions, StatusReport};
//! use cib_model::value::DateTime;
//! use cib_lint::{Config, Project, SourceFile};
//!
//! let source = SourceFile::new(
//!     "cib.xml",
//!     r#"<cib have-quorum="1"><configuration><constraints/>
//!          <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
//!          <nodes><node id="1" uname="a"/></nodes>
//!          <resources><primitive id="web" class="systemd" type="nginx"/></resources>
//!        </configuration><status><node_state id="1" uname="a" in_ccm="false"/></status></cib>"#,
//! );
//! let options = StatusOptions::at(DateTime::utc(2026, 7, 1));
//! let report = Project::load(&[source], &Config::live(), |project| StatusReport::of_project(project, &options))??;
//! assert_eq!(report.problems[0].message, "`a` is offline");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod availability;
mod build;
mod causes;
mod diagnosis;
mod effect;
mod failover;
mod fencing;
mod forecast;
mod headline;
mod health;
pub(crate) mod history;
#[cfg(feature = "html")]
mod html;
mod json;
#[cfg_attr(
    not(feature = "cli"),
    allow(dead_code, reason = "only the command reads logs")
)]
pub(crate) mod logs;
mod monitoring;
mod outages;
mod probed;
mod remedy;
mod risks;
mod snapshot;
mod subject;
mod summary;
mod terminal;
mod wording;

use cib_model::cluster::FencingHistory;
use cib_model::text::{Language, quote_value};
use cib_model::value::DateTime;
pub(crate) use forecast::pending_fencing;
pub use history::event::{Certainty, Event, EventKind};
pub use history::incident::Incident;
#[cfg(feature = "html")]
pub(crate) use html::{history_title, section};
pub use json::json;
pub use logs::LogLine;
pub use monitoring::{NoReport, Verdict, nagios, prometheus};
use serde::Serialize;
#[cfg(feature = "cli")]
pub(crate) use subject::find_resource;
pub use terminal::text;

use crate::drill::PlacedInstance;
use crate::probe::report::ProbeReport;
use crate::report::action::Action;
use crate::report::not_checked::NotChecked;
use crate::report::outcome::Outcome;

/// The settings of a status report.
#[derive(Debug, Clone)]
#[non_exhaustive]
#[expect(
    clippy::struct_excessive_bools,
    reason = "the settings are independent"
)]
pub struct StatusOptions {
    /// The time for `failure-timeout` and date rules, unless the CIB is a scheduler input, which records its own.
    pub now: DateTime,
    /// The tool whose commands the report shows. [`Language::Xml`] selects Pacemaker's own tools.
    pub commands: Language,
    /// The only resource to report on.
    pub resource: Option<String>,
    /// Whether the CIB shows the state at the time `now`. If not, a loop of failures that was going on when the CIB was
    /// saved is still reported.
    pub is_current: bool,
    /// The fencing history, which shows the attempts that have failed or are in progress.
    pub fencing_history: Option<FencingHistory>,
    /// Has no effect: the failure of each node is always simulated, because the [`Verdict`] depends on it.
    pub counts_failover: bool,
    /// The start of the period that a history shows.
    pub since: Option<DateTime>,
    /// The end of that period.
    pub until: Option<DateTime>,
    /// Whether the text of a history lists every event.
    pub is_verbose: bool,
    /// Whether [`StatusReport::history`] gets a copy of all events. Only JSON shows it.
    pub(crate) lists_events: bool,
    /// Whether the history is drawn, as in HTML. Each bar names its start, which can be long before the period.
    pub(crate) draws_timeline: bool,
    /// Whether [`resource`](Self::resource) can also name a node. A history cannot be limited to one.
    pub(crate) accepts_node: bool,
}

impl StatusOptions {
    /// Returns the default settings for the current time `now`.
    pub fn at(now: DateTime) -> Self {
        Self {
            now,
            commands: Language::Xml,
            resource: None,
            is_current: false,
            fencing_history: None,
            counts_failover: false,
            since: None,
            until: None,
            is_verbose: false,
            lists_events: true,
            draws_timeline: true,
            accepts_node: false,
        }
    }
}

/// The reason why there is no status report.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum StatusError {
    /// The CIB has no status section, or an empty one.
    #[error(
        "{0} has no status section in XML; on a cluster node, run `cib-lint status --live`, or save `cibadmin --query >cib.xml`"
    )]
    NoStatus(String),
    /// The CIB has no node states yet, and corosync has no quorum.
    #[error(
        "the cluster has no quorum, and no status yet: Pacemaker may be starting; other nodes may still be running the services, \
         so check their consoles and the network (`corosync-quorumtool -s`)"
    )]
    NoQuorum,
    /// The CIB of the running cluster has no node states yet.
    #[error("the cluster has no status yet, and may be starting; try again in a minute")]
    Starting,
    /// The shadow or file that `--live` has read, which this phrase describes, has no node states.
    #[error("{0} has no status section, and is not the running cluster")]
    OtherCibWithoutStatus(String),
    /// The CIB lacks a part of the configuration.
    #[error(
        "{0} has only a part of the configuration; use the complete CIB: cibadmin --query >cib.xml"
    )]
    Incomplete(String),
    /// The requested resource does not exist. The text is the complete message.
    #[error("{0}")]
    UnknownResource(String),
    /// A history cannot be built from the files. The text is the complete message.
    #[error("{0}")]
    NoHistory(String),
}

/// The state of a running cluster, with the causes of its problems. The JSON schema is `status-v1.schema.json`.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct StatusReport {
    /// The release that is assumed.
    pacemaker: String,
    /// The state in one sentence, with the first cause.
    pub summary: String,
    /// Each active instance, and one entry for each primitive without one.
    pub now: Vec<PlacedInstance>,
    /// What Pacemaker does next.
    pub next: Next,
    /// The root causes, alarms first.
    pub problems: Vec<Problem>,
    /// What the cluster could not survive in its present state.
    pub risks: Vec<String>,
    /// For a single resource that runs, the reasons for its node.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub placement: Vec<String>,
    /// The events that led to this state, oldest first. `None` unless a history was requested.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub history: Option<Vec<Event>>,
    /// The events of a history, grouped by their trigger. Only these include planned events.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub incidents: Vec<Incident>,
    /// The parts of the input that were skipped.
    pub not_checked: Vec<NotChecked>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) probe: Option<ProbeReport>,
    #[serde(skip)]
    health: health::Health,
    #[serde(skip)]
    #[cfg_attr(
        not(feature = "html"),
        allow(dead_code, reason = "only the page draws it")
    )]
    timeline: history::timeline::Timeline,
    /// The name of the cluster of a history, or else that of its first node.
    #[serde(skip)]
    #[cfg_attr(
        not(feature = "html"),
        allow(dead_code, reason = "only the page shows it")
    )]
    cluster_name: Option<String>,
    #[serde(skip)]
    is_verbose: bool,
}

/// What Pacemaker does until the cluster settles, if every operation succeeds.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Next {
    /// Whether the actions could be predicted. If not, `actions` is empty.
    pub known: bool,
    /// The reason why the actions could not be predicted.
    pub reason: Option<String>,
    /// The nodes that are fenced, including guest nodes. If `known` is false, only those that the status shows.
    pub fenced: Vec<String>,
    /// The actions on resources.
    pub actions: Vec<Action>,
    /// The same information as sentences.
    pub messages: Vec<String>,
    /// The sentences without the causes that the problems above them state.
    #[serde(skip)]
    short_messages: Vec<String>,
}

/// A root cause, with the resource or node that it affects first.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Problem {
    /// The resource, unless the problem is one of a node or of the whole cluster.
    pub resource: Option<String>,
    /// The node, if the problem is one of a node.
    pub node: Option<String>,
    /// The state of the resource, node or cluster.
    pub state: State,
    /// Whether something that should run does not, or a node must be fenced.
    pub alarm: bool,
    /// The kind of the cause.
    pub cause: Cause,
    /// The cause.
    pub message: String,
    /// The line of the responsible setting or constraint.
    pub line: Option<u32>,
    /// The failed operations that the message refers to.
    pub failures: Vec<FailedOperation>,
    /// The lines of logs about the cause.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub log: Vec<LogLine>,
    /// What the administrator can do.
    pub step: Option<Step>,
    /// The other resources that the cause affects, each after the one that it depends on.
    pub consequences: Vec<Consequence>,
    #[serde(skip)]
    is_fence_device: bool,
}

/// A resource that is affected by the cause of a [`Problem`].
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Consequence {
    /// The resource.
    pub resource: String,
    /// Its state.
    pub state: State,
    /// How the cause affects it.
    pub message: String,
    /// The line of the responsible constraint.
    pub line: Option<u32>,
    #[serde(skip)]
    is_fence_device: bool,
}

/// A failed operation.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct FailedOperation {
    /// The primitive, or the implicit resource of a bundle or guest node.
    pub resource: String,
    /// The action, such as `start`.
    pub operation: String,
    /// The node.
    pub node: String,
    /// The time, such as `2026-07-01T02:41:07Z`.
    pub time: Option<String>,
    /// The exit status in words, such as `not installed`.
    pub result: String,
    /// The message of the agent.
    pub exit_reason: Option<String>,
    #[serde(skip)]
    period: Option<(i64, i64)>,
}

/// The next step for the administrator.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Step {
    /// What to do, or to check before running the commands.
    pub advice: String,
    /// The shell commands, in order.
    pub commands: Vec<String>,
    /// What the commands cause, if that is known.
    pub effect: Option<String>,
}

/// The state of a resource, a node or the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum State {
    /// The cluster has no quorum.
    NoQuorum,
    /// The node must be fenced.
    Unclean,
    /// The resource has failed and is not recovered yet, or it fails in a loop.
    Failed,
    /// The resource has failed, and Pacemaker leaves it as it is.
    Blocked,
    /// The resource ran on a node that the cluster has lost.
    Lost,
    /// The resource should run, but does not.
    Down,
    /// The start of the resource is in progress.
    Starting,
    /// No instance of the promotable clone is promoted.
    Unpromoted,
    /// The resource is active on several nodes, but is not a clone.
    ActiveTwice,
    /// The resource still runs, but Pacemaker is about to stop or demote it on all nodes.
    Stopping,
    /// The clone or bundle runs, but a failure keeps one of its instances stopped; or the fence device runs, but has
    /// failed on all nodes that could use it for one of its targets.
    Degraded,
    /// The resource is stopped on purpose.
    Stopped,
    /// The resource runs, but Pacemaker does not manage it.
    Unmanaged,
    /// The resource runs again after a failure.
    Recovered,
    /// The resource is active, but is no longer configured.
    Orphaned,
    /// An operation of the resource nearly timed out.
    Slow,
    /// More instances are promoted than `promoted-max` allows.
    PromotedTwice,
    /// The resource does not run on the node of the promoted instance that it needs.
    Apart,
    /// Pacemaker has not checked yet whether the resource runs.
    Unprobed,
}

/// The kind of a root cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Cause {
    /// An operation has failed.
    Failure,
    /// A node waits for fencing.
    Fencing,
    /// The cluster has no quorum.
    Quorum,
    /// Fencing is enabled, but there is no fence device.
    NoFenceDevice,
    /// A constraint remains from a manual ban or move.
    Ban,
    /// A constraint or the capacity of the nodes keeps the resource from running.
    Constraint,
    /// A rule does not accept the value of a node attribute.
    Attribute,
    /// A ticket is missing.
    Ticket,
    /// `target-role` or `stop-all-resources` keeps the resource stopped or unpromoted.
    TargetRole,
    /// A node is in standby.
    Standby,
    /// A node is offline, joining or shutting down.
    Offline,
    /// The resource is unmanaged, or in maintenance mode.
    Maintenance,
    /// The agent has set no promotion score.
    PromotionScore,
    /// The resource is active on several nodes.
    MultipleActive,
    /// The resource was removed from the configuration.
    Orphan,
    /// A recorded run time is close to its timeout.
    Duration,
    /// Pacemaker is about to start or promote the resource.
    Pending,
    /// The cause could not be determined.
    Unknown,
    /// The health attributes of a node keep resources off it.
    Health,
}

impl StatusReport {
    /// Returns whether something that should run does not, or a node must be fenced.
    pub fn has_alarm(&self) -> bool {
        self.problems.iter().any(|it| it.alarm)
    }

    /// Returns the answer of `cib-lint status`, from which its exit status follows. A risk does not fail it; for that,
    /// use [`Verdict`].
    pub fn outcome(&self) -> Outcome {
        let outcome = if self.has_alarm() {
            Outcome::Failed
        } else if self.health.is_known {
            Outcome::Passed
        } else {
            Outcome::Unknown
        };
        outcome.with_unread(&self.not_checked)
    }

    /// Returns the summary. Without an alarm, it also names the most important condition or risk.
    pub(crate) fn headline(&self) -> String {
        if self.has_alarm() {
            return self.summary.clone();
        }
        format!("{}{}", self.summary, self.health.caveat)
    }

    /// Returns the problems as people read them: a command appears only the first time.
    fn blocks(&self) -> Vec<Problem> {
        let mut first_with_commands = foldhash::HashMap::default();
        let mut blocks = Vec::new();
        for problem in &self.problems {
            let mut block = problem.clone();
            if let Some(step) = block.step.as_mut().filter(|it| !it.commands.is_empty()) {
                let first = first_with_commands.entry(step.commands.clone());
                let first = *first.or_insert(problem);
                if !std::ptr::eq(first, problem) {
                    // The block of a node that waits for a disabled device says all about that device.
                    if problem.is_fence_device && !problem.alarm && problem.consequences.is_empty()
                    {
                        continue;
                    }
                    let noun = if step.commands.len() == 1 {
                        "command"
                    } else {
                        "commands"
                    };
                    let subject = quote_value(first.subject());
                    step.advice = format!("{}: the same {noun} as for {subject}", step.advice);
                    step.commands.clear();
                }
            }
            blocks.push(block);
        }
        blocks
    }

    /// Returns the heading and the sentences of each list below the problems, except the empty ones.
    fn lists(&self) -> impl Iterator<Item = (&'static str, &Vec<String>)> {
        let lists = [
            ("Why", &self.placement),
            ("Next", &self.next.short_messages),
            ("At risk", &self.risks),
        ];
        lists.into_iter().filter(|(_, lines)| !lines.is_empty())
    }
}

impl Problem {
    /// Returns the name of the resource or node, or else `cluster`.
    fn subject(&self) -> &str {
        let name = self.resource.as_deref().or(self.node.as_deref());
        name.unwrap_or("cluster")
    }

    /// Returns the state of one of the problem's rows as a table shows it.
    fn label(&self, state: State, is_alarm: bool) -> String {
        match (self.state, state) {
            // Another partition may run the service.
            (State::NoQuorum, State::Down) if is_alarm => "NOT HERE".to_owned(),
            (State::NoQuorum, State::Down) => "not here".to_owned(),
            _ => state.label(is_alarm),
        }
    }

    /// Returns the resources of each row, and their consequence. Those with the same state and message share one row, and
    /// fence devices come last.
    fn consequence_rows(&self) -> impl Iterator<Item = (Vec<String>, &Consequence)> {
        let mut equal = foldhash::HashMap::<_, Vec<_>>::default();
        for consequence in &self.consequences {
            let names = equal.entry((consequence.state, &consequence.message));
            names.or_default().push(consequence.resource.clone());
        }
        let (devices, services): (Vec<_>, Vec<_>) =
            self.consequences.iter().partition(|it| it.is_fence_device);
        services
            .into_iter()
            .chain(devices)
            .filter_map(move |consequence| {
                let names = equal.remove(&(consequence.state, &consequence.message))?;
                Some((names, consequence))
            })
    }
}

impl State {
    /// Returns the state as a table shows it: in capitals for an alarm.
    fn label(self, is_alarm: bool) -> String {
        let label = match self {
            Self::NoQuorum => "no quorum",
            Self::Unclean => "unclean",
            Self::Failed => "failed",
            Self::Blocked => "blocked",
            Self::Lost => "lost",
            Self::Down => "down",
            Self::Starting => "starting",
            Self::Unpromoted => "unpromoted",
            Self::ActiveTwice => "active twice",
            Self::Stopping => "stopping",
            Self::Degraded => "degraded",
            Self::Stopped => "stopped",
            Self::Unmanaged => "unmanaged",
            Self::Recovered => "recovered",
            Self::Orphaned => "orphaned",
            Self::Slow => "slow",
            Self::PromotedTwice => "promoted twice",
            Self::Apart => "apart",
            Self::Unprobed => "unprobed",
        };
        if is_alarm {
            label.to_uppercase()
        } else {
            label.to_owned()
        }
    }
}
