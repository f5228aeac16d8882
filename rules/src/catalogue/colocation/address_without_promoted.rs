//! `address-without-promoted`: an address can run on another node than the promoted instance

use cib_model::analysis::{self, AddressApart, ApartReason};
use foldhash::HashMap;

use crate::prelude::*;
use crate::shared::constraints::{Dependency, require_promoted};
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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let colocate = |dependent, provider| {
        let dependency = Dependency {
            cluster,
            dependent,
            provider,
            is_promoted: true,
        };
        dependency.colocation()
    };

    for AddressApart { address, promotion } in analysis::addresses_apart(cluster) {
        let [id, clone] = [address, promotion.resource].map(|it| quote_value(it.id()));
        let message = format!(
            "{id} starts after {clone} is promoted, but can run on a different node from the promoted instance"
        );
        let help =
            format!("colocate {id} with the promoted instance of {clone} (score `INFINITY`)");
        cx.report(
            Finding::for_resource(address, address.span(), message)
                .related(promotion.said, "starts after this promotion")
                .help(help)
                .fix_by(colocate(address, promotion.resource)),
        );
    }

    let mut by_primary = None;
    for apart in cx.uncolocated().filter(|it| it.partners.is_promoted) {
        let address = apart.partners.dependent;
        let service = apart.partners.provider;
        let [id, clone] = [address, service].map(|it| top_level_id(cluster, it));
        let message =
            |cause| format!("{id} can run on a node where {clone} is not promoted: {cause}");
        let ApartReason::AnyRole(span) = apart.reason else {
            let help =
                format!("colocate {id} with the promoted instance of {clone} (score `INFINITY`)");
            let message = message("they are not colocated");
            // Nothing but their kinds connects the two, so the user decides.
            let finding = Finding::for_resource(address, address.span(), message);
            cx.report(finding.help(help).change(colocate(address, service)));
            continue;
        };

        let by_primary: &HashMap<_, _> = by_primary.get_or_insert_with(|| {
            let pairs = cx.colocations();
            pairs
                .map(|it| (it.primary.name.span(), it.colocation))
                .collect()
        });
        let clone_id = cluster.outermost(service).id();
        let change = by_primary
            .get(&span)
            .and_then(|it| require_promoted(cluster, it, clone_id));
        cx.report(
            Finding::for_resource(
                address,
                span,
                message("the colocation does not require the promoted role"),
            )
            .help(format!(
                "change the colocation so that {id} follows the promoted instance of {clone}"
            ))
            .fix_by_all(change),
        );
    }
}
