//! Renders messages and rule texts as HTML.

use maud::{Html, html};

use crate::text::sanitize::plain;

/// Renders a text as one line of HTML, with text in backticks as `<code>`.
pub(crate) fn inline_markup(text: &str) -> Html {
    let text = plain(text);
    html! {
        @for (at, part) in text.split('`').enumerate() {
            @if at % 2 == 0 { (part) } @else if !part.is_empty() { code { (part) } }
        }
    }
}
