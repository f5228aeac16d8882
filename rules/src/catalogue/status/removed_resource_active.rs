//! `removed-resource-active`: an active resource that is no longer configured

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "removed-resource-active",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource is still active, but no longer configured",
    why: "Pacemaker stops a resource that was removed from the configuration, unless \
          `stop-removed-resources` (formerly `stop-orphan-resources`) is `false` or the cluster is \
          in maintenance mode. Until then, the resource has no constraints, no monitor and no \
          limits, and can run beside its replacement.",
    remedy: "End maintenance mode, or stop the resource by hand and clear its history: \
             `crm_resource --refresh --resource ID --node NODE`.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "A resource that was removed while it ran",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="web" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="«db»" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "The container of a bundle",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><bundle id="web"><docker image="web:latest" replicas="1"/></bundle></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="web-docker-0" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.knows_resources() {
        return;
    }

    for history in cluster.histories() {
        if cluster.is_configured(&history) || !history.is_active() {
            continue;
        }

        let id = history.resource.id.as_ref();
        let place = id.map_or(history.resource.place.tag, cib_model::cib::Attr::span);
        let message = format!(
            "the resource {} is active on {}, but no longer configured",
            quote_value(history.id),
            quote_value(history.node.name)
        );
        cx.report(
            Finding::new(Subject::new("lrm_resource", history.id), place, message).help(format!(
                "end maintenance mode, or stop {} by hand",
                quote_value(history.id)
            )),
        );
    }
}
