//! Follows the copy of the CIB that a script saves, edits and loads again: a file, or a shadow CIB.
//!
//! Changes to the file are applied at once, so this only has to report a script in which they do not reach the cluster,
//! or overwrite other changes.

use crate::readers::calls::copy_name;
use crate::readers::draft::SpannedText;
use crate::readers::store::refusal::{Outcome, refuse};
use crate::text::Span;

const HELP: &str = "save one file with `pcs cluster cib FILE`, change it with `pcs -f FILE`, then run `pcs cluster cib-push FILE`";
const SHADOW_HELP: &str = "create one copy with `crm cib new NAME`, change it with `crm -c NAME`, then run `crm cib commit NAME`";
const LEAVES: &str = "the script leaves the folder or node of this copy before it pushes it";
/// The start of the path that stands for a shadow CIB.
const SHADOW: &str = "/shadow/";

/// Returns the path that stands for a shadow CIB.
pub(super) fn shadow(name: &SpannedText) -> SpannedText {
    SpannedText::replaced(format!("{SHADOW}{}", name.text()), name.span())
}

fn refuse_copy(file: &SpannedText, problem: &str) -> Outcome {
    let is_shadow = file.text().starts_with(SHADOW);
    refuse(
        file.span(),
        problem,
        if is_shadow { SHADOW_HELP } else { HELP },
    )
}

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
    /// The node, path and text of each file that the script has written from a here-document.
    texts: Vec<(String, String, SpannedText)>,
}

impl Files {
    pub(super) fn save(&mut self, file: &SpannedText) -> Outcome {
        self.overwrite(file)?;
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
        if is_edited(to) || (self.is_current(from) && !is_edited(from)) {
            return self.save(to);
        }
        self.overwrite(to)
    }

    /// Records that another program writes a file.
    pub(super) fn overwrite(&mut self, file: &SpannedText) -> Outcome {
        match self.forget(|path| path == file.text()) {
            Some(_) => refuse_copy(file, "it overwrites changes that are not pushed"),
            None => Ok(()),
        }
    }

    /// Records that a program may change the files in its arguments, as `sed -i` does.
    pub(super) fn pass_to_program(&mut self, arguments: &[SpannedText]) -> Outcome {
        for word in arguments {
            let named = copy_name(word.text());
            let is_named = |path: &str| !path.starts_with(SHADOW) && named == copy_name(path);
            if self.forget(is_named).is_some() {
                return refuse_copy(word, "it may change the copy of the CIB");
            }
        }
        Ok(())
    }

    pub(super) fn write(&mut self, node: &str, file: &SpannedText, text: &SpannedText) -> Outcome {
        self.overwrite(file)?;
        self.texts
            .push((node.to_owned(), file.text().to_owned(), text.clone()));
        Ok(())
    }

    pub(super) fn text(&self, node: &str, file: &SpannedText) -> Outcome<SpannedText> {
        let mut texts = self.texts.iter();
        match texts.find(|(own_node, path, _)| own_node == node && path == file.text()) {
            Some((.., text)) => Ok(text.clone()),
            None => refuse(
                file.span(),
                "the content of the file is not known",
                "pass the content in a here-document",
            ),
        }
    }

    /// Records that relative paths now mean other files.
    pub(super) fn change_folder(&mut self) -> Outcome {
        let edited = self.forget(|path| !path.starts_with('/'));
        edited.map_or(Ok(()), |file| refuse_copy(&file, LEAVES))
    }

    /// Records the node on which a command uses a copy.
    pub(super) fn use_on(&mut self, node: &str) -> Outcome {
        if self.node == node {
            return Ok(());
        }
        node.clone_into(&mut self.node);
        self.current.clear();
        let edited = self.edited.as_ref();
        edited.map_or(Ok(()), |file| refuse_copy(file, LEAVES))
    }

    /// Forgets the content of some files. Returns the one that has changes, if it is among them.
    fn forget(&mut self, is_affected: impl Fn(&str) -> bool) -> Option<SpannedText> {
        self.texts.retain(|(_, path, _)| !is_affected(path));
        let edited = self.edited.clone().filter(|file| is_affected(file.text()));
        if edited.is_none() {
            self.current.retain(|path| !is_affected(path));
        }
        edited
    }

    /// Records a change to a file, or to the cluster if there is no file.
    pub(super) fn change(&mut self, file: Option<&SpannedText>, span: Span) -> Outcome {
        let edited = self.edited.as_ref().map(SpannedText::text);
        if let Some(edited) = edited.filter(|it| Some(*it) != file.map(SpannedText::text)) {
            return refuse_copy(
                &SpannedText::replaced(edited, span),
                "a copy of the CIB has changes that are not pushed yet",
            );
        }

        match file {
            Some(file)
                if (self.uses_cluster || file.text().starts_with(SHADOW))
                    && !self.is_current(file) =>
            {
                return refuse_copy(file, "it does not work on a current copy of the CIB");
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
            return refuse_copy(file, "the content of the copy is unknown or outdated");
        }
        self.edited = None;
        self.current = vec![file.text().to_owned()];
        self.uses_cluster = true;
        Ok(())
    }

    /// Forgets the copy of the cluster that has changes, and returns whether there was one.
    pub(super) fn discard(&mut self) -> bool {
        let Some(edited) = self.edited.take_if(|_| self.uses_cluster) else {
            return false;
        };
        self.current.retain(|path| path != edited.text());
        true
    }

    pub(super) fn finish(&mut self) -> Outcome {
        match self.edited.take() {
            Some(file) if self.uses_cluster => {
                refuse_copy(&file, "the script never pushes this copy")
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
