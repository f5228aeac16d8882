//! Converts values of the facts to Rust expressions.

use std::error::Error;
use std::fmt::Write as _;

use serde::Deserialize;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ValueSince {
    value: String,
    since: String,
}

/// Generates the `EnumValue` entries of an enum option, each with the first release that supports it.
pub(crate) fn enum_values_code(
    values: &[String],
    later: &[ValueSince],
    since: &str,
) -> Result<String, Box<dyn Error>> {
    let mut code = String::new();
    for value in values {
        let later = later.iter().find(|later| &later.value == value);
        let since = version_code(later.map_or(since, |later| &later.since))?;
        write!(code, "EnumValue {{ name: {value:?}, since: {since} }}, ")?;
    }
    Ok(code)
}

/// Converts a version such as `2.1.5` to a `Version::new` expression.
pub(crate) fn version_code(text: &str) -> Result<String, Box<dyn Error>> {
    let numbers: Vec<u16> = text.split('.').map(str::parse).collect::<Result<_, _>>()?;
    let at = |index: usize| numbers.get(index).copied().unwrap_or(0);
    Ok(format!("Version::new({}, {}, {})", at(0), at(1), at(2)))
}

pub(crate) fn optional_version_code(text: Option<&str>) -> Result<String, Box<dyn Error>> {
    text.map_or(Ok("None".to_owned()), |text| {
        Ok(format!("Some({})", version_code(text)?))
    })
}

/// Converts a name such as `host-domain` to an enum variant name, `HostDomain`.
pub(crate) fn variant_name(name: &str) -> String {
    let words = name.split(['-', '_']);
    words
        .map(|word| {
            let (first, rest) = word.split_at(1);
            first.to_uppercase() + rest
        })
        .collect()
}
