//! Plans diskless SBD, where a guest's watchdog resets it when it loses contact with the others.

use cib_model::cib::FencingLevel;
use cib_model::cluster::WATCHDOG;
use cib_model::corosync::{CorosyncConf, EvenSplit};
use cib_model::value::{Boolean, Duration, Scalar as _};
use cib_model::{Cluster, Version};

use crate::base::Base;
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::plan::device::Device;
use crate::plan::options::{self, ClusterOption};
use crate::plan::topology;
use crate::spec::{Sbd, Spec};

pub(crate) const OPTION: &str = "fencing-watchdog-timeout";

/// The first release that is used with crmsh 5.1, which changes no cluster option while [`OPTION`] has a unit.
const PLAIN_SECONDS_SINCE: Version = Version::new(3, 0, 0);

/// Plans the watchdog timeout option, which makes the other nodes wait for a lost node to reset itself.
///
/// A positive value shuts Pacemaker down on a node without SBD, so a base with `have-watchdog=false` is rejected.
pub(in crate::plan) fn plan_options(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
) -> Result<Vec<ClusterOption>, Error> {
    let Some(Sbd::Watchdog { timeout }) = &spec.sbd else {
        return Ok(Vec::new());
    };
    let has = base.and_then(|base| base.cluster.option("have-watchdog"));
    if let Some(has) = has.filter(|has| Boolean::read(has.value.as_str()) == Ok(false)) {
        return Err(Problem::NoWatchdog.at(Input::Base, has.value.span()));
    }

    let value = match Duration::read(timeout) {
        Ok(time) if version >= PLAIN_SECONDS_SINCE => time.seconds_rounded_up().to_string(),
        _ => timeout.clone(),
    };
    options::plan_option(base, version, OPTION, &value)
}

/// Returns a note if a watchdog level is stale but the cluster's watchdog timeout remains set.
pub(crate) fn note_leftover_timeout(
    levels: &[&FencingLevel<'_>],
    cluster: &Cluster<'_>,
) -> Option<Note> {
    let mut waits = levels.iter();
    waits.find(|level| topology::is_generated_with_only(level, WATCHDOG))?;
    let (_, setting) = cluster.watchdog_timeout()?;
    let name = setting.name.to_owned();
    Some(Note::WatchdogsStay { name })
}

/// Returns notes about SBD's requirements outside the CIB.
pub(in crate::plan) fn sbd_requirement_notes(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    devices: &[Device],
) -> Vec<Note> {
    let Some(sbd) = &spec.sbd else {
        return Vec::new();
    };

    let mut notes = vec![match sbd {
        Sbd::Disks { .. } => Note::SbdHasToRun,
        Sbd::Watchdog { .. } => Note::SbdRunsFirst,
    }];
    let split = membership.corosync.and_then(CorosyncConf::even_split);
    let is_decided = matches!(split, Some(EvenSplit::Device | EvenSplit::TieBreaker));
    let two = crate::plan::delay::member_names(membership, devices).len() == 2;
    if matches!(sbd, Sbd::Watchdog { .. }) && two && !is_decided {
        notes.push(Note::WatchdogsOfTwo);
    }
    notes
}
