//! `unpromoted-instance-unmonitored`: instances that are not promoted have no monitor

use cib_model::change::Change;
use cib_model::cib::Operation;
use cib_model::value::{Duration, Role};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "unpromoted-instance-unmonitored",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A promotable clone has a monitor for the role Promoted only",
    why: "Pacemaker does not monitor instances that are not promoted. A replica that fails is not restarted, \
          and the next failover finds no instance to promote. Some agents, for example `galera`, also \
          use this monitor to ask for the promotion of an instance: without it, the instance waits forever.",
    remedy: "Add a monitor without a role and with its own interval: Pacemaker ignores both monitors if they \
             have the same interval.",
    references: &[references::CLONES, references::OPERATIONS],
    bad: &[Example::new(
        "One monitor, for the promoted instance",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="«db»" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-monitor" name="monitor" interval="10s" role="Promoted"/>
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
        <op id="db-monitor" name="monitor" interval="11s"/>
        <op id="db-monitor-p" name="monitor" interval="10s" role="Promoted"/>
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
        if primitive.class() != "ocf" || cluster.is_promotable(resource) != Some(true) {
            continue;
        }

        let operations = cluster.operations(primitive);
        let monitors: Vec<_> = operations
            .into_iter()
            .filter(|it| it.is_recurring_monitor())
            .collect();
        let [first, ..] = monitors[..] else {
            continue;
        };

        let is_for_promoted = |it: &&Operation<'_>| it.for_role() == Some(Role::Promoted);
        if !monitors.iter().all(is_for_promoted) {
            continue;
        }

        let message = format!(
            "the resource {} has a monitor for the role Promoted only: unpromoted instances are not monitored",
            quote_value(resource.id())
        );
        cx.report(
            Finding::for_resource(resource, resource.span(), message)
                .related(first.place.tag, "runs only for the promoted instance")
                .help("add a monitor without a role and with its own interval")
                .fix_by(Change::Monitor {
                    resource: resource.id().to_owned(),
                    role: None,
                    interval: first.period().plus(Duration::from_seconds(1)).to_string(),
                    timeout: first.timeout.as_ref().map(|it| it.as_str().to_owned()),
                }),
        );
    }
}
