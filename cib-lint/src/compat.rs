//! Paths that earlier versions exported. Do not use them inside the workspace.

#[doc(hidden)]
pub use crate::explain as page;
#[doc(hidden)]
pub use crate::fix::FixRejection as Refusal;
#[doc(hidden)]
pub use crate::linter::selector::RuleSelector as Choice;
#[cfg(feature = "write")]
#[doc(hidden)]
pub use crate::system::atomic_write as write;
#[cfg(feature = "text-diff")]
#[doc(hidden)]
pub use crate::system::diff;
#[cfg(feature = "manual")]
#[doc(hidden)]
pub use crate::system::manual;
#[cfg(all(feature = "live", feature = "write"))]
#[doc(hidden)]
pub use crate::system::signals as interrupt;
#[cfg(feature = "live")]
#[doc(hidden)]
pub use crate::system::{cibadmin as live, crm_resource as installed, process as program};

impl crate::fencing::FencingReport {
    #[doc(hidden)]
    pub fn to_be_shown(
        cluster: &cib_model::Cluster<'_>,
        companions: &cib_model::input::Companions<'_>,
    ) -> Option<Self> {
        Self::for_display(cluster, companions)
    }
}
