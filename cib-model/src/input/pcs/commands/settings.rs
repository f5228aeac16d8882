//! Cluster options, defaults, fencing levels, tags and alerts.

use super::call::parts;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::config::levels;
use crate::input::pcs::pairs::{Pair, implied};
use crate::input::pcs::state::{self, Made};

/// `property set NAME=VALUE ...`
pub(super) fn options(verb: &Phrase, words: &[Phrase], made: &mut Made) {
    let pairs = made.pairs(words);
    set_options(verb, &pairs, made);
}

/// `property unset NAME ...`
pub(super) fn unset_options(verb: &Phrase, names: &[Phrase], made: &mut Made) {
    let names = names.iter();
    let pairs: Vec<Pair> = names.map(|it| (it.clone(), Phrase::default())).collect();
    set_options(verb, &pairs, made);
}

fn set_options(verb: &Phrase, pairs: &[Pair], made: &mut Made) {
    let section = made.sheet.section("crm_config", verb.place());
    if section.is_empty() {
        let set = Element::new("cluster_property_set", verb.place());
        section.push(set.with_id_like("cib-bootstrap-options"));
    }
    for set in section.elements_mut() {
        state::replace(set, pairs);
    }
}

/// `stonith level add INDEX TARGET DEVICE ...`
pub(super) fn level(
    verb: &Phrase,
    index: &Phrase,
    target: &Phrase,
    devices: &[Phrase],
    made: &mut Made,
) {
    let mut level = Element::new("fencing-level", verb.place());
    let text = target.text();
    if text.starts_with("regexp%") {
        let pattern = target.part("regexp%".len()..text.len());
        level.set("target-pattern", pattern.place(), pattern);
    } else if text.starts_with("attrib%") {
        if let Some((name, value)) = target.part("attrib%".len()..text.len()).split_once('=') {
            level.set("target-attribute", name.place(), name);
            level.set("target-value", value.place(), value);
        }
    } else {
        level.set("target", target.place(), target.clone());
    }
    level.set("index", index.place(), index.clone());
    let (devices, others): (Vec<_>, Vec<_>) = devices
        .iter()
        .cloned()
        .partition(|device| !device.text().contains('='));
    let devices = levels::joined(&devices);
    level.set("devices", devices.place(), devices);
    made.give(&mut level, &others);
    let id = format!("fl-{text}-{}", index.text());
    made.sheet.put("fencing-topology", level.with_id_like(id));
}

/// `tag create ID MEMBER ...`
pub(super) fn tag(words: &[Phrase], made: &mut Made) {
    let [id, members @ ..] = words else { return };
    let mut tag = Element::new("tag", id.place()).with("id", id.clone());
    for member in members {
        tag.push(reference(member));
    }
    made.sheet.put("tags", tag);
}

/// `tag update ID [add MEMBER ...] [remove MEMBER ...]`
pub(super) fn update_tag(words: &[Phrase], made: &mut Made) {
    let (own, parts) = parts(words, &["add", "remove"]);
    let ([id, ..], Some(tags)) = (own, made.sheet.known("tags")) else {
        return;
    };
    let Some(tag) = tags
        .elements_mut()
        .find(|tag| tag.probable_id() == id.text())
    else {
        return;
    };
    for (keyword, members) in parts {
        tag.take_out(|known| members.iter().any(|it| it.text() == known.probable_id()));
        if keyword.text() == "add" {
            for member in members {
                tag.push(reference(member));
            }
        }
    }
}

fn reference(member: &Phrase) -> Element {
    Element::new("obj_ref", member.place()).with("id", member.clone())
}

/// `stonith level remove INDEX [target TARGET] [stonith DEVICE ...]`, `clear [TARGET]`: all levels that may be meant
pub(super) fn remove_levels(words: &[Phrase], made: &mut Made) {
    let Some(topology) = made.sheet.known("fencing-topology") else {
        return;
    };
    let (index, rest) = match words {
        [index, rest @ ..] if index.text().parse::<u32>().is_ok() => (Some(index.text()), rest),
        rest => (None, rest),
    };
    let names = rest.iter().map(Phrase::text);
    let names: Vec<_> = names
        .filter(|it| !matches!(*it, "target" | "stonith"))
        .collect();
    topology.take_out(|level| {
        let text = |name| level.value(name).map(Phrase::text);
        let devices = text("devices").unwrap_or_default();
        let is_of = |name: &&str| {
            text("target") == Some(name) || devices.split(',').any(|device| device == *name)
        };
        index.is_none_or(|index| text("index") == Some(index))
            && (text("target").is_none() || names.iter().all(is_of))
    });
}

/// `alert create path=PATH id=ID options NAME=VALUE ... meta NAME=VALUE ...`
pub(super) fn alert(verb: &Phrase, words: &[Phrase], made: &mut Made) {
    let alert = Element::new("alert", verb.place()).with_id_like("alert");
    let mut alert = change_alert(alert, words, made);
    if alert.value("path").is_none() {
        alert.set("path", verb.place(), implied("", verb.place()));
    }
    made.sheet.put("alerts", alert);
}

/// `alert update ID` with what `create` has
pub(super) fn update_alert(words: &[Phrase], made: &mut Made) {
    let [id, rest @ ..] = words else { return };
    let Some(alerts) = made.sheet.known("alerts") else {
        return;
    };
    for alert in alerts.take_out(|alert| alert.probable_id() == id.text()) {
        let alert = change_alert(alert, rest, made);
        made.sheet.put("alerts", alert);
    }
}

/// Applies `alert recipient add ALERT value=VALUE id=ID options ... meta ...`. Returns false for another form.
pub(super) fn recipient(words: &[Phrase], made: &mut Made) -> bool {
    let [add, id, rest @ ..] = words else {
        return false;
    };
    let recipient =
        Element::new("recipient", add.place()).with_id_like(format!("{}-recipient", id.text()));
    let recipient = change_alert(recipient, rest, made);
    let alerts = made.sheet.known("alerts");
    let alert = alerts.and_then(|all| all.elements_mut().find(|it| it.probable_id() == id.text()));
    match alert {
        Some(alert) => alert.push(recipient),
        None => made.sheet.ignored.push(super::not_created(id)),
    }
    true
}

fn change_alert(mut alert: Element, words: &[Phrase], made: &mut Made) -> Element {
    let (own, parts) = parts(words, &["options", "meta"]);
    made.give(&mut alert, own);
    for (keyword, words) in parts {
        let tag = match keyword.text() {
            "meta" => "meta_attributes",
            _ => "instance_attributes",
        };
        let pairs = made.pairs(words);
        state::set(&mut alert, tag, keyword.place(), &pairs);
    }
    alert
}

/// Removes tags or alerts.
pub(super) fn remove(made: &mut Made, section: &str, ids: &[Phrase]) {
    if let Some(section) = made.sheet.known(section) {
        section.take_out(|it| ids.iter().any(|id| it.probable_id() == id.text()));
    }
}
