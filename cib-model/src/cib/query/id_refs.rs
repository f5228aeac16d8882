//! Finds references to element ids, which would dangle if the element were removed.

use std::collections::BTreeSet;

use crate::cib::parse::{Parsed, REFERENCE_ELEMENTS};
use crate::text::Span;
use crate::xml::xpath::xpath_words;
use crate::xml::{Node, RawAttr};

/// Attributes whose value is the id of another element, on any element.
const REFERENCE_ATTRIBUTES: [&str; 8] = [
    "first",
    "id-ref",
    "ref",
    "reference",
    "rsc",
    "template",
    "then",
    "with-rsc",
];

/// A reference to an element by its id.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mention {
    /// The referenced id.
    pub id: String,
    /// The name of the element that contains the reference.
    pub tag: String,
    /// The id of the referring element, or of its nearest ancestor that has one.
    pub owner: String,
    /// The span of the attribute value that contains the reference.
    pub span: Span,
}

impl Parsed<'_> {
    /// Returns all id references in the configuration: in constraints and their sets, tags, permissions (including
    /// `XPath`), fencing levels, templates and `id-ref` attributes. The status section is skipped.
    ///
    /// ```
    /// use cib_model::{SourceFile, parse};
    ///
    /// let text = r#"<tags><tag id="t"><obj_ref id="vip"/></tag></tags>"#;
    /// let source = SourceFile::new("cib.xml", text);
    /// let parsed = parse(&source)?;
    /// let mentions = parsed.mentions();
    /// assert_eq!((mentions[0].id.as_str(), mentions[0].owner.as_str()), ("vip", "t"));
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn mentions(&self) -> Vec<Mention> {
        let mut mentions = Vec::new();
        let mut ancestor_ids: Vec<String> = Vec::new();
        for (depth, node) in self.configured() {
            ancestor_ids.truncate(depth as usize);
            let above = ancestor_ids.last().cloned().unwrap_or_default();
            let own = node.attributes().find(|it| it.name == "id");
            let own = own.filter(|_| !REFERENCE_ELEMENTS.contains(&node.tag()));
            let owner = own.map_or(above, |id| id.value.into_owned());

            for attribute in node.attributes() {
                let referenced_ids = referenced_ids(node, &attribute);
                mentions.extend(referenced_ids.into_iter().map(|id| Mention {
                    id,
                    tag: node.tag().to_owned(),
                    owner: owner.clone(),
                    span: attribute.value_span,
                }));
            }

            ancestor_ids.resize(depth as usize, String::new());
            ancestor_ids.push(owner);
        }
        mentions
    }

    /// Returns the ids of all configuration elements within the span `whole`.
    pub fn ids_in(&self, whole: Span) -> BTreeSet<String> {
        let nodes = self.configured().map(|(_, node)| node);
        let within = nodes.filter(|node| {
            let span = node.span();
            whole.contains(span)
        });
        let attributes = within.flat_map(Node::attributes);
        let ids = attributes.filter(|attribute| attribute.name == "id");
        ids.map(|id| id.value.into_owned()).collect()
    }
}

/// Returns the ids that an attribute refers to.
fn referenced_ids(node: Node<'_, '_>, attribute: &RawAttr<'_>) -> Vec<String> {
    let value = &*attribute.value;
    match (node.tag(), attribute.name) {
        ("fencing-level", "devices") => value.split(',').map(|id| id.trim().to_owned()).collect(),
        (tag, "id") if REFERENCE_ELEMENTS.contains(&tag) => vec![value.trim().to_owned()],
        (_, "xpath") => xpath_words(value),
        (_, name) if REFERENCE_ATTRIBUTES.contains(&name) => vec![value.trim().to_owned()],
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use crate::cib::parse::parse;
    use crate::text::SourceFile;

    fn owners(text: &str, id: &str) -> Vec<String> {
        let source = SourceFile::new("cib.xml", text);
        let parsed = parse(&source).unwrap();
        let mentions = parsed.mentions().into_iter();
        let of_id = mentions.filter(|mention| mention.id == id);
        of_id
            .map(|mention| {
                assert!(source.slice(mention.span).contains(id));
                format!("{} {}", mention.tag, mention.owner)
            })
            .collect()
    }

    #[test]
    fn finds_every_kind_of_id_reference() {
        let text = r#"<cib><configuration>
<resources><template id="x"/><primitive id="p" template="x"><operations id-ref="x"/></primitive></resources>
<constraints>
  <rsc_location id="l" rsc="x"/>
  <rsc_location id="ls"><resource_set id="s"><resource_ref id="x"/></resource_set></rsc_location>
  <rsc_colocation id="c" rsc="p" with-rsc="x"/>
  <rsc_order id="o" first="x" then="x"/>
</constraints>
<fencing-topology><fencing-level id="f" devices="p, x"/></fencing-topology>
<acls><acl_role id="r"><acl_permission id="a" xpath="//primitive[@id='x']"/><acl_permission id="b" reference="x"/></acl_role></acls>
<tags><tag id="t"><obj_ref id="x"/></tag></tags>
</configuration><status><lrm_resource id="x" rsc="x"/></status></cib>"#;
        let expected = [
            "primitive p",
            "operations p",
            "rsc_location l",
            "resource_ref s",
            "rsc_colocation c",
            "rsc_order o",
            "rsc_order o",
            "fencing-level f",
            "acl_permission a",
            "acl_permission b",
            "obj_ref t",
        ];
        assert_eq!(owners(text, "x"), expected);
        assert_eq!(owners(text, "y"), [""; 0]);
    }

    #[test]
    fn ids_in_includes_element_and_descendants() {
        let source = SourceFile::new("t", r#"<a><b id="1"><c id="2"/></b><d id="3"/></a>"#);
        let parsed = parse(&source).unwrap();
        let start = u32::try_from(source.text().find("<b").unwrap()).unwrap();
        let end = u32::try_from(source.text().find("<d").unwrap()).unwrap();
        let ids = parsed.ids_in(crate::text::Span::new(start, end));
        assert_eq!(ids.into_iter().collect::<Vec<_>>(), ["1", "2"]);
    }
}
