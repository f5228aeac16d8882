//! Parses the metadata XML of an agent.
//!
//! Sources: the Open Cluster Framework's Resource Agent API 1.1 (`unique-group`, `deprecated`, `replaced-with`), and
//! `fencing.py` of fence-agents (`obsoletes`, `automatic`, `on_target`).

use std::borrow::Cow;
use std::collections::hash_map::Entry;

use super::{Agent, AgentAction, AgentParameter, ParameterKind};
use crate::text::hash::HashMap;
use crate::text::{SourceFile, Span};
use crate::value::{Boolean, Duration, Scalar as _};
use crate::xml::{Content, Document, Node, XmlError};

/// The maximum size of agent metadata in bytes. The largest real metadata is under a tenth of this; larger input could
/// be crafted to make parsing slow.
const MAX_METADATA_BYTES: usize = 1 << 20;

impl Agent {
    /// Parses the metadata XML of the agent `name` (`class:provider:type`). Descriptions and unknown elements are
    /// ignored.
    ///
    /// ```
    /// use cib_model::facts::Agent;
    /// use cib_model::SourceFile;
    ///
    /// let printed = SourceFile::new(
    ///     "vip.xml",
    ///     r#"<resource-agent name="vip"><parameters>
    ///          <parameter name="ip" required="1"><content type="string"/></parameter>
    ///        </parameters><actions><action name="start" timeout="20s"/></actions></resource-agent>"#,
    /// );
    /// let agent = Agent::from_metadata("ocf:example:vip", &printed)?;
    /// assert!(agent.parameter("ip").unwrap().required);
    /// assert!(agent.can("start") && !agent.can("promote"));
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    ///
    /// # Errors
    ///
    /// Returns [`XmlError`] if the XML is too large, is not well-formed, or is not agent metadata.
    pub fn from_metadata(name: &str, printed: &SourceFile) -> Result<Self, XmlError> {
        if printed.text().len() > MAX_METADATA_BYTES {
            return Err(XmlError {
                message: format!(
                    "more than {MAX_METADATA_BYTES} bytes, and no agent says so much of itself"
                ),
                span: Span::new(0, 0),
            });
        }

        let document = Document::parse_with_type_declaration(printed)?;
        let root = document.root();
        if root.tag() != "resource-agent" {
            return Err(XmlError {
                message:
                    "expected the element `resource-agent`, in which agents describe themselves"
                        .to_owned(),
                span: root.tag_span(),
            });
        }

        let mut agent = Self {
            name: Cow::Owned(name.to_owned()),
            ..Self::default()
        };

        let mut groups = Vec::new();
        let mut places = HashMap::default();
        for node in grandchildren(root, "parameters", "parameter") {
            let Some(name) = attribute(node, "name") else {
                continue;
            };

            match places.entry(name.clone()) {
                Entry::Occupied(_) => continue,
                Entry::Vacant(free) => free.insert(agent.parameters.len()),
            };
            let group = attribute(node, "unique-group");
            if group.is_some() || is_true_attribute(node, "unique") {
                // A parameter that is unique by itself forms its own group. The NUL prefix avoids clashes with named
                // groups.
                groups.push((group.unwrap_or_else(|| format!("\0{name}")), name.clone()));
            }
            agent.parameters.push(parse_parameter(node, name));
        }

        agent.unique = collect_unique_groups(groups);
        for node in grandchildren(root, "parameters", "parameter") {
            if let (Some(new), Some(old)) = (attribute(node, "name"), attribute(node, "obsoletes"))
            {
                let old = places
                    .get(&old)
                    .and_then(|old| agent.parameters.get_mut(*old));
                if let Some(old) = old {
                    old.replaced_by.push(Cow::Owned(new));
                }
            }
        }

        let actions = grandchildren(root, "actions", "action");
        agent.actions = actions.filter_map(parse_action).collect();
        Ok(agent)
    }
}

/// The parts of an agent's metadata that control reloads and that [`Agent`] lacks. Public only for the catalogue importer.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReloadMetadata {
    /// The OCF version in the `version` element.
    pub ocf_version: Option<String>,
    /// The parameters with `reloadable="1"`.
    pub reloadable: Vec<String>,
}

