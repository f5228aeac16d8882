//! Access control lists: roles, permissions, users and groups.

use crate::cib::element::elements;
use crate::value::{Id, IdRef, Text};

elements! {
    /// The `<acls>` section.
    Acls {
        attributes {}
        children {
            roles: many AclRole = "acl_role",
            targets: many AclSubject = "acl_target",
            groups: many AclSubject = "acl_group",
            users: many AclUser = "acl_user",
        }
    }

    /// An `<acl_role>`: a named set of permissions.
    AclRole {
        attributes {
            id: Id = "id",
            description: Text = "description",
        }
        children {
            permissions: many AclPermission = "acl_permission",
            read: many AclRight = "read",
            write: many AclRight = "write",
            deny: many AclRight = "deny",
        }
    }

    /// An `<acl_permission>`: grants or denies access to a part of the CIB.
    AclPermission {
        attributes {
            id: Id = "id",
            kind: Text = "kind",
            xpath: Text = "xpath",
            reference: IdRef = "reference",
            object_type: Text = "object-type",
            attribute: Text = "attribute",
            description: Text = "description",
        }
        children {}
    }

    /// A system user (`<acl_target>`) or group (`<acl_group>`) with its roles.
    AclSubject {
        attributes {
            /// Plain text on `<acl_target>`, an XML ID on `<acl_group>`.
            id: Text = "id",
            name: Text = "name",
        }
        children {
            roles: many RoleRef = "role",
        }
    }

    /// A reference to an ACL role.
    RoleRef {
        attributes {
            id: IdRef = "id",
        }
        children {}
    }

    /// An `<acl_user>`, from schemas before 2.0.
    AclUser {
        attributes {
            id: Id = "id",
        }
        children {
            role_refs: many RoleRef = "role_ref",
            read: many AclRight = "read",
            write: many AclRight = "write",
            deny: many AclRight = "deny",
        }
    }

    /// A `<read>`, `<write>` or `<deny>` permission, from schemas before 2.0.
    AclRight {
        attributes {
            id: Id = "id",
            tag: Text = "tag",
            reference: IdRef = "ref",
            xpath: Text = "xpath",
            attribute: Text = "attribute",
        }
        children {}
    }
}
