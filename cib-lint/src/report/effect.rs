//! The effect of a suggestion on the running cluster, as data and as a phrase. The data is part of the JSON report.

use cib_model::Cluster;
use cib_model::change::Impact;
use cib_model::diff::{ActionKind, Change, Diff, Effects, Harm, Outage, PropertyKind};
use cib_model::internal::{Phase, in_key_order, lost_failover, predictions};
use cib_model::secrets::Secrets;
use cib_model::text::{prose_list, quote_value, truncated_list};
use foldhash::{HashMap, HashSet};
use serde::Serialize;

/// The maximum number of names after one verb.
const MAX_NAMED: usize = 5;

/// What the cluster does when a command or a fix is applied. Fence devices do not count as services.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Effect {
    /// A phrase that can follow "this", such as "restarts `vip` and `db`". `None` if nothing happens.
    pub(crate) summary: Option<String>,
    /// Why the effect was not simulated, as a clause that can follow "because".
    pub(crate) reason: Option<String>,
    actions: Vec<ServiceAction>,
    fenced: Vec<String>,
    unfenced: Vec<String>,
    /// Whether the finding has no command because of this effect.
    #[serde(rename = "withheld")]
    pub(crate) is_withheld: bool,
    /// Whether a fix with this effect is not safe.
    #[serde(skip)]
    pub(crate) is_disruptive: bool,
    /// A phrase such as "would leave `db` running nowhere", unless the change asks to stop a service.
    #[serde(skip)]
    pub(crate) unintended_outage: Option<String>,
    /// Whether a comparison has shown that only operations differ.
    #[serde(skip)]
    pub(crate) is_limited_to_operations: bool,
}

/// An action on a service, as a part of an [`Effect`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ServiceAction {
    /// One of `start`, `stop`, `restart`, `reload`, `move`, `migrate`, `promote` and `demote`.
    pub action: &'static str,
    /// The id of the primitive.
    pub resource: String,
    /// The node on which the resource runs before.
    pub from: Option<String>,
    /// The node on which the resource runs afterwards.
    pub to: Option<String>,
    #[serde(skip)]
    kind: ActionKind,
}

impl Effect {
    /// Returns whether the effect was simulated. If not, the lists are empty.
    pub fn is_simulated(&self) -> bool {
        self.reason.is_none()
    }

    /// Returns the actions on services.
    pub fn actions(&self) -> &[ServiceAction] {
        &self.actions
    }

    /// Returns the nodes that are fenced.
    pub fn fenced(&self) -> &[String] {
        &self.fenced
    }

    /// Returns the nodes that are unfenced.
    pub fn unfenced(&self) -> &[String] {
        &self.unfenced
    }

