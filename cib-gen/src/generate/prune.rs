//! Removes stale devices and levels that cib-gen created. This runs before planning, so that the plan sees the pruned
//! cluster.

use cib_model::cib::{Attr, Edits, ElementSpans, FencingLevel, Location};
use cib_model::cluster::FenceDevice;
use cib_model::text::{Edit, apply_edits};
use cib_model::{SourceFile, Span};

use crate::base::Base;
use crate::base::context::ClusterContext;
use crate::base::membership::Membership;
use crate::diagnostic::error::{self, Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::generate::output::Generated;
use crate::plan;
use crate::plan::devices::{ban, opt_in, watchdog};
use crate::plan::existing::stale;
use crate::plan::topology;
use crate::spec::Spec;

/// A base with its stale devices and levels removed.
pub(crate) struct Pruned {
    pub(crate) source: SourceFile,
    removals: Vec<Edit>,
    /// The ids to report: removed devices, and removed levels that do not use those devices.
    ids: Vec<String>,
    watchdogs: Option<Note>,
}

/// Removes the devices, constraints and levels that cib-gen created and the specification no longer needs. `None` if there are
/// none.
pub(crate) fn prune(spec: &Spec, context: &ClusterContext<'_>) -> Result<Option<Pruned>, Error> {
    if !spec.prune {
        return Ok(None);
    }
    context.read(|base, corosync| {
        let Some(base) = base else { return Ok(None) };
        let membership = Membership::new(Some(&base.cluster), corosync);
        let planned = plan::plan_devices(spec, &membership, &mut base.ids.clone())?;
        let devices = stale::stale_devices(&base.cluster, &planned);
        let levels = stale::stale_levels(spec, &base.cluster, &planned);
        let opt_ins = stale::stale_opt_ins(&base.cluster, &planned);
        (!devices.is_empty() || !levels.is_empty() || !opt_ins.is_empty())
            .then(|| remove_elements(&devices, &levels, &opt_ins, base))
            .transpose()
    })
}

/// Removes these devices, levels and location constraints from the base.
fn remove_elements(
    devices: &[&FenceDevice<'_>],
    levels: &[&FencingLevel<'_>],
    opt_ins: &[&Location<'_>],
    base: &Base<'_>,
) -> Result<Pruned, Error> {
    let source = base.source;
    let parts = devices
        .iter()
        .flat_map(|device| device_elements(device, base));
    let own = levels.iter();
    let own = own.map(|level| (topology::level_id_or_empty(level), level.place));
    let locations = opt_ins.iter();
    let locations = locations.map(|it| (it.id.as_ref().map_or("", Attr::as_str), it.place));
    let gone: Vec<_> = parts.chain(own).chain(locations).collect();
    check_unreferenced(&gone, base)?;
    let mut edits = Edits::new(source, base.cluster.cib);
    for (_, place) in &gone {
        edits.remove(*place);
    }
    let removals = edits.finish();
    Ok(Pruned {
        source: SourceFile::new(source.name(), apply_edits(source.text(), &removals)),
        removals,
        ids: stale::reported_ids(devices, levels, opt_ins),
        watchdogs: watchdog::note_leftover_timeout(levels, &base.cluster),
    })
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
    let places = locations.map(|location| location.place);
    let places = places.chain([device.resource.primitive.place]);
    places.map(|place| (device.id(), place))
}

/// Fails if a remaining element refers to one that would be removed.
fn check_unreferenced(gone: &[(&str, ElementSpans)], base: &Base<'_>) -> Result<(), Error> {
    let is_gone = |span: Span| {
        let mut gone = gone.iter().map(|(_, place)| place.whole);
        gone.any(|gone| gone.start() <= span.start() && span.end() <= gone.end())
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
    /// Maps the edits or error of a merge into the pruned text back to the original base, and adds the removals.
    pub(crate) fn map_to_base(
        self,
        generated: Result<Generated, Error>,
    ) -> Result<Generated, Error> {
        let mut generated = generated.map_err(|error| self.map_error(error))?;
        let later = std::mem::take(&mut generated.edits).into_iter();
        let later = later.map(|edit| Edit {
            span: self.original_span(edit.span),
            text: edit.text,
        });
        let mut edits: Vec<_> = later.collect();
        edits.extend(self.removals);
        edits.sort_by_key(|edit| (edit.span.start(), edit.span.end()));
        generated.edits = edits;
        let notes = self.ids.into_iter().map(|id| Note::Pruned { id });
        let notes = notes.chain(self.watchdogs);
        generated.plan.notes.splice(..0, notes);
        Ok(generated)
    }

    fn map_error(&self, error: Error) -> Error {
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
            if !counts(removal.span.start(), at) {
                break;
            }
            at += removal.span.end() - removal.span.start();
        }
        at
    }
}
