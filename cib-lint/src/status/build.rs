//! Builds the report: groups the diagnoses under their root causes, and redacts secrets.

mod groups;

use cib_model::Cluster;
use cib_model::cluster::{ActiveInstance, RecordedFailure};
use cib_model::drill::{Drill, PlanAction};
use cib_model::input::{Companions, HostFiles};
use cib_model::internal::{
    StableSort as _, assumes_votes, changed_cluster, lacks_quorum, with_files_of,
};
use cib_model::secrets::Secrets;
use cib_model::value::{self, DateTime};

use super::causes::{Investigator, Subject};
use super::diagnosis::Diagnosis;
use super::forecast::Forecast;
use super::health::Health;
use super::history::timeline::Timeline;
use super::risks::Risks;
use super::snapshot::{Snapshot, execution_date};
use super::subject::{Focus, concerns_node};
use super::{
    Consequence, FailedOperation, Next, Problem, StatusError, StatusOptions, StatusReport, Step,
    effect, headline, summary, wording,
};
use crate::drill::{PlacedInstance, Role};
use crate::linter::Config;
use crate::linter::core_checks::verdict::{FencingFindings, NodeVerdict};
use crate::linter::project::Project;
use crate::report::action::Action;
use crate::report::not_checked::unjudged;
use crate::text::sanitize::plain;

/// The maximum number of problems whose remedy is simulated.
const MAX_SIMULATED: usize = 5;

impl StatusReport {
    /// Diagnoses the state that the status section of a CIB records.
    pub fn of_project(project: &Project<'_>, options: &StatusOptions) -> Result<Self, StatusError> {
        Self::with_verdicts(
            project.cluster,
            |cluster| {
                FencingFindings::new(cluster, project.companions, project.hosts, project.config)
                    .verdicts
            },
            project.config,
            options,
        )
    }

    /// Diagnoses a saved input of the scheduler, which has no related files.
    pub(super) fn of_scheduler_input(
        cluster: &Cluster<'_>,
        options: &StatusOptions,
    ) -> Result<Self, StatusError> {
        let config = Config::for_release(Some(cluster.version));
        Self::with_verdicts(
            cluster,
            |cluster| {
                FencingFindings::new(cluster, &Companions::default(), HostFiles::NONE, &config)
                    .verdicts
            },
            &config,
            options,
        )
    }

