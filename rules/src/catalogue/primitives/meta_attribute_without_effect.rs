//! `meta-attribute-without-effect`: a meta-attribute on a resource that does not support it

use cib_model::analysis::Upgrade;
use cib_model::cib::{Attr, Scope, ScopedMeta};
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::facts::{self, MetaAttribute, MetaKind};
use cib_model::text::{prose_list, quote_value};
use cib_model::value::{Boolean, Integer, Scalar as _};
use cib_model::{Cluster, Span, Version};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;
use crate::shared::clone_support::{agent_without_notify, agent_without_promote};
use crate::shared::move_meta::{may_move, move_metas_fix};
use crate::shared::schema::quote_list;

pub(crate) const RULE: Rule = Rule {
    id: "meta-attribute-without-effect",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A meta-attribute has no effect on the resource that has it",
    why: "Some meta-attributes apply only to clones, only to groups or only to single resources: \
          `clone-max` of a primitive does not limit the clone around it, and \
          `allow-unhealthy-nodes` of a member does not keep the clone or group on an unhealthy \
          node. Only OCF agents can migrate live: with `allow-migrate`, Pacemaker nevertheless \
          asks agents of other classes to migrate, and they fail. Some meta-attributes need a \
          later release of Pacemaker.",
    remedy: "Set the meta-attribute on the resource for which it is meant, or remove it. `cib-lint --fix \
          --unsafe-fixes` moves it from a member to the clone, group or bundle for which it is meant, where it \
          then takes effect.",
    references: &[
        references::RESOURCES,
        references::CLONES,
        references::OPERATIONS,
    ],
    bad: &[Example::new(
        "A limit for the clone, set on its member",
        r#"<resources>
  <clone id="db-clone">
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta">
        <nvpair id="db-meta-1" name="«clone-max»" value="2"/>
      </meta_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "Set on the clone",
        r#"<resources>
  <clone id="db-clone">
    <meta_attributes id="db-clone-meta">
      <nvpair id="db-clone-meta-1" name="clone-max" value="2"/>
      <nvpair id="db-clone-meta-2" name="allow-unhealthy-nodes" value="true"/>
      <nvpair id="db-clone-meta-3" name="ordered" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut misplaced: Vec<(ClusterResource<'_>, Cause<'_>, Vec<ScopedMeta<'_>>)> = Vec::new();
    for meta in cluster.scoped_metas() {
        let Some(known) = facts::meta_attribute(meta.setting.name) else {
            continue;
        };
        // Rules about upgrades cover removed names.
        if known.by_cluster || known.removed.is_some() {
            continue;
        }

        let resource = match meta.held.holder {
            Scope::Template(_) | Scope::RscDefaults => None,
            holder => cluster.resource(holder.id()),
        };
        let Some(cause) = check_release(cluster, cx.upgrade, known)
            .or_else(|| check_resource_kind(cluster, &meta, known, resource))
            .or_else(|| check_parent_and_class(cluster, &meta, resource?))
            .or_else(|| check_prerequisite(cluster, known, resource?))
            .filter(|_| !is_referenced(cluster, &meta))
        else {
            continue;
        };

        let cause = cause.check_destination(cluster, &meta);
        let moves = cause.belongs_to.filter(|_| may_move(cluster, &meta));
        let Some(to) = moves else {
            // Leave the fix to the user: the setting had a purpose, which removing it would hide.
            let finding = finding(&cause, &meta, &[]);
            cx.report(finding.fix_by_removing(cluster, meta.setting.pair, Safety::Manual));
            continue;
        };

        let mut beside = misplaced
            .iter_mut()
            .rev()
            .take_while(|(.., metas)| metas.iter().all(|it| is_in_same_set(it, &meta)));
        match beside.find(|(.., metas)| metas.iter().all(|it| can_move_together(it, &meta))) {
            Some((.., metas)) => metas.push(meta),
            None => misplaced.push((to, cause, vec![meta])),
        }
    }

    for (to, cause, metas) in misplaced {
        let Some((first, others)) = metas.split_first() else {
            continue;
        };
        let finding = finding(&cause, first, others);
        cx.report(match move_metas_fix(cluster, &to, &metas) {
            Some(fix) => finding.fix(fix),
            None => finding,
        });
    }
}

fn is_in_same_set(one: &ScopedMeta<'_>, other: &ScopedMeta<'_>) -> bool {
    std::ptr::eq(one.held.set, other.held.set)
}

/// Returns whether one fix may move both meta-attributes. A fix that reveals another mistake is rejected, and must not
/// block unrelated ones.
fn can_move_together(one: &ScopedMeta<'_>, other: &ScopedMeta<'_>) -> bool {
    required_clone_feature(one) == required_clone_feature(other)
}

/// Returns the clone feature that this meta-attribute depends on: `promotable` or `globally-unique`.
fn required_clone_feature(meta: &ScopedMeta<'_>) -> Option<&'static str> {
    match meta.setting.name {
        "promotable" | "promoted-max" | "promoted-node-max" => Some("promotable"),
        "globally-unique" => Some("globally-unique"),
        "clone-node-max" => {
            let number = Integer::read(meta.setting.value.as_str());
            let is_many = number.is_ok_and(|number| number > 1);
            is_many.then_some("globally-unique")
        }
        _ => None,
    }
}

/// Creates one finding for the meta-attributes of a set that are ignored for the same reason, located at the first.
fn finding(cause: &Cause<'_>, first: &ScopedMeta<'_>, others: &[ScopedMeta<'_>]) -> Finding {
    let metas = std::iter::once(first).chain(others);
    let all: Vec<_> = metas.map(|meta| meta.setting.name).collect();
    let names = quote_list(&all, "and");
    let holder = describe_scope(first.held.holder);
    let message = match (others, &cause.belongs_to) {
        ([_, ..], Some(to)) => format!(
            "{names} of {holder} have no effect: they belong to the {} {}",
            to.kind(),
            quote_value(to.id())
        ),
        _ => format!("{names} of {holder} has no effect: {}", cause.why),
    };
    let mut finding = Finding::for_pair_name(first.held, first.setting.pair, message)
        .consists_of(all)
        .help(&cause.help);
    if let Some(effective_span) = cause.effective_span {
        finding = finding.related(effective_span, "this value applies");
    }

    for other in others {
        finding = finding.related(other.setting.pair.place.tag, "also here");
    }
    finding
}

/// The reason why a meta-attribute has no effect, with a help text.
struct Cause<'c> {
    why: String,
    help: String,
    /// The resource on which the meta-attribute would take effect.
    belongs_to: Option<ClusterResource<'c>>,
    /// The span of the value that applies instead.
    effective_span: Option<Span>,
}

impl<'c> Cause<'c> {
    fn new(why: String, help: impl Into<String>) -> Self {
        Self {
            why,
            help: help.into(),
            belongs_to: None,
            effective_span: None,
        }
    }

    /// Creates a cause for a meta-attribute that belongs on the parent resource `on`.
    fn belongs_on(why: String, on: ClusterResource<'c>) -> Self {
        let help = format!(
            "set the meta-attribute on the {} {}",
            on.kind(),
            quote_value(on.id())
        );
        Self {
            belongs_to: Some(on),
            ..Self::new(why, help)
        }
    }

    /// Advises removing instead of moving, if the destination has its own value or its agent lacks the feature.
    fn check_destination(self, cluster: &Cluster<'c>, meta: &ScopedMeta<'_>) -> Self {
        let Some(to) = self.belongs_to else {
            return self;
        };

        let name = meta.setting.name;
        let remove = format!("remove `{name}` from {}", describe_scope(meta.held.holder));
        if let Some(own) = cluster.own_meta_of(&to, name) {
            let why = format!(
                "Pacemaker uses that of the {} {}",
                to.kind(),
                quote_value(to.id())
            );
            return Self {
                effective_span: Some(own.value.span()),
                ..Self::new(why, remove)
            };
        }

        let is_on = Boolean::read(meta.setting.value.as_str()) == Ok(true);
        let (agent, lacks) = match name {
            "notify" if is_on => (agent_without_notify(cluster, &to), "action notify"),
            "promotable" if is_on => (
                agent_without_promote(cluster, &to),
                "actions promote and demote",
            ),
            _ => return self,
        };
        match agent {
            Some(agent) => {
                let help = format!(
                    "{remove}: its agent {} has no {lacks}",
                    quote_value(&agent.name)
                );
                Self::new(self.why, help)
            }
            None => self,
        }
    }
}

/// Returns whether another element references this pair or its set.
fn is_referenced(cluster: &Cluster<'_>, meta: &ScopedMeta<'_>) -> bool {
    let ids = [&meta.held.set.id, &meta.setting.pair.id];
    let mut ids = ids.into_iter().flatten();
    ids.any(|id| cluster.refers_to(id.as_str()))
}

/// Returns a cause if neither the running nor the planned release supports the meta-attribute. A document that names
/// the schema of a later release counts as written for that release.
fn check_release<'c>(
    cluster: &Cluster<'c>,
    upgrade: Option<Upgrade>,
    known: &MetaAttribute,
) -> Option<Cause<'c>> {
    let named = cluster.cib.validate_with.as_ref();
    let schema = named.and_then(|name| facts::schema(name.as_str()));
    let is_meant = schema.is_some_and(|schema| schema.release >= known.since);
    let is_planned = upgrade.is_some_and(|upgrade| upgrade.reaches(known.since));
    // Documents of clusters before 2.0 were probably edited for a later release.
    let is_checked = cluster.version >= Version::new(2, 0, 0);
    (is_checked && cluster.version < known.since && !is_meant && !is_planned).then(|| {
        let why = format!("it is new in Pacemaker {}", known.since);
        Cause::new(
            why,
            format!(
                "remove `{}` until the cluster runs that release",
                known.name
            ),
        )
    })
}

fn check_resource_kind<'c>(
    cluster: &Cluster<'c>,
    meta: &ScopedMeta<'_>,
    known: &MetaAttribute,
    resource: Option<&ClusterResource<'c>>,
) -> Option<Cause<'c>> {
    if meta.kind == MetaKind::Defaults || known.kinds.contains(&meta.kind) {
        return None;
    }

    let container = resource.and_then(|resource| cluster.container_of(resource));
    let is_bundled = meta.kind == MetaKind::Bundle || container.is_some_and(is_bundle);
    // A bundle clones its primitive, and that clone inherits the bundle's meta-attributes.
    if (is_bundled && known.kinds.contains(&MetaKind::Clone))
        || (known.kinds == [MetaKind::FenceDevice] && is_fence_device(cluster, meta))
    {
        return None;
    }

    let outer = resource.map(|resource| cluster.outermost(resource));
    let outer = outer.filter(|outer| known.kinds.contains(&outer.meta_kind()));
    let why = format!("it applies only to {}", describe_kinds(known));
    Some(match outer {
        Some(outer) => Cause::belongs_on(why, outer),
        None => Cause::new(why, format!("remove `{}`", known.name)),
    })
}

