//! Builds the XML of a CIB and its parts. Values are not escaped, so that a test can also write what is malformed.
//!
//! ```
//! use cib_tests::xml::{CibXml, PrimitiveXml, location};
//!
//! let device = PrimitiveXml::new("fence-b", "stonith:fence_xvm").parameters(&[("port", "b")]);
//! let cib = CibXml::with_nodes(&["a", "b"])
//!     .resources(device)
//!     .constraints(location("ban", "fence-b", "b", "-INFINITY"))
//!     .to_string();
//! assert!(cib.contains(r#"<nvpair id="fence-b-port" name="port" value="b"/>"#));
//! ```

use std::fmt::{self, Display};

/// The attributes of the `node_state` of a node that is online.
pub const ONLINE: &str = r#"in_ccm="true" crmd="online" join="member" expected="member""#;

/// A whole CIB that Pacemaker accepts. `to_string` returns its XML, on one line.
#[derive(Debug, Clone)]
#[must_use]
pub struct CibXml {
    attributes: Vec<(&'static str, String)>,
    /// The tag and the content of each child of `<configuration>`.
    sections: Vec<(&'static str, String)>,
    node_names: Vec<String>,
    status: String,
}

impl Default for CibXml {
    fn default() -> Self {
        let attributes = [
            ("validate-with", "pacemaker-3.9"),
            ("admin_epoch", "0"),
            ("epoch", "1"),
            ("num_updates", "0"),
        ];
        let sections = ["crm_config", "nodes", "resources", "constraints"];
        Self {
            attributes: attributes.map(|(name, value)| (name, value.into())).into(),
            sections: sections.map(|tag| (tag, String::new())).into(),
            node_names: Vec::new(),
            status: String::new(),
        }
    }
}

impl CibXml {
    /// Returns a CIB with these nodes, whose ids start at 1.
    pub fn with_nodes(names: &[impl Display]) -> Self {
        let mut cib = Self::default();
        for (id, name) in (1..).zip(names) {
            cib = cib.section("nodes", format!(r#"<node id="{id}" uname="{name}"/>"#));
            cib.node_names.push(name.to_string());
        }
        cib
    }

    /// Sets an attribute of `<cib>`.
    pub fn attribute(mut self, name: &'static str, value: impl Display) -> Self {
        *entry(&mut self.attributes, name) = value.to_string();
        self
    }

    /// Appends XML to a child of `<configuration>`, such as `fencing-topology`.
    pub fn section(mut self, tag: &'static str, xml: impl Display) -> Self {
        entry(&mut self.sections, tag).push_str(&xml.to_string());
        self
    }

    /// Adds the set of cluster options.
    pub fn options(self, pairs: &[(&str, &str)]) -> Self {
        let set = nvset("cluster_property_set", "cib-bootstrap-options", pairs);
        self.section("crm_config", set)
    }

    /// Adds the set of cluster options, with only `stonith-enabled=false`.
    pub fn without_fencing(self) -> Self {
        self.options(&[("stonith-enabled", "false")])
    }

    /// Appends XML to `<resources>`.
    pub fn resources(self, xml: impl Display) -> Self {
        self.section("resources", xml)
    }

    /// Appends XML to `<constraints>`.
    pub fn constraints(self, xml: impl Display) -> Self {
        self.section("constraints", xml)
    }

    /// Appends XML to `<status>`.
    pub fn status(mut self, xml: impl Display) -> Self {
        self.status.push_str(&xml.to_string());
        self
    }

    /// Records that the nodes of [`with_nodes`](Self::with_nodes) are online, and have quorum.
    pub fn online(mut self) -> Self {
        for (id, name) in (1..).zip(&self.node_names) {
            self.status += &node_state(id, name, ONLINE, "");
        }
        self.attribute("have-quorum", 1)
    }
}

/// Returns the text under a name, and adds an empty one if there is none.
fn entry<'l>(list: &'l mut Vec<(&'static str, String)>, name: &'static str) -> &'l mut String {
    match list.iter().position(|(known, _)| *known == name) {
        Some(at) => &mut list[at].1,
        None => &mut list.push_mut((name, String::new())).1,
    }
}

impl Display for CibXml {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("<cib")?;
        for (name, value) in &self.attributes {
            write!(f, r#" {name}="{value}""#)?;
        }
        f.write_str("><configuration>")?;
        for (tag, content) in &self.sections {
            f.write_str(&element(tag, "", content))?;
        }
        write!(
            f,
            "</configuration>{}</cib>",
            element("status", "", &self.status)
        )
    }
}

/// A resource or a fence device. `to_string` returns its XML, with the children in the order of the calls.
#[derive(Debug, Clone)]
#[must_use]
pub struct PrimitiveXml {
    id: String,
    agent: String,
    children: String,
}

impl PrimitiveXml {
    /// Returns a primitive with an agent such as `ocf:heartbeat:Dummy` or `stonith:fence_xvm`.
    pub fn new(id: &str, agent: &str) -> Self {
        let agent = match Vec::from_iter(agent.split(':'))[..] {
            [class, provider, kind] => {
                format!(r#"class="{class}" provider="{provider}" type="{kind}""#)
            }
            [class, kind] => format!(r#"class="{class}" type="{kind}""#),
            _ => format!(r#"type="{agent}""#),
        };
        Self {
            id: id.to_owned(),
            agent,
            children: String::new(),
        }
    }

    /// Adds a set of parameters. Each has the id `ID-NAME`.
    pub fn parameters(self, pairs: &[(&str, &str)]) -> Self {
        self.set("instance_attributes", "p", pairs)
    }

    /// Adds a set of meta-attributes. Each has the id `ID-NAME`.
    pub fn meta(self, pairs: &[(&str, &str)]) -> Self {
        self.set("meta_attributes", "meta", pairs)
    }

    /// Adds a monitor as the only operation. `attributes` are such as `interval="10s"`.
    pub fn monitor(self, attributes: &str) -> Self {
        let monitor = format!(
            r#"<op id="{}-monitor" name="monitor" {attributes}/>"#,
            self.id
        );
        self.child(&element("operations", "", &monitor))
    }

    /// Adds any other XML.
    pub fn child(mut self, xml: &str) -> Self {
        self.children.push_str(xml);
        self
    }

    fn set(self, tag: &str, suffix: &str, pairs: &[(&str, &str)]) -> Self {
        let id = &self.id;
        let set = format!(
            r#"<{tag} id="{id}-{suffix}">{}</{tag}>"#,
            nvpairs(id, pairs)
        );
        self.child(&set)
    }
}

impl Display for PrimitiveXml {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let attributes = format!(r#" id="{}" {}"#, self.id, self.agent);
        f.write_str(&element("primitive", &attributes, &self.children))
    }
}

/// Returns an `nvpair` with the id `OWNER-NAME`.
pub fn nvpair(owner: &str, name: &str, value: &str) -> String {
    format!(r#"<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>"#)
}

/// Returns an [`nvpair`] for each name and value.
pub fn nvpairs(owner: &str, pairs: &[(&str, &str)]) -> String {
    let pairs = pairs.iter().map(|(name, value)| nvpair(owner, name, value));
    pairs.collect()
}

/// Returns a set of pairs with a tag such as `meta_attributes`.
pub fn nvset(tag: &str, id: &str, pairs: &[(&str, &str)]) -> String {
    format!(r#"<{tag} id="{id}">{}</{tag}>"#, nvpairs(id, pairs))
}

/// Returns a location constraint for one node.
pub fn location(id: &str, resource: &str, node: &str, score: &str) -> String {
    format!(r#"<rsc_location id="{id}" rsc="{resource}" node="{node}" score="{score}"/>"#)
}

/// Returns a fencing level. `target` has the attributes that select the nodes, such as `target="a"`.
pub fn level(id: &str, target: &str, index: u8, devices: &str) -> String {
    format!(r#"<fencing-level id="{id}" {target} index="{index}" devices="{devices}"/>"#)
}

/// Returns the state of a node, with a `membership` such as [`ONLINE`].
pub fn node_state(id: usize, name: &str, membership: &str, children: &str) -> String {
    element(
        "node_state",
        &format!(r#" id="{id}" uname="{name}" {membership}"#),
        children,
    )
}

/// Adds a cluster option to the first set of a CIB, or to a new one.
///
/// # Panics
///
/// If the CIB has no `<crm_config>`.
pub fn with_option(cib: &str, name: &str, value: &str) -> String {
    const END_OF_SET: &str = "</cluster_property_set>";
    let option = nvpair("added", name, value);
    let changed = if cib.contains(END_OF_SET) {
        cib.replacen(END_OF_SET, &format!("{option}{END_OF_SET}"), 1)
    } else {
        let set = format!(
            r#"<cluster_property_set id="cib-bootstrap-options">{option}{END_OF_SET}</crm_config>"#
        );
        let opened = cib.replacen("<crm_config/>", "<crm_config></crm_config>", 1);
        opened.replacen("</crm_config>", &set, 1)
    };
    assert_ne!(changed, cib, "the CIB has no options");
    changed
}

fn element(tag: &str, attributes: &str, content: &str) -> String {
    match content {
        "" => format!("<{tag}{attributes}/>"),
        _ => format!("<{tag}{attributes}>{content}</{tag}>"),
    }
}
