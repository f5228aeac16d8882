//! Reduces a configuration to objects with named properties.
//!
//! Properties have effective values in one spelling. The ids and the order of sets and pairs, `id-ref` and templates are gone.

mod constraints;
mod defaults;
mod details;
mod resources;
pub(crate) mod values;

use std::collections::BTreeMap;

use super::{BOOTSTRAP_OPTIONS, Cluster};
use crate::cib::gap::{hides_capacities, hides_node_attributes};
use crate::cib::{Attr, AttributeSet, FencingLevel};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::value::placeholder::HIDDEN;
use crate::xml::Node;

/// The cluster writes these options itself, so they differ between a saved and a live CIB.
const WRITTEN_BY_CLUSTER: [&str; 4] = [
    "cluster-infrastructure",
    "dc-version",
    "have-watchdog",
    "last-lrm-refresh",
];

/// The kind of a configuration object.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the variants are Pacemaker's terms")]
pub enum ObjectKind {
    /// All cluster options.
    Options,
    ResourceDefaults,
    OperationDefaults,
    Node,
    /// A template. Its values count as those of its primitives, unless none of them uses a value.
    Template,
    Primitive,
    Group,
    Clone,
    Bundle,
    Location,
    Colocation,
    Order,
    Ticket,
    FencingLevel,
    Tag,
    Alert,
    /// An ACL role, user or group.
    Acl,
    /// The order of the resources in the document, which breaks ties in the scheduler.
    ResourceOrder,
}

impl ObjectKind {
    /// Returns the name for messages, such as `fencing level`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Options => "cluster options",
            Self::ResourceDefaults => "resource defaults",
            Self::OperationDefaults => "operation defaults",
            Self::Node => "node",
            Self::Template => "template",
            Self::Primitive => "primitive",
            Self::Group => "group",
            Self::Clone => "clone",
            Self::Bundle => "bundle",
            Self::Location => "location",
            Self::Colocation => "colocation",
            Self::Order => "order",
            Self::Ticket => "ticket",
            Self::FencingLevel => "fencing level",
            Self::Tag => "tag",
            Self::Alert => "alert",
            Self::Acl => "acl",
            Self::ResourceOrder => "resource order",
        }
    }

    pub(crate) fn is_options(self) -> bool {
        matches!(
            self,
            Self::Options | Self::ResourceDefaults | Self::OperationDefaults
        )
    }

    /// Returns whether this is a primitive, or a resource that contains others.
    pub fn is_resource(self) -> bool {
        matches!(
            self,
            Self::Primitive | Self::Group | Self::Clone | Self::Bundle
        )
    }

    pub(crate) fn is_constraint(self) -> bool {
        matches!(
            self,
            Self::Location | Self::Colocation | Self::Order | Self::Ticket
        )
    }
}

/// The kind of a property of an object.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum PropertyKind {
    /// A part of the object's definition, such as the `agent` of a primitive or the `score` of a constraint.
    Definition,
    /// An agent parameter, a node attribute, a cluster option or a default.
    Parameter,
    /// A meta-attribute.
    Meta,
    /// A utilization attribute.
    Utilization,
    /// The operations of one name and role.
    Operation,
}

/// The origin of a value that no other property covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Detail {
    /// An attribute of the object itself, or an unknown element.
    Own,
    /// The `description` of an operation.
    OperationDescription,
    /// Any other attribute of an element inside the object.
    Nested,
}

/// Whether a value is a secret.
#[derive(Debug, Clone, Copy)]
enum Secrecy {
    Known(bool),
    /// The text decides. Searching it is slow, and most values are equal in both configurations, and so never shown.
    InText,
}

