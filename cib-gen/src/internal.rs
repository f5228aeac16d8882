//! The parts of the subcommands that the tests of this crate call. They are not part of the API, and may change in any release.

pub use crate::checklist::{
    Checklist, Content, Item, Section, Verification, checklist, container_xml, corosync_conf,
};
pub use crate::inventory::{CalledBy, FoundDomain, HypervisorDomains, Inventory, Naming};
pub use crate::probe::command::Call;
pub use crate::probe::{
    Obstacle, Question, Reply, Subject, Verdict, compare_with_cluster, connections, details,
    verdicts,
};
