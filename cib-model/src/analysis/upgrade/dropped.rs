//! Finds the elements that the upgrade to schema 4.0 removes along with unsupported resources.

use std::collections::BTreeSet;

use super::Upgrade;
use super::retired::UpgradeEffect;
use crate::cib::{Attr, ElementSpans, Primitive, Resource, ResourceSet};
use crate::cluster::Cluster;
use crate::facts;
use crate::value::{IdRef, Version};

/// The schema whose upgrade drops resources.
const SCHEMA: Version = Version::new(4, 0, 0);

/// An element that the upgrade removes because it depends on a removed resource.
#[derive(Debug, Clone)]
pub struct DroppedWith<'c> {
    /// The XML element name.
    pub tag: &'static str,
    /// The element's id, or the id of its set for a `resource_ref`. Empty if there is none.
    pub id: &'c str,
    /// The reason why the element is removed.
    pub reason: DropReason<'c>,
}

/// The reason why an upgrade removes a dependent element.
#[derive(Debug, Clone, Copy)]
pub enum DropReason<'c> {
    /// The element refers to this removed resource or template.
    Refers(&'c Attr<'c, IdRef>),
    /// All children of the element are removed.
    Empty(ElementSpans),
}

/// Returns the elements that the upgrade removes along with unsupported resources, templates and bundles.
///
/// These are constraints, members of their sets, primitives that use a removed template, and groups and clones that
/// become empty.
///
/// Source: Pacemaker's `xml/upgrade-3.10-4.xsl`.
pub fn dropped_with_resources<'c>(cluster: &Cluster<'c>, upgrade: Upgrade) -> Vec<DroppedWith<'c>> {
    if !upgrade.transforms(SCHEMA) {
        return Vec::new();
    }
    let mut collector = RemovalCollector {
        dropped: BTreeSet::new(),
        found: Vec::new(),
    };
    collector.visit_templates(cluster, upgrade);
    for resource in cluster.cib.resources() {
        collector.visit_resource(resource, upgrade);
    }
    collector.visit_constraints(cluster);
    collector.found
}

/// Walks a configuration and collects the elements that an upgrade removes.
struct RemovalCollector<'c> {
    /// The ids of all elements removed so far.
    dropped: BTreeSet<&'c str>,
    found: Vec<DroppedWith<'c>>,
}

impl<'c> RemovalCollector<'c> {
    fn visit_templates(&mut self, cluster: &Cluster<'c>, upgrade: Upgrade) {
        for template in cluster.cib.templates() {
            if is_dropped_class(template.class.as_ref(), upgrade) {
                self.dropped.extend(template.id.as_ref().map(Attr::as_str));
            }
        }
    }

    fn visit_resource(&mut self, resource: &'c Resource<'c>, upgrade: Upgrade) {
        match resource {
            Resource::Primitive(primitive) => {
                self.visit_primitive(primitive, upgrade);
            }
            Resource::Group(group) => {
                let id = group.id.as_ref().map(Attr::as_str);
                self.visit_container("group", id, group.place, &group.primitives, upgrade);
            }
            Resource::Clone(clone) | Resource::Master(clone) => {
                let mut left = 0;
                for group in &clone.groups {
                    let id = group.id.as_ref().map(Attr::as_str);
                    let dropped =
                        self.visit_container("group", id, group.place, &group.primitives, upgrade);
                    left += usize::from(!dropped);
                }

                for primitive in &clone.primitives {
                    left += usize::from(!self.visit_primitive(primitive, upgrade));
                }

                if left == 0 && resource.primitives().next().is_some() {
                    let tag = match resource {
                        Resource::Master(_) => "master",
                        _ => "clone",
                    };
                    self.drop_empty_container(
                        tag,
                        clone.id.as_ref().map(Attr::as_str),
                        clone.place,
                    );
                }
            }
            Resource::Bundle(bundle) => {
                if bundle.rkt.is_some() {
                    self.dropped.extend(bundle.id.as_ref().map(Attr::as_str));
                } else if let Some(primitive) = &bundle.primitive {
                    self.visit_primitive(primitive, upgrade);
                }
            }
        }
    }

