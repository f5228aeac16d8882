//! Finds mistakes in the configuration of Pacemaker clusters, offline, and shows where they are and how to fix them.
//!
//! ```
//! use cib_lint::{Config, Gate, Linter, Outcome, SourceFile};
//!
//! let source = SourceFile::new(
//!     "cib.xml",
//!     r#"<crm_config>
//!   <cluster_property_set id="cib-bootstrap-options">
//!     <nvpair id="o" name="stonith-enabled" value="false"/>
//!   </cluster_property_set>
//! </crm_config>"#,
//! );
//! let review = Linter::new(Config::standard()).review(&[source]);
//! assert_eq!(review.outcome(Gate::default()), Outcome::Failed);
//! let finding = review.report.findings().next().unwrap();
//! assert_eq!(finding.rule.id, "fencing-disabled");
//! assert_eq!(finding.primary.start.line, 3);
//! ```
//!
//! # The types to start with
//!
//! | type | what it is |
//! |---|---|
//! | [`Config`], [`Linter`] | the rules and the release to check for; runs the rules, and applies fixes |
//! | [`Review`], [`Report`], [`ReportedFinding`] | the result, with what was accepted or not checked; its findings |
//! | [`Review::outcome`], [`Gate`] | whether the lint has passed, as the command decides it |
//! | [`Review::core_checks`] | whether fencing, self-fencing, connections and quorum have passed |
//! | [`Linter::fix_in_cluster`] | the result of `--fix`, and its effect on the cluster |
//! | [`compare::DiffReport`] | the answer of `cib-lint diff` |
//! | [`fencing::FencingCheck`], [`NodeVerdict`] | the answer of `cib-lint fencing`, and its verdict on each node |
//! | [`Allow`], [`Baseline`] | ways to accept findings |
//! | [`ReviewedChange`] | the review of a change, from the old and the new files |
//! | [`Project`] | a loaded cluster, for the other reports |
//! | [`render`] | the output formats |
//!
//! # Features
//!
//! | feature | adds |
//! |---|---|
//! | `settings` | `Settings`, which reads `cib-lint.toml` with its own checks |
//! | `miette` | `render::diagnostics`, for the caller's own miette |
//! | `html` | the HTML report |
//! | `archives` | the module `input`, which sorts files and support archives into clusters |
//! | `cli` (default) | the command, and all other features |

mod change;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub mod cli;
pub mod compare;
mod conditions;
pub mod drill;
#[doc(hidden)]
pub mod explain;
pub mod export;
pub mod fencing;
mod fix;
pub mod hazards;
#[cfg(feature = "archives")]
pub mod input;
mod linter;
#[cfg_attr(
    not(feature = "archives"),
    allow(
        dead_code,
        reason = "most names matter only when files are sorted into clusters"
    )
)]
mod names;
pub mod needs;
mod picture;
#[doc(hidden)]
pub mod probe;
pub mod render;
mod report;
mod run;
#[cfg(feature = "settings")]
mod settings;
pub mod show;
pub mod status;
#[doc(hidden)]
pub mod system;
mod text;

pub use cib_model::SourceFile;
pub use cib_rules::{Area, CoreCheck, Rule, Safety, Severity};
pub use fix::{Attempt, FixEffect, FixError, FixRejection, Fixed};
pub use linter::allow::{Allow, Expiry};
pub use linter::core_checks::CoreResult;
pub use linter::core_checks::verdict::{Fenceability, NodeVerdict};
pub use linter::project::{LoadError, Project};
pub use linter::review::Review;
pub use linter::selector::{RuleSelector, UnknownChoice};
pub use linter::suppress::baseline::{Baseline, BaselineError, InvalidBaseline};
pub use linter::{Config, Linter};
#[doc(hidden)]
pub use linter::{Detail, LintOptions};
pub use report::core_outcome::CoreOutcome;
pub use report::core_status::Status as CoreStatus;
pub use report::effect::{Effect, ServiceAction};
pub use report::gate::Gate;
pub use report::not_checked::{Cause, NotChecked};
pub use report::outcome::Outcome;
pub use report::{Counts, FileReport, Location, Report, ReportedFinding, ReportedFix};
pub use run::ReviewedChange;
#[cfg(feature = "settings")]
pub use settings::{Settings, SettingsError};
