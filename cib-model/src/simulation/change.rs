//! Suggested changes to a configuration, as data, and the XML edits and the crm and pcs commands that make them.
//!
//! A [`Change`] is independent of the tool. [`Commands`] writes the command for the user's tool. It writes none if the tool has no
//! such command, or if the command would change something else. It also writes the command for an [`Action`] on a running
//! cluster.
//!
//! | module | contents |
//! |---|---|
//! | `commands`, `action` | the command for a change, and for an action on a running cluster |
//! | `apply`, `edited` | the XML edits of a change, and the changes of such edits |
//! | `parameter` | sets a parameter of one resource, and verifies the result |
//! | `impact` | the usual effect of a change on services |
//! | `independence` | the suggestions that can be tried together |
//! | `definition` | an element in the syntax of crm or pcs |
//! | `verbs` | the commands that several writers need |
//! | `difference`, `script`, `patch` | the differences between two configurations, as commands or as a patch |
//!
//! ```
//! use cib_model::change::{Change, ChangeTarget, Commands};
//! use cib_model::text::Language;
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new("cib.xml", "<crm_config/>");
//! let parsed = parse(&source)?;
//! let cluster = Cluster::new(&parsed, None);
//! let change = Change::set(ChangeTarget::ClusterOptions, "stonith-enabled", "true");
//! let command = Commands::new(&cluster, Language::Pcs).of(&[change]);
//! assert_eq!(command.unwrap(), "pcs property set stonith-enabled=true");
//! # Ok::<(), cib_model::XmlError>(())
//! ```

mod action;
pub(crate) mod apply;
mod commands;
mod constraint;
mod crm;
pub(crate) mod definition;
pub(crate) mod difference;
mod edited;
pub(crate) mod element;
mod impact;
mod independence;
mod located;
mod operation;
mod pacemaker;
mod parameter;
pub(crate) mod patch;
mod pcs;
pub(crate) mod script;
mod verbs;

pub use action::Action;
pub use commands::Commands;
use difference::ElementPair;
use element::{Element, Inexpressible};
pub use impact::Impact;
pub use parameter::{ParameterError, set_parameter};

use crate::cib::{Attr, Operation, Scope, ScopedSet, SetKind};

