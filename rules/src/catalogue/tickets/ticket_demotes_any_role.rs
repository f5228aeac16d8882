//! `ticket-demotes-any-role`: `loss-policy="demote"` without the promoted role stops all instances

use cib_model::change::Change;
use cib_model::cib::{Attr, ResourceSet};
use cib_model::value::{Role, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "ticket-demotes-any-role",
    area: Area::Tickets,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`loss-policy=\"demote\"` without the promoted role stops all instances",
    why: "`loss-policy=\"demote\"` is for a ticket of the promoted role (`rsc-role=\"Promoted\"`). Without \
          that role, the resource needs the ticket to run at all. If the ticket is lost, Pacemaker stops \
          every instance, including the unpromoted ones.",
    remedy: "Set `rsc-role=\"Promoted\"`, or `loss-policy=\"stop\"` if all instances should stop.",
    references: &[references::MULTI_SITE],
    bad: &[Example::new(
        "A ticket for every role",
        r#"<configuration>
  <resources>
    <clone id="db-clone">
      <meta_attributes id="db-clone-meta">
        <nvpair id="db-clone-meta-1" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_ticket id="db-ticket" rsc="db-clone" ticket="site" loss-policy="«demote»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A ticket for the promoted role",
        r#"<configuration>
  <resources>
    <clone id="db-clone">
      <meta_attributes id="db-clone-meta">
        <nvpair id="db-clone-meta-1" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_ticket id="db-ticket" rsc="db-clone" rsc-role="Promoted" ticket="site" loss-policy="demote"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for ticket in cx.cluster.cib.tickets() {
        let Some(policy) = &ticket.loss_policy else {
            continue;
        };

        let sets = &ticket.resource_sets;
        let has_role = if sets.is_empty() {
            is_promoted(ticket.rsc_role.as_ref())
        } else {
            let any =
                |set: &ResourceSet<'_>| set.id_ref.is_some() || is_promoted(set.role.as_ref());
            sets.iter().any(any)
        };
        if has_role || !policy.as_str().eq_ignore_ascii_case("demote") {
            continue;
        }

        let id = ticket.id();
        let message = format!(
            "ticket constraint {} is not limited to the promoted role: losing the ticket stops all instances instead of demoting them",
            quote_value(id)
        );
        let stop = Change::Attributes {
            tag: "rsc_ticket",
            id: id.to_owned(),
            attributes: vec![("loss-policy", "stop".to_owned())],
        };
        cx.report(
            Finding::new(Subject::new("rsc_ticket", id), policy.span(), message)
                .help("set `rsc-role=\"Promoted\"`, or `loss-policy=\"stop\"` if all instances should stop")
                .change(stop),
        );
    }
}

fn is_promoted(role: Option<&Attr<'_, Role>>) -> bool {
    role.is_some_and(|role| Role::read(role.as_str()) == Ok(Role::Promoted))
}
