//! Indexes location and ticket constraints by the resources that they apply to.

use super::pattern::{self, Pattern, Patterns};
use crate::cib::{Attr, Cib, Location, ResourceSet};
use crate::cluster::{Cluster, ClusterResource};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{IdRef, Role};

/// An index of the location constraints that control where resources may start.
#[derive(Debug, Default)]
pub(crate) struct Locations<'c> {
    /// The constraints in document order, each with whether it has one score for all its resources. Sets may have their
    /// own scores.
    all: Vec<(&'c Location<'c>, bool)>,
    by_name: HashMap<&'c str, Vec<usize>>,
    patterns: Patterns,
    /// The resource ids that ticket constraints refer to.
    ticketed: HashSet<&'c str>,
}

impl<'c> Locations<'c> {
    pub(crate) fn new(cib: &'c Cib<'c>) -> Self {
        let mut locations = Self::default();
        let with_pattern = cib.locations().filter(|it| it.rsc_pattern.is_some());
        locations.patterns.reserve(with_pattern.count());

        for location in cib
            .locations()
            .filter(|location| applies_to_start(location))
        {
            let at = locations.all.len();
            let mut sets = location.resource_sets.iter();
            locations
                .all
                .push((location, sets.all(|set| set.score.is_none())));

            let in_sets = started_role_references(&location.resource_sets);
            for name in location.rsc.iter().chain(in_sets) {
                locations.by_name.entry(name.as_str()).or_default().push(at);
            }

            if let Some(pattern) = &location.rsc_pattern {
                let pattern = Pattern::from_rsc_pattern(pattern.as_str());
                locations.patterns.add(at, pattern);
            }
        }

        for ticket in cib
            .tickets()
            .filter(|ticket| is_started_role(ticket.rsc_role.as_ref()))
        {
            let in_sets = started_role_references(&ticket.resource_sets);
            let names = ticket.rsc.iter().chain(in_sets);
            locations.ticketed.extend(names.map(Attr::as_str));
        }
        locations
    }

    /// Returns whether no location or ticket constraint restricts where any resource may start.
    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty() && self.ticketed.is_empty()
    }

    /// Returns whether a resource with any of these names needs a ticket to run.
    pub(crate) fn needs_ticket(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.ticketed.contains(name))
    }

    /// Returns the constraints on a resource in document order, each with whether it definitely applies.
    ///
    /// `names` are all ids by which a constraint can refer to the resource. Patterns are matched against `top_level`
    /// only (`lib/pacemaker/pcmk_sched_location.c`; tested with `crm_simulate`).
    pub(crate) fn for_resource(
        &self,
        names: &[&str],
        top_level: &str,
    ) -> Vec<(&'c Location<'c>, bool)> {
        let by_name = names
            .iter()
            .filter_map(|name| self.by_name.get(name))
            .flatten();
        let mut found: Vec<(usize, bool)> = by_name.map(|at| (*at, true)).collect();
        found.extend(self.patterns.unsupported().iter().map(|at| (*at, false)));
        let matching = self.patterns.matching(top_level);
        found.extend(matching.iter().map(|at| (*at, true)));
        found.sort_unstable();
        found.dedup_by_key(|(at, _)| *at);
        let location = |(at, certain): (usize, bool)| {
            let (location, has_one_score) = *self.all.get(at)?;
            Some((location, certain && has_one_score))
        };
        found.into_iter().filter_map(location).collect()
    }
}

/// The result of matching a location constraint's `rsc-pattern` against the resources.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PatternMatch<'v> {
    /// Pacemaker rejects the regular expression. The text names the invalid part.
    Refused(&'static str),
    /// The pattern matches this many top-level resources.
    Some(usize),
    /// The pattern matches no top-level resource. The id, if any, is a matching nested resource, which patterns do not
    /// apply to.
    None(Option<&'v str>),
    /// The pattern cannot be evaluated here, or the resources are unknown.
    Unknown,
}

/// # Constraints: patterns
impl Cluster<'_> {
    /// Matches the `rsc-pattern` of a location constraint against the resources. Only top-level resources count.
    pub fn match_pattern(&self, pattern: &str) -> PatternMatch<'_> {
        if let Some(why) = pattern::pattern_refusal(pattern) {
            return PatternMatch::Refused(why);
        }

        let pattern = Pattern::from_rsc_pattern(pattern);
        if matches!(pattern, Pattern::Unsupported) || !self.knows_resources() {
            return PatternMatch::Unknown;
        }

        let resources = match &pattern {
            Pattern::Name(name) => self.resources_with_id(name),
            _ => self.resources().iter().collect(),
        };
        let is_match = |id: &str| pattern.matches(id) == Some(true);
        let mut matching = resources
            .into_iter()
            .filter(|resource| is_match(resource.id()));
        let tops = matching
            .clone()
            .filter(|resource| self.container_of(resource).is_none());
        match tops.count() {
            0 => PatternMatch::None(matching.next().map(ClusterResource::id)),
            count => PatternMatch::Some(count),
        }
    }
}

impl<'c> Cluster<'c> {
    /// Returns the top-level resources that an `rsc-pattern` matches, or `None` if the pattern cannot be evaluated
    /// here.
    pub(crate) fn matched_by(&self, pattern: &str) -> Option<Vec<&ClusterResource<'c>>> {
        let pattern = Pattern::from_rsc_pattern(pattern);
        if matches!(pattern, Pattern::Unsupported) {
            return None;
        }
        let tops = self
            .resources()
            .iter()
            .filter(|resource| self.container_of(resource).is_none());
        Some(
            tops.filter(|resource| pattern.matches(resource.id()) == Some(true))
                .collect(),
        )
    }
}

/// Returns whether a constraint controls where its resource may start. A constraint for another role, such as
/// `Promoted`, does not.
fn applies_to_start(location: &Location<'_>) -> bool {
    is_started_role(location.role.as_ref())
}

fn is_started_role(role: Option<&Attr<'_, Role>>) -> bool {
    let role = role.and_then(|role| role.get().ok());
    matches!(role, None | Some(Role::Started | Role::Unpromoted))
}

/// Returns the resource references of the sets that apply to the started role.
fn started_role_references<'c>(
    sets: &'c [ResourceSet<'c>],
) -> impl Iterator<Item = &'c Attr<'c, IdRef>> {
    let sets = sets.iter().filter(|set| is_started_role(set.role.as_ref()));
    let references = sets.flat_map(|set| &set.references);
    references.filter_map(|reference| reference.id.as_ref())
}
