//! `needed-resource-elsewhere`: a resource can run on a node without another resource that it needs

use cib_model::Cluster;
use cib_model::analysis::{ApartReason, Need, NeedOrder, NeedPlace, Uncolocated};
use cib_model::cluster::{ClusterResource, OrderedAction};
use cib_model::value::Score;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::constraints::{Dependency, order_at, require_promoted};
use crate::shared::dependencies::{self, MissingConstraint};

pub(crate) const RULE: Rule = Rule {
    id: "needed-resource-elsewhere",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource can run on a node without another resource that it needs",
    why: "Pacemaker does not know that a file system needs its volume group, or a database its file system. \
          Without a colocation constraint, it can start them on different nodes, for example after a \
          failover. The resource then fails on every node where the other one is not active. \
          cib-lint knows from the parameters of the agents which resource provides what; \
          `cib-lint needs` lists it. It also reports an address or storage that runs with no service, and a helper \
          such as `azure-lb` that runs without its address.",
    remedy: "Add a colocation constraint with the score `INFINITY`, and an order constraint. Or put both \
             resources into one group.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "The file system can be mounted where DRBD is not promoted",
        r#"<configuration>
  <resources>
    <clone id="drbds">
      <meta_attributes id="drbds-meta">
        <nvpair id="drbds-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="drbd-parameters">
          <nvpair id="drbd-resource" name="drbd_resource" value="data"/>
        </instance_attributes>
      </primitive>
    </clone>
    <primitive id="«files»" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="files-parameters">
        <nvpair id="files-device" name="device" value="/dev/drbd0"/>
        <nvpair id="files-directory" name="directory" value="/srv"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_order id="drbd-first" first="drbds" first-action="promote" then="files" then-action="start"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The file system runs with the promoted instance",
        r#"<configuration>
  <resources>
    <clone id="drbds">
      <meta_attributes id="drbds-meta">
        <nvpair id="drbds-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="drbd-parameters">
          <nvpair id="drbd-resource" name="drbd_resource" value="data"/>
        </instance_attributes>
      </primitive>
    </clone>
    <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="files-parameters">
        <nvpair id="files-device" name="device" value="/dev/drbd0"/>
        <nvpair id="files-directory" name="directory" value="/srv"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="with-drbd" rsc="files" with-rsc="drbds" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="drbd-first" first="drbds" first-action="promote" then="files" then-action="start"/>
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
    // The resources that get a new colocation. A second one could be redundant, and close a loop.
    let mut colocated = HashSet::default();
    for need in dependencies::unmet_needs(cx, MissingConstraint::Colocation) {
        colocated.insert(cluster.outermost(need.dependent).number());
        cx.report(dependencies::lower_for_copies(
            cluster,
            &need,
            finding(cluster, &need),
        ));
    }

    for finding in only_preferred(cx) {
        cx.report(finding);
    }

    // `address-without-promoted` reports the others.
    for apart in cx.uncolocated().filter(|it| !it.partners.is_promoted) {
        let dependency = direction(cx, &apart);
        // Without an order or a parameter that connects them, the pair is a guess.
        let is_connected = matches!(
            apart.reason,
            ApartReason::Helper { is_certain: true } | ApartReason::Ordered(_)
        );
        let is_evident = apart.is_likely
            && is_connected
            && colocated.insert(cluster.outermost(dependency.dependent).number());
        let finding = finding_by_kind(cluster, &apart, dependency);
        cx.report(finding.fix_by_all(is_evident.then(|| dependency.colocation())));
    }
}

/// Returns a finding for each promoted resource that is needed, but to which no mandatory colocation ties anything.
fn only_preferred(cx: &Context<'_>) -> Vec<Finding> {
    let cluster = cx.cluster;
    let needs = cx.needs();
    let promoted: Vec<_> = needs
        .iter()
        .filter(|need| need.is_promoted && matches!(need.place, NeedPlace::Ensured))
        .collect();
    if promoted.is_empty() {
        return Vec::new();
    }

    let mut preferred = HashSet::default();
    let mut tied = HashSet::default();
    for pair in cluster.colocated_pairs() {
        let ends = [pair.dependent.resource, pair.primary.resource]
            .map(|end| cluster.outermost(end).number());
        match pair.score {
            Some(Score::INFINITY) | None => tied.extend(ends),
            Some(_) => preferred.extend([ends]),
        }
    }

    let mut findings = Vec::new();
    for need in promoted {
        let ends = dependencies::constraint_ends(cluster, need);
        if !tied.contains(&ends[1].number()) && preferred.remove(&ends.map(ClusterResource::number))
        {
            let [dependent, provider] = ends.map(|end| quote_value(end.id()));
            let finding = dependencies::finding(
                need,
                "can run on a different node: the colocation is only a preference",
            )
            .help(format!(
                "raise the score to `INFINITY` in the colocation of {dependent} with {provider}"
            ));
            findings.push(dependencies::lower_for_copies(cluster, need, finding));
        }
    }
    findings
}

