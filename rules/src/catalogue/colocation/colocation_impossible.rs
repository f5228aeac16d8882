//! `colocation-impossible`: resources must run together, but no node may run all of them

use cib_model::analysis::ColocationConflict;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-impossible",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Resources must run together, but no node may run all of them",
    why: "A mandatory colocation needs a node that may run both resources, and everything that must run \
          with them. If location constraints leave no such node, some of the resources stay stopped. \
          Pacemaker does not report this.",
    remedy: "Remove a ban or the colocation.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "No node for both resources",
        r#"<configuration>
  <crm_config/>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_location id="db-not-on-node1" rsc="db" node="node1" score="-INFINITY"/>
    <rsc_location id="web-not-on-node2" rsc="web" node="node2" score="-INFINITY"/>
    <rsc_colocation id="together" rsc="«web»" with-rsc="db" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A preference for the same node",
        r#"<configuration>
  <crm_config/>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_location id="db-not-on-node1" rsc="db" node="node1" score="-INFINITY"/>
    <rsc_location id="web-not-on-node2" rsc="web" node="node2" score="-INFINITY"/>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="1000"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for conflict in cx.colocation_conflicts() {
        let (mut finding, bans) = match conflict {
            ColocationConflict::NoCommonNode { pair, bans } => {
                let id = pair.colocation.id();
                let message = format!(
                    "{} must run with {} (colocation {}), but no node may run both",
                    quote_value(pair.dependent.resource.id()),
                    quote_value(pair.primary.resource.id()),
                    quote_value(id)
                );
                let subject = Subject::new("rsc_colocation", id);
                (
                    Finding::new(subject, pair.dependent.name.span(), message)
                        .help(format!("remove a location constraint that bans one of the two resources, or remove {}", quote_value(id))),
                    bans,
                )
            }
            ColocationConflict::GroupWithoutNode { group, bans } => {
                let id = group.id();
                let message = format!(
                    "no node may run all members of the group {}",
                    quote_value(id)
                );
                let help = if bans
                    .iter()
                    .any(|(member, _)| cx.cluster.fence_device(member).is_some())
                {
                    "move the fence devices out of the group, and keep their bans"
                } else {
                    "remove a location constraint that bans a member of the group"
                };
                (
                    Finding::new(Subject::new("group", id), group.span(), message).help(help),
                    bans,
                )
            }
            ColocationConflict::Opposite(_) => continue,
        };

        for (id, ban) in bans {
            finding = finding.related(ban.place.tag, format!("bans {}", quote_value(id)));
        }
        cx.report(finding);
    }
}
