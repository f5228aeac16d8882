//! `outer-setting-overridden`: a resource is exempt from the maintenance or stop of its group or clone

use cib_model::cib::Setting;
use cib_model::value::{Boolean, Role, Scalar as _};
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "outer-setting-overridden",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource is exempt from the maintenance or stop of its group or clone",
    why: "A meta-attribute of a resource overrides that of its group, its clone and the resource defaults. Tools \
          leave `maintenance=false`, `is-managed=true` or `target-role=Started` behind when they end an earlier \
          maintenance or stop. Pacemaker then keeps monitoring, restarting or running this resource while an \
          administrator works on the rest.",
    remedy: "Remove the meta-attribute from the inner resource.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A member is not in maintenance",
        r#"<resources>
  <group id="app">
    <meta_attributes id="app-meta">
      <nvpair id="app-maintenance" name="maintenance" value="true"/>
    </meta_attributes>
    <primitive id="web" class="systemd" type="nginx">
      <meta_attributes id="web-meta">
        <nvpair id="web-maintenance" name="maintenance" value="«false»"/>
      </meta_attributes>
    </primitive>
  </group>
</resources>
"#,
    )],
    good: &[Example::new(
        "The whole group is in maintenance",
        r#"<resources>
  <group id="app">
    <meta_attributes id="app-meta">
      <nvpair id="app-maintenance" name="maintenance" value="true"/>
    </meta_attributes>
    <primitive id="web" class="systemd" type="nginx"/>
  </group>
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
    check_setting(cx, "maintenance", "is not in maintenance", |value| {
        Boolean::read(value).ok()
    });
    check_setting(cx, "is-managed", "is still managed", |value| {
        Boolean::read(value).ok().map(|it| !it)
    });
    check_setting(cx, "target-role", "is not stopped", |value| {
        Role::read(value).ok().map(|it| it == Role::Stopped)
    });
}

/// Reports the resources that override one meta-attribute. `suspends` returns whether a value takes a resource out of
/// normal operation.
fn check_setting(
    cx: &mut Context<'_>,
    name: &str,
    state: &str,
    suspends: fn(&str) -> Option<bool>,
) {
    let cluster = cx.cluster;
    let is = |setting: &Setting<'_>, wanted| {
        !setting.conditional && suspends(setting.value.as_str()) == Some(wanted)
    };
    let mut reported = HashSet::default();
    for resource in cluster.resources() {
        let Some(inner) = cluster
            .own_meta_of(resource, name)
            .filter(|it| is(it, false))
        else {
            continue;
        };
        let parent = cluster.container_of(resource);
        let outer = match parent {
            Some(parent) => cluster.meta_of(parent, name),
            None => cluster.default_meta(name),
        };
        let Some(outer) = outer.filter(|it| is(it, true)) else {
            continue;
        };
        let owner = parent.filter(|it| cluster.own_meta_of(it, name).is_some());
        // With `target-role=Stopped` as the default, every resource is started explicitly.
        if (owner.is_none() && name == "target-role")
            || !reported.insert(std::ptr::from_ref(inner.pair))
        {
            continue;
        }
        let owner = owner.map_or("the resource defaults".to_owned(), |owner| {
            format!("the {} {}", owner.kind(), quote_value(owner.id()))
        });
        let id = quote_value(resource.id());
        let message = format!("{id} {state}: its `{name}` overrides that of {owner}");
        cx.report(
            Finding::for_resource(resource, inner.value.span(), message)
                .related(outer.value.span(), format!("does not apply to {id}"))
                .help(format!("remove `{name}` from {id}"))
                .fix_by_removing(cluster, inner.pair, Safety::Manual),
        );
    }
}
