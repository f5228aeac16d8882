//! Assembles the elements of a test case into a configuration.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use roxmltree::{Document, Node};

use super::read::trim_blank_lines;

/// The sections of a CIB with their possible children, in the order in which Pacemaker writes them. `<status>` is a
/// sibling of `<configuration>`.
const SECTIONS: [(&str, &[&str]); 11] = [
    ("crm_config", &["cluster_property_set", "nvpair"]),
    ("nodes", &["node"]),
    (
        "resources",
        &[
            "primitive",
            "group",
            "clone",
            "master",
            "bundle",
            "template",
        ],
    ),
    (
        "constraints",
        &["rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"],
    ),
    ("fencing-topology", &["fencing-level"]),
    ("rsc_defaults", &[]),
    ("op_defaults", &[]),
    ("acls", &["acl_role", "acl_target", "acl_group", "acl_user"]),
    ("tags", &["tag"]),
    ("alerts", &["alert"]),
    ("status", &["node_state"]),
];

/// Shared elements that cases refer to by name instead of repeating them.
pub(super) struct Pool {
    elements: BTreeMap<String, Element>,
}

#[derive(Clone)]
struct Element {
    /// The index of the element's section in `SECTIONS`.
    section: usize,
    /// Whether the element is a whole section.
    is_section: bool,
    is_option: bool,
    /// The element's XML, without indentation.
    text: String,
}

impl Pool {
    /// Collects the elements of `base.xml`, which all rules share, and those that one file shares among its cases.
    pub(super) fn new(base: &str, shared: &str) -> Result<Self, String> {
        let mut pool = Self {
            elements: BTreeMap::new(),
        };
        let document = Document::parse(base).map_err(|error| format!("base.xml: {error}"))?;
        let sections = document.root_element().children().filter(Node::is_element);
        for node in sections.flat_map(|section| section.children().filter(Node::is_element)) {
            pool.add(&node, base);
        }
        let wrapped = format!("<shared>{shared}</shared>");
        let document =
            Document::parse(&wrapped).map_err(|error| format!("before the cases: {error}"))?;
        for node in document.root_element().children().filter(Node::is_element) {
            pool.add(&node, &wrapped);
        }
        Ok(pool)
    }

    fn add(&mut self, node: &Node<'_, '_>, text: &str) {
        if let (Some(name), Some(element)) = (
            shared_name(node),
            classify_element(node, &text[node.range()]),
        ) {
            self.elements.insert(name.to_owned(), element);
        }
    }

    /// Looks up the elements in a `with` setting. A name in `«»` marks the expected span of the finding.
    fn look_up(&self, with: &str) -> Result<Vec<Element>, String> {
        let find = |word: &str| {
            let name = word.trim_matches(['«', '»']);
            let known = self.elements.get(name);
            let mut element = known
                .cloned()
                .ok_or_else(|| format!("`with` names `{name}`, which is not shared"))?;
            if word != name {
                let value = format!("=\"{name}\"");
                element.text = element.text.replacen(&value, &format!("=\"{word}\""), 1);
            }
            Ok(element)
        };
        with.split_whitespace().map(find).collect()
    }
}

/// Returns the name that `with` uses for an element: `uname` for a node, and otherwise the id.
fn shared_name<'a>(node: &Node<'a, '_>) -> Option<&'a str> {
    let is_node = node.has_tag_name("node");
    node.attribute(if is_node { "uname" } else { "id" })
}

