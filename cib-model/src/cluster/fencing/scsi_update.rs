//! The releases on which pcs can change the disks of a fence device without a restart of all services.
//!
//! pcs rewrites the digests in the status section. From the changelog of pcs, and Pacemaker's commits `ec65417cc7` and
//! `702cec89cd`: since 2.1.7 the controller discards such a change, unless it comes with `cibadmin --update-status` of 3.0.3.

use crate::cluster::Cluster;
use crate::value::Version;

/// The first release of Pacemaker in each period, newest first, and the release of pcs that it needs. `None` if none works.
const PERIODS: [(Version, Option<&str>); 4] = [
    (Version::new(3, 0, 3), Some("0.12.4")),
    (Version::new(2, 1, 7), None),
    (Version::new(2, 1, 5), Some("0.11.6")),
    (Version::new(2, 1, 0), Some("0.11.1")),
];

/// Returns the command that changes the disks without a restart, with the release of pcs that it needs. `None` if it would
/// restart the services, or if the release of Pacemaker is not known.
pub fn describe_scsi_update(cluster: &Cluster<'_>) -> Option<String> {
    let release = cluster.known_version?;
    let (_, pcs) = PERIODS.iter().find(|(since, _)| release >= *since)?;
    Some(format!(
        "`pcs stonith update-scsi-devices` of pcs {} or later",
        (*pcs)?
    ))
}
