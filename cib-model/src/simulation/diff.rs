//! Compares two configurations, and predicts what the cluster does when the new one replaces the old one.
//!
//! | module | step |
//! |---|---|
//! | `changes`, `shared` | compare the objects with their effective values, so that the form does not matter, and detect renames; show an inherited value once |
//! | `sites` | describes the place that a finding points at, independent of the form |
//! | `state`, `checksum` | separate what agents write; sum up the rest |
//! | `sections`, `retired` | give the new configuration the old state, without the nodes that leave |
//! | `effects` | runs the [drill's](crate::drill) scheduler, and links each action to the changes that cause it |
//! | `script` | does that for each step of a script |
//! | `outages`, `interruptions`, `unmanaged` | find the services that no longer work afterwards or between two steps, or are no longer managed |
//! | `unstarted` | finds the new services that do not start |
//! | `edited`, `unmodelled` | find the resources whose settings change, and the changed settings that nothing reads |
//! | `manual_stops` | finds the commands of a script that stop a managed resource without the cluster |
//! | `reach`, `resilience`, `recovery` | select the failures to simulate, and find those that have another outcome after the change |
//! | `new_nodes` | lets the nodes that a change adds join before these failures |
//! | `normal_operation`, `phases` | repeat the comparison with the maintenance ended, and with all nodes back |
//! | `traps` | finds changes that do more than they seem to |
//! | `freshness`, `new_status` | for a review: correct the outages with the status of the new export, if that is newer |
//! | `preconditions` | for a review: finds the state that an outage depends on |
//!
//! ```
//! use cib_model::diff::{ActionKind, Diff, DiffOptions};
//! use cib_model::{SourceFile, parse};
//!
//! let old = r#"<configuration><constraints/><nodes><node id="1" uname="a"/></nodes>
//!   <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
//!   <resources><primitive id="web" class="systemd" type="nginx"/></resources>
//! </configuration>"#;
//! let new = SourceFile::new("new.xml", old.replace("nginx", "httpd"));
//! let old = SourceFile::new("old.xml", old);
//! let diff = Diff::new(&parse(&old)?, &parse(&new)?, &DiffOptions::default())?;
//! assert_eq!(diff.changes[0].id, "web");
//! assert_eq!(diff.effects?.actions[0].kind, ActionKind::Restart);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod causes;
pub(crate) mod changes;
mod checksum;
mod edited;
mod effects;
pub(crate) mod failover;
mod freshness;
pub(crate) mod interruptions;
pub(crate) mod manual_stops;
mod new_nodes;
pub(crate) mod new_status;
pub(crate) mod normal_operation;
mod outages;
pub(crate) mod phases;
pub(crate) mod preconditions;
mod reach;
mod recovery;
pub(crate) mod resilience;
mod retired;
mod script;
pub(crate) mod sections;
mod shared;
pub(crate) mod sites;
pub(crate) mod state;
mod status;
mod traps;
pub(crate) mod unmanaged;
mod unmodelled;
mod unprinted;
pub(crate) mod unstarted;

pub use causes::Cause;
use causes::relations::Relations;
pub(crate) use causes::{is_in_digest, is_placement_setting};
pub use changes::{Change, ChangeKind, PropertyChange};
pub use checksum::checksum;
pub(crate) use checksum::checksum_of_cluster;
#[doc(hidden)]
pub use effects::StepEffects;
pub use effects::{Action, Effects, NotPredicted, Unfencing};
pub use outages::Outage;
pub use resilience::{EventChange, Harm, Scenario};
pub use script::apply_script;
pub use sections::Fragment;
use state::StateFilter;
pub use traps::{Trap, TrapKind};
pub use unmodelled::Unmodelled;

use crate::cib::Parsed;
use crate::cib::gap::assumption;
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::NodeFiles;
use crate::cluster::objects::Object;
pub use crate::cluster::objects::{ObjectKind, PropertyKind};
use crate::facts::Agent;
use crate::input::Translation;
use crate::readers::Operation;
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::simulation::drill::reconfigure::checkpoint::Checkpoint;
pub use crate::simulation::drill::steps::ActionKind;
use crate::value::{DateTime, Version};

/// The item of [`Diff::assumptions`] for a configuration whose rules have dates.
pub(crate) const OTHER_TIMES: &str =
    "what rules with dates do at other times is not checked; try those times with --now";

