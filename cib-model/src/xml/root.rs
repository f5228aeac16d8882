//! What a document is by its first tags, without a parser: a text may not be well-formed, or not be XML.

use std::ops::Range;

/// Which part of a CIB a document is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Root {
    /// The whole of it.
    Cib,
    /// `<configuration>` or one section of it, as `cibadmin --query --scope` prints it, or elements from anywhere in it,
    /// as `cibadmin --query --xpath` prints them. What is not there is not known.
    Section,
    /// Something else.
    Unknown,
}

/// What `cibadmin --query --xpath` puts around what it finds.
pub(crate) const XPATH_QUERY: &str = "xpath-query";

impl Root {
    /// The kind of document that starts with this tag.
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

/// Elements of sections, each with what tells it from those of other documents that are called the same.
const PARTS: [(&str, &str); 18] = [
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

/// Whether a document that starts with this tag is one element of a section: `cibadmin --query --xpath` puts nothing around
/// what it finds if that is only one.
pub(crate) fn is_part(tag: &str, text: &str) -> bool {
    PARTS
        .iter()
        .any(|(part, sign)| *part == tag && text.contains(sign))
}

/// The name in the first start tag of what may be XML, where one can be seen without reading all of it.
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

/// Whether a text is a web page, whose type declaration names no entities of anybody.
pub(crate) fn is_page(text: &str) -> bool {
    let starts_with = |start: &str| {
        let head = text.get(..start.len());
        head.is_some_and(|head| head.eq_ignore_ascii_case(start))
    };
    starts_with("<!doctype html") || starts_with("<html")
}

/// Whether a document that people give to this tool starts with such a tag.
pub(crate) fn is_root(tag: &str) -> bool {
    Root::of_tag(tag) != Root::Unknown || matches!(tag, "pacemaker-result" | "domain" | "domstatus")
}

/// Where the first element of the document begins.
pub(crate) fn start_of_root(text: &str) -> Option<usize> {
    let content = text.trim_start_matches('\u{feff}').trim_start();
    let is_text = !content.starts_with('<') || is_page(content);
    let mut first = None;
    let mut known = None;
    for (at, tag) in tags(text) {
        if tag == "cib" {
            return Some(at);
        }
        if is_root(tag) {
            // A section may stand in a CIB whose tag is mistyped.
            if first.is_none() {
                return Some(at);
            }
            known = known.or(Some(at));
        }
        first = first.or(Some(at));
    }
    if is_text { known } else { first }
}

/// The names of all start tags, but for those in comments.
fn tags(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut at = 0;
    // Nobody looks for the end of a comment behind the last one, again and again.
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

/// Where the configuration is in what `cibadmin --query --output-as=xml` prints: as text in another document.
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
