//! `requires-fencing-while-disabled`: a resource requires fencing, but fencing is disabled

use cib_model::value::{Requires, Scalar as _};

use crate::prelude::*;
use crate::shared::single_node::is_single_node;

pub(crate) const RULE: Rule = Rule {
    id: "requires-fencing-while-disabled",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource requires fencing, but fencing is disabled",
    why: "With `requires=fencing`, a resource starts only after every lost node was fenced. With fencing \
          disabled, this never happens: the resource starts while a lost node may still run it. Pacemaker \
          treats `unfencing` as `quorum`. `crm_verify` warns about both.",
    remedy: "Configure a fence device for every node and enable fencing, or write `quorum`.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "`requires` is `fencing`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta">
        <nvpair id="db-requires" name="requires" value="«fencing»"/>
      </meta_attributes>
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
      <meta_attributes id="db-meta">
        <nvpair id="db-requires" name="requires" value="fencing"/>
      </meta_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_enabled() != Some(false) || is_single_node(cx) {
        return;
    }

    for (primitive, setting) in cluster.metas_in_force("requires") {
        let value = setting.value.as_str();
        let then = match Requires::read(value) {
            Ok(Requires::Unfencing) => "Pacemaker falls back to `quorum`",
            Ok(Requires::Fencing) => {
                "it can start elsewhere while it is still running on a lost node"
            }
            _ => continue,
        };
        let message = format!(
            "{} requires {}, but fencing is disabled: {then}",
            quote_value(primitive.id()),
            quote_value(value)
        );
        let subject = Subject::new("primitive", primitive.id());
        let mut finding = Finding::new(subject, setting.value.span(), message)
            .enables_fencing(cx.cluster)
            .help("enable fencing with a device for every node, or set `requires=quorum`");
        if let Some(fencing) = cluster.option("fencing-enabled") {
            finding = finding.related(fencing.value.span(), "fencing is disabled");
        }
        cx.report(finding);
    }
}