/// One change to a configuration, independent of the tool that applies it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Change {
    /// Sets or removes a name-value pair.
    Value {
        /// The attribute set that contains the pair.
        among: ChangeTarget,
        /// The name of the pair.
        name: String,
        /// The new value, or `None` to remove the pair.
        value: Option<String>,
    },
    /// Sets an option of an operation.
    Operation {
        /// The id of the operation.
        id: String,
        /// The name of the option, such as `timeout`.
        name: &'static str,
        /// The new value of the option.
        value: String,
    },
    /// Adds a monitor operation to a resource.
    Monitor {
        /// The id of the resource.
        resource: String,
        /// The role to monitor, or `None` for all roles.
        role: Option<&'static str>,
        /// The monitor interval.
        interval: String,
        /// The monitor timeout, or `None` to use the default.
        timeout: Option<String>,
    },
    /// Sets XML attributes of an element.
    Attributes {
        /// The tag name of the element, such as `rsc_ticket`.
        tag: &'static str,
        /// The id of the element.
        id: String,
        /// The attribute names and new values. Each attribute is either already set or optional.
        attributes: Vec<(&'static str, String)>,
    },
    /// Adds a location constraint that allows or bans a resource on a node.
    Location {
        /// The id of the resource.
        resource: String,
        /// The name of the node.
        node: String,
        /// True to allow the node (score 0), false to ban it.
        allowed: bool,
    },
    /// Removes a resource and the constraints that refer to it.
    RemoveResource {
        /// The id of the resource.
        id: String,
    },
    /// Removes a constraint.
    RemoveConstraint {
        /// The id of the constraint.
        id: String,
    },
    /// Moves primitives out of their group or clone, which is removed if it becomes empty.
    Release {
        /// The ids of the primitives. All must be in the same group or clone.
        primitives: Vec<String>,
    },
    /// Adds a fence device for a node, with an example agent and placeholder parameters.
    FenceDevice {
        /// The name of the node.
        node: String,
    },
    /// Adds an order or colocation constraint for two resources.
    AddConstraint {
        /// The tag name, such as `rsc_order`.
        tag: &'static str,
        /// An id that the configuration does not use.
        id: String,
        /// The names and values of the other attributes.
        attributes: Vec<(&'static str, String)>,
    },
    /// Replaces a constraint or an operation.
    Replace {
        /// The tag name, such as `op`.
        tag: String,
        /// The id of the element.
        id: String,
        /// The new element, with the same tag and id.
        xml: String,
    },
    /// Moves a member of a group before another one.
    Reorder {
        /// The id of the member to move.
        member: String,
        /// The id of the member that then follows it.
        before: String,
    },
}

/// The attribute set that a change applies to. The string is a resource id or, for node attributes, a node name.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "the names are those of Pacemaker")]
pub enum ChangeTarget {
    ClusterOptions,
    ResourceDefaults,
    OperationDefaults,
    MetaAttributes(String),
    Parameters(String),
    Utilization(String),
    NodeAttributes(String),
}

impl Change {
    /// Creates a change that sets a name-value pair.
    ///
    /// ```
    /// use cib_model::change::{Change, Commands, ChangeTarget};
    /// use cib_model::{Cluster, SourceFile, parse};
    /// use cib_model::text::Language;
    ///
    /// let source = SourceFile::new("cib.xml", r#"<resources><clone id="c"><primitive id="d"/></clone></resources>"#);
    /// let parsed = parse(&source)?;
    /// let cluster = Cluster::new(&parsed, None);
    /// let change = Change::set(ChangeTarget::MetaAttributes("c".to_owned()), "notify", "true");
    /// let by_pcs = Commands::new(&cluster, Language::Pcs).of(&[change]);
    /// assert_eq!(by_pcs.as_deref(), Some("pcs resource meta c notify=true"));
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn set(among: ChangeTarget, name: impl Into<String>, value: impl Into<String>) -> Self {
        Self::Value {
            among,
            name: name.into(),
            value: Some(value.into()),
        }
    }

    /// Creates a change that removes a name-value pair.
    pub fn unset(among: ChangeTarget, name: impl Into<String>) -> Self {
        Self::Value {
            among,
            name: name.into(),
            value: None,
        }
    }

    /// Creates a change that sets a name to a placeholder, for a value that the user must supply.
    pub fn fill(among: ChangeTarget, name: &str) -> Self {
        Self::set(among, name, commands::placeholder(name))
    }

    /// Creates a change that sets an option of an operation.
    pub fn operation(
        operation: &Operation<'_>,
        name: &'static str,
        value: impl Into<String>,
    ) -> Self {
        Self::Operation {
            id: operation.id().to_owned(),
            name,
            value: value.into(),
        }
    }
}

impl ChangeTarget {
    /// Returns the target that corresponds to an attribute set, or `None` if no command can change that set.
    pub fn of(held: ScopedSet<'_>) -> Option<Self> {
        let id = || held.holder.id().to_owned();
        let values = match (held.holder, held.kind) {
            (Scope::Cluster, _) => Self::ClusterOptions,
            (Scope::RscDefaults, _) => Self::ResourceDefaults,
            (Scope::OpDefaults, _) => Self::OperationDefaults,
            (Scope::Node(node), SetKind::Instance) => {
                Self::NodeAttributes(node.uname.as_ref().map(Attr::as_str)?.to_owned())
            }
            (Scope::Resource(_) | Scope::Group(_) | Scope::Primitive(_), kind) => match kind {
                SetKind::Meta => Self::MetaAttributes(id()),
                SetKind::Instance => Self::Parameters(id()),
                SetKind::Utilization => Self::Utilization(id()),
                SetKind::Property => return None,
            },
            _ => return None,
        };
        Some(values)
    }
}
