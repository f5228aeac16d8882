//! Parses the colocation, order and ticket constraints in `pcs config` output.

use super::operand::Operand;
use super::resource_sets;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::{Annotations, trimmed_from, words};
use crate::readers::pcs::pairs::{self, implied};

/// The type of the constraints in a section of `pcs config` output.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers::pcs) enum Relation {
    Colocation,
    Order,
    Ticket,
}

impl Relation {
    pub(in crate::readers::pcs) fn tag(self) -> &'static str {
        match self {
            Self::Colocation => "rsc_colocation",
            Self::Order => "rsc_order",
            Self::Ticket => "rsc_ticket",
        }
    }

    fn expected_syntax(self) -> &'static str {
        match self {
            Self::Colocation => "`ID with ID`",
            Self::Order => "`ID then ID`",
            Self::Ticket => "a resource and its ticket",
        }
    }
}

/// Parses a plain constraint, or an entry with resource set constraints.
pub(in crate::readers::pcs) fn read(entry: &Entry, relation: Relation, builder: &mut DraftBuilder) {
    match entry.split_label() {
        Some(("Resource Sets", _)) => {
            for line in &entry.children {
                resource_sets::read_single_line(line, relation.tag(), builder);
            }
        }
        Some(("Set Constraint", _)) => resource_sets::read(entry, relation.tag(), builder),
        _ => read_plain_constraint(entry, relation, builder),
    }
}

fn read_plain_constraint(entry: &Entry, relation: Relation, builder: &mut DraftBuilder) {
    let (text, annotations) = Annotations::split_off(&entry.text);
    let words = words(&text);
    let span = words.first().map_or(text.span(), SpannedText::span);
    let mut element = Element::new(relation.tag(), span);
    let default_id = match relation {
        Relation::Colocation => Operand::parse_pair(&words, "with").map(|(resource, with)| {
            resource.set(&mut element, "rsc", "rsc-role");
            with.set(&mut element, "with-rsc", "with-rsc-role");
            format!("colocation-{}-{}", resource.id.text(), with.id.text())
        }),
        Relation::Order => Operand::parse_pair(&words, "then").map(|(first, then)| {
            first.set(&mut element, "first", "first-action");
            then.set(&mut element, "then", "then-action");
            format!("order-{}-{}", first.id.text(), then.id.text())
        }),
        Relation::Ticket => parse_ticket(&text, &words, &mut element, builder),
    };
    let Some(default_id) = default_id else {
        return builder.report_unreadable_entry(entry, relation.expected_syntax());
    };

    for (name, value) in annotations.all() {
        apply_annotation(&mut element, name, value, builder);
    }
    for line in &entry.children {
        pairs::set_attributes_from_line(&mut element, &line.text, builder);
    }

    builder
        .store
        .add_to_section("constraints", element.with_default_id(default_id));
}

/// Parses `Started ip loss-policy=stop ticket=tkt` or `Started resource 'ip' depends on ticket 'tkt'`, and returns a
/// default id.
fn parse_ticket(
    line: &SpannedText,
    words: &[SpannedText],
    element: &mut Element,
    builder: &mut DraftBuilder,
) -> Option<String> {
    let end = words
        .iter()
        .position(|word| word.text() == "depends" || word.text().contains('='));
    let (about, rest) = words.split_at(end?);
    let resource = Operand::parse(about)?;
    resource.set(element, "rsc", "rsc-role");
    if let [_, _, _, ticket] = rest
        && !ticket.text().contains('=')
    {
        element.set("ticket", ticket.span(), ticket.clone());
    } else {
        let start = rest.first()?.text();
        let at = line.text().find(start)?;
        pairs::set_attributes_from_line(element, &trimmed_from(line, at), builder);
    }
    Some(format!("ticket-{}", resource.id.text()))
}

/// Applies an annotation such as `(score:INFINITY)`, `(non-symmetrical)` or `(Options: require-all=false)`. pcs 0.9.115
/// prints a kind without a name.
fn apply_annotation(
    element: &mut Element,
    name: &str,
    value: &SpannedText,
    builder: &mut DraftBuilder,
) {
    let span = value.span();
    match name {
        "non-symmetrical" => element.set("symmetrical", span, implied("false", span)),
        "symmetrical" if value.text() == name => {
            element.set("symmetrical", span, implied("true", span));
        }
        "Options" => pairs::set_attributes_from_line(element, value, builder),
        "Mandatory" | "Optional" | "Serialize" => element.set("kind", span, value.clone()),
        // pcs 0.9.115 prints a score without a name.
        _ if value.text() == name => element.set("score", span, value.clone()),
        _ => pairs::set_attribute(element, (name, span), value, builder),
    }
}
