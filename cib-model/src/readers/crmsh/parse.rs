//! Parses crm commands into elements, with one file for each kind of command.

pub(super) mod acls;
mod alerts;
mod common;
mod constraints;
pub(super) mod definitions;
mod nodes;
pub(in crate::readers) mod options;
pub(super) mod raw;
pub(super) mod resources;
mod topology;
