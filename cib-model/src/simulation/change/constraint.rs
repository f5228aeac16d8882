//! Writes the command that adds or changes one constraint, with the definitions that plans use.
//!
//! The command acts on the running cluster, which must never be without the constraint. A constraint is therefore replaced
//! in one step, or else the new one is created first.

use super::Element;
use super::commands::{Commands, quote_word};
use super::definition::words::Tool;
use super::definition::{crm, pcs};
use super::element::with_element;
use super::pacemaker::cibadmin_replace;
use crate::value::{Role, Scalar as _};

/// The attributes that make a constraint a different one for pcs, with their defaults. It refuses a duplicate.
const PCS_IDENTITY: [(&str, &str); 4] = [
    ("first-action", "start"),
    ("then-action", "start"),
    ("rsc-role", "Started"),
    ("with-rsc-role", "Started"),
];

/// Returns the command that creates the constraint in an XML text.
pub(super) fn add(tool: Tool, xml: &str) -> Option<String> {
    with_element(xml, |new| match tool {
        Tool::Crm => {
            let line = crm_line(new)?;
            // crmsh joins its arguments and splits them again, so only plain words are the same on both sides.
            let is_plain = |word: &str| quote_word(word).is_some_and(|it| it == word);
            let mut words = line.split(' ').map(|word| word.trim_start_matches('-'));
            words.all(is_plain).then(|| format!("crm configure {line}"))
        }
        Tool::Pcs => pcs_line(new),
    })
}

/// Returns the command that replaces a constraint with the one in an XML text.
pub(super) fn replace(
    commands: &Commands<'_, '_>,
    tool: Tool,
    (tag, id): (&str, &str),
    xml: &str,
) -> Option<String> {
    commands.with_versions((tag, id), xml, |pair| {
        let (old, new) = pair.before.zip(pair.after)?;
        // crmsh gives the rules of a new definition other ids.
        let mut rules = old.children().filter_map(Element::id);
        let own = match tool {
            Tool::Crm if rules.any(|id| commands.cluster.refers_to(id)) => None,
            Tool::Crm => crm_load(new),
            Tool::Pcs => pcs_replace(old, new),
        };
        own.or_else(|| cibadmin_replace(pair))
    })
}

/// Returns the command that replaces the object with the same id in one step.
pub(super) fn crm_load(new: Element<'_>) -> Option<String> {
    // The `echo` of some shells interprets backslashes.
    let line = crm_line(new).filter(|line| !line.contains('\\'))?;
    Some(format!(
        "echo {} | crm configure load update -",
        quote_word(&line)?
    ))
}

fn crm_line(new: Element<'_>) -> Option<String> {
    let definition = crm::definition(new, false).ok()?;
    Some(definition.trim_end().replace(" \\\n  ", " "))
}

fn pcs_replace(old: Element<'_>, new: Element<'_>) -> Option<String> {
    let differs = |(name, default): &(&str, &str)| {
        let [old, new] = [old, new].map(|it| it.attribute(name).unwrap_or(default));
        Role::read(old).map_or(old != new, |role| Role::read(new) != Ok(role))
    };
    PCS_IDENTITY.iter().any(differs).then_some(())?;
    let id = quote_word(old.id()?)?;
    Some(format!("{} && pcs constraint remove {id}", pcs_line(new)?))
}

fn pcs_line(new: Element<'_>) -> Option<String> {
    matches!(new.tag(), "rsc_order" | "rsc_colocation").then_some(())?;
    let words = pcs::definition(new).ok()?.concat().concat();
    Some(format!("pcs {}", words.join(" ")))
}
