//! `acl-role-unused`: an ACL role is not assigned to any user or group

use cib_model::cib::Attr;
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "acl-role-unused",
    area: Area::Acls,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An ACL role is not assigned to any user or group",
    why: "A role has no effect until an `<acl_target>` or `<acl_group>` refers to it. Either the role is no \
          longer needed, or its users were forgotten.",
    remedy: "Assign the role to a user or group, or remove it.",
    references: &[references::ACLS],
    bad: &[Example::new(
        "An unused role",
        r#"<acls>
  <acl_role id="«operators»">
    <acl_permission id="p" kind="write" xpath="//constraints"/>
  </acl_role>
  <acl_role id="readers">
    <acl_permission id="q" kind="read" xpath="/cib"/>
  </acl_role>
  <acl_target id="alice"><role id="readers"/></acl_target>
</acls>
"#,
    )],
    good: &[Example::new(
        "A user has the role",
        r#"<acls>
  <acl_role id="readers">
    <acl_permission id="q" kind="read" xpath="/cib"/>
  </acl_role>
  <acl_target id="alice"><role id="readers"/></acl_target>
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

    let references = acls
        .targets
        .iter()
        .chain(&acls.groups)
        .flat_map(|it| &it.roles);
    let in_users = acls.users.iter().flat_map(|it| &it.role_refs);
    let used: HashSet<_> = references
        .chain(in_users)
        .filter_map(|role| role.id.as_ref())
        .map(Attr::as_str)
        .collect();
    if used.is_empty() {
        return;
    }

    for role in &acls.roles {
        let Some(id) = role.id.as_ref().filter(|id| !used.contains(id.as_str())) else {
            continue;
        };

        let message = format!(
            "the ACL role {} is not assigned to any user or group",
            quote_value(id.as_str())
        );
        cx.report(
            Finding::new(Subject::new("acl_role", id.as_str()), id.span(), message)
                .help("assign the role to a user or group, or remove it"),
        );
    }
}
