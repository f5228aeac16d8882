//! The results of a drill that the settings accept.

use glob::Pattern;

/// A `[[drill.allow]]` entry: the results that the user accepts.
#[derive(Debug)]
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "only the command has --fail-on")
)]
pub(crate) struct KnownCase {
    pub(crate) event: Pattern,
    pub(crate) subject: Pattern,
}