impl ReloadMetadata {
    /// Parses the metadata XML of an agent.
    ///
    /// # Errors
    ///
    /// Returns [`XmlError`] if the XML is not well-formed.
    pub fn parse(metadata: &SourceFile) -> Result<Self, XmlError> {
        let document = Document::parse_with_type_declaration(metadata)?;
        let root = document.root();
        let mut version = children(root, "version").take(1).flat_map(Node::content);
        let ocf_version = version.find_map(|content| match content {
            Content::Text(text, _) => Some(text.trim().to_owned()),
            Content::Element(_) => None,
        });
        let reloadable = grandchildren(root, "parameters", "parameter")
            .filter(|node| is_true_attribute(*node, "reloadable"))
            .filter_map(|node| attribute(node, "name"))
            .collect();
        Ok(Self {
            ocf_version,
            reloadable,
        })
    }
}

/// Groups parameter names by their unique group, in order of first appearance.
fn collect_unique_groups(members: Vec<(String, String)>) -> Vec<Vec<Cow<'static, str>>> {
    let mut groups: Vec<(String, Vec<_>)> = Vec::new();
    for (group, name) in members {
        match groups.iter_mut().find(|(known, _)| *known == group) {
            Some((_, names)) => names.push(Cow::Owned(name)),
            None => groups.push((group, vec![Cow::Owned(name)])),
        }
    }
    groups.into_iter().map(|(_, names)| names).collect()
}

fn parse_parameter(node: Node<'_, '_>, name: String) -> AgentParameter {
    let content = children(node, "content").next();
    let deprecated = children(node, "deprecated").next();
    let replaced = deprecated.into_iter();
    let replaced = replaced
        .flat_map(|node| children(node, "replaced-with"))
        .filter_map(|node| attribute(node, "name"));
    AgentParameter {
        name: Cow::Owned(name),
        kind: content.map_or_default(parse_kind),
        default: content
            .and_then(|content| attribute(content, "default"))
            .filter(|default| !default.is_empty())
            .map(Cow::Owned),
        required: is_true_attribute(node, "required"),
        deprecated: deprecated.is_some() || is_true_attribute(node, "deprecated"),
        replaced_by: replaced.map(Cow::Owned).collect(),
        otherwise: None,
        refuses: false,
    }
}

fn parse_kind(content: Node<'_, '_>) -> ParameterKind {
    let options: Vec<_> = children(content, "option")
        .filter_map(|option| attribute(option, "value"))
        .map(Cow::Owned)
        .collect();
    match attribute(content, "type").as_deref() {
        Some("integer") => ParameterKind::Integer,
        Some("boolean") => ParameterKind::Boolean,
        Some("second") => ParameterKind::Seconds,
        Some("select") if !options.is_empty() => ParameterKind::Values(options),
        _ => ParameterKind::String,
    }
}

fn parse_action(node: Node<'_, '_>) -> Option<AgentAction> {
    let time = |name| Duration::read(&attribute(node, name)?).ok();
    let text = |name| attribute(node, name).map(Cow::Owned);
    Some(AgentAction {
        name: text("name")?,
        role: text("role"),
        depth: text("depth"),
        timeout: time("timeout"),
        interval: time("interval"),
        listed_interval: time("interval"),
        on_target: is_true_attribute(node, "on_target"),
        automatic: is_true_attribute(node, "automatic"),
    })
}

/// Returns the `name` elements inside the root's `list` elements, such as `parameters/parameter`.
fn grandchildren<'d, 'a>(
    root: Node<'d, 'a>,
    list: &'static str,
    name: &'static str,
) -> impl Iterator<Item = Node<'d, 'a>> {
    children(root, list).flat_map(move |list| children(list, name))
}

fn children<'d, 'a>(node: Node<'d, 'a>, name: &'static str) -> impl Iterator<Item = Node<'d, 'a>> {
    node.children().filter(move |child| child.tag() == name)
}

fn attribute(node: Node<'_, '_>, name: &str) -> Option<String> {
    let mut attributes = node.attributes();
    let found = attributes.find(|attribute| attribute.name == name)?;
    Some(found.value.into_owned())
}

fn is_true_attribute(node: Node<'_, '_>, name: &str) -> bool {
    attribute(node, name).is_some_and(|value| Boolean::read(value.trim()) == Ok(true))
}
