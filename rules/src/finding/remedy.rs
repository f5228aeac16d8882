//! Attaches the remedy of a finding, which a rule states once: as changes, or as edits of the XML.

use std::iter::{once, successors};

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget, Commands};
use cib_model::cib::{Attr, NvPair, Setting};
use cib_model::facts::Instead;
use cib_model::input::FileId;
use cib_model::internal::fix_edits;
use cib_model::text::{Edit, prose_list, quote_value, truncated_list};

use super::{Finding, quote_masked};
use crate::fix::{Fix, Safety};

/// The maximum number of changes that the title of a fix describes.
const MAX_DESCRIBED: usize = 3;

impl Finding {
    /// Adds a change that is the one evident remedy. All changes of the finding become its commands, and an unsafe fix.
    #[must_use]
    pub(crate) fn fix_by(mut self, change: Change) -> Self {
        self.safety_of_changes.get_or_insert(Safety::Unsafe);
        self.change(change)
    }

    /// Like [`fix_by`](Self::fix_by), for any number of changes.
    #[must_use]
    pub(crate) fn fix_by_all(self, changes: impl IntoIterator<Item = Change>) -> Self {
        changes.into_iter().fold(self, Self::fix_by)
    }

    /// Adds a change that is a fix if `is_evident`, and else only a command.
    #[must_use]
    pub(crate) fn fix_if(self, is_evident: bool, change: Change) -> Self {
        if is_evident {
            self.fix_by(change)
        } else {
            self.change(change)
        }
    }

    /// Attaches an unsafe fix that changes a value where it is defined.
    #[must_use]
    pub(crate) fn fix_by_setting(
        self,
        cluster: &Cluster<'_>,
        setting: &Setting<'_>,
        value: &str,
    ) -> Self {
        let mut edits = cluster.edits();
        edits.set(setting.value, value);
        self.fix(Fix::new(
            Safety::Unsafe,
            describe_setting(setting.name, value),
            edits,
        ))
    }

    /// Sets the help for a setting that its fix only removes.
    #[must_use]
    pub(crate) fn removal_help(self, name: &str, instead: Option<Instead>) -> Self {
        match instead {
            Some(Instead::Removal(advice)) => self.help(advice),
            Some(Instead::Replacement(first)) => self
                .help(format!("{first}; then remove {}", quote_value(name)))
                .after_first_step(true),
            None => self.help(format!("remove {}", quote_value(name))),
        }
    }

    /// Leaves out the command, if another change must come first.
    #[must_use]
    pub(crate) fn after_first_step(mut self, has_first_step: bool) -> Self {
        self.has_first_step = has_first_step;
        self
    }

    /// Declares whether the help lets both sides of a split continue. The linter then puts working fencing first.
    #[must_use]
    pub(crate) fn needs_fencing_if(mut self, lets_both_sides_continue: bool) -> Self {
        self.needs_fencing = lets_both_sides_continue;
        self
    }

    /// Attaches a fix that removes the `nvpair`, unless another element refers to it.
    #[must_use]
    pub(crate) fn fix_by_removing(
        self,
        cluster: &Cluster<'_>,
        pair: &NvPair<'_>,
        safety: Safety,
    ) -> Self {
        let id = pair.id.as_ref();
        if id.is_some_and(|id| cluster.refers_to(id.as_str())) {
            return self;
        }
        let mut edits = cluster.edits();
        edits.remove(pair.place);
        let name = pair.name.as_ref().map_or("nvpair", Attr::as_str);
        self.fix(Fix::new(
            safety,
            format!("remove {}", quote_value(name)),
            edits,
        ))
    }

    /// Attaches an unsafe fix that removes a cluster option under all its names, unless an element refers to one.
    #[must_use]
    pub(crate) fn fix_by_removing_option<'c>(
        self,
        cluster: &Cluster<'c>,
        setting: &Setting<'c>,
    ) -> Self {
        let mut edits = cluster.edits();
        for Setting { pair, .. } in with_old_name(cluster, setting) {
            if pair
                .id
                .as_ref()
                .is_some_and(|id| cluster.refers_to(id.as_str()))
            {
                return self;
            }
            edits.remove(pair.place);
        }
        let title = describe_option_removal(cluster, setting);
        self.fix(Fix::new(Safety::Unsafe, title, edits))
    }

    /// Attaches a fix that removes the XML attribute.
    #[must_use]
    pub(crate) fn fix_by_removing_attribute<T>(
        self,
        cluster: &Cluster<'_>,
        attr: &Attr<'_, T>,
        safety: Safety,
    ) -> Self {
        let mut edits = cluster.edits();
        edits.remove_attribute(attr);
        self.fix(Fix::new(safety, "remove the attribute", edits))
    }

    /// Turns the changes into a fix, if they are meant as one and the document has the elements for them.
    pub(crate) fn derive_fix(&mut self, cluster: &Cluster<'_>, commands: &Commands<'_, '_>) {
        let Some(safety) = self.safety_of_changes.take() else {
            return;
        };
        self.fix = fix_edits(commands, &self.changes).map(|edits| {
            let resource = edited_resource(cluster, &edits);
            let mut described = self.changes.iter().take(MAX_DESCRIBED);
            Fix {
                title: truncated_list(self.changes.iter().map(describe), MAX_DESCRIBED),
                has_place_in_title: described
                    .any(|change| is_described_with_place(change, resource)),
                safety,
                edits,
            }
        });
    }

    /// Adds the resource that a fix changes to its title, unless that has a place.
    pub(crate) fn name_fixed_resource(&mut self, cluster: &Cluster<'_>) {
        if let Some(fix) = &mut self.fix
            && !fix.has_place_in_title
            && self.primary.file == FileId::Cib
            && let Some(id) = edited_resource(cluster, &fix.edits)
        {
            fix.title.extend([" in ", &quote_value(id)]);
        }
    }
}

