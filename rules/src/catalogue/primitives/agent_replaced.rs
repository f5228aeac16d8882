//! `agent-replaced`: an agent that has a successor

use cib_model::Cluster;
use cib_model::analysis::Upgrade;
use cib_model::change::Change;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::{self, FormerAgent};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "agent-replaced",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource uses an agent that has a successor",
    why: "The agent still runs where it is installed, but it is no longer maintained: it lacks the \
          improvements of its successor, and the next release of the distribution may not ship it. \
          With `--target`, cib-lint reports whether a platform still ships it.",
    remedy: "Use the successor. Its parameters may have other names: compare them with \
             `crm_resource --show-metadata`.",
    references: &[references::RESOURCE_AGENTS, references::SLES_16_AGENTS],
    bad: &[
        Example::new(
            "The old agent for IP addresses",
            r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="«IPaddr»"/>
</resources>
"#,
        ),
        Example::new(
            "The old agent for volume groups",
            r#"<resources>
  <primitive id="vg" class="ocf" provider="heartbeat" type="«LVM»"/>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "The current agents",
        r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
  <primitive id="vg" class="ocf" provider="heartbeat" type="LVM-activate"/>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let is_former = |it: &ResolvedPrimitive<'_>| facts::former_agent(&it.agent_name()).is_some();
    if !cx.cluster.has_agent(&is_former) {
        return;
    }
    for primitive in cx.cluster.primitives() {
        cx.report_if(finding(cx.cluster, cx.upgrade, primitive));
    }
}

fn finding(
    cluster: &Cluster<'_>,
    upgrade: Option<Upgrade>,
    primitive: &ResolvedPrimitive<'_>,
) -> Option<Finding> {
    let name = primitive.agent_name();
    let platform = upgrade.and_then(|upgrade| upgrade.platform);
    // `agent-removed` reports agents that the platform does not ship.
    let stays = |it: &&FormerAgent| !platform.is_some_and(|platform| it.is_gone_from(platform));
    let former = facts::former_agent(&name)
        .filter(|it| it.is_replaced)
        .filter(stays)?;
    let release = upgrade.map_or(cluster.version, |upgrade| upgrade.target);
    if former
        .successor_since()
        .is_some_and(|since| release < since)
    {
        return None;
    }

    let instead = former.instead_on(platform).next()?;
    let id = quote_value(primitive.id());
    let agent = quote_value(&name);
    let subject = Subject::new("primitive", primitive.id());
    let message = format!("{id} uses {agent}, which has been superseded by `{instead}`");
    let finding = Finding::new(subject, primitive.agent()?.span(), message);
    let finding = finding.help(format!("switch {id} to `{instead}`"));
    if !accepts_same_parameters(primitive, instead) {
        return Some(finding);
    }

    let parts: Vec<_> = instead.split(':').collect();
    let ([class, provider, kind], Some(_)) = (parts.as_slice(), &primitive.primitive.provider)
    else {
        return Some(finding);
    };

    let names = [("class", *class), ("provider", *provider), ("type", *kind)];
    Some(finding.change(Change::Attributes {
        tag: "primitive",
        id: primitive.id().to_owned(),
        attributes: names.map(|(name, value)| (name, value.to_owned())).into(),
    }))
}

/// Returns whether `agent` accepts all parameters of the resource, so that only the agent name has to change.
fn accepts_same_parameters(primitive: &ResolvedPrimitive<'_>, agent: &str) -> bool {
    let Some(agent) = facts::agent(agent) else {
        return false;
    };
    let given = primitive.parameters();
    let mut names = given.iter().map(|setting| setting.name);
    !given.is_empty() && names.all(|name| agent.parameter(name).is_some())
}
