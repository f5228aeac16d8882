//! Resolves the precedence between values with the same name in several attribute sets.

use std::sync::Arc;

use super::index::references::References;
use crate::cib::{AttributeSet, NvPair, Setting};
use crate::text::hash::{HashMap, HashSet};
use crate::text::sort::StableSort as _;
use crate::value::Score;

/// Attribute sets in Pacemaker's lookup order: the first set that has a name wins.
///
/// Among sets with the same score the last one wins, and a set with a rule applies only while the rule is true
/// (`lib/pengine/rules.c`; tested with `crm_resource --get-parameter`).
#[derive(Debug, Clone, Default)]
pub(crate) struct LayeredSets<'c>(Vec<&'c AttributeSet<'c>>);

impl<'c> LayeredSets<'c> {
    /// Sorts sets by precedence. The set with the id `first` precedes all others, regardless of scores.
    pub(crate) fn new(
        sets: impl IntoIterator<Item = &'c AttributeSet<'c>>,
        first: Option<&str>,
        references: &References<'c>,
    ) -> Self {
        let mut sets: Vec<_> = sets.into_iter().map(|set| references.set(set)).collect();
        sets.reverse();
        sets.stable_sort_by_key(|set| {
            let named =
                first.is_some_and(|first| set.id.as_ref().is_some_and(|id| id.as_str() == first));
            (!named, std::cmp::Reverse(set_score(set)))
        });
        Self(sets)
    }

    /// Appends the sets of a parent resource, with lower precedence.
    pub(crate) fn then(mut self, outer: Self) -> Self {
        self.0.extend(outer.0);
        self
    }

    /// Returns every value that may take effect, in lookup order.
    pub(crate) fn all(&self, references: &References<'c>) -> Vec<Setting<'c>> {
        let most = self.0.iter().map(|set| set.pairs.len()).sum();
        let mut settings = Vec::with_capacity(most);
        if let [set] = self.0[..]
            && set.has_each_name_once()
        {
            let pairs = set.pairs.iter();
            settings.extend(pairs.filter_map(|pair| resolve_setting(set, pair, references)));
            return settings;
        }

        let mut decided = HashSet::default();
        decided.reserve(most);
        for set in &self.0 {
            // A conditional set does not override later sets.
            let mut with_rule = HashSet::default();
            for pair in &set.pairs {
                let Some(found) = resolve_setting(set, pair, references) else {
                    continue;
                };

                // If a set repeats a name, the first value wins.
                let counts = if found.conditional {
                    !decided.contains(found.name) && with_rule.insert(found.name)
                } else {
                    decided.insert(found.name)
                };
                if counts {
                    settings.push(found);
                }
            }
        }
        settings
    }

    /// Returns the values that never take effect, each with the value from another set that always overrides it.
    pub(crate) fn hidden(&self, references: &References<'c>) -> Vec<(Setting<'c>, Setting<'c>)> {
        let mut decided: HashMap<&str, Setting<'c>> = HashMap::default();
        let mut hidden = Vec::new();
        for set in &self.0 {
            let mut own: HashMap<&str, Setting<'c>> = HashMap::default();
            let mut names = HashSet::default();
            let settings = set.pairs.iter();
            for setting in settings.filter_map(|pair| resolve_setting(set, pair, references)) {
                if !names.insert(setting.name) {
                    continue;
                }

                match decided.get(setting.name) {
                    Some(winner) => hidden.push((setting, *winner)),
                    None if !setting.conditional => {
                        own.entry(setting.name).or_insert(setting);
                    }
                    None => {}
                }
            }
            decided.extend(own);
        }
        hidden
    }

    /// Returns all values in lookup order, including overridden ones, each with its set.
    pub(crate) fn settings(
        &self,
        references: &References<'c>,
    ) -> impl Iterator<Item = (&'c AttributeSet<'c>, Setting<'c>)> {
        self.0.iter().flat_map(move |set| {
            let pairs = set.pairs.iter();
            pairs.filter_map(move |pair| Some((*set, resolve_setting(set, pair, references)?)))
        })
    }

    /// Returns the value of `name` that has the highest precedence.
    ///
    /// If that value is in a set with a rule, it may not apply, and is marked as conditional.
    pub(crate) fn get(&self, name: &str, references: &References<'c>) -> Option<Setting<'c>> {
        let mut settings = self.settings(references);
        settings.find_map(|(_, setting)| (setting.name == name).then_some(setting))
    }
}

/// The cached result of [`LayeredSets::all`] for a resource, which nearly every lint rule queries. A fence device
/// shares it with its primitive.
#[derive(Debug, Clone, Default)]
pub(crate) struct PossibleSettings<'c>(Option<Arc<[Setting<'c>]>>);

impl<'c> PossibleSettings<'c> {
    pub(crate) fn new(layers: &LayeredSets<'c>, references: &References<'c>) -> Self {
        let all = layers.all(references);
        Self((!all.is_empty()).then(|| all.into()))
    }

    /// Returns every value that may take effect.
    pub(crate) fn all(&self) -> &[Setting<'c>] {
        self.0.as_deref().unwrap_or_default()
    }

    /// Returns every value of `name` that may take effect. There can be several if sets have rules.
    pub(crate) fn get_all(&self, name: &str) -> impl Iterator<Item = Setting<'c>> {
        let settings = self.all().iter();
        settings.filter(move |it| it.name == name).copied()
    }

    /// Returns the value of `name` that has the highest precedence, like [`LayeredSets::get`].
    pub(crate) fn get(&self, name: &str) -> Option<Setting<'c>> {
        self.all().iter().find(|it| it.name == name).copied()
    }
}

/// The cached result of [`LayeredSets::get`] for each name, for the options and defaults that every resource or
/// operation queries.
#[derive(Debug, Clone, Default)]
pub(crate) struct SettingsByName<'c>(HashMap<&'c str, Setting<'c>>);

impl<'c> SettingsByName<'c> {
    pub(crate) fn new(layers: &LayeredSets<'c>, references: &References<'c>) -> Self {
        Self::first_of(layers.settings(references).map(|(_, setting)| setting))
    }

    /// Keeps the first value of each name.
    pub(crate) fn first_of(settings: impl Iterator<Item = Setting<'c>>) -> Self {
        let mut first = HashMap::default();
        for setting in settings {
            first.entry(setting.name).or_insert(setting);
        }
        Self(first)
    }

    /// Returns the value of `name` that has the highest precedence.
    pub(crate) fn get(&self, name: &str) -> Option<Setting<'c>> {
        self.0.get(name).copied()
    }
}

fn set_score(set: &AttributeSet<'_>) -> Score {
    let score = set.score.as_ref().and_then(|score| score.get().ok());
    score.unwrap_or(Score::ZERO)
}

fn resolve_setting<'c>(
    set: &'c AttributeSet<'c>,
    pair: &'c NvPair<'c>,
    references: &References<'c>,
) -> Option<Setting<'c>> {
    let target = references.pair(pair);
    let name = pair.name.as_ref().or(target.name.as_ref())?;
    let value = target.value.as_ref()?;
    // `#default` means that the value is unset (`lib/pengine/rules.c`).
    if value.as_str() == "#default" {
        return None;
    }
    Some(Setting {
        name: name.as_str(),
        pair: target,
        value,
        conditional: !set.rules.is_empty(),
    })
}