/// The settings of a comparison.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct DiffOptions {
    /// The Pacemaker release of the cluster. The default is the release that wrote the old configuration.
    pub pacemaker: Option<Version>,
    /// The time at which date rules are evaluated, in UTC. Without it, the effects of such rules are not predicted.
    pub now: Option<DateTime>,
    /// Agent metadata that overrides the built-in metadata. It does not affect which parameters can be reloaded.
    pub agents: Vec<Agent>,
    /// Whether to leave [`Diff::events`] empty. Simulating the failures takes most of the time.
    pub skips_failures: bool,
    /// The node on which a script runs, for commands that name none.
    pub local_node: Option<String>,
    /// Further values that [count as state](Change::is_state): `NAME`, `ID/NAME`, or the id of a constraint, with the
    /// wildcards of a shell. An invalid pattern matches nothing.
    pub ignored: Vec<String>,
    /// What the files of the nodes add to the old and the new configuration.
    pub(crate) node_files: [NodeFiles; 2],
    /// Set if [`Diff::events`] needs only what the failure of a node does to services.
    only_failover: Option<failover::FailoverCheck>,
}

impl DiffOptions {
    /// Uses what two clusters know from the files of their nodes, such as the settings of SBD.
    pub fn use_files_of(&mut self, old: &Cluster<'_>, new: &Cluster<'_>) {
        self.node_files = [old.node_files.clone(), new.node_files.clone()];
    }

    /// Interprets the old configuration with these options.
    pub(crate) fn old_cluster<'c>(&self, old: &'c Parsed<'c>) -> Cluster<'c> {
        let mut cluster = Cluster::with_agents(old, self.pacemaker, &self.agents).at(self.now);
        cluster.set_node_files(&self.node_files[0]);
        cluster
    }

    fn needs_failures<'c>(&self, clusters: [&'c Cluster<'c>; 2], changes: &[Change]) -> bool {
        self.only_failover != Some(failover::FailoverCheck::Never)
            && self.needs_all_nodes(clusters, changes)
    }

    /// Returns whether the changes are also simulated with the nodes that are absent now.
    fn needs_all_nodes<'c>(&self, clusters: [&'c Cluster<'c>; 2], changes: &[Change]) -> bool {
        !self.skips_failures
            && self
                .only_failover
                .is_none_or(|check| check.is_needed(clusters, changes))
    }
}

/// The differences between two configurations, and their consequences.
///
/// The value of a secret parameter is replaced by `******`. To redact secrets that also occur in other values, use
/// [`Secrets`](crate::secrets::Secrets).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Diff {
    /// The objects that differ: options and nodes, then resources, then constraints and the rest. State comes last.
    pub changes: Vec<Change>,
    /// The actions that the cluster takes when the new configuration is applied.
    pub effects: Result<Effects, NotPredicted>,
    /// The failures that have a better or worse outcome. Empty if the effects are not predicted.
    pub events: Vec<EventChange>,
    /// The changes that do more than they seem to.
    pub traps: Vec<Trap>,
    /// The changed settings whose effects are not known.
    pub unmodelled: Vec<Unmodelled>,
    /// The new services that do not start.
    #[doc(hidden)]
    pub unstarted: Vec<unstarted::Unstarted>,
    /// The parts that could not be compared, such as ``the parameter `passwd` of `ipmi1`, whose value is hidden``.
    pub not_compared: Vec<String>,
    /// The assumptions about the commands of a script.
    pub assumptions: Vec<&'static str>,
    /// The further consequences after a maintenance, and with all nodes back.
    later: Vec<phases::LaterPhase>,
    unknown_failures: Option<NotPredicted>,
}

/// Returns the objects that differ between two configurations. Unlike [`Diff::new`], this predicts nothing.
pub fn changes_between(old: &Cluster<'_>, new: &Cluster<'_>) -> Vec<Change> {
    StateFilter::new(old, &[]).separate(changes::compare(old, new).changes)
}

