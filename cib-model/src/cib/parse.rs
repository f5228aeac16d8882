//! Parses XML into the typed CIB model. Any well-formed document is accepted, and nothing is dropped.

mod excerpt;

use std::collections::BTreeSet;
use std::sync::Arc;

pub(crate) use excerpt::pieces;

use crate::cib::element::{self, DepthLimit, RawElement};
use crate::cib::elements::document::{Cib, Configuration};
use crate::cib::gap::Gap;
use crate::text::{SourceFile, Span};
use crate::value::placeholder::is_omission;
use crate::xml::root::{XPATH_QUERY, is_part};
use crate::xml::{Document, Node, Root, XmlError, XmlRecovery, recovery};

/// A parsed CIB document.
#[derive(Debug)]
pub struct Parsed<'a> {
    /// The typed content of the document.
    pub cib: Cib<'a>,
    /// The part of a CIB that the root element represents.
    pub root: Root,
    /// The span of the root element's name. Findings about the whole document point here.
    pub root_tag: Span,
    /// The source file that was parsed.
    pub source: &'a SourceFile,
    /// Whether the document was derived from a script, playbook or guide, and was not saved from a cluster.
    pub is_script: bool,
    /// The release of Pacemaker that the commands of a script need.
    pub(crate) implied_release: Option<crate::value::Version>,
    /// The parts of the configuration that may be incomplete even if their section is present.
    pub(crate) gaps: Vec<Gap>,
    pub(crate) document: Arc<Document<'a>>,
}

/// A well-formed XML document that is not yet converted to the typed model. Schema validation needs only this.
///
/// ```
/// use cib_model::schema::ValidationReport;
/// use cib_model::SourceFile;
/// use cib_model::cib::WellFormed;
///
/// let source = SourceFile::new("cib.xml", r#"<resources><primitive id="vip"/></resources>"#);
/// let text = WellFormed::read(&source).unwrap();
/// assert_eq!(ValidationReport::of(text.clone(), None, None).violations.len(), 1);
/// assert_eq!(text.parse().cib.primitives().count(), 1);
/// ```
#[derive(Debug, Clone)]
pub struct WellFormed<'a> {
    pub(crate) source: &'a SourceFile,
    pub(crate) root: Root,
    pub(crate) gaps: Vec<Gap>,
    pub(crate) document: Arc<Document<'a>>,
}

/// Parses a whole CIB or one of its sections.
///
/// Any other root element is kept as unknown: see [`Parsed::root`].
///
/// ```
/// use cib_model::{SourceFile, parse};
///
/// let source = SourceFile::new(
///     "cib.xml",
///     r#"<resources><primitive id="vip" class="ocf" type="IPaddr2"/></resources>"#,
/// );
/// let parsed = parse(&source)?;
/// let vip = parsed.cib.primitives().next().unwrap();
/// let id = vip.id.as_ref().unwrap();
/// assert_eq!(id.as_str(), "vip");
/// assert_eq!(source.slice(id.span()), "vip");
/// # Ok::<(), cib_model::XmlError>(())
/// ```
///
/// # Errors
///
/// Returns [`XmlError`] if the text is not well-formed or has a document type declaration.
pub fn parse(source: &SourceFile) -> Result<Parsed<'_>, XmlError> {
    let document = Document::parse(source).map_err(|error| recovery::cause(source, &error))?;
    Ok(WellFormed::new(source, document).parse())
}

impl<'a> WellFormed<'a> {
    /// Parses `source` as XML.
    ///
    /// # Errors
    ///
    /// Returns [`XmlRecovery`], with the syntax errors and the recovered text, if the text is not well-formed.
    pub fn read(source: &'a SourceFile) -> Result<Self, XmlRecovery> {
        let document = Document::parse(source);
        let document = document.map_err(|error| XmlRecovery::of_malformed(source, &error))?;
        Ok(Self::new(source, document))
    }

    fn new(source: &'a SourceFile, document: Document<'a>) -> Self {
        let tag = document.root().tag();
        let is_part = is_part(tag, source.text());
        Self {
            source,
            root: if is_part {
                Root::Section
            } else {
                Root::of_tag(tag)
            },
            gaps: Vec::new(),
            document: Arc::new(document),
        }
    }

    /// Converts the XML document to the typed CIB model.
    pub fn parse(self) -> Parsed<'a> {
        let Self {
            source,
            mut root,
            mut gaps,
            document,
        } = self;
        let node = document.root();
        let mut is_excerpt = false;
        let cib = match node.tag() {
            XPATH_QUERY => {
                let found = excerpt::read(pieces(node));
                is_excerpt = found.has_parts;
                if found.is_unknown {
                    root = Root::Unknown;
                }
                found.cib
            }
            "cib" => element::read(node, DepthLimit::MAX),
            "configuration" | "status" => wrap_in_parent::<Cib<'_>>(node),
            tag if is_part(tag, source.text()) => {
                is_excerpt = true;
                excerpt::read(vec![node]).cib
            }
            _ => Cib {
                configuration: Some(wrap_in_parent::<Configuration<'_>>(node)),
                ..Cib::default()
            },
        };
        if is_excerpt || has_omission(node) {
            gaps.extend(Gap::OF_EXCERPT);
        }
        Parsed {
            cib,
            root,
            root_tag: node.tag_span(),
            source,
            is_script: false,
            implied_release: None,
            gaps,
            document,
        }
    }

