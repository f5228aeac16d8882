//! The checks of cib-lint, with one file for each rule.
//!
//! A [`Rule`] is plain data and one function, which queries a [`cib_model::Cluster`] and reports [findings](finding::Finding).
//! [`ALL`] lists the rules. This crate has no I/O, output formats or settings: those are in the crate `cib-lint`.
//!
//! ```
//! use cib_model::input::Companions;
//! use cib_model::schema::ValidationReport;
//! use cib_model::{Cluster, SourceFile, parse};
//! use cib_rules::Context;
//!
//! let source = SourceFile::new("cib.xml", "<configuration><crm_config/><resources/></configuration>");
//! let parsed = parse(&source)?;
//! let (cluster, companions) = (Cluster::new(&parsed, None), Companions::default());
//! let validation = ValidationReport::new(&parsed, None, None);
//! let mut context = Context::new(&cluster, &validation, &companions);
//! (cib_rules::find("no-fence-device").unwrap().check)(&mut context);
//! assert_eq!(context.take_findings().len(), 1);
//! # Ok::<(), cib_model::XmlError>(())
//! ```
//!
//! # Write a rule
//!
//! A rule needs a [`Rule`] for its texts, the [`Context`] for the cluster, and a [`Finding`](finding::Finding) with its
//! [`Subject`]. To run it in the crate `cib-lint`, add it to `Config::rules`.
//!
//! ```
//! use cib_rules::finding::Finding;
//! use cib_rules::{Area, Category, Context, Rule, Severity, Subject};
//!
//! static RULE: Rule = Rule {
//!     id: "resource-name-upper-case",
//!     area: Area::Primitives,
//!     category: Category::Safety,
//!     severity: Severity::Info,
//!     since: "0.1.0",
//!     summary: "The id of a resource has a capital letter",
//!     why: "Our scripts expect lower case.",
//!     remedy: "Rename the resource.",
//!     references: &[],
//!     bad: &[],
//!     good: &[],
//!     check,
//! };
//!
//! fn check(cx: &mut Context<'_>) {
//!     let ids = cx.cluster.cib.primitives().filter_map(|primitive| primitive.id.as_ref());
//!     for id in ids.filter(|id| id.as_str().contains(char::is_uppercase)) {
//!         let subject = Subject::new("resource", id.as_str());
//!         cx.report(Finding::new(subject, id.span(), "the id has a capital letter"));
//!     }
//! }
//! ```

mod assumptions;
mod catalogue;
mod context;
pub mod finding;
mod fix;
mod host_lists;
#[doc(hidden)]
pub mod internal;
mod node_names;
mod overrides;
mod prelude;
mod references;
mod rule;
mod severity;
mod shared;
mod traits;

pub use catalogue::{ALL, find};
pub use context::Context;
pub use finding::{Label, Subject};
pub use fix::{Fix, Safety};
pub use overrides::ProfileOverride;
pub use rule::{Area, Category, Example, Rule};
pub use severity::{Severity, UnknownSeverity};
pub use traits::CoreCheck;

/// Rules whose findings come from reading a document, not from checking the model.
///
/// ```
/// assert_eq!(cib_rules::reading::XML_SYNTAX.id, "xml-syntax");
/// ```
pub mod reading {
    pub use crate::catalogue::{
        ALLOW_WITHOUT_EFFECT, CIB_NEVER_PUSHED, CIB_PUSH_STALE, COMMAND_ID_UNKNOWN,
        COMMAND_NOT_CHECKED, COMMAND_UNSUPPORTED, FOREIGN_DOCUMENT, LINE_UNREADABLE,
        ROLE_VARIABLE_IGNORED, TEXT_DAMAGED, XML_SYNTAX,
    };
}
