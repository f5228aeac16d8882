//! Iterators over the elements of a configuration, at any nesting depth.

pub(crate) mod constraint_refs;
pub(crate) mod document;
pub(crate) mod id_refs;
mod levels;
mod node_states;
mod operations;
mod resources;
pub(crate) mod scopes;
pub(crate) mod setting;

use crate::cib::Attr;
use crate::cib::elements::constraint::{Colocation, Location, Order, ResourceSet, Ticket};
use crate::cib::elements::document::{Alert, Cib, Configuration, FencingLevel, Node, Tag};
use crate::cib::elements::nvset::{AttributeSet, Condition, DateExpression, Expression, Rule};
use crate::cib::elements::resource::{Operation, Primitive, Resource, Template};
use crate::value::{IdRef, Role};

impl<'a> Cib<'a> {
    fn configuration(&self) -> impl Iterator<Item = &Configuration<'a>> {
        self.configuration.iter()
    }

    /// Returns `admin_epoch`, `epoch` and `num_updates`, by which Pacemaker decides which CIB is newer. Each defaults to 0.
    pub fn version(&self) -> [u32; 3] {
        [&self.admin_epoch, &self.epoch, &self.num_updates].map(|number| {
            let number = number.as_ref().and_then(|it| it.as_str().parse().ok());
            number.unwrap_or_default()
        })
    }

    /// Iterates over the top-level resources in document order.
    pub fn resources(&self) -> impl Iterator<Item = &Resource<'a>> {
        let sections = self.configuration().filter_map(|c| c.resources.as_ref());
        sections.flat_map(|resources| &resources.items)
    }

    /// Iterates over all primitives, including those in groups, clones and bundles.
    pub fn primitives(&self) -> impl Iterator<Item = &Primitive<'a>> {
        self.resources().flat_map(Resource::primitives)
    }

    /// Iterates over all resource templates.
    pub fn templates(&self) -> impl Iterator<Item = &Template<'a>> {
        let sections = self.configuration().filter_map(|c| c.resources.as_ref());
        sections.flat_map(|resources| &resources.templates)
    }

    /// Iterates over all sets of cluster options.
    pub fn property_sets(&self) -> impl Iterator<Item = &AttributeSet<'a>> {
        let sections = self.configuration().filter_map(|c| c.crm_config.as_ref());
        sections.flat_map(|section| &section.property_sets)
    }

    /// Iterates over the entries of the `<nodes>` section.
    pub fn nodes(&self) -> impl Iterator<Item = &Node<'a>> {
        let sections = self.configuration().filter_map(|c| c.nodes.as_ref());
        sections.flat_map(|section| &section.nodes)
    }

    /// Iterates over all levels of the fencing topology.
    pub fn fencing_levels(&self) -> impl Iterator<Item = &FencingLevel<'a>> {
        let sections = self
            .configuration()
            .filter_map(|c| c.fencing_topology.as_ref());
        sections.flat_map(|section| &section.levels)
    }

    /// Iterates over all `<tag>` elements.
    pub fn tags(&self) -> impl Iterator<Item = &Tag<'a>> {
        let sections = self.configuration().filter_map(|c| c.tags.as_ref());
        sections.flat_map(|section| &section.tags)
    }

    /// Iterates over all alerts.
    pub fn alerts(&self) -> impl Iterator<Item = &Alert<'a>> {
        let sections = self.configuration().filter_map(|c| c.alerts.as_ref());
        sections.flat_map(|section| &section.alerts)
    }

    /// Iterates over all location constraints.
    pub fn locations(&self) -> impl Iterator<Item = &Location<'a>> {
        let sections = self.configuration().filter_map(|c| c.constraints.as_ref());
        sections.flat_map(|section| &section.locations)
    }

    /// Iterates over all colocation constraints.
    pub fn colocations(&self) -> impl Iterator<Item = &Colocation<'a>> {
        let sections = self.configuration().filter_map(|c| c.constraints.as_ref());
        sections.flat_map(|section| &section.colocations)
    }

    /// Iterates over all order constraints.
    pub fn orders(&self) -> impl Iterator<Item = &Order<'a>> {
        let sections = self.configuration().filter_map(|c| c.constraints.as_ref());
        sections.flat_map(|section| &section.orders)
    }

    /// Iterates over all ticket constraints.
    pub fn tickets(&self) -> impl Iterator<Item = &Ticket<'a>> {
        let sections = self.configuration().filter_map(|c| c.constraints.as_ref());
        sections.flat_map(|section| &section.tickets)
    }

    /// Iterates over the resource sets of all constraints.
    pub fn resource_sets(&self) -> impl Iterator<Item = &ResourceSet<'a>> {
        let locations = self.locations().flat_map(|c| &c.resource_sets);
        let colocations = self.colocations().flat_map(|c| &c.resource_sets);
        let orders = self.orders().flat_map(|c| &c.resource_sets);
        let tickets = self.tickets().flat_map(|c| &c.resource_sets);
        locations.chain(colocations).chain(orders).chain(tickets)
    }
}

