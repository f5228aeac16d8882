//! `acls-without-users`: `enable-acl` is `true`, but no user has an ACL role

use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "acls-without-users",
    area: Area::Acls,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`enable-acl` is `true`, but no user has an ACL role",
    why: "With `enable-acl=true`, a user without a role cannot even read the configuration: every command \
          fails with \"Permission denied\". Only `root` and `hacluster` keep their access.",
    remedy: "Add an `<acl_target>` or `<acl_group>` with a role for everyone who works with the cluster, or \
          set `enable-acl` to `false`.",
    references: &[references::ACLS],
    bad: &[Example::new(
        "No ACLs",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="o" name="enable-acl" value="«true»"/>
    </cluster_property_set>
  </crm_config>
  <nodes/>
  <resources/>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A user with a role",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="o" name="enable-acl" value="true"/>
    </cluster_property_set>
  </crm_config>
  <nodes/>
  <resources/>
  <constraints/>
  <acls>
    <acl_role id="readers">
      <acl_permission id="readers-all" kind="read" xpath="/cib"/>
    </acl_role>
    <acl_target id="alice"><role id="readers"/></acl_target>
  </acls>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // A single section does not show what the other sections contain.
    if !cluster.knows_resources() {
        return;
    }
    let Some(option) = cluster.option("enable-acl").filter(|it| !it.conditional) else {
        return;
    };

    let configuration = cluster.cib.configuration.as_ref();
    let lists = configuration.and_then(|it| it.acls.as_ref());
    let has_users = lists.is_some_and(|acls| {
        let mut subjects = acls.targets.iter().chain(&acls.groups);
        subjects.any(|it| !it.roles.is_empty()) || !acls.users.is_empty()
    });
    if has_users || Boolean::read(option.value.as_str()) != Ok(true) {
        return;
    }

    let message = "`enable-acl` is `true`, but no user has an ACL role: only `root` and `hacluster` can \
                   still read the configuration";
    cx.report(
        Finding::for_option(&option, message).help(
            "add an `<acl_target>` with a role for each user, or set `enable-acl` to `false`",
        ),
    );
}
