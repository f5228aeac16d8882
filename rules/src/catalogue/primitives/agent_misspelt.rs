//! `agent-misspelt`: an agent's name looks misspelt or incomplete

use cib_model::cib::Attr;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::AgentSuggestion;
use foldhash::{HashSet, HashSetExt as _};

use crate::context::cache::MisspeltAgent;
use crate::finding::describe_replacement;
use crate::prelude::*;
use crate::shared::agents;
use crate::shared::schema::quote_list;

pub(crate) const RULE: Rule = Rule {
    id: "agent-misspelt",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An agent's name looks misspelt or incomplete",
    why: "Pacemaker accepts any agent name. The error appears only when Pacemaker first checks the resource on \
          a node: the resource does not start on any node, and a fence device cannot be used. Agent names are \
          file names and case-sensitive.",
    remedy: "Correct the name. `crm_resource --list-agents ocf:heartbeat` and `crm_resource \
             --list-agents stonith` list the installed agents. If the name is correct and the \
             agent is your own, pass its metadata with `cib-lint --agents`.",
    references: &[references::RESOURCES],
    bad: &[
        Example::new(
            "A missing letter",
            r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="«IPadr2»">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="ip" value="192.0.2.1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "Lower case instead of upper case",
            r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="«ipaddr2»">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="ip" value="192.0.2.1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Correct names",
        r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
  <primitive id="f" class="stonith" type="fence_ipmilan"/>
  <primitive id="g" class="stonith" type="external/libvirt"/>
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
        let finding = match meant {
            AgentSuggestion::Misspelt(name) => misspelt_name_finding(cx, primitive, name),
            AgentSuggestion::Incomplete(names) => incomplete_name_finding(primitive, names),
            AgentSuggestion::Elsewhere(_) => None,
        };
        cx.report_if(finding);
    }

    let mut seen = HashSet::new();
    for primitive in cx.cluster.primitives() {
        let own = primitive.primitive.class.as_ref();
        let class = own.or_else(|| primitive.template?.class.as_ref());
        let is_padded = |class: &&Attr<'_>| class.as_str().trim() != class.as_str();
        if let Some(class) = class.filter(is_padded)
            && seen.insert(std::ptr::from_ref(class))
        {
            cx.report(padded_class_finding(cx, primitive, class));
        }
    }
}

/// Creates the finding for spaces around a class. Schemas allow them, but Pacemaker then does not recognize the class
/// (tested with `crm_simulate`).
fn padded_class_finding(
    cx: &Context<'_>,
    primitive: &ResolvedPrimitive<'_>,
    class: &Attr<'_>,
) -> Finding {
    let message = format!(
        "the class of {} has spaces around it: Pacemaker does not know this class",
        agents::describe_agent(primitive)
    );
    let to = class.as_str().trim();
    let mut edits = cx.cluster.edits();
    edits.set(class, to);
    Finding::new(agents::agent_subject(primitive), class.span(), message)
        .help(format!("write {}", quote_value(to)))
        .fix(Fix::new(
            Safety::Unsafe,
            format!("write {}", quote_value(to)),
            edits,
        ))
}

fn misspelt_name_finding(
    cx: &Context<'_>,
    primitive: &ResolvedPrimitive<'_>,
    meant: &'static str,
) -> Option<Finding> {
    let kind = primitive.agent()?;
    let mut parts = meant.rsplit(':');
    let to = parts.next()?;
    let (attr, to) = if to == kind.as_str() {
        (primitive.provider_as_written()?, parts.next()?)
    } else {
        (kind, to)
    };
    let mut edits = cx.cluster.edits();
    edits.set(attr, to);
    let fix = Fix::new(
        Safety::Unsafe,
        describe_replacement(attr.as_str(), to),
        edits,
    );
    // With `type="stonith:fence_xvm"`, the full name is what the user has written.
    let shown = if attr.as_str() == meant { to } else { meant };
    // `primitive lsyncd ocf:heartbeat:lsyncd` has the name twice, so it may be the user's own agent, and not `rsyncd`.
    if primitive.id() == attr.as_str() {
        let reason = "the name is misspelt, or the agent is your own";
        return Some(finding(primitive, attr, &[shown], reason).uncertain());
    }
    Some(finding(primitive, attr, &[shown], "the name is probably misspelt").fix(fix))
}

fn incomplete_name_finding(primitive: &ResolvedPrimitive<'_>, meant: &[&str]) -> Option<Finding> {
    Some(
        finding(
            primitive,
            primitive.agent()?,
            meant,
            "the name is incomplete, or the agent is newer than cib-lint",
        )
        .uncertain(),
    )
}

fn finding(
    primitive: &ResolvedPrimitive<'_>,
    attr: &Attr<'_>,
    meant: &[&str],
    reason: &str,
) -> Finding {
    let message = format!("{} is unknown: {reason}", agents::describe_agent(primitive));
    let help = format!("did you mean {}?", quote_list(meant, "or"));
    Finding::new(agents::agent_subject(primitive), attr.span(), message).help(help)
}
