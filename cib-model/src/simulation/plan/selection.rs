//! Selects the differences that a plan applies.

use super::{PlanError, PlanOptions};
use crate::cib::gap::{Gap, is_pcs_output};
use crate::cluster::Cluster;
use crate::simulation::diff::state::StateFilter;
use crate::simulation::diff::{
    Change, ChangeKind, ObjectKind, PropertyChange, PropertyKind, changes, sections,
};
use crate::text::{quote_value, truncated_list};

pub(super) struct Selection {
    pub(super) changes: Vec<Change>,
    /// The changes to the definitions from which primitives inherit.
    pub(super) shared: Vec<Change>,
    /// The descriptions of the differences that stay.
    pub(super) notes: Vec<String>,
}

impl Selection {
    pub(super) fn new(
        old: &Cluster<'_>,
        new: &Cluster<'_>,
        options: &PlanOptions,
    ) -> Result<Self, PlanError> {
        let comparison = changes::compare(old, new);
        let state = StateFilter::new(old, &options.diff.ignored);
        let mut changes = state.separate(comparison.changes);
        let mut shared = state.separate(comparison.shared);
        sections::check(old, new, &changes).map_err(PlanError::Fragment)?;
        let mut notes = Vec::new();
        if changes.iter().any(|change| change.is_state) {
            notes.push(
                "the plan leaves ignored values and the state of agents as they are".to_owned(),
            );
        }
        if !comparison.not_compared.is_empty() {
            notes.push(format!(
                "not compared, and not changed: {}",
                truncated_list(comparison.not_compared.iter(), 3)
            ));
        }
        changes.retain_mut(|change| !change.is_state && reduce(change, new, &mut notes));
        // The primitives that inherit a value have the notes about it.
        shared.retain_mut(|change| !change.is_state && reduce(change, new, &mut Vec::new()));

        for change in &changes {
            check(change)?;
        }

        let deleted: Vec<_> = changes
            .iter()
            .filter(|change| is_deletion(change))
            .map(|change| change.id.clone())
            .collect();
        if !options.prune && !deleted.is_empty() {
            return Err(PlanError::NeedsPrune(deleted));
        }

        Ok(Self {
            changes,
            shared,
            notes,
        })
    }
}

pub(super) fn is_deletion(change: &Change) -> bool {
    change.kind == ChangeKind::Removed
        && matches!(change.object, ObjectKind::Primitive | ObjectKind::Bundle)
}

/// Removes the parts of a change that a plan leaves alone, and returns whether anything remains.
fn reduce(change: &mut Change, new: &Cluster<'_>, notes: &mut Vec<String>) -> bool {
    let subject = describe(change);
    match (change.object, change.kind) {
        (ObjectKind::Node, ChangeKind::Added | ChangeKind::Removed) => {
            notes.push(format!(
                "only one side has {subject}: a plan neither adds nor deletes nodes"
            ));
            return false;
        }
        (ObjectKind::Node | ObjectKind::Options, _) => {
            let kept = change
                .properties
                .extract_if(.., |it| it.property == PropertyKind::Definition);
            notes.extend(
                kept.map(|it| format!("`{}` of {subject} stays: a plan cannot change it", it.name)),
            );
        }
        (_, ChangeKind::Added | ChangeKind::Removed) => return true,
        // pcs may not print the id of a constraint.
        (object, ChangeKind::Renamed) if object.is_constraint() && is_pcs_output(new.parsed()) => {
            return false;
        }
        _ => {}
    }
    let object = change.object;
    change.properties.retain(|property| {
        if property.kind != ChangeKind::Removed || new.parsed().is_script {
            return true;
        }

        let name = &property.name;
        if let Some(off) = end_of_pause(object, property) {
            notes.push(format!(
                "`{name}` of {subject} stays; to end it, write `{name}={off}` in the new \
                 configuration"
            ));
            return false;
        }
        if new.parsed().has_gap(Gap::Sets) && property.is_conditional {
            notes.push(format!(
                "`{name}` of {subject} stays, because pcs may not print it"
            ));
            return false;
        }
        true
    });
    change.kind == ChangeKind::Renamed || !change.properties.is_empty()
}

/// If a property has put something into standby or maintenance, returns the value that ends this.
fn end_of_pause(object: ObjectKind, property: &PropertyChange) -> Option<&'static str> {
    let off = match &*property.name {
        _ if object.is_resource() && property.property != PropertyKind::Meta => return None,
        "standby" | "maintenance" | "maintenance-mode" => "false",
        "is-managed" => "true",
        _ => return None,
    };
    (property.old.as_deref()? != off).then_some(off)
}

fn check(change: &Change) -> Result<(), PlanError> {
    for property in &change.properties {
        let reason = if change.kind == ChangeKind::Removed
            && end_of_pause(change.object, property).is_some()
        {
            format!(
                "removing {} would end its maintenance; end that first",
                describe(change)
            )
        } else if (change.object, property.kind, &*property.name)
            == (ObjectKind::Options, ChangeKind::Modified, "cluster-name")
        {
            "`cluster-name` differs, so the new configuration is for another cluster; if it is \
             not, remove that option from it"
                .to_owned()
        } else {
            continue;
        };
        return Err(PlanError::Refused(reason));
    }
    Ok(())
}

/// Names the object of a change, such as ``the primitive `vip` ``.
pub(super) fn describe(change: &Change) -> String {
    match &*change.id {
        "" => format!("the {}", change.object.name()),
        id => format!("the {} {}", change.object.name(), quote_value(id)),
    }
}
