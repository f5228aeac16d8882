//! `operation-interval-below-advised`: a monitor that runs much more often than its agent recommends

use cib_model::change::Change;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::internal::tolerates_frequent_monitors;
use cib_model::value::Duration;
use cib_model::{Cluster, Span};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-interval-below-advised",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A monitor runs more than twice as often as its agent recommends",
    why: "Every monitor has a cost: a query, a login to a BMC, or a call to an \
          interface with a rate limit. The metadata of the agent contains the interval that its \
          authors recommend. If the interval is much shorter, the monitor itself can slow down a \
          busy node, or a BMC may refuse to answer.",
    remedy: "Write the recommended interval, or one that is not much shorter, unless you have \
             tested it under load.",
    references: &[references::OPERATIONS, references::AGENT_API],
    bad: &[Example::new(
        "A monitor every 2 seconds",
        r#"<resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="mariadb">
    <operations>
      <op id="db-start" name="start" interval="0" timeout="120s"/>
      <op id="db-stop" name="stop" interval="0" timeout="120s"/>
      <op id="db-monitor" name="monitor" interval="«2s»" timeout="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The recommended interval",
        r#"<resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="mariadb">
    <operations>
      <op id="db-start" name="start" interval="0" timeout="120s"/>
      <op id="db-stop" name="stop" interval="0" timeout="120s"/>
      <op id="db-monitor" name="monitor" interval="20s" timeout="30s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let fast: Vec<_> = cluster
        .operations_where(&|of, operation| FrequentMonitor::new(cluster, of, operation).is_some())
        .into_iter()
        .filter_map(|(primitive, operation)| FrequentMonitor::new(cluster, primitive, operation))
        .collect();
    // Several monitors of one resource are reported once.
    for fast in fast.chunk_by(|one, other| std::ptr::eq(one.primitive, other.primitive)) {
        if let [first, others @ ..] = fast {
            cx.report(finding(first, others));
        }
    }
}

/// A monitor that runs more than twice as often as its agent recommends.
struct FrequentMonitor<'v, 'c> {
    primitive: &'v ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
    place: Span,
    advised: Duration,
}

impl<'v, 'c> FrequentMonitor<'v, 'c> {
    fn new(
        cluster: &Cluster<'c>,
        primitive: &'v ResolvedPrimitive<'c>,
        operation: &'c Operation<'c>,
    ) -> Option<Self> {
        // Pacemaker generates the same metadata for all fence devices of cluster-glue.
        let agent = primitive.known_agent()?;
        let place = operation.interval.as_ref()?.span();
        let given = operation.period();
        let repeats = operation.action() == "monitor" && given > Duration::ZERO;
        if agent.class() == "stonith" || !repeats || operation.is_off() {
            return None;
        }

        let depth = cluster.monitor_depth(operation);
        let advised = agent.advised_interval(operation.for_role(), depth);
        // Guides often use a slightly shorter interval, which is not known to cause problems.
        let advised = advised.filter(|advised| given.plus(given) < *advised)?;
        if tolerates_frequent_monitors(agent) {
            return None;
        }

        Some(Self {
            primitive,
            operation,
            place,
            advised,
        })
    }
}

/// Creates one finding for all too frequent monitors of a resource, located at the first.
fn finding(first: &FrequentMonitor<'_, '_>, others: &[FrequentMonitor<'_, '_>]) -> Finding {
    let message = format!(
        "{} is monitored every {}, but its agent {} recommends every {}",
        quote_value(first.primitive.id()),
        first.operation.period(),
        quote_value(&first.primitive.agent_name()),
        first.advised,
    );
    let help = format!(
        "raise the monitor interval to {} unless you have tested a shorter one under load",
        first.advised
    );
    let longer = |fast: &FrequentMonitor<'_, '_>| {
        Change::operation(fast.operation, "interval", fast.advised.to_string())
    };
    let finding = Finding::for_operation(first.operation, first.place, message)
        .affects_all(
            "op",
            std::iter::once(first)
                .chain(others)
                .map(|fast| fast.operation.id()),
        )
        .help(help)
        .change(longer(first));
    others.iter().fold(finding, |finding, other| {
        let label = format!("the agent recommends {}", other.advised);
        finding.related(other.place, label).change(longer(other))
    })
}