    /// Builds the report. `verdicts` is called only for a CIB that has a status.
    pub(super) fn with_verdicts(
        cluster: &Cluster<'_>,
        verdicts: impl FnOnce(&Cluster<'_>) -> Vec<NodeVerdict>,
        config: &Config,
        options: &StatusOptions,
    ) -> Result<Self, StatusError> {
        check_complete(cluster)?;

        // A scheduler input is explained as of its own time.
        let now = Some(execution_date(cluster).map_or(options.now, DateTime::from_epoch_seconds));
        let at_own_time = (cluster.now() != now).then(|| {
            let copy = changed_cluster(cluster, cluster.parsed(), &config.agents);
            with_files_of(copy, cluster).at(now)
        });
        let cluster = at_own_time.as_ref().unwrap_or(cluster);

        let focus = Focus::find(cluster, options)?;
        let mut snapshot = Snapshot::new(cluster, options.now);
        snapshot.is_current |= options.is_current;
        snapshot.fencing_history = options.fencing_history.as_ref();
        let drill = Drill::at(cluster, snapshot.now, 0);
        let forecast = Forecast::new(&snapshot, &drill);
        let investigator = Investigator::new(&snapshot, &forecast, &drill, options.commands);
        let services = focus.services(&snapshot);
        let of_resource = matches!(focus, Focus::Resource(_)).then_some(&services[..]);
        let placement = of_resource
            .and_then(<[_]>::first)
            .map(|it| summary::placement(&investigator, *it));
        let diagnoses = investigator.diagnose(&services);
        let mut groups = groups::by_root_cause(&snapshot, diagnoses, of_resource);
        if let Focus::Node(node) = focus {
            groups.retain(|group| group.iter().any(|it| concerns_node(&snapshot, it, node)));
        }
        // A fence device alone takes no service down, so it must not be named as the first cause of an outage.
        groups.stable_sort_by_key(|group| {
            let is_device = |it: &Diagnosis<'_>| it.subject.is_fence_device(&snapshot);
            (!group[0].is_alarm, group.iter().all(is_device))
        });
        let builder = Builder {
            snapshot: &snapshot,
            forecast: &forecast,
            config,
            secrets: cluster.secrets(),
        };
        let risks = Risks::find(&investigator, &groups, &verdicts(cluster));
        if groups.len() > MAX_SIMULATED {
            log::debug!("limit: only the commands for {MAX_SIMULATED} problems are simulated");
        }

        let state = match focus {
            Focus::Node(node) => headline::of_node(&investigator, node, &groups),
            Focus::Resource(resource) => headline::of_resource(&investigator, resource, &groups),
            Focus::Cluster => headline::of_cluster(&investigator, &groups),
        };
        let problems = groups.iter().enumerate();
        Ok(Self {
            pacemaker: cluster.version.to_string(),
            summary: builder.message(&state.text),
            now: builder.now(),
            next: builder.next(&investigator, &groups),
            problems: problems
                .map(|(at, it)| builder.problem(it, at < MAX_SIMULATED))
                .collect(),
            risks: builder.messages(&risks.with_advice()),
            placement: builder.messages(&placement.unwrap_or_default()),
            history: None,
            incidents: Vec::new(),
            timeline: Timeline::default(),
            cluster_name: None,
            is_verbose: options.is_verbose,
            not_checked: Vec::from_iter(
                assumes_votes(&drill).then(|| unjudged::equal_votes(cluster)),
            ),
            probe: None,
            health: builder.health(Health::new(&investigator, &groups, risks, &state)),
        })
    }
}

pub(super) fn check_complete(cluster: &Cluster<'_>) -> Result<(), StatusError> {
    let name = || plain(cluster.parsed().source.name()).into_owned();
    if cluster.node_statuses().is_empty() {
        if lacks_quorum(cluster) {
            return Err(StatusError::NoQuorum);
        }
        return Err(StatusError::NoStatus(name()));
    }
    // An outage counts even if ACLs hide other objects.
    let has_objects =
        (cluster.knows_resources() && cluster.knows_constraints()) || cluster.is_filtered();
    if cluster.nodes().is_some() && cluster.knows_options() && has_objects {
        Ok(())
    } else {
        Err(StatusError::Incomplete(name()))
    }
}

struct Builder<'b, 'v> {
    snapshot: &'b Snapshot<'v>,
    forecast: &'b Forecast<'v>,
    config: &'b Config,
    secrets: Secrets<'v>,
}

impl Builder<'_, '_> {
    fn value(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.secrets.hide_in_value(&mut text);
        text
    }

    fn message(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.secrets.hide_in_message(&mut text);
        text
    }

    fn messages(&self, texts: &[String]) -> Vec<String> {
        texts.iter().map(|it| self.message(it)).collect()
    }

    fn health(&self, mut health: Health) -> Health {
        health.caveat = self.message(&health.caveat);
        health.main_risk = health.main_risk.map(|it| self.message(&it));
        health.risks.implied = health.risks.implied.map(|it| self.message(&it));
        health.maintenance = health.maintenance.map(|it| self.message(&it));
        for (id, _) in &mut health.fail_counts {
            self.secrets.hide_in_value(id);
        }
        health
    }

    fn now(&self) -> Vec<PlacedInstance> {
        let is_counted = |it: &ActiveInstance<'_>| !self.snapshot.is_on_lost_guest(it);
        let active = self
            .snapshot
            .active
            .iter()
            .filter(|it| is_counted(it))
            .map(|active| PlacedInstance {
                resource: self.value(active.resource),
                instance: active.instance,
                node: Some(self.value(active.node)),
                host: None,
                is_blocked: false,
                bundle: None,
                role: match active.role {
                    value::Role::Promoted => Role::Promoted,
                    value::Role::Unpromoted => Role::Unpromoted,
                    value::Role::Started | value::Role::Stopped => Role::Started,
                },
            });
        let services = self.snapshot.services.iter();
        let stopped = services
            .filter(|it| !it.instances.iter().any(is_counted))
            .map(|device| PlacedInstance {
                resource: self.value(device.id()),
                instance: None,
                host: None,
                is_blocked: false,
                bundle: None,
                node: None,
                role: Role::Stopped,
            });
        let mut now: Vec<_> = active.chain(stopped).collect();
        now.stable_sort_by(|one, other| {
            (&one.resource, one.instance, &one.node).cmp(&(
                &other.resource,
                other.instance,
                &other.node,
            ))
        });
        now
    }

