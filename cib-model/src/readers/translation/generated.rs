//! The files besides the CIB that a text describes: the `corosync.conf` that pcs writes, and the SBD file of the Ansible
//! role.

use super::Translation;
use crate::corosync::CorosyncConf;
use crate::host::SbdConfig;
use crate::input::companions::{Companions, FileId, GENERATED_COROSYNC, InFile};
use crate::input::host_files::{HostFiles, OnHost};
use crate::readers::draft::SpannedText;
use crate::text::{SourceFile, Span};

const GENERATED_SBD: FileId = FileId::Companion(usize::MAX - 1);

/// Each file, and its text with the spans of the original.
#[derive(Debug, Default)]
pub struct GeneratedFiles {
    corosync: Option<(SourceFile, SpannedText)>,
    sbd: Option<(SourceFile, SpannedText)>,
}

/// Returns the files that a text describes, or `None` if there are none.
pub fn generated_files(translation: &Translation) -> Option<&GeneratedFiles> {
    match translation.role() {
        Some(role) => Some(&role.files),
        None => translation.generated.as_deref(),
    }
}

impl GeneratedFiles {
    pub(super) fn new(corosync: Option<SpannedText>, sbd: Option<SpannedText>) -> Self {
        Self {
            corosync: corosync.map(|text| (SourceFile::new("corosync.conf", text.text()), text)),
            sbd: sbd.map(|text| (SourceFile::new("sbd", text.text()), text)),
        }
    }

    /// Returns the related files with the generated `corosync.conf`. Returns `None` if there is none, or if `given` has
    /// a real one.
    pub fn complete<'c>(&'c self, given: &Companions<'c>) -> Option<Companions<'c>> {
        if !given.corosync.is_empty() {
            return None;
        }
        let (source, _) = self.corosync.as_ref()?;
        Some(Companions {
            corosync: vec![InFile::new(GENERATED_COROSYNC, CorosyncConf::parse(source))],
            daemons: copy(&given.daemons),
            domains: copy(&given.domains),
            malformed: copy(&given.malformed),
        })
    }

    /// Adds the generated SBD file, unless `hosts` has a real one.
    pub fn complete_hosts<'c>(&'c self, hosts: &mut HostFiles<'c>) {
        if let Some((source, _)) = &self.sbd
            && hosts.sbd.is_empty()
        {
            hosts.sbd.push(OnHost {
                file: GENERATED_SBD,
                host: "",
                it: SbdConfig::parse(source),
            });
        }
    }

    /// Maps a span of a generated file to the original text, and leaves any other span as it is. Returns `None` for
    /// settings that pcs or the role adds.
    pub fn locate(&self, file: FileId, span: Span) -> Option<(FileId, Span)> {
        let generated = match file {
            GENERATED_COROSYNC => &self.corosync,
            GENERATED_SBD => &self.sbd,
            _ => return Some((file, span)),
        };
        if span.is_none() {
            return None;
        }
        let (_, text) = generated.as_ref()?;
        let span = text.slice(span.range()).span();
        (!span.is_none()).then_some((FileId::Cib, span))
    }
}

fn copy<T: Clone>(files: &[InFile<T>]) -> Vec<InFile<T>> {
    let copies = files
        .iter()
        .map(|value| InFile::new(value.file, T::clone(value)));
    copies.collect()
}
