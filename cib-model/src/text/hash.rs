//! `HashMap` and `HashSet` with a faster, randomly seeded hasher.
//!
//! The standard hasher is stronger than needed, and took a tenth of the total run time. The random seed still prevents
//! crafted input from causing collisions.

use foldhash::fast::RandomState;

pub(crate) type HashMap<K, V> = std::collections::HashMap<K, V, RandomState>;
pub(crate) type HashSet<T> = std::collections::HashSet<T, RandomState>;
