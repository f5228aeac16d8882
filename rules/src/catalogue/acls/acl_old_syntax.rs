//! `acl-old-syntax`: the ACLs use the syntax of schemas before 2.0

use cib_model::Version;
use cib_model::analysis::Upgrade;
use cib_model::cib::{AclRight, AclUser, Attr};

use crate::prelude::*;

/// The first schema with the new ACL syntax.
const NEW_SYNTAX_SCHEMA: Version = Version::new(2, 0, 0);
const REMOVED: Version = Version::new(3, 0, 0);

const HELP: &str = "run `cibadmin --upgrade`, and check the ACL roles afterwards";

pub(crate) const RULE: Rule = Rule {
    id: "acl-old-syntax",
    area: Area::Acls,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The ACLs use the syntax of schemas before 2.0",
    why: "The upgrade from a schema before 2.0 replaces `<acl_user>` with `<acl_target>`, `<role_ref>` with \
          `<role>`, and `<read>`, `<write>` and `<deny>` with `<acl_permission>`. A user with permissions \
          of its own gets a role for them. A permission with `ref` and `attribute` loses the attribute, and \
          then applies to the whole element. Without the upgrade, Pacemaker 3.0 ignores the old elements.",
    remedy: "Run `cibadmin --upgrade`, and check the roles afterwards, especially permissions for a single \
          attribute.",
    references: &[references::ACLS, references::UPGRADE_TO_2],
    bad: &[Example::new(
        "A permission in the old syntax",
        r#"<cib validate-with="pacemaker-1.2" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources/>
    <constraints/>
    <acls>
      <acl_role id="watcher">
        <«read» id="watcher-all" xpath="/cib"/>
      </acl_role>
    </acls>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 1, 5))],
    good: &[Example::new(
        "A permission in the current syntax",
        r#"<cib validate-with="pacemaker-2.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources/>
    <constraints/>
    <acls>
      <acl_role id="watcher">
        <acl_permission id="watcher-all" kind="read" xpath="/cib"/>
      </acl_role>
    </acls>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning, Severity::Error],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let affected =
        |upgrade: &Upgrade| upgrade.transforms(NEW_SYNTAX_SCHEMA) || upgrade.reaches(REMOVED);
    let Some(upgrade) = cx.upgrade.filter(affected) else {
        return;
    };

    let configuration = cx.cluster.cib.configuration.as_ref();
    let Some(acls) = configuration.and_then(|c| c.acls.as_ref()) else {
        return;
    };

    for role in &acls.roles {
        for (kind, right) in rights_with_kinds(&role.read, &role.write, &role.deny) {
            cx.report(permission_finding(upgrade, kind, right));
        }
    }

    for user in &acls.users {
        cx.report(user_finding(upgrade, user));
        let own = rights_with_kinds(&user.read, &user.write, &user.deny);
        for (kind, right) in own.filter(|(_, right)| lost_attribute(right).is_some()) {
            cx.report(permission_finding(upgrade, kind, right));
        }
    }
}

fn rights_with_kinds<'r>(
    read: &'r [AclRight<'r>],
    write: &'r [AclRight<'r>],
    deny: &'r [AclRight<'r>],
) -> impl Iterator<Item = (&'static str, &'r AclRight<'r>)> {
    let read = read.iter().map(|right| ("read", right));
    let write = write.iter().map(|right| ("write", right));
    read.chain(write)
        .chain(deny.iter().map(|right| ("deny", right)))
}

/// Creates the finding for an `<acl_user>`, with its roles and permissions as related locations.
fn user_finding(upgrade: Upgrade, user: &AclUser<'_>) -> Finding {
    let id = user.id();
    let message = if upgrade.transforms(NEW_SYNTAX_SCHEMA) {
        format!(
            "the upgrade replaces the `<acl_user>` {} with an `<acl_target>`",
            quote_value(id)
        )
    } else {
        format!(
            "the `<acl_user>` {} has no effect in Pacemaker {REMOVED} and later",
            quote_value(id)
        )
    };

    let mut finding = Finding::new(Subject::new("acl_user", id), user.place.tag, message)
        .severity(severity(upgrade))
        .help(HELP);
    for reference in &user.role_refs {
        finding = finding.related(reference.place.tag, "becomes a `<role>`");
    }
    for (_, right) in rights_with_kinds(&user.read, &user.write, &user.deny) {
        finding = finding.related(right.place.tag, "moves to a separate role");
    }
    finding
}

fn permission_finding(upgrade: Upgrade, kind: &'static str, right: &AclRight<'_>) -> Finding {
    let id = right.id();
    let subject = Subject::new(kind, id);
    if let Some(attribute) = lost_attribute(right).filter(|_| upgrade.transforms(NEW_SYNTAX_SCHEMA))
    {
        let message = format!(
            "the upgrade removes `attribute` from the permission {}, which then applies to the whole element {}",
            quote_value(id),
            quote_value(right.reference.as_ref().map_or("", Attr::as_str))
        );
        return Finding::new(subject, attribute.name_span(), message)
            .severity(Severity::Warning)
            .help("before the upgrade, select the attribute with `xpath` instead of `attribute`");
    }

    let message = if upgrade.transforms(NEW_SYNTAX_SCHEMA) {
        format!(
            "the upgrade replaces the permission {} with an `<acl_permission>`",
            quote_value(id)
        )
    } else {
        format!(
            "the permission {} has no effect in Pacemaker {REMOVED} and later",
            quote_value(id)
        )
    };
    Finding::new(subject, right.place.tag, message)
        .severity(severity(upgrade))
        .help(HELP)
}

/// Returns the `attribute` that the upgrade drops, because the new syntax does not allow it with a reference.
fn lost_attribute<'r>(right: &'r AclRight<'r>) -> Option<&'r Attr<'r>> {
    right
        .attribute
        .as_ref()
        .filter(|_| right.reference.is_some())
}

fn severity(upgrade: Upgrade) -> Severity {
    if upgrade.transforms(NEW_SYNTAX_SCHEMA) {
        Severity::Info
    } else {
        Severity::Error
    }
}
