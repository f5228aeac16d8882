//! Colocations, orders and tickets.

use super::operand::Operand;
use super::resource_sets;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::{Notes, behind, words};
use crate::input::pcs::pairs::{self, implied};

/// What the constraints of a section have in common.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input::pcs) enum Relation {
    Colocation,
    Order,
    Ticket,
}

impl Relation {
    pub(in crate::input::pcs) fn tag(self) -> &'static str {
        match self {
            Self::Colocation => "rsc_colocation",
            Self::Order => "rsc_order",
            Self::Ticket => "rsc_ticket",
        }
    }

    fn form(self) -> &'static str {
        match self {
            Self::Colocation => "`ID with ID`",
            Self::Order => "`ID then ID`",
            Self::Ticket => "a resource and its ticket",
        }
    }
}

/// Reads a constraint, or those with sets of resources.
pub(in crate::input::pcs) fn read(entry: &Entry, relation: Relation, sheet: &mut Sheet) {
    match entry.named() {
        Some(("Resource Sets", _)) => {
            for line in &entry.below {
                resource_sets::on_one_line(line, relation.tag(), sheet);
            }
        }
        Some(("Set Constraint", _)) => resource_sets::read(entry, relation.tag(), sheet),
        _ => one(entry, relation, sheet),
    }
}

fn one(entry: &Entry, relation: Relation, sheet: &mut Sheet) {
    let (text, notes) = Notes::cut(&entry.text);
    let words = words(&text);
    let place = words.first().map_or(text.place(), Phrase::place);
    let mut element = Element::new(relation.tag(), place);
    let like = match relation {
        Relation::Colocation => Operand::around(&words, "with").map(|(resource, with)| {
            resource.set(&mut element, "rsc", "rsc-role");
            with.set(&mut element, "with-rsc", "with-rsc-role");
            format!("colocation-{}-{}", resource.id.text(), with.id.text())
        }),
        Relation::Order => Operand::around(&words, "then").map(|(first, then)| {
            first.set(&mut element, "first", "first-action");
            then.set(&mut element, "then", "then-action");
            format!("order-{}-{}", first.id.text(), then.id.text())
        }),
        Relation::Ticket => ticket(&text, &words, &mut element, sheet),
    };
    let Some(like) = like else {
        return sheet.cannot_read_entry(entry, relation.form());
    };
    for (name, value) in notes.all() {
        note(&mut element, name, value, sheet);
    }
    for line in &entry.below {
        pairs::set_line(&mut element, &line.text, sheet);
    }
    sheet.put("constraints", element.with_id_like(like));
}

/// `Started ip loss-policy=stop ticket=tkt`, or `Started resource 'ip' depends on ticket 'tkt'`
fn ticket(
    line: &Phrase,
    words: &[Phrase],
    element: &mut Element,
    sheet: &mut Sheet,
) -> Option<String> {
    let end = words
        .iter()
        .position(|word| word.text() == "depends" || word.text().contains('='));
    let (about, rest) = words.split_at(end?);
    let resource = Operand::of(about)?;
    resource.set(element, "rsc", "rsc-role");
    if let [_, _, _, ticket] = rest
        && !ticket.text().contains('=')
    {
        element.set("ticket", ticket.place(), ticket.clone());
    } else {
        let start = rest.first()?.text();
        let at = line.text().find(start)?;
        pairs::set_line(element, &behind(line, at), sheet);
    }
    Some(format!("ticket-{}", resource.id.text()))
}

/// `(score:INFINITY)`, `(non-symmetrical)`, `(Options: require-all=false)`; only a kind in pcs 0.9.115.
fn note(element: &mut Element, name: &str, value: &Phrase, sheet: &mut Sheet) {
    let place = value.place();
    match name {
        "non-symmetrical" => element.set("symmetrical", place, implied("false", place)),
        "symmetrical" if value.text() == name => {
            element.set("symmetrical", place, implied("true", place));
        }
        "Options" => pairs::set_line(element, value, sheet),
        "Mandatory" | "Optional" | "Serialize" => element.set("kind", place, value.clone()),
        // So does pcs 0.9.115 show a score.
        _ if value.text() == name => element.set("score", place, value.clone()),
        _ => pairs::set(element, (name, place), value, sheet),
    }
}
