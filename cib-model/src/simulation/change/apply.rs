//! Converts changes to the text edits that have the same result as their commands: for a fix, or to try them on a copy.

use super::commands::{Commands, placeholder};
use super::edited::edited_element;
use super::located::CONSTRAINTS;
use super::{Change, ChangeTarget};
use crate::cib::edit::escape_value;
use crate::cib::element::spans_of;
use crate::cib::{Attr, AttributeSet, Edits, ElementSpans};
use crate::cluster::BOOTSTRAP_OPTIONS;
use crate::text::{Edit, Span};
use crate::value::placeholder::is_unknown;

/// The value that replaces a placeholder. Rules assume that a masked value works.
const MASKED: &str = "****";

/// The maximum size of one edit of a fix. Reports contain the edits, which repeat ids of any length.
const MAX_FIX_BYTES: usize = 1 << 16;

/// Returns the edits that make these changes in a user's file.
///
/// Returns `None` if a change needs a value from the user, or would reach other objects through a reference.
pub fn fix_edits(commands: &Commands<'_, '_>, changes: &[Change]) -> Option<Vec<Edit>> {
    let is_complete = |change: &Change| match change {
        Change::Value { among, name, value } => {
            let is_placeholder = |it: &String| *it == placeholder(name) || it.contains(MASKED);
            !value.as_ref().is_some_and(is_placeholder) && !commands.is_shared(among, name)
        }
        Change::Location { node, .. } => !is_unknown(node),
        Change::FenceDevice { .. } => false,
        _ => !commands.has_conflict(change),
    };
    changes.iter().all(is_complete).then_some(())?;
    let edits = commands.edits_for(changes)?;
    if edits.iter().any(|edit| edit.text.len() > MAX_FIX_BYTES) {
        log::debug!("limit: a fix of more than {MAX_FIX_BYTES} bytes is not offered");
        return None;
    }
    Some(edits)
}

impl Commands<'_, '_> {
    /// Returns the edits of the XML that make these changes. Placeholders are masked.
    ///
    /// Returns `None` if the document lacks an element that a change needs, or if a change removes a resource.
    pub fn edits_for(&self, changes: &[Change]) -> Option<Vec<Edit>> {
        let mut editor = Editor {
            commands: self,
            edits: self.cluster.edits(),
            new_ids: Vec::new(),
            new_lists: Vec::new(),
        };
        changes.iter().try_for_each(|it| editor.apply(it))?;
        let edits = editor.finish();
        let are_disjoint = edits.is_sorted_by(|one, next| one.span.end() <= next.span.start());
        are_disjoint.then_some(edits)
    }

    /// Returns the XML of the element with this tag and id after a change that affects nothing else.
    pub(super) fn changed_element(&self, tag: &str, id: &str, change: &Change) -> Option<String> {
        let edits = self.edits_for(std::slice::from_ref(change))?;
        edited_element(self.elements().find(tag, id)?, &edits)
    }

    /// Returns whether another element refers to the pair with this name, or to its set.
    fn is_shared(&self, among: &ChangeTarget, name: &str) -> bool {
        self.index().sets(among).iter().any(|held| {
            let pair = held.set.pair(name);
            pair.is_some_and(|pair| {
                self.is_referenced(held.set.id.as_ref()) || self.is_referenced(pair.id.as_ref())
            })
        })
    }

    fn is_referenced<T>(&self, id: Option<&Attr<'_, T>>) -> bool {
        id.is_some_and(|id| self.cluster.refers_to(id.as_str()))
    }
}

struct Editor<'e, 'v, 'c> {
    commands: &'e Commands<'v, 'c>,
    edits: Edits<'c>,
    new_ids: Vec<String>,
    /// The lists to create, such as `operations`: each with its parent, its tag and its elements.
    new_lists: Vec<(ElementSpans, &'static str, String)>,
}

