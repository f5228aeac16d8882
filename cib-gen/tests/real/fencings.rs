//! Lets the real fencer and the real agents judge the verdicts of cib-lint, and the devices of cib-gen.

#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "this module has only tests and their helpers, and prints its figures"
)]

mod cases;
mod journey;
mod known;
mod lab;
mod verdicts;
mod written;
