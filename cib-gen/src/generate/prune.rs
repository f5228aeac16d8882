//! Removes what cib-gen created for an earlier specification. This runs before planning, so that the plan does not
//! depend on it.
//!
//! The guests of the specification always lose their stale devices, levels and bans, which could switch the wrong
//! machine. `--prune` also removes those of other nodes.

use cib_model::cib::{Attr, Edits, ElementSpans, FencingLevel, Location};
use cib_model::cluster::{FenceDevice, host_domain_entries, host_list_entries, host_map_entries};
use cib_model::corosync::CorosyncConf;
use cib_model::internal::StableSort as _;
use cib_model::text::{Edit, apply_edits};
use cib_model::{Cluster, SourceFile, Span};

use crate::base::membership::Membership;
use crate::base::{Base, ids};
use crate::diagnostic::error::{self, Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::generate::output::Generated;
use crate::plan;
use crate::plan::devices::{ban, opt_in, watchdog};
use crate::plan::existing::ownership::is_surely_generated;
use crate::plan::existing::stale;
use crate::plan::topology;
use crate::spec::Spec;

/// A base with its stale devices and levels removed.
pub(crate) struct Pruned {
    pub(crate) source: SourceFile,
    /// The edits that remove elements, or shorten host lists.
    removals: Vec<Edit>,
    notes: Vec<Note>,
}

/// The objects to remove.
struct Stale<'b> {
    devices: Vec<&'b FenceDevice<'b>>,
    /// The devices that stay for other nodes, each with the targets that it loses.
    targets: Vec<(&'b FenceDevice<'b>, Vec<&'b str>)>,
    levels: Vec<&'b FencingLevel<'b>>,
    opt_ins: Vec<&'b Location<'b>>,
}

/// Returns the base without its stale objects, or `None` if it has none.
pub(super) fn prune(
    spec: &Spec,
    base: &Base<'_>,
    corosync: Option<&CorosyncConf<'_>>,
) -> Result<Option<Pruned>, Error> {
    let cluster = &base.cluster;
    if cluster.fence_devices().is_empty() && cluster.cib.fencing_levels().next().is_none() {
        return Ok(None);
    }

    let membership = Membership::new(Some(cluster), corosync);
    let planned = plan::plan_devices(spec, &membership, &mut base.ids.clone())?;
    let mut stale = Stale {
        devices: stale::stale_devices(cluster, &planned),
        targets: Vec::new(),
        levels: stale::stale_levels(spec, cluster, &planned),
        opt_ins: stale::stale_opt_ins(cluster, &planned),
    };
    stale
        .devices
        .retain(|device| !is_handmade_for_other_host(device, spec, cluster));
    if !spec.prune {
        stale.limit_to_guests(spec, cluster);
    }
    let removals = stale.removals(base)?;
    if removals.is_empty() {
        return Ok(None);
    }

    let source = SourceFile::new(
        base.source.name(),
        apply_edits(base.source.text(), &removals),
    );
    Ok(Some(Pruned {
        source,
        removals,
        notes: stale.notes(cluster),
    }))
}

impl<'b> Stale<'b> {
    /// Leaves alone what fences only other nodes, and the devices that the user may have created.
    fn limit_to_guests(&mut self, spec: &Spec, cluster: &Cluster<'_>) {
        let is_superseded = |node: &str| stale::is_superseded(node, spec, cluster);
        self.opt_ins.clear();
        self.levels
            .retain(|level| is_superseded(topology::level_target_or_empty(level)));

        for device in std::mem::take(&mut self.devices) {
            let mut nodes: Vec<_> = device
                .known_targets()
                .iter()
                .map(|target| target.name)
                .collect();
            nodes.retain(|node| is_superseded(node));
            if nodes.is_empty() || !is_surely_generated(device, cluster) {
                continue;
            }

            if nodes.len() == device.known_targets().len() {
                self.devices.push(device);
            } else {
                self.targets.push((device, nodes));
            }
        }
    }

    fn removals(&self, base: &'b Base<'b>) -> Result<Vec<Edit>, Error> {
        let mut edits = Edits::new(base.source, base.cluster.cib);
        let mut gone: Vec<_> = self
            .devices
            .iter()
            .flat_map(|device| device_elements(device, base))
            .collect();

        for level in &self.levels {
            gone.push((level.id(), level.place));
        }
        for location in &self.opt_ins {
            gone.push((location.id(), location.place));
        }
        for (device, nodes) in &self.targets {
            remove_targets(device, nodes, &base.cluster, &mut edits);
        }

        check_unreferenced(&gone, base)?;
        for (_, place) in gone {
            edits.remove(place);
        }
        Ok(edits.finish())
    }

    fn notes(&self, cluster: &Cluster<'_>) -> Vec<Note> {
        let ids = stale::reported_ids(&self.devices, &self.levels, &self.opt_ins);
        let mut notes: Vec<_> = ids.into_iter().map(|id| Note::Pruned { id }).collect();
        for (device, nodes) in &self.targets {
            notes.push(Note::TargetsRemoved {
                device: device.id().to_owned(),
                nodes: nodes.iter().copied().map(str::to_owned).collect(),
            });
        }
        notes.extend(
            self.devices
                .iter()
                .filter_map(|device| note_lost_additions(device)),
        );
        notes.extend(watchdog::note_leftover_timeout(&self.levels, cluster));
        notes
    }
}

/// Whether a device only has the id that cib-gen would choose, and concerns no host or guest of the specification.
fn is_handmade_for_other_host(
    device: &FenceDevice<'_>,
    spec: &Spec,
    cluster: &Cluster<'_>,
) -> bool {
    let is_other = |host: &str| {
        spec.hypervisors
            .iter()
            .all(|known| !known.host().eq_ignore_ascii_case(host))
    };
    !is_surely_generated(device, cluster)
        && cluster
            .endpoint(device)
            .is_some_and(|endpoint| is_other(&endpoint.host))
        && device
            .known_targets()
            .iter()
            .all(|target| !spec.has_guest(target.name) && cluster.node(target.name).is_some())
}

/// Names the values that the user has added to a device that is removed.
fn note_lost_additions(device: &FenceDevice<'_>) -> Option<Note> {
    let primitive = device.resource.primitive;
    let mut changes = Vec::new();
    for pair in primitive
        .instance_attributes
        .iter()
        .chain(&primitive.meta_attributes)
        .flat_map(|set| &set.pairs)
    {
        let [id, name] = [pair.id(), pair.name.as_ref().map_or("", Attr::as_str)];
        // pcs gives its own ids also to the parameters from cib-gen.
        let is_basic = matches!(
            name,
            "hostlist"
                | "hypervisor_uri"
                | "identity_file"
                | "ip"
                | "pcmk_host_list"
                | "pcmk_host_map"
                | "username"
        );
        if !is_basic && !ids::is_part_id(id, device.id(), name) {
            changes.push(format!("`{name}` is removed with the device"));
        }
    }

    (!changes.is_empty()).then(|| Note::Overwritten {
        device: device.id().to_owned(),
        changes,
    })
}

/// Removes nodes from the host lists of a device, with the bans that cib-gen created for them.
fn remove_targets(
    device: &FenceDevice<'_>,
    nodes: &[&str],
    cluster: &Cluster<'_>,
    edits: &mut Edits<'_>,
) {
    let is_removed = |name: &str| nodes.iter().any(|node| node.eq_ignore_ascii_case(name));
    for setting in device.parameters() {
        let list = setting.value.as_str();
        let (entries, separator) = match setting.name {
            "hostlist" => (host_domain_entries(list), ","),
            "pcmk_host_list" => (host_list_entries(list), " "),
            "pcmk_host_map" => (host_map_entries(list, cluster.version), ";"),
            _ => continue,
        };

        let mut kept = Vec::new();
        for entry in entries.iter().filter(|entry| !is_removed(entry.host)) {
            kept.push(match entry.plug {
                Some(plug) => format!("{}:{plug}", entry.host),
                None => entry.host.to_owned(),
            });
        }
        edits.set(setting.value, &kept.join(separator));
    }

    for location in cluster.cib.locations() {
        if ban::is_generated_ban_of(location, device.id())
            && is_removed(location.node.as_ref().map_or("", Attr::as_str))
        {
            edits.remove(location.place);
        }
    }
}

/// Returns the elements to remove with a device: its primitive and the constraints that cib-gen created for it.
fn device_elements<'b>(
    device: &'b FenceDevice<'b>,
    base: &'b Base<'b>,
) -> impl Iterator<Item = (&'b str, ElementSpans)> {
    let locations = base.cluster.cib.locations().filter(|location| {
        ban::is_generated_ban_of(location, device.id())
            || opt_in::generated_node(location, device.id()).is_some()
    });
    let places = locations
        .map(|location| location.place)
        .chain([device.resource.primitive.place]);
    places.map(|place| (device.id(), place))
}

