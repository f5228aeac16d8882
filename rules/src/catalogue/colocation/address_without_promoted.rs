//! `address-without-promoted`: an address can run on another node than the promoted instance

use cib_model::analysis::{self, AddressApart, ApartReason};

use crate::prelude::*;
use crate::shared::dependencies::top_level_id;

pub(crate) const RULE: Rule = Rule {
    id: "address-without-promoted",
    area: Area::Colocation,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An IP address can run on another node than the promoted instance",
    why: "An order constraint decides when the address starts, not where. Without a colocation with the promoted role, the address \
          can start on the node of a replica: clients reach a database that refuses to write, or that has old data.",
    remedy: "Add a colocation constraint with the role `Promoted`.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "Ordered, but not colocated",
        r#"<configuration>
  <resources>
    <clone id="dbs">
      <meta_attributes id="dbs-meta">
        <nvpair id="dbs-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
    <primitive id="«address»" class="ocf" provider="heartbeat" type="IPaddr2"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="dbs" first-action="promote" then="address" then-action="start"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The address runs with the promoted instance",
        r#"<configuration>
  <resources>
    <clone id="dbs">
      <meta_attributes id="dbs-meta">
        <nvpair id="dbs-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
    <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2"/>
  </resources>
  <constraints>
    <rsc_colocation id="with-db" rsc="address" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="db-first" first="dbs" first-action="promote" then="address" then-action="start"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for AddressApart { address, promotion } in analysis::addresses_apart(cx.cluster) {
        let [id, clone] = [address, promotion.resource].map(|it| quote_value(it.id()));
        let message = format!(
            "{id} starts after {clone} is promoted, but can run on another node than the promoted instance"
        );
        let help = format!(
            "add a colocation constraint: {id} with the promoted instance of {clone}, score `INFINITY`"
        );
        cx.report(
            Finding::for_resource(address, address.span(), message)
                .related(promotion.said, "starts after this promotion")
                .help(help),
        );
    }
    for apart in cx.uncolocated().filter(|it| it.partners.is_promoted) {
        let address = apart.partners.dependent;
        let [id, clone] = [address, apart.partners.provider].map(|it| top_level_id(cx.cluster, it));
        let (span, cause, help) = match apart.reason {
            ApartReason::AnyRole(span) => (
                span,
                "the colocation accepts any instance",
                format!("set the role of {clone} in the colocation to `Promoted`"),
            ),
            _ => (
                address.span(),
                "no colocation connects them",
                format!(
                    "add a colocation constraint: {id} with the promoted instance of {clone}, score `INFINITY`"
                ),
            ),
        };
        let message =
            format!("{id} can run on another node than the promoted instance of {clone}: {cause}");
        cx.report(Finding::for_resource(address, span, message).help(help));
    }
}
