//! Says what a help does to a running cluster, where the facts and the status show that without a simulation.

use cib_model::change::{Change, ChangeTarget, Commands, Impact};
use cib_model::cluster::FenceDevice;
use cib_model::input::FileId;
use cib_model::internal::{describe_scsi_update, lacks_quorum, uses_reservations};
use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_model::value::DateTime;
use cib_model::{Cluster, Span};

use super::Finding;

/// The maximum number of nodes that an effect names.
const MAX_NAMES: usize = 3;

/// The effect of a device that starts to unfence: no node has been unfenced by it.
pub(crate) const NEW_UNFENCING: &str = "a device that starts to unfence restarts all services";

/// The effect of an edit to a device that unfences, while fencing is disabled.
const BEFORE_FENCING: &str = "do this before you enable fencing, or it restarts all services";

/// The effect of a help on a running cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Disturbance {
    /// The changes of the finding decide, or else the fence device that it points at.
    #[default]
    Implied,
    /// The help disturbs nothing that is known.
    None,
    /// A clause that describes the effect.
    Known(String),
}

impl Finding {
    /// Returns a clause that describes what the help does to a running cluster, if that needs no simulation.
    pub fn known_disturbance(&self) -> Option<&str> {
        match &self.disturbance {
            Disturbance::Known(effect) => Some(effect),
            Disturbance::Implied | Disturbance::None => None,
        }
    }

    /// Declares the effect of the help, if neither its changes nor the device that it points at imply that.
    #[must_use]
    pub(crate) fn disturbs(mut self, effect: Option<String>) -> Self {
        self.disturbance = effect.map_or(Disturbance::None, Disturbance::Known);
        self
    }

    /// Declares that the help enables fencing.
    #[must_use]
    pub(crate) fn enables_fencing(self, cluster: &Cluster<'_>) -> Self {
        self.disturbs(risk_of_enabling_fencing(cluster))
    }

    /// Records the restart that follows if the help edits a device that unfences.
    pub(crate) fn derive_disturbance<'c>(
        &mut self,
        cluster: &Cluster<'c>,
        commands: &Commands<'_, 'c>,
        unfencing: &[&FenceDevice<'c>],
    ) {
        if self.disturbance != Disturbance::Implied || self.primary.file != FileId::Cib {
            return;
        }

        let span = self.primary.span;
        let device = unfencing
            .iter()
            .find(|device| device.resource.primitive.place.whole.contains(span));
        let restarts = |change: &Change| commands.impact(change) == Some(Impact::Unfencing);
        let mut effect = match (self.changes.iter().find(|change| restarts(change)), device) {
            (
                Some(Change::Value {
                    among: ChangeTarget::MetaAttributes(_),
                    ..
                }),
                _,
            ) => Some(NEW_UNFENCING.to_owned()),
            (Some(_), Some(device)) => Some(describe_edit(cluster, device, span)),
            (Some(_), None) => {
                Some("editing a device that unfences restarts all services".to_owned())
            }
            (None, Some(device)) if self.changes.is_empty() && is_in_definition(device, span) => {
                Some(describe_edit(cluster, device, span))
            }
            (None, _) => None,
        };
        if cluster.fencing_enabled() == Some(false) {
            effect = effect.map(|_| BEFORE_FENCING.to_owned());
        }
        self.disturbance = effect.map_or(Disturbance::None, Disturbance::Known);
    }
}

/// Returns the devices that unfence the nodes. After a change to their agent, parameters or monitor, Pacemaker unfences
/// again, and restarts all services for that (`pe__compare_fencing_digest` in `lib/pengine/pe_digest.c`).
pub(crate) fn unfencing_devices<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<&'v FenceDevice<'c>> {
    let devices = cluster.fence_devices().iter();
    devices.filter(|device| unfences(cluster, device)).collect()
}

fn unfences<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let provides = cluster.meta(&device.resource, "provides");
    provides.is_some_and(|provides| provides.value.as_str() == "unfencing")
}

/// Returns the effect of a change to the parameters of a device, if it has one.
pub(crate) fn risk_of_editing<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Option<String> {
    unfences(cluster, device).then(|| describe_edit(cluster, device, Span::NONE))
}

/// Returns whether a span inside a device is outside its meta-attributes.
fn is_in_definition(device: &FenceDevice<'_>, span: Span) -> bool {
    let sets = &device.resource.primitive.meta_attributes;
    !sets.iter().any(|set| set.place.whole.contains(span))
}

fn describe_edit<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>, span: Span) -> String {
    let id = quote_value(device.id());
    let effect = format!("editing {id} restarts all services, because it unfences the nodes");
    let disks = device.parameter("devices");
    if uses_reservations(device)
        && disks.is_some_and(|disks| disks.value.span().contains(span))
        && let Some(command) = describe_scsi_update(cluster)
    {
        return format!("{effect}; {command} changes its disks without a restart");
    }
    effect
}

/// Describes the fencing and the restarts that follow at once if fencing is enabled.
pub fn risk_of_enabling_fencing(cluster: &Cluster<'_>) -> Option<String> {
    let mut effects = Vec::from_iter(fencing_for_failures(cluster));

    let absent = missing_members(cluster);
    if !absent.is_empty() {
        let names = truncated_list(absent.into_iter().map(quote_value), MAX_NAMES);
        let time = if lacks_quorum(cluster) {
            "as soon as this side has quorum"
        } else {
            "at once"
        };
        effects.push(format!("fences the missing {names} {time}"));
    }

    if let Some(device) = unfencing_devices(cluster).first() {
        let id = quote_value(device.id());
        effects.push(format!(
            "restarts all services, because {id} unfences the nodes"
        ));
    }
    (!effects.is_empty()).then(|| format!("enabling fencing {}", effects.join("; it also ")))
}

/// Returns the lost and the unseen cluster nodes, which a partition with quorum and working fencing would fence.
pub fn missing_members<'v>(cluster: &'v Cluster<'_>) -> Vec<&'v str> {
    let mut missing = cluster.lost_members();
    if cluster.fences_unseen() {
        missing.extend(cluster.unseen_members().iter().map(|node| &*node.name));
    }
    missing
}

/// Describes the fencing that a failure in the status section asks for.
fn fencing_for_failures(cluster: &Cluster<'_>) -> Option<String> {
    // Without a time, no failure has expired.
    let now = cluster.now().unwrap_or(DateTime::from_epoch_seconds(0));
    let mut failures = cluster.recorded_failures(now);
    // With fencing, `on-fail` of a stop is `fence` by default.
    failures.retain(|failure| {
        !failure.is_expired
            && match failure.on_fail {
                Some(on_fail) => on_fail.eq_ignore_ascii_case("fence"),
                None => failure.failure.operation.task() == "stop",
            }
    });
    let first = failures.first()?;

    let mut nodes: Vec<_> = failures
        .iter()
        .map(|failure| quote_value(failure.node))
        .collect();
    nodes.dedup();
    let cause = match failures.len() {
        1 => format!(
            "the failed {} of {}",
            first.failure.operation.task(),
            quote_value(first.resource)
        ),
        _ => "the failures there".to_owned(),
    };
    Some(format!(
        "fences {} at once, unless you first repair and clean up {cause}",
        prose_list(nodes, "and")
    ))
}
