//! Which of the files that the arguments name are of one cluster.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use cib_model::input::FileKind;

use super::archive::Archive;
use super::folder::{self, Depth, Folder};
use super::{Input, InputError, Read, search};
use crate::cli::{output, parallel};
use crate::input::Note;
use crate::input::archive::{Cluster, is_cib, say_the_same};
use crate::report::not_checked::NotChecked;
use crate::text::sanitize::plain;

/// What the arguments name.
#[derive(Debug, Default)]
pub(in crate::cli) struct Inputs {
    /// The files of each cluster. Those that are named one by one are of one cluster, and each archive has its own.
    pub(in crate::cli) clusters: Vec<Vec<Read>>,
    /// What could not be read, what was skipped, and what was chosen.
    pub(in crate::cli) notes: Vec<Note>,
}

/// An argument, or something that was found in one.
enum Part {
    File(Read),
    /// The files of a folder that was named.
    Folder(Vec<Read>),
    /// The files of a folder below one that was named.
    Subfolder(Vec<Read>),
    Archive(Archive, Depth),
    Note(Note),
}

/// Reads what the arguments name, in their order. An archive unpacks to so many GiB at most.
pub(in crate::cli) fn read(paths: &[PathBuf], live: bool, most_gib: u64) -> Inputs {
    let mut parts = Vec::new();
    for path in paths {
        if !path.is_dir() {
            parts.push(Part::of_file(path));
        } else if let Some(archive) = Archive::of_folder(path) {
            parts.push(Part::Archive(archive, Depth::Named));
        } else {
            add_folder(path, &mut parts);
        }
    }
    parts.extend(live.then(|| Part::of(&Input::Live.name(), Input::Live.named())));
    gather(parts, most_gib)
}

/// Reads one file or archive whose bytes are in memory already.
pub(in crate::cli) fn read_bytes(path: &Path, bytes: Vec<u8>, most_gib: u64) -> Inputs {
    gather(vec![Part::of_bytes(Input::of(path), bytes)], most_gib)
}

/// Adds the cluster in a folder. A folder without a CIB is searched downward.
fn add_folder(path: &Path, parts: &mut Vec<Part>) {
    let folder = match folder::files_in(path) {
        Ok(files) => folder::read(files, Depth::Named),
        Err(error) => return parts.push(Part::of(&path.to_string_lossy(), Err(error))),
    };
    if folder.has_cib() {
        add_contents(folder, Part::Folder, parts);
        parts.extend(search::unsearched(path).into_iter().map(Part::Note));
        return;
    }
    if let Some(archive) = Archive::of_nodes(path) {
        return parts.push(Part::Archive(archive, Depth::Named));
    }
    add_contents(folder, Part::Folder, parts);
    let found = search::below(path);
    for (path, files) in found.folders {
        match files {
            Some(files) => add_contents(folder::read(files, Depth::Below), Part::Subfolder, parts),
            None => parts.push(Part::Archive(Archive::Folder(path), Depth::Below)),
        }
    }
    parts.extend(found.errors.into_iter().map(Part::Note));
}

fn add_contents(folder: Folder, part: fn(Vec<Read>) -> Part, parts: &mut Vec<Part>) {
    parts.extend(folder.notes.into_iter().map(Part::Note));
    parts.push(part(folder.files));
    let archives = folder.archives.into_iter();
    parts.extend(archives.map(|archive| Part::Archive(archive, Depth::Below)));
}

