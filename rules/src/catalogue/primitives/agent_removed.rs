//! `agent-removed`: an agent that is no longer shipped after the upgrade

use cib_model::Version;
use cib_model::analysis::Upgrade;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::{self, FormerAgent, Platform};

use crate::prelude::*;
use crate::shared::agents;

pub(crate) const RULE: Rule = Rule {
    id: "agent-removed",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A resource uses an agent that is missing after the upgrade",
    why: "After the upgrade the agent is not installed: the resource and everything that depends \
          on it cannot start, and a fence device cannot fence. Pacemaker 3.0 removed \
          `ocf:pacemaker:o2cb`, which is deprecated since 2.1.8. Enterprise Linux and SLES 16 do \
          not ship many agents of resource-agents and fence-agents, and cannot run those of \
          cluster-glue. Agents that you install there yourself are not covered.",
    remedy: "Before the upgrade, switch to the agent that cib-lint suggests, or to another agent for the same \
          purpose. For OCFS2, use `ocf:pacemaker:controld` alone, or move the data to another cluster file \
          system.",
    references: &[
        references::CHANGE_LOG,
        references::SLES_16_AGENTS,
        references::EL_10,
    ],
    bad: &[
        Example::new(
            "The agent was removed",
            r#"<resources>
  <primitive id="o2cb" class="ocf" provider="pacemaker" type="«o2cb»"/>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "The agent is deprecated",
            r#"<resources>
  <primitive id="o2cb" class="ocf" provider="pacemaker" type="«o2cb»"/>
</resources>
"#,
        )
        .for_target(Version::new(2, 1, 8)),
    ],
    good: &[Example::new(
        "Agents with the same names from other providers",
        r#"<resources>
  <primitive id="o2cb" class="ocf" provider="ocfs2" type="o2cb"/>
  <primitive id="vip" class="ocf" provider="acme" type="IPaddr"/>
</resources>
"#,
    )
    .for_platform("sles-16")],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade else { return };
    for primitive in cx.cluster.primitives() {
        cx.report_if(finding(upgrade, primitive));
    }
}

fn finding(upgrade: Upgrade, primitive: &ResolvedPrimitive<'_>) -> Option<Finding> {
    let name = primitive.agent_name();
    let former = facts::former_agent(&name);
    let gone = |platform: &&Platform| {
        former.is_some_and(|it| it.is_gone_from(platform))
            || (primitive.is_of_cluster_glue() && !platform.runs_cluster_glue)
    };
    let reaches = |release: Option<Version>| release.filter(|it| upgrade.reaches(*it));
    let removed = reaches(former.and_then(|it| it.removed));
    let id = agents::describe_resource(primitive);
    let agent = quote_value(&name);
    let (severity, message) = if let Some(release) = removed {
        let message = format!(
            "{id} cannot start after the upgrade: Pacemaker {release} removed its agent {agent}"
        );
        (Severity::Error, message)
    } else if let Some(platform) = upgrade.platform.filter(gone) {
        let title = platform.title;
        let message =
            format!("{id} cannot start after the upgrade: {title} does not ship its agent {agent}");
        (Severity::Error, message)
    } else {
        reaches(former.and_then(|it| it.deprecated))?;
        let message = format!("{id} uses the deprecated agent {agent}");
        (Severity::Info, message)
    };
    let subject = Subject::new("primitive", primitive.id());
    let finding = Finding::new(subject, primitive.agent()?.span(), message);
    let help = help(&id, former, upgrade.platform);
    Some(finding.severity(severity).help(help))
}

fn help(resource: &str, former: Option<&FormerAgent>, platform: Option<&Platform>) -> String {
    let instead: Vec<_> = former
        .into_iter()
        .flat_map(|it| it.instead_on(platform))
        .map(|name| format!("`{name}`"))
        .collect();
    if instead.is_empty() {
        format!("replace or remove {resource} before the upgrade")
    } else {
        format!("switch to {} before the upgrade", instead.join(" or "))
    }
}
