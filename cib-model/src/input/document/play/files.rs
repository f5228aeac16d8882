//! Looks up the files of a repository, and joins those that a play uses.

use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};
use std::rc::Rc;

use crate::input::draft::SpannedText;
use crate::input::yaml::{self, Node, Value};
use crate::text::{SourceFile, Span};

pub(super) struct Files<'r> {
    repository: &'r BTreeMap<PathBuf, SourceFile>,
    parsed: BTreeMap<PathBuf, Option<Rc<Node>>>,
    /// The joined text, and the name and span of each file in it.
    pub(super) text: String,
    pub(super) parts: Vec<(String, Span)>,
}

impl<'r> Files<'r> {
    pub(super) fn new(repository: &'r BTreeMap<PathBuf, SourceFile>) -> Self {
        Self {
            repository,
            parsed: BTreeMap::new(),
            text: String::new(),
            parts: Vec::new(),
        }
    }

    /// Returns the files in and below a folder, or the file with this path.
    pub(super) fn below(&self, path: &Path) -> impl Iterator<Item = &'r Path> + use<'r> {
        let path = without_parents(path);
        self.repository
            .range(path.clone()..)
            .map(|(file, _)| file.as_path())
            .take_while(move |file| file.starts_with(&path))
    }

    /// Returns the files for a name such as `group_vars/all`, which can be a folder, or lack its extension.
    pub(super) fn named(&self, path: &Path) -> Vec<&'r Path> {
        ["", ".yml", ".yaml", ".json"]
            .iter()
            .flat_map(|extension| self.below(Path::new(&format!("{}{extension}", path.display()))))
            .collect()
    }

    /// Returns the root of a YAML file. `None` if it is missing, encrypted or invalid.
    pub(super) fn yaml(&mut self, path: &Path) -> Option<Rc<Node>> {
        if let Some(known) = self.parsed.get(path) {
            return known.clone();
        }
        let documents = yaml::parse(&SpannedText::verbatim(
            self.repository.get(path)?.text(),
            self.text.len(),
        ));
        let empty = || {
            Rc::new(Node {
                span: Span::NONE,
                value: Value::Null,
            })
        };
        let root = documents
            .ok()
            .filter(|all| all.len() <= 1)
            .map(|mut all| all.pop().unwrap_or_else(empty))
            .filter(|root| root.literal().is_none());
        if root.is_some() {
            self.append(path);
        }
        self.parsed.insert(path.to_owned(), root.clone());
        root
    }

    /// Adds a file to the joined text.
    pub(super) fn append(&mut self, path: &Path) -> Option<SpannedText> {
        let source = self.repository.get(path)?;
        let text = SpannedText::verbatim(source.text(), self.text.len());
        self.parts.push((source.name().to_owned(), text.span()));
        self.text.extend([source.text(), "\n---\n"]);
        Some(text)
    }
}

/// Turns `a/b/../c` into `a/c`.
fn without_parents(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for component in path.components() {
        if component == Component::ParentDir && plain.file_name().is_some() {
            plain.pop();
        } else {
            plain.push(component);
        }
    }
    plain
}
