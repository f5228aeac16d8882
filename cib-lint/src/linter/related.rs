//! Parses the files that accompany a CIB.

use cib_model::input::{Companions, FileId, HostFiles, Translation};
use cib_model::internal::{
    CrmContext, GeneratedFiles, ToolReleases, corosync_nodes, generated_files, translate_in_context,
};
use cib_model::{Cluster, Parsed, SourceFile, Span};
use cib_rules::Label;
use cib_rules::finding::Finding;
use foldhash::HashMap;

use super::Config;
use super::allow::Directives;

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

    /// Interprets a CIB that has these files.
    pub(super) fn cluster<'p>(&self, parsed: &'p Parsed<'p>, config: &Config) -> Cluster<'p> {
        let cluster = config.cluster(parsed, &self.companions);
        cluster.with_hosts(&self.hosts)
    }

    /// Translates the CIB, unless it is XML.
    pub(super) fn translate(&self, cib: &SourceFile, config: &Config) -> Option<Translation> {
        translate_in_context(cib, &self.context([cib], config))
    }

    /// Returns what these files and the settings say about a crm file. One of several CIBs has no related files, and is
    /// not whole. A call that one of the `versions` of a script accepts is accepted in all, so that the change that adds the
    /// comment can be predicted.
    pub(super) fn context<'v>(
        &self,
        versions: impl IntoIterator<Item = &'v SourceFile>,
        config: &Config,
    ) -> CrmContext {
        let mut accepted_lines = Vec::new();
        for script in versions {
            for call in Directives::accepted_calls(script) {
                let lines = script.slice(call.covers).lines();
                accepted_lines.extend(lines.map(|line| line.trim().to_owned()));
            }
        }
        let nodes = corosync_nodes(&self.companions).into_iter();
        CrmContext {
            nodes: nodes.map(|(_, name)| name.value.to_owned()).collect(),
            is_whole: config.has_whole_crm_files && !self.sources.is_empty(),
            accepted_lines,
            tools: config
                .pacemaker
                .map(|release| ToolReleases::new(release, config.current_platform)),
        }
    }

    /// Moves the findings about nodes that only `corosync.conf` lists to their names in that file.
    pub(super) fn locate_nodes<'f>(&self, findings: impl Iterator<Item = &'f mut Finding>) {
        let nodes = corosync_nodes(&self.companions).into_iter();
        let nodes: HashMap<_, _> = nodes
            .map(|(file, name)| (name.value, (file, name.value_span)))
            .collect();
        for finding in findings {
            let place = &mut finding.primary;
            if (place.file, place.span) == (FileId::Cib, Span::new(0, 0))
                && let Some(&(file, span)) = nodes.get(&*finding.subject.id)
            {
                (place.file, place.span) = (file, span);
            }
        }
    }

    /// Returns the related files of the alternatives in a text. The quorum settings of the commands apply to all of them, but
    /// those of the role do not apply to its tasks.
    pub(super) fn of_alternatives(translation: &'c Translation) -> Self {
        if translation.role().is_some() {
            return Self::default();
        }
        Self::default()
            .with_generated(translation)
            .unwrap_or_default()
    }

    /// Adds the files that the commands or the Ansible role write. Returns `None` if there are none.
    pub(super) fn with_generated(&self, translation: &'c Translation) -> Option<Self> {
        let generated = generated_files(translation)?;
        let mut files = Self::read(self.sources);
        if let Some(companions) = generated.complete(&files.companions) {
            files.companions = companions;
        }
        generated.complete_hosts(&mut files.hosts);
        Some(files)
    }
}

/// Moves the labels in generated files to the text that describes them. Returns false if the finding has no span there.
pub(super) fn map_to_text(finding: &mut Finding, generated: &GeneratedFiles) -> bool {
    let map = |label: &mut Label| {
        let place = generated.locate(label.file, label.span);
        (label.file, label.span) = place.unwrap_or((FileId::Cib, Span::new(0, 0)));
        place.is_some()
    };
    finding.related.retain_mut(map);
    map(&mut finding.primary)
}
