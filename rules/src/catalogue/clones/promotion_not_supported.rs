//! `promotion-not-supported`: a promotable clone whose agent does not support promotion

use cib_model::change::{Change, ChangeTarget};
use cib_model::text::{prose_list, quote_value};

use crate::prelude::*;
use crate::shared::clone_support::agent_without_promote;

pub(crate) const RULE: Rule = Rule {
    id: "promotion-not-supported",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A promotable clone has an agent that does not support promotion",
    why: "The agent of a promotable clone decides which instance is promoted, and promotes it. \
          Without the actions promote and demote, all instances stay unpromoted, and everything \
          that waits for a promotion never starts. If a constraint demands a promotion, it fails, \
          and so does the demotion after it: Pacemaker stops the instance, and does not start it \
          on that node until an administrator cleans up the failure.",
    remedy: "Remove `promotable`, or use an agent that can be promoted.",
    references: &[references::CLONES, references::AGENT_API],
    bad: &[Example::new(
        "A web server",
        r#"<resources>
  <clone id="webs">
    <meta_attributes id="webs-meta">
      <nvpair id="webs-promotable" name="promotable" value="«true»"/>
    </meta_attributes>
    <primitive id="web" class="ocf" provider="heartbeat" type="apache"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "An agent that can be promoted",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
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
    for clone in cluster.resources() {
        let is_inner = cluster.container_of(clone).is_some();
        if is_inner || cluster.is_promotable(clone) != Some(true) {
            continue;
        }
        let Some(agent) = agent_without_promote(cluster, clone) else {
            continue;
        };

        let message = format!(
            "{} {} cannot be promoted: its agent {} does not support the promote and demote actions",
            clone.kind(),
            quote_value(clone.id()),
            quote_value(&agent.name),
        );
        let setting = cluster.meta_of(clone, "promotable");
        let span = setting.map_or(clone.span(), |setting| setting.value.span());
        let limits = [
            "promoted-max",
            "promoted-node-max",
            "master-max",
            "master-node-max",
        ];
        let limits = limits
            .into_iter()
            .filter(|name| cluster.own_meta_of(clone, name).is_some());
        let names: Vec<_> = ["promotable"].into_iter().chain(limits).collect();
        let mut finding = Finding::for_resource(clone, span, message).help(format!(
            "remove {}, or use an agent that supports promotion",
            prose_list(names.iter().map(|it| quote_value(it)), "and")
        ));
        let among = ChangeTarget::MetaAttributes(clone.id().to_owned());

        // A `<master>` stays promotable without the meta-attribute.
        for name in names.into_iter().filter(|_| clone.tag() != "master") {
            finding = finding.change(Change::unset(among.clone(), name));
        }

        if let Some(member) = cluster.primitives_within(clone).first() {
            finding = finding.related(member.span(), "uses this agent");
        }
        cx.report(finding);
    }
}
