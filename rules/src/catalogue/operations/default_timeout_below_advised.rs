//! `default-timeout-below-advised`: a default timeout that is shorter than the agent recommends

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::{ClusterResource, ResolvedPrimitive, ResourceElement};
use cib_model::facts::{self, Agent};
use cib_model::text::prose_list;
use cib_model::value::Duration;
use foldhash::{HashSet, HashSetExt as _};

use crate::finding::Affected;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "default-timeout-below-advised",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An action has the default timeout, but its agent recommends more",
    why: "Pacemaker does not use the timeouts that the metadata of an agent recommends. An action without a \
          timeout uses the timeout from `op_defaults`, or else 20 seconds, and fails if it takes longer. After \
          a failed stop, the node is fenced. pcs adds the recommended timeouts when it creates a resource; \
          other tools often do not. The containers of a bundle always use the default. Vendor guides often \
          use half of the recommendation, so cib-lint accepts that for all actions except `stop`.",
    remedy: "Add operations with the recommended timeouts, or raise `timeout` in `op_defaults`.",
    references: &[references::OPERATIONS, references::AGENT_API],
    bad: &[Example::new(
        "No timeouts for start and stop",
        r#"<resources>
  <primitive id="«db»" class="ocf" provider="heartbeat" type="pgsql">
    <operations>
      <op id="db-monitor" name="monitor" interval="30s" timeout="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A sufficient default",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
      <operations>
        <op id="db-monitor" name="monitor" interval="30s"/>
      </operations>
    </primitive>
  </resources>
  <op_defaults>
    <meta_attributes id="op-defaults">
      <nvpair id="op-timeout" name="timeout" value="600s"/>
    </meta_attributes>
  </op_defaults>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    is_about_timeout: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((default, setting)) = cluster.default_timeout() else {
        return;
    };

    let mut templates = HashSet::new();
    let mut findings = Vec::new();
    let mut longest = default;
    for resource in cluster.resources() {
        let primitive = cluster.resolved(resource);
        let container = container_agent(resource);
        let Some(agent) = primitive.map_or(container.as_ref(), ResolvedPrimitive::known_agent)
        else {
            continue;
        };

        let short = actions_needing_more_time(cluster, resource, agent, default);
        // Report a mistake in a template only once.
        let template = primitive
            .filter(|it| it.primitive.operations.is_empty())
            .and_then(|it| it.template);
        let matters = |(action, advised): &(&str, Duration)| {
            *action == "stop" || *advised > default.plus(default)
        };
        if !short.iter().any(matters)
            || template.is_some_and(|it| !templates.insert(std::ptr::from_ref(it)))
        {
            continue;
        }

        let asked: Vec<_> = short
            .iter()
            .map(|(action, advised)| format!("{advised} for {action}"))
            .collect();
        let asked = prose_list(asked, "and");
        let id = quote_value(resource.id());
        let (message, help) = if primitive.is_some() {
            (
                format!(
                    "{id} uses the default {default} timeout, but its agent recommends {asked}"
                ),
                format!(
                    "give {id} operations with the recommended timeouts, or raise the default timeout"
                ),
            )
        } else {
            let agent = quote_value(&agent.name);
            (
                format!(
                    "the {id} container uses the default {default} timeout, but its agent {agent} recommends {asked}"
                ),
                "raise `timeout` in `op_defaults`".to_owned(),
            )
        };
        let mut finding = Finding::for_resource(resource, resource.span(), message)
            .affects(short.iter().map(|(action, advised)| {
                Affected::short_timeout(Subject::new("action", *action), default, *advised)
            }))
            .label(format!("the agent recommends {asked}"))
            .help(help);
        longest = short
            .iter()
            .fold(longest, |longest, (_, advised)| longest.max(*advised));
        if let Some(setting) = setting {
            finding = finding.related(setting.value.span(), "the default timeout");
        }
        findings.push(finding);
    }

    // Suggest the same default in all findings, long enough for every resource.
    for finding in findings {
        let timeout = longest.to_string();
        cx.report(finding.change(Change::set(
            ChangeTarget::OperationDefaults,
            "timeout",
            timeout,
        )));
    }
}

/// Returns the agent of the containers that Pacemaker creates for a bundle. They have no timeouts of their own.
fn container_agent(resource: &ClusterResource<'_>) -> Option<Agent> {
    match resource.element {
        ResourceElement::Bundle(it) if it.docker.is_some() => facts::agent("ocf:heartbeat:docker"),
        ResourceElement::Bundle(it) if it.podman.is_some() => facts::agent("ocf:heartbeat:podman"),
        _ => None,
    }
}

/// Returns the actions that use the default timeout although the agent recommends more, each with that recommendation.
fn actions_needing_more_time(
    cluster: &Cluster<'_>,
    resource: &ClusterResource<'_>,
    agent: &Agent,
    default: Duration,
) -> Vec<(&'static str, Duration)> {
    let primitive = cluster.resolved(resource);
    // Pacemaker generates most of the metadata of fence devices, and the fencer has its own timeouts.
    if primitive.is_some_and(|it| it.class() == "stonith") {
        return Vec::new();
    }

    let operations = primitive.map_or_default(|it| cluster.operations(it));
    let promotes = cluster.is_promotable(resource) == Some(true);
    let migrates = cluster.meta_flag(resource, "allow-migrate");
    let migrates = migrates.is_some_and(|(is_on, _)| is_on);
    let actions = [
        ("start", true),
        ("stop", true),
        (
            "monitor",
            operations.iter().any(|it| it.action() == "monitor"),
        ),
        ("promote", promotes),
        ("demote", promotes),
        ("migrate_to", migrates),
        ("migrate_from", migrates),
    ];

    let mut short = Vec::new();
    for (action, happens) in actions {
        let mut written = operations.iter().filter(|it| it.action() == action);
        let says = |operation| cluster.operation_value(operation, "timeout").is_some();
        if !happens || (written.clone().next().is_some() && written.all(|it| says(it))) {
            continue;
        }

        let advised = agent.advised_timeout(action, None, None);
        short.extend(
            advised
                .filter(|advised| *advised > default)
                .map(|it| (action, it)),
        );
    }
    short
}
