//! Groups the input files into clusters.

use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::cluster::FencingHistory;
use cib_model::host::HostFileKind;
use cib_model::input::{FileKind, Translation};
use cib_model::internal::{Play, may_be_playbook, renamed};
use foldhash::{HashMap, HashSet};

use super::archive::Archive;
use super::copies::SkippedCopy;
use super::folder::{self, Discovery, Folder};
use super::plays;
use super::search_settings::SearchSettings;
use super::{Input, InputError, InputFile, named, node_folders, record, search, this_node, whole};
use crate::cli::args::{LintArgs, SettingsArgs};
use crate::cli::{output, parallel};
use crate::input::archive::{Cluster, has_same_settings, is_cib};
use crate::input::{Note, host};
use crate::report::not_checked::NotChecked;
use crate::system::cibadmin;
use crate::text::sanitize::plain;

/// The files that the path arguments resolve to, grouped by cluster.
#[derive(Debug, Default)]
pub(in crate::cli) struct Inputs {
    /// The files of each cluster. Each archive and each script forms its own.
    pub(in crate::cli) clusters: Vec<Vec<InputFile>>,
    /// Notes about files that were unreadable, skipped, or chosen among alternatives.
    pub(in crate::cli) notes: Vec<Note>,
    /// The files of folders that were skipped as copies.
    pub(in crate::cli) copies: Vec<SkippedCopy>,
    /// The file names of the agents that were found in folders.
    pub(in crate::cli) agents: Vec<String>,
    /// The fencing history of the first cluster, if it comes from an archive that has one.
    pub(in crate::cli) fencing_history: Option<FencingHistory>,
    /// The fencing history of each archive that has one, by the name of its CIB.
    pub(in crate::cli) archive_histories: HashMap<String, FencingHistory>,
    /// The name of the running CIB, if ACLs may have removed parts of it.
    pub(in crate::cli) filtered_cib: Option<String>,
    /// The files that were read as parts of playbooks and roles.
    pub(in crate::cli) play_paths: Vec<PathBuf>,
}

/// What a command does with its input.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::cli) enum Extent {
    /// It reports on one cluster.
    One,
    /// It checks every file.
    All,
}

/// A path argument, or an item found below one.
enum InputItem {
    File(InputFile),
    /// The files of a folder that the user named.
    Folder(Vec<InputFile>),
    /// The files of a subfolder found by the search.
    Subfolder(Vec<InputFile>),
    /// Host files from a folder without a CIB. They belong to the CIB that the user has named, if there is one.
    HostFiles(Vec<InputFile>),
    /// A found file that is checked on its own.
    Document(InputFile),
    Archive(Archive, Discovery),
    Agent(String),
    Copy(SkippedCopy),
    PlayPath(PathBuf),
    /// A note about a playbook as a whole.
    PlayNote(Note),
    Note(Note),
}

/// Reads the files of one cluster.
pub(in crate::cli) fn read(paths: &[PathBuf], live: bool, settings: &SettingsArgs) -> Inputs {
    let args = LintArgs::with_settings(settings);
    read_paths(paths, live, Extent::One, &SearchSettings::new(&args, None))
}

/// Like [`read`], for any number of clusters, and with the scripts, playbooks and guides in folders.
pub(in crate::cli) fn read_all(args: &LintArgs) -> Inputs {
    let settings = SearchSettings::new(args, None);
    read_paths(&args.paths, args.live, Extent::All, &settings)
}

