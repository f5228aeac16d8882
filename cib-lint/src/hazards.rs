//! Reviews a change that a program is about to write: does it harm the running cluster?
//!
//! This is the comparison of `cib-lint diff`, but of the later failures it simulates only those of nodes.
//!
//! ```
//! use cib_lint::hazards::{ChangeReview, HazardKind};
//! use cib_lint::{Config, Linter, SourceFile};
//!
//! let old = "node 1: a\nprimitive web systemd:nginx\nproperty cib-bootstrap-options: stonith-enabled=false\n";
//! let new = SourceFile::new("new.crm", format!("{old}location ban web -inf: a\n"));
//! let old = SourceFile::new("old.crm", old);
//! let review = ChangeReview::new(&[old], &[new], &Linter::new(Config::standard()))?;
//! assert_eq!(review.hazards[0].kind, HazardKind::ServiceStops);
//! # Ok::<(), cib_lint::compare::CompareError>(())
//! ```

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use cib_model::diff::{Action, ActionKind, DiffOptions, Effects};
use cib_model::internal::{FailoverCheck, lost_failover};
use cib_model::text::{quote_value, truncated_list};
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile};
use cib_rules::internal::ids;
use serde::Serialize;

use crate::compare::build::{self, Comparison};
use crate::compare::machines::changed_machines;
use crate::compare::{CompareError, DiffReport};
use crate::fencing::{FencingReport, Outcome};
use crate::linter::Linter;
use crate::status::pending_fencing;

/// The maximum number of services that a message names.
const MAX_NAMES: usize = 6;
const RACE_RULES: [&str; 2] = [ids::FENCE_RACE, ids::FENCE_DELAYS_EQUAL];

/// The result of reviewing a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ChangeReview {
    /// The harms and risks, the worst first. Empty only if the change is predicted, and has none.
    pub hazards: Vec<Hazard>,
    /// The changes, and the actions that they cause.
    pub comparison: DiffReport,
}

/// A harm or risk of a change. Secrets are masked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Hazard {
    /// The kind of the harm or risk.
    pub kind: HazardKind,
    /// The description: lower case, no full stop.
    pub message: String,
    /// The node that is fenced, for the two kinds that fence one.
    pub node: Option<String>,
}

impl Hazard {
    /// Returns the hazard of a change that cannot be predicted, such as after a [`CompareError`].
    pub fn unpredicted(reason: &dyn fmt::Display) -> Self {
        HazardKind::Unpredicted.with_message(format!(
            "the effect on running services is not checked, because {reason}"
        ))
    }
}

/// The kind of a [`Hazard`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum HazardKind {
    /// A node that is online is fenced at once.
    OnlineNodeFenced,
    /// A running service stops, restarts or is demoted.
    ServiceStops,
    /// A node can no longer be fenced.
    FencingLost,
    /// Two nodes now fence each other at the same time in a split.
    FenceRace,
    /// The node that survived a split is no longer sure to.
    SurvivorChanges,
    /// The fencing of a node switches another machine.
    MachineChanges,
    /// A node that has crashed, or was never seen, is fenced at once.
    LostNodeFenced,
    /// A service moves to another node, as when a tie falls the other way.
    ServiceMoves,
    /// The actions of the cluster cannot be predicted.
    Unpredicted,
    /// A service no longer survives the failure of a node. This is checked for changed constraints, and for all fixes.
    FailoverLost,
}

impl HazardKind {
    /// Returns whether a program should refuse the change unless the user insists. The other kinds get a warning.
    pub fn is_harm(self) -> bool {
        matches!(
            self,
            Self::OnlineNodeFenced
                | Self::ServiceStops
                | Self::FencingLost
                | Self::FenceRace
                | Self::FailoverLost
        )
    }

    fn with_message(self, message: String) -> Hazard {
        Hazard {
            kind: self,
            message,
            node: None,
        }
    }
}

impl ChangeReview {
    /// Reviews a change, with the arguments of [`DiffReport::new`]. `new` should keep the status section of `old`,
    /// which shows the fencing that is only waiting for a working device.
    pub fn new(
        old: &[SourceFile],
        new: &[SourceFile],
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        let mut options = build::options(linter);
        FailoverCheck::Constraints.limit(&mut options);
        Self::with_options(old, new, linter, options)
    }

    /// Like [`new`](Self::new), but checks the failover after any change: a fix can also put an option or an attribute into effect.
    pub(crate) fn of_fix(
        old: &[SourceFile],
        new: &[SourceFile],
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        let mut options = build::options(linter);
        FailoverCheck::AllChanges.limit(&mut options);

        // The user may have selected other rules than those that find a race.
        let mut config = linter.config().clone();
        config.rules = RACE_RULES
            .iter()
            .filter_map(|id| cib_rules::find(id))
            .collect();
        Self::with_options(old, new, &Linter::new(config), options)
    }

