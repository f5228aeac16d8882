//! `resource-agent-for-testing`: a production cluster has a resource with a test agent, such as `Dummy`

use cib_model::cib::Attr;
use cib_model::cluster::{ColocatedPair, ResolvedPrimitive};
use cib_model::value::Role;
use cib_model::{Cluster, Span};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "resource-agent-for-testing",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource uses an agent that only pretends to run a service",
    why: "These agents are made for tests. Their start only writes a state file, and their monitor only checks \
          that this file exists. The cluster shows the resource as running, but no service is started, \
          monitored or recovered. A cluster with more such resources than services is a test as a whole.",
    remedy: "Use the agent of the service that should run. If the resource remains from a test, remove it.",
    references: &[references::DUMMY_AGENT, references::PACEMAKER_DUMMY_AGENT],
    bad: &[Example::new(
        "A test agent beside a database",
        r#"<resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
  <primitive id="web" class="ocf" provider="heartbeat" type="«Dummy»"/>
</resources>
"#,
    )],
    good: &[Example::new(
        "A cluster that is a test as a whole",
        r#"<resources>
  <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
  <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_no_cause: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let primitives = cx.cluster.primitives();
    let real = primitives.iter().filter(|it| runs_real_service(it)).count();
    // OpenStack uses a dummy resource only to trigger unfencing.
    let unfences = |primitive: &ResolvedPrimitive<'_>| {
        let requires = cx.cluster.meta(primitive, "requires");
        requires.is_some_and(|requires| requires.value.as_str() == "unfencing")
    };
    let pretending: Vec<_> = primitives
        .iter()
        .filter(|it| has_test_agent(it))
        .filter(|it| !unfences(it))
        .collect();
    let Some((first, others)) = pretending.split_first() else {
        return;
    };
    if pretending.len() > real || (others.is_empty() && is_used_for_election(cx.cluster, first)) {
        return;
    }

    let id = quote_value(first.id());
    let describe = |primitive: &ResolvedPrimitive<'_>| {
        let id = quote_value(primitive.id());
        let agent = quote_value(&primitive.agent_name());
        format!("{id} uses the test agent {agent}, which does not run a real service")
    };
    let message = match others.len() {
        0 => describe(first),
        1 => format!("{id} and one other resource use test agents, which do not run real services"),
        more => {
            format!(
                "{id} and {more} other resources use test agents, which do not run real services"
            )
        }
    };
    let mut finding = Finding::new(
        Subject::new("primitive", first.id()),
        agent_span(first),
        message,
    )
    .affects(pretending.iter().map(|primitive| {
        Affected::from(Subject::new("primitive", primitive.id()))
            .alone_at(agent_span(primitive), describe(primitive))
    }))
    .help("replace each test agent with a real one, or remove the resource");

    for other in others {
        finding = finding.related(agent_span(other), "also a test agent");
    }
    cx.report(finding);
}

fn agent_span(primitive: &ResolvedPrimitive<'_>) -> Span {
    let agent = primitive.agent();
    agent.map_or(primitive.primitive.place.tag, Attr::span)
}

/// Returns whether the resource exists to elect a node by promotion, which other resources or scripts then follow.
fn is_used_for_election(cluster: &Cluster<'_>, primitive: &ResolvedPrimitive<'_>) -> bool {
    let Some(resource) = cluster.resource(primitive.id()) else {
        return false;
    };
    let outermost = cluster.outermost(resource);
    let leads = |pair: &ColocatedPair<'_, '_>| {
        pair.primary.role == Some(Role::Promoted)
            && cluster.outermost(pair.primary.resource).is(&outermost)
    };
    cluster.is_promotable(resource) == Some(true)
        && (!cluster.knows_constraints() || cluster.colocated_pairs().iter().any(leads))
}

/// Returns whether the resource runs a real service. Fence devices do not count, as test clusters have them too.
fn runs_real_service(primitive: &ResolvedPrimitive<'_>) -> bool {
    primitive.agent().is_some() && primitive.class() != "stonith" && !has_test_agent(primitive)
}

fn has_test_agent(primitive: &ResolvedPrimitive<'_>) -> bool {
    let is = |provider, name| primitive.is_agent("ocf", Some(provider), name);
    is("heartbeat", "Dummy") || is("pacemaker", "Dummy") || is("pacemaker", "Stateful")
}
