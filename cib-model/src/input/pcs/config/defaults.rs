//! Cluster options, and the defaults of resources and operations.

use super::rules;
use crate::cib::gap::Gap;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::{Notes, behind};
use crate::input::pcs::nvsets;
use crate::input::pcs::pairs::{self, Pair};

/// Cluster options: `name: value` on each line, and since 0.11.6 `name=value` below the id of their set.
pub(in crate::input::pcs) fn options(
    heading: &Phrase,
    id: &Phrase,
    entries: &[Entry],
    sheet: &mut Sheet,
) {
    let like = "cib-bootstrap-options";
    let mut set = Element::new("cluster_property_set", heading.place()).with_id_like(like);
    if !id.is_empty() {
        set.set("id", id.place(), id.clone());
        // Only the first set is shown.
        sheet.lacks(Gap::Options);
    }
    for entry in entries {
        if rules::is_one(entry) {
            set.push(rules::read(entry, like, sheet));
            continue;
        }
        // `pcs property --all` shows defaults, too.
        let (text, notes) = Notes::cut(&entry.text);
        if notes.get("default").is_some() {
            continue;
        }
        match named(&text) {
            Some(pair) => {
                // So it is since 0.10.17, which only releases 8 of Red Hat and its relatives have.
                let is_on_8 = pair.0.text() == "dc-version" && pair.1.text().contains(".el8");
                if is_on_8 && sheet.has(Gap::Sets) {
                    sheet.lacks(Gap::Options);
                }
                set.push(pairs::element(&pair, like));
            }
            None => nvsets::push(&mut set, &entry.text, like, sheet),
        }
    }
    sheet.put("crm_config", set);
}

/// `name: value`, where the value is never in quotes.
fn named(line: &Phrase) -> Option<Pair> {
    let end = line.text().find([':', '=', ' '])?;
    let is_named = line.text()[end..].starts_with(':');
    is_named.then(|| (line.part(0..end), behind(line, end + 1)))
}

/// Defaults: one set without a name up to 0.10.7, and sets with their rules since then.
pub(in crate::input::pcs) fn of(
    section: &'static str,
    heading: &Phrase,
    entries: &[Entry],
    sheet: &mut Sheet,
) {
    let like = format!("{section}-meta_attributes");
    sheet.section(section, heading.place());
    let mut unnamed = Element::new("meta_attributes", heading.place()).with_id_like(like.as_str());
    for entry in entries {
        if let Some(set) = nvsets::read(entry, section, sheet) {
            // Parameters mean nothing here.
            if set.tag() == "meta_attributes" {
                sheet.put(section, set);
            }
            continue;
        }
        match named(&entry.text) {
            _ if entry.text.text().starts_with("No defaults") => {}
            Some(pair) => unnamed.push(pairs::element(&pair, &like)),
            None => nvsets::push(&mut unnamed, &entry.text, &like, sheet),
        }
    }
    if !unnamed.is_empty() {
        sheet.put(section, unnamed);
    }
}
