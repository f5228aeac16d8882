//! Checks the links and the generated rule pages of the manual. The program of the same name in cib-gen checks the
//! samples, so `cargo test --test manual` builds both commands and checks the whole manual.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod links;
mod rules;
