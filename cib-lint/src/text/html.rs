//! Texts of reports and rules in a browser.

use maud::{Markup, html};

use crate::text::sanitize::plain;

/// A text on one line; what is between backticks becomes code.
pub(crate) fn words(text: &str) -> Markup {
    let text = plain(text);
    html! {
        @for (at, part) in text.split('`').enumerate() {
            @if at % 2 == 0 { (part) } @else if !part.is_empty() { code { (part) } }
        }
    }
}
