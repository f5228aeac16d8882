//! Invariants for every input. The fuzz targets check them with inputs from libFuzzer, and
//! `tests/tests/catalogue/damaged.rs` checks them with a few fixed inputs.

#![allow(deprecated, reason = "the older calls must keep working, and skip work that is not needed here")]

pub mod archives;
pub mod promises;
