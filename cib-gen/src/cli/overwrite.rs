//! Keeps `--output` from losing a configuration that cib-gen has not read.

use std::collections::{BTreeSet, VecDeque};
use std::fs;
use std::path::Path;

use cib_model::cib::Cib;
use cib_model::cluster::BOOTSTRAP_OPTIONS;
use cib_model::input::Translation;
use cib_model::internal::{CRM_HEADER, Element, is_pcs_script};
use cib_model::text::shell_word;
use cib_model::{Cluster, Parsed, SourceFile, parse};

use super::input::read_nonempty_file;
use super::message::Failure;
use crate::base::{ids, read_base};
use crate::diagnostic::text::escape_unprintable;
use crate::emit::Format;
use crate::generate::elements::PARAMS;
use crate::plan::is_planned_option;

/// The start of a patch without a base. One from `crm_diff` has a `<source>`.
const PATCH_HEADER: &str = "<diff format=\"2\">\n  <version>\n    <target ";

const NO_CIB: &str = "it is neither a CIB nor an output of cib-gen";

/// Fails unless `path` may be overwritten. `document` is the resulting CIB.
///
/// Returns the names of the objects that only the old file has, for which it needs a backup.
pub(super) fn check(
    path: &Path,
    base: Option<&SourceFile>,
    document: &str,
    format: Format,
) -> Result<Vec<String>, Failure> {
    if !fs::metadata(path).is_ok_and(|file| file.is_file() && file.len() > 0) {
        return Ok(Vec::new());
    }

    let existing = read_nonempty_file(path.as_os_str()).ok();
    if existing.as_ref().is_some_and(is_generated) {
        return Ok(Vec::new());
    }

    let name = escape_unprintable(&path.to_string_lossy());
    let refusal = |problem: &str, help: String| Failure::Refused {
        ids: vec!["gen/output-exists".to_owned()],
        message: format!("`--output` would overwrite {name}, which {problem}"),
        help: Some(help),
        place: None,
        reason: None,
    };
    let Some(base) = base else {
        let help = format!(
            "if it is a CIB, use `--base {}` to add the fencing to it; to replace it, use `--new`",
            shell_word(&name)
        );
        return Err(refusal("has content that cib-gen did not generate", help));
    };

    let lost = match &existing {
        Some(file) => lost_objects(file, base, document, format),
        None => Err(NO_CIB),
    };
    lost.map_err(|reason| {
        refusal(
            &format!("has content that would be lost: {reason}"),
            "choose another name, or delete the file first".to_owned(),
        )
    })
}

/// Returns the objects that a merge drops from an earlier output or CIB, or the reason why the file is neither.
fn lost_objects(
    file: &SourceFile,
    base: &SourceFile,
    document: &str,
    format: Format,
) -> Result<Vec<String>, &'static str> {
    let text = file.content();
    let has_only_changes =
        text.starts_with("<diff ") || text.starts_with(CRM_HEADER) || is_pcs_script(text);
    // The same run can write this file again.
    let is_result = file.text() == document && base.text() != document;
    if has_only_changes || is_result {
        return Ok(Vec::new());
    }

    let result = SourceFile::new("result", document);
    let (Ok(old), Ok(new)) = (read_base(file), read_base(&result)) else {
        return Err(NO_CIB);
    };
    if old.cib.configuration.is_none() {
        return Err(NO_CIB);
    }
    if !format.replaces_configuration() {
        return Err("it is a whole CIB, and this format has only the changes");
    }
    if !is_same_cluster(&Cluster::new(&old, None), &Cluster::new(&new, None)) {
        return Err("it has another cluster name or other nodes than the base");
    }
    if configuration_version(&old.cib) > configuration_version(&new.cib) {
        return Err("it has a higher epoch than the base");
    }
    // The base itself loses only what the user has asked for, as with `--prune`.
    if file.text() == base.text() {
        return Ok(Vec::new());
    }

    let kept: BTreeSet<_> = objects(&new, |_| true).into_iter().collect();
    let mut lost = objects(&old, |object| {
        // A device without parameters has no ids that show who wrote it.
        let is_empty = object.tag() == "primitive" && object.children().next().is_none();
        is_empty || !(is_fencing(object) && has_generated_ids(object))
    });
    lost.retain(|object| !kept.contains(object));
    Ok(lost.into_iter().map(|(_, name)| name).collect())
}

/// Returns the counters that Pacemaker's tools raise with each change. A merge keeps those of its base.
fn configuration_version(cib: &Cib<'_>) -> [i64; 2] {
    [&cib.admin_epoch, &cib.epoch].map(|counter| {
        let number = counter.as_ref().and_then(|it| it.as_str().parse().ok());
        number.unwrap_or(0)
    })
}

/// Returns whether the new cluster has the name and one of the nodes of the old one, as far as the old one has any.
fn is_same_cluster(old: &Cluster<'_>, new: &Cluster<'_>) -> bool {
    let name =
        |cluster: &Cluster<'_>| Some(cluster.option("cluster-name")?.value.as_str().to_owned());
    let members = old.members().unwrap_or_default();
    (name(old).is_none() || name(old) == name(new))
        && (members.is_empty() || members.iter().any(|node| new.node(&node.name).is_some()))
}

/// Returns the tag and name of each selected node, resource, constraint or other object of a configuration.
fn objects(parsed: &Parsed<'_>, is_selected: fn(Element<'_>) -> bool) -> Vec<(String, String)> {
    let raw = parsed.raw_configuration().unwrap_or_default();
    let sections = Element::root(&raw).into_iter().flat_map(Element::children);
    let mut pending: VecDeque<_> = sections.flat_map(Element::children).collect();
    let mut objects = Vec::new();
    while let Some(object) = pending.pop_front() {
        let members = object.children();
        pending.extend(members.filter(|child| matches!(child.tag(), "primitive" | "group")));
        if let Some(name) = object.attribute("uname").or(object.id())
            && is_selected(object)
        {
            objects.push((object.tag().to_owned(), name.to_owned()));
        }
    }
    objects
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
        "rsc_location" => object.attribute("rsc").is_some_and(|device| {
            ids::name_of_device_id(device).is_some() && ids::is_ban_id(id, device)
        }),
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
