//! `no-quorum-fences-without-fencing`: a policy that needs fencing, while fencing is disabled

use crate::prelude::*;
use crate::shared::no_quorum::{QuorumRisk, quorum_risk};

pub(crate) const RULE: Rule = Rule {
    id: "no-quorum-fences-without-fencing",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`no-quorum-policy` needs fencing, but fencing is disabled",
    why: "With the policy `fence` (old name: `suicide`), a partition without quorum fences its \
          own nodes. If fencing is disabled, Pacemaker uses `stop` instead, and reports this only \
          in its log.",
    remedy: "Enable fencing, or set `no-quorum-policy` to `stop`.",
    references: &[references::CLUSTER_OPTIONS, references::VOTEQUORUM],
    bad: &[
        Example::new(
            "`suicide` while fencing is disabled",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«suicide»"/>
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "`fence` while fencing is disabled",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«fence»"/>
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "A single node never loses quorum",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="suicide"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((QuorumRisk::FencesWithoutFencing, setting)) = quorum_risk(cx) else {
        return;
    };
    let message = format!(
        "quorum policy {} needs fencing, but fencing is disabled: Pacemaker falls back to `stop`",
        quote_value(setting.value.as_str())
    );
    let mut finding = Finding::for_option(&setting, message)
        .enables_fencing(cx.cluster)
        .help("enable fencing, or set `no-quorum-policy=stop`");
    if let Some(fencing) = cluster.option("fencing-enabled") {
        finding = finding.related(fencing.value.span(), "fencing is disabled");
    }
    cx.report(finding);
}
