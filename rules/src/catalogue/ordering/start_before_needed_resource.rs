//! `start-before-needed-resource`: a resource can start before another resource that it needs

use cib_model::Cluster;
use cib_model::analysis::{self, Need, NeedOrder, Unordered, unordered};
use cib_model::change::Change;
use cib_model::cib::Attr;
use cib_model::cluster::ClusterResource;
use cib_model::facts::ResourceKind;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::constraints::{Dependency, change_order, order_at};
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
          `cib-lint needs` lists it. It also reports a service that must run with a file system or an address, but \
          does not wait for it.",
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for need in dependencies::unmet_needs(cx, MissingConstraint::Order) {
        cx.report(dependencies::lower_for_copies(
            cluster,
            &need,
            finding(cx, &need),
        ));
    }

    let (needs, has_long_chain) = cx.needs_within_limit();
    if has_long_chain {
        cx.skip_at_limit(
            "a chain of constraints is too long to follow",
            "check its order and colocations by hand",
        );
    }

    let (unordered, is_over_limit) = unordered(cluster, &needs);
    for unordered in unordered {
        cx.report(finding_by_kind(cluster, &unordered));
    }

    if is_over_limit {
        cx.skip_at_limit(
            "more than 16 services, file systems, devices or addresses are colocated",
            "check their order by hand",
        );
    }
    let mut reported = HashSet::default();

    let mut is_new = |need: &Need<'_, '_>| {
        reported.insert([need.dependent.id(), need.provider.id()].map(str::to_owned))
    };
    for need in analysis::unordered_stops(cluster, &cx.needs())
        .into_iter()
        .filter(|it| is_new(it))
    {
        let [dependent, provider] =
            dependencies::constraint_ends(cluster, need).map(|it| quote_value(it.id()));
        let but = format!(
            "can still be running when {} stops: the order constraint is not symmetrical",
            quote_value(need.provider.id())
        );
        let help = format!(
            "remove `symmetrical=false` from the order constraint between {provider} and {dependent}"
        );
        cx.report(dependencies::finding(need, &but).help(help));
    }

    for need in analysis::unordered_mentions(cluster)
        .iter()
        .filter(|it| is_new(it))
    {
        let [dependent, provider] = [need.dependent, need.provider].map(|it| quote_value(it.id()));
        let message = format!(
            "{dependent} is configured with the address of {provider}, but can start before that address is up"
        );
        let span = need
            .named
            .map_or(need.dependent.span(), |it| it.value.span());
        cx.report(
            Finding::for_resource(need.dependent, span, message)
                .severity(Severity::Info)
                .help(format!(
                    "order {dependent} after {provider} if it connects to that address at startup"
                )),
        );
    }
}

fn finding_by_kind<'c>(cluster: &Cluster<'c>, gap: &Unordered<'_, 'c>) -> Finding {
    let [dependent, provider] = [gap.dependent, gap.provider].map(|it| quote_value(it.id()));
    let [then, first] =
        [gap.dependent, gap.provider].map(|it| dependencies::top_level_id(cluster, it));
    let (noun, harm) = match gap.kind {
        ResourceKind::Address => ("IP address", "it will fail if it listens on that address"),
        ResourceKind::Mount => (
            "file system",
            "any data it keeps there will not be available yet",
        ),
        ResourceKind::Service => ("service", "colocation does not control the start order"),
        _ => ("device", "it will fail if it uses that device"),
    };
    let starts = if gap.is_reversed {
        "starts"
    } else {
        "can start"
    };
    let message = format!(
        "{dependent} runs on the same node as {noun} {provider}, but {starts} before it: {harm}"
    );
    let add = format!("add an order constraint to start {first} before {then}");
    let (help, changes) = if first == then {
        let help = format!("move {provider} before {dependent} in {first}");
        (
            help,
            Vec::from_iter(reorder(cluster, gap.provider, gap.dependent)),
        )
    } else if gap.is_reversed {
        (
            format!("reverse the order so that {first} starts before {then}"),
            Vec::new(),
        )
    } else if cluster.outermost(gap.dependent).is_clone() && gap.kind == ResourceKind::Address {
        (format!("{add}, with `kind=Optional`"), Vec::new())
    } else {
        let dependency = Dependency {
            cluster,
            dependent: gap.dependent,
            provider: gap.provider,
            is_promoted: false,
        };
        (add, dependency.order())
    };
    let colocation = gap.colocation.filter(|_| !gap.is_reversed);
    let span = colocation.map_or(gap.dependent.span(), |colocation| {
        colocation
            .id
            .as_ref()
            .map_or(colocation.place.tag, Attr::span)
    });
    Finding::for_resource(gap.dependent, span, message)
        .involves([gap.provider.id()])
        .related(gap.provider.span(), format!("the {noun}"))
        .severity(dependencies::severity_by_kind(gap.is_likely))
        .help(help)
        .fix_by_all(changes.into_iter().filter(|_| gap.is_likely))
}

