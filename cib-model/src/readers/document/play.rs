//! Reads an Ansible playbook or role with its includes and variables, as one configuration.
//!
//! The files that it uses are joined into one source, so that a span can point into any of them. [`runner`] visits the
//! tasks in Ansible's order, and fills in the variables. The reader of single playbooks then extracts the commands.
//! Nothing is executed, and no file is opened here.

mod cluster_tasks;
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
mod substitution;
mod tasks;
mod variable_files;
mod variables;

use std::any::Any;
use std::collections::{BTreeSet, VecDeque};
use std::path::Path;
use std::sync::Arc;

use doubt::Doubt;
use expressions::Expressions;
use files::Files;
use inventory::Inventory;
use inventory::sources::{self, Sources};
use repository::Repository;
use runner::Runner;
use settings::Settings;

use super::{Block, Contents, PlayOutline, blocks, playbook};
use crate::readers::ansible::is_role_file;
use crate::readers::draft::SpannedText;
use crate::readers::skipped::SkippedCall;
use crate::text::source::JoinedFiles;
use crate::text::{SourceFile, Span, SyntaxError};

/// The maximum number of switches whose tasks are checked. A note lists all tasks that do not run.
const MAX_SWITCHES: usize = 12;

/// What is known about a source that joins the files of a playbook or role. That source means nothing without it.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
pub struct Play {
    /// The name and span of each file, in order. The first is the playbook, or the main file of the role.
    pub files: Vec<(String, Span)>,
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
    /// Whether a task for the cluster runs only if one of the `doubts` overrides a variable.
    has_unlikely_tasks: bool,
    /// Whether other playbooks or variables can add to the configuration.
    is_partial: bool,
    /// For each condition that keeps tasks from running: all tasks if it were true.
    switched: Vec<(String, Vec<Block>)>,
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

    fn into_source(self, name: &str, text: String) -> SourceFile {
        let mut source = SourceFile::new(name, text);
        source.play = Some(Arc::new(self));
        source
    }

    /// Returns one source for each playbook and inventory that configure a cluster, and for each role that no playbook
    /// uses. With `only`, just for that playbook. A value for which `is_secret` is true is not filled in.
    pub fn find_all(
        repository: &Repository,
        only: Option<&Path>,
        is_secret: fn(&str) -> bool,
    ) -> Vec<SourceFile> {
        let mut found = Vec::new();
        for path in repository.playbooks() {
            if only.is_some_and(|only| only != path) {
                continue;
            }
            let settings = Settings::read(repository, path.parent().unwrap_or(path));
            for inventory in sources::candidates(repository, path, &settings) {
                found.extend(read(repository, path, &inventory, is_secret));
            }
        }

        for path in repository
            .paths()
            .filter(|path| only.is_none() && is_main_file(path))
        {
            found.extend(read(repository, path, &Sources::default(), is_secret));
        }

        let included: BTreeSet<_> = found
            .iter()
            .filter_map(Self::of)
            .flat_map(|play| &play.files[1..])
            .map(|(name, _)| name.clone())
            .collect();
        found.retain(|source| !included.contains(source.name()));
        found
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
        Some(play.into_source(files.first()?.name(), text))
    }

    /// Returns whether a source of variables makes values unknown.
    pub fn has_unread_sources(&self) -> bool {
        let mut doubts = self.doubts.iter();
        !self.invalid_files.is_empty() || doubts.any(|doubt| !doubt.cause.is_assumption())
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

    /// Returns each switch that is off, with what would run if it were on.
    pub(in crate::readers) fn switched_contents(&self) -> impl Iterator<Item = (&str, Contents)> {
        self.switched.iter().map(|(switch, all)| {
            let mut contents = Self {
                is_partial: true,
                ..Self::default()
            }
            .contents();
            for block in all {
                blocks::read(block, true, &mut contents);
            }
            (switch.as_str(), contents)
        })
    }
}

fn is_main_file(path: &Path) -> bool {
    path.with_extension("").ends_with("tasks/main")
}

/// Returns `None` if the files are better checked one by one.
fn read<'r>(
    repository: &'r Repository,
    path: &Path,
    inventory: &Sources<'_>,
    is_secret: fn(&str) -> bool,
) -> Option<SourceFile> {
    let mut files = Files::new(repository);
    files.yaml(path).ok()?;
    let run = |mut files: Files<'r>, switched_on: Vec<String>| {
        let inventory = Inventory::read(&mut files, inventory);
        let settings = Settings::read(repository, path.parent()?);
        let mut runner = Runner::new(files, inventory, settings, Expressions::new(is_secret));
        runner.switched_on = switched_on;
        if is_main_file(path) {
            runner.run_role_alone(path.parent()?.parent()?);
        } else {
            runner.run_playbook(path);
        }
        Some(runner)
    };
    let Runner {
        mut files,
        tasks,
        mut play,
        expressions,
        switches,
        ..
    } = run(files, Vec::new())?;
    // The role `ha_cluster` has its own reader.
    let mut names = files.parts.iter().map(|(name, _)| Path::new(name));
    if expressions.is_exhausted()
        || names.any(|name| repository.source(name).is_ok_and(is_role_file))
    {
        return None;
    }

    play.blocks = playbook::task_blocks(&tasks, &mut play.errors, &mut play.skipped).0;
    play.invalid_files.clone_from(&files.invalid);

    // Run again for each switch. It can reveal further ones.
    let mut seen: BTreeSet<_> = switches.values().flatten().cloned().collect();
    let mut pending: VecDeque<_> = seen.iter().map(|switch| vec![switch.clone()]).collect();
    while let Some(switched_on) = pending
        .pop_front()
        .filter(|_| play.switched.len() < MAX_SWITCHES)
    {
        let other = run(files, switched_on.clone())?;
        // A command in a variable shows only now that it is for the cluster.
        let has_run =
            |task: &&Span| other.switches.get(task) == Some(&None) && switches[task].is_some();
        play.idle_tasks.extend(
            switches
                .keys()
                .filter(has_run)
                .filter(|task| !play.unfollowed.contains(task)),
        );
        let revealed = other
            .switches
            .into_values()
            .flatten()
            .filter(|switch| seen.insert(switch.clone()));
        pending.extend(revealed.map(|switch| [&switched_on[..], &[switch]].concat()));
        let blocks = playbook::task_blocks(&other.tasks, &mut Vec::new(), &mut Vec::new()).0;
        play.switched.push((switched_on.join(" and "), blocks));
        files = other.files;
    }
    play.files = files.parts;
    play.definitions.sort_unstable();
    play.definitions.dedup();
    let has_tasks = !play.idle_tasks.is_empty() || play.has_unlikely_tasks || play.has_setup;
    if !has_tasks && !play.contents().has_configuration() {
        return None;
    }

    Some(play.into_source(&path.to_string_lossy(), files.text))
}
