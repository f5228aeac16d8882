//! Translates the output of pcs with `--output-format=json`, which covers most of a configuration.
//!
//! Each command prints its own JSON document, and users often concatenate several in one file.

mod constraints;
mod documents;
mod resources;
mod sets;
mod values;

use values::Object;

use super::builder::DraftBuilder;
use crate::cib::gap::Gap;
use crate::readers::draft::{Draft, Element, SpannedText};
use crate::text::{SourceFile, Span};

/// Returns whether a text contains JSON output of pcs.
pub(crate) fn is_json(text: &str) -> bool {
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

/// Translates all JSON documents in a text.
pub(in crate::readers) fn translate(source: &SourceFile) -> Draft {
    let mut state = DraftBuilder::default();
    let mut has_resources = false;
    let mut has_devices = false;
    for (start, text) in documents::split(source.text()) {
        state
            .output
            .push(Span::from_range(&(start..start + text.len())));
        let read = values::with_object(text, start, |document| {
            if document.has("primitives") {
                resources::read(document, &mut state);
                let is_device = |primitive: &Object<'_, '_>| {
                    primitive
                        .object("agent_name")
                        .and_then(|agent| agent.text("standard"))
                        .is_some_and(|it| it.text() == "stonith")
                };
                let has_device = document.objects("primitives").iter().any(is_device);
                has_devices |= has_device;
                has_resources |= !has_device;
            }
            constraints::read(document, &mut state);
            read_other_sections(document, &mut state);
        });
        if let Err(span) = read {
            let document = SpannedText::replaced(text.lines().next().unwrap_or_default(), span);
            state.report_unreadable(&document, "a whole document in JSON");
        }
    }

    let mut builder = state;
    // Each command shows only part of the configuration, so record what may be missing.
    builder.add_gap(Gap::Nodes);
    if !(has_resources && has_devices) {
        builder.add_gap(Gap::Resources);
    }
    if !source.text().contains("\"location_set\"") {
        builder.add_gap(Gap::Constraints);
    }
    builder.finish()
}

fn read_other_sections(document: &Object<'_, '_>, state: &mut DraftBuilder) {
    for set in document.objects("nvsets") {
        let set = sets::read(&set, "cluster_property_set", "cib-bootstrap-options");
        state.store.add_to_section("crm_config", set);
    }

    // The JSON does not label defaults as resource or operation defaults, so guess from their content.
    if !document.has("id") && !document.has("primitives") {
        for set in document.objects("meta_attributes") {
            let section = if sets::has_operation_options(&set) {
                "op_defaults"
            } else {
                "rsc_defaults"
            };
            state
                .store
                .add_to_section(section, sets::read(&set, "meta_attributes", section));
        }
    }

    for kind in ["target_node", "target_regex", "target_attribute"] {
        for level in document.objects(kind) {
            let mut element = Element::new("fencing-level", level.span());
            level.set_attributes(&mut element, &[]);
            let devices = crate::readers::draft::values::join_devices(&level.texts("devices"));
            element.set("devices", devices.span(), devices);
            state.store.add_to_section("fencing-topology", element);
        }
    }

    for tag in document.objects("tags") {
        let mut element = Element::new("tag", tag.span());
        tag.set_attributes(&mut element, &[]);
        for id in tag.texts("idref_list") {
            element.push(Element::new("obj_ref", id.span()).with("id", id));
        }
        state.store.add_to_section("tags", element);
    }
}