fn finding<'c>(cx: &Context<'c>, need: &Need<'c, 'c>) -> Finding {
    let cluster = cx.cluster;
    if let Some(finding) = dependencies::never_promoted_finding(cluster, need) {
        return finding;
    }

    let ends = dependencies::constraint_ends(cluster, need);
    let [dependent, provider] = ends.map(|it| quote_value(it.id()));
    let action = if need.is_promoted { "promote" } else { "start" };
    let add_order = |finding: Finding| {
        let help =
            format!("add an order constraint to {action} {provider} before starting {dependent}");
        let order = dependencies::dependency(cluster, need).map(Dependency::order);
        finding.help(help).fix_by_all(order.unwrap_or_default())
    };
    match need.order {
        NeedOrder::BeforePromotion(said) => {
            let mut finding =
                dependencies::finding(need, &format!("can start before {provider} is promoted"));
            let Some(said) = said else {
                return add_order(finding);
            };

            finding.primary.span = said.said;
            let finding =
                finding.plural("resources can start before their dependencies are promoted");
            // Only a clone can be promoted, and not a resource in it.
            let order = order_at(cx, said.said).filter(|_| said.resource.is(ends[1]));
            let actions = [("first-action", "promote"), ("then-action", "start")];
            match order.and_then(|order| order.id.as_ref().zip(change_order(order, &actions))) {
                Some((id, change)) => {
                    let id = quote_value(id.as_str());
                    let help = format!(
                        "change order constraint {id} to promote {provider} before starting {dependent}"
                    );
                    finding.help(help).fix_by(change)
                }
                None => add_order(finding),
            }
        }
        NeedOrder::NotInMigration => {
            let but = format!(
                "can still be migrating when {} stops: the order constraint is optional",
                quote_value(need.provider.id())
            );
            let help = format!(
                "add an order constraint to stop {dependent} before {provider}, with `symmetrical=false`"
            );
            dependencies::finding(need, &but).help(help)
        }
        NeedOrder::Reversed => {
            let finding = dependencies::finding(need, "starts before it");
            let Some(group) = common_group(cluster, need.provider, need.dependent) else {
                return finding.help(format!(
                    "reverse the order to {action} {provider} before starting {dependent}"
                ));
            };

            let help = format!(
                "move {} before {} in group {}",
                quote_value(need.provider.id()),
                quote_value(need.dependent.id()),
                quote_value(group.id())
            );
            let change = reorder(cluster, need.provider, need.dependent);
            finding.help(help).fix_by_all(change)
        }
        NeedOrder::Missing | NeedOrder::Ensured => {
            add_order(dependencies::finding(need, "can start before it"))
        }
    }
}

/// Returns the change that moves a member of a group before another, if both are in the same one.
fn reorder<'c>(
    cluster: &Cluster<'c>,
    member: &ClusterResource<'c>,
    before: &ClusterResource<'c>,
) -> Option<Change> {
    common_group(cluster, member, before)?;
    Some(Change::Reorder {
        member: member.id().to_owned(),
        before: before.id().to_owned(),
    })
}

/// Returns the group that contains both resources.
fn common_group<'v, 'c>(
    cluster: &'v Cluster<'c>,
    one: &ClusterResource<'c>,
    other: &ClusterResource<'c>,
) -> Option<&'v ClusterResource<'c>> {
    let group = cluster.container_of(one)?;
    (group.is_group() && cluster.container_of(other)?.is(group)).then_some(group)
}
