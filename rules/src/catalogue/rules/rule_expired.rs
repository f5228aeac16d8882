//! `rule-expired`: a rule has expired

use cib_model::change::Change;
use cib_model::cib::ScopedRule;
use cib_model::internal::{ExpiredBan, expired_bans};
use cib_model::value::DateTime;
use foldhash::HashMap;

use crate::finding::{Finding, Subject, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "rule-expired",
    area: Area::Rules,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A rule has expired",
    why: "The rule can never be true again, and its constraint or set no longer has an effect. \
          `crm_resource --ban` and `--move` with `--lifetime`, and the same commands of pcs and crmsh, \
          leave such constraints behind until an administrator removes them. The fencer still obeys an expired ban of a \
          fence device, so that is a warning: the node may be unable to fence. The current time is that of \
          this machine, or `--now`.",
    remedy: "Remove expired constraints: `crm_resource --clear --resource ID --expired`, `pcs resource \
          clear --expired`, or `crm resource clear`. These remove only constraints whose id starts with `cli-`; delete \
          others by their id. If the rule is still needed, give it a new end.",
    references: &[references::RULES],
    bad: &[Example::new(
        "An expired ban",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="cli-ban-db-on-node1" rsc="db">
      <«rule» id="ban-rule" score="-INFINITY" boolean-op="and">
        <expression id="ban-node" attribute="#uname" operation="eq" value="node1" type="string"/>
        <date_expression id="ban-end" operation="lt" end="2026-06-30 12:00:00Z"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )
    .at(DateTime::utc(2026, 7, 1))],
    good: &[Example::new(
        "Not expired in every time zone",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="lt" end="2026-06-30T20:00:00"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .at(DateTime::utc(2026, 7, 1))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(now) = cx.now else {
        return;
    };

    let mut device_bans = HashMap::default();
    for device in cx.cluster.fence_devices() {
        for ban in expired_bans(cx.cluster, device) {
            device_bans
                .entry(ban.rule.place.tag)
                .or_insert((device.id(), ban));
        }
    }

    for held in cx.cluster.scoped_rules() {
        let rule = held.rule();
        if let Some((device, ban)) = device_bans.get(&rule.place.tag) {
            cx.report(device_ban_finding(cx, device, ban));
            continue;
        }

        let span = cx.cluster.span_of_rule(rule);
        if span.is_never() || span.until >= now {
            continue;
        }

        let id = rule.id();
        let (subject, what) = match held {
            ScopedRule::Location(_, location) => {
                let id = location.id();
                (
                    Subject::new("rsc_location", id),
                    format!("the constraint {}", quote_value(id)),
                )
            }
            ScopedRule::Set(_, set) => {
                let holder = Subject::new(set.holder.tag(), set.holder.id());
                (holder, format!("a set of {}", describe_scope(set.holder)))
            }
            ScopedRule::Lifetime(_) => (Subject::new("rule", id), "a constraint".to_owned()),
        };
        let message = format!(
            "the rule {} of {what} has expired: it has no effect",
            quote_value(id)
        );
        let help = format!(
            "give {0} a new end, or remove the constraint or set that contains {0}",
            quote_value(id)
        );
        let finding = Finding::new(subject, rule.place.tag, message).help(help);
        cx.report(match held {
            ScopedRule::Location(_, location) if location.rules.len() == 1 => {
                finding.change(Change::RemoveConstraint {
                    id: location.id().to_owned(),
                })
            }
            _ => finding,
        });
    }
}

fn device_ban_finding(cx: &Context<'_>, device: &str, ban: &ExpiredBan<'_>) -> Finding {
    let id = ban.location.id();
    let message = format!(
        "the ban {} of the fence device {} has expired, but the fencer may still obey it: the banned node then cannot use the device",
        quote_value(id),
        quote_value(device)
    );
    let finding = Finding::new(
        Subject::new("rsc_location", id),
        ban.rule.place.tag,
        message,
    )
    .severity(Severity::Warning)
    .help(ban.removal());
    if ban.location.rules.len() == 1 {
        return finding.fix_by(Change::RemoveConstraint { id: id.to_owned() });
    }

    let mut edits = cx.cluster.edits();
    edits.remove(ban.rule.place);
    let title = format!("remove the rule {}", quote_value(ban.rule.id()));
    finding.fix(Fix::new(Safety::Unsafe, title, edits))
}
