//! Resolves `id-ref` attributes and other references by id.

use crate::cib::{AttributeSet, Cib, NvPair, Operations, Resource, ResourceSet, Rule, Template};
use crate::text::hash::HashMap;

/// An index by id of the elements that others can refer to. If two have the same id, the first wins.
#[derive(Debug, Default)]
pub(crate) struct References<'c> {
    sets: HashMap<&'c str, &'c AttributeSet<'c>>,
    pairs: HashMap<&'c str, &'c NvPair<'c>>,
    templates: HashMap<&'c str, &'c Template<'c>>,
    operations: HashMap<&'c str, &'c Operations<'c>>,
    rules: HashMap<&'c str, &'c Rule<'c>>,
    resource_sets: HashMap<&'c str, &'c ResourceSet<'c>>,
    /// For each tagged id, the tags that contain it. A template in a tag has no effect (tested with `crm_verify`).
    tags: HashMap<&'c str, Vec<&'c str>>,
}

impl<'c> References<'c> {
    pub(crate) fn new(cib: &'c Cib<'c>) -> Self {
        let mut references = Self::default();
        let mut sets: Vec<_> = cib.property_sets().chain(default_sets(cib)).collect();
        for node in cib.nodes() {
            sets.extend(&node.instance_attributes);
            sets.extend(&node.utilization);
        }

        for template in cib.templates() {
            if let Some(id) = &template.id {
                references.templates.entry(id.as_str()).or_insert(template);
            }
            sets.extend(&template.meta_attributes);
            sets.extend(&template.instance_attributes);
            sets.extend(&template.utilization);
            references.add_operations(&template.operations, &mut sets);
        }

        for resource in cib.resources() {
            sets.extend(resource.meta_attributes());
            sets.extend(resource.instance_attributes());
            if let Resource::Clone(clone) | Resource::Master(clone) = resource {
                for group in &clone.groups {
                    sets.extend(&group.meta_attributes);
                    sets.extend(&group.instance_attributes);
                }
            }

            for primitive in resource.primitives() {
                sets.extend(&primitive.meta_attributes);
                sets.extend(&primitive.instance_attributes);
                sets.extend(&primitive.utilization);
                references.add_operations(&primitive.operations, &mut sets);
            }
        }

        references.add_sets(&sets);
        for location in cib.locations() {
            for rule in &location.rules {
                if let Some(id) = &rule.id {
                    references.rules.entry(id.as_str()).or_insert(rule);
                }
            }
        }

        for set in cib.resource_sets() {
            if let Some(id) = &set.id {
                references.resource_sets.entry(id.as_str()).or_insert(set);
            }
        }

        for tag in cib.tags() {
            let Some(id) = &tag.id else { continue };
            for member in tag
                .references
                .iter()
                .filter_map(|member| member.id.as_ref())
                .filter(|member| !references.templates.contains_key(member.as_str()))
            {
                references
                    .tags
                    .entry(member.as_str())
                    .or_default()
                    .push(id.as_str());
            }
        }
        references
    }

    /// Indexes attribute sets and nvpairs in document order, but only if some `id-ref` needs them. Few documents have
    /// one, and nvpairs are the most numerous elements.
    fn add_sets(&mut self, sets: &[&'c AttributeSet<'c>]) {
        if sets.iter().any(|set| set.id_ref.is_some()) {
            for set in sets {
                if let Some(id) = &set.id {
                    self.sets.entry(id.as_str()).or_insert(set);
                }
            }
        }
        let pairs = sets.iter().flat_map(|set| &set.pairs);
        if pairs.clone().any(|pair| pair.id_ref.is_some()) {
            for pair in pairs {
                if let Some(id) = &pair.id {
                    self.pairs.entry(id.as_str()).or_insert(pair);
                }
            }
        }
    }

    /// Indexes `<operations>` elements, and appends their attribute sets to `sets`.
    fn add_operations(
        &mut self,
        operations: &'c [Operations<'c>],
        sets: &mut Vec<&'c AttributeSet<'c>>,
    ) {
        for operations in operations {
            if let Some(id) = &operations.id {
                self.operations.entry(id.as_str()).or_insert(operations);
            }
            for operation in &operations.operations {
                sets.extend(&operation.meta_attributes);
                sets.extend(&operation.instance_attributes);
            }
        }
    }

    pub(crate) fn template(&self, id: &str) -> Option<&'c Template<'c>> {
        self.templates.get(id).copied()
    }

    /// Returns the ids of the tags that contain this id.
    pub(crate) fn tags_of(&self, id: &str) -> &[&'c str] {
        self.tags.get(id).map_or(&[], Vec::as_slice)
    }

    /// Resolves the `id-ref` of an attribute set, or returns the set itself.
    pub(crate) fn set(&self, set: &'c AttributeSet<'c>) -> &'c AttributeSet<'c> {
        let referred = set
            .id_ref
            .as_ref()
            .and_then(|id| self.sets.get(id.as_str()));
        referred.copied().unwrap_or(set)
    }

    /// Resolves the `id-ref` of an nvpair, or returns the nvpair itself.
    pub(crate) fn pair(&self, pair: &'c NvPair<'c>) -> &'c NvPair<'c> {
        let referred = pair
            .id_ref
            .as_ref()
            .and_then(|id| self.pairs.get(id.as_str()));
        referred.copied().unwrap_or(pair)
    }

    /// Resolves the `id-ref` of an `<operations>` element, or returns the element itself.
    pub(crate) fn operations(&self, operations: &'c Operations<'c>) -> &'c Operations<'c> {
        let referred = operations
            .id_ref
            .as_ref()
            .and_then(|id| self.operations.get(id.as_str()));
        referred.copied().unwrap_or(operations)
    }

    /// Resolves the `id-ref` of a resource set, or returns the set itself.
    pub(crate) fn resource_set(&self, set: &'c ResourceSet<'c>) -> &'c ResourceSet<'c> {
        let referred = set
            .id_ref
            .as_ref()
            .and_then(|id| self.resource_sets.get(id.as_str()));
        referred.copied().unwrap_or(set)
    }

    /// Resolves the `id-ref` of a rule, or returns the rule itself.
    pub(crate) fn rule(&self, rule: &'c Rule<'c>) -> &'c Rule<'c> {
        let referred = rule
            .id_ref
            .as_ref()
            .and_then(|id| self.rules.get(id.as_str()));
        referred.copied().unwrap_or(rule)
    }
}

fn default_sets<'c>(cib: &'c Cib<'c>) -> impl Iterator<Item = &'c AttributeSet<'c>> {
    let configuration = cib.configuration.iter();
    configuration.flat_map(|c| {
        let resources = c
            .rsc_defaults
            .iter()
            .flat_map(|section| &section.meta_attributes);
        let operations = c
            .op_defaults
            .iter()
            .flat_map(|section| &section.meta_attributes);
        resources.chain(operations)
    })
}
