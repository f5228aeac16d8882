//! `group-member-not-critical`: a non-critical group member comes before critical ones

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "group-member-not-critical",
    area: Area::Groups,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A member of a group is not critical, but critical members come after it",
    why: "If a member with `critical=false` cannot run on the node of the group, the group does \
          not move. Pacemaker stops that member, and also all members after it in the group, even \
          critical ones.",
    remedy: "Move members that are not critical to the end of the group.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "In the middle of the group",
        r#"<configuration>
  <resources>
    <group id="shop">
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="stats" class="ocf" provider="example" type="stats">
        <meta_attributes id="stats-meta">
          <nvpair id="stats-meta-1" name="critical" value="«false»"/>
        </meta_attributes>
      </primitive>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </group>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "At the end of the group",
        r#"<configuration>
  <resources>
    <group id="shop">
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
      <primitive id="stats" class="ocf" provider="example" type="stats">
        <meta_attributes id="stats-meta">
          <nvpair id="stats-meta-1" name="critical" value="false"/>
        </meta_attributes>
      </primitive>
    </group>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for group in cluster.resources() {
        let ResourceElement::Group(_) = group.element else {
            continue;
        };

        // Walk the members in reverse, and remember the nearest critical one.
        let mut critical = None;
        let members: Vec<_> = cluster.members_of(group).collect();
        for member in members.into_iter().rev() {
            let Some(setting) = critical_false_setting(cluster, member) else {
                critical = Some(member);
                continue;
            };
            let Some(later_member) = critical else {
                continue;
            };

            let message = format!(
                "{} is not critical, but when it fails, {} after it in the group {} stops too",
                quote_value(member.id()),
                quote_value(later_member.id()),
                quote_value(group.id())
            );
            cx.report(
                Finding::new(
                    Subject::new("primitive", member.id()),
                    setting.value.span(),
                    message,
                )
                .related(later_member.span(), "comes after it")
                .help(format!(
                    "move {} to the end of the group",
                    quote_value(member.id())
                )),
            );
        }
    }
}

/// Returns the member's `critical=false` setting, if it applies unconditionally.
fn critical_false_setting<'c>(
    cluster: &Cluster<'c>,
    member: &ClusterResource<'c>,
) -> Option<Setting<'c>> {
    let setting = cluster.meta_of(member, "critical")?;
    let is_off = Boolean::read(setting.value.as_str()) == Ok(false);
    (is_off && !setting.conditional).then_some(setting)
}
