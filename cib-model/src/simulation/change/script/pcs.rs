//! Writes a shell script of commands for pcs 0.10 to 0.12. (Tested with 0.11.5; the differences of other versions come
//! from their source code.)
//!
//! The script adds new objects, then enables fencing, then removes old objects, so that no node is ever without a
//! device.

use super::PLAIN_LOCATION;
use crate::cluster::BOOTSTRAP_OPTIONS;
use crate::simulation::change::definition::Statement;
use crate::simulation::change::definition::pcs::{definition, with_settings};
use crate::simulation::change::definition::words::Tool::Pcs;
use crate::simulation::change::definition::words::{Result, operations, plain_name};
use crate::simulation::change::verbs::pcs::{self as verbs, Noun};
use crate::simulation::change::{Element, ElementPair};
use crate::text::Span;

const HEADER: &str = "\
#!/bin/sh
# Run `sh FILE` on a node of the cluster, or `sh FILE -f CIB` to change a configuration in a file.
# The script passes its arguments to pcs.
set -eu
";

/// The shell code that defines the variables in the commands.
pub(crate) const RELEASE_WORDS: &str = "\
# These words depend on the release of pcs.
operation='stonith op' target=target score=
case $(pcs --version) in
    0.9.* | 0.10.*) operation='resource op' target= ;;
    0.11.*) ;;
    *) score=score= ;;
esac
";

