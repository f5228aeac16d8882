//! The meta-attributes of resources.

use crate::facts::{
    EnumValue, FORMER_META_ATTRIBUTES, META_ATTRIBUTES, OPTIONS_OF_OPERATIONS, OptionKind, ReadBy,
};
use crate::value::Version;

/// A meta-attribute of resources.
#[derive(Debug, Clone, Copy)]
pub struct MetaAttribute {
    /// The name of the meta-attribute.
    pub name: &'static str,
    /// The part of a comparison that reads a changed value.
    pub read_by: ReadBy,
    /// The kinds of resource on which it has an effect. Empty if the cluster sets it itself.
    pub kinds: &'static [MetaKind],
    /// The type of the value.
    pub value: OptionKind,
    /// The default, unless `defaults` overrides it. `None` if Pacemaker computes the default.
    pub(in crate::facts) default: Option<&'static str>,
    /// The defaults for specific kinds of resource.
    pub(in crate::facts) defaults: &'static [(MetaKind, &'static str)],
    /// The value that Pacemaker uses instead of an invalid one. `None` if that is the default.
    pub(in crate::facts) invalid: Option<&'static str>,
    /// The allowed values, if the type is an enum.
    pub values: &'static [EnumValue],
    /// Whether Pacemaker ignores case in the values of the enum.
    pub any_case: bool,
    /// The first release that reads it.
    pub since: Version,
    /// The first release that no longer reads it.
    pub removed: Option<Version>,
    /// Another meta-attribute without which this one has no effect.
    pub needs: Option<&'static str>,
    /// Whether the cluster sets it itself.
    pub by_cluster: bool,
}

/// A kind of resource on which a meta-attribute can have an effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MetaKind {
    /// A primitive or a resource template.
    Primitive,
    /// A primitive of the class `stonith`.
    FenceDevice,
    /// A group.
    Group,
    /// A clone, promotable or not.
    Clone,
    /// A bundle.
    Bundle,
    /// The defaults for all resources.
    Defaults,
}

impl MetaAttribute {
    /// Returns the default for a kind of resource, or `None` if Pacemaker computes it.
    pub fn default_of(&self, kind: MetaKind) -> Option<&'static str> {
        let own = self.defaults.iter().find(|(of, _)| *of == kind);
        own.map(|(_, value)| *value).or(self.default)
    }

    /// Returns the value that Pacemaker uses instead of an invalid one for a kind of resource, or `None` if Pacemaker
    /// computes it.
    pub fn otherwise(&self, kind: MetaKind) -> Option<&'static str> {
        self.invalid.or_else(|| self.default_of(kind))
    }

    /// Returns whether a Pacemaker release reads the meta-attribute.
    pub fn is_read_by(&self, version: Version) -> bool {
        self.since <= version && self.removed.is_none_or(|removed| version < removed)
    }
}

/// Returns the resource meta-attribute with this name.
///
/// ```
/// use cib_model::facts::{self, MetaKind};
///
/// let ordered = facts::meta_attribute("ordered").unwrap();
/// assert_eq!(ordered.default_of(MetaKind::Group), Some("true"));
/// assert_eq!(ordered.default_of(MetaKind::Clone), Some("false"));
/// assert!(facts::meta_attribute("migration_threshold").is_none());
/// ```
pub fn meta_attribute(name: &str) -> Option<&'static MetaAttribute> {
    let at = META_ATTRIBUTES
        .binary_search_by(|meta| meta.name.cmp(name))
        .ok()?;
    META_ATTRIBUTES.get(at)
}

/// Returns all resource meta-attributes, sorted by name.
pub fn meta_attributes() -> &'static [MetaAttribute] {
    META_ATTRIBUTES
}

/// Returns the current name of a meta-attribute that Pacemaker 0.6 spelled with underscores, or `None` for any other
/// name.
pub fn former_meta_attribute(name: &str) -> Option<&'static str> {
    let mut former = FORMER_META_ATTRIBUTES.iter();
    former.find_map(|(old, new)| (*old == name).then_some(*new))
}

/// Returns whether a name can only be a meta-attribute and not a parameter. OCF agents receive parameters as shell
/// variables, whose names cannot contain a hyphen.
pub fn is_meta_attribute_alone(name: &str) -> bool {
    name.contains('-') && meta_attribute(name).is_some_and(|known| !known.by_cluster)
}

/// Returns whether a name is an operation option that is commonly mistaken for a resource meta-attribute.
pub fn is_option_of_operations(name: &str) -> bool {
    OPTIONS_OF_OPERATIONS.contains(&name)
}
