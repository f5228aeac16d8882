//! Finds the inventories that a playbook may run with.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::Inventory;
use crate::readers::document::play::doubt::DoubtCause;
use crate::readers::document::play::files::Files;
use crate::readers::document::play::repository::Repository;
use crate::readers::document::play::settings::Settings;
use crate::readers::draft::values::is_listed;

const NAMES: &str = "hosts inventory inventories production staging";

/// The files of one inventory.
#[derive(Default)]
pub(in crate::readers::document::play) struct Sources<'r> {
    pub(in crate::readers::document::play) files: Vec<&'r Path>,
    /// The other files of its folder, which Ansible reads too if it gets the folder.
    pub(super) siblings: Vec<&'r Path>,
    /// The folders with its `group_vars` and `host_vars`.
    pub(in crate::readers::document::play) folders: Vec<PathBuf>,
}

impl Sources<'_> {
    /// Returns the path of the first file from the folder that it shares with the playbook, which is the same in any checkout.
    /// The host group follows, if the playbook has several clusters.
    pub(in crate::readers::document::play) fn name(
        &self,
        playbook: &Path,
        group: Option<&str>,
    ) -> Option<String> {
        let inner = playbook
            .ancestors()
            .find_map(|folder| self.files.first()?.strip_prefix(folder).ok());
        let name = inner.map(|path| path.display().to_string());
        match group {
            Some(group) => Some(format!(
                "{} ({group})",
                name.as_deref().unwrap_or("no inventory")
            )),
            None => name,
        }
    }
}

/// Returns the inventory of `ansible.cfg`, and those beside a playbook or one folder up. Without any, one is empty.
pub(in crate::readers::document::play) fn candidates<'r>(
    repository: &'r Repository,
    playbook: &Path,
    settings: &Settings,
) -> Vec<Sources<'r>> {
    let default = configured(repository, settings);
    let mut found = Vec::new();
    for folder in playbook.ancestors().skip(1).take(2) {
        let is_wanted = |path: &&Path| {
            let first = path
                .strip_prefix(folder)
                .ok()
                .and_then(|inner| inner.iter().next());
            let is_named = first.is_some_and(|name| has_inventory_name(&name.to_string_lossy()));
            (is_named || is_of_environment(repository, path, folder, &default))
                && may_be_inventory(repository, path)
                && !default.files.contains(path)
        };
        found = separate(
            repository,
            repository.below(folder).filter(is_wanted),
            folder,
        );
        if !found.is_empty() {
            break;
        }
    }

    if found.is_empty() || !default.files.is_empty() {
        found.insert(0, default);
    }
    found
}

/// Returns whether a file such as `environments/staging/hosts` is an inventory, whatever its folders are called: it has
/// variable files beside it, or its folder lies beside that of the configured inventory.
fn is_of_environment(
    repository: &Repository,
    path: &Path,
    top: &Path,
    default: &Sources<'_>,
) -> bool {
    let (Some(name), Some(folder)) = (path.file_name(), path.parent()) else {
        return false;
    };
    if !has_inventory_name(&name.to_string_lossy()) || repository.is_of_other_playbook(path, top) {
        return false;
    }

    let has_variables = ["group_vars", "host_vars"]
        .iter()
        .any(|name| repository.below(&folder.join(name)).next().is_some());
    let mut configured = default.folders.iter();
    let is_beside_default = configured.any(|own| own != top && own.parent() == folder.parent());
    let is_of_test = path
        .iter()
        .any(|part| is_listed("roles molecule tests", &part.to_string_lossy()));
    (has_variables || is_beside_default) && !is_of_test
}

/// Returns the files below a folder that are, or lie in a folder that is, named like an inventory.
pub(super) fn all_below<'r>(repository: &'r Repository, folder: &Path) -> Vec<&'r Path> {
    let is_named = |path: &Path| {
        let mut names = path.strip_prefix(folder).unwrap_or(path).iter();
        names.any(|name| has_inventory_name(&name.to_string_lossy()))
    };
    let paths = repository.below(folder);
    paths
        .filter(|path| is_named(path) && may_be_inventory(repository, path))
        .collect()
}

