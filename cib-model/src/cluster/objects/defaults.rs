//! Marks the values that mean the same as none, such as `standby=off`.

use super::values::normalize;
use super::{Builder, ObjectKind, PropertyKind};
use crate::cluster::ClusterResource;
use crate::facts;
use crate::text::hash::HashMap;
use crate::value::{Boolean, Scalar as _};

/// The meta-attributes that crm leaves behind when it starts or manages a resource again.
const META_DEFAULTS: [(&str, &str); 3] = [
    ("target-role", "Started"),
    ("is-managed", "true"),
    ("maintenance", "false"),
];

impl Builder<'_, '_> {
    pub(super) fn mark_defaults(&mut self) {
        let cluster = self.cluster;
        // The names that have another value, by resource. The empty id stands for the resource defaults.
        let mut overridden: HashMap<String, Vec<&str>> = HashMap::default();
        for object in &self.objects {
            let kind = if object.kind == ObjectKind::ResourceDefaults {
                PropertyKind::Parameter
            } else {
                PropertyKind::Meta
            };

            for (name, default) in META_DEFAULTS {
                if object
                    .properties
                    .get(&(kind, name.to_owned()))
                    .is_some_and(|value| value.text != default)
                {
                    overridden.entry(object.id.clone()).or_default().push(name);
                }
            }
        }

        for object in &mut self.objects {
            if object.kind.is_resource() {
                let parents = std::iter::successors(cluster.resource(&object.id), |it| {
                    cluster.container_of(it)
                });
                for id in parents.skip(1).map(ClusterResource::id).chain([""]) {
                    object
                        .inherited
                        .extend(overridden.get(id).into_iter().flatten());
                }
            }

            for ((kind, name), value) in &mut object.properties {
                value.is_default = match (object.kind, kind) {
                    (ObjectKind::Node, PropertyKind::Parameter) => {
                        matches!(name.as_str(), "standby" | "maintenance")
                            && Boolean::read(&value.text) == Ok(false)
                    }
                    (ObjectKind::Options, _) => {
                        let default = facts::cluster_option(name)
                            .and_then(|it| it.default_in(cluster.version));
                        default.is_some_and(|default| {
                            normalize(object.kind, name, default) == value.text
                        })
                    }
                    (_, PropertyKind::Meta) => {
                        META_DEFAULTS.contains(&(name, &value.text))
                            && !object.inherited.contains(&name.as_str())
                    }
                    _ => false,
                };
            }
        }
    }
}
