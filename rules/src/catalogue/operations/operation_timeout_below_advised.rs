//! `operation-timeout-below-advised`: a timeout that is shorter than the agent recommends

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::text::quote_value;
use cib_model::value::{Scalar as _, Timeout};

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "operation-timeout-below-advised",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The timeout of an operation is shorter than its agent recommends",
    why: "An action that exceeds its timeout has failed, even if it was about to succeed. A start \
          that has to recover a database is interrupted and begins again on another node; after an \
          interrupted stop, the node is fenced. The metadata of the agent contains the minimum \
          that its authors recommend. A shorter timeout may have been sufficient in a test, with \
          an empty disk and an idle machine.",
    remedy: "Set at least the recommended timeout, and more if the resource has more to do than \
             usual. `crm_resource --show-metadata AGENT` shows the recommendation.",
    references: &[references::OPERATIONS, references::AGENT_API],
    bad: &[Example::new(
        "A short timeout for the start",
        r#"<resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
    <operations>
      <op id="db-start" name="start" interval="0" timeout="«30s»"/>
      <op id="db-stop" name="stop" interval="0" timeout="120s"/>
      <op id="db-monitor" name="monitor" interval="30s" timeout="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The recommended timeouts, or more",
        r#"<resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
    <operations>
      <op id="db-start" name="start" interval="0" timeout="2min"/>
      <op id="db-stop" name="stop" interval="0" timeout="300s"/>
      <op id="db-monitor" name="monitor" interval="30s" timeout="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    cx.report_operations(finding);
}

fn finding<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
) -> Option<Finding> {
    let action = operation.action();
    // Pacemaker generates this part of the metadata of fence devices.
    let is_own = primitive.class() == "stonith" && matches!(action, "start" | "stop");
    let agent = primitive.known_agent();
    let agent = agent.filter(|_| !is_own && !operation.is_off())?;
    let written = cluster.operation_value(operation, "timeout");
    let written = written.filter(|written| !written.conditional)?;
    let depth = cluster.monitor_depth(operation);
    let advised = agent.advised_timeout(action, operation.for_role(), depth);
    let (Ok(given), Some(advised)) = (Timeout::read(written.text), advised) else {
        return None;
    };
    if given >= advised {
        return None;
    }
    let message = format!(
        "the {} of {} has a timeout of {given}: its agent {} recommends at least {advised}",
        quote_value(action),
        quote_value(primitive.id()),
        quote_value(&agent.name),
    );
    let finding = Finding::for_operation(operation, written.span, message)
        .label(format!("at least {advised} for {}", quote_value(action)))
        .help(format!("write {advised} or more"))
        .change(Change::operation(operation, "timeout", advised.to_string()));
    Some(finding)
}