pub(super) fn is_script(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "py")
}

fn has_inventory_name(name: &str) -> bool {
    is_listed(
        NAMES,
        name.split(['.', '-', '_']).next().unwrap_or_default(),
    )
}

fn may_be_inventory(repository: &Repository, path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let extension = path.extension().unwrap_or_default().to_string_lossy();
    // `production.py` is some other script.
    let is_other_script =
        is_script(path) && has_inventory_name(&name) && !name.starts_with("inventory");
    (extension.is_empty() || is_listed("ini py yaml yml", &extension))
        && !is_other_script
        && !name.starts_with('.')
        && !name.ends_with('~')
        && !path
            .iter()
            .any(|part| part == "group_vars" || part == "host_vars")
        && !repository.playbooks().contains(path)
}

fn configured<'r>(repository: &'r Repository, settings: &Settings) -> Sources<'r> {
    let mut sources = Sources::default();
    for path in &settings.inventory {
        if let Some(file) = repository.file(path) {
            sources.files.push(file);
            sources.folders.extend(path.parent().map(Path::to_owned));
        } else {
            let files = repository.below(path).filter(|file| {
                may_be_inventory(repository, file) && !is_unrelated(&read(repository, file))
            });
            sources.files.extend(files);
            sources.folders.push(path.clone());
        }
    }
    sources
}

/// Makes an inventory of each file with hosts, and of each unread one that is not a sibling of such a file.
fn separate<'r>(
    repository: &'r Repository,
    paths: impl Iterator<Item = &'r Path>,
    top: &Path,
) -> Vec<Sources<'r>> {
    let mut all: Vec<_> = paths.map(|path| (path, read(repository, path))).collect();
    all.retain(|(_, inventory)| !is_unrelated(inventory));
    let are_siblings = |one: &Path, other: &Path| {
        one != other && one.parent() == other.parent() && one.parent() != Some(top)
    };
    let with_hosts = || all.iter().filter(|(_, own)| !own.host_variables.is_empty());

    let mut found = Vec::new();
    for (path, inventory) in &all {
        let is_own = match inventory.unread.as_ref().map(|doubt| doubt.cause) {
            None => !inventory.host_variables.is_empty(),
            Some(DoubtCause::Excluded) => with_hosts().next().is_none(),
            Some(_) => !with_hosts().any(|(other, _)| are_siblings(path, other)),
        };
        if is_own {
            let siblings = all.iter().filter(|(other_path, other)| {
                are_siblings(path, other_path) && !are_alternatives(inventory, other)
            });
            found.push(Sources {
                files: vec![path],
                siblings: siblings.map(|(path, _)| *path).collect(),
                folders: path.parent().map(Path::to_owned).into_iter().collect(),
            });
        }
    }
    found
}

fn read(repository: &Repository, path: &Path) -> Inventory {
    Inventory::from_files(&mut Files::new(repository), &[path])
}

/// Ansible skips a file of a folder that it cannot parse, such as a `README`.
fn is_unrelated(inventory: &Inventory) -> bool {
    if let Some(doubt) = &inventory.unread {
        return doubt.cause == DoubtCause::Invalid;
    }
    let mut groups = inventory.groups.values();
    inventory.host_variables.is_empty()
        && groups.all(|group| group.variables.is_empty() && group.children.is_empty())
}

/// Returns whether two files fill one group with different hosts, as those of two environments do.
fn are_alternatives(one: &Inventory, other: &Inventory) -> bool {
    let filled = |inventory: &Inventory| -> BTreeSet<String> {
        let groups = inventory
            .groups
            .iter()
            .filter(|(name, group)| *name != "all" && !group.hosts.is_empty());
        groups.map(|(name, _)| name.clone()).collect()
    };
    let mut hosts = one.host_variables.keys();
    !filled(one).is_disjoint(&filled(other))
        && !hosts.any(|host| other.host_variables.contains_key(host))
}
