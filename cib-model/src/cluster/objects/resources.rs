//! Builds the objects for primitives, groups, clones, bundles and templates.

use std::collections::BTreeMap;

use super::values::{normalize, operation_key};
use super::{Builder, Object, ObjectKind, PropertyKind, Secrecy, Value, text};
use crate::cib::{Attr, Bundle, Operation};
use crate::cluster::{ClusterResource, ResolvedPrimitive, ResourceElement};
use crate::text::hash::HashSet;
use crate::text::sort::{SortedGroups, StableSort as _};

impl<'c> Builder<'_, 'c> {
    pub(super) fn add_resources(&mut self) {
        let cluster = self.cluster;
        let constrained: HashSet<&str> = cluster
            .cib
            .constraint_refs()
            .iter()
            .map(|it| it.name.as_str())
            .collect();
        self.add_templates();

        for resource in cluster.resources() {
            let object = match resource.element {
                ResourceElement::Primitive(_) => cluster
                    .resolved(resource)
                    .map(|it| self.primitive(it, &constrained)),
                ResourceElement::Group(group) => {
                    Some(self.container(ObjectKind::Group, resource, group.description.as_ref()))
                }
                ResourceElement::Clone { clone, is_master } => {
                    let mut object =
                        self.container(ObjectKind::Clone, resource, clone.description.as_ref());
                    if is_master {
                        let value = Value {
                            text: "true".to_owned(),
                            span: object.span,
                            secrecy: Secrecy::Known(false),
                            is_default: false,
                            detail: None,
                            is_masked: false,
                            is_conditional: false,
                        };
                        object
                            .properties
                            .insert((PropertyKind::Meta, "promotable".to_owned()), value);
                    }
                    Some(object)
                }
                ResourceElement::Bundle(bundle) => {
                    let mut object =
                        self.container(ObjectKind::Bundle, resource, bundle.description.as_ref());
                    define_bundle(&mut object, bundle);
                    Some(object)
                }
            };
            self.objects.extend(object);
        }
    }

    fn add_templates(&mut self) {
        for template in self.cluster.cib.templates() {
            let mut object = Object::new(
                ObjectKind::Template,
                text(template.id.as_ref()),
                template.place.tag,
            );
            let parts = [&template.class, &template.provider, &template.kind];
            let parts: Vec<_> = parts.into_iter().flatten().map(Attr::as_str).collect();
            object.summary = parts.join(":");
            object.define("agent", object.summary.clone(), object.span);
            self.add_sets(
                &mut object,
                PropertyKind::Parameter,
                &template.instance_attributes,
            );
            self.add_sets(&mut object, PropertyKind::Meta, &template.meta_attributes);
            self.add_sets(
                &mut object,
                PropertyKind::Utilization,
                &template.utilization,
            );
            self.add_operations(
                &mut object,
                template.operations.iter().flat_map(|it| &it.operations),
            );
            self.objects.push(object);
        }
    }

    /// `constrained` has the ids that constraints name: only for those does it matter which template a primitive uses.
    fn primitive(&self, resolved: &ResolvedPrimitive<'c>, constrained: &HashSet<&str>) -> Object {
        let primitive = resolved.primitive;
        let template = resolved.template;
        let mut object = Object::new(ObjectKind::Primitive, resolved.id(), resolved.span());
        object.summary = resolved.agent_name();
        object.define(
            "agent",
            resolved.agent_name(),
            resolved.agent().map_or(object.span, Attr::span),
        );
        object.define_attribute("description", primitive.description.as_ref());
        object.define_attribute(
            "template",
            primitive
                .template
                .as_ref()
                .filter(|it| constrained.contains(it.as_str())),
        );
        self.add_values(
            &mut object,
            PropertyKind::Parameter,
            self.cluster.effective_parameters(resolved),
        );
        let meta = template.into_iter().flat_map(|it| &it.meta_attributes);
        self.add_sets(
            &mut object,
            PropertyKind::Meta,
            meta.chain(&primitive.meta_attributes),
        );
        let utilization = template.into_iter().flat_map(|it| &it.utilization);
        self.add_sets(
            &mut object,
            PropertyKind::Utilization,
            utilization.chain(&primitive.utilization),
        );
        self.add_operations(&mut object, self.cluster.operations(resolved));
        let mut lists = primitive.operations.iter();
        object.borrows_operations = lists.any(|list| list.id_ref.is_some());
        object
    }

    /// Builds a group, clone or bundle. Its primitives have its parameters too.
    fn container(
        &self,
        kind: ObjectKind,
        resource: &ClusterResource<'c>,
        description: Option<&Attr<'_>>,
    ) -> Object {
        let mut object = Object::new(kind, resource.id(), resource.span());
        let members = self.cluster.members_of(resource).map(ClusterResource::id);
        object.summary = self.refer_to_all(&mut object, members).join(", ");
        object.define("members", object.summary.clone(), object.span);
        object.define_attribute("description", description);
        self.add_sets(&mut object, PropertyKind::Meta, resource.meta_attributes());
        let parameters = match resource.element {
            ResourceElement::Group(group) => &group.instance_attributes[..],
            ResourceElement::Clone { clone, .. } => &clone.instance_attributes,
            ResourceElement::Bundle(bundle) => &bundle.instance_attributes,
            ResourceElement::Primitive(_) => &[],
        };
        self.add_sets(&mut object, PropertyKind::Parameter, parameters);
        object
    }

    /// Adds one property for each operation name and role, such as `monitor`: `interval=10s timeout=20s`.
    fn add_operations(
        &self,
        object: &mut Object,
        operations: impl IntoIterator<Item = &'c Operation<'c>>,
    ) {
        let mut by_name = SortedGroups::default();
        for operation in operations {
            let name = operation_key(
                operation.action(),
                operation.role.as_ref().map(Attr::as_str),
            );
            by_name.push(name, self.operation_settings(operation));
        }

        for (name, mut values) in by_name {
            values.stable_sort_by(|one, other| one.text.cmp(&other.text));
            let joined = values.into_iter().reduce(|one, other| Value {
                text: format!("{}; {}", one.text, other.text),
                secrecy: Secrecy::Known(one.is_secret() || other.is_secret()),
                is_default: false,
                detail: None,
                is_masked: one.is_masked || other.is_masked,
                is_conditional: one.is_conditional || other.is_conditional,
                span: one.span,
            });
            object
                .properties
                .extend(joined.map(|value| ((PropertyKind::Operation, name), value)));
        }
    }

    fn operation_settings(&self, operation: &'c Operation<'c>) -> Value {
        let mut sets = Object::new(ObjectKind::Primitive, "", operation.place.tag);
        self.add_sets(&mut sets, PropertyKind::Meta, &operation.meta_attributes);
        self.add_sets(
            &mut sets,
            PropertyKind::Parameter,
            &operation.instance_attributes,
        );
        let values = sets.properties.iter();
        let mut settings: BTreeMap<&str, String> = values
            .map(|((_, name), value)| (name.as_str(), value.text.clone()))
            .collect();
        let attributes = [
            ("timeout", text(operation.timeout.as_ref())),
            ("on-fail", text(operation.on_fail.as_ref())),
            ("enabled", text(operation.enabled.as_ref())),
            ("start-delay", text(operation.start_delay.as_ref())),
            ("interval-origin", text(operation.interval_origin.as_ref())),
            ("record-pending", text(operation.record_pending.as_ref())),
            ("requires", text(operation.requires.as_ref())),
        ];

        for (name, value) in attributes
            .into_iter()
            .filter(|(_, value)| !value.is_empty())
        {
            settings.insert(name, normalize(ObjectKind::Primitive, name, value));
        }

        settings.remove("interval");
        let mut text = format!("interval={}", operation.period());
        for (name, value) in &settings {
            text.extend([" ", name, "=", value]);
        }
        Value {
            text,
            span: operation.place.tag,
            secrecy: Secrecy::Known(sets.properties.values().any(Value::is_secret)),
            is_default: false,
            detail: None,
            is_masked: sets.properties.values().any(|it| it.is_masked),
            is_conditional: sets.properties.values().any(|it| it.is_conditional),
        }
    }
}

