//! Parses XML into nodes with spans, and recovers from syntax errors. Only this module uses roxmltree.
//!
//! [`XmlRecovery`] explains why a text is not well-formed. Where it can, it also makes a corrected copy whose spans map back to
//! the original, so that the rest of the file can still be checked.
//!
//! ```
//! use cib_model::SourceFile;
//! use cib_model::xml::XmlRecovery;
//!
//! let source = SourceFile::new("cib.xml", r#"<nodes><node id="1" uname="a&b"/></nodes>"#);
//! let recovery = XmlRecovery::of(&source);
//! assert_eq!(recovery.flaws().len(), 1);
//! ```

pub(crate) mod comment;
pub(crate) mod declaration;
mod error;
mod node;
pub(crate) mod recovery;
pub(crate) mod root;
mod tree;
pub(crate) mod unloadable;
pub(crate) mod xpath;

use std::sync::Arc;

pub use comment::Comment;
pub(crate) use error::RawXmlError;
pub use error::XmlError;
pub(crate) use node::{Content, Node, RawAttr};
pub use recovery::XmlRecovery;
pub use root::Root;
pub(crate) use tree::Document;
use tree::Tree;
pub use xpath::{XpathProblem, xpath_problem, xpath_steps};

use crate::text::{SourceFile, Span, limits};

/// The attribute name that declares an XML namespace.
const NAMESPACE: &str = "xmlns";

/// The whitespace characters of XML. A no-break space is not one of them.
pub(crate) const XML_WHITESPACE: [char; 4] = [' ', '\t', '\r', '\n'];

impl<'a> Document<'a> {
    fn new(source: &'a SourceFile, tree: Arc<Tree>) -> Self {
        let text = source.text();
        Self { source, text, tree }
    }

    /// Parses `source`, unless it has its tree already. A document type declaration is rejected, so that no entity is ever
    /// expanded.
    pub(crate) fn parse(source: &'a SourceFile) -> Result<Self, RawXmlError> {
        let cached = source.xml_tree().clone();
        if let Some(tree) = cached.and_then(|tree| tree.downcast().ok()) {
            return Ok(Self::new(source, tree));
        }

        let parsed = Self::parse_with(source, roxmltree::ParsingOptions::default())?;
        let tree = Arc::new(Tree::new(&parsed));
        *source.xml_tree() = Some(tree.clone());
        Ok(Self::new(source, tree))
    }

    /// Checks that `source` is well-formed, and returns the name of its root element.
    pub(crate) fn check(source: &'a SourceFile) -> Result<&'a str, RawXmlError> {
        Self::parse(source).map(|document| document.root().tag())
    }

    /// Parses `source`, allowing a document type declaration, which agent metadata has. External DTDs are not loaded.
    /// Entity declarations are rejected: no agent needs them, and they can expand a small text to any size.
    pub(crate) fn parse_with_type_declaration(source: &'a SourceFile) -> Result<Self, XmlError> {
        const ENTITY: &str = "<!ENTITY";
        if let Some(start) = source.text().find(ENTITY) {
            return Err(XmlError {
                message: "entity declarations are not supported".to_owned(),
                span: Span::from_range(&(start..start + ENTITY.len())),
            });
        }
        let options = roxmltree::ParsingOptions {
            allow_dtd: true,
            ..roxmltree::ParsingOptions::default()
        };
        let parsed = Self::parse_with(source, options).map_err(|error| error.explained(source))?;
        Ok(Self::new(source, Arc::new(Tree::new(&parsed))))
    }

    fn parse_with(
        source: &'a SourceFile,
        options: roxmltree::ParsingOptions<'a>,
    ) -> Result<roxmltree::Document<'a>, RawXmlError> {
        let text = source.text();
        let mut namespaces = memchr::memmem::find_iter(text.as_bytes(), NAMESPACE);
        let document = if namespaces.nth(limits::NAMESPACES).is_some() {
            Err(roxmltree::Error::NamespacesLimitReached)
        } else {
            roxmltree::Document::parse_with_options(text, options)
        };
        let document = document.map_err(|error| RawXmlError::new(source, error))?;
        match declaration::encoding_problem(source) {
            Some((problem, span)) => Err(RawXmlError::of_encoding(problem, span)),
            None => Ok(document),
        }
    }

    /// Parses `source` and returns its XML comments.
    #[cfg(feature = "readers")]
    pub(crate) fn comments(source: &'a SourceFile) -> Result<Vec<Comment<'a>>, RawXmlError> {
        let text = source.text();
        let parsed = Self::parse_with(source, roxmltree::ParsingOptions::default())?;
        let comments = parsed
            .root()
            .descendants()
            .filter(roxmltree::Node::is_comment);
        let comments = comments.filter_map(|node| {
            let range = node.range();
            let inside = range.start + "<!--".len()..range.end.checked_sub("-->".len())?;
            Some(Comment {
                text: text.get(inside.clone())?,
                span: Span::from_range(&inside),
                covers: node
                    .next_sibling_element()
                    .map(|next| Span::from_range(&next.range())),
            })
        });
        Ok(comments.collect())
    }
}

/// Returns whether a byte is XML whitespace ([`XML_WHITESPACE`]).
pub(crate) fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\r' | b'\n')
}
