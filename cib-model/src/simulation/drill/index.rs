//! Typed indexes for the units and nodes of the model, and vectors that accept only one of them.

use std::marker::PhantomData;
use std::ops::{Deref, DerefMut, Index, IndexMut, RangeInclusive};

/// A position in an [`IndexVec`].
pub(super) trait Id: Copy {
    fn new(position: usize) -> Self;

    fn position(self) -> usize;
}

macro_rules! id {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub(super) struct $name(u32);

        impl Id for $name {
            #[expect(clippy::cast_possible_truncation, reason = "the size of the model is limited")]
            #[inline]
            fn new(position: usize) -> Self {
                Self(position as u32)
            }

            #[inline]
            fn position(self) -> usize {
                self.0 as usize
            }
        }
    };
}

id! {
    /// The index of a primitive, group, clone or clone instance.
    UnitId
}

id! {
    /// The index of a cluster node, remote node or guest node.
    NodeId
}

/// Returns the range of a sorted map that has `key` with any node.
pub(super) fn on_any_node<K: Copy>(key: K) -> RangeInclusive<(K, NodeId)> {
    (key, NodeId(0))..=(key, NodeId(u32::MAX))
}

/// A vector with one value for each unit.
pub(super) type PerUnit<T> = IndexVec<UnitId, T>;
/// A vector with one value for each node.
pub(super) type PerNode<T> = IndexVec<NodeId, T>;

/// A vector that is indexed by `I`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct IndexVec<I, T>(Vec<T>, PhantomData<I>);

impl<I: Id, T> IndexVec<I, T> {
    /// Returns a vector of the same length that is filled with `value`.
    pub(super) fn with_each<V: Clone>(&self, value: V) -> IndexVec<I, V> {
        IndexVec(vec![value; self.len()], PhantomData)
    }

    /// Appends a value, and returns its index.
    pub(super) fn push(&mut self, value: T) -> I {
        self.0.push(value);
        I::new(self.len() - 1)
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = I> + Clone + use<I, T> {
        (0..self.len()).map(I::new)
    }

    pub(super) fn indexed(&self) -> impl Iterator<Item = (I, &T)> + Clone {
        self.ids().zip(&self.0)
    }

    pub(super) fn indexed_mut(&mut self) -> impl Iterator<Item = (I, &mut T)> {
        self.ids().zip(&mut self.0)
    }

    /// Returns the index of the first value that matches.
    pub(super) fn find_id(&self, matches: impl FnMut(&T) -> bool) -> Option<I> {
        self.0.iter().position(matches).map(I::new)
    }
}

impl<I, T> Default for IndexVec<I, T> {
    fn default() -> Self {
        Self(Vec::new(), PhantomData)
    }
}

impl<I, T> FromIterator<T> for IndexVec<I, T> {
    fn from_iter<V: IntoIterator<Item = T>>(values: V) -> Self {
        Self(Vec::from_iter(values), PhantomData)
    }
}

impl<I, T> Deref for IndexVec<I, T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.0
    }
}

impl<I, T> DerefMut for IndexVec<I, T> {
    fn deref_mut(&mut self) -> &mut [T] {
        &mut self.0
    }
}

impl<I: Id, T> Index<I> for IndexVec<I, T> {
    type Output = T;

    #[inline]
    fn index(&self, id: I) -> &T {
        &self.0[id.position()]
    }
}

impl<I: Id, T> IndexMut<I> for IndexVec<I, T> {
    #[inline]
    fn index_mut(&mut self, id: I) -> &mut T {
        &mut self.0[id.position()]
    }
}
