//! Errors and notes, and the text helpers that keep secrets out of them.

pub(crate) mod error;
pub(crate) mod message;
pub(crate) mod note;
pub(crate) mod safety;
pub(crate) mod serialize;
pub(crate) mod text;
