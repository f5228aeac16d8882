//! Adapts findings to the variables of the Ansible role `ha_cluster`.

use cib_model::Span;
use cib_model::input::{FileId, RoleVariables};
use cib_rules::finding::Finding;
use cib_rules::{Label, Subject};

/// Returns the findings for the keys that the role ignores.
pub(super) fn ignored_keys(role: &RoleVariables) -> impl Iterator<Item = Finding> {
    role.ignored_keys().iter().map(|key| {
        let subject = Subject::new("document", "");
        Finding::new(subject, key.span, key.message.as_str()).help(key.help.as_str())
    })
}

/// Moves the labels in the generated files to the variables. Returns false if the finding has no span there.
pub(super) fn map_to_variables(finding: &mut Finding, role: &RoleVariables) -> bool {
    let map = |label: &mut Label| {
        let place = role.locate(label.file, label.span);
        (label.file, label.span) = place.unwrap_or((FileId::Cib, Span::new(0, 0)));
        place.is_some()
    };
    finding.related.retain_mut(map);
    map(&mut finding.primary)
}
