//! Resolves the parameters, meta-attributes and operations of resources.

use std::iter::successors;

use super::{Object, Origin, Value, ValueType, Values};
use crate::cib::{Attr, AttributeSet, Operation, Template};
use crate::cluster::rules::evaluate::Subject;
use crate::cluster::{
    Cluster, ClusterResource, DEFAULT_TIMEOUT, OnFail, ResolvedPrimitive, ResourceElement,
};
use crate::facts::{self, MetaKind, ParameterKind};
use crate::value::{Duration, Scalar as _, Timeout};

pub(super) struct Resolver<'c> {
    pub(super) cluster: &'c Cluster<'c>,
    pub(super) resource_defaults: Vec<&'c AttributeSet<'c>>,
    pub(super) operation_defaults: Vec<&'c AttributeSet<'c>>,
    pub(super) knows_defaults: bool,
}

impl<'c> Resolver<'c> {
    pub(super) fn resource(&self, resource: &'c ClusterResource<'c>) -> Object<'c> {
        let cluster = self.cluster;
        // The resource, and then its parents.
        let chain: Vec<_> = successors(Some(resource), |it| cluster.container_of(it)).collect();
        let kind = if resource.is_clone() {
            "clone"
        } else {
            resource.tag()
        };
        let mut object = Object::new(kind, resource.id(), resource.span());
        object.parents = chain.iter().skip(1).map(|it| it.id()).collect();
        object.define(
            "parent",
            object.parents.first().copied().unwrap_or_default(),
        );
        let within: Vec<_> = cluster
            .primitives_within(resource)
            .into_iter()
            .filter_map(|it| cluster.resolved(it))
            .collect();
        object.agents = within.iter().map(|it| it.agent_name()).collect();
        object.meta = self.meta(&chain);
        let Some(primitive) = cluster.resolved(resource) else {
            let members: Vec<_> = cluster
                .members_of(resource)
                .map(ClusterResource::id)
                .collect();
            object.define("members", members.join(" "));
            let types: Vec<_> = within
                .iter()
                .filter_map(|it| it.agent())
                .map(Attr::as_str)
                .collect();
            object.define("member-types", types.join(" "));
            return object;
        };

