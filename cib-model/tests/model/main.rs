//! Integration tests of cib-model on whole documents.

mod crmsh;
mod drill;
mod fence_parameters;
mod fencing;
mod lookalikes;
mod pcs;
mod published;
mod queries;
mod resources;
mod round_trip;
mod salvage;
mod shared_edits;
