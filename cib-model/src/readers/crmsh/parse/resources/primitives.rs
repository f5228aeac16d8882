//! Parses `primitive vip IPaddr2 params ip=192.0.2.1`, and `rsc_template`, which has the same syntax.

use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::common::body::{self, BodyGrammar};
use crate::readers::draft::values::implied;
use crate::readers::draft::{Element, SpannedText};
use crate::text::{Span, SyntaxError};

const GRAMMAR: BodyGrammar = BodyGrammar {
    keywords: &["params", "meta", "utilization", "operations", "op"],
    default_tag: "instance_attributes",
};

/// The agent classes that have no provider.
const CLASSES_WITHOUT_PROVIDER: [&str; 7] = [
    "heartbeat",
    "lsb",
    "nagios",
    "service",
    "stonith",
    "systemd",
    "upstart",
];

pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    span: Span,
) -> Result<Element, SyntaxError> {
    let id = cursor.expect("a name")?;
    let agent = cursor.expect("an agent, such as `IPaddr2`")?;
    let mut element = Element::new(tag, span).with("id", id.clone());
    set_agent(&mut element, agent);
    body::parse(cursor, &mut element, id.text(), GRAMMAR)?;
    Ok(element)
}

/// Sets the agent attributes from `CLASS:PROVIDER:TYPE`, `CLASS:TYPE`, `TYPE` or `@TEMPLATE`.
fn set_agent(element: &mut Element, agent: &SpannedText) {
    let span = agent.span();
    let text = agent.text();
    if text.starts_with('@') {
        let template = agent.slice(1..text.len());
        return element.set("template", template.span(), template);
    }

    let mut set = |name, value: SpannedText| element.set(name, value.span(), value);
    let Some((class, rest)) = agent.split_once(':') else {
        // crmsh before 4.6.1 gives a bare fence agent the class `ocf`, which is never what the user intends.
        if text.starts_with("fence_") {
            set("class", implied("stonith", span));
        } else {
            set("class", implied("ocf", span));
            set("provider", implied("heartbeat", span));
        }
        return set("type", agent.clone());
    };

    let has_provider = !CLASSES_WITHOUT_PROVIDER.contains(&class.text());
    set("class", class);
    match rest.split_once(':') {
        Some((provider, kind)) if has_provider => {
            set("provider", provider);
            set("type", kind);
        }
        _ => {
            if has_provider {
                set("provider", implied("heartbeat", span));
            }
            set("type", rest);
        }
    }
}
