//! `operation-timeout-below-advised`: a timeout that is shorter than the agent recommends

use std::collections::BTreeSet;

use cib_model::change::Change;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::text::{prose_list, quote_value};
use cib_model::value::{Duration, Scalar as _, Timeout};
use cib_model::{Cluster, Span};

use crate::finding::Affected;
use crate::prelude::*;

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
          an empty disk and an idle machine. Vendor guides also use shorter timeouts on purpose, so \
          each resource gets one info. A timeout below a tenth of the recommendation is a warning.",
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    uses_agent_metadata: true,
    is_about_timeout: true,
    ..Traits::NOT_CORE
};

/// A timeout is a warning if the agent recommends more than this many times as much. Vendor guides go down to a sixth:
/// 600s for the stop of `SAPHana`, and 300s for that of `SAPDatabase`.
const WARNING_FACTOR: u64 = 10;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let short: Vec<_> = cluster
        .operations_where(&|of, operation| ShortTimeout::new(cluster, of, operation).is_some())
        .into_iter()
        .filter_map(|(primitive, operation)| ShortTimeout::new(cluster, primitive, operation))
        .collect();
    for short in short.chunk_by(|one, other| std::ptr::eq(one.primitive, other.primitive)) {
        cx.report_if(finding(short));
    }
}

/// An operation with a shorter timeout than its agent recommends.
struct ShortTimeout<'v, 'c> {
    primitive: &'v ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
    span: Span,
    given: Duration,
    advised: Duration,
}

impl<'v, 'c> ShortTimeout<'v, 'c> {
    fn new(
        cluster: &Cluster<'c>,
        primitive: &'v ResolvedPrimitive<'c>,
        operation: &'c Operation<'c>,
    ) -> Option<Self> {
        let action = operation.action();
        // Pacemaker generates this part of the metadata of fence devices.
        let is_own = primitive.class() == "stonith" && matches!(action, "start" | "stop");
        let agent = primitive.known_agent();
        let agent = agent.filter(|_| !is_own && !operation.is_off())?;
        let written = cluster.operation_value(operation, "timeout");
        let written = written.filter(|written| !written.conditional)?;
        let depth = cluster.monitor_depth(operation);
        let advised = agent.advised_timeout(action, operation.for_role(), depth)?;
        let given = Timeout::read(written.text).ok()?;
        (given < advised).then_some(Self {
            primitive,
            operation,
            span: written.span,
            given,
            advised,
        })
    }

    fn is_far_below(&self) -> bool {
        self.given.milliseconds().saturating_mul(WARNING_FACTOR) < self.advised.milliseconds()
    }

    fn advice(&self) -> String {
        let action = quote_value(self.operation.action());
        format!("{} for {action}", self.advised)
    }
}

/// Creates one finding for all short timeouts of a resource, at the first of the most severe.
fn finding(all: &[ShortTimeout<'_, '_>]) -> Option<Finding> {
    let first = all.iter().find(|it| it.is_far_below()).or(all.first())?;
    let others = || all.iter().filter(|it| !std::ptr::eq(*it, first));
    let actions: BTreeSet<_> = others().map(|it| it.operation.action()).collect();
    let actions = actions.into_iter().map(|action| {
        let is_same = action == first.operation.action();
        let second = if is_same { "a second " } else { "" };
        format!("{second}{}", quote_value(action))
    });
    let more = match all {
        [_] => String::new(),
        _ => format!(" (and more time for {})", prose_list(actions, "and")),
    };
    let mut advised: Vec<_> = all.iter().map(ShortTimeout::advice).collect();
    advised.dedup();
    let message = format!(
        "{} has a {} timeout of {}, but its agent {} recommends at least {}{more}",
        quote_value(first.primitive.id()),
        quote_value(first.operation.action()),
        first.given,
        quote_value(&first.primitive.known_agent()?.name),
        first.advised,
    );
    let mut finding = Finding::for_operation(first.operation, first.span, message)
        .label(format!("use at least {}", first.advice()))
        .help(format!(
            "raise the timeout to at least {}",
            prose_list(advised, "and")
        ));
    if !first.is_far_below() {
        finding = finding.severity(Severity::Info);
    }

    // A timeout that alone would give only an info is no part of the warning.
    let alike = all
        .iter()
        .filter(|short| short.is_far_below() == first.is_far_below());
    finding = finding
        .consists_of(alike.clone().map(|short| short.operation.action()))
        .falls_short(first.given, first.advised);
    finding = finding.affects(alike.map(|short| {
        Affected::short_timeout(
            Subject::new("op", short.operation.id()),
            short.given,
            short.advised,
        )
    }));
    for other in others() {
        finding = finding.related(other.span, format!("use at least {}", other.advice()));
    }

    for short in all {
        let advised = short.advised.to_string();
        finding = finding.fix_by(Change::operation(short.operation, "timeout", advised));
    }
    Some(finding)
}