pub(in crate::cli) fn read_paths(
    paths: &[PathBuf],
    live: bool,
    extent: Extent,
    settings: &SearchSettings<'_>,
) -> Inputs {
    record::named_inputs(paths, live);

    let mut parts = Vec::new();
    for path in paths {
        if plays::read_named(path).is_some_and(|plays| add_named_plays(plays, extent, &mut parts)) {
            continue;
        }

        if !path.is_dir() {
            add_file(path, settings, &mut parts);
        } else if let Some(archive) = Archive::from_folder(path) {
            parts.push(InputItem::Archive(archive, Discovery::Named));
        } else {
            add_folder(path, extent, settings, &mut parts);
        }
    }

    let mut filtered_cib = None;
    if live {
        let cib = Input::Live.read_named();
        if cib
            .as_ref()
            .is_ok_and(|cib| cibadmin::may_be_filtered(&cib.source))
        {
            filtered_cib = Some(Input::Live.name());
        }
        // Named files replace those of this machine: the user may check them before installing them.
        let node = match &cib {
            Ok(cib) if paths.is_empty() => this_node::read(&cib.source),
            Ok(cib) if !parts.iter().any(InputItem::has_cib) => {
                let named = parts.iter().find_map(InputItem::corosync_conf);
                this_node::read_votes(&cib.source, named)
            }
            _ => this_node::NodeFiles::default(),
        };
        parts.push(InputItem::from_result(&Input::Live.name(), cib));
        parts.extend(Input::other_cib_note().map(InputItem::Note));
        parts.extend(node.files.into_iter().map(InputItem::File));
        parts.extend(node.notes.into_iter().map(InputItem::Note));
    }
    remove_files_of_plays(&mut parts);
    let limit_gib = settings.args.settings.archive.unpack_limit;
    Inputs {
        filtered_cib,
        ..group_into_clusters(parts, limit_gib, extent)
    }
}

/// Adds a named file, or the whole cluster of which it is a part.
fn add_file(path: &Path, settings: &SearchSettings<'_>, parts: &mut Vec<InputItem>) {
    let mut item = InputItem::from_file(path);
    let InputItem::File(file) = &mut item else {
        return parts.push(item);
    };
    if !path.is_file() {
        plays::read_alone(file);
    }
    let Some(joined) = whole::around(file, settings) else {
        return parts.push(item);
    };

    let is_same =
        |part: &InputItem| matches!(part, InputItem::File(other) if other.input == joined.input);
    if !parts.iter().any(is_same) {
        parts.insert(0, InputItem::File(joined));
    }
}

/// Adds the plays of a named file, and returns whether they replace it.
fn add_named_plays(plays: plays::Plays, extent: Extent, parts: &mut Vec<InputItem>) -> bool {
    let is_like_file =
        matches!(&plays.files[..], [file] if file.play().is_some_and(Play::is_like_file));
    // The reports on one cluster have no place for the tasks that were not followed.
    if extent == Extent::One && !is_like_file {
        return false;
    }
    let item = if is_like_file {
        InputItem::File
    } else {
        InputItem::Document
    };
    let is_replaced = !plays.files.is_empty() || plays.notes.iter().any(Note::is_unread);
    add_plays(plays, item, parts);
    is_replaced
}

fn add_plays(plays: plays::Plays, item: fn(InputFile) -> InputItem, parts: &mut Vec<InputItem>) {
    parts.extend(plays.files.into_iter().map(item));
    parts.extend(plays.paths.into_iter().map(InputItem::PlayPath));
    parts.extend(plays.notes.into_iter().map(InputItem::PlayNote));
}

/// Removes the files that are checked as part of a playbook or role, and the plays that several paths have led to.
fn remove_files_of_plays(parts: &mut Vec<InputItem>) {
    let mut names = HashSet::default();
    for part in &*parts {
        if let InputItem::File(file) | InputItem::Document(file) = part
            && let Some(play) = Play::of_ansible(&file.source)
        {
            names.extend(play.checked_files().cloned());
        }
    }
    let mut seen = HashSet::default();
    parts.retain(|part| match part {
        InputItem::File(file) | InputItem::Document(file) => match file.play() {
            Some(play) => seen.insert((file.source.name().to_owned(), play.inventory.clone())),
            None => !names.contains(file.source.name()),
        },
        InputItem::Note(note) => note
            .entry()
            .is_none_or(|entry| !names.contains(&entry.file)),
        _ => true,
    });
}

/// Reads one file or archive whose bytes are in memory already.
pub(in crate::cli) fn read_bytes(path: &Path, bytes: Vec<u8>, limit_gib: u64) -> Inputs {
    group_into_clusters(
        vec![InputItem::from_bytes(Input::from_path(path), bytes)],
        limit_gib,
        Extent::One,
    )
}

