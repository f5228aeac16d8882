//! `on-fail-refused`: the `on-fail` value is not allowed for this operation

use cib_model::cib::{Operation, Resource};
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts;
use cib_model::value::{Duration, Role};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "on-fail-refused",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The `on-fail` of an operation is not allowed for this operation",
    why: "After a failed stop, Pacemaker can neither stop the resource nor put its node into standby. It \
          rejects `stop`, `standby` and `demote` for a `stop`, and fences the node, or blocks the resource if \
          fencing is disabled. `demote` is allowed only for `promote` and for a recurring monitor of the role \
          Promoted, and `restart-container` only for resources in a bundle or guest node. Otherwise Pacemaker \
          uses the default; `crm_verify` reports this only when the action is due.",
    remedy: "Remove `on-fail`, or write an allowed value: `block`, `fence` or `ignore` for a stop.",
    references: &[references::OPERATIONS],
    bad: &[
        Example::new(
            "`stop` for a failed stop",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0" on-fail="«stop»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "`standby` for a failed stop",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0" on-fail="«standby»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "`block` for a failed stop",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0" on-fail="block"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (primitive, operation, on_fail) in cluster.operations_with("on-fail") {
        let Some(value) = facts::on_fail_value(on_fail.text) else {
            continue;
        };

        let action = operation.action();
        let why = if value.is_refused_for(action) {
            ""
        } else if value.name == "demote" && !allows_demote(operation) {
            ", which is only for `promote` and recurring monitors of the role Promoted"
        } else if value.name == "restart-container" && !is_in_bundle(primitive) {
            " outside a container"
        } else {
            continue;
        };
        let message = format!(
            "the {} operation of {} cannot have `on-fail={}`{why}: Pacemaker uses the default",
            quote_value(action),
            quote_value(primitive.id()),
            on_fail.text.to_lowercase(),
        );
        cx.report(
            Finding::for_operation(operation, on_fail.span, message)
                .help("remove `on-fail`, or write a value that is allowed for the operation"),
        );
    }

    let default = cluster.operation_default("on-fail");
    if let Some(value) = default.filter(|it| it.text.eq_ignore_ascii_case("demote")) {
        let message = "`on-fail=demote` in the operation defaults has no effect on most operations";
        let subject = Subject::new("op_defaults", "on-fail");
        cx.report(Finding::new(subject, value.span, message).help(
            "set `on-fail=demote` only on `promote` and on the monitor of the role Promoted",
        ));
    }
}

/// Returns whether the operation allows `on-fail=demote` (`lib/pengine/pe_actions.c`; tested with `crm_verify`).
fn allows_demote(operation: &Operation<'_>) -> bool {
    let is_monitor = || {
        operation.action() == "monitor"
            && operation.period() > Duration::ZERO
            && operation.for_role() == Some(Role::Promoted)
    };
    operation.action() == "promote" || is_monitor()
}

/// Returns whether the primitive is in a bundle.
fn is_in_bundle(primitive: &ResolvedPrimitive<'_>) -> bool {
    matches!(primitive.container, Some(Resource::Bundle(_)))
}
