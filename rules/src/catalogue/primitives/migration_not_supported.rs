//! `migration-not-supported`: live migration with an agent that does not support it

use cib_model::change::{Change, ChangeTarget};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "migration-not-supported",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Live migration is enabled, but the agent does not support it",
    why: "With `allow-migrate=true`, Pacemaker does not check whether the agent can migrate. To \
          move the resource, it calls `migrate_to`, which fails; it then stops the resource on \
          both nodes and starts it on the new one. Because the agent reported a missing action, \
          the old node cannot run the resource until an administrator cleans up the failure. If \
          the new node fails too, the resource stays stopped.",
    remedy: "Remove `allow-migrate`, or use an agent with the actions `migrate_to` and \
             `migrate_from`.",
    references: &[references::RESOURCES, references::AGENT_API],
    bad: &[Example::new(
        "An IP address",
        r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <meta_attributes id="vip-meta">
      <nvpair id="vip-migrate" name="allow-migrate" value="«true»"/>
    </meta_attributes>
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="ip" value="192.0.2.1"/>
    </instance_attributes>
    <operations>
      <op id="vip-monitor" name="monitor" interval="10s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "An unknown agent",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-migrate" name="allow-migrate" value="true"/>
    </meta_attributes>
    <operations>
      <op id="db-monitor" name="monitor" interval="10s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut findings = Vec::new();
    for resource in cluster.resources() {
        let agent = cluster
            .resolved(resource)
            .and_then(|primitive| primitive.known_agent())
            .filter(|agent| agent.class() == "ocf");
        let flag = cluster.meta_flag(resource, "allow-migrate");
        let (Some(agent), Some((true, setting))) = (agent, flag) else {
            continue;
        };

        let can = agent.can("migrate_to") && agent.can("migrate_from");
        if can {
            continue;
        }

        let message = format!(
            "live migration of {} will fail: its agent {} does not support it",
            quote_value(resource.id()),
            quote_value(&agent.name),
        );
        findings.push(
            Finding::for_resource(resource, setting.value.span(), message)
                .help(
                    "remove `allow-migrate`, or set it only on resources that support live migration",
                )
                .fix_by(Change::unset(
                    ChangeTarget::MetaAttributes(resource.id().to_owned()),
                    "allow-migrate",
                )),
        );
    }
    cx.report_once_per_value(findings);
}