    /// Returns the effect that a comparison predicts or, if it predicts none, that its differences imply.
    pub(crate) fn of(diff: &Diff, [old, new]: [&Cluster<'_>; 2]) -> Self {
        let is_service =
            |id: &str| old.fence_device(id).is_none() && new.fence_device(id).is_none();
        let mut effect = Self::default();
        let mut clauses = Vec::new();
        for prediction in predictions(diff) {
            let phase = prediction.phase;
            let mut own = match (prediction.effects, phase) {
                (Ok(effects), _) => Self::simulated(effects, is_service),
                (Err(_), _) if effect.reason.is_some() => continue,
                (Err(_), Phase::WithAllNodes) => Self {
                    summary: Some("may affect the failover".to_owned()),
                    ..Self::default()
                },
                (Err(unknown), _) => {
                    let impacts = diff
                        .changes
                        .iter()
                        .flat_map(|change| Impact::of_difference(old, change));
                    Self::implied(impacts).because(&unknown.reason)
                }
            };
            clauses.extend(own.summary.take().map(|summary| phase.qualify(&summary)));

            if phase == Phase::Now {
                effect = own;
            } else {
                let outage = own.unintended_outage.map(|outage| phase.qualify(&outage));
                effect.unintended_outage = effect.unintended_outage.or(outage);
                effect.reason = effect.reason.or(own.reason);
                effect.is_disruptive |= own.is_disruptive;
            }
        }

        // This shows only at the next failure, so it is no disruption.
        if let Some((service, node)) =
            predictions(diff).find_map(|prediction| lost_failover(prediction.events))
        {
            clauses.push(format!(
                "keeps {} from surviving the failure of {}",
                quote_value(service),
                quote_value(node)
            ));
        }
        effect.summary = join(&clauses);
        effect.is_limited_to_operations = are_limited_to_operations(&diff.changes);
        effect
    }

    /// Returns the effect of the actions of one phase.
    fn simulated(effects: &Effects, is_service: impl Fn(&str) -> bool) -> Self {
        let actions: Vec<_> = effects
            .actions
            .iter()
            .filter(|it| is_service(&it.resource))
            .collect();
        let unfenced: Vec<_> = effects.unfenced.iter().map(|it| it.node.clone()).collect();

        let mut by_kind: HashMap<_, Vec<_>> = HashMap::default();
        for action in &actions {
            by_kind
                .entry((action.kind, !action.is_outage))
                .or_default()
                .push(action.resource.clone());
        }

        let mut clauses = Vec::from_iter(clause("fences", &effects.fenced, ""));
        clauses.extend(clause(
            "may complete the pending fencing of",
            &effects.pending_fencing,
            "",
        ));
        clauses.extend(
            in_key_order(&by_kind)
                .into_iter()
                .filter_map(|(key, ids)| match key {
                    (ActionKind::Stop, true) => clause("stops some instances of", ids, ""),
                    (kind, _) => clause(&format!("{}s", kind.name()), ids, ""),
                }),
        );
        clauses.extend(clause("unfences", &unfenced, ""));

        let actions = actions.into_iter().map(|planned| ServiceAction {
            action: planned.kind.name(),
            resource: planned.resource.clone(),
            from: planned.from.clone(),
            to: planned.to.clone(),
            kind: planned.kind,
        });
        Self {
            is_disruptive: !clauses.is_empty(),
            summary: join(&clauses),
            actions: actions.collect(),
            fenced: effects.fenced.clone(),
            unfenced,
            unintended_outage: unintended_outage(&effects.outages),
            ..Self::default()
        }
    }

    /// Returns the effect that the kinds of changes imply.
    pub(crate) fn implied(impacts: impl Iterator<Item = Impact>) -> Self {
        let impacts: Vec<_> = impacts.collect();
        let mut stops = Vec::new();
        let mut restarts = Vec::new();
        for impact in &impacts {
            match impact {
                Impact::Stop(id) => stops.push(id.clone()),
                Impact::Restart(id) => restarts.push(id.clone()),
                _ => {}
            }
        }

        let mut clauses = Vec::from_iter(clause("stops", &stops, ", and what depends on it"));
        clauses.extend(clause("restarts", &restarts, ", and what depends on it"));
        if impacts.contains(&Impact::Unfencing) {
            clauses.push("restarts all resources that need unfencing".to_owned());
        }
        let is_disruptive = !clauses.is_empty();
        if impacts.contains(&Impact::Placement) {
            clauses.push("can start, stop or move resources".to_owned());
        }
        Self {
            summary: join(&clauses),
            is_disruptive,
            ..Self::default()
        }
    }

    /// Returns the part of this effect that takes services down, if there is one.
    pub(crate) fn of_stopped_services(&self) -> Option<Self> {
        let mut actions = self.actions.clone();
        actions.retain(|it| it.kind == ActionKind::Stop);
        let stopped: Vec<_> = actions.iter().map(|it| it.resource.clone()).collect();
        let summary = self
            .unintended_outage
            .clone()
            .or_else(|| clause("stops", &stopped, ""))?;
        Some(Self {
            summary: Some(summary),
            actions,
            is_disruptive: true,
            unintended_outage: self.unintended_outage.clone(),
            ..Self::default()
        })
    }

    /// Records why the effect was not simulated.
    pub(crate) fn because(mut self, reason: &str) -> Self {
        self.reason = Some(reason.to_owned());
        self
    }

    /// Records that there is no command, because it would do this harm.
    pub(crate) fn withhold(&mut self, harm: &str) {
        self.summary = Some(format!("{harm}, so there is no command"));
        self.is_withheld = true;
    }

    pub(crate) fn redacted(mut self, secrets: &Secrets<'_>) -> Self {
        for text in self.summary.iter_mut().chain(&mut self.reason) {
            secrets.hide_in_message(text);
        }
        let actions = self.actions.iter_mut();
        let names =
            actions.flat_map(|it| [Some(&mut it.resource), it.from.as_mut(), it.to.as_mut()]);
        for name in names
            .flatten()
            .chain(&mut self.fenced)
            .chain(&mut self.unfenced)
        {
            secrets.hide_in_value(name);
        }
        self
    }
}

/// Returns whether only operations differ.
pub(crate) fn are_limited_to_operations(changes: &[Change]) -> bool {
    let mut properties = changes.iter().flat_map(|change| &change.properties);
    properties.all(|changed| changed.property == PropertyKind::Operation)
}

fn unintended_outage(outages: &[Outage]) -> Option<String> {
    if outages.iter().any(|outage| outage.is_requested) {
        return None;
    }
    [
        (Harm::RunsNowhere, " running nowhere"),
        (Harm::NotPromoted, " promoted nowhere"),
    ]
    .into_iter()
    .find_map(|(harm, state)| {
        let alike = outages.iter().filter(|outage| outage.harm == harm);
        let names: Vec<_> = alike.map(|outage| outage.resource.clone()).collect();
        clause("would leave", &names, state)
    })
}

/// Returns a verb with its objects, each named once. `None` if there are none.
pub(crate) fn clause(verb: &str, names: &[String], rest: &str) -> Option<String> {
    let mut seen = HashSet::default();
    let names: Vec<_> = names
        .iter()
        .filter(|it| seen.insert(*it))
        .map(|it| quote_value(it))
        .collect();
    let rest = if names.len() > 1 {
        rest.replace(" it", " them")
    } else {
        rest.to_owned()
    };
    let names = match names.len() {
        0 => return None,
        1..=MAX_NAMED => prose_list(names, "and"),
        _ => truncated_list(names.into_iter(), MAX_NAMED - 1),
    };
    Some(format!("{verb} {names}{rest}"))
}

fn join(clauses: &[String]) -> Option<String> {
    (!clauses.is_empty()).then(|| clauses.join("; "))
}
