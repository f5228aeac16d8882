//! Applies the pcs commands for cluster options, nodes, fencing levels, tags and alerts.

use super::call::split_at_keywords;
use crate::input::draft::{Element, SpannedText};
use crate::input::pcs::config::levels;
use crate::input::pcs::pairs::{Pair, implied};
use crate::input::pcs::state::{self, State};

/// Applies `property set NAME=VALUE ...`.
pub(super) fn set_options(verb: &SpannedText, words: &[SpannedText], state: &mut State) {
    let pairs = state.parse_pairs(words);
    apply_options(verb, &pairs, state);
}

/// Applies `property unset NAME ...`.
pub(super) fn unset_options(verb: &SpannedText, names: &[SpannedText], state: &mut State) {
    let names = names.iter();
    let pairs: Vec<Pair> = names
        .map(|it| (it.clone(), SpannedText::default()))
        .collect();
    apply_options(verb, &pairs, state);
}

fn apply_options(verb: &SpannedText, pairs: &[Pair], state: &mut State) {
    let section = state.builder.section("crm_config", verb.span());
    if section.is_empty() {
        let set = Element::new("cluster_property_set", verb.span());
        section.push(set.with_default_id("cib-bootstrap-options"));
    }
    let mut sets = section.elements_mut();
    if let Some(set) = sets.find(|it| it.tag() == "cluster_property_set") {
        state::replace_pairs(set, pairs);
    }
}

/// Applies `node attribute NODE NAME=VALUE ...` or `node utilization`. Returns false for another form.
pub(super) fn update_node(tag: &'static str, words: &[SpannedText], state: &mut State) -> bool {
    let [name, rest @ ..] = words else {
        return false;
    };
    let pairs = state.parse_pairs(rest);
    state::update_nvset(state.builder.nodes.changed(name), tag, name.span(), &pairs);
    true
}

/// Applies `stonith level add INDEX TARGET DEVICE ...`.
pub(super) fn add_level(
    verb: &SpannedText,
    index: &SpannedText,
    target: &SpannedText,
    devices: &[SpannedText],
    state: &mut State,
) {
    let mut level = Element::new("fencing-level", verb.span());
    let text = target.text();
    if text.starts_with("regexp%") {
        let pattern = target.slice("regexp%".len()..text.len());
        level.set("target-pattern", pattern.span(), pattern);
    } else if text.starts_with("attrib%") {
        if let Some((name, value)) = target.slice("attrib%".len()..text.len()).split_once('=') {
            level.set("target-attribute", name.span(), name);
            level.set("target-value", value.span(), value);
        }
    } else {
        level.set("target", target.span(), target.clone());
    }
    level.set("index", index.span(), index.clone());
    let (devices, others): (Vec<_>, Vec<_>) = devices
        .iter()
        .cloned()
        .partition(|device| !device.text().contains('='));
    let devices = levels::join_devices(&devices);
    level.set("devices", devices.span(), devices);
    state.set_attributes(&mut level, &others);
    let id = format!("fl-{text}-{}", index.text());
    state
        .builder
        .add_to_section("fencing-topology", level.with_default_id(id));
}

/// Applies `tag create ID MEMBER ...`.
pub(super) fn create_tag(words: &[SpannedText], state: &mut State) {
    let [id, members @ ..] = words else { return };
    let mut tag = Element::new("tag", id.span()).with("id", id.clone());
    for member in members {
        tag.push(new_obj_ref(member));
    }
    state.builder.add_to_section("tags", tag);
}

/// Applies `tag update ID [add MEMBER ...] [remove MEMBER ...]`.
pub(super) fn update_tag(words: &[SpannedText], state: &mut State) {
    let (own, parts) = split_at_keywords(words, &["add", "remove"]);
    let ([id, ..], Some(tags)) = (own, state.builder.existing_section("tags")) else {
        return;
    };
    let Some(tag) = tags
        .elements_mut()
        .find(|tag| tag.effective_id() == id.text())
    else {
        return;
    };
    for (keyword, members) in parts {
        tag.extract_if(|known| members.iter().any(|it| it.text() == known.effective_id()));
        if keyword.text() == "add" {
            for member in members {
                tag.push(new_obj_ref(member));
            }
        }
    }
}

