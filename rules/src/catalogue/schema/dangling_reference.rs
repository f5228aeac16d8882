//! `dangling-reference`: a reference to an id that does not exist

use cib_model::cib::{Attr, Resource};
use cib_model::internal::suggest_name;
use cib_model::schema::{Owner, Problem};

use crate::prelude::*;
use crate::shared::schema;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "dangling-reference",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A reference names an id that does not exist",
    why: schema::REJECTED,
    remedy: "Correct the id, or remove the reference.",
    references: &[references::SCHEMA],
    bad: &[Example::new(
        "A misspelt ACL role",
        r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources><primitive id="reader" class="systemd" type="nginx"/></resources>
  <constraints/>
  <acls>
    <acl_role id="readers"><acl_permission id="all" kind="read" xpath="/cib"/></acl_role>
    <acl_target id="alice"><role id="«reder»"/></acl_target>
  </acls>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A resource that exists",
        r#"<configuration>
  <crm_config/>
  <nodes/>
  <resources><primitive id="web" class="systemd" type="nginx"/></resources>
  <constraints><rsc_location id="prefer" rsc="web" node="alice" score="100"/></constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cib = cx.cluster.cib;
    let tops = cib.resources().filter_map(Resource::id);
    let primitives = cib.primitives().filter_map(|it| it.id.as_ref());
    let tags = cib.tags().filter_map(|it| it.id.as_ref());
    let resources: Vec<&str> = tops
        .chain(primitives)
        .chain(tags)
        .map(Attr::as_str)
        .collect();
    let templates: Vec<&str> = cib
        .templates()
        .filter_map(|it| it.id.as_ref())
        .map(Attr::as_str)
        .collect();
    let acls = cib.configuration.iter().filter_map(|it| it.acls.as_ref());
    let roles: Vec<&str> = acls
        .flat_map(|it| &it.roles)
        .filter_map(|it| it.id.as_ref())
        .map(Attr::as_str)
        .collect();

    let mut suggestions = SuggestionBudget::new();
    for violation in &cx.judgement.violations {
        let Problem::DanglingReference { id, name } = &violation.problem else {
            continue;
        };

        let message = format!(
            "{} {}, which does not exist",
            describe_reference(&violation.owner, name),
            quote_value(id)
        );
        let ids = match (violation.owner.name, *name) {
            ("role" | "role_ref", _) => roles.as_slice(),
            (_, "template") => templates.as_slice(),
            (_, "id-ref") => &[],
            _ => resources.as_slice(),
        };
        let meant = suggestions.find(|| suggest_name(id, ids.iter().copied()));
        let finding = schema::finding(violation, message).plural(format!(
            "elements refer to {}, which does not exist",
            quote_value(id)
        ));
        cx.report(match meant {
            Some(meant) => finding.did_you_mean(meant),
            None => finding.help(format!(
                "correct or remove the reference to {}",
                quote_value(id)
            )),
        });
    }
}

/// Describes the reference in an attribute up to its target, such as "the resource `db` uses the template".
fn describe_reference(owner: &Owner<'_>, attribute: &str) -> String {
    let noun = match owner.name {
        // The id of these elements is the reference itself.
        "role" | "role_ref" => return "an ACL user or group has the role".to_owned(),
        "resource_ref" => return "a resource set contains the resource".to_owned(),
        "obj_ref" => return "a tag contains".to_owned(),
        "primitive" => "resource".to_owned(),
        "rsc_location" => "location constraint".to_owned(),
        "rsc_colocation" => "colocation".to_owned(),
        "rsc_order" => "order constraint".to_owned(),
        "rsc_ticket" => "ticket constraint".to_owned(),
        "acl_permission" => "ACL permission".to_owned(),
        tag => format!("{} element", quote_value(tag)),
    };
    let verb = match attribute {
        "template" => "uses the template",
        "rsc" | "with-rsc" | "first" | "then" => "refers to the resource",
        _ => "refers to the id",
    };
    if owner.id.is_empty() {
        format!("the {noun} {verb}")
    } else {
        format!("the {noun} {} {verb}", quote_value(&owner.id))
    }
}
