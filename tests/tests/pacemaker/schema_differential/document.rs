//! A mutable XML tree that keeps values and text exactly as written.

/// An XML tree whose elements are identified by index. The root is 0.
#[derive(Debug, Clone)]
pub(crate) struct Document(Vec<Element>);

#[derive(Debug, Clone)]
pub(crate) struct Element {
    pub(crate) tag: String,
    /// The names and the escaped values.
    pub(crate) attributes: Vec<(String, String)>,
    pub(crate) content: Vec<Content>,
}

#[derive(Debug, Clone)]
pub(crate) enum Content {
    Child(usize),
    /// Text, a comment or a processing instruction, as written.
    Raw(String),
}

/// A part of a document that minimization can remove.
pub(crate) enum Part {
    Element(usize),
    /// An element, and the index of one of its attributes.
    Attribute(usize, usize),
    /// An element, and an index into its content.
    Raw(usize, usize),
}

pub(crate) const ROOT: usize = 0;

impl Element {
    pub(crate) fn value(&self, name: &str) -> Option<&str> {
        let found = self.attributes.iter().find(|(known, _)| known == name);
        found.map(|(_, value)| value.as_str())
    }

    /// Sets an attribute, replacing any existing value.
    pub(crate) fn set(&mut self, name: &str, value: impl Into<String>) {
        match self.attributes.iter_mut().find(|(known, _)| known == name) {
            Some((_, old)) => *old = value.into(),
            None => self.attributes.push((name.to_owned(), value.into())),
        }
    }
}

impl Document {
    pub(crate) fn new(root: &str) -> Self {
        let mut document = Self(Vec::new());
        document.add(root);
        document
    }

    /// Parses a document, dropping its comments.
    pub(crate) fn read(text: &str) -> Self {
        let xml = roxmltree::Document::parse(text).unwrap();
        let mut document = Self::new(xml.root_element().tag_name().name());
        let mut open = vec![(xml.root_element(), ROOT)];
        while let Some((node, at)) = open.pop() {
            for attribute in node.attributes() {
                document
                    .at(at)
                    .set(attribute.name(), escaped(attribute.value()));
            }
            for child in node.children().filter(|child| !child.is_comment()) {
                let content = if child.is_element() {
                    let number = document.add(child.tag_name().name());
                    open.push((child, number));
                    Content::Child(number)
                } else {
                    Content::Raw(escaped(child.text().unwrap_or_default()))
                };
                document.at(at).content.push(content);
            }
        }
        document
    }

    /// Creates a detached element, and returns its index.
    pub(crate) fn add(&mut self, tag: &str) -> usize {
        self.0.push(Element {
            tag: tag.to_owned(),
            attributes: Vec::new(),
            content: Vec::new(),
        });
        self.0.len() - 1
    }

    pub(crate) fn at(&mut self, element: usize) -> &mut Element {
        &mut self.0[element]
    }

    pub(crate) fn element(&self, element: usize) -> &Element {
        &self.0[element]
    }

    pub(crate) fn children(&self, element: usize) -> Vec<usize> {
        let content = self.0[element].content.iter();
        let child = content.filter_map(|content| match content {
            Content::Child(child) => Some(*child),
            Content::Raw(_) => None,
        });
        child.collect()
    }

    /// Returns an element and its descendants in document order.
    pub(crate) fn subtree(&self, element: usize) -> Vec<usize> {
        self.subtree_except(element, "")
    }

    /// Works like [`subtree`](Self::subtree), but does not descend into elements with this tag.
    pub(crate) fn subtree_except(&self, element: usize, tag: &str) -> Vec<usize> {
        let mut found = Vec::new();
        let mut open = vec![element];
        while let Some(element) = open.pop() {
            found.push(element);
            if self.0[element].tag != tag {
                open.extend(self.children(element).into_iter().rev());
            }
        }
        found
    }

    /// Returns an element's parent, and its index in the parent's content.
    pub(crate) fn position_in_parent(&self, element: usize) -> Option<(usize, usize)> {
        self.subtree(ROOT).into_iter().find_map(|parent| {
            let content = &self.0[parent].content;
            let is_here =
                |content: &Content| matches!(content, Content::Child(it) if *it == element);
            content.iter().position(is_here).map(|at| (parent, at))
        })
    }

    pub(crate) fn detach(&mut self, element: usize) {
        if let Some((parent, at)) = self.position_in_parent(element) {
            self.0[parent].content.remove(at);
        }
    }

    /// Creates a detached deep copy of an element.
    pub(crate) fn copy(&mut self, element: usize) -> usize {
        let mut copy = self.0[element].clone();
        for content in &mut copy.content {
            if let Content::Child(child) = content {
                *child = self.copy(*child);
            }
        }
        self.0.push(copy);
        self.0.len() - 1
    }

    /// Returns the values of the matching attributes on these elements.
    pub(crate) fn values<'a>(
        &'a self,
        elements: &'a [usize],
        mut is_meant: impl FnMut(&str) -> bool + 'a,
    ) -> impl Iterator<Item = &'a str> {
        let attributes = elements
            .iter()
            .flat_map(|element| &self.0[*element].attributes);
        attributes
            .filter(move |(name, _)| is_meant(name))
            .map(|(_, value)| value.as_str())
    }

    pub(crate) fn text(&self) -> String {
        let mut text = String::new();
        self.write(ROOT, &mut text);
        text
    }

    fn write(&self, element: usize, text: &mut String) {
        let Element {
            tag,
            attributes,
            content,
        } = &self.0[element];
        text.extend(["<", tag]);
        for (name, value) in attributes {
            text.extend([" ", name, "=\"", value, "\""]);
        }
        if content.is_empty() {
            text.push_str("/>");
            return;
        }
        text.push('>');
        for content in content {
            match content {
                Content::Child(child) => self.write(*child, text),
                Content::Raw(raw) => text.push_str(raw),
            }
        }
        text.extend(["</", tag, ">"]);
    }

    /// Returns the removable parts, largest first. Namespace prefix declarations are kept, because they may be needed.
    pub(crate) fn parts(&self) -> Vec<Part> {
        let mut parts = Vec::new();
        for element in self.subtree(ROOT) {
            if element != ROOT {
                parts.push((self.subtree(element).len(), Part::Element(element)));
            }
            let Element {
                attributes,
                content,
                ..
            } = &self.0[element];
            let droppable = |at: &usize| !attributes[*at].0.starts_with("xmlns:");
            let attributes = (0..attributes.len()).filter(droppable);
            parts.extend(attributes.map(|at| (1, Part::Attribute(element, at))));
            let is_raw = |at: &usize| matches!(content[*at], Content::Raw(_));
            let raws = (0..content.len()).filter(is_raw);
            parts.extend(raws.map(|at| (1, Part::Raw(element, at))));
        }
        parts.sort_by_key(|(size, _)| std::cmp::Reverse(*size));
        parts.into_iter().map(|(_, part)| part).collect()
    }

    pub(crate) fn without(&self, part: &Part) -> Self {
        let mut reduced = self.clone();
        match *part {
            Part::Element(element) => reduced.detach(element),
            Part::Attribute(element, at) => {
                reduced.0[element].attributes.remove(at);
            }
            Part::Raw(element, at) => {
                reduced.0[element].content.remove(at);
            }
        }
        reduced
    }
}

fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match character {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\r' => escaped.push_str("&#13;"),
            other => escaped.push(other),
        }
    }
    escaped
}
