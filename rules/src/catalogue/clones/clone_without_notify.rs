//! `clone-without-notify`: an agent that does not get the notifications that it requires

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Attr;
use cib_model::facts;
use cib_model::text::quote_value;
use cib_model::value::{Boolean, Scalar as _};

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "clone-without-notify",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A clone does not send the notifications that its agent requires",
    why: "The agents of DRBD and PostgreSQL Automatic Failover need a notification before and \
          after every action of another instance. It tells them which instance to promote, and \
          whether the peer is outdated. Without `notify=true` they refuse to work, or promote an \
          instance with old data.",
    remedy: "Set `notify=true` on the clone.",
    references: &[
        references::CLONES,
        references::DRBD_AGENT,
        references::PAF_AGENT,
    ],
    bad: &[Example::new(
        "DRBD",
        r#"<resources>
  <clone id="«drbds»">
    <meta_attributes id="drbds-meta">
      <nvpair id="drbds-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="drbd" class="ocf" provider="linbit" type="drbd"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "Notifications are enabled",
        r#"<resources>
  <clone id="drbds">
    <meta_attributes id="drbds-meta">
      <nvpair id="drbds-promotable" name="promotable" value="true"/>
      <nvpair id="drbds-notify" name="notify" value="true"/>
    </meta_attributes>
    <primitive id="drbd" class="ocf" provider="linbit" type="drbd"/>
  </clone>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.resources().iter().filter(|it| it.is_clone()) {
        match cluster.meta_of(resource, "notify") {
            Some(setting) if setting.conditional || setting.is_hidden() => continue,
            Some(setting) if Boolean::read(setting.value.as_str()) == Ok(true) => continue,
            _ => {}
        }
        if cluster.has_invalid_or_misspelled_flag(resource, "notify") {
            continue;
        }
        let within = cluster.primitives_within(resource);
        let needy = within.iter().find(|member| {
            let agent = cluster.resolved(member).map(|primitive| {
                let name = primitive.agent().map_or("", Attr::as_str);
                let provider = primitive.provider().unwrap_or_default();
                format!("{}:{provider}:{name}", primitive.class())
            });
            agent.is_some_and(|agent| facts::needs_notify(&agent))
        });
        let Some(member) = needy else { continue };
        let message = format!(
            "the clone {} sends no notifications: the agent of {} requires them",
            quote_value(resource.id()),
            quote_value(member.id())
        );
        let span = cluster
            .meta_of(resource, "notify")
            .map(|setting| setting.value.span());
        cx.report(
            Finding::for_resource(resource, span.unwrap_or(resource.span()), message)
                .related(member.span(), "requires `notify=true`")
                .help("set `notify=true` on the clone")
                .change(Change::set(
                    ChangeTarget::MetaAttributes(resource.id().to_owned()),
                    "notify",
                    "true",
                )),
        );
    }
}
