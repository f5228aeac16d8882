//! Paths that earlier versions exported. Do not use them inside the workspace.

pub(crate) mod analysis;
mod methods;

#[doc(hidden)]
pub use crate::cib::{
    AclPermission, AclRight, AclRole, AclSubject, AclUser, Acls, Alert, Alerts, Attr, AttributeSet,
    Bundle, CloneResource, Colocation, Condition, Configuration,
    ConstraintRef as NamedByConstraint, Constraints, Container, CrmConfig, DateExpression,
    DateParts, Edits, ElementSpans as Place, Expression, Extra, FencingLevel, FencingTopology,
    Group, Lifetime, Location, Lrm, LrmOperation, LrmResource, LrmResources, Mention, Network,
    Node, NodeState, Nodes, NvPair, ObjRef, OpDefaults, OpExpression, Operation, Operations, Order,
    PortMapping, Primitive, RawAttribute, RawElement, RawNode, Recipient, Resource, ResourceRef,
    ResourceSet, Resources, RoleRef, RscDefaults, RscExpression, Rule, Scope as Holder,
    ScopedMeta as HeldMeta, ScopedResourceSet as HeldResourceSet, ScopedRule as HeldRule,
    ScopedSet as HeldSet, Select, SelectAll, SelectAttributes, SelectedAttribute, SetKind, Setting,
    Status, Storage, StorageMapping, Tag, Tags, Template, Ticket, TicketState, Tickets,
    TransientAttributes, WellFormed, parse_or_salvage,
};
#[doc(hidden)]
pub use crate::cluster::{
    AddressApart, AntiColocationConflict as Apart, BOOTSTRAP_OPTIONS, CappedDelay as CutDelay,
    ClusterNode, ClusterResource, Colocated, ColocatedPair, ColocationConflict,
    ColocationLink as Tie, Connection, ConstraintTarget as Meant, DEFAULT_FENCING_TIMEOUT,
    DecidingConditions as Decided, DropReason as Reason, DroppedWith, Endpoint, FailCount, Failure,
    FenceDevice, FencedDomain as FencedMachine, FencingStep, FencingVerdict as Verdict,
    GivenParameter, History, HostEntry, HypervisorUri, KnownParameter, Layout, LocationScore,
    Membership, MountedTwice, Need, NeedOrder, NeedPlace, NoQuorumPolicy, NodeFencing, NodeKind,
    NodeStatus, OnOwnTarget, OperationValue, OptionSetting, OptionValue, OrderAction, OrderKind,
    OrderedAction, OrderedName, Ordering, OrderingCause as StepBy, OrderingLoop, OrderingStep,
    Partition as Half, PatternMatch, PlacementScore as Placement, Plug, RefusedAddress, RemoteHost,
    RequestedAction as Told, ResolvedPrimitive, ResourceElement, RetiredOption, SapRole,
    SharedStorage, SpecPart, Split, SplitOutcome, StepDevice, Target, Targets, TimeSpan,
    UncleanReason as Lost, UnplaceableResource as WithoutNode, Upgrade, UpgradeEffect as Fate,
    UrisTo, WATCHDOG, WatchdogTimeout, Weakness, base_delay, base_delay_is_read,
    base_delay_may_be_map, delay_is_read, delay_uses_up_timeout, host_domain_entries,
    host_list_entries, host_map_entries, host_map_has_escapes, host_name, is_host_list_character,
    pattern_groups, pattern_refusal,
};
#[doc(hidden)]
pub use crate::corosync::CorosyncConf;
#[doc(hidden)]
pub use crate::facts::{
    Agent, AgentAction, AgentParameter, AgentSuggestion as AgentMeant, ParameterKind,
    ParameterValueError as Unfit, ReadBoolean,
};
#[doc(hidden)]
pub use crate::input::{Companions, EncodingError, FileId, FileKind, InFile, SourceError};
#[doc(hidden)]
#[cfg(feature = "readers")]
pub use crate::input::{OtherFormat as Lookalike, Translation, comments_with};
#[doc(hidden)]
pub use crate::libvirt::{
    DaemonProblem, DaemonProblemKind, DaemonValue, Domain, DomainText, LibvirtUri, LibvirtdConf,
    UriError, UriErrorKind, UriParameter, UriPart, WrittenSetting, is_loopback, is_readable_uuid,
    is_uuid, same_uuid,
};
#[doc(hidden)]
pub use crate::secrets::{Secrets, has_secret, masked_text, password_in_uri};
#[doc(hidden)]
#[cfg(feature = "simulation")]
pub use crate::simulation::change::{Change, ChangeTarget as Values, Commands};
#[doc(hidden)]
pub use crate::text::{
    Compression, Edit, Encoding, Language, Position, SyntaxError as Flaw, apply_edits,
    is_all_printable as is_all_harmless, is_printable as is_harmless, quote_value as shown,
    shell_word, suggest as nearest,
};
#[doc(hidden)]
pub use crate::value::{
    Amount, Boolean, CalendarDay, CalendarLength, CalendarTime, Date, DateTime, Duration, Id,
    IdRef, Integer, InvalidValue, NumberRange, Percentage, Requires, Role, Scalar, Score, Text,
    Timeout, WrittenDate, is_ncname, is_ncname_character, is_ncname_start,
};
#[doc(hidden)]
pub use crate::xml::{
    Comment, Root, XmlRecovery as Salvage, XpathProblem, xpath_problem, xpath_steps,
};

#[doc(hidden)]
pub mod limits {
    pub use crate::input::read_limited as read;
    pub use crate::text::limits::*;
}

#[doc(hidden)]
impl Secrets<'_> {
    #[deprecated(note = "use `is_empty`")]
    pub fn are_none(&self) -> bool {
        self.is_empty()
    }
}
