//! Which of several values of a name counts.

use std::sync::Arc;

use super::index::references::References;
use crate::cib::{AttributeSet, NvPair, Setting};
use crate::text::hash::{HashMap, HashSet};
use crate::value::Score;

/// Sets in the order in which Pacemaker looks for a name in them: the first that has it wins.
///
/// Of sets with the same score the last one wins, and a set with a rule counts when the rule holds
/// (`lib/pengine/rules.c`; tried with `crm_resource --get-parameter`).
#[derive(Debug, Clone, Default)]
pub(crate) struct Layers<'c>(Vec<&'c AttributeSet<'c>>);

impl<'c> Layers<'c> {
    /// `first` names the set that comes before all others whatever the scores.
    pub(crate) fn new(
        sets: impl IntoIterator<Item = &'c AttributeSet<'c>>,
        first: Option<&str>,
        references: &References<'c>,
    ) -> Self {
        let mut sets: Vec<_> = sets.into_iter().map(|set| references.set(set)).collect();
        sets.reverse();
        sets.sort_by_key(|set| {
            let named =
                first.is_some_and(|first| set.id.as_ref().is_some_and(|id| id.as_str() == first));
            (!named, std::cmp::Reverse(score(set)))
        });
        Self(sets)
    }

    /// These sets, and behind them those of whatever the resource is in.
    pub(crate) fn then(mut self, outer: Self) -> Self {
        self.0.extend(outer.0);
        self
    }

    /// Every value that may be in force, of all names, in the order in which Pacemaker looks for them.
    pub(crate) fn all(&self, references: &References<'c>) -> Vec<Setting<'c>> {
        let most = self.0.iter().map(|set| set.pairs.len()).sum();
        let mut settings = Vec::with_capacity(most);
        if let [set] = self.0[..]
            && set.has_each_name_once()
        {
            let pairs = set.pairs.iter();
            settings.extend(pairs.filter_map(|pair| resolve(set, pair, references)));
            return settings;
        }
        let mut decided = HashSet::default();
        decided.reserve(most);
        for set in &self.0 {
            // A set with a rule decides nothing for those behind it.
            let mut with_rule = HashSet::default();
            for pair in &set.pairs {
                let Some(found) = resolve(set, pair, references) else {
                    continue;
                };
                // Of two pairs of one name in a set the first counts.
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

    /// The values that never count, each with the one of another set that always stands before it.
    pub(crate) fn hidden(&self, references: &References<'c>) -> Vec<(Setting<'c>, Setting<'c>)> {
        let mut decided: HashMap<&str, Setting<'c>> = HashMap::default();
        let mut hidden = Vec::new();
        for set in &self.0 {
            let mut own: HashMap<&str, Setting<'c>> = HashMap::default();
            let mut names = HashSet::default();
            let settings = set.pairs.iter();
            for setting in settings.filter_map(|pair| resolve(set, pair, references)) {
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

    /// Every value of every name, in the order in which Pacemaker looks for them, and the sets that they are in.
    pub(crate) fn settings(
        &self,
        references: &References<'c>,
    ) -> impl Iterator<Item = (&'c AttributeSet<'c>, Setting<'c>)> {
        self.0.iter().flat_map(move |set| {
            let pairs = set.pairs.iter();
            pairs.filter_map(move |pair| Some((*set, resolve(set, pair, references)?)))
        })
    }

    /// The value that is in force, or might be.
    ///
    /// A value in a set without a rule hides those behind it. One in a set with a rule is given when nothing stands
    /// before it, and marked as conditional.
    pub(crate) fn get(&self, name: &str, references: &References<'c>) -> Option<Setting<'c>> {
        let mut settings = self.settings(references);
        settings.find_map(|(_, setting)| (setting.name == name).then_some(setting))
    }
}

/// What [`Layers::all`] finds, for resources, of which nearly every rule asks some value. A fence device shares them with
/// its primitive.
#[derive(Debug, Clone, Default)]
pub(crate) struct Possible<'c>(Option<Arc<[Setting<'c>]>>);

impl<'c> Possible<'c> {
    pub(crate) fn new(layers: &Layers<'c>, references: &References<'c>) -> Self {
        let all = layers.all(references);
        Self((!all.is_empty()).then(|| all.into()))
    }

    /// Every value of every name.
    pub(crate) fn all(&self) -> &[Setting<'c>] {
        self.0.as_deref().unwrap_or_default()
    }

    /// Every value of a name: more than one where sets have rules.
    pub(crate) fn of(&self, name: &str) -> impl Iterator<Item = Setting<'c>> {
        let settings = self.all().iter();
        settings.filter(move |it| it.name == name).copied()
    }

    /// The value that is in force, or might be: the same as [`Layers::get`].
    pub(crate) fn get(&self, name: &str) -> Option<Setting<'c>> {
        self.all().iter().find(|it| it.name == name).copied()
    }
}

/// The value of each name that [`Layers::get`] finds, for those that every resource or operation asks.
#[derive(Debug, Clone, Default)]
pub(crate) struct Defaults<'c>(HashMap<&'c str, Setting<'c>>);

impl<'c> Defaults<'c> {
    pub(crate) fn new(layers: &Layers<'c>, references: &References<'c>) -> Self {
        let mut first = HashMap::default();
        for (_, setting) in layers.settings(references) {
            first.entry(setting.name).or_insert(setting);
        }
        Self(first)
    }

    /// The value that is in force, or might be.
    pub(crate) fn get(&self, name: &str) -> Option<Setting<'c>> {
        self.0.get(name).copied()
    }
}

fn score(set: &AttributeSet<'_>) -> Score {
    let score = set.score.as_ref().and_then(|score| score.get().ok());
    score.unwrap_or(Score::ZERO)
}

fn resolve<'c>(
    set: &'c AttributeSet<'c>,
    pair: &'c NvPair<'c>,
    references: &References<'c>,
) -> Option<Setting<'c>> {
    let target = references.pair(pair);
    let name = pair.name.as_ref().or(target.name.as_ref())?;
    let value = target.value.as_ref()?;
    // The word takes the place of a value that is not there (`lib/pengine/rules.c`).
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
