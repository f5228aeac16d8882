//! XML to a model. Content never makes it fail, and nothing that is read is dropped.

mod excerpt;

use std::collections::BTreeSet;
use std::sync::Arc;

pub(crate) use excerpt::pieces;

use crate::cib::element::{self, RawElement, Room};
use crate::cib::elements::document::{Cib, Configuration};
use crate::cib::gap::Gap;
use crate::text::{SourceFile, Span};
use crate::xml::root::{XPATH_QUERY, is_part};
use crate::xml::{Content, Document, Root, XmlError, XmlRecovery, recovery};

/// A document as it was read.
#[derive(Debug)]
pub struct Parsed<'a> {
    /// What the document says.
    pub cib: Cib<'a>,
    /// Which part of a CIB the document is.
    pub root: Root,
    /// The name in the first start tag: the place of what concerns the document as a whole.
    pub root_tag: Span,
    /// The text that it was read from.
    pub source: &'a SourceFile,
    /// What the configuration may have and the document lacks, although it has the section.
    pub(crate) gaps: Vec<Gap>,
    pub(crate) document: Arc<Document<'a>>,
}

/// A well-formed text, whatever it says: all that a schema asks for.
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

/// Reads a configuration: a whole CIB, or one section of one.
///
/// A root element that is neither is kept as unknown: see [`Parsed::root`].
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
/// [`XmlError`] where the text is not well-formed, or has a document type declaration.
pub fn parse(source: &SourceFile) -> Result<Parsed<'_>, XmlError> {
    let document = Document::parse(source).map_err(|error| recovery::cause(source, &error))?;
    Ok(WellFormed::new(source, document).parse())
}

/// The same for whoever also wants what can be read of a text that is not well-formed.
///
/// # Errors
///
/// [`XmlRecovery`] has the causes, and the rest.
pub fn parse_or_salvage(source: &SourceFile) -> Result<Parsed<'_>, XmlRecovery> {
    WellFormed::read(source).map(WellFormed::parse)
}

impl<'a> WellFormed<'a> {
    /// Reads a text as XML.
    ///
    /// # Errors
    ///
    /// [`XmlRecovery`] has the causes why it is not well-formed, and what can be read of it.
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

    /// The configuration that the text is.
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
            "cib" => element::read(node, Room::FULL),
            "configuration" | "status" => section_of::<Cib<'_>>(node),
            tag if is_part(tag, source.text()) => {
                is_excerpt = true;
                excerpt::read(vec![node]).cib
            }
            _ => Cib {
                configuration: Some(section_of::<Configuration<'_>>(node)),
                ..Cib::default()
            },
        };
        if is_excerpt {
            gaps.extend(Gap::OF_EXCERPT);
        }
        Parsed {
            cib,
            root,
            root_tag: node.tag_span(),
            source,
            gaps,
            document,
        }
    }

    /// Whether there may be more of this in the configuration than in the text.
    pub(crate) fn has_gap(&self, gap: Gap) -> bool {
        self.gaps.contains(&gap)
    }
}

impl<'a> Parsed<'a> {
    /// The text alone.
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
    /// Whether there may be more of this in the configuration than in the document.
    pub(crate) fn has_gap(&self, gap: Gap) -> bool {
        self.gaps.contains(&gap)
    }

    /// Every value of an attribute `id`, on whatever element: what the id of a new element must not be.
    ///
    /// Where the model has no field for an element, or `id` is plain text, its value is here all the same.
    ///
    /// ```
    /// use cib_model::{SourceFile, parse};
    ///
    /// let source = SourceFile::new("cib.xml", r#"<cib><unknown id="a"><b id="c"/></unknown></cib>"#);
    /// assert!(parse(&source)?.ids().contains("c"));
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn ids(&self) -> BTreeSet<String> {
        let nodes = self.document.root().walk().map(|(_, node)| node);
        let attributes = nodes.flat_map(crate::xml::Node::attributes);
        let ids = attributes.filter(|attribute| attribute.name == "id");
        ids.map(|id| id.value.into_owned()).collect()
    }

    /// The section `<configuration>` as it stands, in the order of the text, whatever the model knows of it; none where
    /// there is none.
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
        let mut children = root.content().filter_map(|content| match content {
            Content::Element(child) => Some(child),
            Content::Text(..) => None,
        });
        let configuration = match root.tag() {
            "cib" => children.find(|child| child.tag() == "configuration"),
            "configuration" => Some(root),
            _ => None,
        };
        configuration.map(RawElement::read)
    }

    /// The ids of what is configured: not those by which an element refers to another, nor those of the status.
    pub(crate) fn configured_ids(&self) -> BTreeSet<String> {
        let nodes = self.configured().map(|(_, node)| node);
        let own = nodes.filter(|node| !REFERRING.contains(&node.tag()));
        let attributes = own.flat_map(crate::xml::Node::attributes);
        let ids = attributes.filter(|attribute| attribute.name == "id");
        ids.map(|id| id.value.into_owned()).collect()
    }

    /// All elements but those of the status, in the order of the document, each with its depth.
    pub(crate) fn configured(&self) -> impl Iterator<Item = (u32, crate::xml::Node<'_, '_>)> {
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

/// Elements whose `id` may be that of another.
pub(crate) const REFERRING: [&str; 4] = ["obj_ref", "resource_ref", "role", "role_ref"];

/// An element that is not in the text around a child that is.
fn section_of<'a, E: element::Element<'a>>(node: crate::xml::Node<'_, 'a>) -> E {
    let mut parent = E::default();
    if !parent.take_child(node, Room::FULL) {
        let unknown = RawElement::read(node);
        parent.extra_mut().elements.push(unknown);
    }
    parent
}
