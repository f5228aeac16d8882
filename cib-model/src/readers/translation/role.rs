//! Translates the variables of the Ansible role `ha_cluster`, which describe a `corosync.conf` and an SBD file besides the CIB.

use super::generated::GeneratedFiles;
use super::{Translation, assembly};
use crate::input::companions::{Companions, FileId, GENERATED_COROSYNC};
use crate::input::host_files::HostFiles;
use crate::readers::ansible::{self, NamedValue, RoleDraft};
use crate::readers::document::{self, Contents, Format};
use crate::readers::draft::SpannedText;
use crate::text::sort::StableSort as _;
use crate::text::{Language, SourceFile, Span, SyntaxError};

/// The parts of the variables of the Ansible role `ha_cluster` that a CIB cannot express.
///
/// ```
/// use cib_model::SourceFile;
/// use cib_model::input::Translation;
///
/// let source = SourceFile::new("vars.yml", "ha_cluster_totem: {optoins: []}\n");
/// let translation = Translation::of(&source).unwrap();
/// let ignored = translation.role().unwrap().ignored_keys();
/// assert_eq!(source.slice(ignored[0].span), "optoins");
/// ```
#[derive(Debug)]
pub struct RoleVariables {
    pub(super) files: GeneratedFiles,
    ignored_keys: Vec<SyntaxError>,
    /// The spans of the keys and values that were read.
    pub(crate) shown: Vec<Span>,
    pub(crate) values: Vec<NamedValue>,
}

impl RoleVariables {
    /// The id of the generated `corosync.conf`, which is not one of the input files.
    pub const COROSYNC_FILE: FileId = GENERATED_COROSYNC;

    /// Returns the keys and values that the role ignores without a message, in source order.
    pub fn ignored_keys(&self) -> &[SyntaxError] {
        &self.ignored_keys
    }

    /// Returns the related files with the `corosync.conf` that the role writes. Returns `None` if the variables do not
    /// determine that file, or if `given` has a real one.
    pub fn complete<'c>(&'c self, given: &Companions<'c>) -> Option<Companions<'c>> {
        self.files.complete(given)
    }

    /// Adds the SBD file that the role writes, unless `hosts` has a real one.
    #[doc(hidden)]
    pub fn complete_hosts<'c>(&'c self, hosts: &mut HostFiles<'c>) {
        self.files.complete_hosts(hosts);
    }

    /// Maps a span of the generated `corosync.conf` to the variables. Returns `None` for settings that pcs adds.
    pub fn original(&self, span: Span) -> Option<Span> {
        self.locate(Self::COROSYNC_FILE, span).map(|(_, span)| span)
    }

    /// Maps a place in a generated file to the variables, and leaves any other place as it is. Returns `None` for
    /// settings that the role or pcs adds.
    #[doc(hidden)]
    pub fn locate(&self, file: FileId, span: Span) -> Option<(FileId, Span)> {
        self.files.locate(file, span)
    }
}

impl Translation {
    /// Returns what else the text specifies if it has variables of the Ansible role `ha_cluster`.
    pub fn role(&self) -> Option<&RoleVariables> {
        self.role.as_deref()
    }

    pub(super) fn of_role_file(source: &SourceFile) -> Self {
        let tasks = document::split(source, Format::Yaml);
        let has_tasks = tasks.iter().any(Contents::has_changes);
        let role = ansible::read(&SpannedText::verbatim(source.text(), 0), has_tasks);
        Self::of_role(source, role, tasks)
    }

    /// Translates the variables. The tasks beside the role are a further configuration.
    pub(super) fn of_role(source: &SourceFile, role: RoleDraft, tasks: Vec<Contents>) -> Self {
        let RoleDraft {
            mut draft,
            corosync,
            sbd,
            mut diagnostics,
        } = role;
        draft.unread.extend(diagnostics.errors);
        let mut unread = std::mem::take(&mut draft.unread);
        unread.stable_sort_by_key(|error| error.span);
        let mut translation = Self::new(source, Language::Pcs, draft);
        (translation.unread, translation.ignored) = (unread, diagnostics.unchecked);
        if tasks.iter().any(Contents::has_changes) {
            translation.add_tasks(assembly::translate(source, tasks));
            diagnostics.shown.extend(&translation.statements);
        }
        translation.role = Some(Box::new(RoleVariables {
            files: GeneratedFiles::new(corosync, sbd),
            ignored_keys: diagnostics.ignored,
            shown: diagnostics.shown,
            values: diagnostics.values,
        }));
        translation
    }

    fn add_tasks(&mut self, mut tasks: Self) {
        for (all, more) in [
            (&mut self.unread, &mut tasks.unread),
            (&mut self.ignored, &mut tasks.ignored),
        ] {
            all.append(more);
            all.stable_sort_by_key(|error| error.span);
        }
        self.damage = tasks.damage.take();
        self.statements = std::mem::take(&mut tasks.statements);
        self.secrets = std::mem::take(&mut tasks.secrets);
        self.branches = std::mem::take(&mut tasks.branches);
        self.alternatives = std::mem::take(&mut tasks.alternatives);
        self.alternatives.insert(0, tasks);
    }
}
