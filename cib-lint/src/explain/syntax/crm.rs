//! Writes the sections of an example as `crm configure show` prints them.

use super::continued;
use super::element::Element;

/// Appends the definitions of a section.
pub(super) fn write_section(section: Element<'_>, out: &mut Vec<String>) -> Option<()> {
    if section.tag() == "fencing-topology" {
        out.push(topology(section)?);
        return Some(());
    }
    for child in section.children() {
        let parts = match (section.tag(), child.tag()) {
            ("crm_config", "cluster_property_set") if section.children().count() == 1 => {
                child.pairs("property", quote)?
            }
            ("rsc_defaults" | "op_defaults", "meta_attributes")
                if section.children().count() == 1 =>
            {
                child.pairs(section.tag(), quote)?
            }
            ("nodes", "node") => node(child)?,
            ("resources", _) => resource(child, out)?,
            ("constraints", "rsc_location") => location(child)?,
            ("constraints", "rsc_colocation") => colocation(child)?,
            ("constraints", "rsc_order") => order(child)?,
            _ => return None,
        };
        out.push(continued(parts));
    }
    Some(())
}

fn node(node: Element<'_>) -> Option<Vec<String>> {
    let mut parts = vec![format!("node {}: {}", node.get("id")?, node.get("uname")?)];
    for set in node.children() {
        parts.extend(match set.tag() {
            "instance_attributes" => set.pairs("attributes", quote)?,
            "utilization" => set.pairs("utilization", quote)?,
            _ => return None,
        });
    }
    node.has_only(&["uname"]).then_some(parts)
}

/// Returns the definition of a resource, and appends those of its members.
fn resource(element: Element<'_>, out: &mut Vec<String>) -> Option<Vec<String>> {
    let id = element.get("id")?;
    let mut head = match element.tag() {
        "primitive" => format!("primitive {id} {}", element.agent()?),
        "group" | "clone" if element.has_only(&[]) => format!("{} {id}", element.tag()),
        "master" if element.has_only(&[]) => format!("ms {id}"),
        _ => return None,
    };
    let mut parts = Vec::new();
    for child in element.children() {
        match child.tag() {
            "instance_attributes" => parts.extend(child.pairs("params", quote)?),
            "meta_attributes" => parts.extend(child.pairs("meta", quote)?),
            "utilization" => parts.extend(child.pairs("utilization", quote)?),
            "operations" => parts.extend(child.operations(quote)?),
            _ => {
                let member = resource(child, out)?;
                out.push(continued(member));
                head.extend([" ", child.get("id")?]);
            }
        }
    }
    parts.insert(0, head);
    Some(parts)
}

fn location(location: Element<'_>) -> Option<Vec<String>> {
    let (id, resource) = (location.get("id")?, location.get("rsc")?);
    let mut parts = vec![format!("location {id} {resource}")];
    parts.extend(location.options(&["rsc", "node", "score"], quote));
    if location.is_empty() {
        let node = location.get("node")?;
        parts.push(format!("{} {node}", score(location)?));
    }
    for rule in location.children() {
        rule.has_only(&["score", "boolean-op"]).then_some(())?;
        parts.push(format!("rule {} {}", score(rule)?, rule.condition(quote)?));
    }
    Some(parts)
}

fn colocation(colocation: Element<'_>) -> Option<Vec<String>> {
    let mut parts = vec![
        format!(
            "colocation {} {}",
            colocation.get("id")?,
            score(colocation)?
        ),
        qualified(colocation, "rsc", "rsc-role")?,
        qualified(colocation, "with-rsc", "with-rsc-role")?,
    ];
    let written = ["score", "rsc", "rsc-role", "with-rsc", "with-rsc-role"];
    parts.extend(colocation.options(&written, quote));
    colocation.is_empty().then_some(parts)
}

fn order(order: Element<'_>) -> Option<Vec<String>> {
    let strength = match (order.get("kind"), score(order)) {
        (Some(_), Some(_)) => return None,
        (None, Some(score)) => score,
        (kind, None) => format!("{}:", kind.unwrap_or("Mandatory")),
    };
    let mut parts = vec![
        format!("order {} {strength}", order.get("id")?),
        qualified(order, "first", "first-action")?,
        qualified(order, "then", "then-action")?,
    ];
    let written = [
        "kind",
        "score",
        "first",
        "first-action",
        "then",
        "then-action",
    ];
    parts.extend(order.options(&written, quote));
    order.is_empty().then_some(parts)
}

/// Returns `fencing_topology`. crm numbers the levels of each node itself, so they must be in order and without gaps.
fn topology(section: Element<'_>) -> Option<String> {
    let mut nodes: Vec<(&str, Vec<&str>)> = Vec::new();
    for level in section.children() {
        level
            .has_only(&["target", "index", "devices"])
            .then_some(())?;
        let target = level.get("target")?;
        if nodes.iter().all(|(node, _)| *node != target) {
            nodes.push((target, Vec::new()));
        }
        let (_, levels) = nodes.iter_mut().find(|(node, _)| *node == target)?;
        levels.push(level.get("devices")?);
        (level.get("index")? == levels.len().to_string()).then_some(())?;
    }
    let parts = nodes.iter();
    let parts = parts.map(|(node, levels)| format!("{node}: {}", levels.join(" ")));
    let parts = std::iter::once("fencing_topology".to_owned()).chain(parts);
    (!nodes.is_empty()).then(|| continued(parts))
}

/// Returns a resource of a constraint with its role or action, such as `db:promote`.
fn qualified(constraint: Element<'_>, resource: &str, qualifier: &str) -> Option<String> {
    let resource = constraint.get(resource)?;
    Some(match constraint.get(qualifier) {
        Some(qualifier) => format!("{resource}:{qualifier}"),
        None => resource.to_owned(),
    })
}

fn score(element: Element<'_>) -> Option<String> {
    Some(element.get("score")?.replace("INFINITY", "inf") + ":")
}

fn quote(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "_-+.,:/@%#".contains(c);
    if !text.is_empty() && text.chars().all(is_plain) {
        text.to_owned()
    } else {
        format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
    }
}
