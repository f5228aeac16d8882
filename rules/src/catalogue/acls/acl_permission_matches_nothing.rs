//! `acl-permission-matches-nothing`: an ACL permission can never match anything

use cib_model::cib::AclPermission;
use cib_model::schema::{element_names, is_element};
use cib_model::text::{quote_value, suggest};
use cib_model::xml::{xpath_problem, xpath_steps};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "acl-permission-matches-nothing",
    area: Area::Acls,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An ACL permission can never match anything",
    why: "A permission that matches nothing has no effect: access that it should allow stays denied and, \
          worse, access that it should deny stays allowed. An XPath that does not start with `/` matches \
          nothing.",
    remedy: "Start the XPath with `/` or `//`, close all brackets, and use the element names of the \
          configuration. `cibadmin --query --user NAME --show-access` shows the access of a user.",
    references: &[references::ACLS],
    bad: &[
        Example::new(
            "An XPath that does not start with `/`",
            r#"<acls>
  <acl_role id="r">
    <acl_permission id="p" kind="read" xpath="«cib/configuration»"/>
  </acl_role>
</acls>
"#,
        ),
        Example::new(
            "A bracket is not closed",
            r#"<acls>
  <acl_role id="r">
    <acl_permission id="p" kind="deny" xpath="«//nvpair[@name='passwd'»"/>
  </acl_role>
</acls>
"#,
        ),
    ],
    good: &[Example::new(
        "Valid XPaths",
        r#"<acls>
  <acl_role id="r">
    <acl_permission id="p" kind="read" xpath="/cib"/>
    <acl_permission id="q" kind="deny" xpath="//nvpair[@name='passwd']"/>
  </acl_role>
</acls>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let configuration = cx.cluster.cib.configuration.as_ref();
    let Some(acls) = configuration.and_then(|it| it.acls.as_ref()) else {
        return;
    };
    let permissions = acls.roles.iter().flat_map(|role| &role.permissions);
    let findings: Vec<_> = permissions.filter_map(check_permission).collect();
    for finding in findings {
        cx.report(finding);
    }
}

fn check_permission(permission: &AclPermission<'_>) -> Option<Finding> {
    let id = permission.id();
    let subject = Subject::new("acl_permission", id);
    // Another rule reports permissions with two selectors.
    let kind = permission.object_type.as_ref();
    if let Some(kind) = kind.filter(|_| permission.xpath.is_none()) {
        let name = kind.as_str();
        return (!is_element(name)).then(|| {
            let message = format!(
                "no element has the name {}: the ACL permission has no effect",
                quote_value(name)
            );
            Finding::new(subject, kind.span(), message).help(element_name_help(name))
        });
    }

    let xpath = permission.xpath.as_ref()?;
    let text = xpath.as_str();
    if let Some(problem) = xpath_problem(text) {
        let message = format!(
            "the XPath {} {problem}: the ACL permission has no effect",
            quote_value(text)
        );
        let place = xpath.visible_span();
        let help = "start the XPath with `/` or `//`, and test it with `cibadmin --query --xpath`";
        return Some(Finding::new(subject, place, message).help(help));
    }

    let steps = xpath_steps(text)?;
    let (name, part) = steps
        .into_iter()
        .find(|(name, _)| !name.contains('*') && !is_element(name))?;
    let message = format!(
        "no element has the name {}: the ACL permission has no effect",
        quote_value(name)
    );
    Some(Finding::new(subject, xpath.part(&part), message).help(element_name_help(name)))
}

fn element_name_help(name: &str) -> String {
    match suggest(name, element_names()) {
        Some(known) => format!("did you mean {}?", quote_value(known)),
        None => "name an element of the configuration".to_owned(),
    }
}
