//! Parses the container, network and storage settings of bundles in `pcs config` output.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::Annotations;
use crate::readers::pcs::pairs;

/// Adds a bundle-specific entry to `bundle`. Returns false for any other entry, such as meta-attributes.
pub(in crate::readers::pcs) fn try_add_setting(
    entry: &Entry,
    bundle: &mut Element,
    builder: &mut DraftBuilder,
) -> bool {
    let Some((name, rest)) = entry.split_label() else {
        return false;
    };

    let tag = match name {
        "Docker" => "docker",
        "Podman" => "podman",
        "Rkt" => "rkt",
        "Network" => "network",
        "Port Mapping" => {
            push_mappings(bundle, ["network", "port-mapping"], entry, builder);
            return true;
        }
        "Storage Mapping" => {
            push_mappings(bundle, ["storage", "storage-mapping"], entry, builder);
            return true;
        }
        _ => return false,
    };

    let mut element = Element::new(tag, entry.keyword().span());
    let lines = std::iter::once(&rest).chain(entry.children.iter().map(|line| &line.text));
    for line in lines {
        pairs::set_attributes_from_line(&mut element, line, builder);
    }

    bundle.push(element);
    true
}

/// Adds the port or storage mappings below an entry. Each line looks like `port=80 (httpd-port)`.
fn push_mappings(
    bundle: &mut Element,
    tags: [&'static str; 2],
    entry: &Entry,
    builder: &mut DraftBuilder,
) {
    let [parent, tag] = tags;
    let owner = bundle.value("id").map_or("", SpannedText::text).to_owned();
    for line in &entry.children {
        let (text, annotations) = Annotations::split_off(&line.text);
        let mut mapping = Element::new(tag, text.span()).with_default_id(format!("{owner}-{tag}"));
        if let Some((_, id)) = annotations.all().next() {
            mapping.set("id", id.span(), id.clone());
        }
        pairs::set_attributes_from_line(&mut mapping, &text, builder);
        bundle.push_into(parent, mapping);
    }
}
