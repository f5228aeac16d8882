//! Suggested changes to a configuration, as data, and the crm and pcs commands that make them.
//!
//! A [`Change`] is independent of the tool. [`Commands`] writes the command for the user's tool. It writes none if the tool has no
//! such command, or if the command would change something else.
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

mod commands;
mod crm;
mod edited;
mod pcs;

pub use commands::Commands;

use crate::cib::{Attr, Operation, Scope, ScopedSet, SetKind};

/// One thing to change.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Change {
    /// A name gets this value; without one, the name goes.
    Value {
        /// Where the name is.
        among: ChangeTarget,
        /// The name.
        name: String,
        /// Its new value.
        value: Option<String>,
    },
    /// An option of an operation gets this value.
    Operation {
        /// The id of the operation.
        id: String,
        /// The option, such as `timeout`.
        name: &'static str,
        /// Its new value.
        value: String,
    },
    /// A resource gets a monitor.
    Monitor {
        /// The id of the resource.
        resource: String,
        /// The role in which the resource is monitored, if not in all.
        role: Option<&'static str>,
        /// How often.
        interval: String,
        /// How long it may take, if the default does not do.
        timeout: Option<String>,
    },
    /// Attributes of an element get these values.
    Attributes {
        /// The name of the element, such as `rsc_ticket`.
        tag: &'static str,
        /// Its id.
        id: String,
        /// The attributes, which have a value already or are optional.
        attributes: Vec<(&'static str, String)>,
    },
    /// A resource may run on a node, or not.
    Location {
        /// The id of the resource.
        resource: String,
        /// The name of the node.
        node: String,
        /// Whether it may.
        allowed: bool,
    },
    /// A resource goes, with the constraints that name it.
    RemoveResource {
        /// Its id.
        id: String,
    },
    /// A constraint goes.
    RemoveConstraint {
        /// Its id.
        id: String,
    },
    /// Primitives leave their group or their clone, which goes when it is empty.
    Release {
        /// The ids of the primitives, all of one container.
        primitives: Vec<String>,
    },
    /// A node gets a fence device. Its agent is an example, and its parameters are placeholders.
    FenceDevice {
        /// The name of the node.
        node: String,
    },
}

/// The names and values that a change is among. The ids are those of resources, the names those of nodes.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "the names are those of Pacemaker")]
#[doc(alias = "Values")]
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
    /// A name gets a value.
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

    /// A name goes.
    pub fn unset(among: ChangeTarget, name: impl Into<String>) -> Self {
        Self::Value {
            among,
            name: name.into(),
            value: None,
        }
    }

    /// A name gets a value that only the user knows: the command has a placeholder.
    pub fn fill(among: ChangeTarget, name: &str) -> Self {
        Self::set(among, name, commands::placeholder(name))
    }

    /// An option of an operation gets a value.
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
    /// Those of a set. None for sets that no command changes.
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
