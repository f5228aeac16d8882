//! The real tools, for the tests of the house.
//!
//! A claim about Pacemaker is worth what the real Pacemaker says about it. This crate lets every test ask:
//!
//! - [`tools`]: Pacemaker's offline tools, `xmllint` and cluster-glue's `stonith`, each fed from memory.
//! - [`cases`]: every configuration that shows a rule.
//! - [`cib_file`]: a CIB in a file that `cibadmin` works on, without a cluster.
//! - [`cluster`]: a real cluster of one node, alive, in namespaces of its own; or one of containers that can be
//!   fenced for real.
//! - [`commands`]: whether a command that is advised exists, with its options.
//! - [`corpus`]: real CIBs, where somebody has some.
//! - [`sample_size`]: how much the longest comparisons compare.
//! - [`large_cib`]: CIBs of any size.
//! - [`growth`]: whether the work grows with them, and not faster.
//! - [`instructions`]: how much a program does, whatever else the machine has to do.
//! - [`libvirt_host`]: libvirt's daemon, alive, in namespaces of its own.
//! - [`skip`]: what happens on a machine that lacks one of these.
//! - [`repeated`]: a CIB many times over.
//! - [`run`]: how every program is run: with nothing inherited, and within a time limit.
//!
//! A test begins with what it needs, and goes on as if it were there:
//!
//! ```no_run
//! use cib_tests::cluster::OneNodeCluster;
//! use cib_tests::skip::require;
//! use cib_tests::tools::{self, Tool};
//!
//! // #[test]
//! fn pacemaker_likes_what_we_write() {
//!     if !require("our CIB with crm_verify", &[Tool::CrmVerify]) {
//!         return;
//!     }
//!     let ran = tools::crm_verify("<cib/>").unwrap();
//!     assert_eq!(ran.code, 0, "{ran:?}");
//! }
//!
//! // #[test]
//! fn a_live_cluster_takes_what_we_write() {
//!     let Some(cluster) = OneNodeCluster::require("our CIB with a live cluster", None) else {
//!         return;
//!     };
//!     let ran = cluster.run("cibadmin", &["--replace", "--xml-pipe"], "<cib/>");
//!     assert_eq!(ran.unwrap().code, 0);
//! }
//! ```

pub mod cases;
pub mod cib_file;
pub mod cluster;
pub mod commands;
pub mod corpus;
pub mod growth;
pub mod instructions;
pub mod large_cib;
pub mod libvirt_host;
pub mod repeated;
pub mod run;
pub mod sample_size;
pub mod skip;
pub mod tools;
