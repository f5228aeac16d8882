//! `operation-cannot-recur`: an interval for an operation that cannot recur

use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::value::Duration;
use cib_model::{Cluster, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-cannot-recur",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An operation that cannot recur has an interval",
    why: "Pacemaker runs `start`, `stop`, `promote`, `demote`, `migrate_to`, `migrate_from` and \
          `reload-agent` when they are needed, and never at an interval. If such an operation has \
          an interval other than 0, Pacemaker ignores it with its timeout and all other settings: \
          the action uses the defaults.",
    remedy: "Write `interval=\"0\"`. `cib-lint --fix --unsafe-fixes` does that.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A start every minute",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-start" name="start" interval="«60s»" timeout="300s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "No interval",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-start" name="start" interval="0" timeout="300s"/>
      <op id="db-stop" name="stop" interval="0s" timeout="300s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    cx.report_operations(finding);
}

fn finding<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
) -> Option<Finding> {
    let action = facts::action(operation.action());
    let interval = operation.interval.as_ref()?;
    if operation.period() == Duration::ZERO || action.is_none_or(|action| action.recurs) {
        return None;
    }

    let message = format!(
        "the operation {} of {} cannot recur: Pacemaker ignores it and its timeout",
        quote_value(operation.action()),
        quote_value(primitive.id())
    );
    let mut edits = cluster.edits();
    edits.set(interval, "0");
    Some(
        Finding::for_operation(operation, interval.span(), message)
            .help("write `interval=0`")
            .fix(Fix::new(Safety::Unsafe, "set `interval` to `0`", edits)),
    )
}