#[derive(Debug, Clone)]
pub(crate) struct Value {
    pub(crate) text: String,
    pub(crate) span: Span,
    secrecy: Secrecy,
    /// Whether the input has `******` or the like in place of the value.
    pub(crate) is_masked: bool,
    /// Whether the value means the same as none.
    pub(crate) is_default: bool,
    /// Set if the value is one of the [`details`], which pcs may not print.
    pub(crate) detail: Option<Detail>,
    /// Whether the value depends on a rule.
    pub(crate) is_conditional: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct Object {
    pub(crate) kind: ObjectKind,
    pub(crate) id: String,
    pub(crate) span: Span,
    /// A one-line description, such as `vip never runs on pg1`.
    pub(crate) summary: String,
    /// The resources, tags and templates that it names.
    pub(crate) references: Vec<String>,
    pub(crate) properties: BTreeMap<(PropertyKind, String), Value>,
    /// The kinds of properties that the input may omit.
    pub(crate) omitted: Vec<PropertyKind>,
    /// Whether a primitive refers to the operations of another.
    pub(crate) borrows_operations: bool,
    /// The meta-attributes for which a parent or the resource defaults override Pacemaker's default.
    pub(crate) inherited: Vec<&'static str>,
}

impl Value {
    pub(crate) fn is_secret(&self) -> bool {
        match self.secrecy {
            Secrecy::Known(is_secret) => is_secret,
            Secrecy::InText => crate::secrets::has_secret("", &self.text),
        }
    }
}

impl Object {
    fn new(kind: ObjectKind, id: &str, span: Span) -> Self {
        Self {
            kind,
            id: id.to_owned(),
            span,
            summary: String::new(),
            references: Vec::new(),
            properties: BTreeMap::new(),
            omitted: Vec::new(),
            borrows_operations: false,
            inherited: Vec::new(),
        }
    }

    /// Sets a part of the definition. An empty text counts as absent.
    fn define(&mut self, name: &str, text: impl Into<String>, span: Span) {
        let text = text.into();
        if !text.is_empty() {
            let value = Value {
                secrecy: Secrecy::InText,
                is_default: false,
                detail: None,
                is_conditional: false,
                is_masked: text.contains(HIDDEN),
                text,
                span,
            };
            self.properties
                .insert((PropertyKind::Definition, name.to_owned()), value);
        }
    }

    fn define_attribute<T>(&mut self, name: &str, attribute: Option<&Attr<'_, T>>) {
        if let Some(attribute) = attribute {
            self.define(name, attribute.as_str(), attribute.span());
        }
    }
}

/// The new id of each renamed resource, by its old id.
pub(crate) type Renames = HashMap<String, String>;

/// Builds the objects of one configuration.
struct Builder<'v, 'c> {
    cluster: &'v Cluster<'c>,
    renames: &'v Renames,
    objects: Vec<Object>,
}

impl Cluster<'_> {
    /// Returns the objects of the configuration. They depend only on its document and its release.
    pub(crate) fn objects(&self) -> &[Object] {
        self.objects
            .get_or_init(|| collect(self, &Renames::default()))
    }

    /// Like [`objects`](Self::objects), but shares them with another interpretation of the same document, if its release is
    /// the same.
    pub(crate) fn objects_shared_with<'s>(&'s self, other: &'s Cluster<'_>) -> &'s [Object] {
        if self.version == other.version {
            other.objects()
        } else {
            self.objects()
        }
    }
}

/// Returns the objects of a configuration. References to renamed resources get the new id.
pub(crate) fn collect(cluster: &Cluster<'_>, renames: &Renames) -> Vec<Object> {
    let mut builder = Builder {
        cluster,
        renames,
        objects: Vec::new(),
    };
    builder.add_options();
    builder.add_nodes();
    builder.add_resources();
    builder.add_constraints();
    builder.add_fencing_levels();
    builder.add_tags();
    builder.add_alerts();
    builder.add_acls();
    builder.add_details();
    builder.mark_defaults();
    builder.objects
}

fn describe_target(level: &FencingLevel<'_>) -> String {
    match (&level.target, &level.target_pattern) {
        (Some(node), _) => node.as_str().to_owned(),
        (None, Some(pattern)) => format!("pattern {}", pattern.as_str()),
        (None, None) => format!(
            "{}={}",
            text(level.target_attribute.as_ref()),
            text(level.target_value.as_ref())
        ),
    }
}

