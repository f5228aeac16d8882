//! `acl-writes-everything`: an ACL role can write everything, which gives its users root access

use cib_model::cib::{AclPermission, AclRole, Attr};
use cib_model::xml::xpath_steps;
use foldhash::{HashMap, HashMapExt as _, HashSet};

use crate::prelude::*;

/// Elements for which write access amounts to root access on every node: resource agents run as root, and ACLs can
/// grant any other permission.
const ROOT_EQUIVALENT_ELEMENTS: [&str; 5] = ["cib", "configuration", "resources", "acls", "*"];

pub(crate) const RULE: Rule = Rule {
    id: "acl-writes-everything",
    area: Area::Acls,
    category: Category::Security,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An ACL role can write everything, which gives its users root access",
    why: "A user who can write resources can run any program as root on every node, through an agent. A \
          user who can write ACLs can assign all other permissions. Such a role is right only for \
          administrators who have root access anyway.",
    remedy: "Limit write access to the resources, meta-attributes or constraints that a user has to change, \
          by XPath or by id. Otherwise, assign the role only to users who have root access anyway.",
    references: &[references::ACLS],
    bad: &[
        Example::new(
            "Write access to the whole CIB",
            r#"<acls>
  <acl_role id="operators">
    <acl_permission id="all" kind="write" xpath="«/cib»"/>
  </acl_role>
  <acl_target id="alice"><role id="operators"/></acl_target>
</acls>
"#,
        ),
        Example::new(
            "Write access to all resources",
            r#"<acls>
  <acl_role id="operators">
    <acl_permission id="all" kind="write" xpath="«/cib/configuration/resources»"/>
  </acl_role>
  <acl_group id="helpers"><role id="operators"/></acl_group>
</acls>
"#,
        ),
    ],
    good: &[Example::new(
        "Write access to one resource",
        r#"<acls>
  <acl_role id="operators">
    <acl_permission id="one" kind="write" xpath="//primitive[@id='vip']/meta_attributes"/>
  </acl_role>
  <acl_target id="alice"><role id="operators"/></acl_target>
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

    let mut users: HashMap<&str, &Attr<'_>> = HashMap::new();
    for subject in acls.targets.iter().chain(&acls.groups) {
        let roles = subject.roles.iter().filter_map(|role| role.id.as_ref());
        for (role, id) in roles.zip(std::iter::repeat(&subject.id)) {
            if let Some(id) = id {
                users.entry(role.as_str()).or_insert(id);
            }
        }
    }

    let mut findings = Vec::new();
    for role in &acls.roles {
        let Some(id) = &role.id else { continue };
        let Some(user) = users.get(id.as_str()) else {
            continue;
        };

        let denied = denied_elements(role);
        for permission in &role.permissions {
            let Some(what) = root_equivalent_write(permission) else {
                continue;
            };

            let is_kept = denied.contains("resources") && denied.contains("acls");
            if is_kept || denied.contains(what.1) {
                continue;
            }

            let message = format!(
                "the ACL role {} can write {}, which gives root access on every node",
                quote_value(id.as_str()),
                quote_value(what.0.as_str()),
            );
            findings.push(
                Finding::new(
                    Subject::new("acl_role", id.as_str()),
                    what.0.span(),
                    message,
                )
                .related(user.span(), "has the role")
                .help("limit write access to what the users have to change"),
            );
        }
    }

    for finding in findings {
        cx.report(finding);
    }
}

/// Returns the selector and the element name if the permission grants write access that amounts to root access.
fn root_equivalent_write<'c>(permission: &'c AclPermission<'_>) -> Option<(&'c Attr<'c>, &'c str)> {
    let kind = permission.kind.as_ref()?;
    if kind.as_str() != "write" || permission.attribute.is_some() {
        return None;
    }
    let named = permission
        .xpath
        .as_ref()
        .or(permission.object_type.as_ref())?;
    let what = target_element(permission)?;
    ROOT_EQUIVALENT_ELEMENTS
        .contains(&what)
        .then_some((named, what))
}

/// Returns the name of the element that a permission applies to, or `*` for the root.
fn target_element<'c>(permission: &'c AclPermission<'_>) -> Option<&'c str> {
    if let Some(kind) = &permission.object_type {
        return Some(kind.as_str());
    }
    let steps = xpath_steps(permission.xpath.as_ref()?.as_str())?;
    Some(steps.last().map_or("*", |(step, _)| *step))
}

fn denied_elements<'c>(role: &'c AclRole<'_>) -> HashSet<&'c str> {
    let permissions = role.permissions.iter();
    let denied = permissions.filter(|it| it.kind.as_ref().is_some_and(|it| it.as_str() == "deny"));
    denied.filter_map(target_element).collect()
}
