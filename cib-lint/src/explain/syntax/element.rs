//! An element of an example, and the parts of it that crm and pcs write alike.

use cib_model::cib::RawNode;

/// Quotes a value for one of the tools.
pub(super) type Quote = fn(&str) -> String;

/// An XML element with its descendants.
#[derive(Clone, Copy)]
pub(super) struct Element<'t> {
    node: &'t RawNode<'t>,
    descendants: &'t [RawNode<'t>],
}

impl<'t> Element<'t> {
    /// Returns the element of the first node. The other nodes must be its descendants.
    pub(super) fn new(nodes: &'t [RawNode<'t>]) -> Option<Self> {
        let (node, descendants) = nodes.split_first()?;
        Some(Self { node, descendants })
    }

    pub(super) fn tag(self) -> &'t str {
        &self.node.tag
    }

    pub(super) fn children(self) -> impl Iterator<Item = Self> {
        let depth = self.node.depth + 1;
        let subtrees = self.descendants.chunk_by(move |_, next| next.depth > depth);
        subtrees.filter_map(Self::new)
    }

    pub(super) fn is_empty(self) -> bool {
        self.descendants.is_empty()
    }

    fn attributes(self) -> impl Iterator<Item = (&'t str, &'t str)> {
        let attributes = self.node.attributes.iter();
        attributes.map(|it| (&*it.name, it.value.as_str()))
    }

    pub(super) fn get(self, name: &str) -> Option<&'t str> {
        Some(self.attributes().find(|(own, _)| *own == name)?.1)
    }

    /// Returns whether the element has no text, and no attributes but `id` and these.
    pub(super) fn has_only(self, names: &[&str]) -> bool {
        let mut own = self.attributes();
        self.node.text.is_empty() && own.all(|(name, _)| name == "id" || names.contains(&name))
    }

    /// Returns the attributes other than `id` and `except`, as `name=value`.
    pub(super) fn options(self, except: &[&str], quote: Quote) -> Vec<String> {
        self.attributes()
            .filter(|(name, _)| *name != "id" && !except.contains(name))
            .map(|(name, value)| format!("{name}={}", quote(value)))
            .collect()
    }

    /// Returns `keyword` and the pairs of an nvset, as `name=value`. `None` if the set is empty, or has a rule or score.
    pub(super) fn pairs(self, keyword: &str, quote: Quote) -> Option<Vec<String>> {
        let pair = |pair: Self| {
            (pair.tag() == "nvpair" && pair.has_only(&["name", "value"])).then_some(())?;
            let (name, value) = (pair.get("name")?, pair.get("value")?);
            Some(format!("{name}={}", quote(value)))
        };
        let mut pairs: Vec<_> = self.children().map(pair).collect::<Option<_>>()?;
        let first = pairs.first_mut()?;
        *first = String::from(format!("{keyword} {first}").trim_start());
        self.has_only(&[]).then_some(pairs)
    }

    /// Returns the agent of a primitive, such as `ocf:heartbeat:IPaddr2`.
    pub(super) fn agent(self) -> Option<String> {
        let (class, kind) = (self.get("class")?, self.get("type")?);
        let agent = match self.get("provider") {
            Some(provider) => format!("{class}:{provider}:{kind}"),
            None => format!("{class}:{kind}"),
        };
        self.has_only(&["class", "provider", "type"])
            .then_some(agent)
    }

    /// Returns each operation of an `operations` element, such as `op monitor interval=10s`.
    pub(super) fn operations(self, quote: Quote) -> Option<Vec<String>> {
        let operation = |op: Self| {
            let options = op.options(&["name"], quote).join(" ");
            let text = format!("op {} {options}", op.get("name")?);
            op.is_empty().then_some(text)
        };
        self.has_only(&[]).then_some(())?;
        self.children().map(operation).collect()
    }

    /// Returns the condition of a rule that only tests node attributes, such as `#uname eq node1`.
    pub(super) fn condition(self, quote: Quote) -> Option<String> {
        let test = |test: Self| {
            let is_plain = test.has_only(&["attribute", "operation", "value"]);
            (test.tag() == "expression" && is_plain).then_some(())?;
            let (name, operation) = (quote(test.get("attribute")?), test.get("operation")?);
            Some(match test.get("value") {
                Some(value) => format!("{name} {operation} {}", quote(value)),
                None => format!("{operation} {name}"),
            })
        };
        let tests: Vec<_> = self.children().map(test).collect::<Option<_>>()?;
        let separator = format!(" {} ", self.get("boolean-op").unwrap_or("and"));
        (self.tag() == "rule" && !tests.is_empty()).then(|| tests.join(&separator))
    }
}