/// Returns whether a text is from [`pcs_script`], and has no line of another kind.
pub fn is_pcs_script(text: &str) -> bool {
    let Some(body) = text.strip_prefix(HEADER) else {
        return false;
    };
    let mut lines = body.strip_prefix(RELEASE_WORDS).unwrap_or(body).lines();
    lines.all(|line| line.is_empty() || line.starts_with(r#"pcs "$@" "#))
}

/// Returns the changes between two `configuration` elements as a shell script of pcs commands.
pub fn pcs_script(configuration: ElementPair<'_>) -> Result<String> {
    let objects = configuration.changed_objects();
    let is_removed_resource = |id: Option<&str>| {
        let mut removed = objects
            .iter()
            .filter(|(_, it)| it.tag() == "primitive" && it.after.is_none());
        id.is_some() && removed.any(|(_, it)| it.before.and_then(Element::id) == id)
    };

    let [mut devices, mut locations, mut old_levels] = [const { Vec::new() }; 3];
    let [mut levels, mut options, mut removals] = [const { Vec::new() }; 3];
    for &(section, pair) in &objects {
        match (section, pair.tag(), pair.before, pair.after) {
            ("resources", "primitive", None, Some(after)) => devices.extend(create_device(after)?),
            ("resources", "primitive", Some(before), Some(after)) if is_device(before) => {
                devices.extend(update_primitive(before, after)?);
            }
            ("resources", "primitive", Some(before), None) if is_device(before) => {
                removals.push(Noun::Stonith.delete(&Pcs.word(before, "id")?));
            }
            ("constraints", "rsc_location", _, Some(after)) => {
                pair.allow_only(&PLAIN_LOCATION, &[])?;
                locations.push(add_location(after)?);
            }
            ("constraints", "rsc_location", Some(before), None) => {
                // pcs removes constraints with their device.
                if !is_removed_resource(before.attribute("rsc")) {
                    removals.push(verbs::remove_constraint(&Pcs.word(before, "id")?));
                }
            }
            ("fencing-topology", "fencing-level", before, after) => {
                if let Some(before) = before {
                    old_levels.push(delete_level(before)?);
                }
                if let Some(after) = after {
                    levels.extend(definition(after)?.iter().map(line));
                }
            }
            ("crm_config", "cluster_property_set", _, Some(set)) => {
                ensure_first_option_set(set, configuration.before)?;
                options.push(with_changed_values(verbs::SET_OPTIONS, pair)?);
            }
            _ => return Err(pair.inexpressible()),
        }
    }

    let commands = [devices, locations, old_levels, levels, options, removals].concat();
    let lines = commands.iter().map(|it| format!("pcs \"$@\" {it}\n"));
    Ok(lines.fold([HEADER, RELEASE_WORDS].concat(), |text, line| text + &line))
}

/// Unlike `prefers` and `avoids`, `add` sets the id and replaces a constraint that has it.
pub(super) fn add_location(location: Element<'_>) -> Result<String> {
    let [id, rsc, node, score] = ["id", "rsc", "node", "score"].map(|it| Pcs.word(location, it));
    let mut words = vec![format!(
        "constraint location add -- {} {} {} \"$score\"{}",
        id?, rsc?, node?, score?
    )];
    words.extend(Pcs.options(location, &PLAIN_LOCATION)?);
    Ok(words.join(" "))
}

pub(super) fn delete_level(level: Element<'_>) -> Result<String> {
    Ok(format!(
        "stonith level delete {} $target {}",
        Pcs.word(level, "index")?,
        Pcs.level_target(level)?
    ))
}

pub(super) fn line(statement: &Statement) -> String {
    statement.concat().join(" ")
}

pub(super) fn is_device(primitive: Element<'_>) -> bool {
    primitive.attribute("class") == Some("stonith")
}

/// pcs can only write to the first set of cluster options, or create `cib-bootstrap-options`.
fn ensure_first_option_set(set: Element<'_>, configuration: Option<Element<'_>>) -> Result<()> {
    let mut sets = configuration
        .into_iter()
        .flat_map(|root| root.children_named("crm_config"))
        .flat_map(|section| section.children_named("cluster_property_set"));
    if sets.next().map_or(Some(BOOTSTRAP_OPTIONS), Element::id) != set.id() {
        return Err(set.inexpressible("options outside of the first set,"));
    }
    Ok(())
}

fn create_device(device: Element<'_>) -> Result<Vec<String>> {
    if !is_device(device) {
        return Err(device.inexpressible("a class other than stonith"));
    }
    let commands = definition(device)?;
    // pcs would add a default monitor.
    if first_operation(device, Some("monitor"))?.is_none() {
        return Err(device.inexpressible("a missing monitor"));
    }
    Ok(commands.iter().map(line).collect())
}

/// Returns the commands that change a primitive. pcs changes only the first set with a tag, and the first operation with
/// a name.
pub(super) fn update_primitive(before: Element<'_>, after: Element<'_>) -> Result<Vec<String>> {
    if !before.has_the_same_attributes(after) {
        return Err(before.inexpressible("attributes"));
    }

    let id = Pcs.word(after, "id")?;
    let (noun, operation) = if is_device(before) {
        (Noun::Stonith, "$operation")
    } else {
        (Noun::Resource, "resource op")
    };
    let mut changed = Vec::new();
    let mut commands = Vec::new();

    let mut parameters = Vec::new();
    let mut meta = Vec::new();
    let mut ops = Vec::new();
    for pair in ElementPair::new(Some(before), Some(after)).changed_children() {
        let first = before.children_named(pair.tag()).next();
        let is_first = first.map(Element::index) == pair.before.map(Element::index);
        match pair.tag() {
            "instance_attributes" if is_first => parameters.extend(changed_values(pair)?),
            "meta_attributes" if is_first => meta.extend(changed_values(pair)?),
            "utilization" if is_first => {
                commands.push(with_changed_values(&verbs::set_utilization(&id), pair)?);
            }
            "operations" => {
                pair.allow_only(&[], &["op"])?;
                ops.extend(pair.changed_children());
            }
            _ => return Err(pair.inexpressible()),
        }
    }

    let mut additions = Vec::new();
    for op in ops {
        if let (Some(old), Some(new)) = (op.before, op.after)
            && first_operation(before, new.attribute("name"))? == Some(old.span())
            && old.children().next().is_none()
        {
            changed.push(new);
            continue;
        }

        if let Some(old) = op.before {
            commands.push(format!("{operation} delete {}", Pcs.word(old, "id")?));
        }
        if let Some(new) = op.after {
            // pcs refuses a second operation with the same name and role.
            let is_alike = |other: &Element<'_>| {
                ["name", "role"]
                    .iter()
                    .all(|key| other.attribute(key) == new.attribute(key))
            };
            let force = if operations(after)?.into_iter().filter(is_alike).count() > 1 {
                " --force"
            } else {
                ""
            };
            additions.push(format!(
                "{operation} add {id} {}{force}",
                Pcs.operation(new)?
            ));
        }
    }

    commands.append(&mut additions);
    if parameters.len() + changed.len() + meta.len() > 0 {
        let update = with_settings(noun.update(&id), parameters, &changed, meta)?;
        commands.insert(0, line(&update));
    }
    Ok(commands)
}

/// Returns the span of a device's first operation with this name.
pub(super) fn first_operation(device: Element<'_>, name: Option<&str>) -> Result<Option<Span>> {
    let mut all = operations(device)?.into_iter();
    Ok(all
        .find(|op| op.attribute("name") == name)
        .map(Element::span))
}

pub(super) fn with_changed_values(command: &str, sets: ElementPair<'_>) -> Result<String> {
    Ok(format!("{command} {}", changed_values(sets)?.join(" ")))
}

/// Returns the new and changed pairs of an nvset as `name=value`, and the removed ones as `name=`.
fn changed_values(sets: ElementPair<'_>) -> Result<Vec<String>> {
    sets.allow_only(&[], &["nvpair"])?;
    let pairs = sets.changed_children();
    let new = pairs.clone().filter_map(|pair| sets.after.zip(pair.after));
    let mut words: Vec<_> = new
        .map(|(set, it)| Pcs.nvpair(set, it))
        .collect::<Result<_>>()?;
    for old in pairs.filter_map(|pair| pair.before) {
        old.allow_only(&["name", "value"], &[])?;
        let removal = format!("{}=", plain_name(old, old.required("name")?)?);
        if !words.iter().any(|word| word.starts_with(&removal)) {
            words.push(removal);
        }
    }
    Ok(words)
}
