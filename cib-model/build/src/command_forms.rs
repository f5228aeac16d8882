//! Compiles `facts/command_forms.toml`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

use crate::code::optional_version_code;
use crate::table::read_table;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Form {
    removed: Option<String>,
    added: Option<String>,
    pattern: String,
    unless: Option<String>,
    is_device: Option<bool>,
    instead: String,
}

pub(crate) fn generate() -> Result<String, Box<dyn Error>> {
    let mut code = String::from("[");
    for (program, forms) in read_table::<BTreeMap<String, Vec<Form>>>("command_forms.toml")? {
        for form in forms {
            writeln!(
                code,
                "CommandForm {{ program: {program:?}, removed: {}, added: {}, pattern: {:?}, needed_texts: &{:?}, unless: {:?}, is_device: {:?}, instead: {:?} }},",
                optional_version_code(form.removed.as_deref())?,
                optional_version_code(form.added.as_deref())?,
                form.pattern,
                literal_group(&form.pattern).unwrap_or_else(|| vec![""]),
                form.unless,
                form.is_device,
                form.instead
            )?;
        }
    }
    Ok(code + "]")
}

/// Returns the alternatives in the capturing groups of a pattern, such as `a` and `b` for `^x (a|b)`. `None` unless all are
/// plain text.
fn literal_group(pattern: &str) -> Option<Vec<&str>> {
    if pattern.contains("(?i") {
        return None;
    }
    let mut texts = Vec::new();
    for group in pattern
        .split('(')
        .skip(1)
        .filter(|rest| !rest.starts_with("?:"))
    {
        let (content, _) = group.split_once(')')?;
        if !content
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || " -|".contains(c))
        {
            return None;
        }
        texts.extend(content.split('|'));
    }
    Some(texts)
}
