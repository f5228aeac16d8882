//! Lists all nvsets and rules of a configuration, each with the element that owns it.

use crate::cib::attr::Attr;
use crate::cib::element::ElementSpans;
use crate::cib::elements::constraint::{Lifetime, Location};
use crate::cib::elements::document::{Alert, Cib, Node, Recipient};
use crate::cib::elements::nvset::{AttributeSet, Rule};
use crate::cib::elements::resource::{Group, Operation, Operations, Primitive, Resource, Template};
use crate::cib::query::setting::Setting;
use crate::facts::MetaKind;

/// A set of name-value pairs, with its kind and the element that owns it.
#[derive(Debug, Clone, Copy)]
pub struct ScopedSet<'c> {
    /// The set of name-value pairs.
    pub set: &'c AttributeSet<'c>,
    /// The kind of values in the set.
    pub kind: SetKind,
    /// The element that owns the set.
    pub holder: Scope<'c>,
}

/// A meta-attribute of a resource, a template or `<rsc_defaults>`.
#[derive(Debug, Clone, Copy)]
pub struct ScopedMeta<'c> {
    /// The set that contains the meta-attribute.
    pub held: ScopedSet<'c>,
    /// The name and value, whether or not they take effect.
    pub setting: Setting<'c>,
    /// The kind of element that the meta-attribute is set on.
    pub kind: MetaKind,
}

/// The kind of values in an nvset.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SetKind {
    /// Cluster options: `<cluster_property_set>`.
    Property,
    /// Meta-attributes: `<meta_attributes>`.
    Meta,
    /// Agent parameters or node attributes: `<instance_attributes>`.
    Instance,
    /// A resource's requirements or a node's capacity: `<utilization>`.
    Utilization,
}

/// The element that owns an nvset.
#[derive(Debug, Clone, Copy)]
#[expect(missing_docs, reason = "the names are those of the elements")]
pub enum Scope<'c> {
    Cluster,
    Node(&'c Node<'c>),
    Template(&'c Template<'c>),
    /// A primitive, group, clone or bundle, at the top level or the primitive of a bundle.
    Resource(&'c Resource<'c>),
    /// A group in a clone.
    Group(&'c Group<'c>),
    /// A primitive in a group, clone or bundle.
    Primitive(&'c Primitive<'c>),
    Operation(&'c Operation<'c>),
    RscDefaults,
    OpDefaults,
    Alert(&'c Alert<'c>),
    Recipient(&'c Recipient<'c>),
}

/// A top-level rule, with the element that it controls.
#[derive(Debug, Clone, Copy)]
pub enum ScopedRule<'c> {
    /// A rule that decides whether an nvset applies.
    Set(&'c Rule<'c>, ScopedSet<'c>),
    /// A rule of a location constraint.
    Location(&'c Rule<'c>, &'c Location<'c>),
    /// A rule in the `<lifetime>` of a constraint.
    Lifetime(&'c Rule<'c>),
}

impl<'c> Scope<'c> {
    /// Returns the name of the owning element, such as `primitive`.
    pub fn tag(self) -> &'static str {
        match self {
            Self::Cluster => "crm_config",
            Self::Node(_) => "node",
            Self::Template(_) => "template",
            Self::Resource(resource) => resource.tag(),
            Self::Group(_) => "group",
            Self::Primitive(_) => "primitive",
            Self::Operation(_) => "op",
            Self::RscDefaults => "rsc_defaults",
            Self::OpDefaults => "op_defaults",
            Self::Alert(_) => "alert",
            Self::Recipient(_) => "recipient",
        }
    }

    /// Returns the id of the owning element, or an empty string if it has none.
    pub fn id(self) -> &'c str {
        let id = match self {
            Self::Cluster | Self::RscDefaults | Self::OpDefaults => None,
            Self::Node(node) => node.id.as_ref().map(Attr::as_str),
            Self::Template(template) => template.id.as_ref().map(Attr::as_str),
            Self::Resource(resource) => resource.id().map(Attr::as_str),
            Self::Group(group) => group.id.as_ref().map(Attr::as_str),
            Self::Primitive(primitive) => primitive.id.as_ref().map(Attr::as_str),
            Self::Operation(operation) => operation.id.as_ref().map(Attr::as_str),
            Self::Alert(alert) => alert.id.as_ref().map(Attr::as_str),
            Self::Recipient(recipient) => recipient.id.as_ref().map(Attr::as_str),
        };
        id.unwrap_or_default()
    }

    /// Returns the kind of meta-attributes that apply, if this is a resource, a template or `<rsc_defaults>`.
    pub fn meta_kind(self) -> Option<MetaKind> {
        Some(match self {
            Self::Template(_) | Self::Primitive(_) | Self::Resource(Resource::Primitive(_)) => {
                MetaKind::Primitive
            }
            Self::Group(_) | Self::Resource(Resource::Group(_)) => MetaKind::Group,
            Self::Resource(Resource::Clone(_) | Resource::Master(_)) => MetaKind::Clone,
            Self::Resource(Resource::Bundle(_)) => MetaKind::Bundle,
            Self::RscDefaults => MetaKind::Defaults,
            _ => return None,
        })
    }

    /// Returns the own meta-attribute sets of a [`Scope::Primitive`] or [`Scope::Template`]. Other scopes return none.
    pub fn meta_attributes(self) -> &'c [AttributeSet<'c>] {
        match self {
            Self::Template(template) => &template.meta_attributes,
            Self::Primitive(primitive) => &primitive.meta_attributes,
            _ => &[],
        }
    }

    /// Returns the source location of a [`Scope::Primitive`] or [`Scope::Template`].
    pub fn place(self) -> Option<ElementSpans> {
        match self {
            Self::Template(template) => Some(template.place),
            Self::Primitive(primitive) => Some(primitive.place),
            _ => None,
        }
    }

    /// Returns whether this is a resource, a template or `<rsc_defaults>`.
    pub fn is_resource(self) -> bool {
        matches!(
            self,
            Self::Template(_)
                | Self::Resource(_)
                | Self::Group(_)
                | Self::Primitive(_)
                | Self::RscDefaults
        )
    }

    /// Returns whether this is an operation or `<op_defaults>`.
    pub fn is_operation(self) -> bool {
        matches!(self, Self::Operation(_) | Self::OpDefaults)
    }
}

