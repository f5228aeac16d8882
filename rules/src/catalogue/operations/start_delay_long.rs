//! `start-delay-long`: an operation with a long delay

use cib_model::value::{Duration, Scalar as _, Timeout};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "start-delay-long",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An operation is delayed by more than five minutes",
    why: "If `start-delay` exceeds five minutes, Pacemaker treats a recurring operation as successful at \
          once and does not wait for it. A resource that fails in the meantime counts as running. \
          Pacemaker does wait for a delayed start or stop, so recovery is late. \
          Usually the delay should give a slow service more time. This is the task of the agent: a \
          start is complete when the service works.",
    remedy: "Remove `start-delay`. Let the agent wait for the service, with a sufficient timeout.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A delay of ten minutes",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" start-delay="«10min»"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A delay of five minutes",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" start-delay="300"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

/// The longest delay for which Pacemaker waits (`lib/pacemaker/pcmk_sched_recurring.c`).
const MAX_START_DELAY: Duration = Duration::from_seconds(5 * 60);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (primitive, operation, delay) in cluster.operations_with("start-delay") {
        if Timeout::read(delay.text).is_ok_and(|delay| delay > MAX_START_DELAY) {
            // The controller confirms only recurring operations early (`do_lrm_rsc_op` in `controld_execd.c`).
            let consequence = if operation.period() > Duration::ZERO {
                "until then Pacemaker treats it as successful"
            } else {
                "every recovery that needs it waits that long"
            };
            let message = format!(
                "the operation {} of {} is delayed by {}: {consequence}",
                quote_value(operation.action()),
                quote_value(primitive.id()),
                quote_value(delay.text)
            );
            cx.report(
                Finding::for_operation(operation, delay.span, message)
                    .help("remove `start-delay`, and let the agent wait until the service works"),
            );
        }
    }
}
