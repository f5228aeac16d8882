//! Applies the pcs commands for cluster options, fencing levels, tags and alerts.

use crate::readers::calls::pcs_arguments::split_at_keywords;
use crate::readers::draft::values;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::pairs::{Pair, implied};
use crate::readers::store::nvsets;

/// Applies `property set NAME=VALUE ...`.
pub(super) fn set_options(verb: &SpannedText, words: &[SpannedText], state: &mut DraftBuilder) {
    let pairs = state.parse_pairs(words);
    apply_options(verb, &pairs, state);
}

/// Applies `property unset NAME ...`.
pub(super) fn unset_options(verb: &SpannedText, names: &[SpannedText], state: &mut DraftBuilder) {
    let names = names.iter();
    let pairs: Vec<Pair> = names
        .map(|it| (it.clone(), SpannedText::default()))
        .collect();
    apply_options(verb, &pairs, state);
}

fn apply_options(verb: &SpannedText, pairs: &[Pair], state: &mut DraftBuilder) {
    let section = state.store.section("crm_config", verb.span());
    if section.is_empty() {
        let set = Element::new("cluster_property_set", verb.span());
        section.push(set.with_default_id("cib-bootstrap-options"));
    }
    let mut sets = section.elements_mut();
    if let Some(set) = sets.find(|it| it.tag() == "cluster_property_set") {
        nvsets::replace_pairs(set, pairs);
    }
}

/// Applies `stonith level add INDEX TARGET DEVICE ...`.
pub(super) fn add_level(
    verb: &SpannedText,
    index: &SpannedText,
    target: &SpannedText,
    devices: &[SpannedText],
    state: &mut DraftBuilder,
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
    let devices = values::join_devices(&devices);
    level.set("devices", devices.span(), devices);
    state.set_attributes(&mut level, &others);
    let id = format!("fl-{text}-{}", index.text());
    state
        .store
        .add_to_section("fencing-topology", level.with_default_id(id));
}

/// Applies `tag create ID MEMBER ...`.
pub(super) fn create_tag(words: &[SpannedText], state: &mut DraftBuilder) {
    let [id, members @ ..] = words else { return };
    let mut tag = Element::new("tag", id.span()).with("id", id.clone());
    for member in members {
        tag.push(new_obj_ref(member));
    }
    state.store.add_to_section("tags", tag);
}

/// Applies `tag update ID [add MEMBER ...] [remove MEMBER ...]`.
pub(super) fn update_tag(words: &[SpannedText], state: &mut DraftBuilder) {
    let (own, parts) = split_at_keywords(words, &["add", "remove"]);
    let ([id, ..], Some(tags)) = (own, state.store.existing_section("tags")) else {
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
pub(super) fn remove_levels(words: &[SpannedText], state: &mut DraftBuilder) {
    let Some(topology) = state.store.existing_section("fencing-topology") else {
        return;
    };

    let (index, rest) = match words {
        [index, rest @ ..] if index.text().parse::<u32>().is_ok() => (Some(index.text()), rest),
        rest => (None, rest),
    };
    let names: Vec<_> = rest
        .iter()
        .map(SpannedText::text)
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
pub(super) fn create_alert(verb: &SpannedText, words: &[SpannedText], state: &mut DraftBuilder) {
    let alert = Element::new("alert", verb.span()).with_default_id("alert");
    let mut alert = apply_alert_arguments(alert, words, state);
    if alert.value("path").is_none() {
        alert.set("path", verb.span(), implied("", verb.span()));
    }
    state.store.add_to_section("alerts", alert);
}

/// Applies `alert update ID`, which takes the same arguments as `alert create`.
pub(super) fn update_alert(words: &[SpannedText], state: &mut DraftBuilder) {
    let [id, rest @ ..] = words else { return };
    let known = state
        .store
        .object(id.text())
        .filter(|it| it.tag() == "alert");
    if let Some(alert) = known.cloned() {
        let alert = apply_alert_arguments(alert, rest, state);
        if let Some(known) = state.store.object(id.text()) {
            *known = alert;
        }
    }
}

/// Applies `alert recipient add ALERT value=VALUE id=ID options ... meta ...`. Returns false for another form.
pub(super) fn add_recipient(words: &[SpannedText], state: &mut DraftBuilder) -> bool {
    let [add, id, rest @ ..] = words else {
        return false;
    };
    let recipient =
        Element::new("recipient", add.span()).with_default_id(format!("{}-recipient", id.text()));
    let recipient = apply_alert_arguments(recipient, rest, state);
    let alerts = state.store.existing_section("alerts");
    let alert = alerts.and_then(|all| all.elements_mut().find(|it| it.effective_id() == id.text()));
    match alert {
        Some(alert) => alert.push(recipient),
        None => state.ignored.push(super::not_created_error(id)),
    }
    true
}

fn apply_alert_arguments(
    mut alert: Element,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) -> Element {
    let (own, parts) = split_at_keywords(words, &["options", "meta"]);
    state.set_attributes(&mut alert, own);
    for (keyword, words) in parts {
        let tag = match keyword.text() {
            "meta" => "meta_attributes",
            _ => "instance_attributes",
        };
        let pairs = state.parse_pairs(words);
        nvsets::update_nvset(&mut alert, tag, keyword.span(), &pairs);
    }
    alert
}

/// Removes the tags or alerts with these ids.
pub(super) fn remove_by_id(state: &mut DraftBuilder, section: &str, ids: &[SpannedText]) {
    if let Some(section) = state.store.existing_section(section) {
        section.extract_if(|it| ids.iter().any(|id| it.effective_id() == id.text()));
    }
}
