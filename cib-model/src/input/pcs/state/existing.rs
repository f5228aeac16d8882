//! Moves an existing configuration into a [`State`] and back.

use std::collections::HashSet;

use super::State;
use crate::input::draft::Element;
use crate::input::draft::element::Child;
use crate::input::pcs::builder::DraftBuilder;
use crate::text::Span;

/// The tag of a temporary element that keeps the position of raw XML among resources or constraints.
const RAW: &str = "";

impl State {
    /// Moves the content of the sections of a `<configuration>` into a new state.
    pub(in crate::input::pcs) fn take_from(configuration: &mut Element) -> Self {
        let mut state = Self::new();
        for section in configuration.elements_mut() {
            let (tag, span) = (section.tag(), section.span());
            if state.builder.existing_section(tag).is_some() {
                continue;
            }
            let children = std::mem::take(&mut section.children);
            let own = state.builder.section(tag, span);
            match tag {
                "resources" => children.into_iter().for_each(|it| state.add(wrap(it))),
                "constraints" => {
                    for child in children {
                        state.add_constraint(wrap(child));
                    }
                }
                _ => own.children = children,
            }
        }
        state
    }

    /// Moves the content back into the `<configuration>` that it was taken from.
    pub(in crate::input::pcs) fn put_into(self, configuration: &mut Element) {
        for new in DraftBuilder::new(Span::NONE, HashSet::new()).absorb(self.finish()) {
            let Some(section) = configuration.child_or_new(new.tag(), new.span()) else {
                continue;
            };
            for child in new.children {
                match child {
                    Child::Element(raw) if raw.tag() == RAW => section.merge(raw),
                    child => section.children.push(child),
                }
            }
        }
    }
}

fn wrap(child: Child) -> Element {
    match child {
        Child::Element(element) => element,
        Child::Xml(xml) => {
            let mut raw = Element::new(RAW, Span::NONE);
            raw.push_xml(xml);
            raw
        }
    }
}
