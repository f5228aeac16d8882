//! Checks the manual against both commands. `UPDATE=1 cargo test --test manual` rewrites the generated parts.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod examples;
mod options;
mod pages;
mod samples;
mod shell;
mod specification;
