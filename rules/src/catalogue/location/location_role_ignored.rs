//! `location-role-ignored`: Pacemaker ignores the role of a location constraint that has a rule

use cib_model::cib::Rule as Conditions;
use cib_model::value::{Role, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-role-ignored",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker ignores the role of a location constraint that has a rule",
    why: "If a location constraint has rules, Pacemaker uses the role of the rule and ignores the role of \
          the constraint. A ban that is meant for the promoted instance then applies to all instances.",
    remedy: "Write the role in the rule.",
    references: &[references::CONSTRAINTS, references::RULES],
    bad: &[Example::new(
        "A ban that is meant for the promoted instance",
        r##"<configuration>
  <resources>
    <clone id="db-clone">
      <meta_attributes id="db-clone-meta">
        <nvpair id="db-clone-meta-1" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db-clone" role="«Promoted»">
      <rule id="db-where-rule" score="-INFINITY">
        <expression id="db-where-expression" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    good: &[Example::new(
        "A role without a rule",
        r#"<configuration>
  <resources>
    <clone id="db-clone">
      <meta_attributes id="db-clone-meta">
        <nvpair id="db-clone-meta-1" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="db-not-here" rsc="db-clone" node="node1" score="-INFINITY" role="Promoted"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for location in cx.cluster.cib.locations() {
        let role = location
            .role
            .as_ref()
            .or_else(|| location.references().find_map(|(_, role)| role));
        let (Some(role), false) = (role, location.rules.is_empty()) else {
            continue;
        };

        let read = |text: &str| {
            Role::read(text)
                .ok()
                .filter(|role| !matches_any_role(*role))
        };
        let meant = read(role.as_str());
        let in_rule = |rule: &Conditions<'_>| {
            let role = rule.role.as_ref();
            role.and_then(|role| read(role.as_str()))
        };
        if meant.is_none() || location.rules.iter().all(|rule| in_rule(rule) == meant) {
            continue;
        }

        let id = location.id();
        let message = format!(
            "the location constraint {} has a rule: Pacemaker ignores the role {} of the constraint",
            quote_value(id),
            quote_value(role.as_str())
        );
        let subject = Subject::new("rsc_location", id);
        cx.report(Finding::new(subject, role.span(), message).help("write the role in the rule"));
    }
}

/// Returns whether a role has the same effect as no role.
fn matches_any_role(role: Role) -> bool {
    matches!(role, Role::Started | Role::Unpromoted)
}
