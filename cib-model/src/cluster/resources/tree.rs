//! The resource hierarchy, and the resolution of resource references in constraints.

use crate::cib::{
    Attr, AttributeSet, Bundle, Cib, CloneResource, ElementSpans, Group, Primitive, Resource,
    Scope, SetKind, Setting, Tag, Template,
};
use crate::cluster::settings::LayeredSets;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::facts::MetaKind;
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::value::{Boolean, Id, Scalar as _};

/// A primitive, group, clone or bundle at any level of the resource hierarchy.
#[derive(Debug, Clone, Copy)]
pub struct ClusterResource<'c> {
    /// The XML element that defines the resource.
    pub element: ResourceElement<'c>,
    /// The index of the resource in [`Cluster::resources`].
    pub(crate) at: usize,
    container: Option<usize>,
}

/// The XML element that defines a resource.
#[derive(Debug, Clone, Copy)]
pub enum ResourceElement<'c> {
    /// A primitive.
    Primitive(&'c Primitive<'c>),
    /// A group.
    Group(&'c Group<'c>),
    /// A clone, promotable or not, or a `<master>`.
    Clone {
        /// The `<clone>` or `<master>` element.
        clone: &'c CloneResource<'c>,
        /// Whether it uses the legacy `<master>` syntax, which is always promotable.
        is_master: bool,
    },
    /// A bundle.
    Bundle(&'c Bundle<'c>),
}

/// The resource, template or tag that an id in a constraint refers to.
#[derive(Debug, Clone)]
pub enum ConstraintTarget<'v, 'c> {
    /// One resource.
    Resource(&'v ClusterResource<'c>),
    /// A template, with the resources that use it.
    Template(&'c Template<'c>, Vec<&'v ClusterResource<'c>>),
    /// A tag, with those of its members that are existing resources.
    Tag(&'c Tag<'c>, Vec<&'v ClusterResource<'c>>),
}

impl<'v, 'c> ConstraintTarget<'v, 'c> {
    /// Returns all resources that the constraint applies to through this target.
    pub fn resources(&self) -> &[&'v ClusterResource<'c>] {
        match self {
            Self::Resource(resource) => std::slice::from_ref(resource),
            Self::Template(_, resources) | Self::Tag(_, resources) => resources,
        }
    }
}

impl<'c> ClusterResource<'c> {
    /// Returns the resource's `id` attribute.
    pub fn id_attr(&self) -> Option<&'c Attr<'c, Id>> {
        match self.element {
            ResourceElement::Primitive(primitive) => primitive.id.as_ref(),
            ResourceElement::Group(group) => group.id.as_ref(),
            ResourceElement::Clone { clone, .. } => clone.id.as_ref(),
            ResourceElement::Bundle(bundle) => bundle.id.as_ref(),
        }
    }

    /// Returns the resource's id, or an empty string if it has none.
    pub fn id(&self) -> &'c str {
        self.id_attr().map_or("", Attr::as_str)
    }

    /// Returns the kind of meta-attributes that apply to the resource.
    pub fn meta_kind(&self) -> MetaKind {
        match self.element {
            ResourceElement::Primitive(_) => MetaKind::Primitive,
            ResourceElement::Group(_) => MetaKind::Group,
            ResourceElement::Clone { .. } => MetaKind::Clone,
            ResourceElement::Bundle(_) => MetaKind::Bundle,
        }
    }

    /// Returns the spans of the resource's element.
    pub fn place(&self) -> ElementSpans {
        match self.element {
            ResourceElement::Primitive(primitive) => primitive.place,
            ResourceElement::Group(group) => group.place,
            ResourceElement::Clone { clone, .. } => clone.place,
            ResourceElement::Bundle(bundle) => bundle.place,
        }
    }

    /// Returns the span for findings about the whole resource: its id, or else its tag.
    pub fn span(&self) -> Span {
        self.id_attr().map_or(self.place().tag, Attr::span)
    }

    /// Returns the resource's own meta-attribute sets, without those of its template.
    pub fn meta_attributes(&self) -> &'c [AttributeSet<'c>] {
        match self.element {
            ResourceElement::Primitive(primitive) => &primitive.meta_attributes,
            ResourceElement::Group(group) => &group.meta_attributes,
            ResourceElement::Clone { clone, .. } => &clone.meta_attributes,
            ResourceElement::Bundle(bundle) => &bundle.meta_attributes,
        }
    }

    /// Returns the XML element name, such as `primitive` or `master`.
    pub fn tag(&self) -> &'static str {
        match self.element {
            ResourceElement::Primitive(_) => "primitive",
            ResourceElement::Group(_) => "group",
            ResourceElement::Clone {
                is_master: true, ..
            } => "master",
            ResourceElement::Clone { .. } => "clone",
            ResourceElement::Bundle(_) => "bundle",
        }
    }

    /// Returns the index of the resource in [`Cluster::resources`].
    pub(crate) fn at(&self) -> usize {
        self.at
    }

    /// Returns the noun for this resource in messages: "resource", "group", "clone" or "bundle".
    pub fn kind(&self) -> &'static str {
        match self.element {
            ResourceElement::Primitive(_) => "resource",
            ResourceElement::Group(_) => "group",
            ResourceElement::Clone { .. } => "clone",
            ResourceElement::Bundle(_) => "bundle",
        }
    }

    /// Returns whether the resource is a clone, promotable or not.
    pub fn is_clone(&self) -> bool {
        matches!(self.element, ResourceElement::Clone { .. })
    }

    /// Returns whether the resource is a group.
    pub fn is_group(&self) -> bool {
        matches!(self.element, ResourceElement::Group(_))
    }

    /// Returns whether both are the same resource, by index rather than by id.
    pub fn is(&self, other: &Self) -> bool {
        self.at == other.at
    }

    /// Returns the index of the resource in [`Cluster::resources`], which is unique even if ids are duplicated.
    pub fn number(&self) -> usize {
        self.at
    }
}

