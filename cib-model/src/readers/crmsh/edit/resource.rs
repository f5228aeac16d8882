//! Applies `crm resource` commands. Sources: `ui_resource.py` of crmsh 4.4, and `crm_resource` of Pacemaker 2.1.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::nvsets::{Pair, implied, replace_pairs, update_nvset};
use crate::readers::store::refusal::{Outcome, command_span, refuse, unsupported};
use crate::readers::store::tree;
use crate::readers::store::{Move, Store};
use crate::text::quote_value;

const META: &str = "meta_attributes";

pub(super) fn apply(store: &mut Store, words: &[SpannedText], is_forced: bool) -> Outcome {
    let texts: Vec<_> = words.iter().map(SpannedText::text).collect();
    let span = command_span(words);
    let (ids, name, value) = match texts[..] {
        ["start", _, ..] => (&words[1..], "target-role", "Started"),
        ["stop", _, ..] => (&words[1..], "target-role", "Stopped"),
        ["manage", _] => (&words[1..], "is-managed", "true"),
        ["unmanage", _] => (&words[1..], "is-managed", "false"),
        ["maintenance", _] | ["maintenance", _, "on" | "true"] => {
            (&words[1..2], "maintenance", "true")
        }
        ["maintenance", _, "off" | "false"] => (&words[1..2], "maintenance", "false"),
        ["move" | "migrate" | "ban", ..] => {
            let command = parse_move(store, words, false)?;
            let Some(node) = command.plain_node() else {
                return unsupported(span);
            };
            store.add_move(&command, node, command.is_ban);
            return Ok(());
        }
        ["clear" | "unmove" | "unmigrate" | "unban", id] => {
            store.find(&words[1])?;
            store.clear_moves(id, None);
            return Ok(());
        }
        [kind @ ("param" | "meta" | "utilization"), _, "set", _, _]
        | [kind @ ("param" | "meta" | "utilization"), _, "delete", _] => {
            let pair = (words[3].clone(), words.get(4).cloned().unwrap_or_default());
            let (tag, ids) = match kind {
                "meta" => (META, meta_owners(store, &words[1], texts[3])?),
                "param" => ("instance_attributes", vec![words[1].clone()]),
                _ => ("utilization", vec![words[1].clone()]),
            };

            for id in &ids {
                set_pair(store.find_mut(id)?, tag, &pair);
            }
            return Ok(());
        }
        _ => return unsupported(span),
    };
    let pair = implied(&words[0], name, value);
    store
        .without_tags(ids)
        .iter()
        .try_for_each(|id| set_inherited(store, id, &pair, is_forced))
}

/// Parses `move|ban RESOURCE [NODE] [LIFETIME] [force]`.
pub(in crate::readers) fn parse_move(
    store: &Store,
    words: &[SpannedText],
    is_forced: bool,
) -> Outcome<Move> {
    let span = command_span(words);
    let [verb, resource, rest @ ..] = words else {
        return unsupported(span);
    };

    let mut rest: Vec<_> = rest.iter().collect();
    let is_forced = rest.pop_if(|it| it.text() == "force").is_some() || is_forced;
    let has_lifetime = rest.pop_if(|it| is_lifetime(it.text())).is_some();
    let node = rest.pop();
    let is_ban = verb.text() == "ban";
    if !rest.is_empty() {
        return unsupported(span);
    }

    store.find(resource)?;
    match node {
        Some(node) => store.check_node(node)?,
        None if is_ban || is_forced => {}
        None => return refuse(span, "crm requires a node or `force`", "add one of them"),
    }
    Ok(Move {
        verb: verb.clone(),
        resource: resource.clone(),
        node: node.cloned(),
        is_ban,
        role: "Started",
        is_forced,
        has_lifetime,
    })
}

/// Returns whether a word is a duration such as `PT5M`.
fn is_lifetime(word: &str) -> bool {
    let is_part = |c: char| c.is_ascii_digit() || "TYMWDHS".contains(c);
    word.strip_prefix('P')
        .is_some_and(|it| it.chars().all(is_part) && it.ends_with(char::is_alphabetic))
}

/// Changes a pair in the nvsets that have it, or else adds it to the first nvset.
fn set_pair(resource: &mut Element, tag: &'static str, pair: &Pair) {
    let name = pair.0.text();
    let pairs = std::slice::from_ref(pair);
    if !tree::has_pair(resource, tag, name) {
        return update_nvset(resource, tag, pair.0.span(), pairs);
    }
    for set in resource.elements_mut().filter(|it| it.tag() == tag) {
        if set.elements().any(|it| it.text("name") == Some(name)) {
            replace_pairs(set, pairs);
        }
    }
}

/// Returns the resources on which `crm_resource --meta` changes a meta-attribute.
fn meta_owners(store: &Store, id: &SpannedText, name: &str) -> Outcome<Vec<SpannedText>> {
    let resource = store.find(id)?;
    let has_pair = |it: &&Element| tree::has_pair(it, META, name);
    let clone = store.parent(id.text()).filter(|it| tree::is_clone(it));
    let mut members = tree::members(resource).filter(has_pair);
    let owners = match clone {
        Some(clone) if !has_pair(&resource) => vec![clone],
        Some(_) => vec![resource],
        None if tree::is_clone(resource) => vec![
            members
                .find(|it| it.tag() == "primitive")
                .unwrap_or(resource),
        ],
        None => members.chain([resource]).collect(),
    };
    Ok(owners.into_iter().map(|it| tree::id_at(it, id)).collect())
}

/// Sets a meta-attribute on a group member, or else on the outermost resource, and removes it from the resources inside.
fn set_inherited(store: &mut Store, id: &SpannedText, pair: &Pair, is_forced: bool) -> Outcome {
    let clone = store.parent(id.text()).filter(|it| tree::is_clone(it));
    let id = clone.map_or_else(|| id.clone(), |it| tree::id_at(it, id));
    let name = pair.0.text();
    let conflict = match name {
        "maintenance" => "is-managed",
        "is-managed" => "maintenance",
        _ => name,
    };
    // The resources that lose a meta-attribute, and whether crm asks first.
    let mut removed = Vec::new();
    let resource = store.find(&id)?;
    if conflict != name {
        removed.push((resource, conflict, true));
    }
    if tree::is_clone(resource) {
        removed.extend(tree::members(resource).map(|it| (it, name, false)));
    }

    let groups = tree::walk(resource)
        .into_iter()
        .filter(|it| it.tag() == "group");
    for member in groups.flat_map(tree::members) {
        removed.extend([(member, name, true), (member, conflict, true)]);
    }

    removed.retain(|(it, name, _)| tree::has_pair(it, META, name));
    if let Some((other, name, _)) = removed.iter().find(|(.., asks)| *asks && !is_forced) {
        let problem = format!(
            "crm asks whether to remove `{name}` from {}",
            quote_value(other.effective_id())
        );
        return refuse(id.span(), &problem, "write `crm --force` to answer yes");
    }

    let removed: Vec<_> = removed
        .iter()
        .map(|(it, name, _)| (tree::id_at(it, &id), *name))
        .collect();

    for (other, name) in removed {
        set_pair(store.find_mut(&other)?, META, &implied(&id, name, ""));
    }

    set_pair(store.find_mut(&id)?, META, pair);
    Ok(())
}
