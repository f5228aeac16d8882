//! An interpreted CIB that owns its XML text.

use std::sync::Arc;

use cib_model::input::Companions;
use cib_model::internal::{StableSort as _, with_files_of};
use cib_model::text::{Edit, apply_edits};
use cib_model::{Cluster, Parsed, SourceFile};
use self_cell::self_cell;

use super::AnalysisCache;
use crate::linter::Config;

self_cell!(
    struct ParsedCell {
        owner: SourceFile,
        #[covariant]
        dependent: Parsed,
    }
);

self_cell!(
    struct ClusterCell {
        owner: ParsedCell,
        #[covariant]
        dependent: Cluster,
    }
);

/// An XML text as Pacemaker interprets it, and the results of the rules that have run on it. Clones share both.
#[derive(Clone)]
pub(crate) struct OwnedCluster {
    cluster: Arc<ClusterCell>,
    pub(crate) cache: Arc<AnalysisCache>,
}

impl OwnedCluster {
    pub(super) fn new<E>(
        xml: SourceFile,
        parse: impl FnOnce(&SourceFile) -> Result<Parsed<'_>, E>,
        interpret: impl for<'c> FnOnce(&'c Parsed<'c>) -> Cluster<'c>,
    ) -> Result<Self, E> {
        let parsed = ParsedCell::try_new(xml, parse)?;
        let cluster = ClusterCell::new(parsed, |parsed| interpret(parsed.borrow_dependent()));
        Ok(Self {
            cluster: Arc::new(cluster),
            cache: Arc::default(),
        })
    }

    /// Returns an edited copy of a cluster, or `None` if that is not well-formed.
    pub(crate) fn edited(original: &Cluster<'_>, config: &Config, edits: &[Edit]) -> Option<Self> {
        let parsed = original.parsed();
        let text = apply_edits(parsed.source.text(), &disjoint(edits));
        let copy = Self::new(
            parsed.source.with_text(text),
            |xml| parsed.parse_copy(xml),
            |copy| with_files_of(config.cluster(copy, &Companions::default()), original),
        );
        copy.ok()
    }

    pub(crate) fn cluster(&self) -> &Cluster<'_> {
        self.cluster.borrow_dependent()
    }
}

/// Sorts edits, and drops each one that overlaps the one before: it can lie inside an element that another one removes.
pub(in crate::linter) fn disjoint(edits: &[Edit]) -> Vec<Edit> {
    let mut edits = edits.to_vec();
    edits.stable_sort_by_key(|edit| edit.span);
    edits.dedup_by(|next, last| next.span.start() < last.span.end());
    edits
}
