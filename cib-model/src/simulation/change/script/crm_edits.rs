//! Writes the crm commands for the edits of a plan. Where crm has none, such as for removing an option, cibadmin steps in.

use super::cibadmin::{add_setting, xml_lines};
use super::edits::{Difference, Edit, changed_settings, has_other_attributes};
use super::pcs::is_device;
use crate::secrets::has_secret;
use crate::simulation::change::crm::{quote_word, set_operation_option};
use crate::simulation::change::definition::crm::definition;
use crate::simulation::change::definition::members;
use crate::simulation::change::definition::words::Tool::Crm;
use crate::simulation::change::definition::words::{
    Result, bare_crm_word, check_crm_rule_value, is_crm_id, operations, survives_quoting,
};
use crate::simulation::change::pacemaker::{cibadmin_delete, cibadmin_modify};
use crate::simulation::change::verbs::crm::{self as verbs, Values};
use crate::simulation::change::{Element, ElementPair};
use crate::text::shell_word;

pub(crate) fn commands(edit: &Edit<'_>, difference: &Difference<'_>) -> Result<Vec<String>> {
    let arguments = match *edit {
        // crm refuses a configuration without a fence device, also in a file.
        Edit::Remove(old) if is_device(old) && !difference.keeps_device() => {
            let id = shell_word(old.required("id")?);
            return Ok(vec![format!("crm --force {}", verbs::delete(&id))]);
        }
        Edit::Remove(old) => verbs::delete(&shell_word(old.id().unwrap_or("fencing_topology"))),
        Edit::Create(new) if matches!(new.tag(), "group" | "clone" | "master") => {
            return Ok(create_container(new));
        }
        Edit::Create(new) => return Ok(vec![load(&new_definition(new)?)]),
        Edit::Rename { old, new } => {
            format!("configure rename {} {}", shell_word(old), shell_word(new))
        }
        Edit::Leave { group, member } => {
            verbs::leave_group(&shell_word(group), &shell_word(member))
        }
        Edit::Join {
            group,
            member,
            next,
        } => {
            let [group, member] = [group, member].map(shell_word);
            let position = next.map_or_default(|next| format!(" before {}", shell_word(next)));
            format!("configure modgroup {group} add {member}{position}")
        }
        Edit::Update(pair) => return update(pair, difference),
    };
    Ok(vec![format!("crm $force {arguments}")])
}

/// Creates a group or clone of existing resources.
fn create_container(new: Element<'_>) -> Vec<String> {
    let keyword = match new.tag() {
        "master" => "ms",
        tag => tag,
    };
    let ids: Vec<_> = new
        .id()
        .into_iter()
        .chain(members(new).filter_map(Element::id))
        .map(shell_word)
        .collect();
    let definition = format!("{keyword} {}", ids.join(" "));
    let mut commands = vec![format!("crm $force configure {definition}")];

    // crmsh 4.4.2 and later add `interleave` and `promotable` to a new clone. One with settings is loaded later anyway.
    if new.tag() == "clone" && new.children().count() == members(new).count() {
        commands.push(load(&format!("{definition}\n")));
    }
    commands
}

fn load(definition: &str) -> String {
    format!("crm $force configure load update - <<'END'\n{definition}END")
}

/// Returns the definition of a new object, as XML if the writer has no other syntax for it.
fn new_definition(new: Element<'_>) -> Result<String> {
    match new.tag() {
        "primitive" | "template" | "fencing-topology" => definition(new, false),
        "tag" => Ok(format!(
            "tag {} {}\n",
            Crm.word(new, "id")?,
            Crm.child_ids(new)?
        )),
        "rsc_location" | "rsc_colocation" | "rsc_order" | "rsc_ticket" | "alert" => {
            definition(new, false).or_else(|_| {
                check_values(new)?;
                Ok(format!("xml {}\n", xml_lines(new).join(" \\\n  ")))
            })
        }
        _ => Err(ElementPair::new(None, Some(new)).inexpressible()),
    }
}

/// Fails if an element has a value that crmsh cannot read again, even if it gets it as XML.
fn check_values(element: Element<'_>) -> Result<()> {
    for (name, value) in element.attributes() {
        Crm.quote(element, value)?;
        match (element.tag(), name) {
            ("expression", "value") => check_crm_rule_value(element, value)?,
            (_, "rsc-pattern") => drop(bare_crm_word(element, value)?),
            // crmsh splits XML into words, and joins them with one space.
            _ if value.contains("  ") => return Err(element.inexpressible("two spaces in a row,")),
            _ => {}
        }
    }
    element.children().try_for_each(check_values)
}

