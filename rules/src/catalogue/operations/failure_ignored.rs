//! `failure-ignored`: an operation's failures are ignored

use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::OperationValue;
use cib_model::facts;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "failure-ignored",
    area: Area::Operations,
    category: Category::Safety,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An operation's failures are ignored",
    why: "With `on-fail=ignore`, Pacemaker treats a failed operation as successful. After a failed \
          `stop` it starts the resource on another node, although the resource may still run on \
          the old one: two nodes then write the same data. After a failed start or monitor it does \
          not recover the resource, and starts everything that depends on it. The monitor of a remote \
          connection is how Pacemaker learns that the remote node is lost.",
    remedy: "Remove `on-fail=ignore`, or write `block` to leave a failed stop to an administrator, \
             or `restart` for a monitor. If a failure is harmless, change the agent: it should \
             report success.",
    references: &[references::OPERATIONS],
    bad: &[
        Example::new(
            "Failures of a stop",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-stop" name="stop" interval="0" on-fail="«ignore»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "Failures of a monitor",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s" on-fail="«ignore»"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A failed stop blocks the resource",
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let ignores = |value: &OperationValue<'_>| {
        facts::on_fail_value(value.text).is_some_and(|value| value.name == "ignore")
    };

    for (primitive, operation, value) in cluster.operations_with("on-fail") {
        // A fence device can be used whether it runs or not.
        if !ignores(&value) || primitive.class() == "stonith" || operation.is_off() {
            continue;
        }

        let is_stop = operation.action() == "stop";
        let watches_node = operation.action() == "monitor"
            && primitive.is_agent("ocf", Some("pacemaker"), "remote");
        let (severity, then) = if is_stop {
            (
                Severity::Warning,
                "it may be started on another node while it is still running",
            )
        } else if watches_node {
            (
                Severity::Warning,
                "if this remote node is lost, it will not be fenced and its resources will not fail over",
            )
        } else {
            (Severity::Info, "Pacemaker treats them as successes")
        };
        let message = format!(
            "{} is set to ignore {} failures: {then}",
            quote_value(primitive.id()),
            quote_value(operation.action())
        );
        let default = match cluster.fencing_enabled() {
            _ if !is_stop => "restart",
            Some(false) => "block",
            _ => "fence",
        };
        let help = format!(
            "remove `on-fail` from the {} operation, or set it to the default, `{default}`",
            quote_value(operation.action())
        );
        let finding = Finding::for_operation(operation, value.span, message)
            .severity(severity)
            .help(help)
            .fix_if(is_stop, Change::operation(operation, "on-fail", default));
        cx.report(if watches_node {
            finding.related(primitive.span(), "the remote node")
        } else {
            finding.not_core()
        });
    }

    if let Some(value) = cluster.operation_default("on-fail").filter(ignores) {
        let message = "all operation failures are ignored: after a failed stop, a resource may be \
                       started on another node while it is still running";
        cx.report(
            Finding::new(Subject::new("op_defaults", "on-fail"), value.span, message)
                .severity(Severity::Warning)
                .not_core()
                .help("remove `on-fail` from the operation defaults")
                .fix_by(Change::unset(ChangeTarget::OperationDefaults, "on-fail")),
        );
    }
}