    /// Returns whether this part of the configuration may be incomplete in the document.
    pub(crate) fn has_gap(&self, gap: Gap) -> bool {
        self.gaps.contains(&gap)
    }
}

impl<'a> Parsed<'a> {
    /// Returns the XML document without the typed model.
    pub(crate) fn text(&self) -> WellFormed<'a> {
        WellFormed {
            source: self.source,
            root: self.root,
            gaps: self.gaps.clone(),
            document: Arc::clone(&self.document),
        }
    }
}

impl Parsed<'_> {
    /// Parses an edited copy of this document. The parts that are incomplete in this one stay incomplete.
    ///
    /// # Errors
    ///
    /// Returns an [`XmlError`] if the copy is not well-formed.
    pub fn parse_copy<'c>(&self, copy: &'c SourceFile) -> Result<Parsed<'c>, XmlError> {
        Ok(Parsed {
            is_script: self.is_script,
            implied_release: self.implied_release,
            gaps: self.gaps.clone(),
            ..parse(copy)?
        })
    }

    /// Returns whether this part of the configuration may be incomplete in the document.
    pub(crate) fn has_gap(&self, gap: Gap) -> bool {
        self.gaps.contains(&gap)
    }

    /// Returns whether the document may lack resources although it has their section.
    pub(crate) fn may_lack_resources(&self) -> bool {
        self.has_gap(Gap::Resources) || self.has_gap(Gap::Services)
    }

    /// Returns the values of all `id` attributes in the document. A new element must not use any of them.
    ///
    /// This includes unknown elements, and `id` attributes that are plain text in the schema.
    ///
    /// ```
    /// use cib_model::{SourceFile, parse};
    ///
    /// let source = SourceFile::new("cib.xml", r#"<cib><unknown id="a"><b id="c"/></unknown></cib>"#);
    /// assert!(parse(&source)?.ids().contains("c"));
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn ids(&self) -> BTreeSet<String> {
        self.id_values().collect()
    }

    /// Iterates over the values of all `id` attributes, in document order.
    pub(crate) fn id_values(&self) -> impl Iterator<Item = String> {
        let nodes = self.document.root().walk().map(|(_, node)| node);
        let attributes = nodes.flat_map(Node::attributes);
        let ids = attributes.filter(|attribute| attribute.name == "id");
        ids.map(|id| id.value.into_owned())
    }

    /// Returns the `<configuration>` section, if any, as untyped elements in document order.
    ///
    /// ```
    /// use cib_model::{SourceFile, parse};
    ///
    /// let text = "<cib><configuration><!-- x --><nodes/><b/></configuration></cib>";
    /// let source = SourceFile::new("cib.xml", text);
    /// let parsed = parse(&source)?;
    /// let configuration = parsed.raw_configuration().unwrap();
    /// let places = configuration.nodes.iter().map(|node| (&*node.tag, node.place.index));
    /// assert_eq!(places.collect::<Vec<_>>(), [("configuration", 0), ("nodes", 1), ("b", 2)]);
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn raw_configuration(&self) -> Option<RawElement<'_>> {
        let root = self.document.root();
        let configuration = match root.tag() {
            "cib" => root.children().find(|child| child.tag() == "configuration"),
            "configuration" => Some(root),
            _ => None,
        };
        configuration.map(RawElement::read)
    }

    /// Returns the ids that the configuration defines, without references to other elements and without the status
    /// section.
    pub(crate) fn configured_ids(&self) -> BTreeSet<String> {
        let nodes = self.configured().map(|(_, node)| node);
        let own = nodes.filter(|node| !REFERENCE_ELEMENTS.contains(&node.tag()));
        let attributes = own.flat_map(Node::attributes);
        let ids = attributes.filter(|attribute| attribute.name == "id");
        ids.map(|id| id.value.into_owned()).collect()
    }

    /// Iterates over all elements outside `<status>` in document order, each with its depth.
    pub(crate) fn configured(&self) -> impl Iterator<Item = (u32, Node<'_, '_>)> {
        let mut status = None;
        self.document.root().walk().filter(move |(depth, node)| {
            if status.is_some_and(|outer| *depth <= outer) {
                status = None;
            }
            if node.tag() == "status" && status.is_none() {
                status = Some(*depth);
            }
            status.is_none()
        })
    }
}

/// Elements whose `id` attribute is a reference to another element.
pub(crate) const REFERENCE_ELEMENTS: [&str; 4] = ["obj_ref", "resource_ref", "role", "role_ref"];

/// Wraps `node` in a default parent element that is not in the source.
fn wrap_in_parent<'a, E: element::Element<'a>>(node: Node<'_, 'a>) -> E {
    let mut parent = E::default();
    if !parent.take_child(node, DepthLimit::MAX) {
        let unknown = RawElement::read(node);
        parent.extra_mut().elements.push(unknown);
    }
    parent
}

/// Returns whether a document has a mark such as `...` in place of some elements.
fn has_omission(root: Node<'_, '_>) -> bool {
    root.texts().any(|text| is_omission(&text))
}
