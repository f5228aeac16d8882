//! `promoted-instance-unmonitored`: a promoted instance without a monitor

use cib_model::change::Change;
use cib_model::cib::Operation;
use cib_model::value::{Duration, Role};

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::constraints::promoted_role;

pub(crate) const RULE: Rule = Rule {
    id: "promoted-instance-unmonitored",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A promotable clone has no monitor for the role Promoted",
    why: "A monitor without a `role` runs only for instances that are not promoted. Pacemaker does \
          not monitor the promoted instance, which does the work, and does not notice when it \
          fails.",
    remedy: "Add a monitor with `role=\"Promoted\"` and its own interval: Pacemaker ignores both \
             monitors if they have the same interval.",
    references: &[references::CLONES, references::OPERATIONS],
    bad: &[Example::new(
        "One monitor without a role",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="«db»" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-monitor" name="monitor" interval="10s"/>
      </operations>
    </primitive>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "A monitor for each role",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-monitor" name="monitor" interval="10s"/>
        <op id="db-monitor-p" name="monitor" interval="11s" role="Promoted"/>
      </operations>
    </primitive>
  </clone>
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
    for resource in cluster.resources() {
        let Some(primitive) = cluster.resolved(resource) else {
            continue;
        };

        let outermost = cluster.outermost(resource);
        if primitive.class() != "ocf" || cluster.is_promotable(resource) != Some(true) {
            continue;
        }
        let Some(monitor) = cluster.recurring_monitor(primitive) else {
            continue;
        };

        let promotes_none = cluster.clone_number(&outermost, "promoted-max");
        let operations = cluster.operations(primitive);
        if promotes_none.is_some_and(|(number, _)| number == 0)
            || operations.into_iter().any(may_monitor_promoted)
        {
            continue;
        }

        let id = quote_value(resource.id());
        let message = format!(
            "{id} has no monitor for the Promoted role: Pacemaker will not notice if the promoted instance fails"
        );
        let help = format!("give {id} a monitor for the Promoted role, with its own interval");
        cx.report(
            Finding::for_resource(resource, resource.span(), message)
                .rests_on(cx, &[Premise::OnlyMonitor(primitive, monitor)])
                .related(monitor.place.tag, "runs only for unpromoted instances")
                .help(help)
                .fix_by(Change::Monitor {
                    resource: resource.id().to_owned(),
                    role: Some(promoted_role(cluster)),
                    interval: monitor.period().plus(Duration::from_seconds(1)).to_string(),
                    timeout: monitor.timeout.as_ref().map(|it| it.as_str().to_owned()),
                }),
        );
    }
}

/// Returns whether the operation monitors a promoted instance, or has an invalid role that may mean `Promoted`.
fn may_monitor_promoted(operation: &Operation<'_>) -> bool {
    operation.action() == "monitor"
        && operation.role.is_some()
        && operation
            .for_role()
            .is_none_or(|role| role == Role::Promoted)
        && operation.period() > Duration::ZERO
        && !operation.is_off()
}
