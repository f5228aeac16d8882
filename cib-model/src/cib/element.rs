//! The parts common to all CIB elements, and the macros that generate their parsing and writing code.

use crate::cib::attr::Attr;
use crate::cib::write::Writer;
use crate::text::{SourceFile, Span};
use crate::value::Text;
use crate::xml::{Content, Node, RawAttr};

/// The location of an element in the source. All values compare equal, so that elements are compared by content only.
#[derive(Clone, Copy)]
pub struct ElementSpans {
    /// The name in the start tag.
    pub tag: Span,
    /// From the `<` of the start tag to the `>` of the end tag.
    pub whole: Span,
    /// The number of sibling elements and comments before this element. Pacemaker's patches call it `position`.
    pub index: u32,
}

impl Default for ElementSpans {
    fn default() -> Self {
        Self {
            tag: Span::NONE,
            whole: Span::NONE,
            index: 0,
        }
    }
}

impl PartialEq for ElementSpans {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for ElementSpans {}

impl std::fmt::Debug for ElementSpans {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "@ {:?}", self.whole)
    }
}

/// The content of an element that has no typed field, kept so that parsing loses nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Extra<'a> {
    /// Attributes that no schema version allows on this element.
    pub attributes: Vec<RawAttribute<'a>>,
    /// Child elements that no schema version allows here, or that occur too often.
    pub elements: Vec<RawElement<'a>>,
    /// Text content other than whitespace.
    pub text: Vec<Attr<'a>>,
}

/// An untyped attribute: its name and value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RawAttribute<'a> {
    /// The attribute name, including any namespace prefix.
    pub name: std::borrow::Cow<'a, str>,
    /// The attribute value.
    pub value: Attr<'a>,
}

/// An untyped XML element with all its descendants.
///
/// It is stored as a flat list, so that deep nesting cannot overflow the stack.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RawElement<'a> {
    /// The element itself at depth 0, then its descendants in document order.
    pub nodes: Vec<RawNode<'a>>,
}

/// One element of a [`RawElement`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RawNode<'a> {
    /// The nesting depth, relative to the outermost element.
    pub depth: u32,
    /// The element name, including any namespace prefix.
    pub tag: std::borrow::Cow<'a, str>,
    /// The attributes in source order.
    pub attributes: Vec<RawAttribute<'a>>,
    /// Text content other than whitespace.
    pub text: Vec<Attr<'a>>,
    /// The location of the element in the source.
    pub place: ElementSpans,
}

impl<'a> RawElement<'a> {
    pub(crate) fn read(node: Node<'_, 'a>) -> Self {
        let nodes = node.walk().map(|(depth, node)| RawNode {
            depth,
            tag: node.tag().into(),
            attributes: node
                .attributes()
                .map(|raw| RawAttribute::from_raw(raw, node.source()))
                .collect(),
            text: node
                .content()
                .filter_map(|content| match content {
                    Content::Text(content, span) => Some(text_attr(content, span)),
                    Content::Element(_) => None,
                })
                .collect(),
            place: spans_of(node),
        });
        Self {
            nodes: nodes.collect(),
        }
    }

    /// Returns the element's name as written.
    pub fn tag(&self) -> &str {
        self.nodes.first().map_or("", |node| &node.tag)
    }

    /// Returns the location of the element in the source.
    pub fn place(&self) -> ElementSpans {
        self.nodes
            .first()
            .map_or_else(ElementSpans::default, |node| node.place)
    }

    /// Serializes the element as XML, formatted like the output of `cibadmin --query`.
    pub fn to_xml(&self) -> String {
        let mut out = Writer::new();
        self.write(&mut out);
        out.finish()
    }

    pub(crate) fn write(&self, out: &mut Writer) {
        let mut open: u32 = 0;
        for node in &self.nodes {
            while open > node.depth {
                out.end();
                open -= 1;
            }

            out.start(&node.tag);
            open += 1;
            for attribute in &node.attributes {
                out.attribute(&attribute.name, attribute.value.as_str());
            }
            for content in &node.text {
                out.text(content.as_str());
            }
        }

        for _ in 0..open {
            out.end();
        }
    }
}

impl<'a> RawAttribute<'a> {
    fn from_raw(raw: RawAttr<'a>, source: &'a SourceFile) -> Self {
        Self {
            name: raw.name.into(),
            value: Attr::from_raw(raw, source),
        }
    }
}

