//! `acl-permission-overridden`: an ACL role allows and denies access to the same element

use cib_model::cib::{AclPermission, Attr};
use foldhash::HashMap;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "acl-permission-overridden",
    area: Area::Acls,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An ACL role allows and denies access to the same element",
    why: "If permissions allow and deny access to the same element, the denial always wins, whatever their \
          order. The permission that allows access has no effect.",
    remedy: "Remove one of the permissions, or limit the denial to a part of the element.",
    references: &[references::ACLS],
    bad: &[
        Example::new(
            "`write` and `deny` for the same element",
            r#"<acls>
  <acl_role id="r">
    <acl_permission id="p" kind="«write»" xpath="//constraints"/>
    <acl_permission id="q" kind="deny" xpath="//constraints"/>
  </acl_role>
</acls>
"#,
        ),
        Example::new(
            "The denial comes first",
            r#"<acls>
  <acl_role id="r">
    <acl_permission id="q" kind="deny" object-type="nvpair"/>
    <acl_permission id="p" kind="«read»" object-type="nvpair"/>
  </acl_role>
</acls>
"#,
        ),
    ],
    good: &[Example::new(
        "The denial applies to a part of the element",
        r#"<acls>
  <acl_role id="r">
    <acl_permission id="p" kind="write" xpath="//constraints"/>
    <acl_permission id="q" kind="deny" xpath="//constraints/rsc_ticket"/>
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

    let mut findings = Vec::new();
    for role in &acls.roles {
        let kind = |it: &AclPermission<'_>| it.kind.as_ref().map(|kind| kind.as_str().to_owned());
        let permissions = role.permissions.iter();
        let denials: HashMap<_, _> = permissions
            .filter(|it| kind(it).as_deref() == Some("deny"))
            .map(|it| (selecting_attributes(it), it))
            .collect();
        let allowing = role
            .permissions
            .iter()
            .filter(|it| kind(it).as_deref() != Some("deny"));

        for permission in allowing {
            let (Some(kind), Some(denial)) = (
                &permission.kind,
                denials.get(&selecting_attributes(permission)),
            ) else {
                continue;
            };

            let id = role.id();
            let message = format!(
                "the ACL role {} allows and denies {} access to the same element: the denial wins",
                quote_value(id),
                kind.as_str(),
            );
            let place = denial.kind.as_ref().map_or(denial.place.tag, Attr::span);
            findings.push(
                Finding::new(Subject::new("acl_role", id), kind.span(), message)
                    .related(place, "denied here")
                    .help(format!("remove one of the two permissions from {}, or limit the denial to a part of the element", quote_value(id))),
            );
        }
    }

    for finding in findings {
        cx.report(finding);
    }
}

/// Returns the attributes that select the elements that a permission applies to.
fn selecting_attributes<'p>(permission: &'p AclPermission<'_>) -> [Option<&'p str>; 4] {
    let text = |attr: &'p Option<Attr<'_>>| attr.as_ref().map(Attr::as_str);
    let reference = permission.reference.as_ref().map(Attr::as_str);
    [
        text(&permission.xpath),
        reference,
        text(&permission.object_type),
        text(&permission.attribute),
    ]
}
