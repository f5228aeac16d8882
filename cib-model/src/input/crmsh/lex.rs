//! Splits a crm text into lines, commands and words.

mod calls;
pub(super) mod commands;
pub(super) mod comments;
pub(super) mod cursor;
mod heredoc;
pub(super) mod keywords;
mod lines;
pub(super) mod prompts;
pub(super) mod unfold;
pub(super) mod words;