/// A typed CIB element. Only [`elements!`] implements this trait.
pub(crate) trait Element<'a>: Default {
    fn place_mut(&mut self) -> &mut ElementSpans;
    fn extra(&self) -> &Extra<'a>;
    fn extra_mut(&mut self) -> &mut Extra<'a>;
    /// Stores the attribute in its field, or returns it if the element has no such field.
    fn take_attribute(&mut self, attr: RawAttr<'a>, source: &'a SourceFile) -> Option<RawAttr<'a>>;
    /// Parses the child into its field. Returns `false` if the child is not allowed here.
    fn take_child(&mut self, node: Node<'_, 'a>, depth_limit: DepthLimit) -> bool;
    fn write_attributes(&self, out: &mut Writer);
    fn write_children(&self, out: &mut Writer);
}

/// The remaining nesting depth for typed elements. Only rules can nest recursively. Elements beyond the limit are kept
/// as [`RawElement`]s, so that they cannot overflow the stack.
#[derive(Clone, Copy)]
pub(crate) struct DepthLimit(u8);

impl DepthLimit {
    pub(crate) const MAX: Self = Self(64);

    pub(crate) fn descend(self) -> Option<Self> {
        self.0.checked_sub(1).map(Self)
    }
}

// Not inlined into the parent's parser: few documents contain every kind of element.
#[inline(never)]
pub(crate) fn read<'a, E: Element<'a>>(node: Node<'_, 'a>, depth_limit: DepthLimit) -> E {
    let mut element = E::default();
    *element.place_mut() = spans_of(node);
    for attr in node.attributes() {
        if let Some(unknown) = element.take_attribute(attr, node.source()) {
            let unknown = RawAttribute::from_raw(unknown, node.source());
            element.extra_mut().attributes.push(unknown);
        }
    }

    for content in node.content() {
        match content {
            Content::Element(child) => {
                let known = depth_limit
                    .descend()
                    .is_some_and(|depth_limit| element.take_child(child, depth_limit));
                if !known {
                    let unknown = RawElement::read(child);
                    element.extra_mut().elements.push(unknown);
                }
            }
            Content::Text(content, span) => element.extra_mut().text.push(text_attr(content, span)),
        }
    }
    element
}

/// Pushes `element`, first reserving exact capacity for all siblings of `node` with these tags. Most lists have one
/// element, and `Vec`'s minimum capacity of four would double the memory that a document needs.
pub(crate) fn push_child<T>(list: &mut Vec<T>, tags: &[&str], node: Node<'_, '_>, element: T) {
    if list.is_empty() {
        list.reserve_exact(1 + node.count_following_siblings(tags));
    }
    list.push(element);
}

pub(crate) fn write<'a, E: Element<'a>>(element: &E, tag: &str, out: &mut Writer) {
    out.start(tag);
    element.write_attributes(out);
    let extra = element.extra();
    for attribute in &extra.attributes {
        out.attribute(&attribute.name, attribute.value.as_str());
    }
    for content in &extra.text {
        out.text(content.as_str());
    }
    element.write_children(out);
    for child in &extra.elements {
        child.write(out);
    }
    out.end();
}

pub(crate) fn spans_of(node: Node<'_, '_>) -> ElementSpans {
    ElementSpans {
        tag: node.tag_span(),
        whole: node.span(),
        index: node.index(),
    }
}

