//! What there has to be: devices, their delays, the option that switches fencing on. Plain data.

mod delay;
mod device;
pub(crate) mod devices;
pub(crate) mod existing;
mod hypervisor;
mod options;
pub(crate) mod topology;

use cib_model::corosync::CorosyncConf;
use cib_model::{Cluster, Version};
use delay::Race;
pub(crate) use delay::current as current_delay;
pub use device::{Device, Target};
pub use devices::parameter::Parameter;
pub(crate) use devices::parameter::{DELAY, DELAY_MAX};
pub(crate) use devices::watchdog::OPTION as WATCHDOG_TIMEOUT;
pub(crate) use existing::stale::is_named_for_host;
pub use options::ClusterOption;
pub(crate) use options::timeout::OPTION as FENCING_TIMEOUT;
pub(crate) use options::{contains, setting as option_setting};
pub use topology::Level;
use topology::Topology;

use crate::base::Base;
use crate::base::ids::Ids;
use crate::base::membership::Membership;
use crate::base::release::release_of_new_documents;
use crate::base::schema::is_future;
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;
use crate::spec::Spec;

/// What a configuration has to have for the guests of a [`Spec`] to be fenced.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Plan {
    /// The release of Pacemaker that it is for.
    pub version: Version,
    /// The devices, in the order of the specification.
    pub devices: Vec<Device>,
    /// The fencing levels of the guests that cib-gen decides about, in the order of the guests and of their index; none
    /// where one way to fence a guest is all.
    pub levels: Vec<Level>,
    /// The cluster options that have to be set, in the set that wins; none for what the base says already.
    pub options: Vec<ClusterOption>,
    /// What the user should know.
    pub notes: Vec<Note>,
}

impl Plan {
    /// The ids of the elements that are planned by id.
    pub(crate) fn element_ids(&self) -> impl Iterator<Item = &str> {
        let levels = self.levels.iter().map(|level| level.id.as_str());
        let devices = self.devices.iter().map(|device| device.id.as_str());
        devices.chain(levels)
    }

    /// The nodes that are fenced, each once.
    pub(crate) fn nodes(&self) -> Vec<String> {
        let nodes = topology::nodes(&self.devices).into_iter();
        nodes.map(str::to_owned).collect()
    }
}

/// Works out what the configuration has to have, beside what the base has. `pacemaker` is for a plan without a base; with
/// one, the base's view decides.
pub(crate) fn work_out(
    spec: &Spec,
    base: Option<&Base<'_>>,
    corosync: Option<&CorosyncConf<'_>>,
    pacemaker: Option<Version>,
) -> Result<Plan, Error> {
    let mut notes = spec.notes.clone();
    let cluster = base.map(|base| &base.cluster);
    let mut ids = base.map_or_else(Ids::default, |base| base.ids.clone());
    let version = match cluster {
        Some(cluster) => cluster.version,
        None => pacemaker.unwrap_or_else(release_of_new_documents),
    };
    let membership = Membership::new(cluster, corosync);
    for guest in &spec.guests {
        notes.extend(hypervisor::check(guest, spec, &membership)?);
    }
    let mut devices = devices(spec, &membership, &mut ids)?;
    devices::shared::note_left_behind(&devices, spec, &mut notes);
    let levels = topology::levels(spec, cluster, &devices, &mut ids, &mut notes)?;
    let topology = Topology {
        levels: &levels,
        cluster,
    };
    let race = Race {
        spec,
        membership: &membership,
        version,
        topology,
    };
    race.decide(&mut devices, &mut notes)?;
    let mut options = options::fencing::decide(base, version, &mut notes)?;
    options.extend(options::timeout::decide(spec, base, version, &mut devices)?);
    options.extend(delay::by_priority(spec, base, version, &mut notes)?);
    options.extend(devices::watchdog::decide(spec, base, version)?);
    options.extend(options::quorum::decide(spec, base, version, &mut notes)?);
    topology.note_untried(&devices, &mut notes);
    notes.extend(devices::watchdog::notes(spec, &membership, &devices));
    if let Some(cluster) = cluster {
        note_base(spec, cluster, &devices, topology, &mut notes);
    }
    notes.extend(devices::ban::note_only_node(&membership, &devices));
    notes.extend(existing::foreign::uncovered(
        &membership,
        &devices,
        topology,
    ));
    notes.extend(options::quorum::decisive_hosts(spec, &membership));
    Ok(Plan {
        version,
        devices,
        levels,
        options,
        notes,
    })
}

/// What the user should know of the base beside what is planned.
fn note_base(
    spec: &Spec,
    cluster: &Cluster<'_>,
    devices: &[Device],
    topology: Topology<'_, '_>,
    notes: &mut Vec<Note>,
) {
    devices::ban::note_overruled(cluster, devices, notes);
    delay::note_removed(cluster, devices, notes);
    devices::parameters::note_prompts(cluster, devices, notes);
    let stale = existing::stale::devices(cluster, devices);
    existing::foreign::note(cluster, devices, topology, &stale, notes);
    let mut left = existing::stale::levels(spec, cluster, devices);
    let planned = topology.levels;
    left.retain(|level| !planned.iter().any(|own| own.id == topology::id_of(level)));
    notes.extend(devices::watchdog::left_behind(&left, cluster));
    let left = existing::stale::ids(&stale, &left).into_iter();
    notes.extend(left.map(|id| Note::LeftBehind { id }));
    notes.extend(note_schema(cluster));
}

/// The devices that have to be there, but for who waits; those of the base that do what is wanted are used.
pub(crate) fn devices(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    ids: &mut Ids,
) -> Result<Vec<Device>, Error> {
    let mut devices = Vec::new();
    devices::first_level::add(spec, membership, ids, &mut devices)?;
    devices::second_level::add(spec, membership, ids, &mut devices)?;
    devices::connection::check(&devices)?;
    if let Some(cluster) = membership.cluster {
        existing::matching::check_layouts(spec, &devices, cluster)?;
        existing::noop_actions::forbid_idle(&mut devices, cluster);
    }
    Ok(devices)
}

/// A base whose schema tells nothing of what is valid.
fn note_schema(cluster: &Cluster<'_>) -> Option<Note> {
    let Some(named) = &cluster.cib.validate_with else {
        return Some(Note::NoSchema);
    };
    let schema = named.as_str();
    is_future(schema).then(|| Note::NewSchema {
        schema: schema.to_owned(),
    })
}