impl Editor<'_, '_, '_> {
    fn finish(mut self) -> Vec<Edit> {
        for (owner, tag, elements) in self.new_lists {
            self.edits
                .append(owner, format!("<{tag}>\n{elements}</{tag}>"));
        }
        self.edits.finish()
    }

    fn apply(&mut self, change: &Change) -> Option<()> {
        let elements = || self.commands.elements();
        match change {
            Change::Value { among, name, value } => self.set_value(among, name, value.as_deref()),
            Change::Operation { id, name, value } => self.set_attribute("op", id, name, value),
            Change::Attributes {
                tag,
                id,
                attributes,
            } => attributes
                .iter()
                .try_for_each(|(name, value)| self.set_attribute(tag, id, name, value)),
            Change::Monitor {
                resource,
                role,
                interval,
                timeout,
            } => {
                let mut attributes = vec![("name", "monitor"), ("interval", interval)];
                attributes.extend(timeout.as_deref().map(|it| ("timeout", it)));
                attributes.extend(role.map(|it| ("role", it)));
                // crmsh finds one of several monitors only by an id of this form.
                let id = self.new_id(&format!("{resource}-monitor-{interval}"));
                self.add_operation(resource, new_element("op", &id, &attributes, &[]))
            }
            Change::Location {
                resource,
                node,
                allowed,
            } => {
                let (id, attributes) = location(resource, node, *allowed);
                let id = self.new_id(&id);
                self.add_constraint(new_element("rsc_location", &id, &attributes, &[]))
            }
            Change::AddConstraint {
                tag,
                id,
                attributes,
            } => self.add_constraint(new_element(tag, id, attributes, &[])),
            Change::RemoveConstraint { id } => {
                let node = CONSTRAINTS
                    .iter()
                    .find_map(|tag| elements().find(tag, id))?;
                self.edits.remove(spans_of(node));
                Some(())
            }
            Change::Replace { tag, id, xml } => {
                let node = elements().find(tag, id)?;
                self.edits.replace(node.span(), xml.clone());
                Some(())
            }
            Change::Reorder { member, before } => {
                let place = |id| Some(self.commands.cluster.resource(id)?.place());
                self.edits.move_before(place(member)?, place(before)?);
                Some(())
            }
            Change::Release { primitives } => self.release(primitives),
            Change::FenceDevice { node } => self.add_fence_device(node),
            Change::RemoveResource { .. } => None,
        }
    }

    /// Sets or removes a pair in a set without a rule.
    fn set_value(&mut self, among: &ChangeTarget, name: &str, value: Option<&str>) -> Option<()> {
        let value = value.map(|it| if it == placeholder(name) { MASKED } else { it });
        let sets = self
            .commands
            .index()
            .sets(among)
            .iter()
            .map(|it| it.set)
            .filter(|set| set.rules.is_empty() && set.id_ref.is_none());
        match (sets.clone().find_map(|set| set.pair(name)), value) {
            (Some(pair), None) => self.edits.remove(pair.place),
            (Some(pair), Some(value)) => {
                self.edits
                    .set_or_add(pair.place, pair.value.as_ref(), "value", value);
            }
            (None, None) => return None,
            (None, Some(value)) => {
                let own = sets.filter(|set| !self.commands.is_referenced(set.id.as_ref()));
                match own.min_by_key(|set| set_id(set) != BOOTSTRAP_OPTIONS) {
                    Some(set) => {
                        let pair = self.pair(set_id(set), name, value);
                        self.edits.append(set.place, pair);
                    }
                    None => self.add_set(among, name, value)?,
                }
            }
        }
        Some(())
    }

    fn add_set(&mut self, among: &ChangeTarget, name: &str, value: &str) -> Option<()> {
        let cluster = self.commands.cluster;
        let configuration = cluster.cib.configuration.as_ref()?;
        let (tag, owner_id) = match among {
            ChangeTarget::ClusterOptions => {
                let set = self.set("cluster_property_set", BOOTSTRAP_OPTIONS, &[(name, value)]);
                let section = configuration.crm_config.as_ref()?;
                self.edits.append(section.place, set);
                return Some(());
            }
            ChangeTarget::ResourceDefaults | ChangeTarget::OperationDefaults => {
                let section = if *among == ChangeTarget::ResourceDefaults {
                    let section = configuration.rsc_defaults.as_ref();
                    ("rsc_defaults", section.map(|it| it.place))
                } else {
                    let section = configuration.op_defaults.as_ref();
                    ("op_defaults", section.map(|it| it.place))
                };
                let id = format!("{}-options", section.0);
                let set = self.set("meta_attributes", &id, &[(name, value)]);
                return self.append_to_list(configuration.place, section, &set);
            }
            ChangeTarget::NodeAttributes(uname) => {
                let mut nodes = cluster.cib.nodes();
                let node = nodes.find(|it| it.uname.as_ref().map(Attr::as_str) == Some(uname))?;
                let id = format!("nodes-{uname}");
                let set = self.set("instance_attributes", &id, &[(name, value)]);
                self.edits.append(node.place, set);
                return Some(());
            }
            ChangeTarget::MetaAttributes(id) => ("meta_attributes", id),
            ChangeTarget::Parameters(id) => ("instance_attributes", id),
            ChangeTarget::Utilization(id) => ("utilization", id),
        };
        let set = self.set(tag, &format!("{owner_id}-{tag}"), &[(name, value)]);
        self.edits.append(cluster.resource(owner_id)?.place(), set);
        Some(())
    }

    fn add_operation(&mut self, resource: &str, operation: String) -> Option<()> {
        let cluster = self.commands.cluster;
        let primitive = cluster.resolved(cluster.resource(resource)?)?.primitive;
        match primitive.operations.first() {
            // The operation would apply to other resources too.
            Some(list)
                if list.id_ref.is_some() || self.commands.is_referenced(list.id.as_ref()) =>
            {
                None
            }
            Some(list) => {
                self.edits.append(list.place, operation);
                Some(())
            }
            None => self.append_to_list(primitive.place, ("operations", None), &operation),
        }
    }

    fn add_constraint(&mut self, constraint: String) -> Option<()> {
        let configuration = self.commands.cluster.cib.configuration.as_ref()?;
        let section = configuration.constraints.as_ref()?;
        self.edits.append(section.place, constraint);
        Some(())
    }

    /// Appends an element to a child of `owner`, which is created if it does not exist.
    fn append_to_list(
        &mut self,
        owner: ElementSpans,
        (tag, list): (&'static str, Option<ElementSpans>),
        element: &str,
    ) -> Option<()> {
        match list {
            Some(list) => self.edits.append(list, element.to_owned()),
            // A single section has no `<configuration>`.
            None if owner.whole.is_none() => return None,
            None => {
                let mut lists = self.new_lists.iter_mut();
                match lists.find(|list| (list.0.whole, list.1) == (owner.whole, tag)) {
                    Some((.., elements)) => *elements += &indented(element),
                    None => self.new_lists.push((owner, tag, indented(element))),
                }
            }
        }
        Some(())
    }

    fn set_attribute(&mut self, tag: &str, id: &str, name: &str, value: &str) -> Option<()> {
        let node = self.commands.elements().find(tag, id)?;
        if let Some(old) = node.attributes().find(|it| it.name == name) {
            self.edits.replace(old.value_span, escape_value(value, '"'));
            return Some(());
        }
        // The span of a value ends before its closing quote.
        let end = node.attributes().last()?.value_span.end() + 1;
        let attribute = format!(" {name}=\"{}\"", escape_value(value, '"'));
        self.edits.replace(Span::new(end, end), attribute);
        Some(())
    }

    fn release(&mut self, primitives: &[String]) -> Option<()> {
        let cluster = self.commands.cluster;
        let section = cluster
            .cib
            .configuration
            .as_ref()?
            .resources
            .as_ref()?
            .place;
        let emptied = self.commands.emptied_container(primitives);

        for id in primitives {
            let place = cluster.resource(id)?.place();
            self.edits.append(
                section,
                cluster.parsed().source.slice(place.whole).to_owned(),
            );
            if emptied.is_none() {
                self.edits.remove(place);
            }
        }

        if let Some(id) = emptied {
            self.edits.remove(cluster.resource(id)?.place());
        }
        Some(())
    }

    fn add_fence_device(&mut self, node: &str) -> Option<()> {
        let section = self
            .commands
            .cluster
            .cib
            .configuration
            .as_ref()?
            .resources
            .as_ref()?;
        let parameters = [
            ("ip", MASKED),
            ("username", MASKED),
            ("password", MASKED),
            ("pcmk_host_list", node),
        ];
        let id = self.new_id(&format!("fence-{node}"));
        let parameters = self.set("instance_attributes", &format!("{id}-params"), &parameters);
        let monitor = [("name", "monitor"), ("interval", "60s")];
        let monitor = new_element("op", &self.new_id(&format!("{id}-monitor")), &monitor, &[]);
        let children = [parameters, format!("<operations>{monitor}</operations>")];
        let agent = [("class", "stonith"), ("type", "fence_ipmilan")];
        let device = new_element("primitive", &id, &agent, &children);
        self.edits.append(section.place, device);
        Some(())
    }

    fn set(&mut self, tag: &str, id: &str, pairs: &[(&str, &str)]) -> String {
        let id = self.new_id(id);
        let pairs: Vec<_> = pairs
            .iter()
            .map(|(name, it)| self.pair(&id, name, it))
            .collect();
        new_element::<&str>(tag, &id, &[], &pairs)
    }

    fn pair(&mut self, set_id: &str, name: &str, value: &str) -> String {
        let id = self.new_id(&format!("{set_id}-{name}"));
        new_element("nvpair", &id, &[("name", name), ("value", value)], &[])
    }

    /// Returns a valid id like `wanted` that neither the document nor an earlier change uses.
    fn new_id(&mut self, wanted: &str) -> String {
        let mut id = self.commands.cluster.free_id(&valid_id(wanted));
        while self.new_ids.contains(&id) {
            id = self.commands.cluster.free_id(&format!("{id}-1"));
        }
        self.new_ids.push(id.clone());
        id
    }
}

