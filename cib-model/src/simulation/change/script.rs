//! Writes the crm definitions or pcs commands that turn one configuration into another. They contain its secrets.
//!
//! [`crm_script`] and [`pcs_script`] cover fencing, and act on the cluster itself. A plan covers all objects, and acts on a copy:
//! `edits` orders its changes, and `crm_edits` and `pcs_edits` write each of them, or leave it to `cibadmin`.

mod cibadmin;
mod crm;
pub(crate) mod crm_edits;
pub(crate) mod edits;
pub(crate) mod pcs;
pub(crate) mod pcs_edits;

pub use crm::{CRM_HEADER, crm_script};
pub use pcs::{is_pcs_script, pcs_script};

/// The attributes of a location constraint for one resource and node, apart from its id.
const PLAIN_LOCATION: [&str; 3] = ["rsc", "node", "score"];
