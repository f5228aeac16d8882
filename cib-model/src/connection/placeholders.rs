//! Finds the placeholders of a guide or template that were copied into a cluster, such as `username=<username>`.

use super::{Defect, DefectKind};
use crate::facts;
use crate::text::quote_value;
use crate::value::placeholder::is_leftover;

/// The endings of parameter names whose values are shell commands or regular expressions.
const CODE_SUFFIXES: [&str; 6] = ["script", "options", "prompt", "command", "cmd", "runonfail"];

/// The words that the commands and the help of cib-lint have in place of a value.
const OWN_PLACEHOLDERS: [&str; 3] = ["ADDRESS", "USER", "PASSWORD"];

/// Returns a defect if a value has a placeholder. It does not quote the value, which may be a secret.
pub(crate) fn check(name: &str, value: &str) -> Option<Defect> {
    // The help for a `hypervisor_uri` has `lxc+ssh://root@HOST/`.
    let is_own = OWN_PLACEHOLDERS.contains(&value) || value.contains("@HOST/");
    if !(is_own || is_leftover(value)) || CODE_SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
    {
        return None;
    }
    // Pacemaker's own parameters have their own rules, except for the plugs in a map.
    if name.starts_with("pcmk_") && name != "pcmk_host_map" {
        return None;
    }

    // `a<b>7` and `$ECRET` are possible passwords.
    let is_enclosed = value.starts_with(['<', '$', '{']) && value.ends_with(['>', '}']);
    if facts::is_secret(name) && !is_enclosed && !is_own {
        return None;
    }

    let defect = Defect::fatal(
        DefectKind::Value,
        0..value.len(),
        "contains a placeholder, which is passed to the agent as is",
        "replace the placeholder in <parameter> with the real value",
    );
    Some(defect.not_fatal().naming(&quote_value(name)))
}
