//! Converts the XML edits of a fix to changes, from which crm and pcs commands are generated. For that, it indexes the
//! name-value pairs and operations of a configuration by span and id.

use super::located::id_of;
use super::{Change, ChangeTarget, Commands};
use crate::cib::{Attr, Cib, NvPair, Operation, Scope, ScopedSet};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::text::{Edit, Span, apply_edits};
use crate::xml::Node;

/// An index of the attribute sets, name-value pairs and operations in a configuration.
#[derive(Debug)]
pub(super) struct ConfigIndex<'c> {
    /// All name-value pairs, in document order.
    indexed_pairs: Vec<IndexedPair<'c>>,
    sets: HashMap<ChangeTarget, Vec<ScopedSet<'c>>>,
    /// The number of occurrences of each name in each set, keyed by the set's address and the name.
    occurrences: HashMap<(usize, &'c str), usize>,
    operations: HashMap<&'c str, (Scope<'c>, &'c Operation<'c>)>,
}

#[derive(Debug)]
struct IndexedPair<'c> {
    among: ChangeTarget,
    pair: &'c NvPair<'c>,
}

impl<'c> ConfigIndex<'c> {
    pub(super) fn new(cib: &'c Cib<'c>) -> Self {
        let mut indexed_pairs = Vec::new();
        let mut sets: HashMap<_, Vec<_>> = HashMap::default();
        let mut occurrences = HashMap::default();
        for scoped_set in cib.scoped_sets() {
            if let Some(among) = ChangeTarget::of(scoped_set) {
                for name in scoped_set
                    .set
                    .pairs
                    .iter()
                    .filter_map(|pair| pair.name.as_ref())
                {
                    *occurrences
                        .entry((address(&scoped_set), name.as_str()))
                        .or_default() += 1;
                }

                let pairs = scoped_set.set.pairs.iter();
                indexed_pairs.extend(pairs.map(|pair| IndexedPair {
                    among: among.clone(),
                    pair,
                }));
                sets.entry(among).or_default().push(scoped_set);
            }
        }

        indexed_pairs.stable_sort_by_key(|indexed_pair| indexed_pair.pair.place.whole);
        let operations = cib.scoped_operations();
        let operations = operations.map(|(holder, it)| (it.id(), (holder, it)));
        Self {
            indexed_pairs,
            sets,
            occurrences,
            operations: operations.collect(),
        }
    }

    /// Returns the attribute sets of a target, in document order.
    pub(super) fn sets(&self, among: &ChangeTarget) -> &[ScopedSet<'c>] {
        self.sets.get(among).map_or(&[], Vec::as_slice)
    }

    /// Returns the number of pairs with this name in a set.
    pub(super) fn occurrences(&self, scoped_set: &ScopedSet<'_>, name: &str) -> usize {
        self.occurrences
            .get(&(address(scoped_set), name))
            .copied()
            .unwrap_or(0)
    }

    /// Returns the operation with this id, and the element that owns it.
    pub(super) fn operation(&self, id: &str) -> Option<(Scope<'c>, &'c Operation<'c>)> {
        self.operations.get(id).copied()
    }

    /// Returns the pair that contains `span`, or that an edit of `span` removes.
    fn pair_at(&self, span: Span) -> Option<&IndexedPair<'c>> {
        let starts_before =
            |indexed_pair: &IndexedPair<'_>| indexed_pair.pair.place.whole.start() < span.end();
        let after = self.indexed_pairs.partition_point(starts_before);
        let indexed_pair = self.indexed_pairs.get(after.checked_sub(1)?)?;
        (span.end() <= indexed_pair.pair.place.whole.end()).then_some(indexed_pair)
    }
}

impl Commands<'_, '_> {
    /// Converts text edits to changes. Returns `None` if an edit touches anything other than a name-value pair, a
    /// constraint or an operation.
    pub(super) fn changes_of(&self, mut edits: &[Edit]) -> Option<Vec<Change>> {
        let mut changes = Vec::new();
        while let Some(first) = edits.first() {
            let count_within =
                |whole: Span| edits.partition_point(|edit| edit.span.end() <= whole.end());
            let count;
            if let Some(pair) = self.index().pair_at(first.span) {
                count = count_within(pair.pair.place.whole);
                changes.extend(pair.changes(&edits[..count])?);
            } else {
                let node = self.elements().replaceable_at(first.span)?;
                count = count_within(node.span());
                changes.push(element_change(node, &edits[..count])?);
            }
            edits = &edits[count..];
        }
        Some(changes)
    }
}

/// Returns the change that the edits of a constraint or an operation make.
fn element_change(node: Node<'_, '_>, edits: &[Edit]) -> Option<Change> {
    let tag = node.tag().to_owned();
    let id = id_of(node)?;
    if is_removal(edits, node.span()) {
        return (tag != "op").then_some(Change::RemoveConstraint { id });
    }
    let xml = edited_element(node, edits)?;
    Some(Change::Replace { tag, id, xml })
}

/// Returns the text of an element after edits. Returns `None` if one of them is outside of it.
pub(super) fn edited_element(node: Node<'_, '_>, edits: &[Edit]) -> Option<String> {
    let place = node.span();
    let own = edits_within(place, edits);
    (own.len() == edits.len()).then(|| apply_edits(node.source().slice(place), &own))
}

fn is_removal(edits: &[Edit], element: Span) -> bool {
    matches!(edits, [Edit { span, text }] if text.is_empty() && span.start() <= element.start())
}

/// Returns the edits inside `place`, with spans that are relative to its start.
fn edits_within(place: Span, edits: &[Edit]) -> Vec<Edit> {
    let own = edits.iter().filter(|edit| place.contains(edit.span));
    let relative = own.map(|edit| Edit {
        span: Span::new(
            edit.span.start() - place.start(),
            edit.span.end() - place.start(),
        ),
        text: edit.text.clone(),
    });
    relative.collect()
}

impl IndexedPair<'_> {
    fn changes(&self, edits: &[Edit]) -> Option<Vec<Change>> {
        let Self { among, pair } = self;
        let name = pair.name.as_ref()?;
        let unset = || Change::unset(among.clone(), name.as_str());
        if is_removal(edits, pair.place.whole) {
            return Some(vec![unset()]);
        }
        let value = pair.value.as_ref()?;
        let places = [name.span(), value.span()];
        let is_known = |edit: &Edit| places.iter().any(|place| place.contains(edit.span));
        if !edits.iter().all(is_known) {
            return None;
        }
        let new_name = edited_value(name, edits)?;
        let new_value = edited_value(value, edits)?;
        let removal = (new_name != name.as_str()).then(unset);
        let addition = Change::set(among.clone(), new_name, new_value);
        Some(removal.into_iter().chain([addition]).collect())
    }
}

fn address(scoped_set: &ScopedSet<'_>) -> usize {
    std::ptr::from_ref(scoped_set.set).addr()
}

/// Returns the value of an attribute after applying the edits inside it. Returns `None` if the edited value contains
/// XML escapes.
fn edited_value<T>(attr: &Attr<'_, T>, edits: &[Edit]) -> Option<String> {
    let own = edits_within(attr.span(), edits);
    if own.is_empty() {
        return Some(attr.as_str().to_owned());
    }
    let text = apply_edits(attr.as_str(), &own);
    (attr.is_verbatim() && !text.contains('&')).then_some(text)
}
