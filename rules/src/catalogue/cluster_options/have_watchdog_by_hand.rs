//! `have-watchdog-by-hand`: an option that only Pacemaker sets

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "have-watchdog-by-hand",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The cluster option `have-watchdog` is set by hand",
    why: "Pacemaker detects whether SBD runs, and writes the result into `have-watchdog` in the \
          set `cib-bootstrap-options`. That value wins: a value in another set has no effect, and \
          does not turn on watchdog fencing.",
    remedy: "Remove the option. For watchdog fencing, run SBD on every node and set \
          `stonith-watchdog-timeout`.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "`have-watchdog` in another set",
        r#"<crm_config>
  <cluster_property_set id="site-options">
    <nvpair id="site-watchdog" name="«have-watchdog»" value="true"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "The value that Pacemaker writes",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for set in cx.cluster.cib.property_sets() {
        let is_own = set
            .id
            .as_ref()
            .is_some_and(|id| id.as_str() == "cib-bootstrap-options");
        let Some(pair) = set.pair("have-watchdog").filter(|_| !is_own) else {
            continue;
        };

        let Some(name) = &pair.name else { continue };
        let message = format!(
            "this value of {} has no effect: Pacemaker sets the option itself",
            quote_value(name.as_str())
        );
        cx.report(
            Finding::new(Subject::new("option", name.as_str()), name.span(), message)
                .help("remove `have-watchdog`")
                .fix_by_removing(cx.cluster, pair, Safety::Unsafe),
        );
    }
}
