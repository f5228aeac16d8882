//! `monitor-role-never-held`: a monitor for a role that the resource never has

use cib_model::Cluster;
use cib_model::cib::{Attr, Operation};
use cib_model::cluster::ResolvedPrimitive;
use cib_model::value::{Duration, Role};
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "monitor-role-never-held",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A monitor has a role that its resource never has",
    why: "Pacemaker runs a monitor with a `role` only while the resource has exactly that role. In \
          a promotable clone or bundle, a resource is `Promoted` or `Unpromoted`, but never \
          `Started`. Everywhere else it is `Started`, but never `Promoted` or `Unpromoted`. A \
          monitor for the wrong role never runs, and no tool reports it. It is harmless if another \
          monitor has no `role`: `pcs resource create` writes such sets for agents that support \
          promotion.",
    remedy: "Remove `role`, or write a role that the resource has.",
    references: &[references::OPERATIONS, references::CLONES],
    bad: &[Example::new(
        "A resource that is not promotable",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" role="«Promoted»"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Another monitor without a role",
        r#"<resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="mysql">
    <operations>
      <op id="db-monitor-10s" name="monitor" interval="10s" timeout="30s"/>
      <op id="db-monitor-20s" name="monitor" interval="20s" timeout="30s" role="Promoted"/>
      <op id="db-monitor-30s" name="monitor" interval="30s" timeout="30s" role="Unpromoted"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // A monitor in a template may be correct for one of the primitives that use it.
    let mut never: HashMap<_, Option<RoleMonitor<'_, '_>>> = HashMap::new();
    let mut order = Vec::new();
    for (primitive, operation) in cluster.operations_of_all() {
        let Some(role) = operation.for_role() else {
            continue;
        };
        if operation.action() != "monitor" || operation.period() == Duration::ZERO {
            continue;
        }

        let key = std::ptr::from_ref(operation);
        let entry = never.entry(key).or_insert_with(|| {
            order.push(key);
            Some(RoleMonitor {
                primitive,
                operation,
            })
        });
        if !never_has_role(cluster, primitive, role) || has_monitor_without_role(cluster, primitive)
        {
            *entry = None;
        }
    }

    let places: Vec<_> = order
        .iter()
        .filter_map(|key| never.get(key)?.as_ref())
        .collect();

    // Several such monitors of one resource are reported once.
    for places in places.chunk_by(|one, other| std::ptr::eq(one.primitive, other.primitive)) {
        if let [first, others @ ..] = places {
            cx.report(finding(first, others));
        }
    }
}

/// Returns whether the resource has a recurring monitor without a role.
fn has_monitor_without_role(cluster: &Cluster<'_>, primitive: &ResolvedPrimitive<'_>) -> bool {
    let operations = cluster.operations(primitive);
    let mut running = operations.iter().filter(|it| it.is_recurring_monitor());
    running.any(|operation| operation.role.is_none())
}

/// Returns whether the primitive can never have the role, given its parent resource.
fn never_has_role(cluster: &Cluster<'_>, primitive: &ResolvedPrimitive<'_>, role: Role) -> bool {
    let resource = cluster.resource(primitive.id());
    resource.is_some_and(|resource| match role {
        Role::Stopped => false,
        Role::Started => cluster.is_promotable(resource) == Some(true),
        Role::Unpromoted | Role::Promoted => cluster.is_intentionally_unpromotable(resource),
    })
}

struct RoleMonitor<'v, 'c> {
    primitive: &'v ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
}

/// Creates one finding for all monitors of a primitive that never run, located at the first.
fn finding(first: &RoleMonitor<'_, '_>, others: &[&RoleMonitor<'_, '_>]) -> Finding {
    let role = first.operation.role.as_ref();
    let what = match others {
        [] => "a monitor that never runs",
        _ => "monitors that never run",
    };
    let message = format!(
        "{} has {what}: the resource is never in the {} role",
        quote_value(first.primitive.id()),
        role.map_or(String::new(), |role| quote_value(role.as_str()))
    );
    let span = role.map_or(first.operation.place.tag, Attr::span);

    let mut finding = Finding::for_operation(first.operation, span, message)
        .affects_all(
            "op",
            [first]
                .iter()
                .chain(others)
                .map(|monitor| monitor.operation.id()),
        )
        .help("remove `role` from the monitor, or set it to a role the resource can have");
    for other in others {
        let role = other.operation.role.as_ref();
        let span = role.map_or(other.operation.place.tag, Attr::span);
        finding = finding.related(span, "never runs either");
    }
    finding
}
