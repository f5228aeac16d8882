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
    remedy: "Remove the meta-attribute from the inner resource. All overrides of the resource defaults together give \
          one info.",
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
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let mut of_defaults = check_setting(cx, "maintenance", "is not in maintenance", |value| {
        Boolean::read(value).ok()
    });
    of_defaults.extend(check_setting(
        cx,
        "is-managed",
        "is still managed",
        |value| Boolean::read(value).ok().map(|it| !it),
    ));

    // With `target-role=Stopped` as the default, every resource is started explicitly, so those findings are dropped.
    check_setting(cx, "target-role", "is not stopped", |value| {
        Role::read(value).ok().map(|it| it == Role::Stopped)
    });

    // Defaults are meant to be overridden: the tool of IBM Db2 does so for every resource.
    let count = of_defaults.len();
    if let Some(mut first) = of_defaults.into_iter().next() {
        if count > 1 {
            first.message = format!("{} (the first of {count} overrides)", first.message);
        }
        cx.report(first.severity(Severity::Info));
    }
}

/// Reports the resources that override a meta-attribute of their group or clone, and returns the findings for those that
/// override the defaults. `suspends` returns whether a value takes a resource out of normal operation.
fn check_setting(
    cx: &mut Context<'_>,
    name: &str,
    state: &str,
    suspends: fn(&str) -> Option<bool>,
) -> Vec<Finding> {
    let cluster = cx.cluster;
    let is = |setting: &Setting<'_>, wanted| {
        !setting.conditional && suspends(setting.value.as_str()) == Some(wanted)
    };

    let mut of_defaults = Vec::new();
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
        if !reported.insert(std::ptr::from_ref(inner.pair)) {
            continue;
        }

        let mut containers = std::iter::successors(parent, |inner| cluster.container_of(inner));
        let container = containers.find(|container| cluster.own_meta_of(container, name).is_some());
        let owner = container.map_or("the resource defaults".to_owned(), |owner| {
            format!("the {} {}", owner.kind(), quote_value(owner.id()))
        });
        let id = quote_value(resource.id());
        let message = format!("{id} {state}: its `{name}` overrides that of {owner}");
        let finding = Finding::for_resource(resource, inner.value.span(), message)
            .related(outer.value.span(), format!("does not apply to {id}"))
            .help(format!("remove `{name}` from {id}"))
            .fix_by_removing(cluster, inner.pair, Safety::Manual);

        match container {
            Some(_) => cx.report(finding),
            None => of_defaults.push(finding),
        }
    }
    of_defaults
}
