//! `stop-timeout-long`: a stop can block the cluster for hours

use cib_model::value::{Duration, Scalar as _, Timeout};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "stop-timeout-long",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A stop may take more than four hours",
    why: "Pacemaker does not compute a new transition while an action is running. Until a stop that hangs times out, \
          the cluster recovers no other resource and fences no failed node.",
    remedy: "Set the timeout to the longest time that a clean stop needs. For maintenance that takes longer, unmanage the resource.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A stop may take a day",
        r#"<resources>
  <primitive id="guest" class="ocf" provider="example" type="guest">
    <operations>
      <op id="guest-stop" name="stop" interval="0s" timeout="«24h»"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A stop may take an hour",
        r#"<resources>
  <primitive id="guest" class="ocf" provider="example" type="guest">
    <operations>
      <op id="guest-stop" name="stop" interval="0s" timeout="1h"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

/// Well above the hour or two that the guides for large databases use.
const LIMIT: Duration = Duration::from_seconds(4 * 3600);

fn check(cx: &mut Context<'_>) {
    for (primitive, operation, timeout) in cx.cluster.operations_with("timeout") {
        if operation.action() == "stop" && Timeout::read(timeout.text).is_ok_and(|it| it > LIMIT) {
            let message = format!(
                "the stop timeout of {} is {}: a stop that hangs blocks all recovery for that long",
                quote_value(primitive.id()),
                quote_value(timeout.text)
            );
            let finding = Finding::for_operation(operation, timeout.span, message);
            cx.report(
                finding.help("lower the timeout to the longest time that a clean stop needs"),
            );
        }
    }
}