/// Finds the objects that differ, and marks those that are only state.
fn compare_objects(
    [old, new]: [&Cluster<'_>; 2],
    objects: [&[Object]; 2],
    options: &DiffOptions,
) -> Result<changes::Comparison, Fragment> {
    let mut comparison = changes::compare_objects([old, new], objects);
    // A script changes state on purpose.
    if !new.parsed().is_script {
        comparison.changes = StateFilter::new(old, &options.ignored).separate(comparison.changes);
    }
    sections::check(old, new, &comparison.changes)?;
    Ok(comparison)
}

impl Diff {
    /// Compares two configurations. The cluster starts from the status section of `old`, or from a cold start if it has none.
    ///
    /// # Errors
    ///
    /// [`Fragment`] if one of them is incomplete, so that its missing objects would appear as removed or added.
    pub fn new(
        old: &Parsed<'_>,
        new: &Parsed<'_>,
        options: &DiffOptions,
    ) -> Result<Self, Fragment> {
        Self::with_steps(old, new, None, options)
    }

    /// Like [`new`](Self::new). If `new` was parsed from a script that [`apply_script`] has applied to `old`, each
    /// change that reaches the running cluster is a step of its own.
    ///
    /// # Errors
    ///
    /// [`Fragment`] if one of the configurations is incomplete.
    pub fn with_steps(
        old: &Parsed<'_>,
        new: &Parsed<'_>,
        script: Option<&Translation>,
        options: &DiffOptions,
    ) -> Result<Self, Fragment> {
        let old = options.old_cluster(old);
        let new = changed_cluster(&old, new, &options.agents);
        let comparison = compare_objects([&old, &new], [old.objects(), new.objects()], options)?;
        Ok(Self::predict(
            &old,
            new.parsed(),
            comparison,
            script,
            options,
        ))
    }

    /// Like [`with_steps`](Self::with_steps), but reuses what earlier comparisons have computed for these clusters.
    ///
    /// # Errors
    ///
    /// [`Fragment`] if one of the configurations is incomplete.
    #[doc(hidden)]
    pub fn of_clusters(
        clusters: [&Cluster<'_>; 2],
        script: Option<&Translation>,
        options: &DiffOptions,
    ) -> Result<Self, Fragment> {
        // The options decide the release of both, and the files of their nodes.
        let old = options.old_cluster(clusters[0].parsed());
        let new = changed_cluster(&old, clusters[1].parsed(), &options.agents);
        let objects = [
            old.objects_shared_with(clusters[0]),
            new.objects_shared_with(clusters[1]),
        ];
        let comparison = compare_objects([&old, &new], objects, options)?;
        Ok(Self::predict(
            &old,
            new.parsed(),
            comparison,
            script,
            options,
        ))
    }

    /// Adds the consequences to the differences between two configurations.
    fn predict(
        old_cluster: &Cluster<'_>,
        new: &Parsed<'_>,
        comparison: changes::Comparison,
        script: Option<&Translation>,
        options: &DiffOptions,
    ) -> Self {
        let old = old_cluster.parsed();
        let mut diff = Self {
            changes: comparison.changes,
            effects: Ok(Effects::none(old_cluster)),
            events: Vec::new(),
            traps: Vec::new(),
            unmodelled: Vec::new(),
            unstarted: Vec::new(),
            later: Vec::new(),
            unknown_failures: None,
            not_compared: comparison.not_compared,
            assumptions: script.map_or_default(|it| it.assumptions.clone()),
        };
        let steps = script.map_or(&[][..], |it| &it.steps);
        let operations: Vec<_> = steps
            .iter()
            .filter_map(|it| it.operation.as_ref())
            .collect();
        let has_status = !old_cluster.node_statuses().is_empty();
        diff.add_assumptions(old_cluster, new, &operations);
        let has_attributes = steps.last().is_some_and(|it| it.has_attributes);
        let is_stepwise =
            steps.len() > 1 || !operations.is_empty() || (has_attributes && has_status);
        if diff.changes.is_empty() && !comparison.is_reordered && !is_stepwise {
            return diff;
        }

        let mut applied = sections::apply(old, new);
        retired::remove_nodes(&mut applied, old_cluster, new, options);
        let mut applied = changed_cluster(old_cluster, &applied, &options.agents);
        applied.set_node_files(&options.node_files[1]);
        diff.unmodelled =
            unmodelled::find([old_cluster, &applied], &diff.changes, &options.ignored);
        let at_once = Reconfiguration::start(old_cluster, options.now)
            .and_then(|mut it| it.apply(&applied, None).map(|()| it));
        // The order of resources breaks ties in the scheduler. It is worth showing only if it might move something.
        if comparison.is_reordered && at_once.as_ref().is_ok_and(Reconfiguration::has_moves) {
            let end = diff.changes.partition_point(|change| !change.is_state);
            diff.changes.insert(end, Change::resource_order());
        }
        let result = at_once.map_err(NotPredicted::from).map(|plan| {
            let effects = Effects::new(&plan, [old_cluster, &applied], &diff.changes);
            (plan, effects)
        });
        let (end, played) = match is_stepwise
            .then(|| script::simulate(old_cluster, steps, &diff.changes, options))
        {
            Some(Ok((end, effects))) => (end, Some(Ok(effects))),
            Some(Err(reason)) => (Checkpoint::default(), Some(Err(reason))),
            None => Default::default(),
        };
        let parsed = script::parse_steps(old, steps, end.needed());
        let clusters = script::interpret(&parsed, old_cluster, options);
        let result = if let Some(played) = played {
            let needs_steps = operations
                .iter()
                .any(|it| !matches!(it, Operation::Cleanup(_)));
            let at_once = result
                .ok()
                .map(|(_, effects)| effects)
                .filter(|_| !needs_steps);
            played.and_then(|effects| {
                Ok((
                    Reconfiguration::start(old_cluster, options.now)?.resume(&end, &clusters)?,
                    script::simplest(effects, at_once),
                ))
            })
        } else {
            result
        };
        match result {
            Ok((reconfiguration, effects)) => {
                let clusters = [old_cluster, &applied];
                diff.add_effects(effects, &reconfiguration, clusters, options);
                if options.needs_failures(clusters, &diff.changes) {
                    let relations = operations
                        .is_empty()
                        .then(|| Relations::new(clusters, &diff.changes));
                    let failures = new_nodes::compare_failures(
                        &reconfiguration,
                        clusters,
                        &diff.changes,
                        relations.as_ref(),
                        options,
                    );
                    (diff.events, diff.unknown_failures) = (failures.changed, failures.unknown);
                }
            }
            Err(_) if diff.changes.is_empty() && !is_stepwise => {}
            Err(reason) => diff.effects = Err(reason),
        }
        diff.traps = traps::find(
            old_cluster,
            &applied,
            &diff.changes,
            diff.effects.as_ref().ok(),
        );
        if !options.skips_failures && !diff.changes.is_empty() {
            diff.add_later_phases([old_cluster, &applied], steps, options);
        }
        diff
    }

    /// Records the actions, and the services that do not work or are not managed afterwards.
    fn add_effects(
        &mut self,
        mut effects: Effects,
        reconfiguration: &Reconfiguration<'_, '_>,
        clusters: [&Cluster<'_>; 2],
        options: &DiffOptions,
    ) {
        if let Some(judgements) = outages::judge(reconfiguration) {
            effects.outages =
                outages::find(&judgements, clusters[1], &self.changes, &effects.stopped);
            effects.unmanaged = unmanaged::find(&judgements, &self.changes);
            if !options.skips_failures && options.only_failover.is_none() {
                self.unstarted = unstarted::find(&judgements[1], clusters, &self.changes, options);
            }
        }
        self.effects = Ok(effects);
    }

    fn add_assumptions(
        &mut self,
        cluster: &Cluster<'_>,
        new: &Parsed<'_>,
        operations: &[&Operation],
    ) {
        let old = cluster.parsed();
        let has_status = !cluster.node_statuses().is_empty();
        if !self.changes.is_empty()
            && new
                .cib
                .scoped_rules()
                .iter()
                .any(|scoped| scoped.rule().date_expressions().next().is_some())
        {
            self.assumptions.push(OTHER_TIMES);
        }
        if !self.changes.is_empty() && (assumption(old).is_some() || assumption(new).is_some()) {
            self.assumptions.push("assumed: there is no second set of options or parameters, which pcs would not print");
        }
        let is_refresh = |operation: &&Operation| matches!(operation, Operation::Cleanup(cleanup) if cleanup.is_refresh);
        if !self.changes.is_empty() && operations.iter().any(is_refresh) {
            self.assumptions.push(
                "assumed: a refresh finds each resource running as it is then defined; otherwise Pacemaker starts it, and the old one keeps running unmanaged",
            );
        }
        self.assumptions.extend(
            operations
                .iter()
                .filter_map(|operation| script::assumption(operation, has_status)),
        );
        self.assumptions
            .extend(script::quorum_assumption(cluster, operations));
        self.assumptions.sort_unstable();
        self.assumptions.dedup();
    }
}
