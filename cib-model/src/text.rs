//! Source files and spans, with encodings, compression, edits, and the quoting of values in messages.
//!
//! A [`Span`] is a range of bytes in a [`SourceFile`]. Lines and columns are computed only when a finding is shown.
//!
//! ```
//! use cib_model::text::{SourceFile, quote_value, suggest};
//!
//! let source = SourceFile::new("cib.xml", "<cib>\n  <nodes/>\n</cib>");
//! assert_eq!(source.position(8).line, 2);
//! let meant = suggest("moniter", ["start", "monitor"].into_iter()).unwrap();
//! assert_eq!(quote_value(meant), "`monitor`");
//! ```

pub(crate) mod compression;
pub(crate) mod edit;
pub(crate) mod encoding;
pub(crate) mod hash;
pub(crate) mod language;
pub mod limits;
pub(crate) mod list;
pub(crate) mod quote;
pub(crate) mod shell;
pub(crate) mod sort;
pub(crate) mod source;
pub(crate) mod spaces;
pub(crate) mod span;
pub(crate) mod suggest;
pub(crate) mod syntax_error;

pub use compression::Compression;
pub use edit::{Edit, apply_edits};
pub use encoding::Encoding;
pub use language::Language;
pub use list::{comma_list, prose_list, truncated_list};
pub use quote::{is_all_printable, is_printable, quote_value};
#[cfg(feature = "simulation")]
pub(crate) use shell::crm_word;
pub use shell::shell_word;
pub use source::{Position, SourceFile};
pub use span::Span;
pub use suggest::suggest;
pub use syntax_error::SyntaxError;