impl<'c> ScopedRule<'c> {
    /// Returns the rule without its context.
    pub fn rule(self) -> &'c Rule<'c> {
        match self {
            Self::Set(rule, _) | Self::Location(rule, _) | Self::Lifetime(rule) => rule,
        }
    }
}

/// Like [`Cib::scoped_metas`], but uses sets that were already collected.
pub(crate) fn metas_in<'c>(
    sets: impl Iterator<Item = ScopedSet<'c>>,
) -> impl Iterator<Item = ScopedMeta<'c>> {
    let sets = sets
        .filter(|held| held.kind == SetKind::Meta)
        .filter_map(|held| Some((held, held.holder.meta_kind()?)));
    sets.flat_map(|(held, kind)| {
        let settings = held.set.pairs.iter().filter_map(move |pair| {
            Setting::of_pair(pair, held.set).filter(|setting| !setting.is_unset())
        });
        settings.map(move |setting| ScopedMeta {
            held,
            setting,
            kind,
        })
    })
}

impl<'a> Cib<'a> {
    /// Returns all nvsets of the configuration with their owners. Those in `<status>` are not included.
    pub fn scoped_sets(&self) -> Vec<ScopedSet<'_>> {
        let mut all = SetCollector(Vec::new());
        all.add(self.property_sets(), SetKind::Property, Scope::Cluster);
        for node in self.nodes() {
            let holder = Scope::Node(node);
            all.add(&node.instance_attributes, SetKind::Instance, holder);
            all.add(&node.utilization, SetKind::Utilization, holder);
        }

        for template in self.templates() {
            let holder = Scope::Template(template);
            all.add(&template.meta_attributes, SetKind::Meta, holder);
            all.add(&template.instance_attributes, SetKind::Instance, holder);
            all.add(&template.utilization, SetKind::Utilization, holder);
            all.add_operations(&template.operations);
        }

        for resource in self.resources() {
            all.add_resource(resource);
        }

