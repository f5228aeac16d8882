//! `operation-role-ignored`: a role on an operation that is not a recurring monitor

use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::{Cluster, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-role-ignored",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`role` applies only to recurring monitors",
    why: "A monitor with a `role` runs only while the resource has that role. Pacemaker runs all \
          other operations in any role: if there are two for different roles, only the first one \
          applies.",
    remedy: "Remove `role`. `cib-lint --fix --unsafe-fixes` does that.",
    references: &[references::OPERATIONS],
    bad: &[Example::new(
        "A start with a role",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-start" name="start" interval="0" «role»="Promoted" timeout="60s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A recurring monitor with a role",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" role="Started"/>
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
    let role = operation.role.as_ref()?;
    if action.is_none_or(|action| action.recurs) {
        return None;
    }

    let message = format!(
        "the `role` of the operation {} of {} has no effect: it applies only to recurring monitors",
        quote_value(operation.action()),
        quote_value(primitive.id())
    );
    Some(
        Finding::for_operation(operation, role.name_span(), message)
            .help("remove `role`")
            .fix_by_removing_attribute(cluster, role, Safety::Unsafe),
    )
}
