//! `acls-not-enforced`: ACLs have no effect, because `enable-acl` is not `true`

use cib_model::cib::Attr;
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "acls-not-enforced",
    area: Area::Acls,
    category: Category::Security,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "ACLs have no effect, because `enable-acl` is not `true`",
    why: "Without `enable-acl=true`, Pacemaker ignores all ACLs. Every user in the group `haclient` can \
          read and change everything, including the passwords of fence devices.",
    remedy: "Set `enable-acl` to `true`, or remove the ACLs.",
    references: &[references::ACLS, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "`enable-acl` is not set",
        r#"<configuration>
  <crm_config></crm_config>
  <nodes/>
  <resources/>
  <constraints/>
  <acls>
    <acl_role id="readers">
      <acl_permission id="readers-all" kind="read" xpath="/cib"/>
    </acl_role>
    <«acl_target» id="alice"><role id="readers"/></acl_target>
  </acls>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`enable-acl` is `true`",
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
    let configuration = cluster.cib.configuration.as_ref();
    let Some(acls) = configuration.and_then(|it| it.acls.as_ref()) else {
        return;
    };

    let mut subjects = acls.targets.iter().chain(&acls.groups);
    let Some(first) = subjects
        .find(|it| !it.roles.is_empty())
        .filter(|_| cluster.knows_options())
    else {
        return;
    };

    let option = cluster.option("enable-acl");
    let is_on = |value: &str| Boolean::read(value) == Ok(true);
    if option.is_some_and(|it| it.conditional || is_on(it.value.as_str())) {
        return;
    }

    let place = option.map_or(first.place.tag, |it| it.value.span());
    let state = match option {
        Some(option) => format!("is {}", quote_value(option.value.as_str())),
        None => "is not set".to_owned(),
    };
    let user = first.name.as_ref().map(Attr::as_str);
    let user = user
        .or(first.id.as_ref().map(Attr::as_str))
        .unwrap_or_default();
    let message = format!(
        "`enable-acl` {state}: Pacemaker ignores all ACLs, for example those of {}",
        quote_value(user)
    );
    let mut finding = Finding::new(Subject::new("option", "enable-acl"), place, message)
        .affects_all("option", ["enable-acl"])
        .help("set `enable-acl` to `true`, or remove the ACLs");
    if option.is_some() {
        finding = finding.related(first.place.tag, "Pacemaker ignores this ACL");
    }
    cx.report(finding);
}
