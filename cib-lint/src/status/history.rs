//! Explains what happened to a cluster, from the inputs that its scheduler has saved.
//!
//! | module | step |
//! |---|---|
//! | `series` | sorts the files, and follows one side of a split |
//! | `moment`, `reaction` | read one input, and run the scheduler on it |
//! | `replay` | selects the inputs that the period needs |
//! | `step` | compares two: `events`, `actions`, `fencing` and `changes`, unless there is a `gap` |
//! | `fencing_records`, `membership`, `results` | add what only the logs and the fencer have recorded |
//! | `timeline`, `picture` | follow each service over time |
//! | `grouping`, `filter` | group the events by trigger, and select the groups to show |
//! | `incident`, `summary`, `findings` | describe each group |
//! | `evidence`, `clauses`, `rows` | list an incident in order of time |

mod actions;
mod changes;
mod clauses;
pub(super) mod event;
mod events;
mod evidence;
mod fencing;
mod fencing_records;
mod filter;
mod findings;
mod gap;
mod grouping;
pub(super) mod incident;
mod membership;
mod moment;
#[cfg(feature = "html")]
pub(super) mod picture;
mod reaction;
mod replay;
mod results;
mod rows;
pub(crate) mod series;
mod step;
mod summary;
pub(super) mod timeline;

use cib_model::internal::StableSort as _;
use cib_model::value::DateTime;
use cib_model::{Cluster, Version};
use event::{Certainty, Event, EventKind, Source};
use evidence::Evidence;
use filter::Filter;
use grouping::Group;
use incident::Incident;
use membership::Member;
use rows::Detail;
use series::{Header, SavedCib, Series};
use step::Step;
use timeline::{Outage, Timeline};

use super::logs::{LogScanner, Logs};
use super::{State, StatusError, StatusOptions, StatusReport};
use crate::linter::Config;
use crate::report::identity::Identity;

/// The number of the latest incidents that are shown in detail, and compared with the lint.
pub(super) const MAX_DETAILED: usize = 40;

impl StatusReport {
    /// Reports on the last of a series of scheduler inputs, and explains the incidents that led to it. `files` are names and
    /// contents, compressed or not, in any order. They may include the CIB of the running cluster.
    pub fn with_history(
        files: &[(String, Vec<u8>)],
        pacemaker: Option<Version>,
        options: &StatusOptions,
    ) -> Result<Self, StatusError> {
        let files: Vec<_> = files
            .iter()
            .cloned()
            .map(|(name, bytes)| SavedCib {
                name,
                bytes,
                modified: None,
            })
            .collect();
        Self::from_history(&files, &Config::for_release(pacemaker), options, |_| {})
    }

    /// Like [`with_history`](Self::with_history), with all settings and with logs.
    pub(crate) fn from_history(
        files: &[SavedCib],
        config: &Config,
        options: &StatusOptions,
        read_logs: impl FnOnce(&mut LogScanner),
    ) -> Result<Self, StatusError> {
        let mut series = Series::new(files, config);
        let headers = series.sort()?;
        let since = options.since.filter(|_| !options.draws_timeline);
        let mut steps = replay::steps(&series, &headers, since, options.now);
        let last = headers.last().map_or(0, |header| header.file);
        let report = series.with_cluster(last, |cluster| {
            let mut report = Self::of_scheduler_input(cluster, options)?;
            let mut scanner = scanner(cluster, &series, &headers, &steps, options.now);
            read_logs(&mut scanner);
            let (mut logs, notes) = scanner.finish();
            logs.collect_attempts(options.fencing_history.as_ref());
            report.not_checked = [series.unread.clone(), notes].concat();
            fencing_records::reconcile(&mut steps, &logs);
            membership::judge_sides(&mut steps);
            membership::add_logged_losses(&mut steps, &logs, &members(cluster));
            results::confirm(&mut steps, &logs);
            let mut events = steps.iter().flat_map(|step| &step.events);
            if headers.len() < 2 && !events.any(|event| event.source == Source::Record) {
                return Err(series.too_few_inputs());
            }

            report.cluster_name = cluster_name(cluster);
            prepare(&mut steps, files, cluster);
            if let Some(unrecorded) = steps.last() {
                report.leave_open(&unrecorded.events);
            }
            report.timeline = Timeline::new(&steps);
            let filter = Filter::new(cluster, options);
            report.history = Some(if options.lists_events {
                listed_events(&steps, &filter)
            } else {
                Vec::new()
            });
            report.add_incidents(steps, &series, &logs, &filter);
            Ok(report)
        });
        report.map_err(StatusError::NoHistory)?
    }

