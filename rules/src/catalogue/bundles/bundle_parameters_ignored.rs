//! `bundle-parameters-ignored`: parameters of a bundle, which has no agent

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-parameters-ignored",
    area: Area::Bundles,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A bundle has parameters, which Pacemaker ignores",
    why: "A bundle has no agent that could use parameters. Pacemaker passes them neither to the \
          container nor to the resource in it, and logs nothing.",
    remedy: "Set the parameters on the primitive in the bundle, or as `options` of the container.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "Parameters of the bundle",
        r#"<resources>
  <bundle id="dbs">
    <«instance_attributes» id="dbs-params">
      <nvpair id="dbs-params-1" name="config" value="/etc/db.conf"/>
    </instance_attributes>
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    good: &[Example::new(
        "Parameters of the primitive",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database">
      <instance_attributes id="db-params">
        <nvpair id="db-params-1" name="config" value="/etc/db.conf"/>
      </instance_attributes>
    </primitive>
  </bundle>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (resource, bundle) in cluster.bundles() {
        let Some(set) = bundle.instance_attributes.first() else {
            continue;
        };
        let message = format!(
            "the parameters of the bundle {} have no effect",
            quote_value(resource.id())
        );
        cx.report(
            Finding::for_resource(resource, set.place.tag, message)
                .help("set the parameters on the primitive in the bundle"),
        );
    }
}
