//! `resource-banned-by-failures`: a resource that failed too often on a node

use crate::prelude::*;
use crate::shared::failures::cleanup_advice;

pub(crate) const RULE: Rule = Rule {
    id: "resource-banned-by-failures",
    area: Area::Status,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource cannot run on a node because it failed there too often",
    why: "If a resource fails on a node as often as its `migration-threshold` allows, or if its \
          start fails once, Pacemaker bans it from that node until the failures are cleared. In a \
          cluster of two nodes, the resource then stays down when the other node fails. Without \
          `failure-timeout`, failures never expire.",
    remedy: "Find out why the resource failed, then clear the failures: `crm_resource --cleanup \
             --resource ID --node NODE`. Set `failure-timeout` to let failures expire.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A failed start",
        r#"<cib crm_feature_set="3.16.2">
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="t1">
        <nvpair id="t1-0" name="fail-count-db#start_0" value="«INFINITY»"/>
      </instance_attributes></transient_attributes>
    </node_state>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "An old release that does not read this fail count",
        r#"<cib crm_feature_set="3.0.10">
  <configuration>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="db" class="ocf" provider="example" type="database"/></resources>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="t1">
        <nvpair id="t1-0" name="fail-count-db#start_0" value="INFINITY"/>
      </instance_attributes></transient_attributes>
    </node_state>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for count in cluster.fail_counts() {
        let Some(threshold) = cluster.reached_threshold(&count, cx.now) else {
            continue;
        };

        let mut values = count.pairs.iter().filter_map(|pair| pair.value.as_ref());
        let Some(first) = values.next() else {
            continue;
        };

        let message = format!(
            "the resource {} cannot run on {}: its fail count there is {}, and the limit is {threshold}",
            quote_value(count.resource),
            quote_value(count.node.name),
            count.total
        );
        let mut finding = Finding::new(
            Subject::new("primitive", count.resource),
            first.span(),
            message,
        )
        .help(cleanup_advice(cluster, count.resource, count.node.name));

        for further in values {
            finding = finding.related(further.span(), "also counted");
        }
        cx.report(finding);
    }
}
