//! Records the inputs for `--debug`, for the message of a panic, and for the mode of an output file.

use std::path::{Path, PathBuf};

use cib_model::input::{FileKind, Translation};
use cib_model::text::Language;

use super::{Input, InputFile, Inputs};
use crate::input::{host, is_document};
use crate::system::{crash, privacy};

/// Records the inputs that the user has named, before they are read.
pub(in crate::cli) fn named_inputs(paths: &[PathBuf], is_live: bool) {
    for path in paths {
        crash::add_input(&Input::from_path(path).name());
    }
    if is_live {
        crash::add_input(&Input::Live.name());
    }
}

/// Records the files that were read. Logs the kind of each, and which are checked together.
pub(super) fn clusters(inputs: &Inputs) {
    for path in &inputs.play_paths {
        privacy::record_file(path);
    }
    for (number, files) in (1..).zip(&inputs.clusters) {
        for file in files {
            file.input.record_privacy();
            for (name, _) in file.play().iter().flat_map(|play| &play.files) {
                privacy::record_file(Path::new(name));
            }
            log::debug!(
                "{}: read as {}, in cluster {number}",
                file.source.name(),
                kind(file)
            );
        }
    }
}

fn kind(file: &InputFile) -> String {
    let source = &file.source;
    if let Some(play) = file.play() {
        let names: Vec<_> = play.files.iter().map(|(name, _)| name.as_str()).collect();
        return format!("an Ansible play ({})", names.join(", "));
    }

    if let Some(translation) = Translation::of(source) {
        let syntax = match translation.language() {
            Language::Xml => "XML",
            Language::Crm => "crm syntax",
            Language::Pcs => "pcs syntax",
        };
        if is_document(source) {
            return format!("a script, playbook, template or guide with {syntax}");
        }
        return format!("a configuration in {syntax}");
    }

    if let Some(kind) = host::kind(source) {
        return format!("a node file ({kind:?})");
    }
    match FileKind::of(source) {
        Some(FileKind::Cib) => "a CIB in XML",
        Some(FileKind::Corosync) => "corosync.conf",
        Some(FileKind::Libvirtd) => "the settings of a libvirt daemon",
        Some(FileKind::Domain) => "a libvirt domain",
        None => "a text that may contain a CIB",
    }
    .to_owned()
}
