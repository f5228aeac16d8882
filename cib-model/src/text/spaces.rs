//! Recognizes the special spaces that word processors and web pages put into a text.

/// Returns whether `c` is a special space or an invisible character, which neither XML nor TOML treats as whitespace.
pub(crate) fn is_special_space(c: char) -> bool {
    matches!(
        c,
        '\u{b}' | '\u{c}' | '\u{85}' | '\u{a0}' | '\u{1680}' | '\u{2000}'..='\u{200f}' | '\u{2028}'..='\u{202f}'
        | '\u{205f}' | '\u{2060}' | '\u{3000}' | '\u{feff}'
    )
}

/// Returns a name such as "no-break space (U+00A0)".
pub(crate) fn special_space_name(space: char) -> String {
    let name = match space {
        '\u{a0}' | '\u{202f}' => "no-break space",
        '\u{200b}'..='\u{200d}' | '\u{2060}' | '\u{feff}' => "invisible character",
        _ => "special space",
    };
    format!("{name} (U+{:04X})", space as u32)
}

/// Explains a syntax error at this offset of a TOML text, if its line has a special space before any comment.
pub fn special_space_in_toml(text: &str, offset: usize) -> Option<String> {
    let start = text.get(..offset)?.rfind('\n').map_or(0, |end| end + 1);
    let mut line = text[start..].split(['\n', '#']).next()?;
    // A file may start with a byte order mark.
    if start == 0 {
        line = line.trim_start_matches('\u{feff}');
    }
    let name = special_space_name(line.chars().find(|c| is_special_space(*c))?);
    Some(format!(
        "TOML does not allow the {name} on this line: replace it with an ordinary space"
    ))
}
