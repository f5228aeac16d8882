//! Things with the same key, in the order in which they come.

use foldhash::HashMap;

/// Things that follow the same course, in the order of the first.
pub(super) struct Merged<K, T> {
    pub(super) rows: Vec<(K, Vec<T>)>,
    at: HashMap<K, usize>,
}

impl<K, T> Default for Merged<K, T> {
    fn default() -> Self {
        Self {
            rows: Vec::new(),
            at: HashMap::default(),
        }
    }
}

impl<K: Clone + Eq + std::hash::Hash, T> Merged<K, T> {
    pub(super) fn add(&mut self, key: K, thing: T) {
        let at = *self.at.entry(key.clone()).or_insert(self.rows.len());
        match self.rows.get_mut(at) {
            Some((_, things)) => things.push(thing),
            None => self.rows.push((key, vec![thing])),
        }
    }
}
