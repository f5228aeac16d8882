//! The output formats of a lint report, one file for each.
//!
//! The formats for programs list every finding. Those for people and pull requests show a cause once, with its consequences.
//! Each is one function of the review. Those that quote lines also take the sources, and HTML the reports about each cluster.
//!
//! ```
//! use cib_lint::{Config, Linter, render};
//! use cib_model::SourceFile;
//!
//! let source = SourceFile::new("cib.xml", "<resources></resource>");
//! let review = Linter::new(Config::standard()).review(&[source]);
//! let mut out = Vec::new();
//! render::concise_review(&review, &mut out)?;
//! assert!(out.starts_with(b"cib.xml:1:12: error[xml-syntax] "));
//! # Ok::<(), std::io::Error>(())
//! ```

mod change;
#[cfg(feature = "cli")]
mod checkstyle;
#[cfg(feature = "cli")]
mod closing;
mod common;
mod concise;
#[cfg(feature = "miette")]
mod diagnostics;
#[cfg(feature = "cli")]
mod fancy;
mod github;
mod gitlab;
#[cfg(feature = "html")]
mod html;
mod json;
#[cfg(feature = "cli")]
mod junit;
mod markdown;
mod sarif;
#[cfg(feature = "cli")]
mod statistics;

pub use change::markdown_change;
#[cfg(feature = "cli")]
pub(crate) use change::{ChangeSummary, change_summary};
#[cfg(feature = "cli")]
pub use checkstyle::checkstyle_review;
#[cfg(feature = "cli")]
pub(crate) use closing::{log_ending, not_checked_lines};
#[cfg(feature = "cli")]
pub(crate) use common::result_line::result_line;
#[cfg(feature = "cli")]
pub(crate) use common::summary::solved_note;
pub use concise::concise_review;
#[cfg(feature = "miette")]
pub use diagnostics::diagnostics;
#[cfg(feature = "cli")]
pub(crate) use fancy::write_fancy;
#[cfg(feature = "cli")]
pub use fancy::{TerminalOptions, TextOptions, fancy_review};
pub use github::github_review;
pub use gitlab::gitlab_review;
#[cfg(feature = "html")]
pub use html::{ClusterReports, HtmlOptions, html_review, html_status};
pub use json::json_review;
#[cfg(feature = "cli")]
pub(crate) use json::json_with_fixes;
#[cfg(feature = "cli")]
pub use junit::junit_review;
pub use markdown::markdown_review;
pub use sarif::sarif_review;
#[cfg(feature = "cli")]
pub(crate) use statistics::{statistics, statistics_review};
