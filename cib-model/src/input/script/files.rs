//! Follows the file that a script saves with `pcs cluster cib`, edits with `pcs -f`, and loads with `cib-push`.
//!
//! Changes to the file are applied at once, so this only has to report a script in which they do not reach the cluster,
//! or overwrite other changes.

use crate::input::draft::SpannedText;
use crate::input::store::refusal::{Outcome, refuse};
use crate::text::Span;

const HELP: &str = "save one file with `pcs cluster cib FILE`, change it with `pcs -f FILE`, then run `pcs cluster cib-push FILE`";

#[derive(Debug, Default)]
pub(super) struct Files {
    /// The files that have the current content of the cluster.
    current: Vec<String>,
    /// The file with changes that are not pushed yet.
    edited: Option<SpannedText>,
    /// Whether the script has read or changed the cluster. If not, the edited file is taken to be the configuration.
    uses_cluster: bool,
    /// The node with the files. Empty if that is not known.
    node: String,
}

impl Files {
    pub(super) fn save(&mut self, file: &SpannedText) -> Outcome {
        if self
            .edited
            .as_ref()
            .is_some_and(|it| it.text() == file.text())
        {
            return refuse(
                file.span(),
                "it overwrites changes that are not pushed",
                HELP,
            );
        }
        self.current.push(file.text().to_owned());
        self.uses_cluster = true;
        Ok(())
    }

    /// Records `cp FROM TO`.
    pub(super) fn copy(&mut self, from: &SpannedText, to: &SpannedText) -> Outcome {
        let is_edited = |file: &SpannedText| {
            self.edited
                .as_ref()
                .is_some_and(|it| it.text() == file.text())
        };
        if is_edited(to) || self.is_current(from) && !is_edited(from) {
            return self.save(to);
        }
        self.current.retain(|it| it != to.text());
        Ok(())
    }

    /// Records that another program writes a file.
    pub(super) fn overwrite(&mut self, file: &SpannedText) -> Outcome {
        if self
            .edited
            .as_ref()
            .is_some_and(|it| it.text() == file.text())
        {
            return refuse(
                file.span(),
                "it overwrites changes that are not pushed",
                HELP,
            );
        }
        self.current.retain(|it| it != file.text());
        Ok(())
    }

    /// Records that the names of the files may now mean other files, after `cd` or on another node.
    pub(super) fn forget(&mut self) -> Outcome {
        self.current.clear();
        self.edited.as_ref().map_or(Ok(()), |file| {
            refuse(
                file.span(),
                "the script leaves the folder or node of this file before it pushes it",
                HELP,
            )
        })
    }

    /// Records the node on which a command uses a file.
    pub(super) fn use_on(&mut self, node: &str) -> Outcome {
        if self.node == node {
            return Ok(());
        }
        node.clone_into(&mut self.node);
        self.forget()
    }

    /// Records a change to a file, or to the cluster if there is no file.
    pub(super) fn change(&mut self, file: Option<&SpannedText>, span: Span) -> Outcome {
        let edited = self.edited.as_ref().map(SpannedText::text);
        if edited.is_some() && edited != file.map(SpannedText::text) {
            return refuse(
                span,
                "another file has changes that are not pushed yet",
                HELP,
            );
        }
        match file {
            Some(file) if self.uses_cluster && !self.is_current(file) => {
                return refuse(
                    file.span(),
                    "the file is not a current copy of the CIB",
                    HELP,
                );
            }
            Some(file) => self.edited = Some(file.clone()),
            None => {
                self.current.clear();
                self.uses_cluster = true;
            }
        }
        Ok(())
    }

    pub(super) fn push(&mut self, file: &SpannedText) -> Outcome {
        let is_known = match &self.edited {
            Some(edited) => edited.text() == file.text(),
            None => self.is_current(file),
        };
        if !is_known {
            return refuse(
                file.span(),
                "the content of the file is unknown or outdated",
                HELP,
            );
        }
        self.edited = None;
        self.current = vec![file.text().to_owned()];
        self.uses_cluster = true;
        Ok(())
    }

    pub(super) fn finish(&self) -> Outcome {
        match &self.edited {
            Some(file) if self.uses_cluster => {
                refuse(file.span(), "the script never pushes this file", HELP)
            }
            _ => Ok(()),
        }
    }

    /// Returns whether a file has changes that are not pushed yet.
    pub(super) fn is_edited(&self) -> bool {
        self.edited.is_some()
    }

    fn is_current(&self, file: &SpannedText) -> bool {
        self.current.iter().any(|it| it == file.text())
    }
}
