//! `start-before-needed-resource`: a resource can start before another resource that it needs

use cib_model::Cluster;
use cib_model::cluster::{ClusterResource, Need, NeedOrder};
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;
use crate::shared::dependencies::{self, MissingConstraint};

pub(crate) const RULE: Rule = Rule {
    id: "start-before-needed-resource",
    area: Area::Ordering,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource can start before another resource that it needs",
    why: "Pacemaker starts resources at the same time unless an order constraint or a group orders them. \
          A database that starts before its file system is mounted fails, or creates new, empty files in \
          the folder below. This depends on which of them is faster, so it can work for a long time and \
          fail in one failover. The same order, reversed, protects the data when the resources stop. \
          cib-lint knows from the parameters of the agents which resource provides what; \
          `cib-lint needs` lists it.",
    remedy: "Add an order constraint, or put both resources into one group in this order.",
    references: &[references::CONSTRAINTS],
    bad: &[
        Example::new(
            "The database does not wait for its file system",
            r#"<configuration>
  <resources>
    <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="files-parameters">
        <nvpair id="files-device" name="device" value="/dev/sdb1"/>
        <nvpair id="files-directory" name="directory" value="/srv/pg"/>
      </instance_attributes>
    </primitive>
    <primitive id="«db»" class="ocf" provider="heartbeat" type="pgsql">
      <instance_attributes id="db-parameters">
        <nvpair id="db-pgdata" name="pgdata" value="/srv/pg/data"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="db-files" rsc="db" with-rsc="files" score="INFINITY"/>
  </constraints>
</configuration>
"#,
        ),
        Example::new(
            "The volume group is behind its file system",
            r#"<configuration>
  <resources>
    <group id="storage">
      <primitive id="«files»" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="files-parameters">
          <nvpair id="files-device" name="device" value="/dev/vg/data"/>
          <nvpair id="files-directory" name="directory" value="/srv"/>
        </instance_attributes>
      </primitive>
      <primitive id="volumes" class="ocf" provider="heartbeat" type="LVM-activate">
        <instance_attributes id="volumes-parameters">
          <nvpair id="volumes-name" name="vgname" value="vg"/>
        </instance_attributes>
      </primitive>
    </group>
  </resources>
  <constraints/>
</configuration>
"#,
        ),
    ],
    good: &[Example::new(
        "The database starts after its file system",
        r#"<configuration>
  <resources>
    <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="files-parameters">
        <nvpair id="files-device" name="device" value="/dev/sdb1"/>
        <nvpair id="files-directory" name="directory" value="/srv/pg"/>
      </instance_attributes>
    </primitive>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
      <instance_attributes id="db-parameters">
        <nvpair id="db-pgdata" name="pgdata" value="/srv/pg/data"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="db-files" rsc="db" with-rsc="files" score="INFINITY"/>
    <rsc_order id="files-first" first="files" then="db"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for need in dependencies::unmet_needs(cx, MissingConstraint::Order) {
        cx.report(finding(cluster, &need));
    }
}

fn finding(cluster: &Cluster<'_>, need: &Need<'_, '_>) -> Finding {
    if let Some(finding) = dependencies::never_promoted_finding(cluster, need) {
        return finding;
    }
    let [taker, giver] =
        dependencies::constraint_ends(cluster, need).map(|it| quote_value(it.id()));
    let action = if need.is_promoted { "promote" } else { "start" };
    let add = format!("add an order constraint: {action} {giver}, then start {taker}");
    match need.order {
        NeedOrder::BeforePromotion(said) => {
            let mut finding =
                dependencies::finding(need, &format!("can start before {giver} is promoted"));
            let Some(said) = said else {
                return finding.help(add);
            };
            finding.primary.span = said.said;
            finding.help("set `first-action=\"promote\"` and `then-action=\"start\"`")
        }
        NeedOrder::NotInMigration => {
            let but = "that can stop while it migrates: the order constraint is optional";
            let help = format!(
                "add an order constraint: stop {taker}, then stop {giver}, with `symmetrical=\"false\"`"
            );
            dependencies::finding(need, but).help(help)
        }
        NeedOrder::Reversed => {
            let finding = dependencies::finding(need, "starts before it");
            match common_group(cluster, need) {
                Some(group) => finding.help(format!(
                    "move {} before {} in the group {}",
                    quote_value(need.giver.id()),
                    quote_value(need.taker.id()),
                    quote_value(group.id())
                )),
                None => finding.help(format!(
                    "reverse the order: {action} {giver}, then start {taker}"
                )),
            }
        }
        NeedOrder::Missing | NeedOrder::Ensured => {
            dependencies::finding(need, "can start before it").help(add)
        }
    }
}

/// Returns the group that contains both the dependent and the provider.
fn common_group<'v, 'c>(
    cluster: &'v Cluster<'c>,
    need: &Need<'v, 'c>,
) -> Option<&'v ClusterResource<'c>> {
    let group = cluster.container_of(need.taker)?;
    let is_common = cluster.container_of(need.giver)?.is(group);
    (is_common && group.is_group()).then_some(group)
}
