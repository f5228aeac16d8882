//! `stopped-monitor-on-clone`: a monitor for stopped instances, which Pacemaker does not run

use cib_model::Cluster;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::value::{Duration, Role};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "stopped-monitor-on-clone",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A clone has a monitor for the role Stopped, which never runs",
    why: "A monitor for the role Stopped looks for the resource on nodes where it should not run. \
          Pacemaker does not run it for an anonymous clone, whose instances are all identical, and \
          only logs a notice.",
    remedy: "Remove the operation, and look for unexpected instances in another way.",
    references: &[references::OPERATIONS, references::CLONES],
    bad: &[Example::new(
        "An anonymous clone",
        r#"<resources>
  <clone id="dbs">
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-monitor" name="monitor" interval="10s"/>
        <op id="db-stray" name="monitor" interval="11s" role="«Stopped»"/>
      </operations>
    </primitive>
  </clone>
</resources>
"#,
    )],
    good: &[Example::new(
        "A resource without a clone",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s"/>
      <op id="db-stray" name="monitor" interval="11s" role="Stopped"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let stray_searches = cluster.operations_where(&|_, operation| {
        operation.for_role() == Some(Role::Stopped)
            && operation.action() == "monitor"
            && operation.period() > Duration::ZERO
    });

    for (primitive, operation) in stray_searches {
        let Some(role) = &operation.role else {
            continue;
        };
        if !is_anonymous(cluster, primitive) {
            continue;
        }

        let message = format!(
            "the resource {} is in an anonymous clone: its monitor for the role Stopped never runs",
            quote_value(primitive.id())
        );
        cx.report(
            Finding::for_operation(operation, role.span(), message)
                .help("remove the monitor for the role Stopped"),
        );
    }
}

fn is_anonymous(cluster: &Cluster<'_>, primitive: &ResolvedPrimitive<'_>) -> bool {
    let Some(resource) = cluster.resource(primitive.id()) else {
        return false;
    };
    let outermost = cluster.outermost(resource);
    outermost.is_clone() && cluster.is_globally_unique(&outermost) == Some(false)
}