/// Changes single values if possible, because a new definition repeats all others.
fn update(pair: ElementPair<'_>, difference: &Difference<'_>) -> Result<Vec<String>> {
    let owner = pair.after.ok_or_else(|| pair.inexpressible())?;
    let mut commands = Vec::new();
    for set in changed_settings(pair) {
        for setting in set.changed_children() {
            let command = match setting.tag() {
                "op" => operation_command(owner, setting),
                "nvpair" => {
                    value_command(owner, set, setting, difference).or_else(|| cibadmin(setting))
                }
                _ => None,
            };
            commands.push(command.or_else(|| addition(owner, set, setting)));
        }
    }

    match commands.into_iter().collect() {
        Some(commands) if !has_other_attributes(pair) => Ok(commands),
        _ if matches!(
            owner.tag(),
            "primitive" | "template" | "group" | "clone" | "master"
        ) =>
        {
            Ok(vec![load(&definition(owner, false)?)])
        }
        _ => Err(pair.inexpressible()),
    }
}

/// Adds a setting with cibadmin if the resource has a secret, which a new definition would repeat.
fn addition(owner: Element<'_>, list: ElementPair<'_>, setting: ElementPair<'_>) -> Option<String> {
    let mut pairs = owner
        .children()
        .flat_map(|set| set.children_named("nvpair"));
    let is_secret = |pair: Element<'_>| {
        let [name, value] = ["name", "value"].map(|it| pair.attribute(it).unwrap_or_default());
        has_secret(name, value)
    };
    let new = setting.after.filter(|_| setting.before.is_none())?;
    list.allow_only(&[], &["nvpair", "op"]).ok()?;
    check_values(new).ok()?;
    pairs
        .any(is_secret)
        .then(|| add_setting(owner, list, new))?
}

fn value_command(
    owner: Element<'_>,
    set: ElementPair<'_>,
    pair: ElementPair<'_>,
    difference: &Difference<'_>,
) -> Option<String> {
    set.allow_only(&[], &["nvpair"]).ok()?;
    let name = pair.new_or_removed_element()?.attribute("name")?;
    let value = pair.after.and_then(|new| new.attribute("value"));
    if let section @ ("crm_config" | "rsc_defaults" | "op_defaults") = owner.tag() {
        let keyword = if section == "crm_config" {
            "property"
        } else {
            section
        };
        let id = set.after?.id().filter(|id| is_crm_id(id))?;
        // Unlike `crm configure property`, this asks no questions about resources in maintenance.
        return Some(load(&format!(
            "{keyword} {id}: {}\n",
            Crm.nvpair(set.after?, pair.after?).ok()?
        )));
    }
    // crm calls Pacemaker's tools, which choose the set themselves, and may change a clone or its member instead.
    if owner.children_named(set.tag()).count() > 1 {
        return None;
    }

    let (values, subject) = match (owner.tag(), set.tag()) {
        ("node", "instance_attributes") => (Values::NodeAttributes, "uname"),
        ("node", "utilization") => (Values::NodeUtilization, "uname"),
        ("primitive", "instance_attributes") => (Values::Parameters, "id"),
        ("primitive", "utilization") => (Values::Utilization, "id"),
        ("primitive", "meta_attributes") if !difference.new.is_cloned(owner.id()?) => {
            (Values::MetaAttributes, "id")
        }
        _ => return None,
    };
    let subject = quote_word(owner.attribute(subject)?)?;
    let value = match value {
        Some("") => return None,
        Some(value) => Some(quote_word(value)?),
        None => None,
    };
    let arguments = values.change(&subject, &quote_word(name)?, value.as_deref());
    Some(format!("crm {arguments}"))
}

fn operation_command(owner: Element<'_>, pair: ElementPair<'_>) -> Option<String> {
    let Some(new) = pair.after else {
        return cibadmin(pair);
    };

    let resource = owner.id()?;
    let action = new.attribute("name")?;
    if pair.before.is_none() {
        new.allow_only(&["name", "interval", "timeout"], &[]).ok()?;
        let times: Vec<_> = ["interval", "timeout"]
            .iter()
            .filter_map(|name| new.attribute(name))
            .collect();
        let arguments = verbs::add_monitor(&quote_word(resource)?, &quote_word(&times.join(":"))?);
        return (action == "monitor").then(|| format!("crm $force {arguments}"));
    }

    let is_unique = operations(owner)
        .ok()?
        .iter()
        .filter(|op| op.attribute("name") == Some(action))
        .count()
        == 1;
    match &pair.new_attributes()?[..] {
        [(name, value)] if is_unique => set_operation_option([resource, action, name], value)
            .map(|arguments| format!("crm $force {arguments}"))
            .or_else(|| cibadmin(pair)),
        _ => cibadmin(pair),
    }
}

fn cibadmin(pair: ElementPair<'_>) -> Option<String> {
    let old = pair.before?;
    match pair.after {
        Some(new) if !new.attributes().all(|(_, value)| survives_quoting(value)) => None,
        Some(_) => cibadmin_modify(old.tag(), old.id()?, &pair.new_attributes()?),
        None => cibadmin_delete(old.tag(), old.id()?),
    }
}
