//! `globally-unique-ignored`: `globally-unique` is set, but the agent cannot distinguish instances

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "globally-unique-ignored",
    area: Area::Clones,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`globally-unique` has no effect: the agent cannot distinguish instances",
    why: "Only OCF agents know which instance of a clone they manage. If the clone contains a \
          resource of the class `systemd`, `lsb` or `service`, Pacemaker treats \
          `globally-unique=true` as false: the instances cannot have different settings.",
    remedy: "Remove `globally-unique`, or use an OCF agent.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "A systemd service",
        r#"<resources>
  <clone id="webs">
    <meta_attributes id="webs-meta">
      <nvpair id="webs-globally-unique" name="globally-unique" value="«true»"/>
    </meta_attributes>
    <primitive id="web" class="systemd" type="nginx"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "An OCF agent",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-globally-unique" name="globally-unique" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.resources().iter().filter(|it| it.is_clone()) {
        let Some((true, setting)) = cluster.meta_flag(resource, "globally-unique") else {
            continue;
        };
        let Some(member) = cluster.forces_anonymous(resource) else {
            continue;
        };

        let class = cluster
            .resolved(member)
            .map_or("", |primitive| primitive.class());
        let message = format!(
            "the clone {} cannot be globally unique: the agent of {} has the class {}, which does not support this",
            quote_value(resource.id()),
            quote_value(member.id()),
            quote_value(class)
        );
        cx.report(
            Finding::for_resource(resource, setting.value.span(), message)
                .related(member.span(), "cannot distinguish its instances")
                .help("remove `globally-unique`"),
        );
    }
}
