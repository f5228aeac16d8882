//! `location-left-by-move`: a location constraint remains from a move, a ban or DRBD's fence handler

use std::cell::LazyCell;

use cib_model::change::Change;
use cib_model::cib::{Attr, DateExpression, Location, Rule as Conditions};
use cib_model::facts;
use cib_model::internal::is_drbd_constraint;
use cib_model::{Span, analysis};
use foldhash::HashMap;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-left-by-move",
    area: Area::Location,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A location constraint remains from a move, a ban or DRBD's fence handler",
    why: "`crm_resource`, crmsh and pcs move or ban a resource by adding a constraint whose id begins with \
          `cli-prefer-` or `cli-ban-`. The constraint stays until an administrator clears it. A ban keeps the resource off the node \
          even when all other nodes have failed. A move leaves a preference of INFINITY, which pulls the \
          resource back to the node whatever its stickiness.",
    remedy: "Clear the constraint (`crm_resource --clear --resource NAME`, `pcs resource clear`, `crm \
          resource clear`). To keep it permanently, give it another id, so that these commands do not remove it. A ban in a \
          script is only an info. Never remove `drbd-fence-by-handler-...` before the resync: it keeps outdated data from \
          being promoted.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "A ban",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="«cli-ban-db-on-node1»" rsc="db" role="Started" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A constraint with an id of its own",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-not-here" rsc="db" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let confined = LazyCell::new(|| {
        let confined = analysis::confined_services(cluster).into_iter().rev();
        let by_ban = confined.filter_map(|it| Some((it.ban?.place.whole, it)));
        by_ban.collect::<HashMap<_, _>>()
    });

    for location in cluster.cib.locations() {
        let Some(id) = &location.id else { continue };
        if is_drbd_constraint(id.as_str()) {
            cx.report(drbd_finding(location, id.as_str(), id.span()));
            continue;
        }

        let Some(by) = facts::left_by(id.as_str()) else {
            continue;
        };

        let dates = location.rules.iter().flat_map(Conditions::date_expressions);
        if location.lifetime.is_some() || dates.into_iter().any(has_end_date) {
            continue;
        }

        let name = quote_value(id.as_str());
        let resource = quote_value(location.rsc.as_ref().map_or("", Attr::as_str));
        let is_chosen = cluster.parsed().is_script && id.as_str().starts_with("cli-ban-");
        let message = match confined.get(&location.place.whole) {
            Some(confined) => format!(
                "{} cannot fail over: constraint {name}, left over from {by}, restricts it to {}",
                quote_value(cluster.outermost(confined.service).id()),
                quote_value(&confined.node.name)
            ),
            None if is_chosen => {
                format!("the ban on {resource} stays in effect until you clear it")
            }
            None => {
                format!("constraint {name} is left over from {by} and still applies to {resource}")
            }
        };
        let mut finding = Finding::new(
            Subject::new("rsc_location", id.as_str()),
            id.span(),
            message,
        )
        .help(format!(
            "remove constraint {name} unless it is meant to be permanent"
        ))
        .corrected_by(location.place.whole, "")
        .change(Change::RemoveConstraint {
            id: id.as_str().to_owned(),
        });
        finding.severity = is_chosen.then_some(Severity::Info);
        cx.report(finding);
    }
}

/// Creates the finding for a constraint of `crm-fence-peer.sh`. It has no command: a removal can promote outdated data.
fn drbd_finding(location: &Location<'_>, id: &str, span: Span) -> Finding {
    let message = format!(
        "constraint {} was left by DRBD's fence handler: the fenced peer cannot take over {}",
        quote_value(id),
        quote_value(location.rsc.as_ref().map_or("", Attr::as_str))
    );

    Finding::new(Subject::new("rsc_location", id), span, message)
        .help("restore replication, and DRBD will remove its constraint after the resync")
        .corrected_by(location.place.whole, "")
}

/// Returns whether the date expression has an end, so that the constraint expires.
fn has_end_date(expression: &DateExpression<'_>) -> bool {
    expression.end.is_some() || !expression.durations.is_empty()
}
