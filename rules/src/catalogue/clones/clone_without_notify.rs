//! `clone-without-notify`: an agent that does not get the notifications that it requires

use cib_model::change::{Change, ChangeTarget};
use cib_model::facts::Demand;
use foldhash::HashSet;

use crate::assumptions::lower_for_copy;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "clone-without-notify",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A clone does not send the notifications that its agent requires",
    why: "The agents of DRBD and of most replicated databases need a notification before and \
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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut reported = HashSet::default();
    for unmet in cx
        .unmet_requirements()
        .filter(|it| it.requirement.demand == Demand::Notify)
    {
        let member = unmet.resource;
        let clone = cluster.outermost(unmet.resource);
        let Some(primitive) = cluster
            .resolved(member)
            .filter(|_| reported.insert(clone.number()))
        else {
            continue;
        };

        let message = format!(
            "the clone {} sends no notifications: the agent of {} requires them",
            quote_value(clone.id()),
            quote_value(member.id())
        );
        let span = unmet.setting.map_or(clone.span(), |it| it.value.span());
        let finding = Finding::for_resource(&clone, span, message)
            .related(member.span(), "requires `notify=true`")
            .help("set `notify=true` on the clone")
            .fix_by(Change::set(
                ChangeTarget::MetaAttributes(clone.id().to_owned()),
                "notify",
                "true",
            ));
        cx.report(lower_for_copy(finding, primitive, RULE.severity));
    }
}
