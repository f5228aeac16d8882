//! Decides whether ACLs may have removed parts from a CIB that a user has queried. cibadmin does not report that.
//!
//! Source: `xml_acl_filtered_copy` in Pacemaker's `lib/common/acl.c`; tested with `cibadmin --query` and `CIB_user`.

use super::Cluster;
use crate::cib::{AclPermission, AclSubject, Acls, Attr};
use crate::xml::Root;

/// The users that ACLs do not restrict.
pub const UNRESTRICTED_USERS: [&str; 2] = ["root", "hacluster"];

/// The user whose ACLs apply to a query.
#[derive(Debug, Clone)]
pub struct AclUser {
    /// The name of the user, if it is known.
    pub name: Option<String>,
    /// The groups of the user, if they are known.
    pub groups: Option<Vec<String>>,
}

impl Cluster<'_> {
    /// Returns whether ACLs may have removed parts of the CIB.
    pub fn is_filtered(&self) -> bool {
        self.node_files.is_filtered
    }
}

/// Returns whether a CIB that this user has queried may lack parts.
pub fn may_be_filtered_for(cluster: &Cluster<'_>, user: &AclUser) -> bool {
    let name = user.name.as_deref();
    if cluster.parsed.root != Root::Cib
        || name.is_some_and(|name| UNRESTRICTED_USERS.contains(&name))
    {
        return false;
    }

    // A role can show single options. A reply without `dc-version`, which a running cluster has, may lack `enable-acl` too.
    let shows_options = cluster.option("dc-version").is_some();
    if !enables_acls(cluster) {
        return !shows_options && cluster.option("enable-acl").is_none();
    }
    let configuration = cluster.cib.configuration.as_ref();
    let acls = configuration.and_then(|configuration| configuration.acls.as_ref());
    !acls.is_some_and(|acls| may_read_everything(acls, user))
}

/// Records that ACLs may have removed parts of the CIB, so that a missing object or parameter proves nothing.
pub fn with_hidden_parts(mut cluster: Cluster<'_>) -> Cluster<'_> {
    cluster.node_files.is_filtered = true;
    cluster
}

/// Returns whether `enable-acl` is true, or may be.
pub fn enables_acls(cluster: &Cluster<'_>) -> bool {
    cluster.boolean_option("enable-acl", false) != Some(false)
}

/// Returns whether the visible roles of a user grant access to the whole CIB, and deny nothing.
fn may_read_everything(acls: &Acls<'_>, user: &AclUser) -> bool {
    let own = acls.targets.iter();
    let own = own.filter(|target| name_of(target) == user.name.as_deref());
    let mut subjects: Vec<_> = own.map(|target| (target, true)).collect();
    for group in &acls.groups {
        match &user.groups {
            Some(groups) if groups.iter().any(|own| name_of(group) == Some(own)) => {
                subjects.push((group, true));
            }
            Some(_) => {}
            // The user may be a member, so its denials count, and its grants do not.
            None => subjects.push((group, false)),
        }
    }

    let mut reads_root = false;
    for (subject, surely_applies) in subjects {
        for reference in &subject.roles {
            let id = reference.id.as_ref().map(Attr::as_str);
            let mut roles = acls.roles.iter();
            let Some(role) = roles.find(|role| role.id.as_ref().map(Attr::as_str) == id) else {
                return false;
            };
            for permission in &role.permissions {
                if !matches!(
                    permission.kind.as_ref().map(Attr::as_str),
                    Some("read" | "write")
                ) {
                    return false;
                }
                reads_root |= surely_applies && selects_root(permission);
            }
        }
    }
    reads_root
}

fn name_of<'s>(subject: &'s AclSubject<'_>) -> Option<&'s str> {
    subject
        .name
        .as_ref()
        .or(subject.id.as_ref())
        .map(Attr::as_str)
}

fn selects_root(permission: &AclPermission<'_>) -> bool {
    if let Some(xpath) = &permission.xpath {
        return matches!(xpath.as_str().trim(), "/cib" | "//cib" | "/*" | "//*");
    }
    let element = permission.object_type.as_ref().map(Attr::as_str);
    element == Some("cib") && permission.attribute.is_none()
}
