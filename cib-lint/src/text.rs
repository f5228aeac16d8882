//! Text that is safe to print: sanitizing, phrases, terminal styles, and escaping for XML and HTML.

#[cfg(feature = "html")]
pub(crate) mod html;
pub(crate) mod json;
pub(crate) mod markdown;
#[cfg_attr(
    not(any(feature = "html", feature = "miette")),
    allow(dead_code, reason = "only excerpts map their spans")
)]
pub(crate) mod mask;
pub(crate) mod phrases;
pub(crate) mod sanitize;
pub(crate) mod stable_hash;
pub(crate) mod terminal;
pub(crate) mod xml;
