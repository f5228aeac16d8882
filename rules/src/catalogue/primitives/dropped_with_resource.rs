//! `dropped-with-resource`: constraints, groups and sets that the upgrade removes with a resource

use cib_model::Version;
use cib_model::analysis::{self, DropReason, DroppedWith};
use cib_model::cib::Attr;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "dropped-with-resource",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The upgrade removes constraints or groups together with a resource",
    why: "The upgrade to schema 4.0 removes resources that Pacemaker 3.0 cannot run. It also \
          removes primitives made from a removed template, groups and clones that would be empty, \
          and constraints that name a removed resource, and it takes the resource out of resource \
          sets. The other members of a set may then start in another order or on another node.",
    remedy: "Replace the resource before the upgrade and keep its id: everything that refers to it \
             then stays valid.",
    references: &[references::UPGRADE_TO_4_RESOURCES],
    bad: &[Example::new(
        "A constraint for a removed resource",
        r#"<configuration>
  <resources>
    <primitive id="web" class="upstart" type="nginx"/>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
  </resources>
  <constraints>
    <rsc_colocation id="vip-with-web" rsc="vip" with-rsc="«web»" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "A group that keeps a member",
        r#"<configuration>
  <resources>
    <group id="site">
      <primitive id="web" class="upstart" type="nginx"/>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
    </group>
  </resources>
  <constraints>
    <rsc_location id="site-here" rsc="site" node="node1" score="100"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade else { return };
    for dropped in analysis::dropped_with_resources(cx.cluster, upgrade) {
        cx.report(finding(&dropped));
    }
}

fn finding(dropped: &DroppedWith<'_>) -> Finding {
    let id = quote_value(dropped.id);
    let (span, message) = match dropped.reason {
        DropReason::Empty(place) => (
            place.tag,
            format!(
                "the upgrade removes the `{}` {id}: Pacemaker no longer supports any of its members",
                dropped.tag
            ),
        ),
        DropReason::Refers(member) if dropped.tag == "resource_ref" => {
            let message = format!(
                "the upgrade removes {} from the resource set {id}",
                quote_reference(member)
            );
            (member.span(), message)
        }
        DropReason::Refers(to) => (
            to.span(),
            format!(
                "the upgrade removes {id}: it refers to {}, which is removed",
                quote_reference(to)
            ),
        ),
    };
    Finding::new(Subject::new(dropped.tag, dropped.id), span, message).help(
        "before the upgrade, replace the resource that is no longer supported, and keep its id",
    )
}

fn quote_reference<T>(reference: &Attr<'_, T>) -> String {
    quote_value(reference.as_str())
}
