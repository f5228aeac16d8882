//! Compares the effective values of the meta-attributes that nothing reads.

use crate::cib::Setting;
use crate::cluster::objects::ObjectKind;
use crate::cluster::objects::values::normalize;
use crate::cluster::{Cluster, ClusterResource, ResolvedPrimitive};
use crate::facts::{self, MetaAttribute, MetaKind, ReadBy};
use crate::value::{Requires, Scalar as _};

/// The old and the new configuration.
pub(super) struct MetaComparison<'v, 'c> {
    clusters: [&'v Cluster<'c>; 2],
    use_unfencing: [bool; 2],
    metas: Vec<&'static MetaAttribute>,
}

impl<'v, 'c> MetaComparison<'v, 'c> {
    pub(super) fn new(clusters: [&'v Cluster<'c>; 2]) -> Self {
        let metas = facts::meta_attributes().iter();
        Self {
            clusters,
            use_unfencing: clusters.map(Cluster::unfences_nodes),
            metas: metas
                .filter(|meta| meta.read_by.is_unmodelled() && meta.is_read_by(clusters[1].version))
                .collect(),
        }
    }

    /// Returns the unmodelled meta-attributes that differ between the old and the new version of a resource.
    pub(super) fn changed(
        &self,
        resources: [&ClusterResource<'c>; 2],
    ) -> Vec<(&'static str, ReadBy)> {
        let mut changed = Vec::new();
        for meta in self
            .metas
            .iter()
            .filter(|meta| self.has_other_value(resources, meta))
        {
            // The restart of a fence device disturbs no service.
            let is_device = self.clusters[1].fence_device(resources[1].id()).is_some();
            changed.push((
                meta.name,
                if is_device {
                    ReadBy::Unmodelled
                } else {
                    meta.read_by
                },
            ));
        }
        changed
    }

    fn has_other_value(
        &self,
        [before, after]: [&ClusterResource<'c>; 2],
        meta: &MetaAttribute,
    ) -> bool {
        let [old, new] = self.clusters;
        let [was, is] = [
            old.meta_of(before, meta.name),
            new.meta_of(after, meta.name),
        ];
        let written =
            |setting: Option<Setting<'c>>| setting.map(|it| (it.value.as_str(), it.conditional));
        if written(was) == written(is) {
            return false;
        }

        let kind = match after.tag() {
            "primitive" => MetaKind::Primitive,
            "group" => MetaKind::Group,
            "bundle" => MetaKind::Bundle,
            _ => MetaKind::Clone,
        };
        // A parent only passes such a value on.
        let is_for_primitives = meta.kinds.contains(&MetaKind::Primitive);
        if !meta.kinds.contains(&kind) || (is_for_primitives && kind != MetaKind::Primitive) {
            return false;
        }
        if [was, is]
            .iter()
            .flatten()
            .any(|setting| setting.conditional)
        {
            return true;
        }

        if let ("requires", Some(before), Some(after)) =
            (meta.name, old.resolved(before), new.resolved(after))
        {
            return self.requirement(0, before) != self.requirement(1, after);
        }
        let effective = |setting: Option<Setting<'c>>| {
            let value = setting
                .map(|it| it.value.as_str())
                .or(meta.default_of(kind));
            value.map(|value| normalize(ObjectKind::Primitive, meta.name, value).to_lowercase())
        };
        effective(was) != effective(is)
    }

    /// Returns the value of `requires` that Pacemaker uses on one side (`unpack_requires` in `lib/pengine/complex.c`).
    fn requirement(&self, side: usize, primitive: &ResolvedPrimitive<'c>) -> Requires {
        let cluster = self.clusters[side];
        let is_device = primitive.class() == "stonith";
        let is_connection = primitive.is_agent("ocf", Some("pacemaker"), "remote");
        let is_fencing_off = cluster.fencing_enabled() == Some(false);
        let written = cluster.meta(primitive, "requires");
        match written.and_then(|it| Requires::read(it.value.as_str()).ok()) {
            Some(Requires::Unfencing) if is_device => Requires::Quorum,
            Some(Requires::Fencing | Requires::Unfencing) if is_fencing_off => Requires::Quorum,
            Some(requires) => requires,
            None if is_device || is_connection || is_fencing_off => Requires::Quorum,
            None if self.use_unfencing[side] => Requires::Unfencing,
            None => Requires::Fencing,
        }
    }
}
