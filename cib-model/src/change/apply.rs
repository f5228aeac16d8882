//! Converts changes to text edits that have the same result as their commands, so that they can be tried on a copy.

use super::commands::{Commands, placeholder};
use super::{Change, ChangeTarget};
use crate::cib::edit::escape_value;
use crate::cib::{Attr, Edits, ElementSpans};
use crate::text::Edit;
use crate::xml::Node;

/// The value that replaces a placeholder. Rules assume that a masked value works.
const MASKED: &str = "****";

impl Commands<'_, '_> {
    /// Returns the edits of the XML that make these changes. They are meant for a copy: new elements have arbitrary ids,
    /// and placeholders are masked.
    ///
    /// Returns `None` if the document lacks an element that a change needs, or if a change removes a resource.
    #[doc(hidden)]
    pub fn edits_for(&self, changes: &[Change]) -> Option<Vec<Edit>> {
        let mut editor = Editor {
            commands: self,
            edits: self.cluster.edits(),
            new_elements: 0,
        };
        changes.iter().try_for_each(|it| editor.apply(it))?;
        let edits = editor.edits.finish();
        let are_disjoint = edits.is_sorted_by(|one, next| one.span.end() <= next.span.start());
        are_disjoint.then_some(edits)
    }
}

struct Editor<'e, 'v, 'c> {
    commands: &'e Commands<'v, 'c>,
    edits: Edits<'c>,
    new_elements: usize,
}

impl<'c> Editor<'_, '_, 'c> {
    fn apply(&mut self, change: &Change) -> Option<()> {
        let cib = self.commands.cluster.cib;
        match change {
            Change::Value { among, name, value } => {
                self.set_value(among, name, value.as_deref())?;
            }
            Change::Operation { id, name, value } => self.set_attribute("op", id, name, value)?,
            Change::Attributes {
                tag,
                id,
                attributes,
            } => {
                for (name, value) in attributes {
                    self.set_attribute(tag, id, name, value)?;
                }
            }
            Change::Monitor {
                resource,
                role,
                interval,
                timeout,
            } => {
                let mut attributes = vec![("name", "monitor"), ("interval", interval)];
                attributes.extend(timeout.as_deref().map(|it| ("timeout", it)));
                attributes.extend(role.map(|it| ("role", it)));
                self.add_operation(resource, &attributes)?;
            }
            Change::Location {
                resource,
                node,
                allowed,
            } => {
                let score = if *allowed { "0" } else { "-INFINITY" };
                let attributes = [("rsc", &**resource), ("node", node), ("score", score)];
                let location = self.element("rsc_location", &attributes, "");
                self.edits.append(
                    cib.configuration.as_ref()?.constraints.as_ref()?.place,
                    location,
                );
            }
            Change::RemoveConstraint { id } => {
                let tags = ["rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"];
                self.edits
                    .remove(tags.iter().find_map(|tag| self.find(tag, id))?.0);
            }
            Change::Release { primitives } => self.release(primitives)?,
            Change::FenceDevice { node } => self.add_fence_device(node)?,
            Change::RemoveResource { .. } => return None,
        }
        Some(())
    }

    fn set_value(&mut self, among: &ChangeTarget, name: &str, value: Option<&str>) -> Option<()> {
        let value = value.map(|it| if it == placeholder(name) { MASKED } else { it });
        let sets = self.commands.index().sets(among);
        let mut pairs = sets.iter().flat_map(|it| &it.set.pairs);
        let pair = pairs.find(|it| it.name.as_ref().map(Attr::as_str) == Some(name));
        match (pair, value) {
            (Some(pair), None) => self.edits.remove(pair.place),
            (Some(pair), Some(value)) => {
                self.edits
                    .set_or_add(pair.place, pair.value.as_ref(), "value", value);
            }
            (None, _) => {
                let pair = self.element("nvpair", &[("name", name), ("value", value?)], "");
                match sets.first() {
                    Some(first) => self.edits.append(first.set.place, pair),
                    None => self.add_set(among, &pair)?,
                }
            }
        }
        Some(())
    }

