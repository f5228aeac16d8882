//! Paths that earlier versions exported. Do not use them inside the workspace.

#[doc(hidden)]
pub use crate::base::context::ClusterContext as Surroundings;
#[doc(hidden)]
pub use crate::checklist::Verification as Proof;
#[doc(hidden)]
pub use crate::inventory::HypervisorDomains as Found;
