//! Decides whether a position in a document belongs to an object that a message names.

use roxmltree::Node;

use crate::parity::messages::Object;

/// The elements that a message can be about, including their content.
const OBJECTS: [&str; 17] = [
    "cluster_property_set",
    "primitive",
    "group",
    "clone",
    "master",
    "bundle",
    "template",
    "rsc_location",
    "rsc_colocation",
    "rsc_order",
    "rsc_ticket",
    "resource_set",
    "op",
    "node",
    "node_state",
    "lrm_resource",
    "lrm_rsc_op",
];

/// The attributes with which a constraint refers to resources.
const REFERENCES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

/// The objects of a document.
pub(crate) struct Document<'d> {
    objects: Vec<Node<'d, 'd>>,
}

impl<'d> Document<'d> {
    pub(crate) fn new(xml: &'d roxmltree::Document<'d>) -> Self {
        let elements = xml.descendants().filter(Node::is_element);
        let objects = elements.filter(|element| OBJECTS.contains(&element.tag_name().name()));
        Self {
            objects: objects.collect(),
        }
    }

    /// Returns whether one of the positions, or the subject, is in the object, its parent, its template, or a
    /// constraint on it.
    pub(crate) fn is_about(&self, object: &Object<'_>, places: &[usize], subject: &str) -> bool {
        match object {
            Object::Named(name) => {
                let named = self.named(name);
                let subjects = self.named(subject).into_iter();
                let mut owners = subjects.chain(places.iter().filter_map(|place| {
                    let owner = self
                        .objects
                        .iter()
                        .rfind(|object| object.range().contains(place));
                    owner.copied()
                }));
                owners.any(|owner| named.iter().any(|object| belongs_to(owner, *object)))
            }
            Object::Value(value) => places.iter().any(|place| {
                let nodes = self.objects.iter().flat_map(Node::descendants);
                let mut holding = nodes.filter(|node| {
                    node.range().contains(place) && node.first_element_child().is_none()
                });
                holding.any(|node| {
                    node.attributes()
                        .any(|attribute| attribute.value() == *value)
                })
            }),
        }
    }

    /// Returns the elements with this id or node name. An instance name resolves to its clone or bundle.
    fn named(&self, name: &str) -> Vec<Node<'d, 'd>> {
        let is_named = |name: &str| {
            let has = |node: &Node<'_, '_>| {
                [node.attribute("id"), node.attribute("uname")].contains(&Some(name))
            };
            self.objects.iter().copied().filter(has).collect::<Vec<_>>()
        };
        let mut named = is_named(name);
        // The history may use numbered instances, whereas the configuration has only the clone.
        if let Some((of, _)) = name.rsplit_once(':') {
            named.extend(is_named(of));
        }
        if let (Some((bundle, _)), true) = (name.rsplit_once('-'), named.is_empty()) {
            named = is_named(bundle);
        }
        named
    }
}

fn belongs_to(owner: Node<'_, '_>, object: Node<'_, '_>) -> bool {
    let family: Vec<_> = object.ancestors().chain(object.descendants()).collect();
    let made_from = object.attribute("template");
    family.contains(&owner)
        || (owner.has_tag_name("template") && owner.attribute("id") == made_from)
        || referenced_resources(owner)
            .any(|name| family.iter().any(|node| node.attribute("id") == Some(name)))
}

/// Returns the resources that a constraint refers to.
fn referenced_resources<'d>(constraint: Node<'d, 'd>) -> impl Iterator<Item = &'d str> {
    let own = REFERENCES
        .into_iter()
        .filter_map(move |name| constraint.attribute(name));
    let members = constraint
        .descendants()
        .filter(|node| node.has_tag_name("resource_ref"));
    own.chain(members.filter_map(|member| member.attribute("id")))
}
