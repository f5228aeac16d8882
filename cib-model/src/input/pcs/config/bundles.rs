//! What a bundle has besides its resource.

use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::Notes;
use crate::input::pcs::pairs;

/// Adds a part of a bundle to it. Not for what other resources have, too.
pub(in crate::input::pcs) fn add(entry: &Entry, bundle: &mut Element, sheet: &mut Sheet) -> bool {
    let Some((name, rest)) = entry.named() else {
        return false;
    };
    let tag = match name {
        "Docker" => "docker",
        "Podman" => "podman",
        "Rkt" => "rkt",
        "Network" => "network",
        "Port Mapping" => {
            push_mappings(bundle, ["network", "port-mapping"], entry, sheet);
            return true;
        }
        "Storage Mapping" => {
            push_mappings(bundle, ["storage", "storage-mapping"], entry, sheet);
            return true;
        }
        _ => return false,
    };
    let mut element = Element::new(tag, entry.keyword().place());
    let lines = std::iter::once(&rest).chain(entry.below.iter().map(|line| &line.text));
    for line in lines {
        pairs::set_line(&mut element, line, sheet);
    }
    bundle.push(element);
    true
}

/// `port=80 (httpd-port)`, each on a line.
fn push_mappings(bundle: &mut Element, tags: [&'static str; 2], entry: &Entry, sheet: &mut Sheet) {
    let [parent, tag] = tags;
    let owner = bundle.value("id").map_or("", Phrase::text).to_owned();
    for line in &entry.below {
        let (text, notes) = Notes::cut(&line.text);
        let mut mapping = Element::new(tag, text.place()).with_id_like(format!("{owner}-{tag}"));
        if let Some((_, id)) = notes.all().next() {
            mapping.set("id", id.place(), id.clone());
        }
        pairs::set_line(&mut mapping, &text, sheet);
        bundle.push_into(parent, mapping);
    }
}
