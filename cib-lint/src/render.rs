//! A report as bytes: one file a format.
//!
//! A format shows what is in the report and works out nothing of its own, so all formats tell the same findings.
//!
//! ```
//! use cib_lint::{Config, Linter, render};
//! use cib_model::SourceFile;
//!
//! let source = SourceFile::new("cib.xml", "<resources></resource>");
//! let report = Linter::new(Config::default()).lint(&source);
//! let mut out = Vec::new();
//! render::concise(&report, &mut out)?;
//! assert!(out.starts_with(b"cib.xml:1:12: error[xml-syntax] "));
//! # Ok::<(), std::io::Error>(())
//! ```

#[cfg(feature = "cli")]
mod alike;
#[cfg(feature = "cli")]
mod checkstyle;
mod concise;
#[cfg(feature = "cli")]
mod fancy;
pub(crate) mod fingerprint;
#[cfg(feature = "cli")]
mod first;
mod github;
mod gitlab;
#[cfg(feature = "html")]
pub(crate) mod hint;
#[cfg(feature = "html")]
mod html;
mod json;
#[cfg(feature = "cli")]
mod junit;
mod line_hash;
mod markdown;
mod sarif;
#[cfg(feature = "html")]
mod shown_line;
mod summary;
#[cfg(feature = "fencing")]
pub(crate) mod xml;

use std::borrow::Cow;

#[cfg(feature = "cli")]
pub use checkstyle::{checkstyle, checkstyle_review};
pub use concise::concise;
#[cfg(feature = "cli")]
pub use fancy::{Look, fancy, fancy_review};
pub use github::{github, github_review};
pub use gitlab::{gitlab, gitlab_review};
#[cfg(feature = "html")]
pub(crate) use html::words;
#[cfg(feature = "html")]
pub use html::{html, html_body};
pub use json::{json, json_review};
#[cfg(feature = "cli")]
pub use junit::{junit, junit_review};
pub use markdown::{markdown, markdown_review};
pub use sarif::{sarif, sarif_review, sarif_with_sources};

/// The name and version that every report carries.
pub(crate) const TOOL: (&str, &str) = (env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));

/// The name of an entry of the record, in formats that need a rule for everything that they list.
const NOT_CHECKED: &str = "not-checked";

/// A text on one line, with nothing in it that a terminal would obey.
pub(crate) fn plain(text: &str) -> Cow<'_, str> {
    if cib_model::is_all_harmless(text) {
        return Cow::Borrowed(text);
    }
    Cow::Owned(text.chars().map(visible).collect())
}

/// The character that stands for `c` on a terminal.
pub(crate) fn visible(c: char) -> char {
    match c {
        '\n' | '\t' => ' ',
        // Unicode has pictures of these.
        '\0'..='\u{1f}' => {
            char::from_u32(0x2400 + u32::from(c)).unwrap_or(char::REPLACEMENT_CHARACTER)
        }
        '\u{7f}' => '\u{2421}',
        c if cib_model::is_harmless(c) => c,
        _ => char::REPLACEMENT_CHARACTER,
    }
}
