//! A CIB with all that its findings depend on. The steps pass this instead of text, so that each text is parsed once, and
//! each rule runs once on it.
//!
//! | type | owns | belongs to |
//! |---|---|---|
//! | [`SourceFile`] | the XML tree and the secrets | the text alone |
//! | [`OwnedCluster`] | the `Cluster`, and the results of the rules | one XML text with its related files and its `Config` |
//! | [`LoadedFile`] | the parsed related files, the translation, and an `OwnedCluster` | the user's file, with the same |
//!
//! An [`Analysis`] borrows these parts, and answers the queries.
//! Each part is computed when a step first needs it, and there is no global cache. The edited copy of a trial is an
//! [`OwnedCluster`] too.

mod cache;
mod loaded_file;
mod owned_cluster;

pub(crate) use cache::AnalysisCache;
pub(super) use cache::RuleResult;
use cib_model::input::Companions;
use cib_model::internal::{with_files_of, without_maintenance};
use cib_model::text::Edit;
use cib_model::{Cluster, Parsed, SourceFile};
pub(crate) use loaded_file::LoadedFile;
pub(crate) use owned_cluster::OwnedCluster;
pub(super) use owned_cluster::disjoint;

use super::related::RelatedFiles;
use super::{Config, Linter};

/// A cluster, with all that its findings depend on.
#[derive(Clone, Copy)]
pub(crate) struct Analysis<'a> {
    /// Linters that share a `cache` may differ only in their rules, and in what they show.
    pub(crate) linter: &'a Linter,
    pub(crate) cluster: &'a Cluster<'a>,
    pub(super) related: &'a RelatedFiles<'a>,
    pub(super) cache: &'a AnalysisCache,
}

impl Linter {
    /// Calls `read` with the analysis of a document that no later step needs.
    pub(super) fn with_analysis<T>(
        &self,
        parsed: &Parsed<'_>,
        related: &RelatedFiles<'_>,
        read: impl FnOnce(Analysis<'_>) -> T,
    ) -> T {
        read(Analysis {
            linter: self,
            cluster: &related.cluster(parsed, &self.config),
            related,
            cache: &AnalysisCache::default(),
        })
    }
}

impl<'a> Analysis<'a> {
    /// Returns an edited copy of the CIB, or `None` if that is not well-formed.
    pub(crate) fn edited(self, edits: &[Edit]) -> Option<OwnedCluster> {
        let edits = &disjoint(edits);
        let make = || OwnedCluster::edited(self.cluster, &self.linter.config, edits);
        self.cache.copy(edits, make)
    }

    /// Returns the analysis of a copy, with the same settings and related files.
    pub(crate) fn of_copy(self, copy: &'a OwnedCluster) -> Self {
        self.of_cluster(copy.cluster(), &copy.cache)
    }

    /// Like [`of_copy`](Self::of_copy), for another interpretation, such as that at another time.
    pub(super) fn of_cluster(self, cluster: &'a Cluster<'a>, cache: &'a AnalysisCache) -> Self {
        Self {
            cluster,
            cache,
            ..self
        }
    }
}

/// Frees what parsing has cached for these files. A loop over many clusters calls this after each, to limit its memory.
pub(crate) fn free_xml_trees<'s>(sources: impl IntoIterator<Item = &'s SourceFile>) {
    sources.into_iter().for_each(SourceFile::free_xml_tree);
}

/// Calls `judge` with copies of an old and a new cluster, in which all maintenance has ended.
pub(crate) fn after_maintenance<T>(
    clusters: [&Cluster<'_>; 2],
    config: &Config,
    judge: impl FnOnce([&Cluster<'_>; 2]) -> T,
) -> T {
    let copies = clusters.map(|cluster| without_maintenance(cluster.parsed()));
    let [old, new] = [0, 1].map(|side| {
        with_files_of(
            config.cluster(&copies[side], &Companions::default()),
            clusters[side],
        )
    });
    judge([&old, &new])
}
