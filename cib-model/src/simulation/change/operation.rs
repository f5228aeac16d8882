//! Writes the command that changes one operation. Where crm or pcs cannot address or express it, cibadmin steps in.

use super::commands::Commands;
use super::definition::words::Tool;
use super::pacemaker::cibadmin_replace;
use super::{ElementPair, crm, pcs};

/// Returns the command that replaces the operation with this id with the one in an XML text.
pub(super) fn replace(
    commands: &Commands<'_, '_>,
    tool: Tool,
    id: &str,
    xml: &str,
) -> Option<String> {
    commands.with_versions(("op", id), xml, |pair| {
        let own = match tool {
            Tool::Crm => set_with_crm(commands, id, pair),
            Tool::Pcs => update_with_pcs(commands, id, pair),
        };
        own.or_else(|| cibadmin_replace(pair))
    })
}

/// crmsh sets one option at a time, and can neither remove one nor rename an operation.
fn set_with_crm(commands: &Commands<'_, '_>, id: &str, pair: ElementPair<'_>) -> Option<String> {
    let [(name, value)] = &pair.new_attributes()?[..] else {
        return None;
    };
    let (resource, same) = commands.operation(id)?;
    let own = same.iter().find(|operation| operation.id() == id)?;
    let mut action = own.action().to_owned();
    if same.len() > 1 {
        // If an action occurs several times, crmsh finds the operation only by the id that it would generate itself.
        let interval = own.interval.as_ref()?.as_str();
        (id == format!("{resource}-{action}-{interval}")).then_some(())?;
        action = format!("{action}.{interval}");
    }
    Some(format!(
        "crm {}",
        crm::set_operation_option([resource, &action, name], value)?
    ))
}

/// The command has all options of the new operation, because pcs drops those that it omits.
fn update_with_pcs(commands: &Commands<'_, '_>, id: &str, pair: ElementPair<'_>) -> Option<String> {
    let (old, new) = pair.before.zip(pair.after)?;
    let (resource, same) = commands.operation(id)?;
    // pcs looks for the first operation with the action and the role of the new one.
    let is_found = ["name", "role"]
        .iter()
        .all(|key| old.attribute(key) == new.attribute(key));
    if !is_found || same.first()?.id() != id {
        return None;
    }
    let update = pcs::update_command(commands, resource)?;
    Some(format!(
        "pcs {update} op {}",
        Tool::Pcs.operation(new).ok()?
    ))
}
