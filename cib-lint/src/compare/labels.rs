//! Names the changed objects and their properties.

use cib_model::diff::PropertyKind;

use super::{Change, Property};
use crate::text::phrases::name;

pub(super) fn title(change: &Change) -> String {
    format!("{} {}", change.object, name(&change.id))
        .trim_end()
        .to_owned()
}

pub(super) fn label(property: &Property) -> String {
    format!("{}{}", prefix(property), name(&property.name))
}

/// Returns the word before the name of a property, as in crm syntax.
pub(super) fn prefix(property: &Property) -> &'static str {
    match property.kind {
        PropertyKind::Meta => "meta ",
        PropertyKind::Utilization => "utilization ",
        PropertyKind::Operation => "op ",
        _ => "",
    }
}
