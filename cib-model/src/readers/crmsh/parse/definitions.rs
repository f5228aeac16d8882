//! Dispatches each defining crm command to its parser.

use super::acls::{self, AclSyntax};
use super::constraints::{locations, relations};
use super::resources::{bundles, containers, primitives};
use super::{alerts, nodes, options, topology};
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::section::Section;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::Store;
use crate::text::{Span, SyntaxError};

/// A parsed element and the section that it belongs to.
#[derive(Debug)]
pub(in crate::readers) struct Definition {
    pub(in crate::readers) section: Section,
    pub(in crate::readers) element: Element,
    /// The ids of its member resources.
    pub(in crate::readers) members: Vec<SpannedText>,
    /// Whether this is an nvset with an explicit id. crm prints sets that way, so the set is complete.
    pub(in crate::readers) is_complete: bool,
}

/// Information from the other commands that the parser needs.
pub(in crate::readers) struct Context<'s> {
    pub(in crate::readers) syntax: AclSyntax,
    /// The names of the nodes defined so far.
    pub(in crate::readers) nodes: Vec<String>,
    /// The objects defined so far.
    pub(in crate::readers) store: &'s Store,
}

/// Parses the words after `keyword`, which is at `span`. Returns `None` if the keyword does not define an object.
pub(in crate::readers) fn parse(
    keyword: &str,
    cursor: &mut Cursor<'_>,
    span: Span,
    context: &Context<'_>,
) -> Option<Result<Definition, SyntaxError>> {
    let container =
        |tag, cursor: &mut Cursor<'_>| containers::parse(cursor, tag, span).map(with_members);
    let set = |section, tag, id, cursor: &mut Cursor<'_>| {
        let set = options::parse(cursor, tag, span, id);
        set.map(|(element, is_complete)| Definition {
            is_complete,
            ..in_section(section)(element)
        })
    };
    let meta = "meta_attributes";
    Some(match keyword {
        "node" => nodes::parse(cursor, span).map(in_section(Section::Nodes)),
        "primitive" | "resource" => {
            primitives::parse(cursor, "primitive", span).map(in_section(Section::Resources))
        }
        "rsc_template" => {
            primitives::parse(cursor, "template", span).map(in_section(Section::Resources))
        }
        "group" => container("group", cursor),
        "clone" => container("clone", cursor),
        "ms" | "master" => container("master", cursor),
        "bundle" => bundles::parse(cursor, span).map(with_members),
        "location" => {
            locations::parse(cursor, span, context.store).map(in_section(Section::Constraints))
        }
        "colocation" | "collocation" => relations::parse_colocation(cursor, span, context.store)
            .map(in_section(Section::Constraints)),
        "order" => relations::parse_order(cursor, span, context.store)
            .map(in_section(Section::Constraints)),
        "rsc_ticket" => relations::parse_ticket(cursor, span, context.store)
            .map(in_section(Section::Constraints)),
        "fencing_topology" | "fencing-topology" => {
            let topology = topology::parse(cursor, span, &context.nodes);
            Ok(in_section(Section::Topology)(topology))
        }
        "property" => {
            let tag = "cluster_property_set";
            let id = "cib-bootstrap-options";
            set(Section::Options, tag, id, cursor)
        }
        "rsc_defaults" => set(Section::ResourceDefaults, meta, "rsc-options", cursor),
        "op_defaults" => set(Section::OperationDefaults, meta, "op-options", cursor),
        "role" => acls::parse_role(cursor, span, context.syntax).map(in_section(Section::Acls)),
        "acl_target" => {
            acls::parse_target(cursor, "acl_target", span).map(in_section(Section::Acls))
        }
        "acl_group" => acls::parse_target(cursor, "acl_group", span).map(in_section(Section::Acls)),
        "user" => acls::parse_user(cursor, span).map(in_section(Section::Acls)),
        "tag" => alerts::parse_tag(cursor, span).map(in_section(Section::Tags)),
        "alert" => alerts::parse_alert(cursor, span).map(in_section(Section::Alerts)),
        _ => return None,
    })
}

fn in_section(section: Section) -> impl Fn(Element) -> Definition {
    move |element| Definition {
        section,
        element,
        members: Vec::new(),
        is_complete: false,
    }
}

fn with_members((element, members): (Element, Vec<SpannedText>)) -> Definition {
    Definition {
        members,
        ..in_section(Section::Resources)(element)
    }
}
