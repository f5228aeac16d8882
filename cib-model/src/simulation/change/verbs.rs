//! The commands that suggestions, scripts and plans have in common.
//!
//! Each takes words that are quoted for the shell, and omits the program, to which the writers add different options.

pub(super) mod crm;
pub(super) mod pcs;
