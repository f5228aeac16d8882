//! Separates accepted and known findings from new ones.

pub(crate) mod baseline;
pub(crate) mod review;
