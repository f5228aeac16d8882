//! `health-agent-leaves-node`: a health agent that does not stay on an unhealthy node

use cib_model::Version;
use cib_model::change::{Change, ChangeTarget};
use cib_model::facts::is_health_agent;
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

/// The first release that reads `allow-unhealthy-nodes`.
const READ_SINCE: Version = Version::new(2, 1, 3);

pub(crate) const RULE: Rule = Rule {
    id: "health-agent-leaves-node",
    area: Area::Nodes,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A health agent leaves an unhealthy node and cannot detect its recovery",
    why: "With a `node-health-strategy`, all resources leave an unhealthy node, including the agent \
          that would detect its recovery. The node then stays empty until an administrator clears \
          the attribute. With `allow-unhealthy-nodes`, the agent stays. Pacemaker reads this \
          meta-attribute from the clone, not from the primitive in it.",
    remedy: "Set the meta-attribute `allow-unhealthy-nodes=true` on the clone.",
    references: &[references::NODES],
    bad: &[Example::new(
        "Without `allow-unhealthy-nodes`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="node-health-strategy" name="node-health-strategy" value="migrate-on-red"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <clone id="health">
      <primitive id="«health-cpu»" class="ocf" provider="pacemaker" type="HealthCPU">
        <operations>
          <op id="health-cpu-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </clone>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "No health strategy",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <clone id="health">
      <primitive id="health-cpu" class="ocf" provider="pacemaker" type="HealthCPU">
        <operations>
          <op id="health-cpu-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </clone>
  </resources>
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
    if cluster.uses_node_health() != Some(true) || cluster.version < READ_SINCE {
        return;
    }

    for resource in cluster.resources() {
        let Some(primitive) = cluster.resolved(resource) else {
            continue;
        };

        let agent = primitive.agent().map_or("", |agent| agent.as_str());
        if !is_health_agent(agent) || primitive.provider() != Some("pacemaker") {
            continue;
        }

        let outermost = cluster.outermost(resource);
        let allows = cluster.meta_of(&outermost, "allow-unhealthy-nodes");
        if allows.is_some_and(|it| it.conditional || Boolean::read(it.value.as_str()) == Ok(true)) {
            continue;
        }

        let message = format!(
            "the health agent {} does not run on unhealthy nodes: Pacemaker does not notice when a node recovers",
            quote_value(primitive.id())
        );
        let mut finding = Finding::new(
            Subject::new("primitive", primitive.id()),
            resource.span(),
            message,
        );
        if !outermost.is(resource) {
            finding = finding.related(outermost.span(), "Pacemaker reads the meta-attribute here");
        }
        let help = format!(
            "set `allow-unhealthy-nodes=true` on {}",
            quote_value(outermost.id())
        );
        let meta = ChangeTarget::MetaAttributes(outermost.id().to_owned());
        cx.report(
            finding
                .help(help)
                .fix_by(Change::set(meta, "allow-unhealthy-nodes", "true")),
        );
    }
}
