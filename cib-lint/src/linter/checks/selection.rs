//! Selects the objects that a check applies to.

use cib_model::resolved::{Expectation, Object, ValueType};
use cib_model::text::quote_value;
use glob::Pattern;

use super::{Input, Requirement};

/// The kinds of objects that a check can select, by the key that matches their ids.
pub(crate) const FAMILIES: [(&str, &[&str]); 5] = [
    ("resource", &["primitive", "group", "clone", "bundle"]),
    ("node", &["node"]),
    ("constraint", &["location", "colocation", "order", "ticket"]),
    ("alert", &["alert"]),
    ("level", &["level"]),
];

/// The keys of a check that select objects. An empty list of patterns matches all.
#[derive(Debug, Clone)]
pub(crate) struct Selection {
    /// One of [`FAMILIES`].
    pub(crate) family: &'static str,
    pub(crate) kinds: Vec<&'static str>,
    pub(crate) ids: Vec<Pattern>,
    pub(crate) agents: Vec<Pattern>,
}

/// The objects that a check has selected.
#[derive(Default)]
pub(super) struct Selected<'c> {
    pub(super) objects: Vec<&'c Object<'c>>,
    /// For each further object that may belong to the selection, the reason why that is unknown.
    pub(super) undecided: Vec<String>,
    /// The reason why there may be any number of further objects.
    pub(super) gap: Option<String>,
}

/// Returns whether a pattern matches `class:provider:type`, `class:type` or the type alone.
pub(crate) fn matches_agent(pattern: &Pattern, agent: &str) -> bool {
    let (class, rest) = agent.split_once(':').unwrap_or_default();
    let provider_and_type = rest.split_once(':').filter(|_| class == "ocf");
    let kind = provider_and_type.map_or(rest, |(_, kind)| kind);
    let names = [agent, kind, &format!("{class}:{kind}")];
    names.iter().any(|name| pattern.matches(name))
}

impl Selection {
    /// Selects all primitives, nodes or constraints.
    pub(crate) fn of(family: &'static str) -> Self {
        let own = FAMILIES.iter().filter(|(name, _)| *name == family);
        let kinds = own
            .flat_map(|(_, kinds)| *kinds)
            .copied()
            .filter(|kind| family != "resource" || *kind == "primitive");
        Self {
            family,
            kinds: kinds.collect(),
            ids: Vec::new(),
            agents: Vec::new(),
        }
    }

    /// Returns the matching objects that meet the filters about objects.
    pub(super) fn select<'c>(&self, filters: &[Requirement], input: &Input<'c>) -> Selected<'c> {
        let Input { cluster, model, .. } = *input;
        let is_whole = cluster.knows_resources() && cluster.knows_options();
        let (all, is_complete) = match self.family {
            "node" => (&model.nodes, cluster.nodes().is_some()),
            "constraint" => (&model.constraints, cluster.knows_constraints()),
            "alert" => (&model.alerts, is_whole),
            "level" => (&model.levels, is_whole),
            _ => (&model.resources, cluster.knows_resources()),
        };

        let mut selected = Selected::default();
        for object in all {
            let filters = filters.iter().filter(|it| it.setting.is_of_object());
            let results = filters.map(|filter| filter.holds(input, Some(object)));
            match super::all_hold([self.matches(object)].into_iter().chain(results)) {
                Ok(true) => selected.objects.push(object),
                Ok(false) => {}
                Err(reason) => selected.undecided.push(reason),
            }
        }

        selected.gap = (!is_complete).then(|| format!("the input may lack some {}s", self.family));
        selected
    }

    fn matches(&self, object: &Object<'_>) -> Result<bool, String> {
        let mut ids = object.parents.iter().chain([&object.id]);
        let has_id = self.ids.is_empty() || ids.any(|id| self.ids.iter().any(|it| it.matches(id)));
        let has_agent = |pattern| object.agents.iter().any(|it| matches_agent(pattern, it));
        if !has_id || !self.kinds.contains(&object.kind) {
            Ok(false)
        } else if self.agents.is_empty() || self.agents.iter().any(has_agent) {
            Ok(true)
        } else if object.definition.get("agent").iter().all(|it| it.is_known) {
            Ok(false)
        } else {
            Err(format!(
                "the agent of {} is not known",
                quote_value(object.id)
            ))
        }
    }
}

impl<'c> Selected<'c> {
    /// Returns whether the number of objects is acceptable, or the reason why that is unknown.
    pub(super) fn has_count(&self, count: &Expectation) -> Result<bool, String> {
        let least = self.objects.len();
        let most = self
            .gap
            .as_ref()
            .map_or(least + self.undecided.len(), |_| u32::MAX as usize);
        // The result can change only at the numbers that the expectation names.
        let named = count.texts().filter_map(|it| it.parse::<usize>().ok());
        let numbers = named
            .flat_map(|it| [it, it.saturating_add(1)])
            .chain([most]);
        let mut possible = numbers.filter(|it| (least..=most).contains(it));
        match self.undecided.iter().chain(&self.gap).next() {
            Some(reason) if possible.any(|it| permits(count, it) != permits(count, least)) => {
                Err(reason.clone())
            }
            _ => Ok(permits(count, least)),
        }
    }

    /// Returns the objects beyond the highest acceptable number. Empty if there are too few.
    pub(super) fn surplus(&self, count: &Expectation) -> &[&'c Object<'c>] {
        let highest = (0..self.objects.len()).rfind(|it| permits(count, *it));
        highest.map_or(&[], |number| &self.objects[number..])
    }
}

fn permits(count: &Expectation, number: usize) -> bool {
    count.accepts(&number.to_string(), ValueType::Number) == Some(true)
}
