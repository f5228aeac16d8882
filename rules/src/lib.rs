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

mod catalogue;
mod compat;
mod context;
pub mod finding;
mod fix;
mod host_lists;
mod node_names;
mod overrides;
mod references;
mod rule;
mod severity;
mod shared;

pub use catalogue::{ALL, find};
pub use compat::*;
pub use context::Context;
pub use finding::{Label, Subject};
pub use fix::{Fix, Safety};
pub use overrides::ProfileOverride;
pub use rule::{Area, Category, Example, Rule};
pub use severity::Severity;

/// Rules whose findings come from reading a document, not from checking the model.
///
/// ```
/// assert_eq!(cib_rules::reading::XML_SYNTAX.id, "xml-syntax");
/// ```
pub mod reading {
    pub use crate::catalogue::{
        ALLOW_WITHOUT_EFFECT, FOREIGN_DOCUMENT, LINE_UNREADABLE, ROLE_VARIABLE_IGNORED,
        TEXT_DAMAGED, XML_SYNTAX,
    };
}
