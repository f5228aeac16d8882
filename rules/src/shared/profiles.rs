//! Helpers for the rules about vendor recommendations.
//!
//! If several profiles have a recommendation for the same setting, only one applies: the platform takes precedence over the
//! workload, and the workload over the fencing method.

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, SapRole};
use cib_model::facts::{self, Advice, AdvisedConstraint, Given, Layer, Topic};
use cib_model::internal::{StableSort as _, values_in_key_order};
use cib_model::resolved::Expectation;
use cib_model::text::quote_value;
use cib_model::{Cluster, Span};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::context::Context;
use crate::finding::{Finding, Subject};
use crate::overrides::ProfileOverride;

/// The recommendations that apply to a cluster.
pub(crate) struct Recommendations<'c> {
    cluster: &'c Cluster<'c>,
    names: Vec<&'static str>,
    overrides: &'c [ProfileOverride],
    by_agent: HashMap<String, Vec<ClusterResource<'c>>>,
}

/// A recommendation, the kind of resource that it is for, and its profile.
pub(crate) struct Recommendation<T: 'static> {
    pub(crate) row: &'static T,
    pub(crate) selector: &'static str,
    pub(crate) profile: &'static str,
    /// The team's value, which replaces that of the row.
    overridden: Option<ProfileOverride>,
    /// A higher value than the recommended one, which other timeouts need.
    pub(crate) raised: Option<String>,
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
            overrides: cx.overrides,
            by_agent,
        })
    }

    /// Returns the recommendations about a topic. If several cover the same setting, only the most specific one is
    /// kept.
    pub(crate) fn for_topic(&self, topic: Topic) -> Vec<Recommendation<Advice>> {
        let rows = facts::advice().iter().filter(|row| row.topic == topic);
        let mut best: HashMap<_, (_, usize, Recommendation<Advice>)> = HashMap::default();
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
                let overridden = self.overrides.iter().rfind(|it| it.covers(row, selector));
                let new = (
                    rank,
                    at,
                    Recommendation {
                        row,
                        selector,
                        profile,
                        overridden: overridden.cloned(),
                        raised: None,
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

        let mut best: Vec<_> = values_in_key_order(best).collect();
        best.stable_sort_by_key(|(_, at, _)| *at);
        best.into_iter().map(|(_, _, row)| row).collect()
    }

    /// Returns the constraints of this kind that the profiles recommend or advise against.
    pub(crate) fn constraints(
        &self,
        kind: facts::ConstraintKind,
    ) -> Vec<Recommendation<AdvisedConstraint>> {
        let rows = facts::advised_constraints()
            .iter()
            .filter(|row| row.kind == kind);
        let holding = rows.filter_map(|row| {
            let (_, profile) = self.precedence(&row.given)?;
            let selector = "";
            Some(Recommendation {
                row,
                selector,
                profile,
                overridden: None,
                raised: None,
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
    /// Returns the acceptable values, or `None` if the setting should be absent.
    fn expectation(&self) -> Option<Expectation> {
        if let Some(overridden) = &self.overridden {
            return Some(overridden.expectation.clone());
        }
        let mut expectation = Expectation::default();
        expectation.one_of = self.row.is.iter().map(|&it| it.to_owned()).collect();
        expectation.min = self.row.least.map(str::to_owned);
        expectation.max = self.row.most.map(str::to_owned);
        (!self.row.unset).then_some(expectation)
    }

    /// Returns the value to advise, or `None` if the setting should be absent.
    pub(crate) fn wanted_value(&self) -> Option<String> {
        let Expectation {
            min, max, one_of, ..
        } = self.expectation()?;
        let recommended = min.or(max).or(one_of.into_iter().next());
        Some(self.raised.clone().or(recommended).unwrap_or_default())
    }

    /// Returns the change that gives the setting with this name the advised value.
    pub(crate) fn change(&self, among: ChangeTarget, name: &str) -> Change {
        match self.wanted_value() {
            Some(value) => Change::set(among, name, value),
            None => Change::unset(among, name),
        }
    }

    /// Returns whether `value` meets the recommendation. An invalid value does not.
    pub(crate) fn is_met_by(&self, value: &str) -> bool {
        self.expectation()
            .and_then(|it| it.accepts(value, self.row.kind.into()))
            == Some(true)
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
        let phrases = self.expectation().map(|it| it.phrases().join(" and "));
        phrases.unwrap_or_else(|| "leaving it unset".to_owned())
    }

    /// Creates a finding about a value that violates the recommendation.
    pub(crate) fn violation_finding(
        &self,
        subject: Subject,
        name: &str,
        value: &str,
        span: Span,
    ) -> Finding {
        self.finding(subject, name, &quote_value(value), span)
    }

    /// Creates a finding about a recommended setting that is not set.
    pub(crate) fn unset_finding(&self, subject: Subject, name: &str, span: Span) -> Finding {
        self.finding(subject, name, "not set", span)
    }

    fn finding(&self, subject: Subject, name: &str, state: &str, span: Span) -> Finding {
        let profile = self.profile;
        let wanted = self.describe_value();
        let given = &self.row.given;
        let action = match self.wanted_value() {
            Some(value) => format!("set {name} to {}", quote_value(&value)),
            None => format!("remove {name}"),
        };
        let (demand, help) = match &self.overridden {
            Some(ProfileOverride { reason, .. }) => (
                format!("the override of the profile `{profile}` expects {wanted} ({reason})"),
                action,
            ),
            None => (
                format!(
                    "the profile `{profile}` recommends {wanted} ({})",
                    vendor_names(given)
                ),
                format!("{action}; see {}", source_url(given)),
            ),
        };
        let field = self.row.field.map_or("", facts::OperationField::name);
        Finding::new(subject, span, format!("{name} is {state}: {demand}"))
            .involves([format!("{} {field}", self.row.name)])
            .help(help)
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
