//! An overview as a part of the HTML report.

use maud::{Html, html};

use super::{Overview, svg};
use crate::text::html::inline_markup;

/// Returns the facts, and one picture for each stack, so that a page can end between them.
pub(crate) fn section(overview: &Overview) -> Html {
    let pictures = overview
        .stacks
        .chunk_by(|one, _| one.links.is_empty())
        .flat_map(|stacks| stacks.chunks(8));
    html! {
        table.labelled {
            @for (label, text) in &overview.facts {
                tr { th scope="row" { (label) } td { (inline_markup(text)) } }
            }
        }
        @for stacks in pictures {
            div.resources { (Html::from_already_escaped(svg::draw("Resources", &[], stacks))) }
        }
    }
}
