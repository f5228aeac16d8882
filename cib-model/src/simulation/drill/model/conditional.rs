//! Evaluates the rules that decide whether a meta-attribute or a cluster option is in force.

use super::unknown::unconditional_value;
use crate::cib::{AttributeSet, Setting};
use crate::cluster::rules::evaluate::{Environment, Subject};
use crate::cluster::{Cluster, ClusterResource};
use crate::simulation::drill::model::Clock;
use crate::simulation::drill::outcome::NotKnown;
use crate::value::{Boolean, Scalar};

/// The meta-attributes of a resource or, without one, the resource defaults.
pub(super) struct Meta<'v, 'c> {
    pub(super) cluster: &'v Cluster<'c>,
    pub(super) resource: Option<&'v ClusterResource<'c>>,
    pub(super) clock: Option<Clock>,
}

impl<'v, 'c> Meta<'v, 'c> {
    pub(super) fn text(&self, name: &str) -> Result<Option<&'v str>, NotKnown<'v>> {
        let setting = match self.resource {
            Some(resource) => self.cluster.meta_of(resource, name),
            None => self.cluster.default_meta(name),
        };
        self.resolve(setting)
    }

    pub(super) fn read<T: Scalar>(&self, name: &str) -> Result<Option<T::Value>, NotKnown<'v>> {
        Ok(self.text(name)?.and_then(|text| T::read(text).ok()))
    }

    /// Returns a boolean meta-attribute. Pacemaker reads an invalid value as false, and `default` as unset.
    pub(super) fn flag(&self, name: &str) -> Result<Option<bool>, NotKnown<'v>> {
        let text = self.text(name)?;
        let text = text.filter(|it| !it.eq_ignore_ascii_case("default"));
        Ok(text.map(|it| Boolean::read(it) == Ok(true)))
    }

    /// Returns the value of a cluster option.
    pub(super) fn option(&self, name: &str) -> Result<Option<&'v str>, NotKnown<'v>> {
        let clock = self.clock.map(|clock| (clock.now, clock.zone));
        unconditional_value(self.cluster.option_with_clock(name, clock))
    }

    /// Returns the attribute sets of the resource, of each of its parents, and the defaults.
    fn scopes(&self) -> Vec<Vec<&'c AttributeSet<'c>>> {
        let cluster = self.cluster;
        let resources = std::iter::successors(self.resource, |it| cluster.container_of(it));
        let own = resources.map(|resource| {
            let template = cluster
                .resolved(resource)
                .and_then(|it| it.template)
                .into_iter();
            template
                .flat_map(|it| &it.meta_attributes)
                .chain(resource.meta_attributes())
                .collect()
        });
        let defaults = cluster
            .cib
            .configuration
            .iter()
            .flat_map(|it| &it.rsc_defaults);
        own.chain([defaults.flat_map(|it| &it.meta_attributes).collect()])
            .collect()
    }

    /// Returns the first value whose rule is satisfied. Fails if a rule on the way cannot be evaluated.
    fn resolve(&self, setting: Option<Setting<'c>>) -> Result<Option<&'v str>, NotKnown<'v>> {
        let Some(first) = setting.filter(|it| it.conditional) else {
            return unconditional_value(setting);
        };

        let environment = Environment {
            clock: self.clock.map(|it| (it.now, it.zone)),
            subject: Subject::Resource(self.resource),
        };
        let holds = |rule| {
            self.cluster
                .evaluate(self.cluster.resolved_rule(rule), environment)
                .ok()
        };
        let mut values = self.cluster.effective_values(self.scopes(), None);
        let Some(alternatives) = values.remove(first.name) else {
            return unconditional_value(setting);
        };

        for alternative in alternatives {
            let results = alternative.rules.iter().map(holds);
            match results.collect::<Option<Vec<_>>>() {
                None => return unconditional_value(setting),
                Some(results) if results.is_empty() || results.contains(&true) => {
                    return unconditional_value(Some(Setting {
                        conditional: false,
                        ..alternative.setting
                    }));
                }
                Some(_) => {}
            }
        }
        Ok(None)
    }
}
