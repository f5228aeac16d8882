//! The names, values and operations of a configuration by their places and ids: what edits of its text change, which is the way
//! from a fix, made for XML, to the commands of other tools.

use std::collections::HashMap;

use super::{Change, ChangeTarget};
use crate::cib::{Attr, Cib, NvPair, Operation, Scope, ScopedSet};
use crate::text::{Edit, Span, apply_edits};

/// What a configuration has.
#[derive(Debug)]
pub(super) struct Written<'c> {
    /// All names and values, in the order of the text.
    pieces: Vec<Piece<'c>>,
    sets: HashMap<ChangeTarget, Vec<ScopedSet<'c>>>,
    /// How often each name is in each set, by the address of the set.
    times: HashMap<(usize, &'c str), usize>,
    operations: HashMap<&'c str, (Scope<'c>, &'c Operation<'c>)>,
}

#[derive(Debug)]
struct Piece<'c> {
    among: ChangeTarget,
    pair: &'c NvPair<'c>,
}

impl<'c> Written<'c> {
    pub(super) fn new(cib: &'c Cib<'c>) -> Self {
        let mut pieces = Vec::new();
        let mut sets: HashMap<_, Vec<_>> = HashMap::new();
        let mut times = HashMap::new();
        for held in cib.held_sets() {
            if let Some(among) = ChangeTarget::of(held) {
                for name in held.set.pairs.iter().filter_map(|pair| pair.name.as_ref()) {
                    *times.entry((address(&held), name.as_str())).or_default() += 1;
                }
                let pairs = held.set.pairs.iter();
                pieces.extend(pairs.map(|pair| Piece {
                    among: among.clone(),
                    pair,
                }));
                sets.entry(among).or_default().push(held);
            }
        }
        pieces.sort_by_key(|piece| piece.pair.place.whole);
        let operations = cib.held_operations();
        let operations = operations.map(|(holder, it)| (it.id(), (holder, it)));
        Self {
            pieces,
            sets,
            times,
            operations: operations.collect(),
        }
    }

    /// The sets that have these values, in the order of the text.
    pub(super) fn sets(&self, among: &ChangeTarget) -> &[ScopedSet<'c>] {
        self.sets.get(among).map_or(&[], Vec::as_slice)
    }

    /// How many pairs of one of these sets have that name.
    pub(super) fn times(&self, held: &ScopedSet<'_>, name: &str) -> usize {
        self.times.get(&(address(held), name)).copied().unwrap_or(0)
    }

    /// The operation of that id, and what it belongs to.
    pub(super) fn operation(&self, id: &str) -> Option<(Scope<'c>, &'c Operation<'c>)> {
        self.operations.get(id).copied()
    }

    /// None if one of the edits changes something else than names and values.
    pub(super) fn changes(&self, mut edits: &[Edit]) -> Option<Vec<Change>> {
        let mut changes = Vec::new();
        while let Some(first) = edits.first() {
            let piece = self.at(first.span)?;
            let end = piece.pair.place.whole.end();
            let (own, later) = edits.split_at(edits.partition_point(|edit| edit.span.end() <= end));
            changes.extend(piece.changes(own)?);
            edits = later;
        }
        Some(changes)
    }

    /// The pair that has this place, or is removed with it.
    fn at(&self, span: Span) -> Option<&Piece<'c>> {
        let starts_before = |piece: &Piece<'_>| piece.pair.place.whole.start() < span.end();
        let behind = self.pieces.partition_point(starts_before);
        let piece = self.pieces.get(behind.checked_sub(1)?)?;
        (span.end() <= piece.pair.place.whole.end()).then_some(piece)
    }
}

impl Piece<'_> {
    fn changes(&self, edits: &[Edit]) -> Option<Vec<Change>> {
        let Self { among, pair } = self;
        let name = pair.name.as_ref()?;
        let unset = || Change::unset(among.clone(), name.as_str());
        if let [Edit { span, text }] = edits
            && text.is_empty()
            && span.start() <= pair.place.whole.start()
        {
            return Some(vec![unset()]);
        }
        let value = pair.value.as_ref()?;
        let places = [name.span(), value.span()];
        let is_known = |edit: &Edit| places.iter().any(|place| is_within(edit.span, *place));
        if !edits.iter().all(is_known) {
            return None;
        }
        let (new_name, new_value) = (after(name, edits)?, after(value, edits)?);
        let goes = (new_name != name.as_str()).then(unset);
        let comes = Change::set(among.clone(), new_name, new_value);
        Some(goes.into_iter().chain([comes]).collect())
    }
}

fn address(held: &ScopedSet<'_>) -> usize {
    std::ptr::from_ref(held.set).addr()
}

fn is_within(span: Span, place: Span) -> bool {
    place.start() <= span.start() && span.end() <= place.end()
}

/// The text of an attribute after those of the edits that are in it. None where it has escapes, which are XML's own.
fn after<T>(attr: &Attr<'_, T>, edits: &[Edit]) -> Option<String> {
    let place = attr.span();
    let own = edits.iter().filter(|edit| is_within(edit.span, place));
    let own = own.map(|edit| Edit {
        span: Span::new(
            edit.span.start() - place.start(),
            edit.span.end() - place.start(),
        ),
        text: edit.text.clone(),
    });
    let own: Vec<_> = own.collect();
    if own.is_empty() {
        return Some(attr.as_str().to_owned());
    }
    let text = apply_edits(attr.as_str(), &own);
    (attr.is_verbatim() && !text.contains('&')).then_some(text)
}
