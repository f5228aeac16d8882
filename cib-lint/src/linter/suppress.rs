//! Separates accepted and known findings from new ones.

mod allows;
pub(crate) mod baseline;
