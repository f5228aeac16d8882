//! Helpers for the rules about vendor recommendations.
//!
//! If several profiles have a recommendation for the same setting, only one applies: the platform takes precedence over the
//! workload, and the workload over the fencing method.

use std::collections::BTreeMap;

use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, SapRole};
use cib_model::facts::{self, Advice, AdvisedConstraint, AdvisedKind, Given, Layer, Topic};
use cib_model::text::quote_value;
use cib_model::value::{Boolean, Duration, Integer, Scalar as _};
use cib_model::{Cluster, Span};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::context::Context;
use crate::finding::{Finding, Subject};

/// The recommendations that apply to a cluster.
pub(crate) struct Recommendations<'c> {
    cluster: &'c Cluster<'c>,
    names: Vec<&'static str>,
    by_agent: HashMap<String, Vec<ClusterResource<'c>>>,
}

/// A recommendation, the kind of resource that it is for, and its profile.
pub(crate) struct Recommendation<T: 'static> {
    pub(crate) row: &'static T,
    pub(crate) selector: &'static str,
    pub(crate) profile: &'static str,
}

impl<'c> Recommendations<'c> {
    /// Returns `None` if no profile is selected.
    pub(crate) fn new(cx: &Context<'c>) -> Option<Self> {
        let names: Vec<_> = cx.profiles.iter().map(|profile| profile.name).collect();
        if names.is_empty() {
            return None;
        }
        let cluster = cx.cluster;
        let mut by_agent: HashMap<_, Vec<_>> = HashMap::new();
        for resource in cluster.resources() {
            if let Some(agent) = agent_of(cluster, resource) {
                by_agent.entry(agent).or_default().push(*resource);
            }
        }
        Some(Self {
            cluster,
            names,
            by_agent,
        })
    }

    /// Returns the recommendations about a topic. If several cover the same setting, only the most specific one is
    /// kept.
    pub(crate) fn for_topic(&self, topic: Topic) -> Vec<Recommendation<Advice>> {
        let rows = facts::advice().iter().filter(|row| row.topic == topic);
        let mut best: BTreeMap<_, (_, usize, Recommendation<Advice>)> = BTreeMap::new();
        for (at, row) in rows.enumerate() {
            let Some((rank, profile)) = self.precedence(&row.given) else {
                continue;
            };
            let selectors = if row.of.is_empty() { &[""] } else { row.of };
            for selector in selectors {
                let key = (
                    *selector,
                    row.name,
                    row.field.map(facts::OperationField::name),
                );
                let new = (
                    rank,
                    at,
                    Recommendation {
                        row,
                        selector,
                        profile,
                    },
                );
                match best.get_mut(&key) {
                    Some(old) if rank > old.0 => *old = new,
                    Some(_) => {}
                    None => {
                        best.insert(key, new);
                    }
                }
            }
        }
        let mut best: Vec<_> = best.into_values().collect();
        best.sort_by_key(|(_, at, _)| *at);
        best.into_iter().map(|(_, _, row)| row).collect()
    }

    /// Returns the constraints of this kind that the profiles recommend or advise against.
    pub(crate) fn constraints(
        &self,
        kind: facts::ConstraintKind,
    ) -> Vec<Recommendation<AdvisedConstraint>> {
        let rows = facts::advised_constraints().iter();
        let rows = rows.filter(|row| row.kind == kind);
        let holding = rows.filter_map(|row| {
            let (_, profile) = self.precedence(&row.given)?;
            let selector = "";
            Some(Recommendation {
                row,
                selector,
                profile,
            })
        });
        holding.collect()
    }

    /// Returns the precedence and the profile of a recommendation, if its conditions apply to this cluster.
    fn precedence(&self, given: &Given) -> Option<((Layer, bool, usize), &'static str)> {
        let asked = given
            .profiles
            .iter()
            .filter(|name| self.names.contains(name));
        let profiles = asked.filter_map(|name| facts::profile(name));
        let profile = profiles.max_by_key(|profile| profile.layer)?;
        let together = given.with.is_none_or(|other| self.names.contains(&other));
        let is_met = |selector: &&str| match *selector {
            "two-nodes" => self.cluster.two_members().is_some(),
            agent => self.by_agent.contains_key(agent),
        };
        let conditions = given.when.iter().all(is_met) && !given.unless.iter().any(is_met);
        let rank = (
            profile.layer,
            given.with.is_some(),
            given.when.len() + given.unless.len(),
        );
        (together && conditions).then_some((rank, profile.name))
    }

    /// Returns the resources that match a selector, such as `ascs` or `clone of ocf:SAPHana`.
    pub(crate) fn resources(&self, selector: &str) -> Vec<ClusterResource<'c>> {
        if let Some(inner) = selector.strip_prefix("clone of ") {
            let is_clone = |it: &ClusterResource<'_>| it.is_clone();
            return self.ancestors_of(inner, is_clone);
        }
        if let Some(inner) = selector.strip_prefix("group of ") {
            return self.ancestors_of(inner, ClusterResource::is_group);
        }
        if let Some(inner) = selector.strip_suffix(" group") {
            return self.ancestors_of(inner, ClusterResource::is_group);
        }
        let role = match selector {
            "ascs" => SapRole::CentralServices,
            "ers" => SapRole::Replication,
            agent => return self.by_agent.get(agent).cloned().unwrap_or_default(),
        };
        let instances = self.by_agent.get("ocf:SAPInstance").into_iter().flatten();
        let those = instances.filter(|it| self.cluster.sap_role(it) == Some(role));
        those.copied().collect()
    }

    /// Returns the ancestors that satisfy `wanted` of the resources that match `inner`, without duplicates.
    fn ancestors_of(
        &self,
        inner: &str,
        wanted: impl Fn(&ClusterResource<'c>) -> bool,
    ) -> Vec<ClusterResource<'c>> {
        let mut found: Vec<ClusterResource<'c>> = Vec::new();
        let mut seen = HashSet::new();
        for resource in self.resources(inner) {
            let mut around = self.cluster.container_of(&resource);
            while let Some(container) = around {
                if wanted(container) && seen.insert(container.id()) {
                    found.push(*container);
                }
                around = self.cluster.container_of(container);
            }
        }
        found
    }

    /// Returns the agent of a resource as `class:type`.
    pub(crate) fn agent_of(&self, resource: &ClusterResource<'c>) -> Option<String> {
        agent_of(self.cluster, resource)
    }
}