/// Returns the XML of a case. A whole document or section is kept as written; other elements are put into their
/// sections.
pub(super) fn assemble(
    xml: &str,
    with: &str,
    cib: Option<&str>,
    pool: &Pool,
) -> Result<String, String> {
    let mut elements = pool.look_up(with)?;
    match parse_elements(xml) {
        Some(own) => elements.extend(own),
        None if with.is_empty() && cib.is_none() => return Ok(trim_blank_lines(xml)),
        None => return Err("`with` and `cib` are for elements of sections only".to_owned()),
    }
    if elements.is_empty() && cib.is_none() {
        return Ok(String::new());
    }
    let mut sections: Vec<usize> = elements.iter().map(|element| element.section).collect();
    sections.sort_unstable();
    sections.dedup();
    if let ([section], None) = (&*sections, cib) {
        return if elements.iter().any(|element| element.is_section) {
            Ok(trim_blank_lines(xml))
        } else {
            Ok(section_text(*section, &elements, 0))
        };
    }
    let status = SECTIONS.len() - 1;
    let depth = usize::from(cib.is_some());
    let indent = "  ".repeat(depth);
    let mut text = format!("{indent}<configuration>\n");
    for section in sections.iter().filter(|section| **section != status) {
        text += &section_text(*section, &elements, depth + 1);
    }
    let _ = writeln!(text, "{indent}</configuration>");
    if sections.contains(&status) {
        text += &section_text(status, &elements, depth);
    }
    Ok(match cib {
        Some("") => format!("<cib>\n{text}</cib>\n"),
        Some(attributes) => format!("<cib {attributes}>\n{text}</cib>\n"),
        None => text,
    })
}

/// Splits a case's text into its top-level elements, or returns `None` if it is anything else.
fn parse_elements(marked: &str) -> Option<Vec<Element>> {
    if marked.trim().is_empty() {
        return Some(Vec::new());
    }
    let plain = marked.replace(['«', '»'], "");
    let wrapped = format!("<case>{plain}</case>");
    let document = Document::parse(&wrapped).ok()?;
    let mut start = 0;
    let mut elements = Vec::new();
    for node in document.root_element().children() {
        if node.is_element() {
            let end = end_offset_with_markers(marked, node.range().end - "<case>".len());
            elements.push(classify_element(&node, &marked[start..end])?);
            start = end;
        } else if !node.is_comment() && !node.text().unwrap_or_default().trim().is_empty() {
            return None;
        }
    }
    Some(elements)
}

/// Converts an end offset in the text without `«»` markers to one in the marked text, including a closing marker.
fn end_offset_with_markers(marked: &str, end: usize) -> usize {
    let mut plain = 0;
    for (at, character) in marked.char_indices() {
        let is_mark = matches!(character, '«' | '»');
        if plain == end && character != '»' {
            return at;
        }
        plain += if is_mark { 0 } else { character.len_utf8() };
    }
    marked.len()
}

/// Classifies a section or a child of one. `own` is its text, with markers and preceding comments.
fn classify_element(node: &Node<'_, '_>, own: &str) -> Option<Element> {
    let tag = node.tag_name().name();
    let section = SECTIONS
        .iter()
        .position(|(section, children)| *section == tag || children.contains(&tag))?;
    Some(Element {
        section,
        is_section: SECTIONS[section].0 == tag,
        is_option: tag == "nvpair",
        text: dedent(own.trim_matches('\n')),
    })
}

/// Removes the indentation of the last line from all lines.
fn dedent(text: &str) -> String {
    let last = text.lines().last().unwrap_or_default();
    let indent = &last[..last.len() - last.trim_start_matches(' ').len()];
    let lines = text
        .lines()
        .map(|line| line.strip_prefix(indent).unwrap_or(line.trim_start()));
    lines.collect::<Vec<_>>().join("\n")
}

/// Formats a section with its elements, indented by `depth` levels.
fn section_text(section: usize, elements: &[Element], depth: usize) -> String {
    let tag = SECTIONS[section].0;
    let mut text = String::new();
    let mut lines = |depth: usize, lines: &str| {
        for line in lines.lines() {
            let _ = writeln!(text, "{}{line}", "  ".repeat(depth));
        }
    };
    let inside = || elements.iter().filter(|element| element.section == section);
    if inside().all(|element| element.is_section) {
        for element in inside() {
            lines(depth, &element.text);
        }
        return text;
    }
    lines(depth, &format!("<{tag}>"));
    if inside().any(|element| element.is_option) {
        lines(
            depth + 1,
            "<cluster_property_set id=\"cib-bootstrap-options\">",
        );
        for element in inside().filter(|element| element.is_option) {
            lines(depth + 2, &element.text);
        }
        lines(depth + 1, "</cluster_property_set>");
    }
    for element in inside().filter(|element| !element.is_option) {
        lines(depth + 1, &element.text);
    }
    lines(depth, &format!("</{tag}>"));
    text
}
