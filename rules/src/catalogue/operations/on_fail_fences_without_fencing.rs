//! `on-fail-fences-without-fencing`: `on-fail` is `fence`, but fencing is disabled

use cib_model::cluster::OperationValue;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "on-fail-fences-without-fencing",
    area: Area::Operations,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`on-fail` is `fence`, but fencing is disabled",
    why: "With `stonith-enabled=false`, Pacemaker uses `on-fail=stop` instead of `fence`: it stops the \
          resource until an administrator cleans up the failure. If a stop fails, it blocks the resource on \
          its node. `crm_verify` reports an error.",
    remedy: "Enable fencing with a device for every node, or choose another `on-fail`.",
    references: &[references::OPERATIONS, references::FENCING],
    bad: &[Example::new(
        "Fencing after a failed stop",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-stop" name="stop" interval="0" on-fail="«fence»"/>
      </operations>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Fencing is enabled",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <operations>
        <op id="db-stop" name="stop" interval="0" on-fail="fence"/>
      </operations>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_enabled() != Some(false) {
        return;
    }

    let option = cluster.option("fencing-enabled");
    let complain = |subject, value: OperationValue<'_>| {
        let message =
            "`on-fail=fence` has no effect because fencing is disabled: Pacemaker uses `stop`";
        let finding = Finding::new(subject, value.span, message)
            .enables_fencing(cx.cluster)
            .help("enable fencing with a device for every node, or choose another `on-fail`");
        match option {
            Some(option) => finding.related(option.value.span(), "fencing is disabled"),
            None => finding,
        }
    };
    let fences = |value: &OperationValue<'_>| value.text.eq_ignore_ascii_case("fence");

    for (_, operation, value) in cluster.operations_with("on-fail") {
        if fences(&value) {
            cx.report(complain(Subject::new("op", operation.id()), value));
        }
    }

    if let Some(value) = cluster.operation_default("on-fail").filter(fences) {
        cx.report(complain(Subject::new("op_defaults", "on-fail"), value));
    }
}
