//! Lists the states that can keep a service from running, and ends each in a copy of the CIB.

use std::collections::BTreeSet;

use super::Precondition;
use crate::cib::{Attr, AttributeSet, Cib, Expression, Node, NvPair, ScopedRule, TicketState};
use crate::cluster::{Cluster, FailureBan};
use crate::simulation::diff::new_nodes::{absent_nodes, join};
use crate::simulation::diff::normal_operation::overwrite;
use crate::simulation::drill::model::setters::attribute_setter;
use crate::text::hash::HashMap;
use crate::text::sort::in_key_order;
use crate::value::{Boolean, DateTime, Scalar as _, Score};

/// A state that may be a precondition of an outage.
pub(super) struct Candidate {
    pub(super) state: Precondition,
    /// The value to try for a missing attribute. `None` if its rules suggest none.
    value: Option<String>,
}

/// Returns the candidates of the `new` configuration, which has the status of the `old` one.
pub(super) fn find(old: &Cluster<'_>, new: &Cluster<'_>) -> Vec<Candidate> {
    let mut states = unavailable_nodes(old, new);
    states.extend(failures(new));
    let tickets = new.missing_tickets().into_iter();
    let tickets: BTreeSet<_> = tickets.map(|missing| missing.ticket).collect();
    for ticket in tickets {
        states.push(Precondition::MissingTicket(ticket.to_owned()));
    }

    let mut candidates: Vec<_> = states.into_iter().map(Candidate::new).collect();
    candidates.extend(missing_attributes(old, new));
    candidates
}

fn unavailable_nodes(old: &Cluster<'_>, new: &Cluster<'_>) -> Vec<Precondition> {
    let mut states = Vec::new();
    for name in absent_nodes(new) {
        states.push(match old.node(name) {
            Some(_) => Precondition::Offline(name.to_owned()),
            None => Precondition::NotJoined(name.to_owned()),
        });
    }

    for node in new.members().unwrap_or_default() {
        let is_in_standby = |cluster: &Cluster<'_>| {
            let standby = cluster.recorded_attribute(node, "standby");
            standby.is_some_and(|setting| Boolean::read(setting.value.as_str()) == Ok(true))
        };
        if is_in_standby(old) && is_in_standby(new) {
            states.push(Precondition::Standby(node.name.to_string()));
        }
    }
    states
}

fn failures(cluster: &Cluster<'_>) -> Vec<Precondition> {
    let mut places = BTreeSet::new();
    for failure in cluster.recorded_failures(cluster.now.unwrap_or(DateTime::from_epoch_seconds(0)))
    {
        if failure.ban != FailureBan::Nowhere {
            places.insert((failure.resource, failure.node));
        }
    }
    for count in cluster.fail_counts() {
        if cluster.reached_threshold(&count, cluster.now).is_some() {
            places.insert((count.resource, count.node.name));
        }
    }

    let failure = |(resource, node): (&str, &str)| Precondition::Failure {
        resource: resource.to_owned(),
        node: node.to_owned(),
    };
    places.into_iter().map(failure).collect()
}

/// Returns the attributes that a location rule tests, but that no node has and no resource sets.
fn missing_attributes(old: &Cluster<'_>, new: &Cluster<'_>) -> Vec<Candidate> {
    let mut values: HashMap<&str, Option<String>> = HashMap::default();
    for scoped in new.scoped_rules() {
        let ScopedRule::Location(rule, _) = scoped else {
            continue;
        };
        let score = rule.score.as_ref().and_then(|score| score.get().ok());
        let is_ban = score.is_some_and(|score| score < Score::ZERO);
        for expression in rule.node_expressions() {
            if let Some(name) = &expression.attribute {
                let value = values.entry(name.as_str()).or_default();
                *value = value.take().or(welcome_value(expression, is_ban));
            }
        }
    }

    // If only the old files have an attribute, the change itself removes it.
    let is_shown = |name: &str| {
        [old, new].into_iter().any(|cluster| {
            let mut nodes = cluster.nodes().unwrap_or_default().iter();
            nodes.any(|node| cluster.recorded_attribute(node, name).is_some())
                || attribute_setter(cluster, name).is_some()
        })
    };
    values.retain(|name, _| !name.starts_with('#') && !is_shown(name));

    let candidate = |(name, value): (&str, _)| Candidate {
        state: Precondition::MissingAttribute(name.to_owned()),
        value,
    };
    in_key_order(values).into_iter().map(candidate).collect()
}

