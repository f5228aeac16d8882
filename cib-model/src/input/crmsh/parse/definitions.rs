//! What each command defines.

use super::acls::{self, Syntax};
use super::constraints::{locations, relations};
use super::resources::{bundles, containers, primitives};
use super::{alerts, nodes, options, topology};
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::section::Section;
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError};

/// An element, and where it belongs.
#[derive(Debug)]
pub(in crate::input) struct Definition {
    pub(in crate::input) section: Section,
    pub(in crate::input) element: Element,
    /// The resources that go into it, by their names.
    pub(in crate::input) members: Vec<Phrase>,
    /// Whether it is a set that the text names, as crm prints it: such a set is complete.
    pub(in crate::input) is_complete: bool,
}

/// What other commands tell about this one.
#[derive(Debug)]
pub(in crate::input) struct Context {
    pub(in crate::input) syntax: Syntax,
    /// The names of the nodes that are defined before it.
    pub(in crate::input) nodes: Vec<String>,
}

/// Reads a command behind its first word, which is at `place`. None for a command that defines nothing.
pub(in crate::input) fn read(
    keyword: &str,
    cursor: &mut Cursor<'_>,
    place: Span,
    context: &Context,
) -> Option<Result<Definition, SyntaxError>> {
    let holder =
        |tag, cursor: &mut Cursor<'_>| containers::read(cursor, tag, place).map(with_members);
    let set = |section, tag, id, cursor: &mut Cursor<'_>| {
        let set = options::read(cursor, tag, place, id);
        set.map(|(element, is_complete)| Definition {
            is_complete,
            ..alone(section)(element)
        })
    };
    let meta = "meta_attributes";
    Some(match keyword {
        "node" => nodes::read(cursor, place).map(alone(Section::Nodes)),
        "primitive" | "resource" => {
            primitives::read(cursor, "primitive", place).map(alone(Section::Resources))
        }
        "rsc_template" => {
            primitives::read(cursor, "template", place).map(alone(Section::Resources))
        }
        "group" => holder("group", cursor),
        "clone" => holder("clone", cursor),
        "ms" | "master" => holder("master", cursor),
        "bundle" => bundles::read(cursor, place).map(with_members),
        "location" => locations::read(cursor, place).map(alone(Section::Constraints)),
        "colocation" | "collocation" => {
            relations::colocation(cursor, place).map(alone(Section::Constraints))
        }
        "order" => relations::order(cursor, place).map(alone(Section::Constraints)),
        "rsc_ticket" => relations::ticket(cursor, place).map(alone(Section::Constraints)),
        "fencing_topology" | "fencing-topology" => {
            let topology = topology::read(cursor, place, &context.nodes);
            Ok(alone(Section::Topology)(topology))
        }
        "property" => {
            let (tag, id) = ("cluster_property_set", "cib-bootstrap-options");
            set(Section::Options, tag, id, cursor)
        }
        "rsc_defaults" => set(Section::ResourceDefaults, meta, "rsc-options", cursor),
        "op_defaults" => set(Section::OperationDefaults, meta, "op-options", cursor),
        "role" => acls::role(cursor, place, context.syntax).map(alone(Section::Acls)),
        "acl_target" => acls::target(cursor, "acl_target", place).map(alone(Section::Acls)),
        "acl_group" => acls::target(cursor, "acl_group", place).map(alone(Section::Acls)),
        "user" => acls::user(cursor, place).map(alone(Section::Acls)),
        "tag" => alerts::tag(cursor, place).map(alone(Section::Tags)),
        "alert" => alerts::alert(cursor, place).map(alone(Section::Alerts)),
        _ => return None,
    })
}

fn alone(section: Section) -> impl Fn(Element) -> Definition {
    move |element| Definition {
        section,
        element,
        members: Vec::new(),
        is_complete: false,
    }
}

fn with_members((element, members): (Element, Vec<Phrase>)) -> Definition {
    Definition {
        members,
        ..alone(Section::Resources)(element)
    }
}
