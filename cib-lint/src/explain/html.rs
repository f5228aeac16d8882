//! The page of a rule as HTML.

use cib_rules::Rule;
use maud::{Html, html};

use super::{Part, Section, sections};
use crate::text::html::inline_markup;

/// Returns the page of a rule, with its examples folded.
///
/// The commands for the examples are left out: next to the user's findings, they look like commands for the user's cluster.
pub(crate) fn html(rule: &'static Rule) -> Html {
    let has_commands = |section: &Section| {
        section
            .parts
            .iter()
            .any(|part| matches!(part, Part::Commands(_)))
    };
    html! {
        article.rule-page id={ "rule-" (rule.id) } {
            h3 { (rule.id) }
            p { (inline_markup(rule.summary)) "." }
            @for section in sections(rule).filter(|section| !has_commands(section)) {
                @if section.parts.iter().any(|part| matches!(part, Part::Example { .. })) {
                    details {
                        summary { (section.title) }
                        @for part in section.parts { (render_part(&part)) }
                    }
                } @else {
                    h4 { (section.title) }
                    @for part in section.parts { (render_part(&part)) }
                }
            }
        }
    }
}

fn render_part(part: &Part) -> Html {
    html! {
        @match part {
            Part::Prose(text) | Part::SeeManual { plain: text, .. } => p { (inline_markup(text)) },
            Part::Example { title, texts } => {
                p { (inline_markup(title)) ":" }
                @for text in texts {
                    @if let Some(name) = text.name { p { code { (name) } } }
                    pre { (text.text) }
                }
            }
            Part::Commands(_) => {},
            Part::Link(link) => p { a href=(link) { (link_title(link)) } },
        }
    }
}

/// Names a link by its last part and its host, such as "fencing.html at clusterlabs.org".
fn link_title(link: &str) -> String {
    let parts: Vec<_> = link
        .split('#')
        .next()
        .unwrap_or(link)
        .split('/')
        .filter(|part| !part.is_empty())
        .collect();
    match parts[..] {
        [_, host, .., page] => format!("{page} at {host}"),
        _ => link.to_owned(),
    }
}
