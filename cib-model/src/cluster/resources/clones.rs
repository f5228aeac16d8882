//! Clone properties: uniqueness, promotion and instance counts.

use crate::cib::Setting;
use crate::cluster::{Cluster, ClusterResource};
use crate::value::{Boolean, Integer, Scalar as _, Version};

/// The first release in which `clone-node-max` above 1 makes a clone globally unique by default
/// (`lib/pengine/clone.c`).
const UNIQUE_BY_DEFAULT_SINCE: Version = Version::new(3, 0, 0);

/// The meta-attributes that limit the number of promoted instances, under their new and old names.
const PROMOTION_LIMITS: [&str; 4] = [
    "promoted-max",
    "promoted-node-max",
    "master-max",
    "master-node-max",
];

/// # Resources: clones
impl<'c> Cluster<'c> {
    /// Parses a numeric clone meta-attribute as Pacemaker does: a negative or invalid value is 0. Returns `None` if it
    /// is unset, conditional or hidden.
    pub fn clone_number(&self, of: &ClusterResource<'c>, name: &str) -> Option<(i64, Setting<'c>)> {
        let setting = self.certain_meta(of, name)?;
        let number = Integer::read(setting.value.as_str()).unwrap_or(0);
        Some((number.max(0), setting))
    }

    /// Returns whether a clone is globally unique rather than anonymous. `None` if that is unknown, for example because
    /// it depends on an unknown release.
    pub fn is_globally_unique(&self, of: &ClusterResource<'c>) -> Option<bool> {
        if self.forces_anonymous(of).is_some() {
            return Some(false);
        }
        match self.meta_of(of, "globally-unique") {
            Some(setting) if setting.conditional || setting.is_hidden() => None,
            Some(setting) => Some(Boolean::read(setting.value.as_str()) == Ok(true)),
            None => {
                let several = self.clone_number(of, "clone-node-max");
                let several = several.is_some_and(|(number, _)| number > 1);
                let newer = self.surely_runs(UNIQUE_BY_DEFAULT_SINCE);
                (!several || newer || self.known_version.is_some()).then_some(several && newer)
            }
        }
    }

    /// Returns a primitive in the clone whose agent class supports only anonymous clones (`pe__force_anon`; tested with
    /// `crm_verify`).
    pub fn forces_anonymous(&self, of: &ClusterResource<'c>) -> Option<&ClusterResource<'c>> {
        self.primitives_within(of).into_iter().find(|member| {
            let primitive = self.resolved(member);
            primitive.is_some_and(|it| matches!(it.class(), "lsb" | "systemd" | "service"))
        })
    }

    /// Returns whether the resource is not promotable and was not intended to be.
    ///
    /// A promotion limit or a typo in `promotable` shows such an intention. One finding about the clone covers that
    /// case.
    pub fn is_intentionally_unpromotable(&self, of: &ClusterResource<'c>) -> bool {
        let outermost = self.outermost(of);
        // A resource in an excerpt may be inside a clone in the full configuration.
        let is_whole =
            outermost.is_clone() || !self.parsed.may_lack_resources() || self.knows_relations();
        is_whole
            && self.is_promotable(of) == Some(false)
            && !self.has_invalid_or_misspelled_flag(&outermost, "promotable")
            && !(outermost.is_clone() && self.promotion_limit(&outermost).is_some())
    }

    /// Returns the `promoted-max` of a clone if it is above 1.
    pub fn several_promoted(&self, of: &ClusterResource<'c>) -> Option<Setting<'c>> {
        let mut limits = ["promoted-max", "master-max"]
            .into_iter()
            .filter_map(|name| self.clone_number(of, name));
        limits.find(|(number, _)| *number > 1).map(|(_, it)| it)
    }

    /// Returns the first promotion limit, such as `promoted-max`, that the clone itself sets.
    pub fn promotion_limit(&self, of: &ClusterResource<'c>) -> Option<Setting<'c>> {
        let mut limits = PROMOTION_LIMITS.iter();
        limits.find_map(|name| self.own_meta_of(of, name))
    }

    /// Returns whether a boolean meta-attribute is set with an invalid value or under a misspelled name.
    pub fn has_invalid_or_misspelled_flag(&self, of: &ClusterResource<'c>, name: &str) -> bool {
        let setting = self.certain_meta(of, name);
        setting.is_some_and(|setting| Boolean::read(setting.value.as_str()).is_err())
            || self.misspells_meta(of, name)
    }

    /// Returns a resource's meta-attribute if its value is neither conditional nor hidden.
    pub fn certain_meta(&self, of: &ClusterResource<'c>, name: &str) -> Option<Setting<'c>> {
        let setting = self.meta_of(of, name)?;
        (!setting.conditional && !setting.is_hidden()).then_some(setting)
    }

    /// Parses a boolean meta-attribute, treating an invalid value as false. Returns `None` if it is unset, conditional
    /// or hidden.
    pub fn meta_flag(&self, of: &ClusterResource<'c>, name: &str) -> Option<(bool, Setting<'c>)> {
        let setting = self.certain_meta(of, name)?;
        let is_on = Boolean::read(setting.value.as_str()) == Ok(true);
        Some((is_on, setting))
    }
}
