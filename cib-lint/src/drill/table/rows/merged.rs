//! Groups items by key, in insertion order.

use foldhash::HashMap;

/// Items grouped by key. Groups are in the order of their first item.
pub(super) struct OrderedGroups<K, T> {
    pub(super) rows: Vec<(K, Vec<T>)>,
    at: HashMap<K, usize>,
}

impl<K, T> Default for OrderedGroups<K, T> {
    fn default() -> Self {
        Self {
            rows: Vec::new(),
            at: HashMap::default(),
        }
    }
}

impl<K: Clone + Eq + std::hash::Hash, T> OrderedGroups<K, T> {
    pub(super) fn add(&mut self, key: K, thing: T) {
        let at = *self.at.entry(key.clone()).or_insert(self.rows.len());
        match self.rows.get_mut(at) {
            Some((_, things)) => things.push(thing),
            None => self.rows.push((key, vec![thing])),
        }
    }
}
