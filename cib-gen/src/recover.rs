//! Derives a specification from an existing configuration.

mod found;

use cib_model::secrets::Secrets;
use cib_model::{SourceFile, Version};

use crate::base::context::ClusterContext;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::generate::generate;
use crate::spec::Spec;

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
/// use cib_gen::{Encryption, Spec, ClusterContext, generate, recover};
/// use cib_model::SourceFile;
///
/// let spec = Spec::new("lxc+ssh://root@h/", ["a", "b:vm-b"], Encryption::Required)?;
/// let made = generate(&spec, &ClusterContext::default())?;
/// let base = SourceFile::new("cib.xml", made.document);
/// let recovered = recover(&base, None)?;
/// assert_eq!(recovered.spec, spec);
/// assert_eq!(recovered.to_toml(), "[[hypervisor]]\nuri = \"lxc+ssh://root@h/\"\nguests = [\n  \"a\",\n  \"b:vm-b\",\n]\n");
/// # Ok::<(), cib_gen::Error>(())
/// ```
///
/// # Errors
///
/// [`Problem::NoDevices`] or [`Problem::NotSaid`] if no device can be expressed, and the errors of [`generate`] for an
/// unusable base.
pub fn recover(source: &SourceFile, pacemaker: Option<Version>) -> Result<Recovered, Error> {
    let context = ClusterContext {
        pacemaker,
        ..ClusterContext::of(source)
    };
    let (spec, mut notes) = context.read(|base, _| match base {
        Some(base) => Spec::from_cluster(&base.cluster),
        None => Err(Problem::NoDevices.in_spec(None)),
    })?;
    match generate(&spec, &context) {
        Ok(again) if again.edits.is_empty() => {}
        Ok(again) => notes.push(Note::WouldChange {
            places: again.edits.len(),
        }),
        Err(error) => notes.push(Note::WouldBeRefused {
            reason: error.to_string(),
            help: error.problem.help(),
        }),
    }
    notes.splice(..0, spec.notes.iter().cloned());
    let secrets = Secrets::of([source]);
    for note in &mut notes {
        note.redact(&secrets);
    }
    Ok(Recovered { spec, notes })
}

impl Recovered {
    /// Renders the specification as TOML, preceded by the notes as comments.
    pub fn to_toml(&self) -> String {
        let notes = self.notes.iter().map(|note| format!("# {note}\n"));
        notes.chain([self.spec.to_toml()]).collect()
    }
}
