//! Finds the values of a configuration that pcs does not print, so that its output does not differ in them.

use crate::cib::AttributeSet;
use crate::cib::gap::{Gap, is_pcs_output};
use crate::cluster::objects::values::ALTERNATIVE_SEPARATOR;
use crate::cluster::objects::{Object, PropertyKind, Value};
use crate::cluster::{Cluster, ClusterResource};
use crate::text::Span;
use crate::text::sort::StableSort as _;

/// The parts of one configuration that the other one cannot show.
#[derive(Default)]
pub(super) struct Unprinted {
    /// The spans of all sets but the first of their kind, in document order.
    sets: Vec<Span>,
    is_other_from_pcs: bool,
}

impl Unprinted {
    pub(super) fn new(cluster: &Cluster<'_>, other: &Cluster<'_>) -> Self {
        let mut sets: Vec<&AttributeSet<'_>> = Vec::new();
        if other.parsed().has_gap(Gap::OptionSets) {
            sets.extend(cluster.cib.property_sets().skip(1));
        }
        if other.parsed().has_gap(Gap::Sets) {
            for primitive in cluster.cib.primitives() {
                sets.extend(primitive.instance_attributes.iter().skip(1));
                sets.extend(primitive.utilization.iter().skip(1));
            }

            for own in cluster
                .resources()
                .iter()
                .map(ClusterResource::meta_attributes)
            {
                sets.extend(own.iter().skip(1));
            }
        }
        let mut sets: Vec<_> = sets.into_iter().map(|set| set.place.whole).collect();
        sets.stable_sort();
        Self {
            sets,
            is_other_from_pcs: is_pcs_output(other.parsed()),
        }
    }

    /// Returns whether the other configuration would lack this value even if its cluster had it.
    pub(super) fn contains(&self, object: &Object, kind: PropertyKind, value: &Value) -> bool {
        if kind == PropertyKind::Operation {
            return self.is_other_from_pcs && object.borrows_operations;
        }
        (value.detail.is_some() && self.is_other_from_pcs) || self.has_span(value.span)
    }

    /// Returns whether pcs would print a value of the property `name` as `printed`, although the two differ.
    pub(super) fn explains(&self, name: &str, value: &Value, printed: &Value) -> bool {
        if name == "sets" {
            return self.is_other_from_pcs
                && value.text != printed.text
                && with_sorted_members(&value.text) == printed.text;
        }
        // A further set adds an alternative: `eth0 if #uname eq a, else eth1`.
        let rest = value.text.strip_prefix(&printed.text);
        rest.is_some_and(|rest| rest.starts_with(ALTERNATIVE_SEPARATOR)) && !self.sets.is_empty()
    }

    fn has_span(&self, span: Span) -> bool {
        let before = self.sets.partition_point(|set| set.start() <= span.start());
        let set = self.sets[..before].last();
        !span.is_none() && set.is_some_and(|set| span.end() <= set.end())
    }
}

/// Turns `set b a role=Promoted, set c` into `set a b role=Promoted, set c`, as pcs 0.11.6 to 0.12.2 do.
fn with_sorted_members(sets: &str) -> String {
    let mut sorted = Vec::new();
    for set in sets.split(", ") {
        let mut words: Vec<_> = set.split(' ').collect();
        let end = words.iter().position(|word| word.contains('='));
        let end = end.unwrap_or(words.len());
        if let Some(members) = words.get_mut(1..end) {
            members.stable_sort();
        }
        sorted.push(words.join(" "));
    }
    sorted.join(", ")
}