/// Returns which resource follows the other. If they are ordered, that is the one that starts later.
fn direction<'c>(cx: &Context<'c>, apart: &Uncolocated<'c, 'c>) -> Dependency<'c, 'c> {
    let cluster = cx.cluster;
    let mut dependent = apart.partners.dependent;
    let mut provider = apart.partners.provider;
    if let ApartReason::Ordered(span) = apart.reason
        && let Some(steps) = order_at(cx, span).and_then(|order| cluster.orderings_of(order))
        && steps.iter().any(|step| {
            let has = |side: &[OrderedAction<'_, '_>], resource| {
                let outermost = cluster.outermost(resource);
                side.iter().any(|it| cluster.outermost(it.resource).is(&outermost))
            };
            !step.is_inverse && has(&step.first, dependent) && has(&step.then, provider)
        })
        // The instances of a clone cannot follow a single resource.
        && !cluster.outermost(provider).is_clone()
    {
        (dependent, provider) = (provider, dependent);
    }
    Dependency {
        cluster,
        dependent,
        provider,
        is_promoted: false,
    }
}

fn finding_by_kind<'c>(
    cluster: &Cluster<'c>,
    apart: &Uncolocated<'_, 'c>,
    dependency: Dependency<'_, 'c>,
) -> Finding {
    let ends = [apart.partners.dependent, apart.partners.provider];
    let [dependent, provider] = ends.map(|it| quote_value(it.id()));
    let [one, other] = [dependency.dependent, dependency.provider]
        .map(|it| dependencies::top_level_id(cluster, it));
    let mut help = format!("colocate {one} with {other} (score `INFINITY`)");
    let mut span = ends[0].span();
    let message = match apart.reason {
        ApartReason::Helper { is_certain: true } => {
            format!(
                "{dependent} and its IP address {provider} can run on different nodes: clients would reach the wrong node"
            )
        }
        ApartReason::Helper { is_certain: false } => {
            help = format!("group or colocate {dependent} with its IP address");
            format!(
                "{dependent} is not colocated with an IP address such as {provider}: clients can reach the wrong node"
            )
        }
        ApartReason::Ordered(order) => {
            span = order;
            format!(
                "{dependent} and {provider} can run on different nodes: an order constraint alone does not keep them together"
            )
        }
        _ => format!(
            "{dependent} and {provider} can run on different nodes: the IP address is not tied to any service, and {provider} is not tied to any address"
        ),
    };
    Finding::for_resource(ends[0], span, message)
        .related(ends[1].span(), "can run on a different node")
        .severity(dependencies::severity_by_kind(apart.is_likely))
        .help(help)
}

fn finding<'v, 'c>(cluster: &'v Cluster<'c>, need: &Need<'v, 'c>) -> Finding {
    if let Some(finding) = dependencies::never_promoted_finding(cluster, need) {
        return finding;
    }

    let ends = dependencies::constraint_ends(cluster, need);
    let [dependent, provider] = ends.map(|it| quote_value(it.id()));
    let promoted = if need.is_promoted {
        "the promoted instance of "
    } else {
        ""
    };
    if let NeedPlace::AnyRole(colocation) = need.place {
        let id = quote_value(colocation.id());
        let but = format!("can run on a node where {provider} is not promoted");
        let help = format!("change colocation {id} to require the promoted instance of {provider}");
        let label = "does not require the promoted instance";
        return dependencies::finding(need, &but)
            .related(colocation.place.tag, label)
            .help(help)
            .fix_by_all(require_promoted(cluster, colocation, ends[1].id()));
    }

    let colocate = format!("colocate {dependent} with {promoted}{provider} (score `INFINITY`)");
    let dependency = dependencies::dependency(cluster, need);
    let colocation = dependency.map(Dependency::colocation);
    if !matches!(need.order, NeedOrder::Missing) {
        let but = if need.is_promoted {
            format!("can run on a node where {provider} is not promoted")
        } else {
            "can run on a different node".to_owned()
        };
        return dependencies::finding(need, &but)
            .help(colocate)
            .fix_by_all(colocation);
    }

    let action = if need.is_promoted { "promote" } else { "start" };
    let help = format!(
        "{colocate}, and add an order constraint to {action} {provider} before starting {dependent}"
    );
    dependencies::finding(need, "is not colocated with it or ordered after it")
        .involves(["no order"])
        .help(help)
        .fix_by_all(colocation)
        .fix_by_all(dependency.into_iter().flat_map(Dependency::order))
}
