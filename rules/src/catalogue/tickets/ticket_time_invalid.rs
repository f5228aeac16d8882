//! `ticket-time-invalid`: the time at which a ticket was granted is not a number

use cib_model::value::{Integer, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "ticket-time-invalid",
    area: Area::Tickets,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The time at which a ticket was granted is not a number",
    why: "Pacemaker writes `last-granted` as seconds since 1970. It reads any other text, which only a \
          manual change can cause, as 0.",
    remedy: "Grant the ticket again.",
    references: &[references::MULTI_SITE],
    bad: &[Example::new(
        "A text instead of seconds",
        r#"<cib>
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </resources>
    <constraints>
      <rsc_ticket id="db-ticket" rsc="db" ticket="site" loss-policy="stop"/>
    </constraints>
  </configuration>
  <status>
    <tickets>
      <ticket_state id="site" granted="true" last-granted="«yesterday»"/>
    </tickets>
  </status>
</cib>
"#,
    )],
    good: &[Example::new(
        "Seconds since 1970",
        r#"<cib>
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </resources>
    <constraints>
      <rsc_ticket id="db-ticket" rsc="db" ticket="site" loss-policy="stop"/>
    </constraints>
  </configuration>
  <status>
    <tickets>
      <ticket_state id="site" granted="true" last-granted="1767225600"/>
    </tickets>
  </status>
</cib>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let status = cx.cluster.cib.status.iter();
    let tickets = status.filter_map(|status| status.tickets.as_ref());
    for state in tickets.flat_map(|tickets| &tickets.states) {
        let Some(granted) = &state.last_granted else {
            continue;
        };
        if Integer::read(granted.as_str()).is_ok() {
            continue;
        }

        let id = state.id();
        let message = format!(
            "`last-granted` of the ticket {} is {}, which is not a number: Pacemaker uses 0",
            quote_value(id),
            quote_value(granted.as_str())
        );
        let subject = Subject::new("ticket_state", id);
        cx.report(
            Finding::new(subject, granted.span(), message)
                .help("grant the ticket again at the site that holds it"),
        );
    }
}