        let span = primitive.agent().map_or(object.span, Attr::span);
        let definition = &mut object.definition;
        let mut agent = Value::new("agent", primitive.agent_name(), Origin::Own, span);
        agent.is_known &= primitive.agent().is_some();
        definition.add("agent", agent);
        definition.add_attribute(
            "template",
            primitive.primitive.template.as_ref(),
            Origin::Own,
        );
        definition.add_attribute(
            "description",
            primitive.primitive.description.as_ref(),
            Origin::Own,
        );
        object.params = self.parameters(primitive, &chain);
        object.lacks_parts = lacks_template(cluster, resource);
        let operations = cluster.operations(primitive).into_iter();
        object.parts = operations
            .map(|it| self.operation(resource, primitive, it))
            .collect();
        object
    }

    /// Returns the values of a resource, of its template, and of its parents.
    fn inherited(
        &self,
        chain: &[&'c ClusterResource<'c>],
        of_resource: fn(&ClusterResource<'c>) -> &'c [AttributeSet<'c>],
        of_template: fn(&'c Template<'c>) -> &'c [AttributeSet<'c>],
    ) -> Values<'c> {
        let cluster = self.cluster;
        let mut values = Values::default();
        for (depth, resource) in chain.iter().enumerate() {
            let template = cluster.resolved(resource).and_then(|it| it.template);
            let sets = template
                .into_iter()
                .flat_map(of_template)
                .chain(of_resource(resource));
            let origin = if depth == 0 {
                Origin::Own
            } else {
                Origin::Parent(resource.id())
            };
            values.add_sets(cluster, sets.collect(), origin, Subject::Resource(None));
            // The sets of a template compete with those of the primitive by their scores.
            let Some(template) = template else { continue };
            let of_template =
                cluster.effective_values([of_template(template).iter().collect()], None);

            for value in values.by_name.values_mut().flatten() {
                let mut candidates = of_template.get(value.name).into_iter().flatten();
                if candidates.any(|it| it.setting.value.visible_span() == value.span) {
                    value.origin = template_origin(template);
                }
            }
        }

        values.is_partial = chain.iter().any(|it| lacks_template(cluster, it));
        values
    }

    fn parameters(
        &self,
        primitive: &'c ResolvedPrimitive<'c>,
        chain: &[&'c ClusterResource<'c>],
    ) -> Values<'c> {
        let mut values = self.inherited(chain, parameter_sets, |it| &it.instance_attributes);
        values.is_partial |= self.cluster.hides_parameters(primitive);
        let agent = primitive.checked_agent();
        let written: Vec<_> = values.by_name.keys().copied().collect();

        let parameters = agent.iter().flat_map(|it| &it.parameters);
        for parameter in parameters.clone() {
            if let Some(default) = &parameter.default {
                let mut value = Value::default(&parameter.name, Some(&**default));
                value.origin = Origin::Agent;
                values.add(&parameter.name, value);
            }
        }

        // The fence agents also read `-` for `_`.
        for name in written {
            if let Some(parameter) = agent
                .and_then(|it| it.parameter_for(name))
                .filter(|it| it.name != name)
            {
                values.join(name, &parameter.name);
            }
        }

        for parameter in parameters {
            if let [new] = &parameter.replaced_by[..] {
                values.join(&parameter.name, new);
            }
        }

        let is_device = primitive.class() == "stonith";
        // Older fencers read `2min` as two seconds.
        values.replace_invalid(|value| {
            let is_timeout =
                is_device && value.name.starts_with("pcmk_") && value.name.ends_with("_timeout");
            self.cluster
                .device_timeout(&value.text)
                .filter(|effective| is_timeout && Duration::read(&value.text) != Ok(*effective))
        });
        values.with_types(|name| {
            match agent
                .and_then(|it| it.parameter_for(name))
                .map(|it| &it.kind)
            {
                Some(ParameterKind::Boolean) => Some(ValueType::Boolean),
                Some(ParameterKind::Seconds) => Some(ValueType::Duration),
                Some(ParameterKind::Integer) => Some(ValueType::Number),
                Some(ParameterKind::Values(_)) if is_device && !primitive.is_of_cluster_glue() => {
                    Some(ValueType::Word)
                }
                _ => ValueType::of_fence_parameter(name),
            }
        })
    }

    fn meta(&self, chain: &[&'c ClusterResource<'c>]) -> Values<'c> {
        let cluster = self.cluster;
        let mut values = self.inherited(chain, ClusterResource::meta_attributes, |element| {
            &element.meta_attributes
        });
        self.take_clone_options(&mut values, chain);
        if let Some(master) = chain.last().filter(|it| it.tag() == "master") {
            values.by_name.remove("promotable");
            values.add(
                "promotable",
                Value::new("promotable", "true", Origin::Own, master.span()),
            );
        }
        if let [_, parent] = chain {
            add_implicit_clone(&mut values, parent);
        }

        // A resource also inherits the defaults that only its parents get (`get_meta_attributes` in
        // `lib/pengine/complex.c`).
        for resource in chain {
            let sets = self.resource_defaults.clone();
            let origin = Origin::Defaults("rsc_defaults");
            values.add_sets(cluster, sets, origin, Subject::Resource(Some(resource)));
        }

        values.is_partial |= !self.knows_defaults;
        let mut kinds: Vec<_> = chain.iter().map(|it| it.meta_kind()).collect();

        let is_bundled = kinds == [MetaKind::Primitive, MetaKind::Bundle];
        kinds.extend(is_bundled.then_some(MetaKind::Clone));
        let kind_for = |known: &facts::MetaAttribute| match known.name {
            // The default of a clone applies to its instances.
            "resource-stickiness" => kinds.last().copied(),
            _ => kinds.iter().copied().find(|it| known.kinds.contains(it)),
        };
        values.replace_invalid(|value| {
            let known = facts::meta_attribute(value.name)?;
            let is_invalid = ValueType::of_meta(value.name)?.parse(&value.text).is_none();
            known.otherwise(kind_for(known)?).filter(|_| is_invalid)
        });
        let is_remote = chain
            .first()
            .and_then(|it| cluster.resolved(it))
            .is_some_and(|it| it.is_agent("ocf", Some("pacemaker"), "remote"));

        for known in facts::meta_attributes() {
            let applies = known.is_read_by(cluster.version)
                && known.needs.is_none_or(|it| !values.get(it).is_empty());
            let Some(kind) = kind_for(known).filter(|_| applies) else {
                continue;
            };

            let default = match (known.name, known.default_of(kind)) {
                ("requires" | "clone-max", _) => None,

                ("allow-migrate", _) if is_remote => Some("true".to_owned()),
                ("globally-unique", _) => chain
                    .last()
                    .and_then(|it| cluster.is_globally_unique(it))
                    .map(|it| it.to_string()),
                (_, Some(default)) => {
                    values.add_default(known.name, default);
                    continue;
                }
                (_, None) => continue,
            };
            values.add(known.name, Value::default(known.name, default));
        }

        for (old, new) in facts::renamed_metas() {
            values.join(old, new);
        }
        values.with_types(ValueType::of_meta)
    }

    /// Adds the default of `on-fail`, and replaces a value that Pacemaker refuses.
    fn add_on_fail(
        &self,
        options: &mut Values<'c>,
        primitive: &ResolvedPrimitive<'c>,
        operation: &'c Operation<'c>,
    ) {
        let default = match operation.action() {
            "stop" => self
                .cluster
                .fencing_enabled()
                .map(|it| if it { "fence" } else { "block" }),
            _ => Some("restart"),
        };
        let fallback =
            match self
                .cluster
                .on_fail(Some(primitive), Some(operation), operation.action())
            {
                Ok(None) => default,
                Ok(Some(OnFail::Fence)) => Some("fence"),
                Ok(Some(OnFail::Block)) => Some("block"),
                Ok(Some(OnFail::Stop)) => Some("stop"),
                Ok(Some(OnFail::Restart)) => Some("restart"),
                _ => None,
            };
        options.replace_invalid(|value| {
            fallback.filter(|name| {
                value.name == "on-fail"
                    && value.rule.is_none()
                    && !value.text.eq_ignore_ascii_case(name)
            })
        });
        options.add("on-fail", Value::default("on-fail", default));
    }

    /// Replaces the options that Pacemaker reads only from a clone, such as `notify`, with those of the clone.
    fn take_clone_options(&self, values: &mut Values<'c>, chain: &[&'c ClusterResource<'c>]) {
        let [own, .., clone] = chain else {
            return;
        };
        if !clone.is_clone() {
            return;
        }

        let is_of_clone = |name: &str| {
            facts::meta_attribute(name).is_some_and(|it| {
                it.kinds.contains(&MetaKind::Clone) && !it.kinds.contains(&own.meta_kind())
            })
        };
        values.by_name.retain(|name, _| !is_of_clone(name));
        let mut options = self
            .cluster
            .effective_values([clone.meta_attributes().iter().collect()], None);
        options.retain(|name, _| is_of_clone(name));
        values.add_alternatives(
            self.cluster,
            options,
            Origin::Parent(clone.id()),
            Subject::Resource(None),
        );
    }

    fn operation(
        &self,
        resource: &'c ClusterResource<'c>,
        primitive: &ResolvedPrimitive<'c>,
        operation: &'c Operation<'c>,
    ) -> Object<'c> {
        let cluster = self.cluster;
        let subject = Subject::Operation(resource, operation);
        let span = operation
            .name
            .as_ref()
            .map_or(operation.place.tag, Attr::span);
        let mut object = Object::new("op", operation.id(), span);
        object.define("name", operation.action());
        let mut of_template = primitive
            .template
            .iter()
            .flat_map(|it| &it.operations)
            .flat_map(|it| &it.operations);
        let template = primitive
            .template
            .filter(|_| of_template.any(|it| std::ptr::eq(it, operation)));
        let origin = template.map_or(Origin::Own, template_origin);
        object.params.add_sets(
            cluster,
            operation.instance_attributes.iter().collect(),
            origin,
            subject,
        );

        let mut values = Values::default();
        values.add_sets(
            cluster,
            operation.meta_attributes.iter().collect(),
            origin,
            subject,
        );
        values.add_sets(
            cluster,
            self.operation_defaults.clone(),
            Origin::Defaults("op_defaults"),
            subject,
        );
        let meta = &mut object.meta;
        meta.add_attribute("interval", operation.interval.as_ref(), origin);
        meta.add_attribute("timeout", operation.timeout.as_ref(), origin);
        meta.add_attribute("role", operation.role.as_ref(), origin);
        meta.add_attribute("on-fail", operation.on_fail.as_ref(), origin);
        meta.add_attribute("enabled", operation.enabled.as_ref(), origin);
        meta.add_attribute("start-delay", operation.start_delay.as_ref(), origin);
        meta.add_attribute(
            "interval-origin",
            operation.interval_origin.as_ref(),
            origin,
        );
        meta.add_attribute("record-pending", operation.record_pending.as_ref(), origin);

        for value in values.by_name.into_values().flatten() {
            if !facts::operation_option(value.name).is_some_and(|it| it.only_attribute) {
                meta.add(value.name, value);
            }
        }

        meta.replace_invalid(|pair| {
            (pair.name == "timeout" && Timeout::read(&pair.text).is_err())
                .then_some(DEFAULT_TIMEOUT)
        });
        meta.add_default("interval", "0");
        meta.add_default("enabled", "true");
        meta.is_partial = !self.knows_defaults;
        meta.add_default("timeout", DEFAULT_TIMEOUT.to_string());
        meta.add_default("start-delay", "0");
        meta.add_default("record-pending", (cluster.version.major >= 2).to_string());
        self.add_on_fail(meta, primitive, operation);
        object.meta = object.meta.with_types(ValueType::of_operation);
        object
    }
}