fn agent_of(cluster: &Cluster<'_>, resource: &ClusterResource<'_>) -> Option<String> {
    let primitive = cluster.resolved(resource)?;
    Some(format!(
        "{}:{}",
        primitive.class(),
        primitive.agent()?.as_str()
    ))
}

impl Recommendation<Advice> {
    /// Returns whether `value` meets the recommendation. An invalid value does not.
    pub(crate) fn is_met_by(&self, value: &str) -> bool {
        let row = self.row;
        let equal = |expected: &&&str| match row.kind {
            AdvisedKind::Boolean => values_equal::<Boolean>(value, expected),
            AdvisedKind::Time => values_equal::<Duration>(value, expected),
            AdvisedKind::Number => values_equal::<Integer>(value, expected),
            AdvisedKind::Word => value.eq_ignore_ascii_case(expected),
        };
        let is_one = row.is.is_empty() || row.is.iter().any(|it| equal(&it));
        is_one
            && row
                .least
                .is_none_or(|least| at_least(row.kind, value, least))
            && row.most.is_none_or(|most| at_least(row.kind, most, value))
            && !row.unset
    }

    /// Returns whether the setting must be set explicitly, because its default does not meet the recommendation.
    pub(crate) fn must_be_set(&self) -> bool {
        let default = self.row.default;
        self.row.required && !default.is_some_and(|default| self.is_met_by(default))
    }

    /// Returns whether a setting violates the recommendation. A hidden or conditional value does not.
    pub(crate) fn is_violated_by(&self, setting: &Setting<'_>) -> bool {
        let known = !setting.is_hidden() && !setting.conditional;
        known && !self.is_met_by(setting.value.as_str())
    }

    /// Describes the recommended value for a message, such as "at least `60s`".
    pub(crate) fn describe_value(&self) -> String {
        let row = self.row;
        if row.unset {
            return "leaving it unset".to_owned();
        }
        match (row.least, row.most) {
            (Some(least), _) => format!("at least {}", quote_value(least)),
            (None, Some(most)) => format!("at most {}", quote_value(most)),
            (None, None) => {
                let values: Vec<_> = row.is.iter().map(|value| quote_value(value)).collect();
                values.join(" or ")
            }
        }
    }

    /// Returns the help text: set the value, or remove the setting.
    fn help_text(&self, name: &str) -> String {
        if self.row.unset {
            return format!("remove {name}");
        }
        let value = self.row.least.or(self.row.most);
        let value = value.or(self.row.is.first().copied()).unwrap_or_default();
        format!("set {name} to {}", quote_value(value))
    }

    /// Creates a finding about a value that violates the recommendation.
    pub(crate) fn violation_finding(
        &self,
        subject: Subject,
        name: &str,
        value: &str,
        span: Span,
    ) -> Finding {
        let message = format!(
            "{name} is {}: the profile `{}` recommends {} ({})",
            quote_value(value),
            self.profile,
            self.describe_value(),
            vendor_names(&self.row.given)
        );
        let help = format!(
            "{}; see {}",
            self.help_text(name),
            source_url(&self.row.given)
        );
        Finding::new(subject, span, message).help(help)
    }

    /// Creates a finding about a recommended setting that is not set.
    pub(crate) fn unset_finding(&self, subject: Subject, name: &str, span: Span) -> Finding {
        let message = format!(
            "{name} is not set: the profile `{}` recommends {} ({})",
            self.profile,
            self.describe_value(),
            vendor_names(&self.row.given)
        );
        let help = format!(
            "{}; see {}",
            self.help_text(name),
            source_url(&self.row.given)
        );
        Finding::new(subject, span, message).help(help)
    }
}

/// Returns the names of the recommending vendors, separated by commas.
pub(crate) fn vendor_names(given: &Given) -> String {
    let names: Vec<_> = given.by.iter().map(|it| it.name).collect();
    names.join(", ")
}

/// Returns the URL of the first source of the recommendation.
pub(crate) fn source_url(given: &Given) -> &'static str {
    given.by.first().map_or("", |it| it.page)
}

fn values_equal<T: cib_model::value::Scalar<Value: PartialEq>>(one: &str, other: &str) -> bool {
    matches!((T::read(one), T::read(other)), (Ok(one), Ok(other)) if one == other)
}

fn at_least(kind: AdvisedKind, value: &str, least: &str) -> bool {
    match kind {
        AdvisedKind::Time => {
            matches!((Duration::read(value), Duration::read(least)), (Ok(value), Ok(least)) if value >= least)
        }
        _ => {
            matches!((Integer::read(value), Integer::read(least)), (Ok(value), Ok(least)) if value >= least)
        }
    }
}
