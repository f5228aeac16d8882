//! Keeps `--output` from replacing a configuration that cib-gen has not read.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cib_model::cib::Cib;
use cib_model::cluster::BOOTSTRAP_OPTIONS;
use cib_model::input::Translation;
use cib_model::internal::{CRM_HEADER, Element, is_pcs_script};
use cib_model::text::shell_word;
use cib_model::{Cluster, SourceFile, parse};

use super::input::read_nonempty_file;
use super::message::Failure;
use crate::base::{ids, read_base};
use crate::diagnostic::text::escape_unprintable;
use crate::emit::Format;
use crate::generate::elements::PARAMS;
use crate::plan::is_planned_option;

/// The start of a patch without a base. One from `crm_diff` has a `<source>`.
const PATCH_HEADER: &str = "<diff format=\"2\">\n  <version>\n    <target ";

/// Fails if writing to `path` would lose something that the output does not have. `document` is the resulting CIB.
pub(super) fn check(
    path: &Path,
    base: Option<&SourceFile>,
    document: &str,
    format: Format,
) -> Result<(), Failure> {
    if !fs::metadata(path).is_ok_and(|file| file.is_file() && file.len() > 0) {
        return Ok(());
    }

    let existing = read_nonempty_file(path.as_os_str());
    let name = escape_unprintable(&path.to_string_lossy());
    let merge = format!(
        "use `--base {}` to add the fencing to it",
        shell_word(&name)
    );
    let (problem, help) = match (base, &existing) {
        (_, Ok(file)) if is_generated(file) => return Ok(()),
        (Some(_), Ok(file)) if is_earlier_merge(file, document, format) => return Ok(()),
        // The same run can write this file again.
        (Some(base), Ok(file)) if file.text() == document && base.text() != document => {
            return Ok(());
        }
        (None, _) => (
            "has content that cib-gen did not generate",
            format!("if it is a CIB, {merge}; to replace it, use `--new`"),
        ),
        (Some(_), _) => (
            "has content that would be lost",
            "choose another name, or delete the file first".to_owned(),
        ),
    };
    Err(Failure::Refused {
        message: format!("`--output` would overwrite {name}, which {problem}"),
        help: Some(help),
        place: None,
        reason: None,
    })
}

/// Returns whether a file has the changes of an earlier run, or is a CIB that the output updates.
fn is_earlier_merge(file: &SourceFile, document: &str, format: Format) -> bool {
    let text = file.content();
    if text.starts_with("<diff ") || text.starts_with(CRM_HEADER) || is_pcs_script(text) {
        return true;
    }
    let result = SourceFile::new("result", document);
    let (Ok(file), Ok(result)) = (read_base(file), read_base(&result)) else {
        return false;
    };
    let [old, new] = [&file, &result].map(|parsed| identifying_names(&Cluster::new(parsed, None)));
    format.replaces_configuration()
        && file.cib.configuration.is_some()
        && configuration_version(&file.cib) <= configuration_version(&result.cib)
        && old.iter().zip(&new).all(|(old, new)| old.is_subset(new))
}

/// Returns the counters that Pacemaker's tools raise with each change. A merge keeps those of its base.
fn configuration_version(cib: &Cib<'_>) -> [i64; 2] {
    [&cib.admin_epoch, &cib.epoch].map(|counter| {
        let number = counter.as_ref().and_then(|it| it.as_str().parse().ok());
        number.unwrap_or(0)
    })
}

/// Returns the name of a cluster, its nodes, and the resources that cib-gen did not generate.
fn identifying_names(cluster: &Cluster<'_>) -> [BTreeSet<String>; 3] {
    let name = cluster.option("cluster-name").into_iter();
    let nodes = cluster.members().into_iter().flatten();
    let resources = cluster
        .primitives()
        .iter()
        .filter(|primitive| !is_generated_device(primitive.class(), primitive.id()));
    [
        name.map(|name| name.value.as_str().to_owned()).collect(),
        nodes.map(|node| node.name.to_string()).collect(),
        resources.map(|resource| resource.id().to_owned()).collect(),
    ]
}

/// Returns whether a file has only what cib-gen writes without a base, in any format.
fn is_generated(file: &SourceFile) -> bool {
    let text = file.content().replace("\r\n", "\n");
    if let Ok(plan) = serde_json::from_str::<serde_json::Value>(&text) {
        return plan["tool"]["name"] == "cib-gen";
    }
    if text.starts_with(CRM_HEADER) || is_pcs_script(&text) {
        return Translation::of(file)
            .is_some_and(|script| has_only_fencing(script.source(), |_| true));
    }
    // Pacemaker's tools raise the epoch with each change.
    let is_unchanged = text.starts_with("<configuration") || text.contains(r#" epoch="1""#);
    text.starts_with(PATCH_HEADER)
        || (is_unchanged && !text.contains("<!--") && has_only_fencing(file, has_generated_ids))
}

/// Returns whether a CIB has only the kinds of objects that cib-gen writes, and each passes `is_own`.
fn has_only_fencing(source: &SourceFile, is_own: fn(Element<'_>) -> bool) -> bool {
    let Ok(parsed) = parse(source) else {
        return false;
    };
    let raw = parsed.raw_configuration().unwrap_or_default();
    Element::root(&raw).is_some_and(|root| {
        let mut objects = root.children().flat_map(Element::children);
        objects.all(|object| is_fencing(object) && is_own(object))
    })
}

fn is_fencing(object: Element<'_>) -> bool {
    let id = object.id().unwrap_or_default();
    match object.tag() {
        "cluster_property_set" => {
            id == BOOTSTRAP_OPTIONS
                && object
                    .children()
                    .all(|pair| pair.attribute("name").is_some_and(is_planned_option))
        }
        "primitive" => is_generated_device(object.attribute("class").unwrap_or_default(), id),
        "rsc_location" => object
            .attribute("rsc")
            .is_some_and(|device| ids::is_ban_id(id, device)),
        tag => tag == "fencing-level",
    }
}

fn is_generated_device(class: &str, id: &str) -> bool {
    class == "stonith" && ids::name_of_device_id(id).is_some()
}

/// Returns whether a level, or the parts of a device, have the ids that cib-gen gives them. Only XML shows these.
fn has_generated_ids(object: Element<'_>) -> bool {
    let id = object.id().unwrap_or_default();
    let is_part =
        |part: Element<'_>, name| ids::is_part_id(part.id().unwrap_or_default(), id, name);
    match object.tag() {
        "fencing-level" => object
            .attribute("target")
            .is_some_and(|node| ids::is_level_id(id, node)),
        "primitive" => object.children().all(|set| {
            (set.tag() == "operations" || is_part(set, PARAMS))
                && set
                    .children()
                    .all(|entry| is_part(entry, entry.attribute("name").unwrap_or_default()))
        }),
        _ => true,
    }
}
