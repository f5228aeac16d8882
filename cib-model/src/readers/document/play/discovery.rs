//! Finds the clusters of a repository: one for each playbook and inventory.

use std::collections::{BTreeSet, VecDeque};
use std::path::{Path, PathBuf};

use super::Play;
use super::expressions::Expressions;
use super::files::Files;
use super::inventory::Inventory;
use super::inventory::sources::{self, Sources};
use super::repository::Repository;
use super::runner::Runner;
use super::settings::Settings;
use super::setups::Setups;
use crate::cib::gap::Gap;
use crate::readers::ansible::{self, is_role_file};
use crate::readers::document::playbook;
use crate::text::hash::HashMap;
use crate::text::sort::{StableSort as _, values_in_key_order};
use crate::text::{SourceFile, Span};

/// The plays that configure a cluster.
#[derive(Debug, Default)]
pub struct FoundPlays {
    /// The joined text of each play.
    pub sources: Vec<SourceFile>,
    /// The playbooks and roles that exceed the budget of a cluster.
    pub too_large: BTreeSet<String>,
    /// The folders with the tasks of the role `ha_cluster`, which need no check: its variables tell what they do.
    pub known_tasks: Vec<PathBuf>,
}

impl FoundPlays {
    /// Reads all playbooks, and the roles and variables of `ha_cluster` that no playbook uses. With `only`, reads just
    /// that playbook. A value for which `is_secret` is true is not filled in. `announce` gets each path before it is read.
    pub fn new(
        repository: &Repository,
        only: Option<&Path>,
        is_secret: fn(&str) -> bool,
        announce: fn(&Path),
    ) -> Self {
        let mut found = Self::default();
        for path in repository.playbooks() {
            if only.is_none_or(|only| only == path) {
                announce(path);
                found.add(repository, path, is_secret);
            }
        }
        for path in repository.paths().filter(|_| only.is_none()) {
            let is_start = is_main_file(path)
                || (variable_group(path).is_some()
                    && repository.source(path).is_ok_and(is_role_file));
            let role = path
                .ancestors()
                .nth(2)
                .filter(|role| is_main_file(path) && repository.is_copy_of_system_role(role));
            if let Some(role) = role {
                found.known_tasks.push(role.join("tasks"));
            } else if is_start && found.plays_including(path).next().is_none() {
                announce(path);
                found.add(repository, path, is_secret);
            }
        }

        // The importer, such as a test, may not run with the inventory of an imported playbook.
        let plays = found.sources.iter().filter_map(Play::of);
        let is_included: Vec<_> = plays
            .map(|play| {
                let mut outer = found.plays_including(Path::new(&play.files[0].0));
                outer.any(|outer| {
                    play.inventory_file.is_none() || outer.inventory_file == play.inventory_file
                })
            })
            .collect();
        let mut is_included = is_included.into_iter();
        found.sources.retain(|_| is_included.next() == Some(false));
        found
    }

    fn plays_including(&self, path: &Path) -> impl Iterator<Item = &Play> {
        let is_it = move |name: &String| path == Path::new(name);
        let plays = self.sources.iter().filter_map(Play::of);
        plays.filter(move |play| !is_it(&play.files[0].0) && play.checked_files().any(is_it))
    }

