//! `meta-attribute-without-effect`: a meta-attribute on a resource that does not support it

use cib_model::cib::{Attr, Scope, ScopedMeta};
use cib_model::cluster::{ClusterResource, ResourceElement, Upgrade};
use cib_model::facts::{self, MetaAttribute, MetaKind};
use cib_model::text::{prose_list, quote_value};
use cib_model::value::{Boolean, Integer, Scalar as _};
use cib_model::{Cluster, Span, Version};

use crate::context::Context;
use crate::finding::{Finding, shown_holder};
use crate::fix::Safety;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;
use crate::shared::clone_support::{cannot_notify, cannot_promote};
use crate::shared::move_meta::{may_move, move_to};
use crate::shared::schema::listed;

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

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut misplaced: Vec<(ClusterResource<'_>, Cause<'_>, Vec<ScopedMeta<'_>>)> = Vec::new();
    for meta in cluster.held_metas() {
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
        let Some(cause) = too_early(cluster, cx.upgrade, known)
            .or_else(|| wrong_kind(cluster, &meta, known, resource))
            .or_else(|| wrong_member(cluster, &meta, resource?))
            .or_else(|| missing(cluster, known, resource?))
            .filter(|_| !is_used_elsewhere(cluster, &meta))
        else {
            continue;
        };
        let cause = cause.where_it_belongs(cluster, &meta);
        let moves = cause.belongs_to.filter(|_| may_move(cluster, &meta));
        let Some(to) = moves else {
            // The administrator had a purpose, and removing the setting would hide that.
            let finding = finding(&cause, &meta, &[]);
            cx.report(finding.fix_by_removing(cluster, meta.setting.pair, Safety::Manual));
            continue;
        };
        let mut beside = misplaced
            .iter_mut()
            .rev()
            .take_while(|(.., metas)| metas.iter().all(|it| is_beside(it, &meta)));
        match beside.find(|(.., metas)| metas.iter().all(|it| is_about_the_same(it, &meta))) {
            Some((.., metas)) => metas.push(meta),
            None => misplaced.push((to, cause, vec![meta])),
        }
    }
    for (to, cause, metas) in misplaced {
        let Some((first, others)) = metas.split_first() else {
            continue;
        };
        let finding = finding(&cause, first, others);
        cx.report(match move_to(cluster, &to, &metas) {
            Some(fix) => finding.fix(fix),
            None => finding,
        });
    }
}

fn is_beside(one: &ScopedMeta<'_>, other: &ScopedMeta<'_>) -> bool {
    std::ptr::eq(one.held.set, other.held.set)
}

/// Whether one fix moves both. A fix that reveals another mistake is refused, and must not hold back the other
/// meta-attributes.
fn is_about_the_same(one: &ScopedMeta<'_>, other: &ScopedMeta<'_>) -> bool {
    decided_by(one) == decided_by(other)
}