/// Reads standard input or a pipe that has a configuration, or a runbook.
///
/// A pipe can carry the error message of the program that feeds it, so a runbook needs a call of a cluster tool.
pub(in crate::cli) fn read_piped_change(path: &Path, limit_gib: u64) -> Inputs {
    record::named_inputs(&[path.to_owned()], false);
    let input = Input::from_path(path);
    let mut item = match input.bytes() {
        Ok(bytes) => match SourceFile::from_bytes(input.name(), bytes.clone()) {
            Ok(source) if !may_be_playbook(&source) && Translation::calls_cluster_tool(&source) => {
                InputItem::File(input.with_source(source))
            }
            _ => InputItem::from_bytes(input, bytes),
        },
        Err(error) => InputItem::from_result(&input.name(), Err(error)),
    };
    if let InputItem::File(file) = &mut item {
        plays::read_alone(file);
    }
    group_into_clusters(vec![item], limit_gib, Extent::One)
}

/// Adds the files in and below a folder. For one cluster, the search ends if the folder itself has a CIB.
fn add_folder(
    path: &Path,
    extent: Extent,
    settings: &SearchSettings<'_>,
    parts: &mut Vec<InputItem>,
) {
    let is_wanted = |file: &PathBuf| extent == Extent::One || !settings.excludes(path, file);
    let mut paths: Vec<_> = match folder::files_in(path) {
        Ok(files) => files.into_iter().filter(is_wanted).collect(),
        Err(error) => {
            return parts.push(InputItem::from_result(&path.to_string_lossy(), Err(error)));
        }
    };
    let mut folder = folder::read(paths.clone(), Discovery::Named);
    whole::join_in(&mut folder, settings);
    let has_cib = folder.has_cib();
    if has_cib {
        node_folders::add_to(&mut folder, path);
    } else if let Some(archive) = Archive::from_node_folders(path) {
        return parts.push(InputItem::Archive(archive, Discovery::Named));
    } else {
        let generic = folder.files.extract_if(.., |it| is_generic(it));
        parts.push(InputItem::HostFiles(generic.collect()));
    }
    // The files that a cluster has taken from its subfolders. A folder comes before its subfolders.
    let mut taken: HashSet<_> = folder.paths().collect();
    add_contents(folder, InputItem::Folder, parts);
    if has_cib && extent == Extent::One {
        return parts.extend(
            search::notes_for_unsearched(path)
                .into_iter()
                .map(InputItem::Note),
        );
    }

    let mut found = search::subfolders(path);
    found.folders.retain(|folder, _| is_wanted(folder));
    for files in found.folders.values_mut().flatten() {
        files.retain(is_wanted);
        paths.extend_from_slice(files);
    }

    if extent == Extent::All {
        let plays = plays::read(path, &paths, None);
        found.folders.retain(|folder, _| {
            !plays
                .known_tasks
                .iter()
                .any(|tasks| folder.starts_with(tasks))
        });
        add_plays(plays, InputItem::Document, parts);
    }
    let read = |(_, files): &(PathBuf, Option<Vec<PathBuf>>)| {
        files
            .clone()
            .map(|it| folder::read(it, Discovery::Searched))
    };

    let folders = Vec::from_iter(found.folders);
    for ((path, _), folder) in folders
        .iter()
        .zip(parallel::map(&folders, "folders read", read))
    {
        let Some(mut folder) = folder else {
            parts.push(InputItem::Archive(
                Archive::Folder(path.clone()),
                Discovery::Searched,
            ));
            continue;
        };

        folder.remove(&taken);
        whole::join_in(&mut folder, settings);
        node_folders::add_to(&mut folder, path);
        taken.extend(folder.paths());
        if !folder.has_cib() && has_cib {
            let generic = folder.files.extract_if(.., |it| is_generic(it));
            parts.extend(generic.map(|it| InputItem::Note(without_cib(&it))));
        } else if !folder.has_cib() {
            let hosts = folder
                .files
                .extract_if(.., |it| host::kind(&it.source).is_some());
            parts.push(InputItem::HostFiles(hosts.collect()));
        }
        add_contents(folder, InputItem::Subfolder, parts);
    }
    parts.extend(found.errors.into_iter().map(InputItem::Note));
}