/// Adds the meta-attributes of the clone that Pacemaker creates around the primitive of a bundle (`lib/pengine/bundle.c`).
/// They override those of the bundle.
fn add_implicit_clone<'c>(values: &mut Values<'c>, parent: &ClusterResource<'c>) {
    let ResourceElement::Bundle(bundle) = parent.element else {
        return;
    };

    let per_host = bundle
        .container()
        .and_then(|it| it.replicas_per_host.as_ref()?.as_str().parse().ok());
    let per_host = per_host.unwrap_or(1_u32).max(1);
    let mut implied = vec![
        ("ordered", true.to_string()),
        ("clone-max", bundle.replicas().to_string()),
        ("clone-node-max", per_host.to_string()),
        ("globally-unique", (per_host > 1).to_string()),
    ];
    if let Some(promoted) = bundle.promoted().filter(|it| *it > 0) {
        implied.extend([
            ("promotable", true.to_string()),
            ("promoted-max", promoted.to_string()),
        ]);
    }
    let origin = Origin::Parent(parent.id());

    for (name, text) in implied {
        values
            .by_name
            .entry(name)
            .or_default()
            .retain(|it| it.origin != origin);
        values.add(name, Value::new(name, text, origin, parent.span()));
    }
}

fn template_origin<'c>(template: &'c Template<'c>) -> Origin<'c> {
    Origin::Template(template.id())
}

/// Returns whether a primitive refers to a template that is not in the input.
fn lacks_template<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>) -> bool {
    let primitive = cluster.resolved(resource);
    primitive.is_some_and(|it| it.template.is_none() && it.primitive.template.is_some())
}

fn parameter_sets<'c>(resource: &ClusterResource<'c>) -> &'c [AttributeSet<'c>] {
    match resource.element {
        ResourceElement::Primitive(primitive) => &primitive.instance_attributes,
        ResourceElement::Group(group) => &group.instance_attributes,
        ResourceElement::Clone { clone, .. } => &clone.instance_attributes,
        ResourceElement::Bundle(bundle) => &bundle.instance_attributes,
    }
}
