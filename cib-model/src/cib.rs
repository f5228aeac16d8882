//! The elements of a CIB as written, and how to read, write and edit them.
//!
//! The same types are used for reading and writing: a parsed value has a span, a value built in code has none, and the
//! two are equal if their texts are. Parsing drops nothing. Unknown elements and attributes are kept in [`Extra`], as a
//! flat list so that deep nesting cannot overflow the stack. [`Edits`] changes a document as text, and keeps every
//! other byte.
//!
//! ```
//! use cib_model::{SourceFile, parse};
//!
//! let xml = r#"<resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/></resources>"#;
//! let source = SourceFile::new("cib.xml", xml);
//! let parsed = parse(&source)?;
//! let agent = parsed.cib.primitives().next().unwrap().kind.as_ref().unwrap();
//! assert_eq!(source.slice(agent.span()), "IPaddr2");
//! # Ok::<(), cib_model::XmlError>(())
//! ```

pub(crate) mod attr;
pub(crate) mod edit;
pub(crate) mod element;
pub(crate) mod elements;
pub(crate) mod gap;
pub(crate) mod parse;
pub(crate) mod query;
mod write;

pub use attr::Attr;
pub use edit::{Edits, OverlappingEdits};
pub use element::{ElementSpans, Extra, RawAttribute, RawElement, RawNode};
pub use elements::acl::{AclPermission, AclRight, AclRole, AclSubject, AclUser, Acls, RoleRef};
pub use elements::constraint::{
    Colocation, Constraints, Lifetime, Location, Order, ResourceRef, ResourceSet, Ticket,
};
pub use elements::document::{
    Alert, Alerts, Cib, Configuration, CrmConfig, FencingLevel, FencingTopology, Node, Nodes,
    ObjRef, OpDefaults, Recipient, RscDefaults, Select, SelectAll, SelectAttributes,
    SelectedAttribute, Tag, Tags,
};
pub use elements::nvset::{
    AttributeSet, Condition, DateExpression, DateParts, Expression, NvPair, OpExpression,
    RscExpression, Rule,
};
pub use elements::resource::{
    Bundle, CloneResource, Container, Group, Network, Operation, Operations, PortMapping,
    Primitive, Resource, Resources, Storage, StorageMapping, Template,
};
pub use elements::status::{
    Lrm, LrmOperation, LrmResource, LrmResources, NodeState, Status, TicketState, Tickets,
    TransientAttributes,
};
pub use parse::{Parsed, WellFormed, parse};
pub use query::RoleReference;
pub use query::constraint_refs::{ConstraintRef, ScopedResourceSet};
pub use query::id_refs::Mention;
pub use query::scopes::{Scope, ScopedMeta, ScopedRule, ScopedSet, SetKind};
pub use query::setting::Setting;