    fn add_set(&mut self, among: &ChangeTarget, pair: &str) -> Option<()> {
        let cluster = self.commands.cluster;
        let configuration = cluster.cib.configuration.as_ref()?;
        let resource = |id| Some(cluster.resource(id)?.place());
        let (owner, tag) = match among {
            ChangeTarget::ClusterOptions => (
                configuration.crm_config.as_ref()?.place,
                "cluster_property_set",
            ),
            ChangeTarget::MetaAttributes(id) => (resource(id)?, "meta_attributes"),
            ChangeTarget::Parameters(id) => (resource(id)?, "instance_attributes"),
            ChangeTarget::Utilization(id) => (resource(id)?, "utilization"),
            ChangeTarget::NodeAttributes(name) => {
                let mut nodes = cluster.cib.nodes();
                let node = nodes.find(|it| it.uname.as_ref().map(Attr::as_str) == Some(name))?;
                (node.place, "instance_attributes")
            }
            ChangeTarget::ResourceDefaults => {
                let section = configuration.rsc_defaults.as_ref().map(|it| it.place);
                let set = self.element("meta_attributes", &[], pair);
                return self.append_to_list(configuration.place, ("rsc_defaults", section), set);
            }
            ChangeTarget::OperationDefaults => {
                let section = configuration.op_defaults.as_ref().map(|it| it.place);
                let set = self.element("meta_attributes", &[], pair);
                return self.append_to_list(configuration.place, ("op_defaults", section), set);
            }
        };
        let set = self.element(tag, &[], pair);
        self.edits.append(owner, set);
        Some(())
    }

    fn add_operation(&mut self, resource: &str, attributes: &[(&str, &str)]) -> Option<()> {
        let cluster = self.commands.cluster;
        let primitive = cluster.resolved(cluster.resource(resource)?)?.primitive;
        let list = primitive.operations.first().map(|it| it.place);
        let operation = self.element("op", attributes, "");
        self.append_to_list(primitive.place, ("operations", list), operation)
    }

    /// Appends an element to a child of `owner`, which is created if it does not exist.
    fn append_to_list(
        &mut self,
        owner: ElementSpans,
        (tag, list): (&str, Option<ElementSpans>),
        element: String,
    ) -> Option<()> {
        match list {
            Some(list) => self.edits.append(list, element),
            // A single section has no `<configuration>`.
            None if owner.whole.is_none() => return None,
            None => self
                .edits
                .append(owner, format!("<{tag}>{element}</{tag}>")),
        }
        Some(())
    }

    fn set_attribute(&mut self, tag: &str, id: &str, name: &str, value: &str) -> Option<()> {
        let (place, node) = self.find(tag, id)?;
        match node.attributes().find(|it| it.name == name) {
            Some(old) => self.edits.replace(old.value_span, escape_value(value, '"')),
            None => self.edits.add_attribute(place, name, value),
        }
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
        let pairs = parameters
            .map(|(name, value)| self.element("nvpair", &[("name", name), ("value", value)], ""));
        let parameters = self.element("instance_attributes", &[], &pairs.concat());
        let monitor = self.element("op", &[("name", "monitor"), ("interval", "60s")], "");
        let id = escape_value(node, '"');
        let device = format!(
            r#"<primitive id="fence-{id}" class="stonith" type="fence_ipmilan">{parameters}<operations>{monitor}</operations></primitive>"#
        );
        self.edits.append(section.place, device);
        Some(())
    }

    fn find(&self, tag: &str, id: &str) -> Option<(ElementSpans, Node<'c, 'c>)> {
        let mut nodes = self
            .commands
            .cluster
            .parsed()
            .configured()
            .map(|(_, node)| node);
        let node = nodes.find(|node| {
            node.tag() == tag
                && node
                    .attributes()
                    .any(|it| it.name == "id" && it.value == id)
        })?;
        let place = ElementSpans {
            tag: node.tag_span(),
            whole: node.span(),
            index: node.index(),
        };
        Some((place, node))
    }

    /// Returns the XML of a new element with an unused id.
    fn element(&mut self, tag: &str, attributes: &[(&str, &str)], content: &str) -> String {
        self.new_elements += 1;
        let id = self
            .commands
            .cluster
            .free_id(&format!("new{}", self.new_elements));
        let mut element = format!("<{tag} id=\"{id}\"");
        for (name, value) in attributes {
            element.extend([" ", name, "=\"", &escape_value(value, '"'), "\""]);
        }
        format!("{element}>{content}</{tag}>")
    }
}
