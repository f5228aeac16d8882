//! `ticket-fence-without-fencing`: a ticket has `loss-policy="fence"`, but fencing is disabled

use cib_model::Span;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "ticket-fence-without-fencing",
    area: Area::Tickets,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A ticket has `loss-policy=\"fence\"`, but fencing is disabled",
    why: "`loss-policy=\"fence\"` protects resources that must never run at two sites at the same time. \
          Without fencing, Pacemaker logs an error and uses `stop` instead. A resource that fails to stop \
          is still running when the other site starts it.",
    remedy: "Enable fencing, or set `loss-policy=\"stop\"`.",
    references: &[references::MULTI_SITE, references::FENCING],
    bad: &[Example::new(
        "Fencing is disabled",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_ticket id="db-ticket" rsc="db" ticket="site" loss-policy="«fence»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Fencing is enabled",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_ticket id="db-ticket" rsc="db" ticket="site" loss-policy="fence"/>
  </constraints>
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

    let off = cluster.option("fencing-enabled");
    for ticket in cluster.cib.tickets() {
        let Some(policy) = &ticket.loss_policy else {
            continue;
        };
        if !policy.as_str().eq_ignore_ascii_case("fence") {
            continue;
        }

        let id = ticket.id();
        let message = format!(
            "the ticket constraint {} needs fencing, which is disabled: Pacemaker only stops the resource",
            quote_value(id)
        );
        let off = off.map_or(Span::NONE, |setting| setting.value.span());
        cx.report(
            Finding::new(Subject::new("rsc_ticket", id), policy.span(), message)
                .related(off, "fencing is disabled")
                .enables_fencing(cx.cluster)
                .help("enable fencing, or set `loss-policy=\"stop\"`"),
        );
    }
}
