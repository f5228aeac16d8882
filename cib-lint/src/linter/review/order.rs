//! Gives a review of joined crm files one file for each source of the caller. The renderers pair the two by index.

use cib_model::SourceFile;
use cib_model::internal::{Play, StableSort as _};

use super::{FileInfo, Review};
use crate::linter::whole;
use crate::report::FileReport;

impl Review {
    /// Puts the files into the order of the `given` sources, from which the `linted` ones were joined. Returns the new index
    /// of each file.
    pub(crate) fn order_like(&mut self, given: &[SourceFile], linted: &[SourceFile]) -> Vec<usize> {
        self.add_parts_without_findings(linted);

        let names = self.report.files.iter().map(|file| &*file.name);
        let mut new_index = vec![given.len(); self.report.files.len()];
        for (new, old) in whole::positions(given, names).into_iter().enumerate() {
            if let Some(old) = old {
                new_index[old] = new;
            }
        }

        reorder(&mut self.report.files, &new_index);
        reorder(&mut self.file_infos, &new_index);
        for file_info in &mut self.file_infos {
            file_info.main_file = new_index[file_info.main_file];
        }
        for entry in &mut self.not_checked {
            entry.main_file = entry.main_file.map(|file| new_index[file]);
        }
        new_index
    }

    fn add_parts_without_findings(&mut self, linted: &[SourceFile]) {
        for (main_file, source) in linted.iter().enumerate() {
            let play = Play::of(source).filter(|play| play.is_crm);
            for (name, _) in play.iter().flat_map(|play| &play.files) {
                if self.report.files.iter().all(|file| file.name != *name) {
                    self.report.files.push(FileReport::new(name));
                    self.file_infos.push(FileInfo::new(main_file));
                }
            }
        }
    }
}

fn reorder<T>(items: &mut Vec<T>, new_index: &[usize]) {
    let mut indexed: Vec<_> = new_index.iter().zip(items.drain(..)).collect();
    indexed.stable_sort_by_key(|(index, _)| **index);
    items.extend(indexed.into_iter().map(|(_, item)| item));
}
