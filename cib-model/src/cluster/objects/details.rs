//! Adds every attribute and element that no other property covers, so that an unknown difference is a change.

use super::values::operation_key;
use super::{Builder, Detail, Object, ObjectKind, PropertyKind, describe_element};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::text::sort::{SortedGroups, StableSort as _};
use crate::xml::Node;

/// The attributes of `cib` that are settings. The cluster writes the others.
const ROOT_SETTINGS: [&str; 2] = ["remote-clear-port", "remote-tls-port"];

/// Returns the attributes, apart from `id` and `id-ref`, that other properties cover or that have no effect. Returns
/// `None` for an unknown element.
fn covered_attributes(tag: &str) -> Option<&'static str> {
    Some(match tag {
        "configuration" | "crm_config" | "nodes" | "resources" | "constraints"
        | "fencing-topology" | "rsc_defaults" | "op_defaults" | "acls" | "tags" | "alerts"
        | "operations" | "storage" | "lifetime" | "resource_ref" | "tag" | "obj_ref" | "select"
        | "select_attributes" | "select_fencing" | "select_nodes" | "select_resources"
        | "attributes" | "acl_role" | "acl_target" | "acl_group" | "acl_user" => "",
        "node" => "uname type description",
        "primitive" => "class provider type template description",
        "template" | "rsc_expression" => "class provider type",
        "group" | "clone" | "master" | "bundle" => "description",
        "docker" | "podman" | "rkt" => {
            "image replicas replicas-per-host promoted-max masters run-command network options"
        }
        "network" => "ip-range-start host-interface host-netmask control-port add-host",
        "port-mapping" => "port range internal-port",
        "storage-mapping" => "source-dir source-dir-root target-dir options",
        "cluster_property_set" | "instance_attributes" | "meta_attributes" | "utilization" => {
            "score"
        }
        "nvpair" => "name value",
        "op" => {
            "name interval role timeout on-fail enabled start-delay interval-origin record-pending requires"
        }
        "rule" => "score score-attribute role boolean-op",
        "expression" => "attribute operation value type value-source",
        "op_expression" => "name interval",
        "date_expression" => "operation start end",
        "date_spec" | "duration" => {
            "years weekyears months weeks yeardays monthdays weekdays days hours minutes seconds"
        }
        "rsc_location" => "rsc rsc-pattern role node score resource-discovery",
        "rsc_colocation" => "rsc rsc-role with-rsc with-rsc-role score node-attribute influence",
        "rsc_order" => "first first-action then then-action kind score symmetrical require-all",
        "rsc_ticket" => "rsc rsc-role ticket loss-policy",
        "resource_set" => "sequential require-all action role ordering kind score",
        "fencing-level" => "index devices target target-pattern target-attribute target-value",
        "alert" => "path description",
        "recipient" => "value",
        "attribute" => "name",
        _ => return None,
    })
}

impl Builder<'_, '_> {
    /// Adds the details to the objects that contain them. Those outside of all objects count as cluster options.
    pub(super) fn add_details(&mut self) {
        let by_span: HashMap<Span, usize> =
            self.objects.iter().map(|it| it.span).zip(0..).collect();
        let mut details = SortedGroups::default();
        // The depth and index of each object around the current element. The first object has the cluster options.
        let mut owners: Vec<(u32, usize)> = Vec::new();
        for (depth, node) in self.cluster.parsed().configured() {
            owners.retain(|(outer, _)| *outer < depth);
            let id = node.attributes().find(|it| it.name == "id");
            let own = by_span
                .get(&node.tag_span())
                .or_else(|| by_span.get(&id?.value_span));
            owners.extend(own.map(|index| (depth, *index)));
            let owner = owners.last().map_or(0, |(_, index)| *index);
            // The entries of an ACL are compared as a whole.
            if own.is_some() || self.objects[owner].kind != ObjectKind::Acl {
                for (name, detail, value, span) in uncovered(node, own.is_some()) {
                    details.push((owner, name, detail), (value, span));
                }
            }
        }

        for ((owner, name, detail), mut values) in details {
            values.stable_sort();
            let texts: Vec<_> = values.iter().map(|(text, _)| text.as_str()).collect();
            self.objects[owner].define_detail(name, detail, texts.join("; "), values[0].1);
        }
    }
}

impl Object {
    fn define_detail(&mut self, name: String, detail: Detail, text: String, span: Span) {
        self.define(&name, text, span);
        if let Some(value) = self.properties.get_mut(&(PropertyKind::Definition, name)) {
            value.detail = Some(detail);
        }
    }
}

/// Returns the name, origin, value and span of each property for an element, such as `description of monitor`.
fn uncovered(node: Node<'_, '_>, is_object: bool) -> Vec<(String, Detail, String, Span)> {
    let tag = node.tag();
    let Some(covered) = covered_attributes(tag).or((tag == "cib").then_some("")) else {
        return vec![(
            tag.to_owned(),
            Detail::Own,
            describe_element(node),
            node.tag_span(),
        )];
    };

    let mut properties = Vec::new();
    for attribute in node.attributes() {
        let name = attribute.name;
        let is_covered = match tag {
            "cib" => !ROOT_SETTINGS.contains(&name),
            _ => {
                matches!(name, "id" | "id-ref")
                    || covered.split_ascii_whitespace().any(|it| it == name)
            }
        };
        if is_covered {
            continue;
        }

        let (name, detail) = if is_object || tag == "cib" {
            (name.to_owned(), Detail::Own)
        } else {
            nested_property(node, name)
        };
        properties.push((
            name,
            detail,
            attribute.value.into_owned(),
            attribute.value_span,
        ));
    }
    properties
}

/// Returns the name and origin of the property for an attribute of an element inside an object.
fn nested_property(node: Node<'_, '_>, attribute: &str) -> (String, Detail) {
    let value = |name| Some(node.attributes().find(|it| it.name == name)?.value);
    let ("op", Some(action)) = (node.tag(), value("name")) else {
        return (format!("{attribute} of {}", node.tag()), Detail::Nested);
    };

    let operation = operation_key(&action, value("role").as_deref());
    let detail = match attribute {
        "description" => Detail::OperationDescription,
        _ => Detail::Nested,
    };
    (format!("{attribute} of op {operation}"), detail)
}
