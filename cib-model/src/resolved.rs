//! A configuration as plain data: every effective value, with its type and origin.
//!
//! Templates, inheritance, defaults and old names are resolved. A team's own checks and `cib-lint export` read this model.
//!
//! ```
//! use cib_model::resolved::{Model, Origin};
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new("cib.xml", "<crm_config/>");
//! let parsed = parse(&source)?;
//! let cluster = Cluster::new(&parsed, None);
//! let model = Model::new(&cluster, &|_| true);
//! let policy = &model.options.get("no-quorum-policy")[0];
//! assert_eq!((&*policy.text, policy.origin), ("stop", Origin::Pacemaker));
//! # Ok::<(), cib_model::XmlError>(())
//! ```

mod alerts;
mod comparison;
mod constraints;
mod corosync;
mod levels;
mod options;
mod resources;
pub(crate) mod sbd;
mod values;

pub use comparison::{Expectation, Typed, ValueType};
pub use corosync::corosync_values;
use resources::Resolver;
pub use values::{Origin, Value, Values};

use crate::cib::gap::hides_node_attributes;
use crate::cluster::rules::evaluate::Subject;
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::text::Span;

/// The effective values of a cluster.
#[derive(Debug)]
#[non_exhaustive]
pub struct Model<'c> {
    /// The cluster options. A renamed option is listed under both names.
    pub options: Values<'c>,
    /// The values of `rsc_defaults`.
    pub resource_defaults: Values<'c>,
    /// The values of `op_defaults`.
    pub operation_defaults: Values<'c>,
    /// The nodes.
    pub nodes: Vec<Object<'c>>,
    /// All resources in document order, with each parent before its children.
    pub resources: Vec<Object<'c>>,
    /// The constraints, in document order.
    pub constraints: Vec<Object<'c>>,
    /// The alerts. Their parts are the recipients.
    pub alerts: Vec<Object<'c>>,
    /// The fencing levels.
    pub levels: Vec<Object<'c>>,
}

/// A node, resource or constraint, or a part of one.
#[derive(Debug)]
#[non_exhaustive]
pub struct Object<'c> {
    /// `node`; `primitive`, `group`, `clone` or `bundle`; `location`, `colocation`, `order` or `ticket`; `alert` or `level`.
    /// For a part: `op`, `recipient`,
    /// `set` or `rule`.
    pub kind: &'static str,
    /// The id, or the name of a node.
    pub id: &'c str,
    /// The span of the id, or else of the tag.
    pub span: Span,
    /// The definition, such as the `agent` of a primitive or the `score` of a constraint.
    pub definition: Values<'c>,
    /// The parameters of a primitive or operation, or the permanent attributes of a node.
    pub params: Values<'c>,
    /// The meta-attributes of a resource, or the options of an operation.
    pub meta: Values<'c>,
    /// The operations of a primitive, or the sets and rules of a constraint.
    pub parts: Vec<Self>,
    /// Whether the input may lack some of the operations.
    pub lacks_parts: bool,
    /// The ids of the resources that contain this one, from the innermost outwards.
    pub parents: Vec<&'c str>,
    /// The full agent name of a primitive, or those of all primitives in a group, clone or bundle.
    pub agents: Vec<String>,
}

impl<'c> Model<'c> {
    /// Resolves a cluster. `is_written` tells whether the user wrote a span: the XML for crm and pcs text has parts that
    /// the text only implies.
    pub fn new(cluster: &'c Cluster<'c>, is_written: &dyn Fn(Span) -> bool) -> Self {
        let sections = || cluster.cib.configuration.iter();
        let resource_defaults = sections().flat_map(|it| &it.rsc_defaults);
        let operation_defaults = sections().flat_map(|it| &it.op_defaults);
        let resolver = Resolver {
            cluster,
            resource_defaults: resource_defaults
                .flat_map(|it| &it.meta_attributes)
                .collect(),
            operation_defaults: operation_defaults
                .flat_map(|it| &it.meta_attributes)
                .collect(),
            // An input with only some sections may lack the defaults too.
            knows_defaults: cluster.knows_options() && cluster.knows_resources(),
        };
        let defaults = |sets: &Vec<_>, kind_of: fn(&str) -> _| {
            let mut values = Values::default();
            values.add_sets(cluster, sets.clone(), Origin::Own, Subject::Resource(None));
            values.is_partial = !resolver.knows_defaults;
            values.with_types(kind_of)
        };
        let resources = cluster.resources().iter();
        Self {
            options: options::resolve(cluster),
            resource_defaults: defaults(&resolver.resource_defaults, ValueType::of_meta),
            operation_defaults: defaults(&resolver.operation_defaults, ValueType::of_operation),
            nodes: (cluster.known_nodes().iter().map(|it| node(cluster, it))).collect(),
            resources: resources.map(|it| resolver.resource(it)).collect(),
            constraints: constraints::resolve(cluster, is_written),
            alerts: alerts::resolve(cluster),
            levels: levels::resolve(cluster),
        }
    }
}

impl<'c> Object<'c> {
    fn new(kind: &'static str, id: &'c str, span: Span) -> Self {
        let mut object = Self {
            kind,
            id,
            span,
            definition: Values::default(),
            params: Values::default(),
            meta: Values::default(),
            parts: Vec::new(),
            lacks_parts: false,
            parents: Vec::new(),
            agents: Vec::new(),
        };
        object.define("id", id);
        object
    }

    /// Sets a part of the definition that has no span of its own. An empty text counts as absent.
    fn define(&mut self, name: &'static str, text: impl Into<std::borrow::Cow<'c, str>>) {
        let value = Value::new(name, text, Origin::Own, self.span);
        if !value.text.is_empty() {
            self.definition.add(name, value);
        }
    }
}

fn node<'c>(cluster: &'c Cluster<'c>, node: &'c ClusterNode<'c>) -> Object<'c> {
    let mut object = Object::new("node", &node.name, node.span);
    let kind = match node.kind {
        NodeKind::Member => "member",
        NodeKind::Remote => "remote",
        NodeKind::Guest => "guest",
        NodeKind::Leftover => "leftover",
    };
    object.define("type", kind);
    object.params.is_partial = hides_node_attributes(cluster.parsed());
    let sets = cluster.attribute_sets(node).iter().collect();
    object
        .params
        .add_sets(cluster, sets, Origin::Own, Subject::Resource(None));
    object
}
