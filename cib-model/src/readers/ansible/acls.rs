//! Builds the `<acls>` section from `ha_cluster_acls`.

use super::scopes::Scope;
use crate::readers::draft::{Element, values};
use crate::readers::yaml::Node;

pub(super) fn section(scope: &Scope) -> Option<Element> {
    let acls = scope.get("acls").filter(|it| it.is_truthy())?;
    let mut section = Element::new("acls", scope.variable("acls")?.key);
    for item in acls.list("acl_roles") {
        let mut role = element("acl_role", item, &["id"]);
        for permission in item.list("permissions") {
            let kind = permission.get("kind").map_or("", Node::as_str);
            let id = format!("{}-{kind}", role.effective_id());
            let keys = ["kind", "xpath", "reference"];
            role.push(element("acl_permission", permission, &keys).with_default_id(id));
        }
        section.push(role);
    }

    for (key, tag) in [("acl_users", "acl_target"), ("acl_groups", "acl_group")] {
        for item in acls.list(key) {
            let mut target = element(tag, item, &["id"]);
            for role in item.list("roles") {
                target.push(Element::new("role", role.span).with("id", role.text()));
            }
            section.push(target);
        }
    }
    Some(section)
}

/// Creates an element with an attribute for each of these keys that the item has.
fn element(tag: &'static str, item: &Node, keys: &[&str]) -> Element {
    let mut element = Element::new(tag, item.span);
    for key in keys {
        if let Some(value) = item.given(key) {
            element.set(key, value.span, values::attribute_value(&value.text()));
        }
    }
    element
}
