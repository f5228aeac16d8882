//! Gives a review of joined crm files one file for each source of the caller. The renderers pair the two by index.

use cib_model::SourceFile;
use cib_model::internal::{Play, StableSort as _};

use super::Review;
use crate::linter::whole;

impl Review {
    /// Puts the files into the order of the `given` sources, from which the `linted` ones were joined.
    pub(crate) fn order_like(&mut self, given: &[SourceFile], linted: &[SourceFile]) {
        self.add_parts_without_findings(linted);

        let names = self.report.files.iter().map(|file| &*file.name);
        let mut new_index = vec![given.len(); self.report.files.len()];
        for (new, old) in whole::positions(given, names).into_iter().enumerate() {
            if let Some(old) = old {
                new_index[old] = new;
            }
        }

        for cluster in &mut self.clusters {
            cluster.main_file = new_index[cluster.main_file];
        }
        let mut files: Vec<_> = new_index
            .into_iter()
            .zip(self.report.files.drain(..))
            .collect();
        files.stable_sort_by_key(|(index, _)| *index);
        self.report
            .files
            .extend(files.into_iter().map(|(_, file)| file));
    }

    fn add_parts_without_findings(&mut self, linted: &[SourceFile]) {
        for (index, source) in linted.iter().enumerate() {
            let play = Play::of(source).filter(|play| play.is_crm);
            for (name, _) in play.iter().flat_map(|play| &play.files) {
                if self.report.files.iter().all(|file| file.name != *name) {
                    let part = self.report.files[index].sibling(name);
                    self.report.files.push(part);
                }
            }
        }
    }
}
