//! The test harness that runs real tools for the whole workspace.
//!
//! Claims about Pacemaker must be checked against the real Pacemaker. This crate gives every test the means:
//!
//! - [`xml`]: builds a CIB and its parts.
//! - [`text`]: assertions about a text, or the output of a program.
//! - [`lint`]: a quick lint for tests that look only at findings.
//! - [`tools`]: runs Pacemaker's offline tools, `xmllint` and cluster-glue's `stonith` on in-memory input.
//! - [`boards`]: simulated IPMI and Redfish boards.
//! - [`cases`]: the test cases of every rule.
//! - [`cib_file`]: runs `cibadmin` on a file, without a cluster.
//! - [`cluster`]: a live single-node cluster in its own namespaces, or a cluster of containers that can really be
//!   fenced.
//! - [`commands`]: checks that a recommended command and its options exist.
//! - [`corpus`]: an optional corpus of real CIBs.
//! - [`differences`]: the lists of known differences from Pacemaker.
//! - [`sample_size`]: the sample size and seed for the slowest comparisons.
//! - [`large_cib`]: generates CIBs of any size.
//! - [`extreme`]: documents with deep nesting, or with very long names or values.
//! - [`instructions`]: counts instructions, independently of the machine's load.
//! - [`libvirt_host`]: a live libvirtd in its own namespaces.
//! - [`skip`]: skips tests on a machine that lacks a tool.
//! - [`random`]: seeded random numbers.
//! - [`release`]: the Pacemaker release that the tests talk to.
//! - [`repeated`]: enlarges a CIB by repeating its elements.
//! - [`run`]: runs a program with a clean environment and a time limit.
//!
//! A test that needs a tool is ignored by default. It first declares what it needs, and returns early if that is missing:
//!
//! ```no_run
//! use cib_tests::cluster::OneNodeCluster;
//! use cib_tests::skip::require;
//! use cib_tests::tools::{self, Tool};
//!
//! // #[test]
//! // #[ignore = "offline: needs crm_verify"]
//! fn crm_verify_accepts_our_cib() {
//!     if !require("our CIB with crm_verify", &[Tool::CrmVerify]) {
//!         return;
//!     }
//!     let ran = tools::crm_verify("<cib/>").unwrap();
//!     assert_eq!(ran.code, 0, "{ran:?}");
//! }
//!
//! // #[test]
//! // #[ignore = "live: needs a cluster"]
//! fn live_cluster_accepts_our_cib() {
//!     let Some(cluster) = OneNodeCluster::require("our CIB with a live cluster", None) else {
//!         return;
//!     };
//!     let ran = cluster.run("cibadmin", &["--replace", "--xml-pipe"], "<cib/>");
//!     assert_eq!(ran.unwrap().code, 0);
//! }
//! ```

pub mod boards;
pub mod cases;
pub mod cib_file;
pub mod cluster;
pub mod commands;
pub mod corpus;
pub mod differences;
pub mod ending;
pub mod extreme;
pub mod instructions;
pub mod large_cib;
pub mod libvirt_host;
pub mod lint;
pub mod optimized;
pub mod random;
pub mod release;
pub mod remedy;
pub mod repeated;
pub mod run;
pub mod sample_size;
pub mod skip;
pub mod text;
pub mod tools;
pub mod xml;

pub use release::{pacemaker_release, pacemaker_version};
// `Cargo.toml` explains why these are no dev-dependencies.
use {divan as _, jsonschema as _, nix as _, proptest as _, saphyr as _};

/// Runs the Rust examples of the manual as doctests.
#[cfg(doctest)]
#[doc = include_str!("../../docs/library.md")]
struct LibraryPage;

/// Runs the Rust example of the README as a doctest.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
struct Readme;
