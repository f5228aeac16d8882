//! The values that can apply for each name in nvsets, with the rules that choose between them.

use std::collections::BTreeMap;

use super::Cluster;
use super::settings::LayeredSets;
#[cfg(feature = "simulation")]
use crate::cib::Resource;
use crate::cib::{AttributeSet, Rule, Setting};
#[cfg(feature = "simulation")]
use crate::cluster::ResolvedPrimitive;

/// A value that applies if one of its rules is satisfied, or if it has none.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Alternative<'c> {
    pub(crate) setting: Setting<'c>,
    pub(crate) rules: &'c [Rule<'c>],
}

/// The alternatives for each name, in order of precedence. Only the last one can be without a rule.
pub(crate) type EffectiveValues<'c> = BTreeMap<&'c str, Vec<Alternative<'c>>>;

impl<'c> Cluster<'c> {
    /// Returns the values of nested scopes, which are given from the innermost outwards. The set with the id `first` has precedence.
    pub(crate) fn effective_values(
        &self,
        scopes: impl IntoIterator<Item = Vec<&'c AttributeSet<'c>>>,
        first: Option<&str>,
    ) -> EffectiveValues<'c> {
        let mut values = EffectiveValues::new();
        for sets in scopes {
            let layers = LayeredSets::new(sets, first, &self.references);
            for (set, setting) in layers.settings(&self.references) {
                let alternatives = values.entry(setting.name).or_default();
                if alternatives
                    .last()
                    .is_none_or(|last| !last.rules.is_empty())
                {
                    let rules = &set.rules;
                    alternatives.push(Alternative { setting, rules });
                }
            }
        }
        values
    }

    /// Returns the parameters of a primitive, with those of its template, group and clone.
    #[cfg(feature = "simulation")]
    pub(crate) fn effective_parameters(
        &self,
        resolved: &ResolvedPrimitive<'c>,
    ) -> EffectiveValues<'c> {
        let template = resolved
            .template
            .into_iter()
            .flat_map(|it| &it.instance_attributes);
        let own = template.chain(&resolved.primitive.instance_attributes);
        let group = resolved
            .inner_group
            .into_iter()
            .flat_map(|it| &it.instance_attributes);
        let container = resolved
            .container
            .into_iter()
            .flat_map(Resource::instance_attributes);
        self.effective_values([own.collect(), group.collect(), container.collect()], None)
    }
}
