//! Invariants for every input. The fuzz targets check them with inputs from libFuzzer, and
//! `tests/tests/catalogue/damaged.rs` checks them with a few fixed inputs.

pub mod archives;
pub mod promises;
