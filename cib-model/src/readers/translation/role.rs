//! Translates the variables of the Ansible role `ha_cluster`, which describe a `corosync.conf` and an SBD file besides the CIB.

use super::generated::GeneratedFiles;
use super::{Translation, assembly};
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
    /// Returns the keys and values that the role ignores without a message, in source order.
    pub fn ignored_keys(&self) -> &[SyntaxError] {
        &self.ignored_keys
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
