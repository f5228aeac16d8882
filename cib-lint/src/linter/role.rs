//! Adapts findings to the variables of the Ansible role `ha_cluster`.

use cib_model::input::RoleVariables;
use cib_rules::Subject;
use cib_rules::finding::Finding;

/// Returns the findings for the keys that the role ignores.
pub(super) fn ignored_keys(role: &RoleVariables) -> impl Iterator<Item = Finding> {
    role.ignored_keys().iter().map(|key| {
        let subject = Subject::new("document", "");
        Finding::new(subject, key.span, key.message.as_str()).help(key.help.as_str())
    })
}
