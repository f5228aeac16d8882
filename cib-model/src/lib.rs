//! What a cluster configuration is: a typed model of Pacemaker's CIB in which every value knows its place.
//!
//! [`parse`] reads a document and drops nothing; [`Cib::to_xml`] writes one. No opinions and no I/O: what is wrong
//! with a configuration is the business of the crate `cib-rules`.

mod acl;
mod agent;
mod attr;
mod attributes;
mod bytes;
mod change;
mod cib;
mod comments;
mod companions;
mod compression;
pub mod connection;
mod constraint;
pub mod corosync;
mod crmsh;
mod domain;
pub mod drill;
mod edit;
mod element;
mod encoding;
pub mod facts;
mod hash;
mod held;
mod kind;
mod libvirt_uri;
mod libvirtd;
pub mod limits;
mod lookalike;
mod mask;
mod mentions;
mod named;
mod nearest;
mod parse;
mod pcs;
mod query;
mod resource;
mod root;
mod salvage;
pub mod schema;
mod shell;
mod shown;
mod source;
mod span;
mod status;
mod translation;
mod value;
mod view;
mod write;
mod xml;
mod xpath;

pub use acl::{AclPermission, AclRight, AclRole, AclSubject, AclUser, Acls, RoleRef};
pub use agent::{
    Agent, AgentAction, AgentMeant, AgentParameter, ParameterKind, ReadBoolean, Unfit,
};
pub use attr::Attr;
pub use attributes::{
    AttributeSet, Condition, DateExpression, DateParts, Expression, NvPair, OpExpression,
    RscExpression, Rule,
};
pub use bytes::{EncodingError, SourceError};
pub use change::{Change, Commands, Language, Values};
pub use cib::{
    Alert, Alerts, Cib, Configuration, CrmConfig, FencingLevel, FencingTopology, Node, Nodes,
    ObjRef, OpDefaults, Recipient, RscDefaults, Select, SelectAll, SelectAttributes,
    SelectedAttribute, Tag, Tags,
};
pub use comments::{Comment, comments_with};
pub use companions::{Companions, FileId, InFile};
pub use compression::Compression;
pub use constraint::{
    Colocation, Constraints, Lifetime, Location, Order, ResourceRef, ResourceSet, Ticket,
};
pub use corosync::CorosyncConf;
pub use domain::{Domain, DomainText, is_readable_uuid, is_uuid, same_uuid};
pub use edit::{Edit, Edits, apply_edits};
pub use element::{Extra, Place, RawAttribute, RawElement, RawNode};
pub use encoding::Encoding;
pub use held::{HeldMeta, HeldRule, HeldSet, Holder, SetKind};
pub use kind::FileKind;
pub use libvirt_uri::{LibvirtUri, UriError, UriErrorKind, UriParameter, UriPart, is_loopback};
pub use libvirtd::{DaemonProblem, DaemonProblemKind, DaemonValue, LibvirtdConf, WrittenSetting};
pub use lookalike::Lookalike;
pub use mask::{
    Secrets, has_secret, is_all_harmless, is_harmless, is_line_withheld, masked_text,
    password_in_uri,
};
pub use mentions::Mention;
pub use named::{HeldResourceSet, NamedByConstraint};
pub use nearest::nearest;
pub use parse::{Parsed, WellFormed, parse, parse_or_salvage};
pub use resource::{
    Bundle, CloneResource, Container, Group, Network, Operation, Operations, PortMapping,
    Primitive, Resource, Resources, Storage, StorageMapping, Template,
};
pub use root::Root;
pub use salvage::{Flaw, Salvage};
pub use shell::shell_word;
pub use shown::shown;
pub use source::{Position, SourceFile};
pub use span::Span;
pub use status::{
    Lrm, LrmOperation, LrmResource, LrmResources, NodeState, Status, TicketState, Tickets,
    TransientAttributes,
};
pub use translation::Translation;
pub use value::{
    Amount, Boolean, CalendarDay, CalendarLength, CalendarTime, Date, DateTime, Duration, Id,
    IdRef, Integer, InvalidValue, NumberRange, Percentage, Requires, Role, Scalar, Score, Text,
    Timeout, Version, WrittenDate, is_ncname, is_ncname_character, is_ncname_start,
};
pub use view::{
    AddressApart, Apart, BOOTSTRAP_OPTIONS, Cluster, ClusterNode, ClusterResource, Colocated,
    ColocatedPair, ColocationConflict, Connection, CutDelay, DEFAULT_FENCING_TIMEOUT, Decided,
    DroppedWith, Endpoint, FailCount, Failure, Fate, FenceDevice, FencedMachine, FencingStep,
    GivenParameter, Half, History, HostEntry, HypervisorUri, KnownParameter, Layout, LocationScore,
    Lost, Meant, Membership, MountedTwice, Need, NeedOrder, NeedPlace, NoQuorumPolicy, NodeFencing,
    NodeKind, NodeStatus, OnOwnTarget, OperationValue, OptionSetting, OptionValue, OrderAction,
    OrderKind, OrderedAction, OrderedName, Ordering, OrderingLoop, OrderingStep, PatternMatch,
    Placement, Plug, Reason, RefusedAddress, RemoteHost, ResolvedPrimitive, ResourceElement,
    RetiredOption, SapRole, Setting, SharedStorage, SpecPart, Split, SplitOutcome, StepBy,
    StepDevice, Target, TargetCondition, Targets, Tie, TimeSpan, Told, Upgrade, UrisTo, Verdict,
    WATCHDOG, WatchdogTimeout, Weakness, WithoutNode, base_delay, base_delay_is_read,
    base_delay_may_be_map, delay_is_read, delay_uses_up_timeout, host_domain_entries,
    host_list_entries, host_map_entries, host_map_has_escapes, host_name, is_host_list_character,
    pattern_groups, pattern_refusal,
};
pub use xml::XmlError;
pub use xpath::{XpathProblem, xpath_problem, xpath_steps};
