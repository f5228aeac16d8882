//! Reads an Ansible playbook or role with its includes and variables, as one configuration.
//!
//! The files that it uses are joined into one source, so that a span can point into any of them. [`runner`] visits the
//! tasks in Ansible's order, and fills in the variables. The reader of single playbooks then extracts the commands.
//! Nothing is executed, and no file is opened here.

mod cluster_tasks;
mod expressions;
mod files;
mod inventory;
mod runner;
mod substitution;
mod tasks;
mod variables;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use expressions::Expressions;
use files::Files;
use inventory::Inventory;
use runner::Runner;

use super::{Block, Contents, blocks, playbook};
use crate::input::ansible::is_role_file;
use crate::input::draft::SpannedText;
use crate::input::skipped::SkippedCall;
use crate::text::{SourceFile, Span, SyntaxError};

/// What is known about a source that joins the files of a playbook or role.
#[derive(Debug, Default)]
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
    /// The hosts that get a `corosync.conf`. Empty if there is no inventory.
    pub(in crate::input) corosync_hosts: Option<Vec<SpannedText>>,
    /// Whether other playbooks or variables can add to the configuration.
    pub(in crate::input) is_partial: bool,
    blocks: Vec<Block>,
    errors: Vec<SyntaxError>,
    skipped: Vec<SkippedCall>,
}

impl Play {
    /// Returns `None` for an ordinary file.
    pub fn of(source: &SourceFile) -> Option<&Self> {
        source.play.as_ref()?.0.downcast_ref()
    }

    /// Returns one source for each playbook and inventory that configure a cluster, and for each role that no playbook
    /// uses. With `only`, just for that playbook. A value for which `is_secret` is true is not filled in.
    pub fn find_all(
        repository: &BTreeMap<PathBuf, SourceFile>,
        only: Option<&Path>,
        is_secret: fn(&str) -> bool,
    ) -> Vec<SourceFile> {
        let playbooks = repository.iter().filter(|(path, source)| {
            only.is_none_or(|only| only == *path) && may_be_playbook(source)
        });
        let mut found = Vec::new();
        for (path, _) in playbooks {
            for inventory in inventory::candidates(repository, path) {
                found.extend(read(repository, path, inventory, is_secret));
            }
        }
        if only.is_none() {
            found.extend(
                repository
                    .keys()
                    .filter(|path| is_main_file(path))
                    .filter_map(|path| read(repository, path, None, is_secret)),
            );
        }
        let included: Vec<_> = found
            .iter()
            .filter_map(Self::of)
            .flat_map(|play| &play.files[1..])
            .map(|(name, _)| name.clone())
            .collect();
        found.retain(|source| !included.iter().any(|name| name == source.name()));
        found
    }

    /// Returns the name and span of the file at an offset.
    pub fn file_at(&self, offset: u32) -> &(String, Span) {
        &self.files[self
            .files
            .partition_point(|(_, span)| span.start() <= offset)
            .saturating_sub(1)]
    }

    pub(super) fn contents(&self) -> Contents {
        let mut contents = Contents {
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

/// An inventory has the key `hosts` too, but is no list.
fn may_be_playbook(source: &SourceFile) -> bool {
    let text = source.content();
    let first = text
        .lines()
        .map(str::trim)
        .find(|line| !line.is_empty() && !line.starts_with('#') && !line.starts_with("---"));
    first.is_some_and(|line| line.starts_with('-'))
        && (text.contains(" hosts:") || text.contains("import_playbook:"))
}

fn is_main_file(path: &Path) -> bool {
    path.with_extension("").ends_with("tasks/main")
}

/// Returns `None` if the files are better checked one by one.
fn read(
    repository: &BTreeMap<PathBuf, SourceFile>,
    path: &Path,
    inventory: Option<&Path>,
    is_secret: fn(&str) -> bool,
) -> Option<SourceFile> {
    let mut files = Files::new(repository);
    files.yaml(path)?;
    let inventory = Inventory::read(&mut files, inventory);
    let mut runner = Runner::new(
        files,
        inventory,
        Expressions::new(is_secret),
        path.parent()?,
    );
    if is_main_file(path) {
        runner.run_role_alone(path.parent()?.parent()?);
    } else {
        runner.run_playbook(path);
    }
    let Runner {
        files,
        tasks,
        mut play,
        expressions,
        ..
    } = runner;
    // The role `ha_cluster` has its own reader.
    if expressions.is_exhausted()
        || files
            .parts
            .iter()
            .any(|(name, _)| repository.get(Path::new(name)).is_some_and(is_role_file))
    {
        return None;
    }
    play.blocks = playbook::task_blocks(&tasks, &mut play.errors, &mut play.skipped).0;
    play.files = files.parts;
    play.definitions.sort_unstable();
    play.definitions.dedup();
    let contents = play.contents();
    if !contents.has_configuration() && play.idle_tasks.is_empty() && !play.has_setup {
        return None;
    }
    let mut source = SourceFile::new(path.to_string_lossy(), files.text);
    source.play = Some(std::panic::AssertUnwindSafe(Box::new(play)));
    source.is_translated = true.into();
    Some(source)
}