/// Returns a cause if the meta-attribute suits this kind of resource, but its parent or agent class makes it
/// ineffective.
fn check_parent_and_class<'c>(
    cluster: &Cluster<'c>,
    meta: &ScopedMeta<'_>,
    resource: &ClusterResource<'c>,
) -> Option<Cause<'c>> {
    let is_on = Boolean::read(meta.setting.value.as_str()) == Ok(true);
    let container = cluster.container_of(resource);
    match meta.setting.name {
        "allow-unhealthy-nodes" if is_on => {
            container?;
            let outermost = cluster.outermost(resource);
            let kind = outermost.kind();
            let id = quote_value(outermost.id());
            let why = format!("Pacemaker uses that of the {kind} {id}");
            Some(Cause::belongs_on(why, outermost))
        }
        "priority" => {
            let bundle = container.filter(|container| is_bundle(container))?;
            let why = format!(
                "Pacemaker uses that of the bundle {}",
                quote_value(bundle.id())
            );
            Some(Cause::belongs_on(why, *bundle))
        }
        "allow-migrate" if is_on => {
            let class = cluster.resolved(resource)?.class();
            let why = format!("agents of the class {} cannot migrate", quote_value(class));
            (!class.is_empty() && class != "ocf").then(|| Cause::new(why, "remove `allow-migrate`"))
        }
        _ => None,
    }
}