fn text<'a, T>(attribute: Option<&'a Attr<'_, T>>) -> &'a str {
    attribute.map_or("", Attr::as_str)
}

impl Builder<'_, '_> {
    /// Records that `object` names a resource, and returns the resource's id after the renames.
    fn refer(&self, object: &mut Object, id: &str) -> String {
        let id = self.renames.get(id).map_or(id, String::as_str).to_owned();
        object.references.push(id.clone());
        id
    }

    fn refer_to_all<'n>(
        &self,
        object: &mut Object,
        ids: impl Iterator<Item = &'n str>,
    ) -> Vec<String> {
        ids.map(|id| self.refer(object, id)).collect()
    }

    fn add_options(&mut self) {
        let cib = self.cluster.cib;
        let sections = cib.configuration.iter();
        let resources = sections
            .clone()
            .flat_map(|it| &it.rsc_defaults)
            .flat_map(|it| &it.meta_attributes);
        let operations = sections
            .flat_map(|it| &it.op_defaults)
            .flat_map(|it| &it.meta_attributes);
        let kinds: [(_, Vec<&AttributeSet<'_>>, _); 3] = [
            (
                ObjectKind::Options,
                cib.property_sets().collect(),
                Some(BOOTSTRAP_OPTIONS),
            ),
            (ObjectKind::ResourceDefaults, resources.collect(), None),
            (ObjectKind::OperationDefaults, operations.collect(), None),
        ];

        for (kind, sets, first) in kinds {
            let mut object = Object::new(kind, "", Span::NONE);
            let parsed = self.cluster.parsed();
            if kind == ObjectKind::Options && parsed.document.root().tag() != "cib" {
                object.omitted.push(PropertyKind::Definition);
            }
            let mut values = self.cluster.effective_values([sets], first);
            values.retain(|name, _| !WRITTEN_BY_CLUSTER.contains(name));
            self.add_values(&mut object, PropertyKind::Parameter, values);
            self.objects.push(object);
        }
    }

    fn add_nodes(&mut self) {
        for node in self.cluster.cib.nodes() {
            let mut object =
                Object::new(ObjectKind::Node, text(node.uname.as_ref()), node.place.tag);
            let kind = node
                .kind
                .as_ref()
                .filter(|it| !matches!(it.as_str(), "member" | "normal"));
            let parsed = self.cluster.parsed();
            if hides_node_attributes(parsed) {
                object.omitted = vec![PropertyKind::Definition, PropertyKind::Parameter];
            }
            if hides_capacities(parsed) {
                object.omitted.push(PropertyKind::Utilization);
            }
            object.define_attribute("type", kind);
            object.define_attribute("description", node.description.as_ref());
            self.add_sets(
                &mut object,
                PropertyKind::Parameter,
                &node.instance_attributes,
            );
            self.add_sets(&mut object, PropertyKind::Utilization, &node.utilization);
            self.objects.push(object);
        }
    }

    fn add_fencing_levels(&mut self) {
        // crmsh numbers the levels of a target from 1, so only the rank of an index is comparable.
        let index = |level: &FencingLevel<'_>| level.index.as_ref()?.get().ok();
        let mut sorted: Vec<_> = self
            .cluster
            .cib
            .fencing_levels()
            .map(|level| (describe_target(level), index(level)))
            .collect();
        sorted.sort_unstable();

        for level in self.cluster.cib.fencing_levels() {
            let target = describe_target(level);
            let position = |wanted| {
                sorted.partition_point(|(name, number)| (name, *number) < (&target, wanted))
            };
            let rank = 1 + position(index(level)) - position(None);

            let mut object = Object::new(
                ObjectKind::FencingLevel,
                &format!("{rank} of {target}"),
                level.place.tag,
            );
            let devices = text(level.devices.as_ref()).split(',').map(str::trim);
            object.summary = self.refer_to_all(&mut object, devices).join(", ");
            object.define("devices", object.summary.clone(), level.place.tag);
            self.objects.push(object);
        }
    }

    fn add_tags(&mut self) {
        for tag in self.cluster.cib.tags() {
            let mut object = Object::new(ObjectKind::Tag, text(tag.id.as_ref()), tag.place.tag);
            let members = tag.references.iter().map(|it| text(it.id.as_ref()));
            object.summary = self.refer_to_all(&mut object, members).join(", ");
            object.define("members", object.summary.clone(), tag.place.tag);
            self.objects.push(object);
        }
    }

    fn add_alerts(&mut self) {
        for alert in self.cluster.cib.alerts() {
            let mut object =
                Object::new(ObjectKind::Alert, text(alert.id.as_ref()), alert.place.tag);
            object.define_attribute("path", alert.path.as_ref());
            object.define_attribute("description", alert.description.as_ref());
            self.add_sets(
                &mut object,
                PropertyKind::Parameter,
                &alert.instance_attributes,
            );
            self.add_sets(&mut object, PropertyKind::Meta, &alert.meta_attributes);
            if let Some(select) = &alert.select {
                let attributes = select.attributes.iter().flat_map(|it| &it.attributes);
                let mut selected: Vec<_> = attributes.map(|it| text(it.name.as_ref())).collect();
                selected.extend(select.attributes.as_ref().map(|_| "attributes"));
                selected.extend(select.fencing.as_ref().map(|_| "fencing"));
                selected.extend(select.nodes.as_ref().map(|_| "nodes"));
                selected.extend(select.resources.as_ref().map(|_| "resources"));
                object.define("select", selected.join(", "), select.place.tag);
            }

            for (number, recipient) in (1..).zip(&alert.recipients) {
                let mut part = Object::new(ObjectKind::Alert, "", Span::NONE);
                part.define_attribute("value", recipient.value.as_ref());
                self.add_sets(
                    &mut part,
                    PropertyKind::Parameter,
                    &recipient.instance_attributes,
                );
                self.add_sets(&mut part, PropertyKind::Meta, &recipient.meta_attributes);

                for ((_, name), value) in part.properties {
                    let name = format!("recipient {number} {name}");
                    object
                        .properties
                        .insert((PropertyKind::Definition, name), value);
                }
            }
            self.objects.push(object);
        }
    }

    fn add_acls(&mut self) {
        for (_, node) in self.cluster.parsed().configured() {
            if matches!(
                node.tag(),
                "acl_role" | "acl_target" | "acl_group" | "acl_user"
            ) {
                let id = node.attributes().find(|it| it.name == "id");
                let id = format!(
                    "{} {}",
                    node.tag().trim_start_matches("acl_"),
                    id.map_or_default(|it| it.value)
                );
                let mut object = Object::new(ObjectKind::Acl, &id, node.tag_span());
                let entries: Vec<_> = node.children().map(describe_element).collect();
                object.define("entries", entries.join("; "), node.tag_span());
                self.objects.push(object);
            }
        }
    }
}

/// Returns the sorted attributes of an element, as in `kind=read xpath=/cib`. An id counts only where it is a reference.
fn describe_element(node: Node<'_, '_>) -> String {
    let is_reference = matches!(node.tag(), "role" | "role_ref");
    let mut attributes: Vec<_> = node
        .attributes()
        .filter(|it| is_reference || it.name != "id")
        .map(|it| format!("{}={}", it.name, it.value))
        .collect();
    attributes.stable_sort();
    format!(
        "{} {}",
        node.tag().trim_start_matches("acl_"),
        attributes.join(" ")
    )
}

/// Describes each location and ticket constraint in one line, with the ids of the resources and tags that it names.
pub fn placement_summaries(cluster: &Cluster<'_>) -> Vec<(Vec<String>, String)> {
    let mut builder = Builder {
        cluster,
        renames: &Renames::default(),
        objects: Vec::new(),
    };
    builder.add_constraints();
    let placements = builder
        .objects
        .into_iter()
        .filter(|it| matches!(it.kind, ObjectKind::Location | ObjectKind::Ticket));
    placements.map(|it| (it.references, it.summary)).collect()
}