    fn visit_primitive(&mut self, primitive: &'c Primitive<'c>, upgrade: Upgrade) -> bool {
        let id = primitive.id();
        let template = primitive.template.as_ref();
        let template = template.filter(|template| self.dropped.contains(template.as_str()));
        if let Some(template) = template {
            self.found.push(DroppedWith {
                tag: "primitive",
                id,
                reason: DropReason::Refers(template),
            });
        }
        let is_dropped = template.is_some() || is_dropped_class(primitive.class.as_ref(), upgrade);
        if is_dropped {
            self.dropped.insert(id);
        }
        is_dropped
    }

    fn visit_container(
        &mut self,
        tag: &'static str,
        id: Option<&'c str>,
        place: ElementSpans,
        primitives: &'c [Primitive<'c>],
        upgrade: Upgrade,
    ) -> bool {
        let mut left = 0;
        for primitive in primitives {
            left += usize::from(!self.visit_primitive(primitive, upgrade));
        }
        let is_empty = left == 0 && !primitives.is_empty();
        if is_empty {
            self.drop_empty_container(tag, id, place);
        }
        is_empty
    }

    fn drop_empty_container(
        &mut self,
        tag: &'static str,
        id: Option<&'c str>,
        place: ElementSpans,
    ) {
        self.dropped.extend(id);
        self.found.push(DroppedWith {
            tag,
            id: id.unwrap_or_default(),
            reason: DropReason::Empty(place),
        });
    }

    fn visit_constraints(&mut self, cluster: &Cluster<'c>) {
        let configuration = cluster.cib.configuration.as_ref();
        let Some(constraints) = configuration.and_then(|c| c.constraints.as_ref()) else {
            return;
        };

        for location in &constraints.locations {
            let id = location.id();
            let references = [location.rsc.as_ref(), None];
            self.visit_constraint(
                "rsc_location",
                id,
                location.place,
                references,
                &location.resource_sets,
            );
        }

        for colocation in &constraints.colocations {
            let id = colocation.id();
            let references = [colocation.rsc.as_ref(), colocation.with_rsc.as_ref()];
            let sets = &colocation.resource_sets;
            self.visit_constraint("rsc_colocation", id, colocation.place, references, sets);
        }

        for order in &constraints.orders {
            let id = order.id();
            let references = [order.first.as_ref(), order.then.as_ref()];
            self.visit_constraint(
                "rsc_order",
                id,
                order.place,
                references,
                &order.resource_sets,
            );
        }

        for ticket in &constraints.tickets {
            let id = ticket.id();
            let references = [ticket.rsc.as_ref(), None];
            self.visit_constraint(
                "rsc_ticket",
                id,
                ticket.place,
                references,
                &ticket.resource_sets,
            );
        }
    }

    fn visit_constraint(
        &mut self,
        tag: &'static str,
        id: &'c str,
        place: ElementSpans,
        references: [Option<&'c Attr<'c, IdRef>>; 2],
        sets: &'c [ResourceSet<'c>],
    ) {
        let mut references = references.into_iter().flatten();
        if let Some(reference) = references.find(|to| self.dropped.contains(to.as_str())) {
            let reason = DropReason::Refers(reference);
            self.found.push(DroppedWith { tag, id, reason });
            return;
        }

        let is_gone = |set: &ResourceSet<'_>| {
            let mut members = set
                .references
                .iter()
                .filter_map(|member| member.id.as_ref());
            !set.references.is_empty() && members.all(|id| self.dropped.contains(id.as_str()))
        };
        if !sets.is_empty() && sets.iter().all(is_gone) {
            let reason = DropReason::Empty(place);
            self.found.push(DroppedWith { tag, id, reason });
            return;
        }

        for set in sets {
            let members = set
                .references
                .iter()
                .filter_map(|member| member.id.as_ref());

            for member in members.filter(|member| self.dropped.contains(member.as_str())) {
                self.found.push(DroppedWith {
                    tag: "resource_ref",
                    id: set.id(),
                    reason: DropReason::Refers(member),
                });
            }
        }
    }
}

fn is_dropped_class(class: Option<&Attr<'_>>, upgrade: Upgrade) -> bool {
    let retired = class.and_then(|class| facts::retired_agent_class(class.as_str()));
    let fate = retired.and_then(|retired| upgrade.fate(retired));
    matches!(fate, Some(UpgradeEffect::Rewritten(_)))
}
