//! Enables fencing: `stonith-enabled`, or `fencing-enabled` in Pacemaker 3.0.2 and later.

use cib_model::cib::Setting;
use cib_model::value::{Boolean, Scalar as _};
use cib_model::{Cluster, Version};

use super::ClusterOption;
use crate::base::Base;
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;
use crate::plan::options;

/// The option's canonical name. `Cluster` looks up both spellings under it.
const OPTION: &str = "fencing-enabled";

/// Returns the options needed to enable fencing, unless it is already enabled.
pub(in crate::plan) fn plan_options(
    base: Option<&Base<'_>>,
    version: Version,
    notes: &mut Vec<Note>,
) -> Result<Vec<ClusterOption>, Error> {
    let names = match base {
        None => options::option_name(OPTION, version).into_iter().collect(),
        Some(base) => options::names_to_write(base, OPTION, |setting| {
            let off = note_if_disabled(&base.cluster, setting);
            let is_on = off.is_none();
            notes.extend(off);
            is_on
        })?,
    };
    let on = |name| ClusterOption {
        name,
        value: "true".to_owned(),
    };
    Ok(names.into_iter().map(on).collect())
}

/// Returns a note if this setting disables fencing or is conditional.
fn note_if_disabled(cluster: &Cluster<'_>, setting: &Setting<'_>) -> Option<Note> {
    // An invalid boolean falls back to the default, which is true.
    let enabled = Boolean::read(setting.value.as_str()).unwrap_or(true);
    if enabled && !setting.conditional {
        return None;
    }
    let set = options::set_id(cluster, setting).to_owned();
    let name = setting.name.to_owned();
    Some(if setting.conditional {
        Note::FencingWasConditional { name, set }
    } else {
        let value = setting.value.as_str().to_owned();
        Note::FencingWasOff { name, value, set }
    })
}
