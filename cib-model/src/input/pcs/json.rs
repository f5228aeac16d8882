//! What pcs prints with `--output-format=json`: nearly all of a configuration. Each command has a document of its own, and people
//! put several into one file.

mod constraints;
mod documents;
mod resources;
mod sets;
mod values;

use values::Object;

use super::config::levels;
use super::state::Made;
use crate::cib::gap::Gap;
use crate::input::draft::{Element, Phrase};
use crate::input::translation::Translation;
use crate::text::{Language, SourceFile, Span};

/// Whether a text is such a document.
pub(crate) fn is_one(text: &str) -> bool {
    const KEYS: [&str; 7] = [
        "\"agent_name\"",
        "\"primitives\"",
        "\"nvsets\"",
        "\"nvpairs\"",
        "\"constraint_id\"",
        "\"target_regex\"",
        "\"idref_list\"",
    ];
    text.lines().any(|line| line.starts_with('{')) && KEYS.iter().any(|key| text.contains(key))
}

/// Translates all documents of a text.
pub(super) fn translate(source: &SourceFile) -> Translation {
    let mut made = Made::new();
    let (mut has_resources, mut has_devices) = (false, false);
    for (start, text) in documents::of(source.text()) {
        made.sheet
            .output
            .push(Span::from_range(&(start..start + text.len())));
        let read = values::with_object(text, start, |document| {
            if document.has("primitives") {
                resources::read(document, &mut made);
                let is_device = |it: &Object<'_, '_>| {
                    it.object("agent_name")
                        .and_then(|agent| agent.text("standard"))
                        .is_some_and(|it| it.text() == "stonith")
                };
                let has_device = document.objects("primitives").iter().any(is_device);
                has_devices |= has_device;
                has_resources |= !has_device;
            }
            constraints::read(document, &mut made);
            others(document, &mut made);
        });
        if let Err(place) = read {
            let document = Phrase::instead(text.lines().next().unwrap_or_default(), place);
            made.sheet
                .cannot_read(&document, "a whole document in JSON");
        }
    }
    let mut sheet = made.finish();
    // Each command shows a part.
    sheet.lacks(Gap::Nodes);
    if !(has_resources && has_devices) {
        sheet.lacks(Gap::Resources);
    }
    if !source.text().contains("\"location_set\"") {
        sheet.lacks(Gap::Constraints);
    }
    Translation::new(source, Language::Pcs, sheet.finish())
}

fn others(document: &Object<'_, '_>, made: &mut Made) {
    for set in document.objects("nvsets") {
        let set = sets::read(&set, "cluster_property_set", "cib-bootstrap-options");
        made.sheet.put("crm_config", set);
    }
    // Neither the defaults of resources nor those of operations have a name.
    if !document.has("id") && !document.has("primitives") {
        for set in document.objects("meta_attributes") {
            let section = if sets::is_of_operations(&set) {
                "op_defaults"
            } else {
                "rsc_defaults"
            };
            made.sheet
                .put(section, sets::read(&set, "meta_attributes", section));
        }
    }
    for kind in ["target_node", "target_regex", "target_attribute"] {
        for level in document.objects(kind) {
            let mut element = Element::new("fencing-level", level.place());
            level.give(&mut element, &[]);
            let devices = levels::joined(&level.texts("devices"));
            element.set("devices", devices.place(), devices);
            made.sheet.put("fencing-topology", element);
        }
    }
    for tag in document.objects("tags") {
        let mut element = Element::new("tag", tag.place());
        tag.give(&mut element, &[]);
        for id in tag.texts("idref_list") {
            element.push(Element::new("obj_ref", id.place()).with("id", id));
        }
        made.sheet.put("tags", element);
    }
}
