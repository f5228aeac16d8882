//! The clusters that `cib-lint diff` finds in folders and revisions, and the files beside them that it leaves out.

use std::path::Path;

use cib_model::input::{FileKind, Translation};
use cib_model::internal::Play;

use crate::cli::input::{Input, InputFile, Inputs};
use crate::input::{Note, is_document};
use crate::text::sanitize::plain;

/// All clusters of both sides.
pub(super) struct Clusters {
    pub(super) old: Inputs,
    pub(super) new: Inputs,
    /// The names that the old side may have for each new file.
    pub(super) old_names: Vec<Vec<String>>,
    pub(super) is_history: bool,
}

impl Clusters {
    /// Returns whether each side has one CIB, and nothing else to compare.
    pub(super) fn is_one_cluster(&self) -> bool {
        [&self.old, &self.new].into_iter().all(|inputs| {
            let mut clusters = inputs.clusters.iter().filter(|files| !is_accessory(files, &inputs.clusters));
            matches!((clusters.next(), clusters.next()), (Some(files), None) if plain_cib(files).is_some())
        })
    }

    /// Returns both sides, with a note in the place of each guide and runbook of the new one.
    pub(super) fn without_accessories(self) -> [Inputs; 2] {
        let Self {
            mut old, mut new, ..
        } = self;
        take_accessories(&mut old);
        for file in take_accessories(&mut new) {
            let name = file.source.name();
            new.notes
                .push(Note::skipped(name, describe_accessory(name)));
        }
        [old, new]
    }
}

fn take_accessories(inputs: &mut Inputs) -> Vec<InputFile> {
    let all = &inputs.clusters;
    let flags: Vec<_> = all.iter().map(|files| is_accessory(files, all)).collect();
    let mut flags = flags.into_iter();
    let taken = inputs
        .clusters
        .extract_if(.., |_| flags.next() == Some(true));
    taken.flatten().collect()
}

/// Returns whether a search has found a guide, or a runbook: a script that sets up no cluster, in or below the folder of a CIB.
pub(super) fn is_accessory(files: &[InputFile], all: &[Vec<InputFile>]) -> bool {
    const GUIDES: [&str; 6] = ["md", "markdown", "rst", "adoc", "html", "txt"];
    let [
        InputFile {
            input: Input::Found(path),
            source,
            ..
        },
    ] = files
    else {
        return false;
    };
    if Play::of(source).is_some() || !is_document(source) {
        return false;
    }
    if path
        .extension()
        .is_some_and(|own| GUIDES.iter().any(|guide| own == *guide))
    {
        return true;
    }

    let is_above = |cib: &InputFile| {
        let folder = Path::new(cib.source.name()).parent();
        folder.is_some_and(|folder| Path::new(source.name()).starts_with(folder))
    };
    Translation::is_shell_script(source)
        && !Translation::of(source).is_some_and(|text| text.sets_up_cluster())
        && all
            .iter()
            .filter_map(|files| plain_cib(files))
            .any(is_above)
}

pub(super) fn describe_accessory(name: &str) -> String {
    format!(
        "not compared: `{}` is a guide or a runbook; name it to see what it does",
        plain(name)
    )
}

/// Returns the only CIB among the files, unless it is a script or a playbook.
fn plain_cib(files: &[InputFile]) -> Option<&InputFile> {
    let mut cibs = files
        .iter()
        .filter(|file| FileKind::is_read_as_cib(&file.source));
    let cib = cibs.next().filter(|_| cibs.next().is_none())?;
    let is_playbook = Play::of_ansible(&cib.source).is_some();
    (!is_playbook && !is_document(&cib.source)).then_some(cib)
}
