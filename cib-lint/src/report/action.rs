//! A predicted action on a resource, as `diff` and `status` report it.

use cib_model::diff::ActionKind;
use serde::{Serialize, Serializer};

/// An action on one resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Action {
    /// The id of the primitive.
    pub resource: String,
    /// The instance number, for unique clones only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instance: Option<u32>,
    /// The action.
    #[serde(serialize_with = "serialize_verb")]
    pub action: ActionKind,
    /// The node on which the resource runs before. `None` for a start.
    pub from: Option<String>,
    /// The node on which the resource runs afterwards. `None` for a stop.
    pub to: Option<String>,
    /// Whether the action stops, moves or demotes something that runs.
    pub disruptive: bool,
    /// Whether a change concerns this resource itself. Otherwise the action is a side effect.
    pub direct: bool,
    /// The last link of the chain, such as `comes after fs-data in the group db`. Empty for a direct action, and if
    /// the cause is not known.
    pub reason: String,
    /// The resources through which the effect spreads, starting with the one that was changed.
    pub chain: Vec<String>,
    /// The changes that cause the action.
    pub causes: Vec<Cause>,
    /// The line of the responsible command in a script. `None` unless its steps differ from applying it at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<u32>,
    /// The position among all actions, in the order in which they complete.
    #[serde(skip)]
    pub(crate) sequence: usize,
}

/// A change, or one property of it, that causes an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Cause {
    /// An index into [`DiffReport::changes`](crate::compare::DiffReport::changes).
    pub change: usize,
    /// An index into [`Change::properties`](crate::compare::Change::properties). `None` if the object as a whole is the cause.
    pub property: Option<usize>,
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde passes a reference"
)]
fn serialize_verb<S: Serializer>(kind: &ActionKind, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(kind.name())
}
