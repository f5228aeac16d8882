//! `acl-user-unrestricted`: ACLs do not restrict `root` and `hacluster`

use cib_model::cib::Attr;
use cib_model::internal::UNRESTRICTED_USERS;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "acl-user-unrestricted",
    area: Area::Acls,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "ACLs do not restrict `root` and `hacluster`",
    why: "`root` and `hacluster` can always read and write everything, because the daemons of the cluster \
          run as these users. Their ACL roles have no effect.",
    remedy: "Remove the entry, and give administrators separate users in the group `haclient`.",
    references: &[references::ACLS],
    bad: &[Example::new(
        "A read-only role for `hacluster`",
        r#"<acls>
  <acl_role id="readers">
    <acl_permission id="q" kind="read" xpath="/cib"/>
  </acl_role>
  <acl_target id="«hacluster»"><role id="readers"/></acl_target>
</acls>
"#,
    )],
    good: &[Example::new(
        "A separate user",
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

    for target in &acls.targets {
        let name: Option<&Attr<'_>> = target.name.as_ref().or(target.id.as_ref());
        let Some(name) = name.filter(|name| UNRESTRICTED_USERS.contains(&name.as_str())) else {
            continue;
        };

        let message = format!(
            "the ACL roles of {} have no effect: ACLs do not restrict this user",
            quote_value(name.as_str())
        );
        cx.report(
            Finding::new(
                Subject::new("acl_target", name.as_str()),
                name.span(),
                message,
            )
            .help(format!(
                "remove the ACL entry of {}, and assign its roles to other users",
                quote_value(name.as_str())
            )),
        );
    }
}
