//! Parses the files that accompany a CIB.

use cib_model::SourceFile;
use cib_model::input::{Companions, HostFiles, Translation};

/// The parsed files that accompany a CIB.
#[derive(Default)]
pub(super) struct RelatedFiles<'c> {
    pub(super) companions: Companions<'c>,
    pub(super) hosts: HostFiles<'c>,
    sources: &'c [SourceFile],
}

impl<'c> RelatedFiles<'c> {
    pub(super) fn read(sources: &'c [SourceFile]) -> Self {
        Self {
            companions: Companions::read(sources),
            hosts: HostFiles::read(sources),
            sources,
        }
    }

    /// Adds the files that the Ansible role writes. Returns `None` for other input.
    pub(super) fn with_role(&self, translation: &'c Translation) -> Option<RelatedFiles<'_>> {
        let role = translation.role()?;
        let mut files = Self::read(self.sources);
        if let Some(companions) = role.complete(&files.companions) {
            files.companions = companions;
        }
        role.complete_hosts(&mut files.hosts);
        Some(files)
    }
}