/// Returns a cause if the meta-attribute depends on another one that is not set.
fn check_prerequisite<'c>(
    cluster: &Cluster<'c>,
    known: &MetaAttribute,
    resource: &ClusterResource<'c>,
) -> Option<Cause<'c>> {
    let needed = known.needs?;
    let is_missing = cluster.own_meta_of(resource, needed).is_none();
    (is_missing && !cluster.misspells_meta(resource, needed)).then(|| {
        let needed = quote_value(needed);
        let why = format!("{needed} is not set");
        Cause::new(why, format!("set {needed}, or remove `{}`", known.name))
    })
}

fn is_bundle(resource: &ClusterResource<'_>) -> bool {
    matches!(resource.element, ResourceElement::Bundle(_))
}

fn is_fence_device(cluster: &Cluster<'_>, meta: &ScopedMeta<'_>) -> bool {
    let class = match meta.held.holder {
        Scope::Template(template) => template.class.as_ref().map(Attr::as_str),
        holder => {
            let resource = cluster.resource(holder.id());
            let resolved = resource.and_then(|resource| cluster.resolved(resource));
            resolved.map(cib_model::cluster::ResolvedPrimitive::class)
        }
    };
    class.is_none_or(|class| class == "stonith" || class.is_empty())
}

/// Lists the resource kinds that a meta-attribute applies to, such as "clones and bundles".
fn describe_kinds(known: &MetaAttribute) -> String {
    let words = known.kinds.iter().filter_map(|kind| match kind {
        MetaKind::Primitive => Some("primitives"),
        MetaKind::FenceDevice => Some("fence devices"),
        MetaKind::Group => Some("groups"),
        MetaKind::Clone => Some("clones"),
        MetaKind::Bundle => Some("bundles"),
        MetaKind::Defaults => None,
    });
    prose_list(words, "and")
}
