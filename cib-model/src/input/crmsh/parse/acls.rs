//! `role r read xpath:"//nodes" write meta:db`, and who has the role.

use super::common::body;
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::values::implied;
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError};

const RIGHTS: [&str; 3] = ["read", "write", "deny"];

/// How the elements are called: the schemas before 2.0 had others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input) enum Syntax {
    Old,
    New,
}

pub(in crate::input) fn role(
    cursor: &mut Cursor<'_>,
    place: Span,
    syntax: Syntax,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut role = Element::new("acl_role", place).with("id", id.clone());
    let description = cursor.place();
    if let Some(value) = body::description(cursor) {
        role.set("description", description, value);
    }
    permissions(cursor, &mut role, id.text(), syntax)?;
    Ok(role)
}

/// `acl_target bob r1 r2` and `acl_group`.
pub(in crate::input) fn target(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    place: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut target = Element::new(tag, place).with("id", id.clone());
    while let Some(role) = cursor.next() {
        target.push(Element::new("role", role.place()).with("id", role.clone()));
    }
    Ok(target)
}

/// `user bob role:r1`, or with permissions of its own: only schemas before 2.0 have it.
pub(in crate::input) fn user(cursor: &mut Cursor<'_>, place: Span) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut user = Element::new("acl_user", place).with("id", id.clone());
    while let Some(word) = cursor.next_if(|word| word.starts_with("role:")) {
        let role = word.part("role:".len()..word.text().len());
        user.push(Element::new("role_ref", word.place()).with("id", role));
    }
    permissions(cursor, &mut user, id.text(), Syntax::Old)?;
    Ok(user)
}

fn permissions(
    cursor: &mut Cursor<'_>,
    owner: &mut Element,
    id: &str,
    syntax: Syntax,
) -> Result<(), SyntaxError> {
    while cursor.peek().is_some() {
        let Some(right) =
            cursor.next_if(|word| RIGHTS.iter().any(|it| it.eq_ignore_ascii_case(word)))
        else {
            return Err(cursor.wrong("`read`, `write` or `deny`"));
        };
        if cursor.is_keyword(&RIGHTS) || cursor.peek().is_none() {
            return Err(cursor.wrong("what the permission is for"));
        }
        while let Some(word) = cursor.next_if(|word| !RIGHTS.contains(&word)) {
            let mut permission = permission(right, syntax).with_id_like(format!("{id}-0"));
            specify(&mut permission, word, syntax);
            // An attribute belongs to the type before it.
            if let Some(attribute) =
                cursor.next_if(|next| is_attribute(next) && !is_attribute(word.text()))
            {
                specify(&mut permission, attribute, syntax);
            }
            owner.push(permission);
        }
    }
    Ok(())
}

fn permission(right: &Phrase, syntax: Syntax) -> Element {
    let place = right.place();
    let kind = right.text().to_ascii_lowercase();
    match (syntax, &*kind) {
        (Syntax::Old, "read") => Element::new("read", place),
        (Syntax::Old, "write") => Element::new("write", place),
        (Syntax::Old, _) => Element::new("deny", place),
        (Syntax::New, _) => {
            Element::new("acl_permission", place).with("kind", implied(&kind, place))
        }
    }
}

fn is_attribute(word: &str) -> bool {
    word.starts_with("attr:") || word.starts_with("attribute:")
}

/// Adds what a permission is for: `xpath:X`, `ref:ID`, `type:ELEMENT`, `attr:NAME`, or a short word.
fn specify(permission: &mut Element, word: &Phrase, syntax: Syntax) {
    let is_old = syntax == Syntax::Old;
    if let Some((kind, value)) = word.split_once(':') {
        let name = match kind.text() {
            "xpath" => Some("xpath"),
            "ref" => Some(if is_old { "ref" } else { "reference" }),
            "type" | "tag" => Some(if is_old { "tag" } else { "object-type" }),
            "attr" | "attribute" => Some("attribute"),
            _ => None,
        };
        if let Some(name) = name {
            return permission.set(name, kind.place(), value);
        }
    }
    let place = word.place();
    permission.set("xpath", place, implied(&xpath(word.text()), place));
}

/// The path that a short word stands for.
fn xpath(word: &str) -> String {
    let mut parts = word.splitn(3, ':');
    let (kind, object, name) = (parts.next().unwrap_or_default(), parts.next(), parts.next());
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
