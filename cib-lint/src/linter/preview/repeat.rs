//! Gives the budget of previews to the findings that are shown.
//!
//! Allows and baselines apply only after the lint. If they hide findings that have used up the budget, the cluster is
//! linted once more.

use cib_model::SourceFile;
use foldhash::{HashMap, HashSet};

use crate::linter::Linter;
use crate::linter::suppress::review::Review;
use crate::report::links::FindingId;

impl Review {
    /// Previews the open findings again where hidden ones took their budget. `linter_of` returns the linter of a file.
    pub(crate) fn repeat_previews<'l>(
        &mut self,
        sources: &[SourceFile],
        linter_of: impl Fn(usize) -> &'l Linter,
    ) {
        for cib in 0..self.origins.len() {
            if !self.origins[cib].links.exhausted_by.is_empty() {
                self.repeat_in_cluster(cib, sources, linter_of(cib));
            }
        }
    }

    fn repeat_in_cluster(&mut self, cib: usize, sources: &[SourceFile], linter: &Linter) {
        let files = (0..self.origins.len()).filter(|at| self.origins[*at].main_file == cib);
        let files: Vec<_> = files.collect();
        let hidden = files.iter().flat_map(|at| &self.origins[*at].hidden);
        let mut hidden: HashSet<_> = hidden.copied().collect();
        // Findings with the same text have the same id, and only some of them may be hidden.
        for open in files.iter().flat_map(|at| &self.report.files[*at].findings) {
            hidden.remove(&FindingId::of(open));
        }
        let links = &mut self.origins[cib].links;
        let mut open = files.iter().flat_map(|at| &self.report.files[*at].findings);
        if open.next().is_none() || !links.exhausted_by.iter().any(|it| hidden.contains(it)) {
            return;
        }
        let mut linter = Linter::new(linter.config.clone()).with_previews(linter.previews);
        linter.hidden = hidden;
        let sources = files
            .iter()
            .map(|at| sources[*at].with_text(sources[*at].text()));
        let again = linter.lint_unfiltered(&sources.collect::<Vec<_>>(), true);
        links.exhausted_by.clear();
        for origin in again.origins {
            links.suggestions.append(origin.links.suggestions);
            links.exhausted_by.extend(origin.links.exhausted_by);
        }
        for (at, file) in files.into_iter().zip(again.report.files) {
            let new = file.findings.into_iter();
            let mut new: HashMap<_, _> = new
                .map(|it| ((FindingId::of(&it), it.primary.span), it))
                .collect();
            for finding in &mut self.report.files[at].findings {
                if let Some(new) = new.remove(&(FindingId::of(finding), finding.primary.span)) {
                    (finding.help, finding.fix) = (new.help, new.fix);
                }
            }
        }
    }
}
