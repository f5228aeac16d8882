//! Parses ACL roles, such as `role r read xpath:"//nodes" write meta:db`, and their assignment to users and groups.

use super::common::body;
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::values::implied;
use crate::readers::draft::{Element, SpannedText};
use crate::text::{Span, SyntaxError};

const RIGHTS: [&str; 3] = ["read", "write", "deny"];

/// The ACL element names to use. Schemas before 2.0 have different ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum AclSyntax {
    Old,
    New,
}

pub(in crate::readers) fn parse_role(
    cursor: &mut Cursor<'_>,
    span: Span,
    syntax: AclSyntax,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut role = Element::new("acl_role", span).with("id", id.clone());
    let description = cursor.span();
    if let Some(value) = body::parse_description(cursor) {
        role.set("description", description, value);
    }
    parse_permissions(cursor, &mut role, id.text(), syntax)?;
    Ok(role)
}

/// Parses `acl_target bob r1 r2` or `acl_group`.
pub(in crate::readers) fn parse_target(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    span: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut target = Element::new(tag, span).with("id", id.clone());
    while let Some(role) = cursor.next() {
        target.push(Element::new("role", role.span()).with("id", role.clone()));
    }
    Ok(target)
}

/// Parses `user bob role:r1`, or a user with its own permissions. Only schemas before 2.0 support this.
pub(in crate::readers) fn parse_user(
    cursor: &mut Cursor<'_>,
    span: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut user = Element::new("acl_user", span).with("id", id.clone());
    while let Some(word) = cursor.next_if(|word| word.starts_with("role:")) {
        let role = word.slice("role:".len()..word.text().len());
        user.push(Element::new("role_ref", word.span()).with("id", role));
    }
    parse_permissions(cursor, &mut user, id.text(), AclSyntax::Old)?;
    Ok(user)
}

fn parse_permissions(
    cursor: &mut Cursor<'_>,
    owner: &mut Element,
    id: &str,
    syntax: AclSyntax,
) -> Result<(), SyntaxError> {
    while cursor.peek().is_some() {
        let Some(right) =
            cursor.next_if(|word| RIGHTS.iter().any(|it| it.eq_ignore_ascii_case(word)))
        else {
            return Err(cursor.expected_error("`read`, `write` or `deny`"));
        };
        if cursor.is_keyword(&RIGHTS) || cursor.peek().is_none() {
            return Err(cursor.expected_error("what the permission is for"));
        }

        while let Some(word) = cursor.next_if(|word| !RIGHTS.contains(&word)) {
            let mut permission = new_permission(right, syntax).with_default_id(format!("{id}-0"));
            set_permission_target(&mut permission, word, syntax);
            // `attr:NAME` qualifies the preceding word, so both form one permission.
            if let Some(attribute) =
                cursor.next_if(|next| is_attribute(next) && !is_attribute(word.text()))
            {
                set_permission_target(&mut permission, attribute, syntax);
            }
            owner.push(permission);
        }
    }
    Ok(())
}

fn new_permission(right: &SpannedText, syntax: AclSyntax) -> Element {
    let span = right.span();
    let kind = right.text().to_ascii_lowercase();
    match (syntax, &*kind) {
        (AclSyntax::Old, "read") => Element::new("read", span),
        (AclSyntax::Old, "write") => Element::new("write", span),
        (AclSyntax::Old, _) => Element::new("deny", span),
        (AclSyntax::New, _) => {
            Element::new("acl_permission", span).with("kind", implied(&kind, span))
        }
    }
}

fn is_attribute(word: &str) -> bool {
    word.starts_with("attr:") || word.starts_with("attribute:")
}

/// Sets the target of a permission from `xpath:X`, `ref:ID`, `type:ELEMENT`, `attr:NAME` or a shortcut.
fn set_permission_target(permission: &mut Element, word: &SpannedText, syntax: AclSyntax) {
    let is_old = syntax == AclSyntax::Old;
    if let Some((kind, value)) = word.split_once(':') {
        let name = match kind.text() {
            "xpath" => Some("xpath"),
            "ref" => Some(if is_old { "ref" } else { "reference" }),
            "type" | "tag" => Some(if is_old { "tag" } else { "object-type" }),
            "attr" | "attribute" => Some("attribute"),
            _ => None,
        };
        if let Some(name) = name {
            return permission.set(name, kind.span(), value);
        }
    }
    let span = word.span();
    permission.set("xpath", span, implied(&expand_shortcut(word.text()), span));
}

/// Expands an ACL shortcut such as `meta:db` into its path expression.
fn expand_shortcut(word: &str) -> String {
    let mut parts = word.splitn(3, ':');
    let kind = parts.next().unwrap_or_default();
    let object = parts.next();
    let name = parts.next();
    let pair = |name: Option<&str>| name.map(|name| format!("/nvpair[@name='{name}']"));
    let named = |path: &str, name| format!("{path}{}", pair(name).unwrap_or_default());
    let of_resource = |tag: &str| {
        let resource = object.unwrap_or_default();
        named(&format!("//primitive[@id='{resource}']/{tag}"), name)
    };
    let of_node = |path: &str| match object {
        Some(node) => format!("{path}[@uname='{node}']"),
        None => path.to_owned(),
    };
    match kind {
        "meta" => of_resource("meta_attributes"),
        "params" => of_resource("instance_attributes"),
        "utilization" => of_resource("utilization"),
        "location" => {
            let resource = object.unwrap_or_default();
            format!("//rsc_location[@id='cli-prefer-{resource}' and @rsc='{resource}']")
        }
        "property" => named("//crm_config/cluster_property_set", object),
        "nodeattr" => named("//nodes/node/instance_attributes", object),
        "nodeutil" => of_node("//nodes/node/utilization"),
        "node" => of_node("//nodes/node"),
        "status" => "/cib/status".to_owned(),
        "cib" => "/cib".to_owned(),
        _ => word.to_owned(),
    }
}
