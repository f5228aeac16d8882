//! Keeps `--output` from overwriting a file that is unrelated to the result.

use cib_model::cluster::BOOTSTRAP_OPTIONS;
use cib_model::input::Translation;
use cib_model::internal::{CRM_HEADER, Element, is_pcs_script};
use cib_model::text::shell_word;
use cib_model::{Cluster, SourceFile, parse};

use super::message::Failure;
use crate::base::{ids, read_base, version};
use crate::diagnostic::text::escape_unprintable;
use crate::emit::Format;
use crate::generate::elements::PARAMS;
use crate::plan::is_planned_option;

/// The start of a patch without a base. One from `crm_diff` has a `<source>`.
const PATCH_HEADER: &str = "<diff format=\"2\">\n  <version>\n    <target ";

const NO_CIB: &str = "it is neither a CIB nor an output of cib-gen";

/// Fails unless the file `name` may be overwritten with the `result`. `existing` is its content, if that is a text.
pub(super) fn check(
    name: &str,
    existing: Option<&SourceFile>,
    base: Option<&SourceFile>,
    result: &SourceFile,
    format: Format,
) -> Result<(), Failure> {
    if existing.is_some_and(is_generated) {
        return Ok(());
    }

    let name = escape_unprintable(name);
    let refusal = |problem: &str, help: String| {
        let message = format!("`--output` would overwrite {name}, which {problem}");
        Failure::refusal("gen/output-exists", message, help)
    };
    let Some(base) = base else {
        let help = format!(
            "if it is a CIB, use `--base {}` to add the fencing to it; to replace it, use `--new`",
            shell_word(&name)
        );
        return Err(refusal("has content that cib-gen did not generate", help));
    };

    let checked = match existing {
        Some(file) => check_earlier_version(file, base, result, format),
        None => Err(NO_CIB),
    };
    checked.map_err(|reason| {
        refusal(
            &format!("has content that would be lost: {reason}"),
            "choose another name, or delete the file first".to_owned(),
        )
    })
}

/// Fails with the reason unless a file is an earlier output, or an earlier CIB of the same cluster.
fn check_earlier_version(
    file: &SourceFile,
    base: &SourceFile,
    result: &SourceFile,
    format: Format,
) -> Result<(), &'static str> {
    let text = file.content();
    let has_only_changes =
        text.starts_with("<diff ") || text.starts_with(CRM_HEADER) || is_pcs_script(text);
    // The same run can write this file again.
    let is_result = file.text() == result.text() && base.text() != result.text();
    if has_only_changes || is_result {
        return Ok(());
    }

    let (Ok(old), Ok(new)) = (read_base(file), read_base(result)) else {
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
    // Pacemaker's tools raise one of the epochs with each change. A merge keeps those of its base.
    if version::of(&old.cib)[..2] > version::of(&new.cib)[..2] {
        return Err("it has a higher epoch than the base");
    }
    Ok(())
}

/// Returns whether the new cluster has the name and one of the nodes of the old one, as far as the old one has any.
fn is_same_cluster(old: &Cluster<'_>, new: &Cluster<'_>) -> bool {
    let name =
        |cluster: &Cluster<'_>| Some(cluster.option("cluster-name")?.value.as_str().to_owned());
    let members = old.members().unwrap_or_default();
    (name(old).is_none() || name(old) == name(new))
        && (members.is_empty() || members.iter().any(|node| new.node(&node.name).is_some()))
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