    /// Reads a playbook, role or file of `group_vars` with each inventory.
    fn add(
        &mut self,
        repository: &Repository,
        path: &Path,
        is_secret: fn(&str) -> bool,
    ) -> Option<()> {
        let group = variable_group(path);
        // A playbook for the group would lie beside `group_vars`.
        let place = group.map_or(path, |(folder, _)| folder);
        let folder = place.parent()?;
        let inventories = if is_main_file(path) {
            vec![Sources::default()]
        } else {
            sources::candidates(repository, place, &Settings::read(repository, folder))
        };

        let mut found: HashMap<_, Vec<_>> = HashMap::default();
        let mut pending: VecDeque<_> = inventories
            .iter()
            .map(|sources| (sources, Setups::default()))
            .collect();
        while let Some((sources, setups)) = pending.pop_front() {
            let mut files = Files::new(repository);
            files.yaml(path).ok()?;
            let inventory = Inventory::read(&mut files, sources);
            let settings = Settings::read(repository, folder);
            let mut runner = Runner::new(files, inventory, settings, Expressions::new(is_secret));
            let cluster = setups.selected.map(|index| setups.groups[index].0.clone());
            runner.play.inventory = sources.name(path, cluster.as_deref());
            runner.play.inventory_file = sources.files.first().map(PathBuf::from);
            runner.setups = setups;
            match group {
                Some((_, group)) if sources.folders.iter().any(|own| own.starts_with(folder)) => {
                    folder.clone_into(&mut runner.folder);
                    let context = runner.start_play(group);
                    runner.add_role_call(Span::new(0, 0), &context);
                }
                Some(_) => {}
                None if is_main_file(path) => runner.run_role_alone(folder.parent()?),
                None => _ = runner.run_playbook(path),
            }

            if runner.expressions.is_exhausted() {
                log::debug!("limit: a playbook exceeds its budget");
                self.too_large.insert(path.display().to_string());
            } else if runner.setups.selected.is_none() && runner.setups.groups.len() > 1 {
                for index in 0..runner.setups.groups.len() {
                    runner.setups.selected = Some(index);
                    pending.push_back((sources, runner.setups.clone()));
                }
            } else {
                found
                    .entry(cluster)
                    .or_default()
                    .extend(runner.into_source());
            }
        }

        // The other inventories are for other playbooks.
        let fits = |source: &SourceFile| Play::of(source).is_some_and(|play| play.fits_inventory);
        for mut sources in values_in_key_order(found) {
            if sources.iter().any(fits) {
                sources.retain(fits);
            }
            self.sources.extend(sources);
        }
        Some(())
    }
}

impl Runner<'_> {
    /// Returns `None` if there is no cluster, or if the files are better checked one by one.
    fn into_source(self) -> Option<SourceFile> {
        let Self {
            files, mut play, ..
        } = self;
        for (name, span) in &files.parts {
            let is_used = play.role_definitions.iter().any(|key| span.contains(*key));
            if !is_used
                && self
                    .repository
                    .source(Path::new(name))
                    .is_ok_and(is_role_file)
            {
                play.separate_files.push(name.clone());
            }
        }
        play.files = files.parts;
        let name = play.files[0].0.clone();
        if play.separate_files.contains(&name) && self.setups.selected.is_none() {
            return None;
        }

        play.blocks = playbook::task_blocks(&self.tasks, &mut play.errors, &mut play.skipped).0;
        play.fits_inventory = self
            .cluster_groups
            .iter()
            .any(|group| !self.inventory.lacks(group));
        play.invalid_files = files.invalid;
        for tasks in [&mut play.idle_tasks, &mut play.skipped_tasks] {
            tasks.retain(|task| !self.active_tasks.contains(&task.start()));
        }
        play.definitions.stable_sort();
        play.definitions.dedup();
        let contents = play.contents();

        // Tasks beside the role hide that fencing is missing only if they can add it.
        let mut texts = play.blocks.iter().map(|block| block.text.text());
        let may_add_fencing = !contents.skipped.is_empty()
            || (contents.has_changes() && texts.any(|text| text.contains("stonith")));
        play.role = self
            .role_call
            .and_then(|call| ansible::read_call(&call, &files.text, may_add_fencing));
        if let Some(role) = play.role.as_mut().filter(|_| contents.has_changes()) {
            role.draft.gaps.extend([Gap::Services, Gap::Constraints]);
        }
        let has_cluster = play.calls_role()
            || play.has_setup
            || (!play.skipped_tasks.is_empty() && self.setups.selected.is_none())
            || contents.has_configuration();
        has_cluster.then(|| play.into_source(&name, files.text, &files.sources))
    }
}

fn is_main_file(path: &Path) -> bool {
    path.with_extension("").ends_with("tasks/main")
}

/// Returns the folder `group_vars` and the group, for `group_vars/db.yml` or `group_vars/db/main.yml`. `all` usually has
/// more hosts than the nodes.
fn variable_group(path: &Path) -> Option<(&Path, &str)> {
    let folder = path
        .ancestors()
        .find(|folder| folder.ends_with("group_vars"))?;
    let first = path.strip_prefix(folder).ok()?.iter().next()?;
    let group = Path::new(first).file_stem()?.to_str()?;
    (group != "all").then_some((folder, group))
}
