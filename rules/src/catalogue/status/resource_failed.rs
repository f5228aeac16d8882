//! `resource-failed`: a resource that failed

use cib_model::cib::LrmOperation;

use crate::prelude::*;
use crate::shared::failures::cleanup_advice;

pub(crate) const RULE: Rule = Rule {
    id: "resource-failed",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource failed on a node, and the failure was not cleared",
    why: "Pacemaker recovered the resource, or tried to. The failure counts towards \
          `migration-threshold` until it is cleared or expires, and its cause may lead to the next \
          one.",
    remedy: "Find the cause in the log of the node and in the message of the agent, then run \
             `crm_resource --cleanup --resource ID --node NODE`.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A failed start",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_start_0" operation="start" call-id="1" rc-code="«5»" op-status="4" interval="0" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "A probe before the first start",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_monitor_0" operation="monitor" call-id="1" rc-code="7" op-status="0" interval="0" transition-key="1:1:7:10000000-0000-4000-8000-000000000001"/>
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
        let failures = cluster.failures_of(&history, cx.now);
        let (Some(last), true) = (failures.last(), cluster.is_configured(&history)) else {
            continue;
        };
        if history.blocking_failure(cx.now).is_some() {
            continue;
        }

        let message = format!(
            "{} of the resource {} failed on {}: {}",
            quote_value(last.task),
            quote_value(history.id),
            quote_value(history.node.name),
            last.words()
        );
        let place = |operation: &LrmOperation<'_>| {
            let code = operation.rc_code.as_ref();
            code.map_or(operation.place.tag, cib_model::cib::Attr::span)
        };
        let mut finding = Finding::new(
            Subject::new("lrm_resource", history.id),
            place(last.operation),
            message,
        )
        .help(cleanup_advice(cluster, history.id, history.node.name));
        if let Some(reason) = &last.operation.exit_reason {
            finding = finding.related(reason.span(), "reported by the agent");
        }

        for earlier in failures.iter().rev().skip(1) {
            let words = format!(
                "{} failed earlier: {}",
                quote_value(earlier.task),
                earlier.words()
            );
            finding = finding.related(place(earlier.operation), words);
        }
        cx.report(finding);
    }
}
