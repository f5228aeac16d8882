//! Which of the files that the arguments name are of one cluster.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use cib_model::FileKind;

use super::archive::Archive;
use super::{Input, InputError, Read, folder};
use crate::cli::{output, parallel};
use crate::input::archive::{Cluster, is_cib, say_the_same};
use crate::render::plain;

/// What the arguments name.
#[derive(Debug, Default)]
pub(in crate::cli) struct Inputs {
    /// The files of each cluster. Those that are named one by one are of one cluster, and each archive has its own.
    pub(in crate::cli) clusters: Vec<Vec<Read>>,
    /// Whether all of it is there.
    pub(in crate::cli) is_complete: bool,
}

/// What an argument is.
enum Named {
    File(Result<Read, InputError>),
    /// The files of a folder.
    Folder(Vec<Result<Read, InputError>>),
    Archive(Archive),
}

/// Reads what the arguments name, in their order. What is not there is told on stderr, and so are copies in folders, which are
/// not linted, and configurations that are not XML. An archive unpacks to so many GiB at most.
pub(in crate::cli) fn read(paths: &[PathBuf], live: bool, most_gib: u64) -> Inputs {
    let mut all = Vec::new();
    let mut foreign = Vec::new();
    for path in paths {
        if !path.is_dir() {
            all.push(Named::of(path));
        } else if let Some(archive) = Archive::of_folder(path) {
            all.push(Named::Archive(archive));
        } else {
            match folder::read(path) {
                Ok(folder) => {
                    folder.copies.iter().for_each(|it| output::complain(it));
                    if folder.files.is_empty() && folder.foreign.is_empty() {
                        all.extend(Archive::in_folder(path).into_iter().map(Named::Archive));
                    }
                    all.push(Named::Folder(folder.files));
                    foreign.extend(folder.foreign);
                }
                Err(error) => all.push(Named::File(Err(error))),
            }
        }
    }
    all.extend(live.then(|| Named::File(Input::Live.named())));
    let mut inputs = gather(all, most_gib);
    for text in &foreign {
        output::complain(text);
    }
    // Beside a CIB they say the same again. Without one, nothing was linted of what they say.
    let mut files = inputs.clusters.iter().flatten();
    let has_cib = files.any(|it| FileKind::is_read_as_cib(&it.source));
    inputs.is_complete &= foreign.is_empty() || has_cib;
    inputs
}

/// Reads the archives, all at once, and puts together what belongs together.
fn gather(all: Vec<Named>, most_gib: u64) -> Inputs {
    let archives = all.iter().filter_map(|named| match named {
        Named::Archive(archive) => Some(archive),
        Named::File(_) | Named::Folder(_) => None,
    });
    let archives: Vec<_> = archives.collect();
    let read = |archive: &&Archive| archive.read(most_gib);
    let mut unpacked = parallel::each(&archives, "archives read", read).into_iter();
    let mut inputs = Inputs {
        is_complete: true,
        ..Inputs::default()
    };
    let has_several = all.iter().filter(|named| named.has_cib()).count() > 1;
    let (mut of_files, mut of_archives) = (None, HashMap::new());
    for named in all {
        let is_apart = has_several && named.has_cib();
        match named {
            Named::File(file) => {
                let file = inputs.legible(vec![file]);
                inputs.add(&mut of_files, file);
            }
            // Of several folders with a CIB each is a cluster.
            Named::Folder(files) => {
                let files = inputs.legible(files);
                if is_apart {
                    inputs.clusters.push(files);
                } else {
                    inputs.add(&mut of_files, files);
                }
            }
            Named::Archive(archive) => {
                let cluster = unpacked.next().unwrap_or_default();
                cluster.notes.iter().for_each(|note| output::complain(note));
                inputs.is_complete &= cluster.is_complete;
                inputs.add_archive(&archive, cluster, &mut of_archives);
            }
        }
    }
    inputs
}

impl Inputs {
    /// Tells what could not be read.
    fn legible(&mut self, files: Vec<Result<Read, InputError>>) -> Vec<Read> {
        let named = files.len();
        let told = files.into_iter().map(|file| {
            let file = file.inspect_err(|error| output::complain(error));
            file.ok()
        });
        let read: Vec<_> = told.flatten().collect();
        self.is_complete &= read.len() == named;
        read
    }

    /// Adds the cluster of an archive, or what it has besides the same configuration. `known` has the places of the others.
    #[cold]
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
        output::complain(&format_args!(
            "`{}` has the same configuration as `{}`: checked as one cluster",
            name(&new),
            name(files),
        ));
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

impl Named {
    fn has_cib(&self) -> bool {
        let is_cib = |read: &Result<Read, InputError>| {
            let source = read.as_ref().ok().map(|read| &read.source);
            source.is_some_and(FileKind::is_read_as_cib)
        };
        match self {
            Self::File(file) => is_cib(file),
            Self::Folder(files) => files.iter().any(is_cib),
            Self::Archive(_) => false,
        }
    }

    fn of(path: &Path) -> Self {
        let input = if path == Path::new("-") {
            Input::Stdin
        } else if let Some(archive) = Archive::of_file(path) {
            return Self::Archive(archive);
        } else {
            Input::File(path.to_owned())
        };
        // What is no file can be read only once.
        let bytes = input.bytes();
        match bytes.map(|bytes| Archive::of_bytes(input.name(), bytes)) {
            Ok(Ok(archive)) => Self::Archive(archive),
            Ok(Err(bytes)) => Self::File(input.named_with(bytes)),
            Err(error) => Self::File(Err(error)),
        }
    }
}
