//! `fail-count-unreadable`: a fail count that is not a number

use cib_model::value::{Scalar as _, Score};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fail-count-unreadable",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The fail count of a resource is not a number",
    why: "Pacemaker stores the fail count of a resource in an attribute of the node. It reads a \
          value that is not a number as 0: the resource stays on a node where it keeps failing, \
          whatever its `migration-threshold`. Pacemaker writes only numbers, so the value was set \
          by hand.",
    remedy: "Clear the fail count: `crm_resource --cleanup --resource ID --node NODE`.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A word instead of a number",
        r#"<cib crm_feature_set="3.16.2">
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="t1">
        <nvpair id="t1-0" name="fail-count-db#monitor_10000" value="«many»"/>
      </instance_attributes></transient_attributes>
    </node_state>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "An attribute that is not a fail count",
        r#"<cib crm_feature_set="3.16.2">
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="t1">
        <nvpair id="t1-0" name="fail" value="many"/>
      </instance_attributes></transient_attributes>
    </node_state>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for (node, pair) in cx.cluster.failure_counters() {
        let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
            continue;
        };
        if Score::read(value.as_str()).is_ok() {
            continue;
        }

        let message = format!(
            "{} of the node {} is {}, which is not a number: Pacemaker counts no failures",
            quote_value(name.as_str()),
            quote_value(node.name),
            quote_value(value.as_str())
        );
        cx.report(
            Finding::new(Subject::new("node_state", node.name), value.span(), message)
                .help("clear the fail count with `crm_resource --cleanup`"),
        );
    }
}