        if let Some(configuration) = &self.configuration {
            let resources = configuration.rsc_defaults.iter();
            let sets = resources.flat_map(|section| &section.meta_attributes);
            all.add(sets, SetKind::Meta, Scope::RscDefaults);
            let operations = configuration.op_defaults.iter();
            let sets = operations.flat_map(|section| &section.meta_attributes);
            all.add(sets, SetKind::Meta, Scope::OpDefaults);

            let alerts = configuration.alerts.iter();
            for alert in alerts.flat_map(|section| &section.alerts) {
                all.add_alert(alert);
            }
        }
        all.0
    }

    /// Iterates over the meta-attributes written on resources, templates and `<rsc_defaults>`. Skips pairs that have no
    /// value of their own, or whose value means "not set", such as `#default`.
    pub fn scoped_metas(&self) -> impl Iterator<Item = ScopedMeta<'_>> {
        metas_in(self.scoped_sets().into_iter())
    }

    /// Returns all top-level rules of the configuration, each with the element that it controls.
    pub fn scoped_rules(&self) -> Vec<ScopedRule<'_>> {
        self.scoped_rules_in(&self.scoped_sets())
    }

    /// Like [`Cib::scoped_rules`], but uses sets that were already collected.
    pub(crate) fn scoped_rules_in<'c>(&'c self, sets: &[ScopedSet<'c>]) -> Vec<ScopedRule<'c>> {
        let mut all: Vec<_> = sets
            .iter()
            .flat_map(|held| {
                held.set
                    .rules
                    .iter()
                    .map(move |rule| ScopedRule::Set(rule, *held))
            })
            .collect();
        for location in self.locations() {
            let rules = location.rules.iter();
            all.extend(rules.map(|rule| ScopedRule::Location(rule, location)));
        }
        let lifetimes = self.lifetimes().flat_map(|lifetime| &lifetime.rules);
        all.extend(lifetimes.map(ScopedRule::Lifetime));
        all
    }

    /// Iterates over all operations, each with the primitive or template that defines it.
    pub fn scoped_operations(&self) -> impl Iterator<Item = (Scope<'_>, &Operation<'a>)> {
        let templates = self
            .templates()
            .map(|template| (Scope::Template(template), &template.operations));
        let primitives = self
            .primitives()
            .map(|primitive| (Scope::Primitive(primitive), &primitive.operations));
        templates.chain(primitives).flat_map(|(holder, lists)| {
            let operations = lists.iter().flat_map(|list| &list.operations);
            operations.map(move |operation| (holder, operation))
        })
    }

    /// Iterates over the ids that nvsets, nvpairs, tags and ACL permissions refer to.
    pub(crate) fn referred_ids(&self) -> impl Iterator<Item = &str> {
        let sets = self.scoped_sets().into_iter().map(|held| held.set);
        let in_sets = sets.flat_map(|set| {
            let pairs = set.pairs.iter().map(|pair| pair.id_ref.as_ref());
            std::iter::once(set.id_ref.as_ref()).chain(pairs)
        });
        let members = self.tags().flat_map(|tag| &tag.references);
        let acls = self.configuration.iter().filter_map(|c| c.acls.as_ref());
        let permissions =
            acls.flat_map(|acls| acls.roles.iter().flat_map(|role| &role.permissions));
        let in_sets = in_sets.flatten().map(Attr::as_str);
        let of_tags = members
            .filter_map(|member| member.id.as_ref())
            .map(Attr::as_str);
        let of_rights = permissions
            .filter_map(|right| right.reference.as_ref())
            .map(Attr::as_str);
        in_sets.chain(of_tags).chain(of_rights)
    }

    /// Iterates over the `<lifetime>` elements of all constraints.
    pub fn lifetimes(&self) -> impl Iterator<Item = &Lifetime<'a>> {
        let locations = self.locations().flat_map(|location| &location.lifetime);
        let colocations = self
            .colocations()
            .flat_map(|colocation| &colocation.lifetime);
        let orders = self.orders().flat_map(|order| &order.lifetime);
        locations.chain(colocations).chain(orders)
    }
}

struct SetCollector<'c>(Vec<ScopedSet<'c>>);

impl<'c> SetCollector<'c> {
    fn add(
        &mut self,
        sets: impl IntoIterator<Item = &'c AttributeSet<'c>>,
        kind: SetKind,
        holder: Scope<'c>,
    ) {
        let held = sets.into_iter().map(|set| ScopedSet { set, kind, holder });
        self.0.extend(held);
    }

    fn add_resource(&mut self, resource: &'c Resource<'c>) {
        let holder = Scope::Resource(resource);
        self.add(resource.meta_attributes(), SetKind::Meta, holder);
        self.add(resource.instance_attributes(), SetKind::Instance, holder);
        match resource {
            Resource::Primitive(primitive) => {
                self.add(&primitive.utilization, SetKind::Utilization, holder);
                self.add_operations(&primitive.operations);
            }
            Resource::Group(_) | Resource::Bundle(_) => self.add_primitives(resource),
            Resource::Clone(clone) | Resource::Master(clone) => {
                for group in &clone.groups {
                    let holder = Scope::Group(group);
                    self.add(&group.meta_attributes, SetKind::Meta, holder);
                    self.add(&group.instance_attributes, SetKind::Instance, holder);
                }
                self.add_primitives(resource);
            }
        }
    }

    fn add_primitives(&mut self, container: &'c Resource<'c>) {
        for primitive in container.primitives() {
            let holder = Scope::Primitive(primitive);
            self.add(&primitive.meta_attributes, SetKind::Meta, holder);
            self.add(&primitive.instance_attributes, SetKind::Instance, holder);
            self.add(&primitive.utilization, SetKind::Utilization, holder);
            self.add_operations(&primitive.operations);
        }
    }

    fn add_operations(&mut self, lists: &'c [Operations<'c>]) {
        for operation in lists.iter().flat_map(|list| &list.operations) {
            let holder = Scope::Operation(operation);
            self.add(&operation.meta_attributes, SetKind::Meta, holder);
            self.add(&operation.instance_attributes, SetKind::Instance, holder);
        }
    }

    fn add_alert(&mut self, alert: &'c Alert<'c>) {
        let holder = Scope::Alert(alert);
        self.add(&alert.meta_attributes, SetKind::Meta, holder);
        self.add(&alert.instance_attributes, SetKind::Instance, holder);
        for recipient in &alert.recipients {
            let holder = Scope::Recipient(recipient);
            self.add(&recipient.meta_attributes, SetKind::Meta, holder);
            self.add(&recipient.instance_attributes, SetKind::Instance, holder);
        }
    }
}