/// Returns a value with which a node escapes a ban, or matches a preference: `east` for `-inf: site ne east`.
fn welcome_value(expression: &Expression<'_>, is_ban: bool) -> Option<String> {
    let value = expression.value.as_ref()?.as_str();
    match (is_ban, expression.operation.as_ref()?.as_str()) {
        (true, "ne" | "lt" | "gt") | (false, "eq" | "gte" | "lte") => Some(value.to_owned()),
        (true, "lte") | (false, "gt") => {
            Some(value.parse::<i64>().ok()?.saturating_add(1).to_string())
        }
        _ => None,
    }
}

impl Candidate {
    pub(super) fn new(state: Precondition) -> Self {
        Self { state, value: None }
    }

    /// Ends the state in a copy of the CIB of `cluster`.
    pub(super) fn end(&self, cib: &mut Cib<'_>, cluster: &Cluster<'_>) {
        match &self.state {
            Precondition::Offline(node) | Precondition::NotJoined(node) => join(cib, node),
            Precondition::Standby(node) => end_standby(cib, node),
            Precondition::Failure { resource, node } => clean_up(cib, resource, node),
            Precondition::MissingTicket(ticket) => grant(cib, ticket),
            Precondition::MissingAttribute(name) => {
                set_on_all_nodes(cib, cluster, name, self.value.as_deref().unwrap_or("1"));
            }
            Precondition::OtherStatus => {
                cib.status.get_or_insert_default().node_states.clear();
                cib.have_quorum = None;
            }
        }
    }
}

fn is_named(uname: Option<&Attr<'_>>, node: &str) -> bool {
    uname.is_some_and(|uname| uname.as_str().eq_ignore_ascii_case(node))
}

fn end_standby(cib: &mut Cib<'_>, node: &str) {
    let sections = cib.configuration.iter_mut().flat_map(|all| &mut all.nodes);
    for entry in sections.flat_map(|section| &mut section.nodes) {
        if is_named(entry.uname.as_ref(), node) {
            overwrite(&mut entry.instance_attributes, "standby", "false");
        }
    }
    for state in cib.status.iter_mut().flat_map(|all| &mut all.node_states) {
        if is_named(state.uname.as_ref(), node) {
            for transient in &mut state.transient_attributes {
                overwrite(&mut transient.instance_attributes, "standby", "false");
            }
        }
    }
}

/// Removes the history and the fail counts of a resource on a node.
fn clean_up(cib: &mut Cib<'_>, resource: &str, node: &str) {
    // The name can go on, as in `db:1` and `db#monitor_10000`.
    let is_own = |name: &str| {
        let rest = name.strip_prefix(resource);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([':', '#']))
    };
    let is_fail_count = |pair: &NvPair<'_>| {
        let name = pair.name.as_ref().map_or("", Attr::as_str);
        name.strip_prefix("fail-count-").is_some_and(is_own)
    };

    for state in cib.status.iter_mut().flat_map(|all| &mut all.node_states) {
        if !is_named(state.uname.as_ref(), node) {
            continue;
        }
        for histories in state.lrm.iter_mut().flat_map(|lrm| &mut lrm.resources) {
            let histories = &mut histories.resources;
            histories.retain(|history| !is_own(history.id.as_ref().map_or("", Attr::as_str)));
        }
        for transient in &mut state.transient_attributes {
            for set in &mut transient.instance_attributes {
                set.pairs.retain(|pair| !is_fail_count(pair));
            }
        }
    }
}

fn grant(cib: &mut Cib<'_>, ticket: &str) {
    let status = cib.status.get_or_insert_default();
    let tickets = &mut status.tickets.get_or_insert_default().states;
    tickets.retain(|state| state.id() != ticket);
    tickets.push(TicketState {
        id: Some(Attr::new(ticket.to_owned())),
        granted: Some(Attr::new("true")),
        ..TicketState::default()
    });
}

fn set_on_all_nodes(cib: &mut Cib<'_>, cluster: &Cluster<'_>, name: &str, value: &str) {
    let configuration = cib.configuration.get_or_insert_default();
    let entries = &mut configuration.nodes.get_or_insert_default().nodes;
    // The nodes then come from `corosync.conf`.
    if entries.is_empty() {
        for member in cluster.members().unwrap_or_default() {
            entries.push(Node {
                id: Some(Attr::new(member.name.to_string())),
                uname: Some(Attr::new(member.name.to_string())),
                ..Node::default()
            });
        }
    }

    let pair = NvPair {
        name: Some(Attr::new(name.to_owned())),
        value: Some(Attr::new(value.to_owned())),
        ..NvPair::default()
    };
    for entry in entries {
        entry.instance_attributes.push(AttributeSet {
            pairs: vec![pair.clone()],
            ..AttributeSet::default()
        });
    }
}