/// Reads the archives, all at once, and puts together what belongs together.
fn gather(parts: Vec<Part>, most_gib: u64) -> Inputs {
    let archives = parts.iter().filter_map(|part| match part {
        Part::Archive(archive, _) => Some(archive),
        _ => None,
    });
    let archives: Vec<_> = archives.collect();
    let read = |archive: &&Archive| archive.read(most_gib);
    let mut unpacked = parallel::each(&archives, "archives read", read).into_iter();
    let mut inputs = Inputs::default();
    let has_several = parts.iter().filter(|part| part.has_cib()).count() > 1;
    let (mut of_files, mut of_archives) = (None, HashMap::new());
    for part in parts {
        let is_apart = has_several && part.has_cib();
        match part {
            Part::Note(note) => inputs.notes.push(note),
            Part::File(file) => inputs.add(&mut of_files, vec![file]),
            Part::Folder(files) if !is_apart => inputs.add(&mut of_files, files),
            // Of several folders with a CIB each is a cluster.
            Part::Folder(files) | Part::Subfolder(files) => inputs.add(&mut None, files),
            Part::Archive(archive, depth) => {
                let unpacked = unpacked.next().unwrap_or_default();
                if unpacked.is_unrelated && depth == Depth::Below {
                    continue;
                }
                inputs.notes.extend(unpacked.notes);
                for cluster in unpacked.clusters {
                    inputs.add_archive(&archive, cluster, &mut of_archives);
                }
            }
        }
    }
    inputs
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

    /// Prints the notes on stderr. A repository can have many skipped files: only the first ones get a line.
    pub(in crate::cli) fn tell(&self) {
        const MOST_SKIPPED: usize = 3;
        let all = self.notes.iter().filter(|it| it.is_skipped()).count();
        let mut skipped = 0;
        for note in &self.notes {
            skipped += usize::from(note.is_skipped());
            if !note.is_skipped() || skipped < MOST_SKIPPED || all == MOST_SKIPPED {
                output::complain(note);
            } else if skipped == MOST_SKIPPED {
                let more = all - MOST_SKIPPED;
                output::complain(&format_args!(
                    "{note} ({more} more skipped: see `not_checked` in --format json)"
                ));
            }
        }
    }

    /// Adds the cluster of an archive, or what it has besides the same configuration. `known` has the places of the others.
    fn add_archive(
        &mut self,
        archive: &Archive,
        cluster: Cluster,
        known: &mut HashMap<String, usize>,
    ) {
        let place = self.clusters.len();
        let configuration = cluster.configuration;
        let same = configuration.map_or(place, |it| *known.entry(it).or_insert(place));
        let new = archive.inputs(cluster.files);
        let Some(files) = self.clusters.get_mut(same) else {
            return self.clusters.push(new);
        };
        let name = |files: &[Read]| {
            let name = files.first().map_or("", |file| file.source.name());
            plain(name).into_owned()
        };
        self.notes.push(Note::Choice(format!(
            "`{}` has the same configuration as `{}`: checked as one cluster",
            name(&new),
            name(files),
        )));
        join(files, new);
    }

    /// Adds files to the cluster at this place, or to a new one, whose place it is then.
    fn add(&mut self, place: &mut Option<usize>, files: Vec<Read>) {
        if files.is_empty() {
            return;
        }
        let at = *place.get_or_insert(self.clusters.len());
        match self.clusters.get_mut(at) {
            Some(cluster) => cluster.extend(files),
            None => self.clusters.push(files),
        }
    }
}

/// Adds what the archive of another node has besides the same CIB.
fn join(files: &mut Vec<Read>, new: Vec<Read>) {
    for file in new {
        let is_new = !is_cib(&file.source)
            && !files
                .iter()
                .any(|known| say_the_same(&known.source, &file.source));
        if is_new {
            files.push(file);
        }
    }
}

impl Part {
    fn has_cib(&self) -> bool {
        let is_cib = |read: &Read| FileKind::is_read_as_cib(&read.source);
        match self {
            Self::File(file) => is_cib(file),
            Self::Folder(files) => files.iter().any(is_cib),
            Self::Subfolder(_) | Self::Archive(..) | Self::Note(_) => false,
        }
    }

    fn of(name: &str, read: Result<Read, InputError>) -> Self {
        read.map_or_else(|error| Self::Note(Note::unread(name, error)), Self::File)
    }

    fn of_file(path: &Path) -> Self {
        let input = Input::of(path);
        if input != Input::Stdin
            && let Some(archive) = Archive::of_file(path)
        {
            return Self::Archive(archive, Depth::Named);
        }
        // What is no file can be read only once.
        match input.bytes() {
            Ok(bytes) => Self::of_bytes(input, bytes),
            Err(error) => Self::of(&input.name(), Err(error)),
        }
    }

    fn of_bytes(input: Input, bytes: Vec<u8>) -> Self {
        match Archive::of_bytes(input.name(), bytes) {
            Ok(archive) => Self::Archive(archive, Depth::Named),
            Err(bytes) => Self::of(&input.name(), input.named_with(bytes)),
        }
    }
}