/// Returns the id of the innermost resource that has all edits.
fn edited_resource<'c>(cluster: &Cluster<'c>, edits: &[Edit]) -> Option<&'c str> {
    let start = edits.first()?.span.start();
    let resources = cluster.resources();
    let before = resources.partition_point(|resource| resource.place().whole.start() < start);
    let mut enclosing = successors(resources[..before].last(), |resource| {
        cluster.container_of(resource)
    });
    let resource = enclosing.find(|resource| {
        edits
            .iter()
            .all(|edit| resource.place().whole.contains(edit.span))
    })?;
    resource.id_attr().map(Attr::as_str)
}

/// Returns the resource or node that has a value.
fn owner(target: &ChangeTarget) -> Option<&str> {
    match target {
        ChangeTarget::Parameters(id)
        | ChangeTarget::MetaAttributes(id)
        | ChangeTarget::Utilization(id)
        | ChangeTarget::NodeAttributes(id) => Some(id),
        _ => None,
    }
}

/// Returns whether [`describe`] says where in the `edited` resource a change applies.
fn is_described_with_place(change: &Change, edited: Option<&str>) -> bool {
    match change {
        Change::Value { among, .. } => owner(among).is_some(),
        Change::Operation { .. } => true,
        Change::Monitor { resource: id, .. } | Change::Attributes { id, .. } => edited == Some(id),
        _ => false,
    }
}

fn describe(change: &Change) -> String {
    match change {
        Change::Value { among, name, value } => {
            let action = match value {
                Some(value) => describe_setting(name, value),
                None => format!("remove {}", quote_value(name)),
            };
            match owner(among) {
                Some(id) => format!("{action} in {}", quote_value(id)),
                None => action,
            }
        }
        Change::Operation { id, name, value } => {
            format!("{} in {}", describe_setting(name, value), quote_value(id))
        }
        Change::Monitor { resource, .. } => format!("add a monitor to {}", quote_value(resource)),
        Change::Location {
            resource,
            node,
            allowed: false,
        } => format!("ban {} from {}", quote_value(resource), quote_value(node)),
        Change::AddConstraint { id, .. } => format!("add the constraint {}", quote_value(id)),
        Change::RemoveConstraint { id } => format!("remove the constraint {}", quote_value(id)),
        Change::Attributes { id, attributes, .. } => match &attributes[..] {
            [(name, value)] => format!(
                "set `{name}` of {} to {}",
                quote_value(id),
                quote_value(value)
            ),
            _ => format!("change {}", quote_value(id)),
        },
        Change::Reorder { member, before } => {
            format!(
                "move {} before {}",
                quote_value(member),
                quote_value(before)
            )
        }
        _ => "change the configuration".to_owned(),
    }
}

/// Returns the setting of a cluster option, and the one with its old name, which would take effect without it.
fn with_old_name<'c>(cluster: &Cluster<'c>, setting: &Setting<'c>) -> Vec<Setting<'c>> {
    let old = cluster
        .option_settings()
        .into_iter()
        .find(|other| other.option.renamed_to == Some(setting.name));
    once(*setting).chain(old.map(|old| old.setting)).collect()
}

/// Returns the advice to remove a cluster option under all its names.
pub(crate) fn describe_option_removal<'c>(cluster: &Cluster<'c>, setting: &Setting<'c>) -> String {
    let settings = with_old_name(cluster, setting);
    let names = settings.iter().map(|setting| quote_value(setting.name));
    format!("remove {}", prose_list(names, "and"))
}

/// Returns the title of a fix that sets a value.
pub(crate) fn describe_setting(name: &str, value: &str) -> String {
    format!("set {} to {}", quote_value(name), quote_masked(name, value))
}

/// Returns the title of a fix that corrects a name or keyword.
pub(crate) fn describe_replacement(old: &str, new: &str) -> String {
    format!("replace {} with {}", quote_value(old), quote_value(new))
}
