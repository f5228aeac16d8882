//! Derives a specification from an existing configuration.

pub(crate) mod found;

use cib_model::secrets::Secrets;
use cib_model::{SourceFile, Version};

use crate::base::context::ClusterContext;
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::emit::Format;
use crate::plan::existing::targets::{libvirt_devices, targets_of};
use crate::review::{ReviewOptions, generate_reviewed};
use crate::spec::{Encryption, Hypervisor, Spec};

/// A specification derived from an existing configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Recovered {
    /// The specification.
    pub spec: Spec,
    /// Notes about settings that the specification omits or changes.
    pub notes: Vec<Note>,
}

/// Derives a specification from the libvirt fence devices of a configuration. Merging it back changes nothing, unless a
/// note reports otherwise.
///
/// ```
/// use cib_gen::{Encryption, Spec, ClusterContext, ReviewOptions, generate_reviewed, recover};
/// use cib_model::SourceFile;
///
/// let spec = Spec::new("lxc+ssh://root@h/", ["a", "b:vm-b"], Encryption::Required)?;
/// let made = generate_reviewed(&spec, &ClusterContext::default(), ReviewOptions::default())?;
/// let base = SourceFile::new("cib.xml", made.generated.document);
/// let recovered = recover(&base, None)?;
/// assert_eq!(recovered.spec, spec);
/// assert_eq!(recovered.to_toml(), "[[hypervisor]]\nuri = \"lxc+ssh://root@h/\"\nguests = [\n  \"a\",\n  \"b:vm-b\",\n]\n");
/// # Ok::<(), cib_gen::Error>(())
/// ```
///
/// # Errors
///
/// [`Problem::NoDevices`] or [`Problem::NotSaid`] if no device can be expressed, and the errors of
/// [`generate_reviewed`] for an unusable base.
pub fn recover(source: &SourceFile, pacemaker: Option<Version>) -> Result<Recovered, Error> {
    let context = ClusterContext {
        pacemaker,
        ..ClusterContext::of(source)
    };
    let (spec, mut notes) = context.read(|base, _| match base {
        Some(base) => Spec::from_cluster(&base.cluster),
        None => Err(Problem::NoDevices.in_spec(None)),
    })?;
    notes.extend(note_on_merge(&spec, &context));
    notes.splice(..0, spec.notes.iter().cloned());
    let secrets = Secrets::of([source]);

    for note in &mut notes {
        note.redact(&secrets);
    }
    Ok(Recovered { spec, notes })
}

/// Returns a note unless merging a specification back into its configuration changes nothing.
pub(crate) fn note_on_merge(spec: &Spec, context: &ClusterContext<'_>) -> Option<Note> {
    // The note is saved, so it must not depend on the time, or on an action in progress, which refuses a replacement.
    let options = ReviewOptions {
        now: None,
        format: Format::Patch,
        ..ReviewOptions::default()
    };
    match generate_reviewed(spec, context, options).map(|reviewed| reviewed.generated) {
        Ok(again) if again.edits.is_empty() => None,
        Ok(again) => Some(Note::WouldChange {
            places: again.edits.len(),
        }),
        Err(error) => Some(Note::WouldBeRefused {
            reason: error.to_string(),
            help: error.problem.help(),
        }),
    }
}

impl Recovered {
    /// Renders the specification as TOML, preceded by the notes as comments.
    pub fn to_toml(&self) -> String {
        let notes = self.notes.iter().map(|note| format!("# {note}\n"));
        notes.chain([self.spec.to_toml()]).collect()
    }
}

impl Spec {
    /// Creates a specification in which all cluster nodes are guests of one hypervisor. A node has the domain from its
    /// existing fence device, or else its own name. A note lists the result.
    ///
    /// # Errors
    ///
    /// [`Problem::NoGuests`] if the context lists no nodes, and otherwise as for [`Spec::on`].
    pub fn for_cluster_nodes(
        hypervisor: Hypervisor,
        context: &ClusterContext<'_>,
        encryption: Encryption,
    ) -> Result<Self, Error> {
        let guests = context.read(|base, corosync| {
            let cluster = base.map(|base| &base.cluster);
            let mut targets = Vec::new();
            if let Some(cluster) = cluster {
                targets.extend(
                    libvirt_devices(cluster).flat_map(|device| targets_of(device, cluster)),
                );
            }

            let mut guests = Membership::new(cluster, corosync)
                .members()
                .unwrap_or_default();
            for guest in &mut guests {
                if let Some(target) = targets
                    .iter()
                    .find(|target| target.node == *guest && target.domain != *guest)
                {
                    *guest = format!("{guest}:{}", target.domain);
                }
            }
            Ok(guests)
        })?;

        let mut spec = Self::on(hypervisor, guests.iter().map(String::as_str), encryption)?;
        let guests = spec
            .guests
            .iter()
            .map(|guest| format!("{}:{}", guest.node, guest.domain))
            .collect();
        spec.notes.push(Note::GuestsAssumed { guests });
        Ok(spec)
    }
}