/// Replaces the characters that an id cannot have, as in the node name `db:1`.
pub(super) fn valid_id(wanted: &str) -> String {
    wanted.replace(|c: char| !c.is_alphanumeric() && !"-_.".contains(c), "_")
}

/// Returns the usual id and the attributes of a location constraint that allows or bans a resource on a node.
pub(super) fn location<'n>(
    resource: &'n str,
    node: &'n str,
    is_allowed: bool,
) -> (String, [(&'static str, &'n str); 3]) {
    let (verb, score) = if is_allowed {
        ("on", "0")
    } else {
        ("not-on", "-INFINITY")
    };
    let attributes = [("rsc", resource), ("node", node), ("score", score)];
    (format!("{resource}-{verb}-{node}"), attributes)
}

/// Returns the XML of an element, with each child on its own lines.
pub(super) fn new_element<V: AsRef<str>>(
    tag: &str,
    id: &str,
    attributes: &[(&str, V)],
    children: &[String],
) -> String {
    let mut start = format!("<{tag} id=\"{}\"", escape_value(id, '"'));
    for (name, value) in attributes {
        start.extend([" ", name, "=\"", &escape_value(value.as_ref(), '"'), "\""]);
    }
    if children.is_empty() {
        return start + "/>";
    }
    format!("{start}>\n{}</{tag}>", indented(&children.join("\n")))
}

fn indented(text: &str) -> String {
    text.lines().flat_map(|line| ["  ", line, "\n"]).collect()
}

fn set_id<'s>(set: &'s AttributeSet<'_>) -> &'s str {
    set.id.as_ref().map_or("options", Attr::as_str)
}
