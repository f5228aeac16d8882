//! Sorts files that were named together into clusters. A hook or a glob can pass the files of several.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use cib_model::corosync::{CorosyncConf, Member};
use cib_model::input::FileKind;

use super::{InputFile, folder, node_folders};
use crate::input::{Note, is_document};
use crate::names;
use crate::text::sanitize::plain;

/// Splits the files into clusters. Each CIB gets the files in and below its folder, and a script is checked on its own.
pub(super) fn split(files: Vec<InputFile>, notes: &mut Vec<Note>) -> Vec<Vec<InputFile>> {
    if files.len() < 2 {
        return vec![files];
    }

    let is_cib: Vec<_> = files
        .iter()
        .map(|it| FileKind::is_read_as_cib(&it.source))
        .collect();
    let has_several = is_cib.iter().filter(|it| **it).count() > 1;
    let is_alone: Vec<_> = files
        .iter()
        .map(|it| has_several && is_document(&it.source))
        .collect();
    let cibs = files
        .iter()
        .enumerate()
        .filter(|(at, _)| is_cib[*at] && !is_alone[*at]);
    // The index of a CIB in each folder that has one.
    let homes: BTreeMap<_, _> = cibs.map(|(at, cib)| (parent(cib).to_owned(), at)).collect();
    let home_of = |file: &InputFile| {
        let folder = parent(file);
        let nearest = folder.ancestors().find_map(|it| homes.get_key_value(it));
        let (home, cib) = nearest.or(homes.first_key_value().filter(|_| homes.len() == 1))?;
        (home == folder || !belongs_elsewhere(file, &files[*cib])).then_some(home.as_path())
    };
    let keys = files.iter().zip(is_alone).map(|(file, is_alone)| {
        let home = match home_of(file) {
            _ if is_alone => file.input.path(),
            None if !homes.is_empty() => {
                let name = plain(file.source.name());
                notes.push(Note::Choice(format!(
                    "`{name}` belongs to none of the named CIBs: it is checked on its own"
                )));
                Some(parent(file))
            }
            home => home,
        };
        home.map(Path::to_owned)
    });

    let keys: Vec<_> = keys.collect();
    let mut groups: Vec<(Option<PathBuf>, Vec<InputFile>)> = Vec::new();
    for (file, home) in files.into_iter().zip(keys) {
        match groups.iter_mut().rev().find(|(known, _)| *known == home) {
            Some((_, group)) => group.push(file),
            None => groups.push((home, vec![file])),
        }
    }

    groups
        .into_iter()
        .flat_map(|(_, files)| split_by_nodes(files))
        .collect()
}

/// Separates the `corosync.conf` files that have no node in common, unless a CIB says that they belong together.
fn split_by_nodes(files: Vec<InputFile>) -> Vec<Vec<InputFile>> {
    if files.iter().any(|it| FileKind::is_read_as_cib(&it.source)) {
        return vec![files];
    }

    let mut clusters: Vec<(BTreeSet<String>, Vec<InputFile>)> = Vec::new();
    let (confs, others): (Vec<_>, Vec<_>) = files
        .into_iter()
        .partition(|it| FileKind::of(&it.source) == Some(FileKind::Corosync));
    for file in confs {
        let nodes = nodes(&CorosyncConf::parse(&file.source));
        match clusters
            .iter_mut()
            .find(|(known, _)| !known.is_disjoint(&nodes))
        {
            Some((_, cluster)) => cluster.push(file),
            None => clusters.push((nodes, vec![file])),
        }
    }

    let mut clusters: Vec<_> = clusters.into_iter().map(|(_, files)| files).collect();
    clusters.resize_with(clusters.len().max(1), Vec::new);
    for file in others {
        let is_near = |cluster: &Vec<InputFile>| {
            cluster
                .first()
                .is_some_and(|conf| parent(&file).starts_with(parent(conf)))
        };
        let at = clusters.iter().position(is_near).unwrap_or_default();
        clusters[at].push(file);
    }
    clusters
}

/// Returns the names and addresses of the nodes. Without a node list, the name of the cluster stands for them.
fn nodes(conf: &CorosyncConf<'_>) -> BTreeSet<String> {
    let mut names: BTreeSet<_> = conf
        .entries()
        .iter()
        .filter(|entry| {
            entry.key.ends_with("_addr")
                || (entry.key == "name"
                    && conf.section_of(entry).is_some_and(|it| it.name == "node"))
        })
        .map(|it| it.value.to_owned())
        .collect();
    if names.is_empty() {
        names.insert(
            conf.value("totem.cluster_name")
                .map_or("", |it| it.value)
                .to_owned(),
        );
    }
    names
}

fn parent(file: &InputFile) -> &Path {
    let folder = file
        .input
        .path()
        .and_then(Path::parent)
        .unwrap_or(Path::new(""));
    folder.strip_prefix(".").unwrap_or(folder)
}

/// Returns whether a `corosync.conf` has none of the nodes of a CIB, and lies beside another CIB that was not named.
fn belongs_elsewhere(file: &InputFile, cib: &InputFile) -> bool {
    if FileKind::of(&file.source) != Some(FileKind::Corosync) {
        return false;
    }
    let beside = folder::files_in(&Path::new(".").join(parent(file))).unwrap_or_default();
    let has_own_cib = beside
        .iter()
        .any(|it| names::is_named_like_cib(it) && !names::is_backup(it));
    has_own_cib && {
        let identity = node_folders::identity(&cib.source);
        let conf = CorosyncConf::parse(&file.source);
        let members = conf.members();
        let mut names = members.iter().filter_map(Member::name).peekable();
        names.peek().is_some() && !names.any(|it| identity.has_node(it.value))
    }
}
