//! The elements of a CIB, declared with the macros of [`element`](super::element).

pub(crate) mod acl;
pub(crate) mod constraint;
pub(crate) mod document;
pub(crate) mod nvset;
pub(crate) mod resource;
pub(crate) mod status;

/// Gives each of these elements the method `id`.
macro_rules! id_accessors {
    ($($module:ident: $($element:ident),+;)+) => { $($(
        impl $module::$element<'_> {
            /// Returns the element's id, or an empty string if it has none.
            pub fn id(&self) -> &str {
                self.id.as_ref().map_or("", crate::cib::attr::Attr::as_str)
            }
        }
    )+)+ };
}

id_accessors! {
    acl: AclPermission, AclRight, AclRole, AclSubject, AclUser;
    constraint: Colocation, Location, Order, ResourceSet, Ticket;
    document: Alert, FencingLevel, Node, Recipient, Tag;
    nvset: AttributeSet, DateExpression, DateParts, Expression, NvPair, OpExpression, RscExpression, Rule;
    resource: Bundle, CloneResource, Group, Primitive, Template;
    status: LrmOperation, NodeState, TicketState;
}
