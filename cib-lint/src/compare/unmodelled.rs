//! Words the changed settings that a comparison cannot judge.

use cib_model::diff::{Diff, Unmodelled};
use cib_model::text::{quote_value, truncated_list};

use crate::report::objects::quoted_names;

const MAX_SETTINGS: usize = 3;

/// Returns the reason why the simulated actions may not be all, as a clause that can follow "because".
pub(super) fn unknown_actions(diff: &Diff) -> Option<String> {
    let settings = list(diff, true)?;
    Some(format!(
        "changing {settings} can cause actions that are not modelled"
    ))
}

/// Returns the later effects that are left out, as a phrase that can follow "not checked".
pub(super) fn unknown_effects(diff: &Diff) -> Option<String> {
    // Without a prediction, its reason does not name the settings that act at once.
    let settings = list(diff, false)
        .into_iter()
        .chain(list(diff, true).filter(|_| diff.effects.is_err()));
    let settings: Vec<_> = settings.collect();
    (!settings.is_empty()).then(|| {
        format!(
            "the effect of changing {}, which is not modelled",
            settings.join(", and ")
        )
    })
}

/// Lists settings, as in "`notify` in `db` and `shutdown-lock`". Returns `None` if there are none.
fn list(diff: &Diff, acts_at_once: bool) -> Option<String> {
    let settings = diff
        .unmodelled
        .iter()
        .filter(|setting| setting.acts_at_once == acts_at_once);
    let settings: Vec<_> = settings.map(describe).collect();
    (!settings.is_empty()).then(|| truncated_list(settings.into_iter(), MAX_SETTINGS))
}

fn describe(setting: &Unmodelled) -> String {
    let mut text = quote_value(&setting.name);
    if let Some(action) = &setting.action {
        text = format!("{text} of {}", quote_value(action));
    }
    match &setting.owners[..] {
        [] => text,
        owners => format!("{text} in {}", quoted_names(owners)),
    }
}
