//! Finds mistakes in the configuration of Pacemaker clusters, offline, and shows their place and what to do.
//!
//! ```
//! use cib_lint::{Config, Linter};
//! use cib_model::SourceFile;
//!
//! let source = SourceFile::new(
//!     "cib.xml",
//!     r#"<crm_config>
//!   <cluster_property_set id="cib-bootstrap-options">
//!     <nvpair id="o" name="stonith-enabled" value="false"/>
//!   </cluster_property_set>
//! </crm_config>"#,
//! );
//! let report = Linter::new(Config::default()).lint(&source);
//! let finding = report.findings().next().unwrap();
//! assert_eq!(finding.rule.id, "fencing-disabled");
//! assert_eq!(finding.primary.start.line, 3);
//! ```

mod advice;
mod allow;
mod baseline;
mod choice;
#[cfg(feature = "cli")]
pub mod cli;
mod cluster;
#[cfg(feature = "diff")]
pub mod diff;
pub mod drill;
#[cfg(feature = "fencing")]
pub mod fencing;
mod fix;
mod identity;
#[cfg(feature = "input")]
pub mod input;
#[cfg(feature = "live")]
pub mod installed;
#[cfg(all(feature = "live", feature = "write"))]
pub mod interrupt;
mod linter;
#[cfg(feature = "live")]
pub mod live;
#[cfg(feature = "manual")]
pub mod manual;
mod names;
pub mod needs;
mod not_checked;
pub mod page;
#[cfg(feature = "live")]
pub mod program;
pub mod render;
mod report;
mod review;
mod terminal;
mod threads;
#[cfg(feature = "write")]
pub mod write;

pub use allow::Allow;
pub use baseline::{Baseline, BaselineError};
pub use choice::{Choice, UnknownChoice};
pub use cib_rules::{Area, Rule, Safety, Severity};
pub use fix::{Attempt, Fixed, Refusal};
pub use linter::{Config, Linter};
pub use not_checked::{Cause, NotChecked};
pub use report::{Counts, FileReport, Location, Report, ReportedFinding, ReportedFix};
pub use review::{Allowed, Review};
