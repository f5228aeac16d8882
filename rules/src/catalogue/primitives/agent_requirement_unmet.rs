//! `agent-requirement-unmet`: a resource is not configured as its agent requires

use cib_model::Cluster;
use cib_model::cluster::UnmetRequirement;
use cib_model::facts::Demand;

use crate::assumptions::lower_for_copy;
use crate::finding::{Finding, quote_masked};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "agent-requirement-unmet",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource is not configured as its agent requires",
    why: "Many agents check more than their metadata shows: `galera` runs only in a promotable clone, `sfex` \
          never in a clone, and `pgsql` needs `master_ip` to replicate. Pacemaker accepts the configuration, and \
          the resource fails when it starts or fails over. The finding is an error if the agent refuses to \
          start.",
    remedy: "Change the clone or the parameter that the finding names.",
    references: &[references::RESOURCE_AGENTS, references::CLONES],
    bad: &[Example::new(
        "Galera as a plain resource",
        r#"<resources>
  <primitive id="«db»" class="ocf" provider="heartbeat" type="galera">
    <instance_attributes id="db-parameters">
      <nvpair id="db-nodes" name="wsrep_cluster_address" value="gcomm://node1,node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Galera in a promotable clone",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="heartbeat" type="galera">
      <instance_attributes id="db-parameters">
        <nvpair id="db-nodes" name="wsrep_cluster_address" value="gcomm://node1,node2"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Error],
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for unmet in cx.unmet_requirements() {
        cx.report_if(finding(cx.cluster, &unmet));
    }
}

fn finding<'c>(cluster: &Cluster<'c>, unmet: &UnmetRequirement<'_, 'c>) -> Option<Finding> {
    let resource = unmet.resource;
    let requirement = unmet.requirement;
    let (problem, help) = describe(unmet)?;
    let cause = unmet.cause.map(|setting| {
        format!(
            "with {}, ",
            match setting.value.as_str() {
                value if value.contains('/') || cib_model::facts::is_secret(setting.name) =>
                    quote_value(setting.name),
                value => quote_value(&format!("{}={value}", setting.name)),
            }
        )
    });
    let message = format!(
        "{}{} {problem}: {}",
        cause.unwrap_or_default(),
        quote_value(resource.id()),
        requirement
            .otherwise
            .unwrap_or("its agent will refuse to start it")
    );
    let severity = match (requirement.demand, requirement.otherwise) {
        // The check may exist only to show the state of the network.
        (Demand::LocationRule, _) => Severity::Info,
        (_, Some(_)) => Severity::Warning,
        (_, None) => Severity::Error,
    };
    let span = unmet.setting.map_or(resource.span(), |it| it.value.span());
    let finding = Finding::for_resource(resource, span, message)
        .involves([name_of(requirement.demand)])
        .severity(severity)
        .help(help);
    Some(lower_for_copy(
        finding,
        cluster.resolved(resource)?,
        severity,
    ))
}

/// Returns the problem, as a phrase to follow the resource's id, and the help. `None` if another rule reports it.
fn describe(unmet: &UnmetRequirement<'_, '_>) -> Option<(String, String)> {
    let id = quote_value(unmet.resource.id());
    let has = || {
        let setting = unmet.setting?;
        Some(format!(
            "has {} set to {}",
            quote_value(setting.name),
            quote_masked(setting.name, setting.value.as_str())
        ))
    };
    Some(match unmet.requirement.demand {
        Demand::Promotable => (
            "is not in a promotable clone".to_owned(),
            format!("put {id} in a clone with `promotable=true`"),
        ),
        Demand::NotPromotable => (
            "must not be promotable".to_owned(),
            "remove `promotable`, or correct the parameter".to_owned(),
        ),
        Demand::Clone => ("is not cloned".to_owned(), format!("clone {id}")),
        Demand::NoClone => (
            "must not be cloned".to_owned(),
            format!("take {id} out of the clone"),
        ),
        Demand::Anonymous => (
            "must not be globally unique".to_owned(),
            "set `globally-unique=false` on the clone".to_owned(),
        ),
        Demand::GloballyUnique => (
            "is not in a globally unique clone".to_owned(),
            format!("put {id} in a clone with `globally-unique=true`"),
        ),
        Demand::LocationRule => (
            "sets a node attribute that no rule uses".to_owned(),
            format!("add a location rule that uses the node attribute set by {id}"),
        ),
        Demand::AtMost(name, limit) => (
            format!(
                "{}, above the limit of {limit}",
                has().unwrap_or_else(|| "defaults to one instance per node".to_owned())
            ),
            format!("set `{name}` to {limit}"),
        ),
        Demand::Parameter(name) => (
            format!("is missing `{name}`"),
            format!("set the `{name}` parameter on {id}"),
        ),
        Demand::Without(name) => (
            format!("must not have `{name}` set"),
            format!("remove `{name}` from {id}"),
        ),
        Demand::Format(name, _, expected) => (
            format!("{}, but needs {expected}", has()?),
            format!("set `{name}` to {expected}"),
        ),
        Demand::Type(name, kind) => (
            format!("{}, but needs {}", has()?, kind.description()),
            format!("set `{name}` to {}", kind.description()),
        ),
        Demand::Label(prefix, name, limit) => (
            format!(
                "{}, which exceeds {limit} characters once `{prefix}` and a colon are added",
                has()?
            ),
            format!("shorten `{name}` on {id}"),
        ),
        Demand::BelowTimeout(name, action) => (
            format!(
                "{}, which is at least as long as its {action} timeout",
                has()?
            ),
            format!("lower `{name}` (in seconds), or raise the {action} timeout"),
        ),
        Demand::TimeForRetries(count, interval) => (
            "has a monitor timeout that is too short for its retries".to_owned(),
            format!("raise the monitor timeout above `{count}` times `{interval}`"),
        ),
        _ => return None,
    })
}

/// Returns the setting or property that a demand is about.
fn name_of(demand: Demand) -> &'static str {
    match demand {
        Demand::AtMost(name, _) | Demand::Parameter(name) | Demand::TimeForRetries(name, _) => name,
        Demand::Promotable => "promotable",
        Demand::Clone => "clone",
        Demand::GloballyUnique => "globally-unique",
        Demand::Notify => "notify",
        // The others point at their wrong value.
        _ => "",
    }
}