    fn with_options(
        old: &[SourceFile],
        new: &[SourceFile],
        linter: &Linter,
        options: DiffOptions,
    ) -> Result<Self, CompareError> {
        // Without a time, no failure has expired.
        let now = options.now.unwrap_or(DateTime::from_epoch_seconds(0));

        build::load(old, new, linter, |old, new| {
            let diff = old.compare(new, &old.with_files(new, options))?;
            let comparison = Comparison::new(old, new, diff, linter);

            let mut hazards =
                fenced_nodes(&comparison, old.project.cluster, new.project.cluster, now);
            hazards.extend(weaker_fencing(&comparison));
            if let Some((service, node)) = lost_failover(&comparison.diff) {
                hazards.push(HazardKind::FailoverLost.with_message(format!(
                    "{} no longer survives the failure of {}",
                    quote_value(service),
                    quote_value(node)
                )));
            }
            match &comparison.diff.effects {
                Ok(effects) => {
                    hazards.extend(disturbed_services(effects, old.project.cluster, now));
                }
                // A cluster that lists no nodes has never run.
                Err(_)
                    if old.project.cluster.nodes().is_none()
                        && old.project.cluster.node_statuses().is_empty() => {}
                Err(reason) => hazards.push(Hazard::unpredicted(reason)),
            }

            hazards.sort_by_key(|hazard| hazard.kind);
            for hazard in &mut hazards {
                new.project.secrets.hide_in_message(&mut hazard.message);
                if let Some(node) = &mut hazard.node {
                    new.project.secrets.hide_in_value(node);
                }
            }

            Ok(Self {
                hazards,
                comparison: comparison.report,
            })
        })
    }
}

/// Returns the nodes that are fenced as soon as the change is applied.
fn fenced_nodes(
    comparison: &Comparison,
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    now: DateTime,
) -> Vec<Hazard> {
    let mut reasons = BTreeMap::new();
    for node in comparison
        .diff
        .effects
        .iter()
        .flat_map(|effects| &effects.fenced)
    {
        reasons.insert(node.clone(), "its recorded state requires that".to_owned());
    }

    // The comparison leaves out fencing that is already due, as after a failed stop. A new or corrected device lets
    // it succeed.
    for (node, reason) in pending_fencing(new, now) {
        if reasons.contains_key(&node) || changes_fencing_of(comparison, &node) {
            reasons.insert(node, reason);
        }
    }

    let statuses = old.node_statuses();
    let mut hazards = Vec::new();
    for (node, reason) in reasons {
        let is_online = statuses.iter().any(|status| {
            status.name.eq_ignore_ascii_case(&node) && status.state.is_online() == Some(true)
        });
        let (kind, state) = if is_online {
            (HazardKind::OnlineNodeFenced, "online")
        } else {
            (HazardKind::LostNodeFenced, "lost")
        };
        let message = format!(
            "the {state} node {} is fenced at once, because {reason}",
            quote_value(&node)
        );
        hazards.push(Hazard {
            kind,
            message,
            node: Some(node),
        });
    }
    hazards
}

/// Returns whether a change concerns the way in which a node is fenced, or one of its devices.
fn changes_fencing_of(comparison: &Comparison, name: &str) -> bool {
    let changes = &comparison.report.changes;
    let Some((old, new)) = &comparison.fencing else {
        return !changes.is_empty();
    };
    let [before, after] =
        [old, new].map(|report| report.nodes.iter().find(|node| node.name == name));

    let mut devices = after
        .iter()
        .flat_map(|node| &node.ways)
        .flat_map(|way| &way.devices);
    before != after || devices.any(|device| changes.iter().any(|change| change.id == device.name))
}

