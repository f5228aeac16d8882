//! `replication-stopped-too-early`: SAP enqueue replication stops before the central services have read its locks

use cib_model::Cluster;
use cib_model::cluster::{ClusterResource, OrderAction, OrderedAction, Ordering, SapRole};
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::constraints::change_order;

pub(crate) const RULE: Rule = Rule {
    id: "replication-stopped-too-early",
    area: Area::Ordering,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "SAP enqueue replication (ERS) can stop before the ASCS has read its locks",
    why: "When the ASCS fails over to the node of the ERS, it reads the replicated locks from the ERS. Then the ERS \
          must move away. The order constraint must therefore combine the start of the ASCS with the stop of the ERS. \
          With the start of the ERS, it has no effect on the failover: Pacemaker can stop the ERS first, all locks \
          are lost, and the users lose their transactions.",
    remedy: "Set `then-action=\"stop\"`, with `symmetrical=\"false\"` and `kind=\"Optional\"`.",
    references: &[references::SAP_ENQUEUE, references::CONSTRAINTS],
    bad: &[Example::new(
        "The constraint orders two starts",
        r#"<configuration>
  <resources>
    <primitive id="ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="ascs-parameters">
        <nvpair id="ascs-name" name="InstanceName" value="HA1_ASCS00_ascs"/>
      </instance_attributes>
    </primitive>
    <primitive id="ers" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="ers-parameters">
        <nvpair id="ers-name" name="InstanceName" value="HA1_ERS10_ers"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_order id="ascs-first" first="ascs" first-action="start" then="ers" then-action="«start»" symmetrical="false" kind="Optional"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The ERS stops after the ASCS has started",
        r#"<configuration>
  <resources>
    <primitive id="ascs" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="ascs-parameters">
        <nvpair id="ascs-name" name="InstanceName" value="HA1_ASCS00_ascs"/>
      </instance_attributes>
    </primitive>
    <primitive id="ers" class="ocf" provider="heartbeat" type="SAPInstance">
      <instance_attributes id="ers-parameters">
        <nvpair id="ers-name" name="InstanceName" value="HA1_ERS10_ers"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_order id="ascs-first" first="ascs" first-action="start" then="ers" then-action="stop" symmetrical="false" kind="Optional"/>
  </constraints>
</configuration>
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
    if !cluster
        .resources()
        .iter()
        .any(|it| cluster.sap_role(it) == Some(SapRole::Replication))
    {
        return;
    }

    let orderings = cluster.orderings();
    let right: HashSet<_> = orderings
        .iter()
        .filter_map(|it| ascs_ers_actions(cluster, it, OrderAction::Stop))
        .map(|(ascs, ers)| (ascs.resource.number(), ers.resource.number()))
        .collect();

    for ordering in &orderings {
        let Some((ascs, ers)) = ascs_ers_actions(cluster, ordering, OrderAction::Start) else {
            continue;
        };
        // Skip the pair if another constraint orders the stop correctly.
        if right.contains(&(ascs.resource.number(), ers.resource.number())) {
            continue;
        }

        let id = ordering.order.id();
        let message = format!(
            "{} can stop before {} has read its locks: the order constraint {} must name the stop, not the start",
            quote_value(ers.resource.id()),
            quote_value(ascs.resource.id()),
            quote_value(id)
        );
        let help =
            "order the stop after the start, with the kind `Optional` and `symmetrical=false`";
        let attributes = [
            ("then-action", "stop"),
            ("kind", "Optional"),
            ("symmetrical", "false"),
        ];
        cx.report(
            Finding::new(Subject::new("rsc_order", id), ers.said, message)
                .help(help)
                .fix_by_all(change_order(ordering.order, &attributes)),
        );
    }
}

/// Returns both actions if the ordering is "start ASCS, then `then_does` ERS" within one SAP system.
fn ascs_ers_actions<'v, 'c>(
    cluster: &Cluster<'c>,
    ordering: &Ordering<'v, 'c>,
    then_does: OrderAction,
) -> Option<(OrderedAction<'v, 'c>, OrderedAction<'v, 'c>)> {
    let (first, then) = ordering.pair()?;
    let is_meant =
        !ordering.is_inverse && first.action == OrderAction::Start && then.action == then_does;
    let ascs = sap_system_id(cluster, first.resource, SapRole::CentralServices)?;
    let ers = sap_system_id(cluster, then.resource, SapRole::Replication)?;
    (is_meant && ascs == ers).then_some((first, then))
}

/// Returns the SAP system id from the `InstanceName` of the resource's instance with this role.
fn sap_system_id<'c>(
    cluster: &Cluster<'c>,
    of: &ClusterResource<'c>,
    role: SapRole,
) -> Option<&'c str> {
    let instances = cluster.primitives_within(of);
    let instance = instances
        .into_iter()
        .find(|it| cluster.sap_role(it) == Some(role))?;
    let name = cluster.resolved(instance)?.parameter("InstanceName")?;
    name.value.as_str().split('_').next()
}
