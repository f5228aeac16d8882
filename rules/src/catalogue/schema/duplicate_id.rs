//! `duplicate-id`: two elements with the same id

use cib_model::schema::{Problem, RelatedRole};

use crate::prelude::*;
use crate::shared::schema;

pub(crate) const RULE: Rule = Rule {
    id: "duplicate-id",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Two elements have the same id",
    why: schema::REJECTED,
    remedy: "Change one of the two ids, and correct the references to it. Ids must be unique in the \
             whole configuration, not only among resources.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "A copied resource",
            r#"<resources>
  <primitive id="web" class="systemd" type="nginx"/>
  <primitive id="«web»" class="systemd" type="nginx"/>
</resources>
"#,
        ),
        Example::new(
            "A set of cluster options and a resource",
            r#"<configuration>
  <crm_config><cluster_property_set id="web"/></crm_config>
  <nodes/>
  <resources><primitive id="«web»" class="systemd" type="nginx"/></resources>
  <constraints/>
</configuration>
"#,
        ),
    ],
    good: &[Example::new(
        "Unique ids",
        r#"<resources>
  <primitive id="web-1" class="systemd" type="nginx"/>
  <primitive id="web-2" class="systemd" type="nginx"/>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    reports_conflict: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for violation in &cx.judgement.violations {
        let Problem::DuplicateId { id } = &violation.problem else {
            continue;
        };

        let copies = violation
            .related
            .iter()
            .filter(|related| related.role == RelatedRole::Copy);
        let message = match copies.count() {
            0 => format!("the id {} is already in use", quote_value(id)),
            copies => format!(
                "the id {} is already in use, and so are {copies} more ids in this element",
                quote_value(id)
            ),
        };
        let help = "change one of the two ids, and correct the references to it";
        cx.report(schema::finding(violation, message).help(help));
    }
}
