//! `location-rule-role-invalid`: a rule of a location constraint has an invalid role

use cib_model::text::{quote_value, suggest};
use cib_model::value::{Role, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-rule-role-invalid",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A rule of a location constraint has an invalid role",
    why: "Pacemaker logs an error and ignores a rule with an unknown role. The schema does not check the \
          role.",
    remedy: "Write `Promoted`, `Unpromoted`, `Started` or `Stopped`, or remove the role.",
    references: &[references::RULES],
    bad: &[Example::new(
        "A misspelt role",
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
    <rsc_location id="db-where" rsc="db-clone">
      <rule id="db-where-rule" score="-INFINITY" role="«Promotd»">
        <expression id="db-where-expression" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    good: &[Example::new(
        "A valid role",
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
    <rsc_location id="db-where" rsc="db-clone">
      <rule id="db-where-rule" score="-INFINITY" role="Promoted">
        <expression id="db-where-expression" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for location in cx.cluster.cib.locations() {
        for rule in &location.rules {
            let Some(role) = &rule.role else { continue };
            if Role::read(role.as_str()).is_ok() {
                continue;
            }

            let id = location.id();
            let message = format!(
                "the role {} in a rule of the location constraint {} is invalid: Pacemaker ignores the rule",
                quote_value(role.as_str()),
                quote_value(id)
            );
            let roles = ["Promoted", "Unpromoted", "Started", "Stopped"];
            let help = match suggest(role.as_str(), roles.into_iter()) {
                Some(meant) => format!("did you mean `{meant}`?"),
                None => "write `Promoted`, `Unpromoted`, `Started` or `Stopped`".to_owned(),
            };
            let subject = Subject::new("rsc_location", id);
            cx.report(Finding::new(subject, role.span(), message).help(help));
        }
    }
}
