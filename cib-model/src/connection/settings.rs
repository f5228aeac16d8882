//! Checks of the settings that only some agents have, by `facts/fence_values.toml`.

use super::{Defect, DefectKind};
use crate::facts::fence_values::ValueCheck;

/// Returns the defect for the first check that a parameter fails. `all_names` are the parameters that the device sets.
pub(super) fn check(
    checks: &[&ValueCheck],
    name: &str,
    value: &str,
    all_names: Option<&[&str]>,
) -> Option<Defect> {
    let may_have_one_of = |names: &[&str]| match all_names {
        Some(all_names) => all_names.iter().any(|name| is_among(name, names)),
        None => !names.is_empty(),
    };
    let failed = checks.iter().find(|check| {
        is_among(name, check.names) && !may_have_one_of(check.unless) && check.rejects(value)
    })?;
    let kind = if failed.is_early {
        DefectKind::EarlySuccess
    } else {
        DefectKind::Value
    };
    let mut defect = Defect::fatal(kind, 0..value.len(), failed.problem, failed.help);
    defect.is_fatal = failed.is_certain;
    if let Some(repaired) = failed.repair(value) {
        defect.help = format!("{}: `{repaired}`", failed.help);
        defect.replacement = Some(repaired.to_owned());
    }
    Some(defect)
}

/// Compares names as the agents do, which read `ssl-insecure` as `ssl_insecure`.
fn is_among(name: &str, names: &[&str]) -> bool {
    names.contains(&name) || (name.contains('-') && names.contains(&&*name.replace('-', "_")))
}
