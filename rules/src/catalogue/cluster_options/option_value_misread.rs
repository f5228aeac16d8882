//! `option-value-misread`: Pacemaker reads only a part of the value

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-value-misread",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker misreads the value of a cluster option",
    why: "Pacemaker reads the digits at the start of a number and ignores the rest: `1e3` means \
          1. It reads only the first letters of a unit and ignores fractions: `5month` means five \
          minutes, and `1.5min` one minute. Nothing is logged.",
    remedy: "Write only the number, and write times in whole units: `90s` instead of `1.5min`.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "`1e3` means 1",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-batch" name="batch-limit" value="«1e3»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "`1 month` means one minute",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-lock" name="shutdown-lock" value="true"/>
    <nvpair id="opt-limit" name="shutdown-lock-limit" value="«1 month»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "Values that Pacemaker reads correctly",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-batch" name="batch-limit" value="1000"/>
    <nvpair id="opt-recheck" name="cluster-recheck-interval" value="90 minutes"/>
    <nvpair id="opt-red" name="node-health-red" value="-INFINITY"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for option in cluster.option_settings() {
        let text = option.setting.value.as_str();
        let Some(read) = option.option.read(text, cluster.version) else {
            continue;
        };
        if option.option.is_literal(text) || option.hidden_by.is_some() {
            continue;
        }
        // Pacemaker reads an invalid timeout as -1, which the rules about watchdogs report.
        if read == cib_model::cluster::OptionValue::Number(-1) {
            continue;
        }

        let message = format!(
            "{} is {}, but Pacemaker reads it as `{read}`",
            quote_value(option.setting.name),
            quote_value(text)
        );
        cx.report(
            Finding::for_option(&option.setting, message)
                .help("write a whole number, with nothing after it except the unit of a time"),
        );
    }
}
