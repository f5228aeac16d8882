//! Classifies a document by its first tags. Uses no XML parser, because the text may be malformed or not XML at all.

use std::ops::Range;

/// The part of a CIB that a document contains, according to its root element.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Root {
    /// A whole CIB, with the root `<cib>`.
    Cib,
    /// `<configuration>` or one of its sections (`cibadmin --query --scope`), or individual elements (`cibadmin --query
    /// --xpath`). The rest of the configuration is unknown.
    Section,
    /// The root element is not part of a CIB.
    Unknown,
}

/// The element in which `cibadmin --query --xpath` wraps its results.
pub(crate) const XPATH_QUERY: &str = "xpath-query";

impl Root {
    /// Classifies a document by the name of its root element.
    pub fn of_tag(tag: &str) -> Self {
        match tag {
            "cib" => Self::Cib,
            "configuration" | "crm_config" | "nodes" | "resources" | "constraints"
            | "fencing-topology" | "rsc_defaults" | "op_defaults" | "acls" | "tags" | "alerts"
            | "status" | XPATH_QUERY => Self::Section,
            _ => Self::Unknown,
        }
    }
}

/// The direct children of CIB sections, each with a substring that distinguishes it from same-named elements of other
/// formats.
const SECTION_CHILDREN: [(&str, &str); 18] = [
    ("acl_group", " id="),
    ("acl_role", " id="),
    ("acl_target", " id="),
    ("acl_user", " id="),
    ("alert", " path="),
    ("bundle", " image="),
    ("clone", "<primitive"),
    ("cluster_property_set", " id="),
    ("fencing-level", " devices="),
    ("group", "<primitive"),
    ("master", "<primitive"),
    ("node", " uname="),
    ("primitive", " id="),
    ("rsc_colocation", " id="),
    ("rsc_location", " id="),
    ("rsc_order", " id="),
    ("rsc_ticket", " id="),
    ("template", " class="),
];

/// Returns whether a document with the root `tag` is a single element of a section. `cibadmin --query --xpath` does not
/// wrap a single result.
pub(crate) fn is_part(tag: &str, text: &str) -> bool {
    SECTION_CHILDREN
        .iter()
        .any(|(part, sign)| *part == tag && text.contains(sign))
}

/// Returns whether XML has more in common with a CIB than a root that other programs use too, such as `<configuration>`.
pub fn has_cib_marks(text: &str) -> bool {
    const MARKS: &str = "<cib crm_config primitive nvpair rsc_ uname= fencing- <alert <acl_ obj_ref <bundle <resources/> <constraints/>";
    MARKS.split(' ').any(|mark| text.contains(mark))
}

/// Returns the name of the first start tag, skipping comments and processing instructions, without parsing the text.
pub(crate) fn root_tag(text: &str) -> Option<&str> {
    let mut rest = text;
    loop {
        rest = rest.trim_start();
        rest = if let Some(instruction) = rest.strip_prefix("<?") {
            instruction.split_once("?>")?.1
        } else if let Some(comment) = rest.strip_prefix("<!--") {
            comment.split_once("-->")?.1
        } else {
            break;
        };
    }
    let tag = rest.strip_prefix('<')?;
    let end = tag.find(|c: char| c.is_whitespace() || matches!(c, '>' | '/'))?;
    Some(&tag[..end]).filter(|tag| !tag.is_empty() && !tag.starts_with('!'))
}

/// Returns whether `text` is an HTML page. Its `<!DOCTYPE html>` declares no entities and is harmless.
pub(crate) fn is_page(text: &str) -> bool {
    let starts_with = |start: &str| {
        let head = text.get(..start.len());
        head.is_some_and(|head| head.eq_ignore_ascii_case(start))
    };
    starts_with("<!doctype html") || starts_with("<html")
}

/// Returns whether `tag` is the root element of a supported kind of input.
pub(crate) fn is_root(tag: &str) -> bool {
    Root::of_tag(tag) != Root::Unknown || matches!(tag, "pacemaker-result" | "domain" | "domstatus")
}

/// Returns the offset of the document's root element, skipping any text before it.
pub(crate) fn start_of_root(text: &str) -> Option<usize> {
    let content = text.trim_start_matches('\u{feff}').trim_start();
    let is_text = !content.starts_with('<') || is_page(content);
    let mut first = None;
    let mut known = None;
    for (at, tag) in start_tags(text) {
        if tag == "cib" {
            return Some(at);
        }

        if is_root(tag) {
            // If another tag came first, it may be a misspelled `<cib>` around this section.
            if first.is_none() {
                return Some(at);
            }
            known = known.or(Some(at));
        }
        first = first.or(Some(at));
    }
    if is_text { known } else { first }
}

/// Iterates over the offsets and names of all start tags outside comments.
fn start_tags(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut at = 0;
    // Avoid quadratic time: do not search for `-->` beyond its last occurrence.
    let last_end = text.rfind("-->").unwrap_or_default();
    std::iter::from_fn(move || {
        loop {
            at += text[at..].find('<')?;
            let rest = &text[at + 1..];
            let comment = rest.strip_prefix("!--").filter(|_| at < last_end);
            if let Some(end) = comment.and_then(|rest| rest.find("-->")) {
                at += "<!--".len() + end;
                continue;
            }

            let start = at;
            at += 1;
            if rest.starts_with(|c: char| c.is_ascii_alphabetic()) {
                let end =
                    rest.find(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '-'));
                return Some((start, &rest[..end.unwrap_or(rest.len())]));
            }
        }
    })
}

/// Returns the range of the configuration that `cibadmin --query --output-as=xml` embeds as CDATA in its output.
pub(crate) fn configuration_in(text: &str) -> Option<Range<usize>> {
    const OPEN: &str = "<![CDATA[";
    let content = text.trim_start_matches('\u{feff}');
    if root_tag(content) != Some("pacemaker-result") {
        return None;
    }
    let start = text.find(OPEN)? + OPEN.len();
    let length = text[start..].find("]]>")?;
    let configuration = start..start + length;
    let tag = root_tag(&text[configuration.clone()])?;
    (Root::of_tag(tag) != Root::Unknown).then_some(configuration)
}
