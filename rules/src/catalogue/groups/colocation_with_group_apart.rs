//! `colocation-with-group-apart`: a colocation with a group whose members may run on different nodes

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, ResourceElement};
use cib_model::value::{Boolean, Scalar as _, Score};
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-with-group-apart",
    area: Area::Groups,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A mandatory colocation names a group with `collocated=false`",
    why: "The members of such a group may run on different nodes, so the group has no node with \
          which another resource could run. Pacemaker reports an error for a mandatory colocation \
          with it, and places the resource as if the constraint did not exist.",
    remedy: "Colocate with the member that matters, or remove `collocated=false` from the group.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "A mandatory colocation with such a group",
        r#"<configuration>
  <resources>
    <group id="shop">
      <meta_attributes id="shop-meta">
        <nvpair id="shop-meta-1" name="collocated" value="false"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </group>
    <primitive id="backup" class="ocf" provider="example" type="backup"/>
  </resources>
  <constraints>
    <rsc_colocation id="backup-shop" rsc="backup" with-rsc="«shop»" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A group whose members run together",
        r#"<configuration>
  <resources>
    <group id="shop">
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </group>
    <primitive id="backup" class="ocf" provider="example" type="backup"/>
  </resources>
  <constraints>
    <rsc_colocation id="backup-shop" rsc="backup" with-rsc="shop" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut reported = HashSet::default();
    for pair in cx
        .colocations()
        .filter(|pair| pair.score == Some(Score::INFINITY))
    {
        let (group, place) = (pair.primary.resource, pair.primary.name.span());
        let Some(setting) = collocated_false_setting(cluster, group) else {
            continue;
        };
        if !reported.insert(place) {
            continue;
        }

        let id = pair.colocation.id();
        let message = format!(
            "the colocation {} has no effect: the members of the group {} need not run together",
            quote_value(id),
            quote_value(group.id())
        );
        cx.report(
            Finding::new(Subject::new("rsc_colocation", id), place, message)
                .related(setting.value.span(), "members need not run together")
                .help("name the member that matters, or remove `collocated=false` from the group"),
        );
    }
}

/// Returns the `collocated=false` setting of a group, if it applies unconditionally.
fn collocated_false_setting<'c>(
    cluster: &Cluster<'c>,
    group: &ClusterResource<'c>,
) -> Option<Setting<'c>> {
    let ResourceElement::Group(_) = group.element else {
        return None;
    };
    let setting = cluster.meta_of(group, "collocated")?;
    let is_off = Boolean::read(setting.value.as_str()) == Ok(false);
    (is_off && !setting.conditional).then_some(setting)
}
