//! `acl-user-without-role`: a user or group in the ACLs has no permissions

use cib_model::cib::AclRole;
use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "acl-user-without-role",
    area: Area::Acls,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A user or group in the ACLs has no permissions",
    why: "With `enable-acl`, a user can do only what its roles allow. Without a role, or with roles that \
          allow nothing, every command fails with \"Permission denied\".",
    remedy: "Assign a role with permissions, or remove the entry.",
    references: &[references::ACLS],
    bad: &[
        Example::new(
            "No role",
            r#"<acls>
  <acl_target id="«alice»"/>
</acls>
"#,
        ),
        Example::new(
            "A role without permissions",
            r#"<acls>
  <acl_role id="readers"/>
  <acl_target id="«alice»"><role id="readers"/></acl_target>
</acls>
"#,
        ),
    ],
    good: &[Example::new(
        "A role with permissions",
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

    let roles: HashMap<_, _> = acls
        .roles
        .iter()
        .filter_map(|role| Some((role.id.as_ref()?.as_str(), role)))
        .collect();
    let empty = |role: &AclRole<'_>| {
        role.permissions.is_empty()
            && role.read.is_empty()
            && role.write.is_empty()
            && role.deny.is_empty()
    };

    for (subjects, kind) in [(&acls.targets, "acl_target"), (&acls.groups, "acl_group")] {
        // All entries for a user apply together.
        let mut rights: HashMap<&str, (bool, cib_model::Span)> = HashMap::new();
        let mut order = Vec::new();
        for subject in subjects {
            let Some(id) = subject.name.as_ref().or(subject.id.as_ref()) else {
                continue;
            };

            let mut names = subject.roles.iter().filter_map(|role| role.id.as_ref());
            // Another rule reports roles that do not exist.
            let has = names.any(|name| roles.get(name.as_str()).is_none_or(|role| !empty(role)));
            let entry = rights.entry(id.as_str()).or_insert_with(|| {
                order.push(id.as_str());
                (false, id.span())
            });
            entry.0 |= has;
        }

        for name in order {
            let Some((false, span)) = rights.get(name) else {
                continue;
            };

            let message = format!(
                "{} has no ACL role with permissions: all cluster commands fail with \"Permission denied\"",
                quote_value(name)
            );
            cx.report(
                Finding::new(Subject::new(kind, name), *span, message)
                    .help("assign a role with permissions, or remove the entry"),
            );
        }
    }
}
