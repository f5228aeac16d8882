//! Generates commands for Pacemaker's own tools, which every cluster has.

use super::commands::{Commands, displayable_value, quote_word};
use super::{Change, ChangeTarget, ElementPair};
use crate::cib::Attr;

/// Returns the command for a change. Covers the changes that let resources run again.
pub(super) fn command(commands: &Commands<'_, '_>, change: &Change) -> Option<String> {
    match change {
        Change::Value { among, name, value } => value_command(among, name, value.as_deref()),
        Change::Operation { id, name, value } => {
            cibadmin_modify("op", id, &[(name, value.clone())])
        }
        Change::RemoveConstraint { id } => {
            let mut locations = commands.cluster.cib.locations();
            locations.find(|it| it.id.as_ref().map(Attr::as_str) == Some(id))?;
            cibadmin_delete("rsc_location", id)
        }
        _ => None,
    }
}

/// Returns the command that sets or removes a name-value pair.
pub(super) fn value_command(
    among: &ChangeTarget,
    name: &str,
    value: Option<&str>,
) -> Option<String> {
    let value = match value {
        Some(value) => Some(quote_word(&displayable_value(name, value)?)?),
        None => None,
    };
    let name = quote_word(name)?;
    let tool = match among {
        ChangeTarget::ClusterOptions => "crm_attribute".to_owned(),
        ChangeTarget::NodeAttributes(node) => format!("crm_attribute --node {}", quote_word(node)?),
        ChangeTarget::MetaAttributes(id) => {
            let id = quote_word(id)?;
            let value = value?;
            return Some(format!(
                "crm_resource --resource {id} --meta --set-parameter {name} --parameter-value {value}"
            ));
        }
        _ => return None,
    };
    Some(match value {
        Some(value) => format!("{tool} --name {name} --update {value}"),
        None => format!("{tool} --name {name} --delete"),
    })
}

/// Returns the command that removes a default. `crm_attribute` would need a running node for that.
pub(super) fn remove_default(section: &str, name: &str) -> Option<String> {
    let pair = quote_word(&format!("<nvpair name=\"{name}\"/>"))?;
    is_plain(name).then(|| format!("cibadmin --delete --scope {section} --xml-text {pair}"))
}

/// Returns a `cibadmin --modify` command, for attributes that neither crmsh nor pcs can change with one command.
pub(super) fn cibadmin_modify(
    tag: &str,
    id: &str,
    attributes: &[(&str, String)],
) -> Option<String> {
    let element = quote_element(tag, id, attributes)?;
    Some(format!("cibadmin --modify --xml-text {element}"))
}

/// Returns the `cibadmin` command that turns an element into its new version. Its children must stay as they are.
pub(super) fn cibadmin_replace(pair: ElementPair<'_>) -> Option<String> {
    let new = pair.after?;
    if let Some(attributes) = pair.new_attributes() {
        return cibadmin_modify(new.tag(), new.id()?, &attributes);
    }
    new.allow_children(&[]).ok()?;
    let attributes: Vec<_> = new
        .attributes()
        .filter(|(name, _)| *name != "id")
        .map(|(name, it)| (name, it.to_owned()))
        .collect();
    let element = quote_element(new.tag(), new.id()?, &attributes)?;
    Some(format!("cibadmin --replace --xml-text {element}"))
}

pub(super) fn cibadmin_delete(tag: &str, id: &str) -> Option<String> {
    Some(format!(
        "cibadmin --delete --xml-text {}",
        quote_element(tag, id, &[])?
    ))
}

/// Returns an empty element as one shell word, or `None` if it would need XML escapes.
fn quote_element(tag: &str, id: &str, attributes: &[(&str, String)]) -> Option<String> {
    let mut element = format!("<{tag} id=\"{id}\"");
    for (name, value) in attributes {
        element.extend([" ", name, "=\"", value, "\""]);
    }
    let is_safe =
        !id.is_empty() && is_plain(id) && attributes.iter().all(|(_, value)| is_plain(value));
    quote_word(&(element + "/>")).filter(|_| is_safe)
}

fn is_plain(text: &str) -> bool {
    !text.contains(['"', '&', '<'])
}
