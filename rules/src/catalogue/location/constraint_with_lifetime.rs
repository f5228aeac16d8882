//! `constraint-with-lifetime`: a constraint uses `<lifetime>`, which was removed in Pacemaker 3.0

use cib_model::Version;
use cib_model::cib::{Attr, Lifetime};
use cib_model::value::Id;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "constraint-with-lifetime",
    area: Area::Location,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A constraint uses `<lifetime>`, which was removed in Pacemaker 3.0",
    why: "`<lifetime>` is deprecated since Pacemaker 1.1.2. The upgrade to the schema of Pacemaker 3.0 \
          moves the `<lifetime>` of a location constraint into a rule without a score, which Pacemaker ignores. It drops the `<lifetime>` of a \
          colocation or order constraint: the constraint then always applies.",
    remedy: "In a location constraint, put the date into the rule. Colocation and order constraints cannot \
          expire: remove the `<lifetime>`, or the constraint. `cib-lint --fix --unsafe-fixes` removes the \
          `<lifetime>`; the constraint then always applies.",
    references: &[
        references::CONSTRAINTS,
        references::RULES,
        references::UPGRADE_TO_4,
    ],
    bad: &[Example::new(
        "A location constraint with an end date",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db" node="node1" score="100">
      <«lifetime»>
        <rule id="until" score="0">
          <date_expression id="until-date" operation="lt" end="2026-12-31"/>
        </rule>
      </lifetime>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The date is in the rule",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="until" score="100">
        <date_expression id="until-date" operation="lt" end="2026-12-31"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(1, 1, 2)))
    else {
        return;
    };

    let cib = cx.cluster.cib;
    let gone = upgrade.reaches(Version::new(3, 0, 0));
    for location in cib.locations() {
        if let Some(lifetime) = &location.lifetime {
            let (severity, then) = if gone {
                (
                    Severity::Warning,
                    "after the upgrade, Pacemaker 3.0 ignores the whole constraint",
                )
            } else {
                (Severity::Info, "this is deprecated since Pacemaker 1.1.2")
            };
            let help = "put the date into the rule of the constraint";
            let finding = finding("rsc_location", location.id.as_ref(), lifetime, then);
            cx.report(finding.severity(severity).help(help));
        }
    }

    let colocations = cib
        .colocations()
        .map(|c| ("rsc_colocation", c.id.as_ref(), &c.lifetime));
    let orders = cib
        .orders()
        .map(|c| ("rsc_order", c.id.as_ref(), &c.lifetime));
    for (kind, id, lifetime) in colocations.chain(orders) {
        let Some(lifetime) = lifetime else {
            continue;
        };

        let (severity, then) = if gone {
            (
                Severity::Warning,
                "Pacemaker 3.0 drops it, and the constraint always applies",
            )
        } else {
            (Severity::Info, "this is deprecated since Pacemaker 1.1.2")
        };
        let mut edits = cx.cluster.edits();
        edits.remove(lifetime.place);
        cx.report(
            finding(kind, id, lifetime, then)
                .severity(severity)
                .help("remove `<lifetime>`, or the constraint if it must not always apply")
                .fix(Fix::new(
                    Safety::Unsafe,
                    "remove `<lifetime>`: the constraint then always applies",
                    edits,
                )),
        );
    }
}

fn finding(
    kind: &'static str,
    id: Option<&Attr<'_, Id>>,
    lifetime: &Lifetime<'_>,
    then: &str,
) -> Finding {
    let id = id.map_or("", Attr::as_str);
    let message = format!(
        "the constraint {} has a `<lifetime>`: {then}",
        quote_value(id)
    );
    Finding::new(Subject::new(kind, id), lifetime.place.tag, message)
}