fn new_obj_ref(member: &SpannedText) -> Element {
    Element::new("obj_ref", member.span()).with("id", member.clone())
}

/// Applies `stonith level remove INDEX [target TARGET] [stonith DEVICE ...]` or `clear [TARGET]`. Removes every level
/// that may match.
pub(super) fn remove_levels(words: &[SpannedText], state: &mut State) {
    let Some(topology) = state.builder.existing_section("fencing-topology") else {
        return;
    };
    let (index, rest) = match words {
        [index, rest @ ..] if index.text().parse::<u32>().is_ok() => (Some(index.text()), rest),
        rest => (None, rest),
    };
    let names = rest.iter().map(SpannedText::text);
    let names: Vec<_> = names
        .filter(|it| !matches!(*it, "target" | "stonith"))
        .collect();
    topology.extract_if(|level| {
        let text = |name| level.value(name).map(SpannedText::text);
        let devices = text("devices").unwrap_or_default();
        let is_named = |name: &&str| {
            text("target") == Some(name) || devices.split(',').any(|device| device == *name)
        };
        index.is_none_or(|index| text("index") == Some(index))
            && (text("target").is_none() || names.iter().all(is_named))
    });
}

/// Applies `alert create path=PATH id=ID options NAME=VALUE ... meta NAME=VALUE ...`.
pub(super) fn create_alert(verb: &SpannedText, words: &[SpannedText], state: &mut State) {
    let alert = Element::new("alert", verb.span()).with_default_id("alert");
    let mut alert = apply_alert_arguments(alert, words, state);
    if alert.value("path").is_none() {
        alert.set("path", verb.span(), implied("", verb.span()));
    }
    state.builder.add_to_section("alerts", alert);
}

/// Applies `alert update ID`, which takes the same arguments as `alert create`.
pub(super) fn update_alert(words: &[SpannedText], state: &mut State) {
    let [id, rest @ ..] = words else { return };
    let Some(alerts) = state.builder.existing_section("alerts") else {
        return;
    };
    for alert in alerts.extract_if(|alert| alert.effective_id() == id.text()) {
        let alert = apply_alert_arguments(alert, rest, state);
        state.builder.add_to_section("alerts", alert);
    }
}

/// Applies `alert recipient add ALERT value=VALUE id=ID options ... meta ...`. Returns false for another form.
pub(super) fn add_recipient(words: &[SpannedText], state: &mut State) -> bool {
    let [add, id, rest @ ..] = words else {
        return false;
    };
    let recipient =
        Element::new("recipient", add.span()).with_default_id(format!("{}-recipient", id.text()));
    let recipient = apply_alert_arguments(recipient, rest, state);
    let alerts = state.builder.existing_section("alerts");
    let alert = alerts.and_then(|all| all.elements_mut().find(|it| it.effective_id() == id.text()));
    match alert {
        Some(alert) => alert.push(recipient),
        None => state.builder.ignored.push(super::not_created_error(id)),
    }
    true
}

fn apply_alert_arguments(mut alert: Element, words: &[SpannedText], state: &mut State) -> Element {
    let (own, parts) = split_at_keywords(words, &["options", "meta"]);
    state.set_attributes(&mut alert, own);
    for (keyword, words) in parts {
        let tag = match keyword.text() {
            "meta" => "meta_attributes",
            _ => "instance_attributes",
        };
        let pairs = state.parse_pairs(words);
        state::update_nvset(&mut alert, tag, keyword.span(), &pairs);
    }
    alert
}

/// Removes the tags or alerts with these ids.
pub(super) fn remove_by_id(state: &mut State, section: &str, ids: &[SpannedText]) {
    if let Some(section) = state.builder.existing_section(section) {
        section.extract_if(|it| ids.iter().any(|id| it.effective_id() == id.text()));
    }
}
