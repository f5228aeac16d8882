//! `constraint-on-group-member`: a constraint names a group member instead of the group

use cib_model::Cluster;
use cib_model::analysis::{AntiColocationConflict, ColocationConflict};
use cib_model::cib::{Attr, Location, Rule as Conditions};
use cib_model::cluster::ClusterResource;
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "constraint-on-group-member",
    area: Area::Location,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A constraint names a group member instead of the group",
    why: "The members of a group run on one node and start in order. A constraint on one member therefore \
          moves the whole group, or keeps the members after it from running. The definition of the group \
          does not show this.",
    remedy: "Name the group, unless the constraint is meant for this member only.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "A location constraint on a member",
        r#"<configuration>
  <resources>
    <group id="shop">
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </group>
  </resources>
  <constraints>
    <rsc_location id="not-here" rsc="«web»" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The constraint names the group",
        r#"<configuration>
  <resources>
    <group id="shop">
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </group>
  </resources>
  <constraints>
    <rsc_location id="not-here" rsc="shop" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let all = cluster.cib.constraint_refs();
    let is_member = |name: &str| {
        let resource = cluster.resource(name);
        let container = resource.and_then(|resource| cluster.container_of(resource));
        container.is_some_and(ClusterResource::is_group)
    };
    if !all.iter().any(|named| is_member(named.name.as_str())) {
        return;
    }

    let names: HashSet<_> = all
        .iter()
        .map(|it| (it.constraint, it.name.as_str()))
        .collect();
    let mut excused = conflicting_constraints(cx);
    excused.extend(attribute_based_locations(cluster));

    let mut reported = HashSet::new();
    for named in &all {
        let Some(resource) = cluster.resource(named.name.as_str()) else {
            continue;
        };

        let group = cluster.container_of(resource).filter(|it| it.is_group());
        let Some(group) = group.filter(|_| !cluster.is_instance(resource)) else {
            continue;
        };

        // An order constraint can make sense for a single member.
        let is_apart = cluster.own_meta_of(group, "collocated").is_some();
        // Another rule reports constraints between a group and its member.
        let names_both = names.contains(&(named.constraint, group.id()));
        if named.tag == "rsc_order" || is_apart || names_both {
            continue;
        }
        if excused.contains(named.constraint) || !reported.insert((named.constraint, group.id())) {
            continue;
        }

        let message = format!(
            "constraint {} refers to {} rather than its group {}: it still moves the whole group",
            quote_value(named.constraint),
            quote_value(named.name.as_str()),
            quote_value(group.id())
        );
        let subject = Subject::new(named.tag, named.constraint);
        cx.report(
            Finding::new(subject, named.name.span(), message)
                .related(group.span(), "the group")
                .help(format!(
                    "refer to group {} instead of {} in the constraint",
                    quote_value(group.id()),
                    quote_value(named.name.as_str())
                )),
        );
    }
}

/// Returns the ids of constraints that contradict each other or leave a resource without a node. Other rules report
/// them.
fn conflicting_constraints<'c>(cx: &Context<'c>) -> HashSet<&'c str> {
    let conflicts = cx.colocation_conflicts().into_iter();
    let conflicts = conflicts.flat_map(|conflict| match conflict {
        ColocationConflict::Opposite(AntiColocationConflict { pair, .. }) => {
            vec![pair.colocation.id.as_ref()]
        }
        ColocationConflict::NoCommonNode { bans, .. }
        | ColocationConflict::GroupWithoutNode { bans, .. } => {
            bans.into_iter().map(|(_, ban)| ban.id.as_ref()).collect()
        }
    });
    let stranded = cx.resources_without_node().into_iter();
    let reasons = stranded
        .flat_map(|stranded| stranded.reasons)
        .map(|location| location.id.as_ref());
    conflicts
        .chain(reasons)
        .flatten()
        .map(Attr::as_str)
        .collect()
}

/// Returns the ids of location constraints that test a custom node attribute. Agents set these for their own resource
/// (such as `runs_ers_...` for SAP), and vendors then recommend naming the member.
fn attribute_based_locations<'c>(cluster: &Cluster<'c>) -> impl Iterator<Item = &'c str> {
    let is_led = |location: &Location<'_>| {
        let mut expressions = location.rules.iter().flat_map(Conditions::node_expressions);
        expressions.any(|expression| {
            let attribute = expression.attribute.as_ref();
            attribute.is_some_and(|name| !name.as_str().starts_with('#'))
        })
    };
    let led = cluster.cib.locations().filter(move |it| is_led(it));
    led.filter_map(|location| location.id.as_ref().map(Attr::as_str))
}
