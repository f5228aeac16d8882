//! Extracts the code blocks of HTML and `DocBook`.

use super::{Block, with_prose};
use crate::readers::draft::SpannedText;
use crate::readers::paste::ENTITIES;

const CODE_TAGS: [&str; 3] = ["pre", "screen", "programlisting"];
/// The tags that only format the text of a code block.
const INLINE_TAGS: &str = "a b i u em strong span code kbd samp font br command prompt emphasis userinput literal option co";
/// The tags that mark a placeholder.
const PLACEHOLDER_TAGS: [&str; 2] = ["var", "replaceable"];

pub(super) fn blocks(text: &SpannedText) -> Vec<Block> {
    let all = text.text();
    let mut code = Vec::new();
    let mut at = 0;
    while let Some(start) = all[at..].find('<').map(|it| at + it) {
        at = start + 1;
        let Some((name, length)) = tag(&all[start..]).filter(|(it, _)| CODE_TAGS.contains(it))
        else {
            continue;
        };
        let Some(end) = all[start + length..].find(&format!("</{name}>")) else {
            break;
        };

        at = start + length + end + format!("</{name}>").len();
        code.push((
            start..at,
            plain_text(&text.slice(start + length..start + length + end)),
        ));
    }
    with_prose(text, code)
}

/// Parses the start or end tag at the start of a text, and returns its name and length.
fn tag(text: &str) -> Option<(&str, usize)> {
    const MAX_LENGTH: usize = 300;
    let end = text.bytes().take(MAX_LENGTH).position(|it| it == b'>')?;
    let name = text[1..end].split([' ', '\n']).next()?;
    Some((name.trim_end_matches('/'), end + 1))
}

/// Removes the inline markup of a code block, and decodes its entities.
fn plain_text(code: &SpannedText) -> SpannedText {
    let text = code.text();
    let mut plain = SpannedText::default();
    let mut copied = 0;
    for (at, _) in text.match_indices(['<', '&', ']']) {
        if let Some((length, replacement)) = markup(&text[at..]).filter(|_| at >= copied) {
            plain.push(&code.slice(copied..at));
            copied = at + length;
            plain.push(&SpannedText::replaced(
                replacement,
                code.slice(at..copied).span(),
            ));
        }
    }
    plain.push(&code.slice(copied..text.len()));
    plain
}

/// Returns the length and the replacement of the tag or entity at the start of a text.
fn markup(text: &str) -> Option<(usize, String)> {
    const MAX_ENTITY_LENGTH: usize = 40;
    let mut fixed = ENTITIES.iter().chain(&[("<![CDATA[", ""), ("]]>", "")]);
    if let Some((written, replacement)) = fixed.find(|(it, _)| text.starts_with(it)) {
        return Some((written.len(), (*replacement).to_owned()));
    }
    if let Some(rest) = text.strip_prefix('&') {
        let name = &rest[..rest
            .bytes()
            .take(MAX_ENTITY_LENGTH)
            .position(|it| it == b';')?];
        let replacement = match name {
            _ if name.is_empty() || name.contains([' ', '&', '\n']) => return None,
            _ if name.starts_with("prompt.crm") => "crm(live)configure# ".to_owned(),
            _ if name.starts_with("prompt") => "$ ".to_owned(),
            _ => format!("{{{name}}}"),
        };
        return Some((name.len() + "&;".len(), replacement));
    }

    let (name, length) = tag(text).filter(|_| text.starts_with('<'))?;
    let replacement = match name.trim_start_matches('/') {
        own if PLACEHOLDER_TAGS.contains(&own) && own == name => "<",
        own if PLACEHOLDER_TAGS.contains(&own) => ">",
        own if INLINE_TAGS.split(' ').any(|it| it == own) => "",
        _ => return None,
    };
    Some((length, replacement.to_owned()))
}