fn define_bundle(object: &mut Object, bundle: &Bundle<'_>) {
    for (engine, container) in [
        ("docker", &bundle.docker),
        ("podman", &bundle.podman),
        ("rkt", &bundle.rkt),
    ] {
        let Some(container) = container else { continue };
        object.define("engine", engine, container.place.tag);
        object.define_attribute("image", container.image.as_ref());
        object.define_attribute("replicas", container.replicas.as_ref());
        object.define_attribute("replicas-per-host", container.replicas_per_host.as_ref());
        object.define_attribute(
            "promoted-max",
            container
                .promoted_max
                .as_ref()
                .or(container.masters.as_ref()),
        );
        object.define_attribute("run-command", container.run_command.as_ref());
        object.define_attribute("network", container.network.as_ref());
        object.define_attribute("options", container.options.as_ref());
    }

    if let Some(network) = &bundle.network {
        object.define_attribute("ip-range-start", network.ip_range_start.as_ref());
        object.define_attribute("host-interface", network.host_interface.as_ref());
        object.define_attribute("host-netmask", network.host_netmask.as_ref());
        object.define_attribute("control-port", network.control_port.as_ref());
        object.define_attribute("add-host", network.add_host.as_ref());

        for mapping in &network.port_mappings {
            let port = format!(
                "{}{}",
                text(mapping.port.as_ref()),
                text(mapping.range.as_ref())
            );
            let internal = mapping
                .internal_port
                .as_ref()
                .map_or(port.as_str(), Attr::as_str);
            object.define(&format!("port {port}"), internal, mapping.place.tag);
        }
    }

    for mapping in bundle.storage.iter().flat_map(|it| &it.storage_mappings) {
        let source = match &mapping.source_dir_root {
            Some(root) => format!("{}/REPLICA", root.as_str()),
            None => text(mapping.source_dir.as_ref()).to_owned(),
        };
        let value = format!("{source} {}", text(mapping.options.as_ref()));
        object.define(
            &format!("storage {}", text(mapping.target_dir.as_ref())),
            value.trim_end(),
            mapping.place.tag,
        );
    }
}