/// The resource hierarchy, flattened in document order with each parent before its children.
#[derive(Debug, Default)]
pub(crate) struct ResourceTree<'c> {
    all: Vec<ClusterResource<'c>>,
    by_id: HashMap<&'c str, usize>,
    /// For each duplicated id, the indexes of all resources after the first.
    duplicates_by_id: HashMap<&'c str, Vec<usize>>,
    by_template: HashMap<&'c str, Vec<usize>>,
    /// For each resource that is a primitive, its index in [`Cluster::primitives`].
    resolved: Vec<Option<usize>>,
    primitives: usize,
    tags: HashMap<&'c str, &'c Tag<'c>>,
}

impl<'c> ResourceTree<'c> {
    pub(crate) fn new(cib: &'c Cib<'c>) -> Self {
        let mut tree = Self::default();
        for resource in cib.resources() {
            match resource {
                Resource::Primitive(primitive) => tree.add_primitive(primitive, None),
                Resource::Group(group) => tree.add_group(group, None),
                Resource::Clone(clone) => tree.add_clone(clone, false),
                Resource::Master(clone) => tree.add_clone(clone, true),
                Resource::Bundle(bundle) => {
                    let at = tree.add(ResourceElement::Bundle(bundle), None);
                    if let Some(primitive) = &bundle.primitive {
                        tree.add_primitive(primitive, Some(at));
                    }
                }
            }
        }

        for tag in cib.tags() {
            if let Some(id) = &tag.id {
                tree.tags.entry(id.as_str()).or_insert(tag);
            }
        }
        tree
    }

    fn add_clone(&mut self, clone: &'c CloneResource<'c>, is_master: bool) {
        let at = self.add(ResourceElement::Clone { clone, is_master }, None);
        for primitive in &clone.primitives {
            self.add_primitive(primitive, Some(at));
        }
        for group in &clone.groups {
            self.add_group(group, Some(at));
        }
    }

    fn add_group(&mut self, group: &'c Group<'c>, container: Option<usize>) {
        let at = self.add(ResourceElement::Group(group), container);
        for primitive in &group.primitives {
            self.add_primitive(primitive, Some(at));
        }
    }

    fn add_primitive(&mut self, primitive: &'c Primitive<'c>, container: Option<usize>) {
        let at = self.add(ResourceElement::Primitive(primitive), container);
        if let Some(place) = self.resolved.get_mut(at) {
            *place = Some(self.primitives);
        }
        self.primitives += 1;
        if let Some(template) = &primitive.template {
            let made = self.by_template.entry(template.as_str()).or_default();
            made.push(at);
        }
    }

    fn add(&mut self, element: ResourceElement<'c>, container: Option<usize>) -> usize {
        let at = self.all.len();
        let resource = ClusterResource {
            element,
            at,
            container,
        };
        if let Some(id) = resource.id_attr() {
            let first = *self.by_id.entry(id.as_str()).or_insert(at);
            if first != at {
                let repeated = self.duplicates_by_id.entry(id.as_str()).or_default();
                repeated.push(at);
            }
        }
        self.all.push(resource);
        self.resolved.push(None);
        at
    }
}

