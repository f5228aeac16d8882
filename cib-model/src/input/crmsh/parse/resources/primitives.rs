//! `primitive vip IPaddr2 params ip=192.0.2.1`, and `rsc_template`, which is written in the same way.

use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::parse::common::body::{self, Grammar};
use crate::input::draft::values::implied;
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError};

const GRAMMAR: Grammar = Grammar {
    keywords: &["params", "meta", "utilization", "operations", "op"],
    first: "instance_attributes",
};

/// Agents that have no provider.
const CLASSES: [&str; 7] = [
    "heartbeat",
    "lsb",
    "nagios",
    "service",
    "stonith",
    "systemd",
    "upstart",
];

pub(in crate::input) fn read(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    place: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let agent = cursor.expect("an agent, such as `IPaddr2`")?;
    let mut element = Element::new(tag, place).with("id", id.clone());
    set_agent(&mut element, agent);
    body::read(cursor, &mut element, id.text(), GRAMMAR)?;
    Ok(element)
}

/// `CLASS:PROVIDER:TYPE`, `CLASS:TYPE`, `TYPE`, or `@TEMPLATE`.
fn set_agent(element: &mut Element, agent: &Phrase) {
    let place = agent.place();
    let text = agent.text();
    if text.starts_with('@') {
        let template = agent.part(1..text.len());
        return element.set("template", template.place(), template);
    }
    let mut set = |name, value: Phrase| element.set(name, value.place(), value);
    let Some((class, rest)) = agent.split_once(':') else {
        // Nobody means a fence agent of the class `ocf`, which crmsh before 4.6.1 makes of it.
        if text.starts_with("fence_") {
            set("class", implied("stonith", place));
        } else {
            set("class", implied("ocf", place));
            set("provider", implied("heartbeat", place));
        }
        return set("type", agent.clone());
    };
    let has_provider = !CLASSES.contains(&class.text());
    set("class", class);
    match rest.split_once(':') {
        Some((provider, kind)) if has_provider => {
            set("provider", provider);
            set("type", kind);
        }
        _ => {
            if has_provider {
                set("provider", implied("heartbeat", place));
            }
            set("type", rest);
        }
    }
}