/// Returns whether a file is of a kind that says nothing about a cluster unless its CIB is known, such as `fstab`.
fn is_generic(file: &InputFile) -> bool {
    host::kind(&file.source).is_some_and(HostFileKind::is_generic)
}

fn add_contents(folder: Folder, part: fn(Vec<InputFile>) -> InputItem, parts: &mut Vec<InputItem>) {
    parts.extend(folder.notes.into_iter().map(InputItem::Note));
    parts.push(part(folder.files));
    parts.extend(folder.copies.into_iter().map(InputItem::Copy));
    parts.extend(folder.agents.into_iter().map(InputItem::Agent));
    parts.extend(folder.documents.into_iter().map(InputItem::Document));
    let archives = folder.archives.into_iter();
    parts.extend(archives.map(|archive| InputItem::Archive(archive, Discovery::Searched)));
}

/// Reads the archives in parallel, and groups all parts into clusters.
fn group_into_clusters(parts: Vec<InputItem>, limit_gib: u64, extent: Extent) -> Inputs {
    let archives: Vec<_> = parts
        .iter()
        .filter_map(|part| match part {
            InputItem::Archive(archive, _) => Some(archive),
            _ => None,
        })
        .collect();
    let read = |archive: &&Archive| archive.read(limit_gib);
    let mut unpacked = parallel::map(&archives, "archives read", read).into_iter();
    let mut inputs = Inputs::default();
    let named_cibs = parts.iter().filter(|part| part.has_cib()).count();

    let mut of_files = None;
    let mut of_archives = HashMap::default();
    for part in parts {
        let is_apart = named_cibs > 1 && part.has_cib();
        match part {
            InputItem::Note(note) | InputItem::PlayNote(note) => inputs.notes.push(note),
            InputItem::Agent(name) => inputs.agents.push(name),
            InputItem::Copy(copy) => inputs.copies.push(copy),
            InputItem::PlayPath(path) => inputs.play_paths.push(path),
            InputItem::File(file) => inputs.add(&mut of_files, vec![file]),
            InputItem::HostFiles(files) if named_cibs == 1 => inputs.add(&mut of_files, files),
            InputItem::HostFiles(mut files) if extent == Extent::All => {
                files.retain(|it| !is_generic(it));
                inputs.add(&mut None, files);
            }
            InputItem::Document(file) if extent == Extent::All => inputs.add(&mut None, vec![file]),
            InputItem::Document(file) => {
                let name = file.source.name();
                let message = format!(
                    "not checked: `{}` describes a cluster on its own; name the file to check it",
                    plain(name)
                );
                inputs.notes.push(Note::skipped(name, message));
            }
            InputItem::HostFiles(files) => inputs
                .notes
                .extend(files.iter().filter(|it| !is_generic(it)).map(without_cib)),
            InputItem::Folder(files) if !is_apart => inputs.add(&mut of_files, files),
            // If several folders have a CIB, each is a separate cluster.
            InputItem::Folder(files) | InputItem::Subfolder(files) => inputs.add(&mut None, files),
            InputItem::Archive(archive, depth) => {
                let unpacked = unpacked.next().unwrap_or_default();
                if unpacked.is_unrelated && depth == Discovery::Searched {
                    continue;
                }

                let has_cib = unpacked
                    .clusters
                    .iter()
                    .flat_map(|cluster| &cluster.files)
                    .any(|file| is_cib(&file.source));
                if let Archive::File(path) = &archive
                    && depth == Discovery::Searched
                    && !has_cib
                    && !folder::is_named_like_report(path)
                {
                    let name = path.to_string_lossy();
                    inputs.notes.push(Note::skipped(
                        &name,
                        format!(
                            "not checked: found no cluster in `{}`; name the archive to see why",
                            plain(&name)
                        ),
                    ));
                    continue;
                }

                inputs.notes.extend(unpacked.notes);
                for cluster in unpacked.clusters {
                    inputs.add_archive(&archive, cluster, &mut of_archives);
                }
            }
        }
    }

    if let Some(at) = of_files.filter(|_| extent == Extent::All) {
        let clusters = named::split(std::mem::take(&mut inputs.clusters[at]), &mut inputs.notes);
        inputs.clusters.splice(at..=at, clusters);
    }

    record::clusters(&inputs);
    inputs
}

