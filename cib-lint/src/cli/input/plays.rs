//! Finds the Ansible playbooks and roles in a folder.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::internal::{FoundPlays, Play, Repository, RepositoryEntry, may_be_playbook};
use cib_model::secrets::has_secret;

use super::repository::{self, is_playbook_or_yaml};
use super::{Input, InputFile, search};
use crate::cli::settings::find_nearest;
use crate::input::Note;
use crate::system::crash;
use crate::text::sanitize::plain;

#[derive(Default)]
pub(super) struct Plays {
    /// The joined text of each play.
    pub(super) files: Vec<InputFile>,
    /// The files that were read for them, and for the playbooks that turned out to be ordinary files.
    pub(super) paths: BTreeSet<PathBuf>,
    /// The limits that were reached.
    pub(super) notes: Vec<Note>,
    /// See [`FoundPlays::known_tasks`].
    pub(super) known_tasks: Vec<PathBuf>,
}

/// Reads a named playbook with the files of its project. For variables of the role `ha_cluster`, reads the plays that use them.
pub(super) fn read_named(path: &Path) -> Option<Plays> {
    let is_of_hosts =
        |folder: &&Path| folder.ends_with("group_vars") || folder.ends_with("host_vars");
    let variables = path.ancestors().find(is_of_hosts);
    if !path.is_file() || !(variables.is_some() || is_playbook_or_yaml(path)) {
        return None;
    }
    let source = SourceFile::from_bytes("", super::bytes(path).ok()?).ok()?;
    let playbook = may_be_playbook(&source).then_some(path);
    let place = playbook.or(variables.filter(|_| source.text().contains("ha_cluster")))?;

    let top = project_folder(place.parent()?);
    let (paths, is_whole) = search::nearby_files(top, path);
    let mut plays = read(top, &paths, playbook);
    let uses_file =
        |play: &Play| play.calls_role() && play.checked_files().any(|name| path == Path::new(name));
    plays
        .files
        .retain(|file| playbook.is_some() || file.play().is_some_and(uses_file));
    for file in &mut plays.files {
        file.input = Input::File(file.source.name().into());
    }

    if !is_whole {
        let name = path.to_string_lossy();
        let message = format!(
            "the project of `{}` has more than {} files, so only the usual folders of Ansible were read; name its folder to read all",
            plain(&name),
            search::MAX_ENTRIES
        );
        let mut found = plays.files.iter().filter_map(InputFile::play);
        plays
            .notes
            .push(if found.any(|play| !play.unfollowed.is_empty()) {
                Note::unreadable(&name, message)
            } else {
                Note::skipped(&name, message)
            });
    }
    Some(plays)
}

/// Returns the folder of a playbook, or the highest near one that has `ansible.cfg`, roles, inventories or playbooks.
fn project_folder(folder: &Path) -> &Path {
    const MAX_LEVELS: usize = 3;
    const MARKS: [&str; 5] = [
        "ansible.cfg",
        "roles",
        "inventory",
        "inventories",
        "playbooks",
    ];
    // The test of a role lies deeper, as in `roles/ha/molecule/default`.
    let roles = folder.ancestors().find(|above| above.ends_with("roles"));
    let mut project = folder;
    for above in roles.unwrap_or(folder).ancestors().take(MAX_LEVELS) {
        if MARKS.iter().any(|name| above.join(name).exists()) {
            project = above;
        }
        if above == Path::new(".") || above.join(".git").exists() {
            break;
        }
    }
    project
}

/// Reads the plays among these files below `top`, or just the playbook `only`.
pub(super) fn read(top: &Path, paths: &[PathBuf], only: Option<&Path>) -> Plays {
    let Some(repository) = repository::read(top, paths) else {
        return Plays::default();
    };
    let found = find(&repository, only);
    let files = found.sources.into_iter().map(|source| InputFile {
        input: Input::Found(source.name().into()),
        origin: settings_origin(&source),
        source,
    });
    let notes = found.too_large.iter().map(|name| {
        let message = format!(
            "not checked as one cluster: `{}` exceeds the limit for the tasks of all hosts; move the plays for the cluster to their own playbook",
            plain(name)
        );
        // In a folder, its files are still checked one by one.
        match only {
            Some(_) => Note::unreadable(name, message),
            None => Note::skipped(name, message),
        }
    });

    Plays {
        files: files.collect(),
        notes: notes.collect(),
        known_tasks: found.known_tasks,
        paths: repository.into_used_paths(),
    }
}

fn find(repository: &Repository, only: Option<&Path>) -> FoundPlays {
    let is_secret = |value: &str| has_secret("", value);
    crash::with_files(std::iter::empty(), || {
        FoundPlays::new(repository, only, is_secret, crash::set_file)
    })
}

/// Fills in the variables of a playbook that has no project, such as one from a pipe. Any other file stays as it is.
pub(super) fn read_alone(file: &mut InputFile) {
    if file.play().is_some() || !may_be_playbook(&file.source) {
        return;
    }
    let path = PathBuf::from(file.source.name());
    let repository =
        Repository::new([(path.clone(), RepositoryEntry::Text(file.source.clone()))].into());
    if let Ok([source]) = <[_; 1]>::try_from(find(&repository, Some(&path)).sources) {
        file.source = source;
    }
}

/// Returns the playbook, or the variables of `ha_cluster` if a `cib-lint.toml` is nearer to them.
fn settings_origin(source: &SourceFile) -> PathBuf {
    let variables = Play::of(source).into_iter().flat_map(Play::role_files);
    let paths = variables.map(PathBuf::from).chain([source.name().into()]);
    let depth = |path: &PathBuf| Some(find_nearest(path)?.canonicalize().ok()?.iter().count());
    paths.max_by_key(depth).unwrap_or_default()
}

/// Returns the names of the files that an input consists of.
pub(in crate::cli) fn file_names(file: &InputFile) -> Vec<&str> {
    match file.play() {
        Some(play) => play.files.iter().map(|(name, _)| name.as_str()).collect(),
        None => vec![file.source.name()],
    }
}
