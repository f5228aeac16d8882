//! `container-unknown`: `container` names a resource that does not exist

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "container-unknown",
    area: Area::Remote,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`container` names a resource that does not exist",
    why: "The meta-attribute `container` ties a resource to the resource in which it runs; \
          Pacemaker sets it for guest nodes. If no resource has that name, `crm_verify` reports an \
          error, and the setting has no effect.",
    remedy: "Remove `container`, and set `remote-node` on the resource that is the container.",
    references: &[references::REMOTE],
    bad: &[Example::new(
        "A container that does not exist",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-container" name="container" value="«vm»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A container that exists",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-container" name="container" value="vm"/>
    </meta_attributes>
  </primitive>
  <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"/>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (primitive, setting) in cluster.metas_in_force("container") {
        let name = setting.value.as_str();
        if cluster.resource(name).is_some() || !cluster.knows_resources() {
            continue;
        }

        let message = format!(
            "`container` of the resource {} is {}, which does not exist: the setting has no effect",
            quote_value(primitive.id()),
            quote_value(name)
        );
        cx.report(
            Finding::new(
                Subject::new("primitive", primitive.id()),
                setting.value.span(),
                message,
            )
            .help("remove `container`"),
        );
    }
}