/// Returns the services that stop or move. Fence devices are no services.
fn disturbed_services(effects: &Effects, old: &Cluster<'_>, now: DateTime) -> Vec<Hazard> {
    // The recovery of a service that has failed everywhere is no harm.
    let instances = old.active_instances(now);
    let working: BTreeSet<_> = instances
        .iter()
        .filter(|instance| instance.failure.is_none())
        .map(|instance| instance.resource)
        .collect();
    let is_service = |id: &&str| {
        old.fence_device(id).is_none()
            && (working.contains(id) || instances.iter().all(|instance| instance.resource != *id))
    };
    let services_with = |is_wanted: &dyn Fn(&Action) -> bool| -> BTreeSet<&str> {
        effects
            .actions
            .iter()
            .filter(|action| is_wanted(action))
            // The fencing of that node is a hazard of its own.
            .filter(|action| {
                action
                    .from
                    .as_ref()
                    .is_none_or(|node| !effects.fenced.contains(node))
            })
            .map(|action| action.resource.as_str())
            .filter(is_service)
            .collect()
    };

    let moved =
        services_with(&|action| matches!(action.kind, ActionKind::Move | ActionKind::Migrate));
    let mut stopped = services_with(&|action| match action.kind {
        ActionKind::Stop => true,
        // A move also restarts what is ordered after the service.
        ActionKind::Restart | ActionKind::Demote => {
            !action.chain.iter().any(|id| moved.contains(id.as_str()))
        }
        _ => false,
    });
    stopped.extend(
        effects
            .outages
            .iter()
            .map(|outage| outage.resource.as_str())
            .filter(is_service),
    );

    let mut hazards = Vec::new();
    for (kind, verb, services) in [
        (HazardKind::ServiceStops, "stops or interrupts", stopped),
        (HazardKind::ServiceMoves, "moves", moved),
    ] {
        if services.is_empty() {
            continue;
        }

        let explained = effects.actions.iter().find(|action| {
            services.contains(action.resource.as_str()) && !action.reason.is_empty()
        });
        let cause = explained
            .map(|action| format!(" ({} {})", action.resource, action.reason))
            .unwrap_or_default();
        let names = truncated_list(services.into_iter().map(quote_value), MAX_NAMES);
        hazards.push(kind.with_message(format!("Pacemaker {verb} {names}{cause}")));
    }
    hazards
}

/// Returns the hazards that show only at the next failure.
fn weaker_fencing(comparison: &Comparison) -> Vec<Hazard> {
    let new_survivor = comparison
        .fencing
        .as_ref()
        .and_then(|(_, new)| survivor(new));

    let mut hazards = Vec::new();
    for consequence in &comparison.report.worse {
        let kind = match (consequence.kind, consequence.rule) {
            ("fencing", _) => HazardKind::FencingLost,
            // The rule also reports a race that starts only when someone repairs or enables a device.
            (_, Some(ids::FENCE_RACE)) if new_survivor.is_some() => continue,
            (_, Some(rule)) if RACE_RULES.contains(&rule) => HazardKind::FenceRace,
            _ => continue,
        };
        hazards.push(kind.with_message(consequence.message.clone()));
    }

    let Some((old, new)) = &comparison.fencing else {
        return hazards;
    };

    // Lost fencing and a race already imply this.
    if hazards.is_empty() {
        hazards.extend(changed_survivor(old, new));
    }

    for message in changed_machines(old, new) {
        hazards.push(HazardKind::MachineChanges.with_message(message));
    }
    hazards
}

fn changed_survivor(old: &FencingReport, new: &FencingReport) -> Option<Hazard> {
    let before = survivor(old)?;
    let after = match new.split.as_ref()?.outcome {
        Outcome::Either => "either node".to_owned(),
        _ => survivor(new)?,
    };
    (before != after).then(|| {
        HazardKind::SurvivorChanges
            .with_message(format!("{after} now survives a split (before: {before})"))
    })
}

/// Names the nodes that the delays protect in a split.
fn survivor(report: &FencingReport) -> Option<String> {
    let split = report.split.as_ref()?;
    let half = match split.outcome {
        Outcome::FirstWins => &split.halves[0],
        Outcome::SecondWins => &split.halves[1],
        _ => return None,
    };
    Some(truncated_list(
        half.nodes.iter().map(|node| quote_value(node)),
        MAX_NAMES,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::linter::Config;

    #[test]
    fn move_excuses_only_the_restarts_that_it_causes() {
        let old = "node 1: a\nnode 2: b\nprimitive db systemd:db\nprimitive app systemd:app\nprimitive web systemd:nginx
location l1 db 9: a\nlocation l2 app 9: a\nlocation l3 web 9: a\norder o Mandatory: db app\nproperty cib-bootstrap-options: stonith-enabled=false\n";
        let kinds = |new: &str| -> Vec<_> {
            let [old, new] = [old, new].map(|text| [SourceFile::new("cib.crm", text)]);
            let review = ChangeReview::new(&old, &new, &Linter::new(Config::default())).unwrap();
            review.hazards.iter().map(|hazard| hazard.kind).collect()
        };

        let moved = old.replace("db 9: a", "db 9: b");
        assert_eq!(kinds(&moved), [HazardKind::ServiceMoves]);
        assert_eq!(
            kinds(&moved.replace("nginx", "httpd")),
            [HazardKind::ServiceStops, HazardKind::ServiceMoves]
        );
    }
}
