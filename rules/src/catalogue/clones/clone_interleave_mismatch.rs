//! `clone-interleave-mismatch`: interleaved clones have different numbers of instances per node

use cib_model::Cluster;
use cib_model::cluster::ClusterResource;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "clone-interleave-mismatch",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Interleaved clones have different numbers of instances per node",
    why: "With `interleave=true`, each instance of a clone depends on the instance of the other clone on its \
          own node. Pacemaker can pair them only if both clones have the same `clone-node-max`. Otherwise it \
          leaves instances of the dependent clone stopped; `crm_verify` reports an error.",
    remedy: "Set the same `clone-node-max` on both clones, or remove `interleave`.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "Two instances per node, and one",
        r#"<configuration>
  <resources>
    <clone id="storages">
      <meta_attributes id="storages-meta">
        <nvpair id="storages-clone-node-max" name="clone-node-max" value="2"/>
        <nvpair id="storages-clone-max" name="clone-max" value="4"/>
        <nvpair id="storages-globally-unique" name="globally-unique" value="true"/>
      </meta_attributes>
      <primitive id="storage" class="ocf" provider="heartbeat" type="Filesystem"/>
    </clone>
    <clone id="dbs">
      <meta_attributes id="dbs-meta"><nvpair id="dbs-interleave" name="interleave" value="true"/></meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_colocation id="with" rsc="«dbs»" with-rsc="storages" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The same number per node",
        r#"<configuration>
  <resources>
    <clone id="storages">
      <primitive id="storage" class="ocf" provider="heartbeat" type="Filesystem"/>
    </clone>
    <clone id="dbs">
      <meta_attributes id="dbs-meta"><nvpair id="dbs-interleave" name="interleave" value="true"/></meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_colocation id="with" rsc="dbs" with-rsc="storages" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for pair in cx.colocations() {
        let (dependent, primary) = (pair.dependent.resource, pair.primary.resource);
        if !dependent.is_clone() || !primary.is_clone() {
            continue;
        }
        let Some((true, interleave)) = cluster.meta_flag(dependent, "interleave") else {
            continue;
        };
        let (Some(own), Some(other)) = (
            instances_per_node(cluster, dependent),
            instances_per_node(cluster, primary),
        ) else {
            continue;
        };
        if own == other {
            continue;
        }

        let message = format!(
            "the clones {} and {} cannot be interleaved: they run {own} and {other} instances per node",
            quote_value(dependent.id()),
            quote_value(primary.id())
        );
        cx.report(
            Finding::for_resource(dependent, pair.dependent.name.span(), message)
                .related(interleave.value.span(), "interleaved")
                .related(primary.span(), format!("{other} per node"))
                .help("set the same `clone-node-max` on both clones, or remove `interleave`"),
        );
    }
}

/// Returns the effective `clone-node-max`, which is at most 1 for an anonymous clone.
fn instances_per_node(cluster: &Cluster<'_>, clone: &ClusterResource<'_>) -> Option<i64> {
    let number = cluster.clone_number(clone, "clone-node-max");
    match number {
        Some((number, _)) if number > 1 => cluster
            .is_globally_unique(clone)
            .map(|unique| if unique { number } else { 1 }),
        Some((number, _)) => Some(number),
        None => cluster
            .meta_of(clone, "clone-node-max")
            .is_none()
            .then_some(1),
    }
}
