//! `agent-provider-wrong`: a resource uses the wrong provider or class for its agent

use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::AgentSuggestion;

use crate::context::cache::MisspeltAgent;
use crate::finding::describe_setting;
use crate::prelude::*;
use crate::shared::agents;
use crate::shared::schema::quote_list;

pub(crate) const RULE: Rule = Rule {
    id: "agent-provider-wrong",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource uses the wrong provider or class for its agent",
    why: "The provider is the directory of the agent, and Pacemaker searches only this directory. It treats \
          the agent as not installed, even if another provider has it: the resource does not start on any \
          node.",
    remedy: "Write the class and provider that the package of the agent uses: `heartbeat` for \
             resource-agents, `pacemaker` for Pacemaker, `linbit` for DRBD. Fence agents have the \
             class `stonith` and no provider. If the provider is correct and the agent is your \
             own, pass its metadata with `cib-lint --agents`.",
    references: &[references::RESOURCES],
    bad: &[
        Example::new(
            "An agent of Pacemaker itself",
            r#"<resources>
  <primitive id="gw" class="ocf" provider="«heartbeat»" type="ping"/>
</resources>
"#,
        ),
        Example::new(
            "An agent of the package resource-agents",
            r#"<resources>
  <primitive id="vip" class="ocf" provider="«pacemaker»" type="IPaddr2"/>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Correct providers",
        r#"<resources>
  <primitive id="gw" class="ocf" provider="pacemaker" type="ping"/>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
  <primitive id="d1" class="ocf" provider="heartbeat" type="Dummy"/>
  <primitive id="d2" class="ocf" provider="pacemaker" type="Dummy"/>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    checks_any_resource: true,
    uses_agent_metadata: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    for MisspeltAgent { primitive, meant } in cx.misspelt_agents().iter() {
        if let AgentSuggestion::Elsewhere(names) = meant {
            cx.report_if(finding(cx, primitive, names));
        }
    }
}

fn finding(
    cx: &Context<'_>,
    primitive: &ResolvedPrimitive<'_>,
    meant: &[&'static str],
) -> Option<Finding> {
    let provider = primitive.provider_as_written()?;
    let message = format!(
        "{} does not exist: it is called {}",
        agents::describe_agent(primitive),
        quote_list(meant, "or")
    );
    let finding = Finding::new(agents::agent_subject(primitive), provider.span(), message);
    let finding = finding.help(format!("use {}", quote_list(meant, "or")));
    // Offer a fix only for a single OCF match: agents of the same name may differ, and another class needs more
    // changes.
    let [name] = meant else { return Some(finding) };
    let Some(("ocf", to)) = name
        .rsplit_once(':')
        .and_then(|(home, _)| home.split_once(':'))
    else {
        return Some(finding);
    };

    let mut edits = cx.cluster.edits();
    edits.set(provider, to);
    let title = describe_setting("provider", to);
    Some(finding.fix(Fix::new(Safety::Manual, title, edits)))
}
