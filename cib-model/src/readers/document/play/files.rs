//! Parses the files that a play uses, and joins their texts.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use super::doubt::{Doubt, DoubtCause};
use super::repository::Repository;
use super::variables::{Level, Variables};
use crate::readers::draft::SpannedText;
use crate::readers::yaml::{self, Node, Value};
use crate::text::hash::HashMap;
use crate::text::{SourceFile, Span};

pub(super) struct Files<'r> {
    pub(super) repository: &'r Repository,
    parsed: HashMap<PathBuf, Result<Rc<Node>, DoubtCause>>,
    texts: HashMap<PathBuf, SpannedText>,
    /// The joined text, and the name and span of each file in it.
    pub(super) text: String,
    pub(super) parts: Vec<(String, Span)>,
    pub(super) sources: Vec<&'r SourceFile>,
    /// The files of variables at which Ansible stops with a syntax error.
    pub(super) invalid: BTreeSet<String>,
}

impl<'r> Files<'r> {
    pub(super) fn new(repository: &'r Repository) -> Self {
        Self {
            repository,
            parsed: HashMap::default(),
            texts: HashMap::default(),
            text: String::new(),
            parts: Vec::new(),
            sources: Vec::new(),
            invalid: BTreeSet::new(),
        }
    }

    /// Returns whether a file is part of the joined text.
    pub(super) fn has(&self, path: &Path) -> bool {
        self.texts.contains_key(path)
    }

    /// Returns the root of a YAML file.
    pub(super) fn yaml(&mut self, path: &Path) -> Result<Rc<Node>, DoubtCause> {
        if let Some(known) = self.parsed.get(path) {
            return known.clone();
        }
        let text = self.repository.source(path)?.text();
        let root = parse(&SpannedText::verbatim(text, self.text.len()));
        if root.is_ok() {
            self.append(path)?;
        }
        self.parsed.insert(path.to_owned(), root.clone());
        root
    }

    /// Returns the variables of a file that Ansible certainly loads.
    pub(super) fn variables(&mut self, level: Level, path: &Path) -> Variables {
        if self.yaml(path).err() == Some(DoubtCause::Invalid) {
            self.invalid.insert(path.display().to_string());
        }
        self.read_variables(level, path)
    }

    /// Returns the variables of a file that Ansible may load. All of them are unknown.
    pub(super) fn possible_variables(&mut self, level: Level, path: &Path) -> Variables {
        let doubt = Doubt::new(path.display(), DoubtCause::MayApply);
        self.read_variables(level, path).doubted(&doubt)
    }

    fn read_variables(&mut self, level: Level, path: &Path) -> Variables {
        let mut variables = Variables::default();
        match self.yaml(path) {
            Ok(root) => variables.add_mappings(level, &root),
            Err(cause) => variables.add_unread(level, Doubt::new(path.display(), cause)),
        }
        variables
    }

    /// Adds a file to the joined text, unless it is there already.
    pub(super) fn append(&mut self, path: &Path) -> Result<SpannedText, DoubtCause> {
        if let Some(known) = self.texts.get(path) {
            return Ok(known.clone());
        }
        let source = self.repository.source(path)?;
        let text = SpannedText::verbatim(source.text(), self.text.len());
        self.parts.push((source.name().to_owned(), text.span()));
        self.sources.push(source);
        self.text.extend([source.text(), "\n---\n"]);
        self.texts.insert(path.to_owned(), text.clone());
        Ok(text)
    }
}

fn parse(text: &SpannedText) -> Result<Rc<Node>, DoubtCause> {
    if text.text().starts_with("$ANSIBLE_VAULT;") {
        return Err(DoubtCause::Encrypted);
    }
    match yaml::parse(text).as_deref() {
        Ok([]) => Ok(Rc::new(Node {
            span: Span::NONE,
            value: Value::Null,
        })),
        Ok([root]) if root.literal().is_none() => Ok(Rc::clone(root)),
        // git keeps the target of a link as a text where it cannot create links.
        Ok([_]) => Err(DoubtCause::Unreadable),
        _ => Err(DoubtCause::Invalid),
    }
}
