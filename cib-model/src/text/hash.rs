//! Tables of what a document names.
//!
//! The standard library hashes more thoroughly than this needs, which took a tenth of all time. Here too every run hashes in
//! another way, so that no file can be made to be slow.

use foldhash::fast::RandomState;

pub(crate) type HashMap<K, V> = std::collections::HashMap<K, V, RandomState>;
pub(crate) type HashSet<T> = std::collections::HashSet<T, RandomState>;
