//! Quotes text for Graphviz and Mermaid.

use std::fmt::Write as _;

/// Quotes lines of text as a DOT label. Escapes `\`, which starts a Graphviz escape, and `&`, which starts an entity.
pub(crate) fn dot_label(lines: &[&str]) -> String {
    let escaped: Vec<String> = lines
        .iter()
        .map(|line| {
            let line = line.replace('&', "&amp;").replace('\\', "\\\\");
            line.replace('"', "\\\"")
        })
        .collect();
    format!("\"{}\"", escaped.join("\\n"))
}

/// Quotes lines of text as a Mermaid label. Mermaid escapes only with `#` entities, and may read quoted text as
/// Markdown or HTML.
pub(crate) fn mermaid_label(lines: &[&str]) -> String {
    let mut text = String::from("\"");
    for (at, line) in lines.iter().enumerate() {
        text.push_str(if at > 0 { "<br/>" } else { "" });
        for c in line.chars() {
            match c {
                '"' | '#' | '&' | '<' | '>' | '`' | '\\' | '*' | '_' | '[' | ']' | '{' | '}'
                | '(' | ')' | '|' | ';' => {
                    let _ = write!(text, "#{};", u32::from(c));
                }
                c => text.push(c),
            }
        }
    }
    text.push('"');
    text
}