/// The meta-attribute that decides whether a clone can do what this one asks for.
fn decided_by(meta: &ScopedMeta<'_>) -> Option<&'static str> {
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

/// About meta-attributes of one set that have no effect for the same reason, at the first.
fn finding(cause: &Cause<'_>, first: &ScopedMeta<'_>, others: &[ScopedMeta<'_>]) -> Finding {
    let metas = std::iter::once(first).chain(others);
    let names: Vec<_> = metas.map(|meta| meta.setting.name).collect();
    let (names, holder) = (listed(&names, "and"), shown_holder(first.held.holder));
    let message = match (others, &cause.belongs_to) {
        ([_, ..], Some(to)) => format!(
            "{names} of {holder} have no effect: they belong to the {} {}",
            to.kind(),
            quote_value(to.id())
        ),
        _ => format!("{names} of {holder} has no effect: {}", cause.why),
    };
    let mut finding = Finding::of_name(first.held, first.setting.pair, message).help(&cause.help);
    if let Some(counts) = cause.counts {
        finding = finding.related(counts, "this value applies");
    }
    for other in others {
        finding = finding.related(other.setting.pair.place.tag, "also here");
    }
    finding
}

/// Why a meta-attribute has no effect, and what to do.
struct Cause<'c> {
    why: String,
    help: String,
    /// The resource on which it would take effect.
    belongs_to: Option<ClusterResource<'c>>,
    /// The value that applies instead.
    counts: Option<Span>,
}

impl<'c> Cause<'c> {
    fn new(why: String, help: impl Into<String>) -> Self {
        Self {
            why,
            help: help.into(),
            belongs_to: None,
            counts: None,
        }
    }

    /// It would take effect on a resource around this one.
    fn elsewhere(why: String, on: ClusterResource<'c>) -> Self {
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

    /// The same, after a look at the resource for which it is meant: that may have its own value, or not support it.
    fn where_it_belongs(self, cluster: &Cluster<'c>, meta: &ScopedMeta<'_>) -> Self {
        let Some(to) = self.belongs_to else {
            return self;
        };
        let name = meta.setting.name;
        let remove = format!("remove `{name}` from {}", shown_holder(meta.held.holder));
        if let Some(own) = cluster.own_meta_of(&to, name) {
            let why = format!(
                "Pacemaker uses that of the {} {}",
                to.kind(),
                quote_value(to.id())
            );
            return Self {
                counts: Some(own.value.span()),
                ..Self::new(why, remove)
            };
        }
        let is_on = Boolean::read(meta.setting.value.as_str()) == Ok(true);
        let (agent, lacks) = match name {
            "notify" if is_on => (cannot_notify(cluster, &to), "action notify"),
            "promotable" if is_on => (cannot_promote(cluster, &to), "actions promote and demote"),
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

/// Whether another resource may use this setting by a reference.
fn is_used_elsewhere(cluster: &Cluster<'_>, meta: &ScopedMeta<'_>) -> bool {
    let ids = [&meta.held.set.id, &meta.setting.pair.id];
    let mut ids = ids.into_iter().flatten();
    ids.any(|id| cluster.refers_to(id.as_str()))
}

/// If the release does not know it yet, and neither does the planned one. A document that names the schema of a later
/// release was written for that release.
fn too_early<'c>(
    cluster: &Cluster<'c>,
    upgrade: Option<Upgrade>,
    known: &MetaAttribute,
) -> Option<Cause<'c>> {
    let named = cluster.cib.validate_with.as_ref();
    let schema = named.and_then(|name| facts::schema(name.as_str()));
    let is_meant = schema.is_some_and(|schema| schema.release >= known.since);
    let is_planned = upgrade.is_some_and(|upgrade| upgrade.reaches(known.since));
    // Documents of clusters before 2.0 were probably edited for a later release.
    let is_judged = cluster.version >= Version::new(2, 0, 0);
    (is_judged && cluster.version < known.since && !is_meant && !is_planned).then(|| {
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

fn wrong_kind<'c>(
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
    // A bundle makes a clone of what it holds, which inherits from it.
    if is_bundled && known.kinds.contains(&MetaKind::Clone)
        || known.kinds == [MetaKind::FenceDevice] && is_fence_device(cluster, meta)
    {
        return None;
    }
    let outer = resource.map(|resource| cluster.outermost(resource));
    let outer = outer.filter(|outer| known.kinds.contains(&kind_of(outer)));
    let why = format!("it applies only to {}", kinds(known));
    Some(match outer {
        Some(outer) => Cause::elsewhere(why, outer),
        None => Cause::new(why, format!("remove `{}`", known.name)),
    })
}

/// If such a resource can have it, but not as a member of its container, or not with its agent.
fn wrong_member<'c>(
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
            let (kind, id) = (outermost.kind(), quote_value(outermost.id()));
            let why = format!("Pacemaker uses that of the {kind} {id}");
            Some(Cause::elsewhere(why, outermost))
        }
        "priority" => {
            let bundle = container.filter(|container| is_bundle(container))?;
            let why = format!(
                "Pacemaker uses that of the bundle {}",
                quote_value(bundle.id())
            );
            Some(Cause::elsewhere(why, *bundle))
        }
        "allow-migrate" if is_on => {
            let class = cluster.resolved(resource)?.class();
            let why = format!("agents of the class {} cannot migrate", quote_value(class));
            (!class.is_empty() && class != "ocf").then(|| Cause::new(why, "remove `allow-migrate`"))
        }
        _ => None,
    }
}

/// If it has an effect only together with another one, which is not set.
fn missing<'c>(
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

fn kind_of(resource: &ClusterResource<'_>) -> MetaKind {
    match resource.element {
        ResourceElement::Primitive(_) => MetaKind::Primitive,
        ResourceElement::Group(_) => MetaKind::Group,
        ResourceElement::Clone { .. } => MetaKind::Clone,
        ResourceElement::Bundle(_) => MetaKind::Bundle,
    }
}

/// The kinds of resources that a meta-attribute applies to, as a message names them.
fn kinds(known: &MetaAttribute) -> String {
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
