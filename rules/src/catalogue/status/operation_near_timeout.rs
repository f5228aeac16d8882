//! `operation-near-timeout`: an operation that nearly timed out

use cib_model::change::Change;
use cib_model::cib::Attr;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-near-timeout",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The recorded run time of an operation is close to its timeout",
    why: "The operation used at least 80% of its timeout. Under more load it times out, and \
          Pacemaker recovers a resource that was only slow. If a stop times out, the node is fenced.",
    remedy: "Raise the timeout to twice the recorded run time, or find out why the operation is slow.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A start that took 55 of 60 seconds",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <operations><op id="db-start" name="start" interval="0s" timeout="60s"/></operations>
      </primitive>
    </resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" exec-time="«55000»" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "The same start with a timeout of 120 seconds",
        r#"<cib>
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <operations><op id="db-start" name="start" interval="0s" timeout="120s"/></operations>
      </primitive>
    </resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="example" type="database">
          <lrm_rsc_op id="db_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" exec-time="55000" transition-key="1:1:0:10000000-0000-4000-8000-000000000001"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for slow in cx.cluster.slow_operations() {
        let message = format!(
            "{} of the resource {} took {} on {}: it fails if it takes more than {}",
            quote_value(slow.result.task()),
            quote_value(slow.resource),
            slow.duration,
            quote_value(slow.node),
            slow.timeout
        );
        let time = slow.result.exec_time.as_ref();
        let span = time.map_or(slow.result.place.tag, Attr::span);
        let timeout = slow.safe_timeout();
        let mut finding = Finding::new(Subject::new("lrm_resource", slow.resource), span, message)
            .help(format!("raise the timeout of the operation to {timeout}"));
        if let Some(operation) = slow.configured {
            finding = finding.fix_by(Change::operation(operation, "timeout", timeout.to_string()));
        }
        cx.report(finding);
    }
}
