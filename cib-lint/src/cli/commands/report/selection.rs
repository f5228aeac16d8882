//! Finds the clusters that the paths of `drill`, `fencing` and `status` stand for.

use std::path::{Path, PathBuf};

use cib_model::input::{FileKind, Translation};
use cib_model::internal::Play;

use crate::cli::args::{LintArgs, SettingsArgs};
use crate::cli::input::{self, Input, InputFile, Inputs};
use crate::cli::settings::scope::{self, SettingsScope};
use crate::input::{Note, is_document};
use crate::linter::analysis::free_xml_trees;
use crate::linter::project::Project;
use crate::report::identity::Identity;
use crate::report::not_checked::Omission;
use crate::text::sanitize::plain;

pub(in crate::cli::commands) enum Selection {
    /// The files of one cluster, unless loading them fails.
    One(Inputs),
    Several(Fleet),
}

/// The clusters that were found in folders.
pub(in crate::cli::commands) struct Fleet {
    pub(super) clusters: Vec<FoundCluster>,
    /// The notes that belong to none of the clusters.
    pub(super) rest: Inputs,
    /// The files that were read.
    pub(super) paths: Vec<PathBuf>,
}

pub(in crate::cli::commands) struct FoundCluster {
    /// The main file, with the inventory of a playbook.
    pub(super) name: String,
    /// The folder or archive that has this cluster and no other.
    pub(in crate::cli::commands) home: Option<PathBuf>,
    pub(in crate::cli::commands) inputs: Inputs,
}

/// Reads the paths as one cluster, or else searches folders as the lint does.
pub(in crate::cli::commands) fn read(
    paths: &[PathBuf],
    live: bool,
    settings: &SettingsArgs,
) -> Selection {
    let alone = input::read(paths, live, settings);
    if live || !paths.iter().all(|path| path.is_dir()) {
        return Selection::One(alone);
    }

    // The only CIB is the cluster, unless it is a fragment in a subfolder, such as a file of an Ansible role.
    let mut cibs = alone.clusters.iter().flatten().filter(|file| is_cib(file));
    let only_cib = cibs.next().filter(|_| cibs.next().is_none());
    if let Some(cib) = only_cib
        && (home(cib).is_some_and(|home| paths.contains(&home))
            || !is_fragment(std::slice::from_ref(cib), settings))
    {
        return Selection::One(alone);
    }

    let mut found = input::read_all(&LintArgs {
        paths: paths.to_vec(),
        ..LintArgs::with_settings(settings)
    });
    let paths = found.paths().into_iter().map(Path::to_owned).collect();
    keep_clusters(&mut found, settings);
    match found.clusters.len() {
        0 if only_cib.is_some() => Selection::One(alone),
        0 => Selection::One(found),
        1 if !found.notes.iter().any(may_hide_cluster) => {
            found.fencing_history = found.take_history_of(0);
            Selection::One(found)
        }
        _ => Selection::Several(Fleet::new(found, paths)),
    }
}

/// Returns whether a note is about a file that may have been meant as a cluster, such as an empty export.
pub(super) fn may_hide_cluster(note: &Note) -> bool {
    note.entry().is_some_and(|entry| {
        entry.leaves_cluster_open()
            || matches!(
                entry.omission(),
                Some(Omission::EmptyFile | Omission::UnknownFile)
            )
    })
}

fn is_cib(file: &InputFile) -> bool {
    FileKind::is_read_as_cib(&file.source)
}

/// Gives each CIB its own cluster, and replaces everything that is no cluster with a note.
fn keep_clusters(inputs: &mut Inputs, settings: &SettingsArgs) {
    let groups = std::mem::take(&mut inputs.clusters);
    for files in groups.into_iter().flat_map(split_cibs) {
        let reason = if !is_cib(&files[0]) {
            "belongs to no single CIB"
        } else if is_guide_or_runbook(&files) {
            "is a guide or a runbook"
        } else if is_fragment(&files, settings) {
            "has only a part of a configuration"
        } else {
            inputs.clusters.push(files);
            continue;
        };
        let name = files[0].source.name();
        let message = format!("not checked: `{}` {reason}", plain(name));
        inputs.notes.push(Note::skipped(name, message));
    }
}

