//! The ids by which the parts of a result refer to each other. No output has them.

use std::sync::atomic::{AtomicU64, Ordering};

/// Identifies a finding. Ids are unique in the process, so they stay valid when reviews are joined.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct FindingId(u64);

impl FindingId {
    pub(crate) fn new() -> Self {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        Self(NEXT.fetch_add(1, Ordering::Relaxed))
    }
}

/// The position of a cluster among those of its review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ClusterId(pub(crate) usize);
