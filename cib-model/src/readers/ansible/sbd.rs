//! Writes the `/etc/sysconfig/sbd` that the role creates from the variables. Its defaults have no span.

use super::command::value_named;
use super::nodes::Nodes;
use super::scopes::Scope;
use crate::readers::draft::SpannedText;
use crate::readers::yaml::Node;
use crate::value::placeholder::HIDDEN;

/// The items of `ha_cluster_sbd_options`, each with its variable and default. That of the timeout depends on the distribution.
pub(super) const OPTIONS: [(&str, &str, &str); 4] = [
    ("delay-start", "SBD_DELAY_START", "no"),
    ("startmode", "SBD_STARTMODE", "always"),
    ("timeout-action", "SBD_TIMEOUT_ACTION", "flush,reboot"),
    ("watchdog-timeout", "SBD_WATCHDOG_TIMEOUT", HIDDEN),
];

/// Returns the text of the file for the first node, or `None` if SBD is not enabled.
pub(super) fn write(scope: &Scope, nodes: &Nodes<'_>) -> Option<SpannedText> {
    let enabled = scope
        .get("sbd_enabled")
        .filter(|it| it.is_truthy() && !it.is_unknown())?;
    let node = nodes.members.first();
    let mut text = SpannedText::replaced("SBD_DEVICE", enabled.span);
    text.push(&SpannedText::synthetic("=\""));
    match node.and_then(|it| it.get("sbd_devices")) {
        Some(devices) if devices.is_unknown() => text.push(&SpannedText::synthetic(HIDDEN)),
        Some(devices) => {
            for (at, device) in devices.items().iter().enumerate() {
                text.push(&SpannedText::synthetic(if at > 0 { ";" } else { "" }));
                text.push(&value(device));
            }
        }
        // Usually, the inventory has the disks.
        None if !nodes.are_complete => text.push(&SpannedText::synthetic(HIDDEN)),
        None => {}
    }
    let is_known = scope.is_complete()
        || (scope.get("sbd_options").is_some() && !scope.is_partial("sbd_options"));
    let options = OPTIONS.map(|(name, variable, default)| {
        let default = if is_known { default } else { HIDDEN };
        (
            variable,
            value_named(scope.list("sbd_options"), name),
            default,
        )
    });
    let watchdog = (
        "SBD_WATCHDOG_DEV",
        node.and_then(|it| it.get("sbd_watchdog")),
        HIDDEN,
    );

    for (variable, given, default) in options.into_iter().chain([watchdog]) {
        text.push(&SpannedText::synthetic(format!("\"\n{variable}=\"")));
        text.push(&given.map_or_else(|| SpannedText::synthetic(default), value));
    }

    text.push(&SpannedText::synthetic("\"\nSBD_PACEMAKER=yes\n"));
    Some(text)
}

fn value(node: &Node) -> SpannedText {
    if node.is_unknown() || node.as_str().contains(['\n', '"']) {
        return SpannedText::synthetic(HIDDEN);
    }
    node.text()
}
