//! Parses cluster options, resource defaults and operation defaults in `pcs config` output.

use super::rules;
use crate::cib::gap::Gap;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::{Annotations, after_words, trimmed_from, words};
use crate::readers::pcs::nvsets;
use crate::readers::pcs::pairs::{self, Pair};

/// Parses cluster options: `name: value` lines, or in pcs 0.11.6 and later, `name=value` lines below the id of their
/// set.
pub(in crate::readers::pcs) fn read_cluster_options(
    heading: &SpannedText,
    id: &SpannedText,
    entries: &[Entry],
    builder: &mut DraftBuilder,
) {
    let default_id = "cib-bootstrap-options";
    let mut set = Element::new("cluster_property_set", heading.span()).with_default_id(default_id);
    // The id can be followed by `score=0`.
    if let Some(name) = words(id).first() {
        set.set("id", name.span(), name.clone());
        pairs::set_attributes_from_line(&mut set, &after_words(id, 1), builder);
        // In this format, pcs shows only the first option set.
        builder.add_gap(Gap::OptionSets);
        // A set with another id can be that of an agent, or apply only at certain times.
        let is_main_option = |entry: &Entry| {
            let names = ["dc-version=", "stonith-enabled=", "fencing-enabled="];
            names.iter().any(|name| entry.text.text().starts_with(name))
        };
        let is_main_set = name.text() == default_id
            || (entries.iter().any(is_main_option) && !entries.iter().any(rules::is_rule));
        if !is_main_set {
            builder.add_gap(Gap::Options);
        }
    }

    for entry in entries {
        if rules::is_rule(entry) {
            set.push(rules::read(entry, default_id, builder));
            continue;
        }

        // Skip the default values that `pcs property --all` also shows.
        let (text, annotations) = Annotations::split_off(&entry.text);
        if annotations.get("default").is_some() {
            continue;
        }

        match parse_colon_pair(&text) {
            Some(pair) => {
                // pcs 0.10.17 and later also show only the first set. Only RHEL 8 and its derivatives ship those
                // releases.
                let is_el8 = pair.0.text() == "dc-version" && pair.1.text().contains(".el8");
                if is_el8 && builder.has_gap(Gap::Sets) {
                    builder.add_gap(Gap::OptionSets);
                }
                set.push(pairs::new_nvpair(&pair, default_id));
            }
            None => nvsets::push_pairs(&mut set, &entry.text, default_id, builder),
        }
    }
    builder.store.add_to_section("crm_config", set);
}

/// Parses `name: value`. pcs never quotes the value in this format.
fn parse_colon_pair(line: &SpannedText) -> Option<Pair> {
    let end = line.text().find([':', '=', ' '])?;
    let is_named = line.text()[end..].starts_with(':');
    is_named.then(|| (line.slice(0..end), trimmed_from(line, end + 1)))
}

/// Parses resource or operation defaults: one unnamed set up to pcs 0.10.7, and named sets with rules in later
/// releases.
pub(in crate::readers::pcs) fn read_defaults(
    section: &'static str,
    heading: &SpannedText,
    entries: &[Entry],
    builder: &mut DraftBuilder,
) {
    let default_id = format!("{section}-meta_attributes");
    builder.store.section(section, heading.span());
    let mut unnamed =
        Element::new("meta_attributes", heading.span()).with_default_id(default_id.as_str());
    for entry in entries {
        if let Some(set) = nvsets::read(entry, section, builder) {
            // Instance attributes have no effect in defaults.
            if set.tag() == "meta_attributes" {
                builder.store.add_to_section(section, set);
            }
            continue;
        }

        match parse_colon_pair(&entry.text) {
            _ if entry.text.text().starts_with("No defaults") => {}
            Some(pair) => unnamed.push(pairs::new_nvpair(&pair, &default_id)),
            None => nvsets::push_pairs(&mut unnamed, &entry.text, &default_id, builder),
        }
    }

    if !unnamed.is_empty() {
        builder.store.add_to_section(section, unnamed);
    }
}
