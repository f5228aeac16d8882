//! `stop-order-restarts-resource`: a mandatory order of two stops restarts a healthy resource

use cib_model::cluster::{OrderAction, OrderKind};
use cib_model::drill::{Event, HarmCause, HarmKind};

use crate::prelude::*;
use crate::shared::constraints::change_order;
use crate::shared::drill::{condition, drill, failure_of, harms, is_user_service, placement_after};

pub(crate) const RULE: Rule = Rule {
    id: "stop-order-restarts-resource",
    area: Area::Ordering,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An order of two stops restarts a healthy resource",
    why: "A mandatory order does more than set the sequence: whenever the first resource stops, the second must stop \
          too. Each failure of the first therefore restarts the second, although that does not depend on it. The \
          finding is an info if the second only provides a mount, a device or an address.",
    remedy: "Set `kind=\"Optional\"`, which orders the stops only when both are due.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "A failure of the gateway restarts the storage",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="storage" class="systemd" type="objectstore"/>
    <primitive id="gateway" class="systemd" type="gateway"/>
  </resources>
  <constraints>
    <rsc_order id="«gateway-first»" first="gateway" first-action="stop" then="storage" then-action="stop"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The order applies only when both stop",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-stonith" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="storage" class="systemd" type="objectstore"/>
    <primitive id="gateway" class="systemd" type="gateway"/>
  </resources>
  <constraints>
    <rsc_order id="gateway-first" first="gateway" first-action="stop" then="storage" then-action="stop" kind="Optional"/>
  </constraints>
</configuration>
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
    let cluster = cx.cluster;
    let mut running = None;
    for (order, orderings) in cx.orders().iter() {
        let mut orderings = orderings
            .as_deref()
            .unwrap_or_default()
            .iter()
            .filter(|it| it.kind == OrderKind::Mandatory && !it.is_inverse)
            .filter(|it| it.then.iter().any(|it| it.action == OrderAction::Stop))
            .peekable();
        let (Some(id), Some(_)) = (&order.id, orderings.peek()) else {
            continue;
        };

        let Some(drill) = drill(cx, cluster.primitives().len()) else {
            return;
        };
        let Some(running) = running.get_or_insert_with(|| placement_after(cx, &drill, &Event::Now))
        else {
            return;
        };

        let first = orderings
            .flat_map(|it| &it.first)
            .flat_map(|it| cluster.primitives_within(it.resource));
        let mut events: Vec<_> = first
            .filter_map(|it| failure_of(running, it.id()))
            .collect();
        // Without stickiness, the resources may swap their nodes, and that move hides the restart. Nothing moves to a failed node.
        if let Some(&Event::ResourceFails { node, .. }) = events.first() {
            events.push(Event::NodeFails(node));
        }
        let found = events.into_iter().find_map(|event| {
            let mut harms = harms(cx, &drill, &event, HarmKind::Interrupted).into_iter();
            let harm = harms.find(|it| it.cause == Some(HarmCause::StopOrder(id.as_str())))?;
            Some((event, cluster.resource(harm.subject)?))
        });
        let Some((event, restarted)) = found else {
            continue;
        };

        let message = format!(
            "{}, Pacemaker restarts {} too: the stop order {} is mandatory",
            condition(&event),
            quote_value(restarted.id()),
            quote_value(id.as_str())
        );
        let mut finding = Finding::new(Subject::new("rsc_order", id.as_str()), id.span(), message)
            .help("make the order constraint `Optional`");
        if !is_user_service(cluster, restarted) {
            finding = finding.severity(Severity::Info);
        }
        cx.report(finding.fix_by_all(change_order(order, &[("kind", "Optional")])));
    }
}
