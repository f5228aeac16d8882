//! `monitor-off`: a disabled monitor

use cib_model::value::Duration;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "monitor-off",
    area: Area::Operations,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A monitor is disabled",
    why: "Pacemaker does not run an operation with `enabled=false`. Usually the administrator \
          disabled the monitor only for a repair. Until it is enabled again, Pacemaker notices \
          failures late or not at all.",
    remedy: "Remove `enabled`, or the operation if it is not needed.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A disabled monitor",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s"/>
      <op id="db-deep" name="monitor" interval="60s" enabled="«false»"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "An enabled monitor",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" enabled="true"/>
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
    let cluster = cx.cluster;
    for (primitive, operation) in cluster.operations_where(&|_, it| it.is_off()) {
        let Some(enabled) = &operation.enabled else {
            continue;
        };
        // Another rule reports a resource without any monitor.
        if operation.action() != "monitor"
            || operation.period() == Duration::ZERO
            || cluster.recurring_monitor(primitive).is_none()
        {
            continue;
        }

        let message = format!(
            "a monitor of {} is disabled: Pacemaker notices failures late or not at all",
            quote_value(primitive.id())
        );
        cx.report(
            Finding::for_operation(operation, enabled.span(), message)
                .help("remove `enabled`, or remove this monitor if it is not needed")
                // Someone has switched it off on purpose.
                .fix_by_removing_attribute(cluster, enabled, Safety::Manual),
        );
    }
}
