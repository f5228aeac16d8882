//! Lists the references from constraints to resources, both in attributes and in resource sets.

use crate::cib::attr::Attr;
use crate::cib::element::ElementSpans;
use crate::cib::elements::constraint::ResourceSet;
use crate::cib::elements::document::Cib;
use crate::value::{Id, IdRef, Role};

/// A reference from a constraint to a resource, template or tag.
#[derive(Debug, Clone, Copy)]
pub struct ConstraintRef<'c> {
    /// The constraint's element name: `rsc_location`, `rsc_colocation`, `rsc_order` or `rsc_ticket`.
    pub tag: &'static str,
    /// The id of the constraint, or an empty string if it has none.
    pub constraint: &'c str,
    /// The referenced id.
    pub name: &'c Attr<'c, IdRef>,
    /// The resource role that the constraint specifies, if any.
    pub role: Option<&'c Attr<'c, Role>>,
}

/// A resource set and the constraint that it is in.
#[derive(Debug, Clone, Copy)]
pub struct ScopedResourceSet<'c> {
    /// The constraint's element name, such as `rsc_order`.
    pub tag: &'static str,
    /// The id of the constraint, or an empty string if it has none.
    pub constraint: &'c str,
    /// The location of the constraint in the source.
    pub place: ElementSpans,
    /// The resource set.
    pub set: &'c ResourceSet<'c>,
}

impl Cib<'_> {
    /// Returns all resource sets, each with the constraint that contains it.
    pub fn scoped_resource_sets(&self) -> Vec<ScopedResourceSet<'_>> {
        let mut scoped = Vec::new();
        for location in self.locations() {
            scoped.extend(scoped_sets(
                "rsc_location",
                location.id.as_ref(),
                location.place,
                &location.resource_sets,
            ));
        }

        for colocation in self.colocations() {
            scoped.extend(scoped_sets(
                "rsc_colocation",
                colocation.id.as_ref(),
                colocation.place,
                &colocation.resource_sets,
            ));
        }

        for order in self.orders() {
            scoped.extend(scoped_sets(
                "rsc_order",
                order.id.as_ref(),
                order.place,
                &order.resource_sets,
            ));
        }

        for ticket in self.tickets() {
            scoped.extend(scoped_sets(
                "rsc_ticket",
                ticket.id.as_ref(),
                ticket.place,
                &ticket.resource_sets,
            ));
        }
        scoped
    }

    /// Returns all references from constraints to resources, templates and tags.
    pub fn constraint_refs(&self) -> Vec<ConstraintRef<'_>> {
        let mut refs = Vec::new();
        for location in self.locations() {
            let id = location.id.as_ref();
            refs.extend(constraint_ref(
                "rsc_location",
                id,
                location.rsc.as_ref(),
                location.role.as_ref(),
            ));
        }

        for colocation in self.colocations() {
            let id = colocation.id.as_ref();
            let ends = [
                (colocation.rsc.as_ref(), colocation.rsc_role.as_ref()),
                (
                    colocation.with_rsc.as_ref(),
                    colocation.with_rsc_role.as_ref(),
                ),
            ];
            refs.extend(
                ends.into_iter()
                    .filter_map(|(end, role)| constraint_ref("rsc_colocation", id, end, role)),
            );
        }

        for order in self.orders() {
            let ends = [order.first.as_ref(), order.then.as_ref()];
            refs.extend(
                ends.into_iter()
                    .filter_map(|end| constraint_ref("rsc_order", order.id.as_ref(), end, None)),
            );
        }

        for ticket in self.tickets() {
            refs.extend(constraint_ref(
                "rsc_ticket",
                ticket.id.as_ref(),
                ticket.rsc.as_ref(),
                ticket.rsc_role.as_ref(),
            ));
        }

        for scoped in self.scoped_resource_sets() {
            let references = scoped.set.references.iter();
            let ids = references.filter_map(|it| it.id.as_ref());
            refs.extend(ids.map(|name| ConstraintRef {
                tag: scoped.tag,
                constraint: scoped.constraint,
                name,
                role: scoped.set.role.as_ref(),
            }));
        }
        refs
    }
}

fn constraint_ref<'c>(
    tag: &'static str,
    id: Option<&'c Attr<'c, Id>>,
    name: Option<&'c Attr<'c, IdRef>>,
    role: Option<&'c Attr<'c, Role>>,
) -> Option<ConstraintRef<'c>> {
    Some(ConstraintRef {
        tag,
        constraint: id.map_or("", Attr::as_str),
        name: name?,
        role,
    })
}

fn scoped_sets<'c>(
    tag: &'static str,
    id: Option<&'c Attr<'c, Id>>,
    place: ElementSpans,
    sets: &'c [ResourceSet<'c>],
) -> impl Iterator<Item = ScopedResourceSet<'c>> {
    sets.iter().map(move |set| ScopedResourceSet {
        tag,
        constraint: id.map_or("", Attr::as_str),
        place,
        set,
    })
}
