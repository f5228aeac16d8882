//! `colocation-with-group-apart`: a colocation with a group whose members may run on different nodes

use cib_model::cib::{Attr, Colocation, Setting};
use cib_model::cluster::ResourceElement;
use cib_model::value::{Boolean, Scalar as _, Score};
use cib_model::{Cluster, Span};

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
    for colocation in cluster.cib.colocations() {
        let id = colocation.id();
        for (name, place) in mandatory_primaries(colocation) {
            let Some(setting) = collocated_false_setting(cluster, name) else {
                continue;
            };

            let message = format!(
                "the colocation {} has no effect: the members of the group {} need not run together",
                quote_value(id),
                quote_value(name)
            );
            cx.report(
                Finding::new(Subject::new("rsc_colocation", id), place, message)
                    .related(setting.value.span(), "members need not run together")
                    .help(
                        "name the member that matters, or remove `collocated=false` from the group",
                    ),
            );
        }
    }
}

/// Returns the primaries of a mandatory colocation: the resources that others must run with.
fn mandatory_primaries<'c>(colocation: &'c Colocation<'c>) -> Vec<(&'c str, Span)> {
    let is_infinite = |score: Option<&Attr<'_, Score>>| {
        score.and_then(|score| score.get().ok()) == Some(Score::INFINITY)
    };
    let own = colocation.score.as_ref();
    let mut partners = Vec::new();
    if let Some(name) = colocation.with_rsc.as_ref().filter(|_| is_infinite(own)) {
        partners.push((name.as_str(), name.span()));
    }

    for set in &colocation.resource_sets {
        // Within a set, each member runs with the one before it.
        let mut members: Vec<_> = set
            .references
            .iter()
            .filter_map(|member| member.id.as_ref())
            .map(|id| (id.as_str(), id.span()))
            .collect();
        let sequential = set.sequential.as_ref();
        let is_chain = sequential.is_none_or(|it| Boolean::read(it.as_str()) != Ok(false));
        members.pop();
        if is_chain && is_infinite(set.score.as_ref().or(own)) {
            partners.extend(members);
        }
    }
    partners
}

/// Returns the `collocated=false` setting of the group with this id, if it applies unconditionally.
fn collocated_false_setting<'c>(cluster: &Cluster<'c>, name: &str) -> Option<Setting<'c>> {
    let group = cluster.resource(name)?;
    let ResourceElement::Group(_) = group.element else {
        return None;
    };
    let setting = cluster.meta_of(group, "collocated")?;
    let is_off = Boolean::read(setting.value.as_str()) == Ok(false);
    (is_off && !setting.conditional).then_some(setting)
}
