//! Reads an Ansible playbook or role with its includes and variables, as one configuration.
//!
//! The files that it uses are joined into one source, so that a span can point into any of them. [`runner`] visits the
//! tasks in Ansible's order, and fills in the variables. The reader of single playbooks then extracts the commands.
//! Nothing is executed, and no file is opened here.

mod cluster_tasks;
pub(super) mod conditions;
pub(crate) mod discovery;
pub(crate) mod doubt;
mod expressions;
mod facts;
mod files;
mod includes;
mod inventory;
mod limits;
mod numbers;
pub(crate) mod repository;
mod roles;
mod runner;
mod settings;
mod setups;
mod substitution;
mod system_role;
mod tasks;
mod unknown_parts;
mod variable_files;
mod variables;

use std::any::Any;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use doubt::Doubt;

use super::{Block, Contents, PlayOutline, blocks};
use crate::readers::ansible::RoleDraft;
use crate::readers::draft::SpannedText;
use crate::readers::skipped::SkippedCall;
use crate::text::source::JoinedFiles;
use crate::text::{SourceFile, Span, SyntaxError};

/// What is known about a source that joins the files of a playbook or role. That source means nothing without it.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
pub struct Play {
    /// The name and span of each file, in order. The first is the playbook, or the main file of the role.
    pub files: Vec<(String, Span)>,
    /// The name of the inventory. If the playbook sets up several clusters, the host group follows: `hosts (db)`.
    pub inventory: Option<String>,
    inventory_file: Option<PathBuf>,
    /// The files that also need a check of their own: unused variables of `ha_cluster`, and playbooks that are imported with
    /// other variables.
    separate_files: Vec<String>,
    /// The span of each evaluated expression, and that of a variable's definition.
    pub definitions: Vec<(Span, Span)>,
    /// The tasks for the cluster that do not run with these variables.
    pub idle_tasks: Vec<Span>,
    /// The includes, scripts and loops that could not be followed.
    pub unfollowed: Vec<Span>,
    /// Whether a task creates the cluster.
    pub has_setup: bool,
    /// The sources that were not read or are not modelled, as far as tasks for the cluster depend on them.
    pub doubts: BTreeSet<Doubt>,
    /// The files of variables at which Ansible stops with a syntax error.
    pub invalid_files: BTreeSet<String>,
    /// Whether the files are the crm files of one cluster instead. Only `files` is then set.
    pub is_crm: bool,
    /// The hosts that get a `corosync.conf`. Empty if there is no inventory.
    corosync_hosts: Option<Vec<SpannedText>>,
    /// The tasks for the cluster that certainly or probably do not run, each up to its command.
    pub(in crate::readers) skipped_tasks: Vec<Span>,
    /// Whether other playbooks or variables can add to the configuration.
    is_partial: bool,
    /// Whether the inventory may have hosts for the tasks of the cluster.
    fits_inventory: bool,
    /// The cluster that the role `ha_cluster` builds.
    pub(in crate::readers) role: Option<RoleDraft>,
    /// The keys of the variables that are meant for that role, including overridden ones.
    role_definitions: Vec<Span>,
    blocks: Vec<Block>,
    errors: Vec<SyntaxError>,
    skipped: Vec<SkippedCall>,
}

impl JoinedFiles for Play {}

impl Play {
    /// Returns the play whose files a source joins.
    pub fn of(source: &SourceFile) -> Option<&Self> {
        let play: &dyn Any = source.play.as_deref()?;
        play.downcast_ref()
    }

    /// Like [`of`](Self::of), unless the source joins crm files, which are read like a single one.
    pub fn of_ansible(source: &SourceFile) -> Option<&Self> {
        Self::of(source).filter(|play| !play.is_crm)
    }

    fn into_source(self, name: &str, text: String, parts: &[&SourceFile]) -> SourceFile {
        let mut source = SourceFile::new(name, text);
        let hashes = parts.iter().filter_map(|part| part.damaged_hash);
        source.damaged_hash = hashes.reduce(u64::wrapping_add);
        source.play = Some(Arc::new(self));
        source
    }

    /// Joins the crm files of one cluster. The result has the name of the first.
    pub fn of_crm_files(files: &[SourceFile]) -> Option<SourceFile> {
        let mut text = String::new();
        let mut play = Self {
            is_crm: true,
            ..Self::default()
        };
        for file in files {
            let start = text.len();
            text.push_str(file.text().trim_start_matches('\u{feff}'));
            let span = Span::from_range(&(start..text.len()));
            play.files.push((file.name().to_owned(), span));
            // The blank line ends a last statement that has a backslash.
            text.push_str("\n\n");
        }
        Some(play.into_source(files.first()?.name(), text, &Vec::from_iter(files)))
    }

    /// Returns whether the role `ha_cluster` builds the cluster.
    pub fn calls_role(&self) -> bool {
        self.role.is_some()
    }

    /// Returns the names of the files with the variables of that role, with repetitions.
    pub fn role_files(&self) -> impl Iterator<Item = &String> {
        self.role_definitions
            .iter()
            .map(|key| &self.file_at(key.start()).0)
    }

    /// Returns whether the play is like an ordinary file, which can have related files and be compared with another.
    pub fn is_like_file(&self) -> bool {
        self.calls_role() || (self.files.len() == 1 && self.unfollowed.is_empty())
    }

    /// Returns the names of the files that need no check of their own.
    pub fn checked_files(&self) -> impl Iterator<Item = &String> {
        let names = self.files.iter().map(|(name, _)| name);
        names.filter(|name| !self.separate_files.contains(name))
    }

    /// Returns the name and span of the file at an offset.
    pub fn file_at(&self, offset: u32) -> &(String, Span) {
        &self.files[self
            .files
            .partition_point(|(_, span)| span.start() <= offset)
            .saturating_sub(1)]
    }

    pub(in crate::readers) fn contents(&self) -> Contents {
        let mut contents = Contents {
            play: Some(PlayOutline {
                definitions: self.definitions.iter().map(|(_, span)| *span).collect(),
                corosync_hosts: self.corosync_hosts.clone(),
                is_followed: self.unfollowed.is_empty() && !self.is_partial,
            }),
            is_structured: true,
            errors: self.errors.clone(),
            skipped: self.skipped.clone(),
            ..Contents::default()
        };
        for block in &self.blocks {
            blocks::read(block, true, &mut contents);
        }
        contents
    }
}