/// Returns groups that start with their only CIB, or have none. As in the lint, none of several CIBs in one folder gets
/// the related files.
fn split_cibs(files: Vec<InputFile>) -> Vec<Vec<InputFile>> {
    let (mut cibs, related): (Vec<_>, Vec<_>) = files.into_iter().partition(is_cib);
    if cibs.len() == 1 {
        cibs.extend(related);
        return vec![cibs];
    }
    let files = cibs.into_iter().chain(related);
    files.map(|file| vec![file]).collect()
}

/// Returns whether a search has found a text with commands, other than a script that sets up a cluster.
fn is_guide_or_runbook(files: &[InputFile]) -> bool {
    let [file] = files else {
        return false;
    };
    let source = &file.source;
    if !matches!(file.input, Input::Found(_)) || file.play().is_some() || !is_document(source) {
        return false;
    }
    let extension = Path::new(source.name()).extension();
    let is_script = source.text().starts_with("#!") || extension.is_some_and(|it| it == "sh");
    !(is_script && Translation::of(source).is_some_and(|script| script.sets_up_cluster()))
}

/// Returns whether files are known to have only a part of a configuration. Files that cannot be read are no fragment:
/// they may be a whole cluster, whose report has to fail.
fn is_fragment(files: &[InputFile], settings: &SettingsArgs) -> bool {
    let main = &files[0].source;
    let play = Play::of_ansible(main);
    if play.is_some_and(|play| play.inventory.is_some() && (play.has_setup || play.calls_role())) {
        return false;
    }

    let sources: Vec<_> = files.iter().map(|file| file.source.clone()).collect();
    let path = scope::settings_path(settings, files);
    let Ok(scope) = SettingsScope::for_report(settings, path.as_deref(), sources.iter()) else {
        return false;
    };
    let is_partial = Project::load(&sources, scope.linter.config(), |project| {
        let cluster = project.cluster;
        let lacks_nodes = cluster.members().is_none() && cluster.cib.nodes().next().is_none();
        if cluster.knows_options() {
            // An export without nodes is still a cluster; a role without an inventory is not.
            lacks_nodes && (play.is_some() || is_document(main))
        } else {
            lacks_nodes || (!cluster.knows_resources() && cluster.resources().is_empty())
        }
    });
    free_xml_trees(&sources);
    is_partial.unwrap_or(false)
}

/// Returns the folder or archive of a CIB. A playbook or a script has none, because its folder can hold anything.
fn home(cib: &InputFile) -> Option<PathBuf> {
    if matches!(cib.input, Input::Part(_)) || cib.origin.is_dir() {
        return Some(cib.origin.clone());
    }
    if Play::of_ansible(&cib.source).is_some() || is_document(&cib.source) {
        return None;
    }
    cib.origin.parent().map(Path::to_owned)
}

impl Fleet {
    fn new(mut found: Inputs, paths: Vec<PathBuf>) -> Self {
        let histories: Vec<_> = (0..found.clusters.len())
            .map(|index| found.take_history_of(index))
            .collect();
        let homes: Vec<_> = found.clusters.iter().map(|files| home(&files[0])).collect();
        let mut clusters = Vec::new();
        for ((files, home), fencing_history) in found.clusters.drain(..).zip(&homes).zip(histories)
        {
            let main = &files[0].source;
            let identity = Identity::default().with_inventory_of(main);
            let is_shared = homes.iter().filter(|other| *other == home).count() > 1;
            clusters.push(FoundCluster {
                name: identity.title(main.name()),
                home: home.clone().filter(|_| !is_shared),
                inputs: Inputs {
                    clusters: vec![files],
                    fencing_history,
                    ..Inputs::default()
                },
            });
        }

        for note in std::mem::take(&mut found.notes) {
            let owners = clusters.iter_mut().filter(|cluster| cluster.owns(&note));
            match owners.max_by_key(|cluster| cluster.home.clone()) {
                Some(innermost) => innermost.inputs.notes.push(note),
                None => found.notes.push(note),
            }
        }
        Self {
            clusters,
            rest: found,
            paths,
        }
    }
}

impl FoundCluster {
    /// Returns whether a note is about a file in the folder or archive of this cluster.
    fn owns(&self, note: &Note) -> bool {
        let (Some(home), Some(entry)) = (&self.home, note.entry()) else {
            return false;
        };
        // The member of an archive is named `report.tar!node1/cib.xml`.
        Path::new(&entry.file).starts_with(home)
            || entry.file.starts_with(&format!("{}!", home.display()))
    }
}
