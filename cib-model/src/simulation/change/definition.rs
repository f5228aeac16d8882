//! Writes elements as the crm definitions or pcs commands that create them.
//!
//! The writers cover the common elements and attributes. Anything else is an error, so nothing is silently dropped.

pub(super) mod crm;
pub(super) mod pcs;
pub(crate) mod words;

use super::{Element, Inexpressible};
use crate::text::Language;

/// Returns a `configuration` element as crm definitions or pcs commands. They contain its secrets.
///
/// ```
/// use cib_model::internal::{Element, definitions};
/// use cib_model::text::Language;
/// use cib_model::{SourceFile, parse};
///
/// let xml = r#"<configuration><resources><primitive id="a" class="lsb" type="a"/></resources></configuration>"#;
/// let source = SourceFile::new("cib.xml", xml);
/// let parsed = parse(&source)?;
/// let raw = parsed.raw_configuration().unwrap();
/// let text = definitions(Element::root(&raw).unwrap(), Language::Pcs);
/// assert_eq!(text.unwrap(), "pcs resource create a lsb:a\n");
/// # Ok::<(), cib_model::XmlError>(())
/// ```
pub fn definitions(
    configuration: Element<'_>,
    language: Language,
) -> Result<String, Inexpressible> {
    let mut text = String::new();
    for section in configuration.children() {
        let tags = object_tags(section.tag()).ok_or_else(|| configuration.unsupported(section))?;
        section.allow_only(&[], tags)?;
        text += &match language {
            Language::Crm => crm::section(section)?,
            Language::Pcs => pcs::section(section)?,
            Language::Xml => return Err(configuration.unsupported(section)),
        };
    }
    Ok(text)
}

/// Returns the tags that the writers know in a section, or `None` if they do not know the section.
fn object_tags(section: &str) -> Option<&'static [&'static str]> {
    Some(match section {
        "crm_config" => &["cluster_property_set"],
        "nodes" => &["node"],
        "resources" => &["primitive", "group", "clone", "master"],
        "constraints" => &["rsc_location", "rsc_colocation", "rsc_order"],
        "fencing-topology" => &["fencing-level"],
        "rsc_defaults" | "op_defaults" => &["meta_attributes"],
        _ => return None,
    })
}

/// Returns the objects of a section, each after its members.
fn objects(section: Element<'_>) -> impl Iterator<Item = Element<'_>> {
    let with_members = |parent| members(parent).chain([parent]);
    let with_descendants = move |top| members(top).flat_map(with_members).chain([top]);
    section.children().flat_map(with_descendants)
}

/// Returns the resources directly inside a group or clone.
pub(super) fn members(resource: Element<'_>) -> impl Iterator<Item = Element<'_>> {
    let children = resource.children();
    children.filter(|child| matches!(child.tag(), "primitive" | "group"))
}

/// A definition or command. Each clause, such as the parameters or one operation, is a list of quoted words.
pub(super) type Statement = Vec<Vec<String>>;

/// Returns a clause whose keyword stays on one line with the first word.
pub(super) fn clause(keyword: &str, mut words: Vec<String>) -> Vec<String> {
    match words.first_mut() {
        Some(first) => *first = format!("{keyword} {first}"),
        None => words.push(keyword.to_owned()),
    }
    words
}

/// Returns a statement with a final newline. If it does not fit on one line, each clause starts a new line.
pub(super) fn wrap(statement: &Statement) -> String {
    const WIDTH: usize = 72;
    let line = statement.concat().join(" ");
    if line.len() <= WIDTH {
        return line + "\n";
    }
    let mut lines: Vec<String> = Vec::new();
    for (at, word) in statement.iter().flat_map(|it| it.iter().enumerate()) {
        match lines.last_mut() {
            Some(line) if at > 0 && line.len() + word.len() < WIDTH => line.extend([" ", word]),
            _ => lines.push(word.clone()),
        }
    }
    lines.join(" \\\n  ") + "\n"
}