    fn add_incidents(
        &mut self,
        steps: Vec<Step>,
        series: &Series<'_>,
        logs: &Logs,
        filter: &Filter<'_>,
    ) {
        self.timeline.lanes.retain(|(id, _)| filter.has(id));
        let detail = if self.is_verbose {
            Detail::Every
        } else {
            Detail::Brief
        };

        let mut outages = self.timeline.outages();
        let mut start_of_next = None;
        // An outage belongs to the latest incident that concerns its service, so begin at the end.
        for group in grouping::group(steps).into_iter().rev() {
            let start = group.events[0].seconds;
            let is_own = |outage: &mut Outage<'_>| may_have_caused(&group, outage);
            let own_outages: Vec<_> = outages.extract_if(.., is_own).collect();
            if filter.shows(&group, &own_outages) {
                let mut findings = Vec::new();
                if self.incidents.len() < MAX_DETAILED {
                    findings = findings::of(&group, series);
                }
                let evidence =
                    Evidence::new(&group.events, logs, start_of_next, &series.absent_nodes);
                let incident = Incident::new(group, &own_outages, evidence, findings, detail);
                self.incidents.push(incident);
            }
            start_of_next = start;
        }
        self.incidents.reverse();
    }

    /// Withdraws the problems that the last transition was about to solve. A successful one saves no further input.
    fn leave_open(&mut self, unrecorded: &[Event]) {
        if unrecorded.is_empty() {
            return;
        }

        let is_waiting = unrecorded
            .iter()
            .any(|event| (event.kind, event.certainty) == (EventKind::Fenced, Certainty::Planned));
        let is_recovered = |name: &str| {
            unrecorded.iter().any(|event| {
                event.subject().is_some_and(|it| it == name)
                    && !matches!(event.kind, EventKind::Stop | EventKind::Demote)
            })
        };
        self.problems.retain(|problem| {
            is_waiting || problem.state == State::Recovered || !is_recovered(problem.subject())
        });
        let open = "The result of the last transition is in no file; add a later CIB, or --live";
        self.summary = if self.has_alarm() {
            format!("{}. {open}", self.summary)
        } else {
            open.to_owned()
        };
        self.health.is_outage &= self.has_alarm();
        self.health.is_known = false;
        self.health.caveat.clear();
        self.next.messages.clear();
        self.next.short_messages.clear();
        self.risks.clear();
    }
}

fn listed_events(steps: &[Step], filter: &Filter<'_>) -> Vec<Event> {
    let events = steps.iter().flat_map(|step| &step.events);
    let listed =
        events.filter(|event| event.certainty != Certainty::Planned && filter.accepts(event));
    listed.cloned().collect()
}

/// Returns whether an incident began before an outage, and concerns its service or a whole node.
fn may_have_caused(group: &Group, outage: &Outage<'_>) -> bool {
    let concerns_service = |event: &Event| {
        event.resource.as_ref() == Some(outage.service)
            || matches!(event.kind, EventKind::Lost | EventKind::Fenced)
    };
    let start = group.events[0].seconds;
    start.is_some_and(|start| start <= outage.start) && group.events.iter().any(concerns_service)
}

fn members(cluster: &Cluster<'_>) -> Vec<Member> {
    let nodes = cluster.cib.nodes().filter_map(|node| {
        Some(Member {
            id: node.id.as_ref()?.as_str().to_owned(),
            name: node.uname.as_ref()?.as_str().to_owned(),
        })
    });
    nodes.collect()
}

fn cluster_name(cluster: &Cluster<'_>) -> Option<String> {
    let identity = Identity::from_cib(cluster.cib).redacted(&cluster.secrets());
    identity.label().map(str::to_owned)
}

fn scanner(
    cluster: &Cluster<'_>,
    series: &Series<'_>,
    headers: &[Header],
    steps: &[Step],
    now: DateTime,
) -> LogScanner {
    let mut scanner = LogScanner::new(
        cluster,
        steps
            .iter()
            .rev()
            .find_map(|step| step.time)
            .unwrap_or(now.epoch_seconds()),
    );
    scanner.secrets.clone_from(&series.secrets);

    for header in headers {
        if let Some(time) = header.time {
            scanner.add_input(&series.files[header.file].name, time);
        }
    }
    for step in steps {
        for event in &step.events {
            if event.certainty == Certainty::Planned {
                scanner.planned.extend(event.resource.clone());
            }
            if let (Some(resource), Some(period)) =
                (&event.resource, event.failure.and_then(|it| it.period))
            {
                scanner.add_failure(resource, period);
            }
        }
    }
    scanner
}

/// Sorts the events of each step, names their file, and masks the secrets that were entered as names or values by mistake.
fn prepare(steps: &mut [Step], files: &[SavedCib], cluster: &Cluster<'_>) {
    let secrets = cluster.secrets();
    for step in steps {
        step.events
            .stable_sort_by_key(|event| (event.seconds.is_none(), event.seconds));
        for event in &mut step.events {
            event.file.clone_from(&files[step.file].name);
            event
                .resource
                .iter_mut()
                .chain(&mut event.node)
                .for_each(|name| secrets.hide_in_value(name));
            secrets.hide_in_message(&mut event.message);
            secrets.hide_in_message(&mut event.predicate);
        }

        for reason in &mut step.reasons {
            secrets.hide_in_message(&mut reason.text);
        }

        for (id, node) in &mut step.stranded {
            secrets.hide_in_value(id);
            secrets.hide_in_value(node);
        }

        for (id, nodes) in &mut step.serving {
            nodes
                .iter_mut()
                .flatten()
                .chain([id])
                .for_each(|name| secrets.hide_in_value(name));
        }
    }
}