fn without_cib(file: &InputFile) -> Note {
    let name = file.source.name();
    Note::skipped(
        name,
        format!(
            "not checked: `{}` has no CIB in its folder; name both to check them",
            plain(name)
        ),
    )
}

impl Inputs {
    /// Returns whether every input could be read.
    pub(in crate::cli) fn is_complete(&self) -> bool {
        !self.notes.iter().any(Note::is_unread)
    }

    /// Returns the entries for the record of what was not checked.
    pub(in crate::cli) fn not_checked(&self) -> Vec<NotChecked> {
        self.notes.iter().filter_map(Note::entry).cloned().collect()
    }

    /// Returns the paths of the files that were read, including those of this node.
    pub(in crate::cli) fn paths(&self) -> Vec<&Path> {
        let files = self.clusters.iter().flatten();
        let paths = files.map(|file| file.input.path().unwrap_or(Path::new(file.source.name())));
        paths
            .chain(self.play_paths.iter().map(PathBuf::as_path))
            .collect()
    }

    /// Takes the fencing history of the cluster with this index, if its archive has one.
    pub(in crate::cli) fn take_history_of(&mut self, index: usize) -> Option<FencingHistory> {
        let mut files = self.clusters[index].iter();
        files.find_map(|file| self.archive_histories.remove(file.source.name()))
    }

    /// Returns the files of all clusters, for a command that expects one.
    pub(in crate::cli) fn into_files(self) -> Vec<InputFile> {
        self.clusters.into_iter().flatten().collect()
    }

    /// Gives the files other names, also in the notes. `rename` gets texts that start with or contain a path.
    pub(in crate::cli) fn rename(&mut self, rename: impl Fn(&str) -> String) {
        for file in self.clusters.iter_mut().flatten() {
            file.source = renamed(&file.source, rename(file.source.name()));
        }
        for SkippedCopy { file, original } in &mut self.copies {
            file.source = renamed(&file.source, rename(file.source.name()));
            original.name = rename(&original.name);
        }
        for note in &mut self.notes {
            match note {
                Note::Choice(message) => *message = rename(message),
                Note::NotChecked(entry) | Note::OtherVersion(entry) | Note::Copies(entry, _) => {
                    entry.file = rename(&entry.file);
                    entry.message = rename(&entry.message);
                }
            }
        }
    }

    /// Prints the notes on stderr. A repository can have many skipped files: only the first ones get a line.
    pub(in crate::cli) fn print_notes(&self) {
        self.print_notes_if(|_| true);
    }

    /// Like [`print_notes`](Self::print_notes), for some of the notes.
    pub(in crate::cli) fn print_notes_if(&self, is_wanted: impl Fn(&Note) -> bool) {
        const MAX_SKIPPED: usize = 3;
        let notes = self.notes.iter().filter(|note| is_wanted(note));
        let all = notes.clone().filter(|it| it.is_skipped()).count();
        let mut skipped = 0;
        // Each command states its assumptions beside its result.
        for note in notes.filter(|note| !note.is_assumption()) {
            skipped += usize::from(note.is_skipped());
            if !note.is_skipped() || skipped < MAX_SKIPPED || all == MAX_SKIPPED {
                output::print_message(note);
            } else if skipped == MAX_SKIPPED {
                let more = all - MAX_SKIPPED;
                output::print_message(&format_args!(
                    "{note} ({more} more skipped: see `not_checked` in --format json)"
                ));
            }
        }
    }