/// Fails if a remaining element refers to one that would be removed.
fn check_unreferenced(gone: &[(&str, ElementSpans)], base: &Base<'_>) -> Result<(), Error> {
    let is_gone = |span: Span| {
        let mut gone = gone.iter().map(|(_, place)| place.whole);
        gone.any(|gone| gone.contains(span))
    };
    let mut mentions = base.parsed.mentions();
    mentions.retain(|mention| !is_gone(mention.span));
    for (id, place) in gone {
        let ids = base.parsed.ids_in(place.whole);
        if let Some(mention) = mentions.iter().find(|mention| ids.contains(&mention.id)) {
            let problem = Problem::StillNamed {
                device: (*id).to_owned(),
                by: Box::new(mention.clone()),
            };
            return Err(problem.at(Input::Base, mention.span));
        }
    }
    Ok(())
}

impl Pruned {
    /// Maps the edits of a merge into the pruned text back to the original base, and adds the removals.
    pub(super) fn map_to_base(mut self, generated: &mut Generated) {
        let later = std::mem::take(&mut generated.edits)
            .into_iter()
            .map(|edit| Edit {
                span: self.original_span(edit.span),
                text: edit.text,
            });
        let mut edits: Vec<_> = later.collect();
        // The merge may rewrite a host list that was shortened here.
        self.removals
            .retain(|removal| edits.iter().all(|edit| edit.span != removal.span));
        edits.extend(self.removals);
        edits.stable_sort_by_key(|edit| (edit.span.start(), edit.span.end()));
        generated.edits = edits;
        // A level that the plan creates again under the same id is not worth a note.
        let plan = &mut generated.plan;
        self.notes.retain(|note| !matches!(note, Note::Pruned { id } if plan.levels.iter().any(|level| level.id == *id)));
        plan.notes.splice(..0, self.notes);
    }

    pub(super) fn map_error(&self, error: Error) -> Error {
        let place = error.place.map(|place| match place.input {
            Input::Base => error::Place {
                span: self.original_span(place.span),
                ..place
            },
            _ => place,
        });
        Error { place, ..error }
    }

    /// Maps a span of the pruned text to the original base. A span that starts at a removal maps to the text after it.
    fn original_span(&self, span: Span) -> Span {
        let start = self.original_offset(span.start(), |removal, at| removal <= at);
        if span.start() == span.end() {
            return Span::new(start, start);
        }
        Span::new(
            start,
            self.original_offset(span.end(), |removal, at| removal < at),
        )
    }

    fn original_offset(&self, mut at: u32, counts: impl Fn(u32, u32) -> bool) -> u32 {
        for removal in &self.removals {
            let is_start_of_list = !removal.text.is_empty() && removal.span.start() == at;
            if is_start_of_list || !counts(removal.span.start(), at) {
                break;
            }
            let inserted = u32::try_from(removal.text.len()).unwrap_or(u32::MAX);
            at = (at + removal.span.len()).saturating_sub(inserted);
        }
        at
    }
}
