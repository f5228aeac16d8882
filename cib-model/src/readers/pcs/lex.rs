//! Splits the output of pcs into sections, lines and words.

pub(super) mod headings;
pub(super) mod lines;
pub(super) mod outline;
pub(super) mod split;