/// A reference to a resource, tag or template in a constraint, with the role that it is for.
pub type RoleReference<'r, 'a> = (&'r Attr<'a, IdRef>, Option<&'r Attr<'a, Role>>);

fn references_in<'r, 'a>(
    sets: &'r [ResourceSet<'a>],
) -> impl Iterator<Item = RoleReference<'r, 'a>> {
    sets.iter().flat_map(|set| {
        let names = set
            .references
            .iter()
            .filter_map(|reference| reference.id.as_ref());
        names.map(|name| (name, set.role.as_ref()))
    })
}

impl<'a> Location<'a> {
    /// Iterates over the references in `rsc` and in the resource sets.
    pub fn references(&self) -> impl Iterator<Item = RoleReference<'_, 'a>> {
        let own = self.rsc.as_ref().map(|name| (name, self.role.as_ref()));
        own.into_iter().chain(references_in(&self.resource_sets))
    }

    /// Returns the reference of a constraint that has exactly one, in whichever form.
    pub fn only_reference(&self) -> Option<RoleReference<'_, 'a>> {
        let mut references = self.references();
        references.next().filter(|_| references.next().is_none())
    }
}

impl<'a> Colocation<'a> {
    /// Returns the dependent and the primary, if the constraint has no sets, or two sets with one reference each.
    pub fn ends(&self) -> Option<[RoleReference<'_, 'a>; 2]> {
        match &self.resource_sets[..] {
            [] => Some([
                (self.rsc.as_ref()?, self.rsc_role.as_ref()),
                (self.with_rsc.as_ref()?, self.with_rsc_role.as_ref()),
            ]),
            [first, _] if first.references.len() == 1 => {
                Vec::from_iter(references_in(&self.resource_sets))
                    .try_into()
                    .ok()
            }
            _ => None,
        }
    }
}

impl<'a> Resource<'a> {
    /// Iterates over the primitives in this resource. A primitive yields itself.
    pub fn primitives(&self) -> impl Iterator<Item = &Primitive<'a>> {
        let (own, groups) = match self {
            Self::Primitive(primitive) => (std::slice::from_ref(primitive), &[][..]),
            Self::Group(group) => (&group.primitives[..], &[][..]),
            Self::Clone(clone) | Self::Master(clone) => (&clone.primitives[..], &clone.groups[..]),
            Self::Bundle(bundle) => (bundle.primitive.as_slice(), &[][..]),
        };
        own.iter()
            .chain(groups.iter().flat_map(|group| &group.primitives))
    }
}

impl<'a> Primitive<'a> {
    /// Iterates over the primitive's own operations, without those inherited from a template.
    pub fn own_operations(&self) -> impl Iterator<Item = &Operation<'a>> {
        self.operations
            .iter()
            .flat_map(|operations| &operations.operations)
    }
}

impl<'a> Alert<'a> {
    /// Iterates over the meta-attribute sets of the alert and of its recipients.
    pub fn meta_sets(&self) -> impl Iterator<Item = &AttributeSet<'a>> {
        let recipients = self.recipients.iter().flat_map(|it| &it.meta_attributes);
        self.meta_attributes.iter().chain(recipients)
    }
}

impl<'a> Rule<'a> {
    /// Returns the conditions of this rule and of its nested rules, in document order.
    pub fn all_conditions(&self) -> Vec<&Condition<'a>> {
        let mut all = Vec::new();
        for condition in &self.conditions {
            all.push(condition);
            if let Condition::Rule(inner) = condition {
                all.extend(inner.all_conditions());
            }
        }
        all
    }

    /// Iterates over the node attribute expressions of this rule and of its nested rules.
    pub fn node_expressions(&self) -> impl Iterator<Item = &Expression<'a>> {
        let conditions = self.all_conditions().into_iter();
        conditions.filter_map(|condition| match condition {
            Condition::Expression(expression) => Some(expression),
            _ => None,
        })
    }

    /// Iterates over the date expressions of this rule and of its nested rules.
    pub fn date_expressions(&self) -> impl Iterator<Item = &DateExpression<'a>> {
        let conditions = self.all_conditions().into_iter();
        conditions.filter_map(|condition| match condition {
            Condition::Date(expression) => Some(expression),
            _ => None,
        })
    }
}