/// # Resources: lookup, nesting and inheritance
impl<'c> Cluster<'c> {
    /// Returns all resources in document order, with each parent before its children.
    pub fn resources(&self) -> &[ClusterResource<'c>] {
        &self.tree.all
    }

    /// Looks up a resource by id. If the id is duplicated, returns the first.
    pub fn resource(&self, id: &str) -> Option<&ClusterResource<'c>> {
        self.tree.all.get(*self.tree.by_id.get(id)?)
    }

    /// Looks up a primitive by id. Returns `None` for a group, clone or bundle.
    pub fn primitive(&self, id: &str) -> Option<&ResolvedPrimitive<'c>> {
        self.resolved(self.resource(id)?)
    }

    /// Returns all resources with this id, in document order.
    pub(in crate::cluster) fn resources_with_id(&self, id: &str) -> Vec<&ClusterResource<'c>> {
        let repeated = self
            .tree
            .duplicates_by_id
            .get(id)
            .into_iter()
            .flatten()
            .filter_map(|at| self.tree.all.get(*at));
        self.resource(id).into_iter().chain(repeated).collect()
    }

    /// Returns the group, clone or bundle that directly contains a resource.
    pub fn container_of(&self, of: &ClusterResource<'c>) -> Option<&ClusterResource<'c>> {
        self.tree.all.get(of.container?)
    }

    /// Returns a resource and all its descendants, in document order.
    fn self_and_descendants(
        &self,
        of: &ClusterResource<'c>,
    ) -> impl Iterator<Item = &ClusterResource<'c>> {
        let top = of.at;
        let from_it = self.tree.all.get(top..).unwrap_or_default().iter();
        from_it.take_while(move |it| it.at == top || it.container >= Some(top))
    }

    /// Returns the direct children of a resource, in document order.
    pub fn members_of(
        &self,
        of: &ClusterResource<'c>,
    ) -> impl Iterator<Item = &ClusterResource<'c>> {
        let container = Some(of.at);
        self.self_and_descendants(of)
            .filter(move |it| it.container == container)
    }

    /// Returns whether the resource is inside a clone or bundle.
    ///
    /// Its instances have other names, so Pacemaker drops constraints that refer to it (tested with `crm_verify` for
    /// every kind of constraint).
    pub fn is_instance(&self, of: &ClusterResource<'c>) -> bool {
        let outermost = self.outermost(of);
        !outermost.is(of)
            && matches!(
                outermost.element,
                ResourceElement::Clone { .. } | ResourceElement::Bundle(_)
            )
    }

    /// Returns all primitives nested in a resource, or the resource itself if it is a primitive.
    pub fn primitives_within(&self, of: &ClusterResource<'c>) -> Vec<&ClusterResource<'c>> {
        let is_primitive =
            |it: &&ClusterResource<'c>| matches!(it.element, ResourceElement::Primitive(_));
        self.self_and_descendants(of).filter(is_primitive).collect()
    }

    /// Returns the top-level ancestor of a resource, or the resource itself if it has no parent.
    pub fn outermost(&self, of: &ClusterResource<'c>) -> ClusterResource<'c> {
        let mut outermost = *of;
        while let Some(container) = self.container_of(&outermost) {
            outermost = *container;
        }
        outermost
    }

    /// Returns the first primitive nested in a resource, or the resource itself if it is a primitive.
    pub fn first_primitive(&self, of: &ClusterResource<'c>) -> Option<&ResolvedPrimitive<'c>> {
        let mut within = self.self_and_descendants(of);
        within.find_map(|resource| self.resolved(resource))
    }

    /// Returns a resource as a [`ResolvedPrimitive`], or `None` if it is not a primitive.
    pub fn resolved(&self, of: &ClusterResource<'c>) -> Option<&ResolvedPrimitive<'c>> {
        self.primitives.get(self.primitive_index(of)?)
    }

    /// Returns the index of a resource in [`Cluster::primitives`], if it is a primitive.
    fn primitive_index(&self, of: &ClusterResource<'c>) -> Option<usize> {
        *self.tree.resolved.get(of.at)?
    }

    /// Returns the unconditional values of a meta-attribute that take effect for some resource and satisfy the
    /// predicate.
    ///
    /// Each value appears once, in document order, with the element that sets it.
    pub fn effective_metas_where(
        &self,
        name: &str,
        predicate: impl Fn(&ClusterResource<'c>, &str) -> bool,
    ) -> Vec<(Scope<'c>, Setting<'c>)> {
        let settings = self.resources().iter().filter_map(|resource| {
            let setting = self.meta_of(resource, name)?;
            let holds = !setting.conditional && predicate(resource, setting.value.as_str());
            holds.then_some((std::ptr::from_ref(setting.pair), setting))
        });
        let mut in_force: HashMap<_, _> = settings.collect();
        if in_force.is_empty() {
            return Vec::new();
        }

        let sets = self.scoped_sets();
        let metas = sets.filter(|held| held.kind == SetKind::Meta && held.holder.is_resource());
        let found =
            metas.flat_map(|held| held.set.pairs.iter().map(move |pair| (held.holder, pair)));
        found
            .filter_map(|(holder, pair)| {
                let setting = in_force.remove(&std::ptr::from_ref(pair))?;
                Some((holder, setting))
            })
            .collect()
    }

    /// Returns the effective value of a meta-attribute: the resource's own, or else its template's, its parent's, or
    /// the resource default.
    pub fn meta_of(&self, of: &ClusterResource<'c>, name: &str) -> Option<Setting<'c>> {
        self.own_meta_of(of, name)
            .or_else(|| self.default_meta(name))
    }

    /// Returns a meta-attribute of the resource or its parents, ignoring `rsc_defaults`.
    pub fn own_meta_of(&self, of: &ClusterResource<'c>, name: &str) -> Option<Setting<'c>> {
        if let Some(primitive) = self.resolved(of) {
            return self.own_meta(primitive, name);
        }
        let own = LayeredSets::new(of.meta_attributes(), None, &self.references);
        let inherited = || self.own_meta_of(self.container_of(of)?, name);
        own.get(name, &self.references).or_else(inherited)
    }

    /// Returns whether the resource is, or is inside, a promotable clone or bundle. `None` if the setting is
    /// conditional or hidden.
    ///
    /// The top-level resource decides (`lib/pengine/complex.c`).
    pub fn is_promotable(&self, of: &ClusterResource<'c>) -> Option<bool> {
        let outermost = self.outermost(of);
        match outermost.element {
            ResourceElement::Primitive(_) | ResourceElement::Group(_) => Some(false),
            ResourceElement::Clone {
                is_master: true, ..
            } => Some(true),
            ResourceElement::Clone { .. } => self.promotable_meta(&outermost),
            ResourceElement::Bundle(bundle) => {
                let number = bundle.promoted();
                if number.is_some_and(|number| number > 0) {
                    return Some(true);
                }
                // A bundle's primitive inherits the bundle's meta-attributes (tested with `crm_simulate`).
                self.promotable_meta(&outermost)
            }
        }
    }

    /// Returns the value of the `promotable` meta-attribute, or `None` if it is conditional or hidden.
    fn promotable_meta(&self, of: &ClusterResource<'c>) -> Option<bool> {
        let Some(setting) = self.meta_of(of, "promotable") else {
            return Some(false);
        };
        let known = !setting.conditional && !setting.is_hidden();
        known.then(|| Boolean::read(setting.value.as_str()) == Ok(true))
    }

    /// Resolves an id in a constraint to a resource, template or tag, or returns `None` if there is no such id.
    ///
    /// A template inside a tag has no effect (tested with `crm_verify`).
    pub fn resolve_constraint_target(&self, name: &str) -> Option<ConstraintTarget<'_, 'c>> {
        if let Some(resource) = self.resource(name) {
            return Some(ConstraintTarget::Resource(resource));
        }
        if let Some(template) = self.references.template(name) {
            return Some(ConstraintTarget::Template(template, self.made_from(name)));
        }
        let tag = *self.tree.tags.get(name)?;
        let names = tag.references.iter().filter_map(|it| it.id.as_ref());
        let members = names.filter_map(|name| self.resource(name.as_str()));
        Some(ConstraintTarget::Tag(tag, members.collect()))
    }

    /// Returns the primitives that use the template with this id.
    pub fn made_from(&self, template: &str) -> Vec<&ClusterResource<'c>> {
        let made = self.tree.by_template.get(template).into_iter().flatten();
        made.filter_map(|at| self.tree.all.get(*at)).collect()
    }
}