fn text_attr(content: std::borrow::Cow<'_, str>, span: Span) -> Attr<'_, Text> {
    Attr::with_spans(content, span, span)
}

/// Declares element structs with their attributes and children, and generates the code that parses and writes them.
///
/// A child is declared as `one` (a second occurrence is kept as unknown, since the schema forbids it), `many` of one
/// tag, or `any` of several tags whose relative order is preserved ([`choice!`]).
macro_rules! elements {
    ($(
        $(#[$doc:meta])*
        $name:ident {
            attributes { $( $(#[$attr_doc:meta])* $attr:ident: $scalar:ty = $attr_tag:literal, )* }
            children { $( $(#[$child_doc:meta])* $child:ident: $kind:ident $child_type:ident $(= $child_tag:literal)?, )* }
        }
    )*) => { $(
        $(#[$doc])*
        #[derive(Debug, Clone, Default, PartialEq, Eq)]
        pub struct $name<'a> {
            $(
                #[doc = concat!("The attribute `", $attr_tag, "`.")]
                $(#[$attr_doc])*
                pub $attr: Option<$crate::cib::attr::Attr<'a, $scalar>>,
            )*
            $(
                $(#[doc = concat!("The children `<", $child_tag, ">`.")])?
                $(#[$child_doc])*
                pub $child: $crate::cib::element::elements!(@type $kind $child_type),
            )*
            /// The location of the element in the source.
            pub place: $crate::cib::element::ElementSpans,
            /// Attributes, children and text that no schema version allows here.
            pub extra: $crate::cib::element::Extra<'a>,
        }

        impl $name<'_> {
            /// Serializes this element as XML with the name `tag`, formatted like the output of `cibadmin --query`.
            pub fn to_xml(&self, tag: &str) -> String {
                let mut out = $crate::cib::write::Writer::new();
                $crate::cib::element::write(self, tag, &mut out);
                out.finish()
            }
        }

        impl<'a> $crate::cib::element::Element<'a> for $name<'a> {
            fn place_mut(&mut self) -> &mut $crate::cib::element::ElementSpans {
                &mut self.place
            }

            fn extra(&self) -> &$crate::cib::element::Extra<'a> {
                &self.extra
            }

            fn extra_mut(&mut self) -> &mut $crate::cib::element::Extra<'a> {
                &mut self.extra
            }

            fn take_attribute(
                &mut self,
                attr: $crate::xml::RawAttr<'a>,
                source: &'a $crate::text::SourceFile,
            ) -> Option<$crate::xml::RawAttr<'a>> {
                let _ = source;
                match attr.name {
                    $(
                        $attr_tag => {
                            self.$attr = Some($crate::cib::attr::Attr::from_raw(attr, source));
                            None
                        }
                    )*
                    _ => Some(attr),
                }
            }

            fn take_child(&mut self, node: $crate::xml::Node<'_, 'a>, depth_limit: $crate::cib::element::DepthLimit) -> bool {
                let _ = (node, depth_limit);
                $( $crate::cib::element::elements!(@take $kind $child_type self.$child, node, depth_limit $(, $child_tag)?); )*
                false
            }

            fn write_attributes(&self, out: &mut $crate::cib::write::Writer) {
                let _ = out;
                $( out.optional($attr_tag, self.$attr.as_ref()); )*
            }

            fn write_children(&self, out: &mut $crate::cib::write::Writer) {
                let _ = out;
                $( $crate::cib::element::elements!(@write $kind self.$child, out $(, $child_tag)?); )*
            }
        }
    )* };

    (@type one $type:ident) => { Option<$type<'a>> };
    (@type many $type:ident) => { Vec<$type<'a>> };
    (@type any $type:ident) => { Vec<$type<'a>> };

    (@take one $type:ident $field:expr, $node:expr, $depth_limit:expr, $tag:literal) => {
        if $node.tag() == $tag && $field.is_none() {
            $field = Some($crate::cib::element::read($node, $depth_limit));
            return true;
        }
    };
    (@take many $type:ident $field:expr, $node:expr, $depth_limit:expr, $tag:literal) => {
        if $node.tag() == $tag {
            $crate::cib::element::push_child(&mut $field, &[$tag], $node, $crate::cib::element::read($node, $depth_limit));
            return true;
        }
    };
    (@take any $type:ident $field:expr, $node:expr, $depth_limit:expr) => {
        if let Some(child) = $type::read($node, $depth_limit) {
            $crate::cib::element::push_child(&mut $field, $type::TAGS, $node, child);
            return true;
        }
    };

    (@write one $field:expr, $out:expr, $tag:literal) => {
        if let Some(child) = &$field {
            $crate::cib::element::write(child, $tag, $out);
        }
    };
    (@write many $field:expr, $out:expr, $tag:literal) => {
        for child in &$field {
            $crate::cib::element::write(child, $tag, $out);
        }
    };
    (@write any $field:expr, $out:expr) => {
        for child in &$field {
            child.write($out);
        }
    };
}

/// Declares an enum of elements that may appear in any order.
macro_rules! choice {
    ($(
        $(#[$doc:meta])*
        $name:ident { $( $(#[$variant_doc:meta])* $variant:ident($type:ident) = $tag:literal, )* }
    )*) => { $(
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq)]
        #[allow(
            clippy::large_enum_variant,
            reason = "most elements of a kind are of its largest variant"
        )]
        pub enum $name<'a> {
            $(
                #[doc = concat!("`<", $tag, ">`")]
                $(#[$variant_doc])*
                $variant($type<'a>),
            )*
        }

        impl<'a> $name<'a> {
            /// The element names of all variants.
            pub const TAGS: &'static [&'static str] = &[$( $tag, )*];

            /// Returns the element's name.
            pub fn tag(&self) -> &'static str {
                match self { $( Self::$variant(_) => $tag, )* }
            }

            /// Returns the location of the element in the source.
            pub fn place(&self) -> $crate::cib::element::ElementSpans {
                match self { $( Self::$variant(element) => element.place, )* }
            }

            fn read(node: $crate::xml::Node<'_, 'a>, depth_limit: $crate::cib::element::DepthLimit) -> Option<Self> {
                match node.tag() {
                    $( $tag => Some(Self::$variant($crate::cib::element::read(node, depth_limit))), )*
                    _ => None,
                }
            }

            fn write(&self, out: &mut $crate::cib::write::Writer) {
                match self { $( Self::$variant(element) => $crate::cib::element::write(element, $tag, out), )* }
            }
        }
    )* };
}

pub(crate) use choice;
pub(crate) use elements;
