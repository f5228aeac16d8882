//! `operation-not-supported`: an operation that the agent does not support

use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::text::{quote_value, suggest};
use cib_model::value::Duration;
use cib_model::{Cluster, Version, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-not-supported",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The agent of a resource does not support one of its operations",
    why: "Pacemaker passes any action to the agent, which reports that it does not support it. \
          Before Pacemaker 3.0, such a failure of a recurring operation restarts the resource \
          several times a second, until `migration-threshold` is reached. If the name has an \
          underscore, the failures are counted for a resource that does not exist, and the \
          restarts never end. Pacemaker 3.0 and later ignore the failures, but nothing is checked. \
          Without an interval, the operation only sets a timeout for an action that never runs.",
    remedy: "Remove the operation, or use an agent that supports it.",
    references: &[references::OPERATIONS, references::AGENT_API],
    bad: &[Example::new(
        "An unsupported check",
        r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="ip" value="192.0.2.1"/>
    </instance_attributes>
    <operations>
      <op id="vip-monitor" name="monitor" interval="10s"/>
      <op id="vip-check" name="«check_route»" interval="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Supported operations",
        r#"<resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="mysql">
    <operations>
      <op id="db-start" name="start" interval="0" timeout="120s"/>
      <op id="db-stop" name="stop" interval="0" timeout="120s"/>
      <op id="db-promote" name="promote" interval="0" timeout="120s"/>
      <op id="db-monitor" name="monitor" interval="20s" timeout="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

/// The actions that Pacemaker supports for every agent.
const UNIVERSAL_ACTIONS: [&str; 5] = ["start", "stop", "monitor", "meta-data", "validate-all"];

fn check(cx: &mut Context<'_>) {
    cx.report_operations(finding);
}

fn finding<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
) -> Option<Finding> {
    let (Some(agent), Some(name)) = (primitive.known_agent(), &operation.name) else {
        return None;
    };

    let action = name.as_str();
    let repeats = operation.period() > Duration::ZERO;
    // Tools copy operations from the metadata, and those without an interval are harmless.
    let is_idle = || !repeats && agent.advertises(action);
    if UNIVERSAL_ACTIONS.contains(&action) || agent.can(action) || operation.is_off() || is_idle() {
        return None;
    }

    // Another rule reports misspelt names.
    let known = facts::actions().iter().map(|known| known.name);
    if facts::action(action).is_none() && suggest(action, known).is_some() {
        return None;
    }

    let counts = cluster.version < Version::new(3, 0, 0);
    let (severity, consequence) = match (repeats, counts) {
        (true, true) => (Severity::Warning, "the resource restarts again and again"),
        (true, false) => (Severity::Warning, "nothing is checked"),
        (false, _) => (Severity::Info, "it never runs"),
    };
    let message = format!(
        "the agent {} of {} does not support the action {}: {consequence}",
        quote_value(&agent.name),
        quote_value(primitive.id()),
        quote_value(action),
    );
    Some(
        Finding::for_operation(operation, name.span(), message)
            .severity(severity)
            .help(format!(
                "remove the {} operation, or use an agent that supports it",
                quote_value(action)
            )),
    )
}
