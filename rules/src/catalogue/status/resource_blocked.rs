//! `resource-blocked`: a failed resource is blocked until an administrator intervenes

use crate::finding::{Finding, Subject, shell_safe_or};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-blocked",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A failed resource is blocked until an administrator intervenes",
    why: "After a failure with `on-fail=\"block\"`, or after a failed stop while fencing is \
          disabled, Pacemaker neither stops nor starts the resource and the resources that depend \
          on it. It waits for an administrator.",
    remedy: "Bring the resource into a known state by hand, then run `crm_resource --cleanup \
             --resource ID`. Enable fencing: Pacemaker then recovers from failed stops \
             automatically.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A failed monitor with `on-fail=\"block\"`",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <operations><op id="db-monitor" name="monitor" interval="10s" on-fail="block"/></operations>
      </primitive></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
          <lrm_rsc_op id="db_monitor_10000" operation="monitor" call-id="2" rc-code="«7»" op-status="0" interval="10000" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "A failure from which Pacemaker recovers",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
          <lrm_rsc_op id="db_monitor_10000" operation="monitor" call-id="2" rc-code="7" op-status="0" interval="10000" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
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
    for history in cluster.histories() {
        let Some(failure) = history.blocking_failure(cx.now) else {
            continue;
        };

        let message = format!(
            "the resource {} is blocked on {}: {} failed ({}), and Pacemaker waits for an administrator",
            quote_value(history.id),
            quote_value(history.node.name),
            quote_value(failure.task),
            failure.words()
        );
        let operation = failure.operation;
        let code = operation.rc_code.as_ref();
        let place = code.map_or(operation.place.tag, cib_model::cib::Attr::span);
        let mut finding = Finding::new(Subject::new("lrm_resource", history.id), place, message)
            .help(format!(
                "repair the resource, then run `crm_resource --cleanup --resource {}`",
                shell_safe_or(history.id, "ID")
            ));
        if let Some(reason) = &operation.exit_reason {
            finding = finding.related(reason.span(), "reported by the agent");
        }
        cx.report(finding);
    }
}