    /// Adds the cluster of an archive, or merges it into an earlier one with the same configuration. `known` maps each
    /// configuration to the index of its cluster.
    fn add_archive(
        &mut self,
        archive: &Archive,
        cluster: Cluster,
        known: &mut HashMap<String, usize>,
    ) {
        let index = self.clusters.len();
        if index == 0 {
            self.fencing_history.clone_from(&cluster.fencing_history);
        }
        let configuration = cluster.configuration;
        let same = configuration.map_or(index, |it| *known.entry(it).or_insert(index));
        let new = archive.inputs(cluster.files);
        let Some(files) = self.clusters.get_mut(same) else {
            let cib = new.iter().find(|file| is_cib(&file.source));
            let name = cib.map(|file| file.source.name().to_owned());
            self.archive_histories
                .extend(name.zip(cluster.fencing_history));
            return self.clusters.push(new);
        };

        let name = |files: &[InputFile]| {
            let name = files.first().map_or("", |file| file.source.name());
            plain(name).into_owned()
        };
        self.notes.push(Note::Choice(format!(
            "`{}` has the same configuration as `{}`: checked as one cluster",
            name(&new),
            name(files),
        )));
        merge_node_files(files, new);
    }

    /// Adds files to the cluster with this index. Without an index, starts a new cluster and stores its index.
    fn add(&mut self, index: &mut Option<usize>, files: Vec<InputFile>) {
        if files.is_empty() {
            return;
        }
        let at = *index.get_or_insert(self.clusters.len());
        match self.clusters.get_mut(at) {
            Some(cluster) => cluster.extend(files),
            None => self.clusters.push(files),
        }
    }
}

/// Adds the files from another node's archive, except for its CIB and for duplicates.
fn merge_node_files(files: &mut Vec<InputFile>, new: Vec<InputFile>) {
    for file in new {
        let is_new = !is_cib(&file.source)
            && !files
                .iter()
                .any(|known| has_same_settings(&known.source, &file.source));
        // The rules combine the host files of each node, so they need every copy.
        let is_new = is_new || host::kind(&file.source).is_some();
        if is_new {
            files.push(file);
        }
    }
}

impl InputItem {
    fn has_cib(&self) -> bool {
        let is_cib = |read: &InputFile| FileKind::is_read_as_cib(&read.source);
        match self {
            Self::File(file) => is_cib(file),
            Self::Folder(files) => files.iter().any(is_cib),
            Self::Subfolder(_)
            | Self::HostFiles(_)
            | Self::Document(_)
            | Self::Archive(..)
            | Self::Agent(_)
            | Self::PlayPath(_)
            | Self::PlayNote(_)
            | Self::Copy(_)
            | Self::Note(_) => false,
        }
    }

    fn corosync_conf(&self) -> Option<&SourceFile> {
        let files = match self {
            Self::File(file) => std::slice::from_ref(file),
            Self::Folder(files) => files,
            _ => return None,
        };
        let mut sources = files.iter().map(|file| &file.source);
        sources.find(|source| FileKind::of(source) == Some(FileKind::Corosync))
    }

    fn from_result(name: &str, read: Result<InputFile, InputError>) -> Self {
        read.map_or_else(
            |error| Self::Note(Note::unreadable(name, error)),
            Self::File,
        )
    }

    fn from_file(path: &Path) -> Self {
        let input = Input::from_path(path);
        if input != Input::Stdin
            && let Some(archive) = Archive::from_file(path)
        {
            return Self::Archive(archive, Discovery::Named);
        }
        // A pipe can be read only once, so detect archives from the bytes.
        match input.bytes() {
            Ok(bytes) => Self::from_bytes(input, bytes),
            Err(error) => Self::from_result(&input.name(), Err(error)),
        }
    }

    fn from_bytes(input: Input, bytes: Vec<u8>) -> Self {
        match Archive::from_bytes(input.name(), bytes) {
            Ok(archive) => Self::Archive(archive, Discovery::Named),
            Err(bytes) => Self::from_result(&input.name(), input.decode_named(bytes)),
        }
    }
}
