//! Normalizes configurations for comparison.

use std::collections::BTreeSet;

use cib_model::cib::{Attr, AttributeSet, Primitive};
use cib_model::{Cib, SourceFile, parse};

/// Returns the content of a configuration as a set of strings, ignoring order and tool-generated ids.
pub(crate) fn normalized(text: &str) -> BTreeSet<String> {
    let source = SourceFile::new("t", text);
    let parsed = parse(&source).unwrap();
    let cib = &parsed.cib;
    let mut said = BTreeSet::new();
    for set in cib.property_sets() {
        let id = attr_text(set.id.as_ref());
        said.extend(words(set).map(|word| format!("option in {id}: {word}")));
    }
    said.extend(cib.primitives().map(primitive));
    let locations = cib.locations();
    said.extend(locations.map(|location| location.to_xml("rsc_location")));
    said.extend(levels(cib));
    said.extend(untouched_parts(cib));
    said
}

fn attr_text<T>(attr: Option<&Attr<'_, T>>) -> String {
    attr.map_or_default(|attr| attr.as_str().to_owned())
}

fn words(set: &AttributeSet<'_>) -> impl Iterator<Item = String> {
    let pairs = set.pairs.iter();
    pairs.map(|pair| {
        format!(
            "{}={:?}",
            attr_text(pair.name.as_ref()),
            attr_text(pair.value.as_ref())
        )
    })
}

fn primitive(own: &Primitive<'_>) -> String {
    let kinds = [
        &own.instance_attributes,
        &own.meta_attributes,
        &own.utilization,
    ];
    let sets = kinds.map(|sets| sets.iter().flat_map(words).collect::<BTreeSet<_>>());
    let operations = own.own_operations().map(|operation| {
        let mut operation = operation.clone();
        operation.id = None;
        operation.to_xml("op")
    });
    let operations: BTreeSet<_> = operations.collect();
    let [id, class] = [attr_text(own.id.as_ref()), attr_text(own.class.as_ref())];
    let kind = attr_text(own.kind.as_ref());
    let description = attr_text(own.description.as_ref());
    format!("{id} {class} {kind} {description} {sets:?} {operations:?}")
}

fn levels(cib: &Cib<'_>) -> Vec<String> {
    let configuration = cib.configuration.iter();
    let topology = configuration.filter_map(|own| own.fencing_topology.as_ref());
    let levels = topology.flat_map(|topology| &topology.levels);
    let levels = levels.map(|level| {
        let mut level = level.clone();
        level.id = None;
        level.to_xml("fencing-level")
    });
    levels.collect()
}

/// Returns the XML of all parts that no test changes.
fn untouched_parts(cib: &Cib<'_>) -> Vec<String> {
    let mut configuration = cib.configuration.clone().unwrap_or_default();
    configuration.crm_config = None;
    configuration.fencing_topology = None;
    let resources = configuration.resources.get_or_insert_default();
    resources.items.retain(|item| item.tag() != "primitive");
    let constraints = configuration.constraints.get_or_insert_default();
    constraints.locations.clear();
    vec![configuration.to_xml("configuration")]
}

/// An element's depth, tag and attributes.
type ShownElement = (u32, String, BTreeSet<(String, String)>);

/// Returns all elements of a configuration with their attributes, in document order.
pub(crate) fn elements(text: &str) -> Vec<ShownElement> {
    let source = SourceFile::new("t", text);
    let parsed = parse(&source).unwrap();
    let nodes = parsed.raw_configuration().unwrap().nodes;
    let element = |node: &cib_model::cib::RawNode<'_>| {
        let attributes = node.attributes.iter();
        let attributes = attributes.map(|attribute| {
            (
                attribute.name.to_string(),
                attribute.value.as_str().to_owned(),
            )
        });
        (node.depth, node.tag.to_string(), attributes.collect())
    };
    nodes.iter().map(element).collect()
}

/// Returns the operation and path of each change in a patch, except changes to `/cib` itself.
pub(crate) fn patch_operations(patch: &str) -> BTreeSet<String> {
    let tags = patch.split('<').filter(|tag| tag.starts_with("change "));
    let tags = tags.map(|tag| {
        tag.replace("&apos;", "'")
            .trim()
            .trim_end_matches(['>', '/'])
            .to_owned()
    });
    tags.filter(|tag| !tag.contains(r#"path="/cib""#)).collect()
}
