//! `notification-not-supported`: notifications for an agent that does not support them

use cib_model::change::{Change, ChangeTarget};

use crate::prelude::*;
use crate::shared::clone_support::agent_without_notify;

pub(crate) const RULE: Rule = Rule {
    id: "notification-not-supported",
    area: Area::Clones,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A clone sends notifications that its agent does not support",
    why: "With `notify=true`, Pacemaker calls the agent of every instance before and after each \
          start, stop, promotion and demotion of any instance, and waits for it. An agent without \
          this action reports that it does not support it, and Pacemaker continues: the only \
          effect is that every action takes longer.",
    remedy: "Remove `notify`.",
    references: &[references::CLONES, references::AGENT_API],
    bad: &[Example::new(
        "A web server",
        r#"<resources>
  <clone id="webs">
    <meta_attributes id="webs-meta">
      <nvpair id="webs-interleave" name="interleave" value="true"/>
      <nvpair id="webs-notify" name="notify" value="«true»"/>
    </meta_attributes>
    <primitive id="web" class="ocf" provider="heartbeat" type="apache"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "An unknown agent",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-interleave" name="interleave" value="true"/>
      <nvpair id="dbs-notify" name="notify" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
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
    let cluster = cx.cluster;
    for clone in cluster.resources().iter().filter(|it| it.is_clone()) {
        let Some((true, setting)) = cluster.meta_flag(clone, "notify") else {
            continue;
        };
        let Some(agent) = agent_without_notify(cluster, clone) else {
            continue;
        };

        let message = format!(
            "{} has notifications enabled, but they have no effect: its agent {} does not support them",
            quote_value(clone.id()),
            quote_value(&agent.name),
        );
        cx.report(
            Finding::for_resource(clone, setting.value.span(), message)
                .help(format!("remove `notify` from {}", quote_value(clone.id())))
                .change(Change::unset(
                    ChangeTarget::MetaAttributes(clone.id().to_owned()),
                    "notify",
                )),
        );
    }
}
