//! `clone-node-max-ignored`: several instances per node in an anonymous clone

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "clone-node-max-ignored",
    area: Area::Clones,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`clone-node-max` has no effect because the clone is anonymous",
    why: "The instances of an anonymous clone are identical, and only one can run on a node: Pacemaker treats \
          `clone-node-max` as 1. `crm_verify` 2.1.5 reports this with the wrong name `promoted-max`. In \
          Pacemaker 3.0 and later, a `clone-node-max` above 1 makes the clone globally unique, unless \
          `globally-unique` is false.",
    remedy: "Set `globally-unique=true` if the agent can distinguish its instances. Otherwise \
             remove `clone-node-max`.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "`globally-unique` is false",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-node-max" name="clone-node-max" value="«2»"/>
      <nvpair id="dbs-globally-unique" name="globally-unique" value="false"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "A globally unique clone",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-node-max" name="clone-node-max" value="2"/>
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
        let Some((number, setting)) = cluster.clone_number(resource, "clone-node-max") else {
            continue;
        };

        let unique = cluster.meta_of(resource, "globally-unique");
        let whenever = match cluster.is_globally_unique(resource) {
            Some(false) if number > 1 => "",
            None if number > 1 && unique.is_none() => " before Pacemaker 3.0",
            _ => continue,
        };
        let message = format!(
            "`clone-node-max` of {} is ignored{whenever}: the clone is not `globally-unique`",
            quote_value(resource.id())
        );
        let mut finding = Finding::for_resource(resource, setting.value.span(), message)
            .help("remove `clone-node-max`; set `globally-unique=true` only if the agent can run twice on one node");
        if let Some(unique) = unique {
            finding = finding.related(unique.value.span(), "allows only one instance per node");
        }
        cx.report(finding);
    }
}
