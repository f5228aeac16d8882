//! `promotable-group-apart`: a promotable clone of a group whose members may run on different nodes

use cib_model::cluster::ResourceElement;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "promotable-group-apart",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A promotable clone contains a group with `collocated=false`",
    why: "Pacemaker promotes the members of a cloned group together on one node. With `collocated=false` they \
          may run on different nodes, and Pacemaker never promotes an instance. `crm_verify` reports an error.",
    remedy: "Remove `collocated` from the group.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "Members need not run together",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <group id="g">
      <meta_attributes id="g-meta">
        <nvpair id="g-collocated" name="collocated" value="«false»"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </group>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "Members run together",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <group id="g">
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </group>
  </clone>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.resources() {
        if !matches!(resource.element, ResourceElement::Group(_))
            || cluster.is_promotable(resource) != Some(true)
        {
            continue;
        }
        let Some((false, setting)) = cluster.meta_flag(resource, "collocated") else {
            continue;
        };

        let message = format!(
            "the members of the group {} need not run together: no instance is ever promoted",
            quote_value(resource.id())
        );
        cx.report(
            Finding::for_resource(resource, setting.value.span(), message)
                .help("remove `collocated` from the group"),
        );
    }
}