    fn next(&self, investigator: &Investigator<'_, '_>, groups: &[Vec<Diagnosis<'_>>]) -> Next {
        let doubt = investigator.doubt();
        let doubt = doubt.as_deref();
        let messages = summary::next(investigator, groups);
        let forecast = self.forecast;
        let mut fenced: Vec<_> = forecast
            .fenced
            .iter()
            .map(|it| self.value(it.node))
            .collect();
        fenced.stable_sort();
        Next {
            known: doubt.is_none(),
            reason: doubt.map(|it| self.message(it)),
            fenced,
            actions: forecast
                .actions
                .iter()
                .filter(|_| doubt.is_none())
                .map(|it| self.action(it))
                .collect(),
            messages: self.messages(&messages),
            short_messages: self.messages(&summary::without_causes(investigator, groups, messages)),
        }
    }

    fn action(&self, action: &PlanAction<'_>) -> Action {
        Action {
            resource: self.value(action.resource),
            instance: action.instance,
            action: action.kind,
            from: action.from.map(|it| self.value(it)),
            to: action.to.map(|it| self.value(it)),
            disruptive: action.kind.is_disruptive(),
            direct: true,
            reason: String::new(),
            chain: Vec::new(),
            causes: Vec::new(),
            step: None,
            sequence: 0,
        }
    }

    fn resource(&self, subject: &Subject) -> Option<String> {
        match subject {
            Subject::Service(index) => Some(self.value(self.snapshot.services[*index].id())),
            Subject::Orphan(id) => Some(self.value(id)),
            Subject::Cluster | Subject::Node(_) => None,
        }
    }

    /// Converts a root cause and its consequences.
    fn problem(&self, group: &[Diagnosis<'_>], is_simulated: bool) -> Problem {
        let root = &group[0];
        let explanation = &group[0].explanation;
        let consequences = group[1..].iter().filter_map(|diagnosis| {
            Some(Consequence {
                resource: self.resource(&diagnosis.subject)?,
                state: diagnosis.state,
                message: self.message(&diagnosis.explanation.message),
                line: diagnosis.explanation.line,
                is_fence_device: diagnosis.subject.is_fence_device(self.snapshot),
            })
        });
        Problem {
            resource: self.resource(&root.subject),
            node: match &root.subject {
                Subject::Node(name) => Some(self.value(name)),
                _ => None,
            },
            state: root.state,
            alarm: root.is_alarm,
            cause: explanation.cause,
            message: self.message(&explanation.message),
            line: explanation.line,
            failures: explanation
                .failures
                .iter()
                .map(|it| self.failure(it))
                .collect(),
            log: Vec::new(),
            step: self.step(root, is_simulated),
            consequences: consequences.collect(),
            is_fence_device: root.subject.is_fence_device(self.snapshot),
        }
    }

    fn failure(&self, failure: &RecordedFailure<'_>) -> FailedOperation {
        let time = failure.failure.operation.time();
        FailedOperation {
            resource: self.value(failure.resource),
            operation: wording::operation(failure).to_owned(),
            node: self.value(failure.node),
            time: time.map(|it| DateTime::from_epoch_seconds(it).to_string()),
            result: failure.failure.words(),
            exit_reason: failure.exit_reason.clone(),
            period: self.snapshot.period_of(failure),
        }
    }

    fn step(&self, root: &Diagnosis<'_>, is_simulated: bool) -> Option<Step> {
        let remedy = root.explanation.remedy.as_ref()?;
        let effect = if is_simulated && !remedy.edits.is_empty() {
            effect::simulate(
                self.snapshot,
                self.forecast,
                self.config,
                &remedy.edits,
                root,
            )
        } else {
            remedy.effect.clone()
        };
        Some(Step {
            advice: self.message(&remedy.advice),
            commands: remedy.commands.iter().map(|it| self.value(it)).collect(),
            effect: effect.map(|it| self.message(&it)),
        })
    }
}
