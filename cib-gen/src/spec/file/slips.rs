//! Describes an error of the TOML parser by the likely slip. No description repeats a value, which can be a secret.

use cib_model::internal::special_space_in_toml;
use cib_model::text::suggest;
use serde::de::DeserializeOwned;

use super::complaint::{Complaint, Type};
use super::{File, HypervisorTable, Table};
use crate::diagnostic::text::redact_uri;
use crate::spec::hypervisor::second_level;
use crate::spec::sbd;

pub(super) const NO_GUESTS: &str = r#"missing key `guests`: add the nodes of this hypervisor, as in `guests = ["node1", "node2"]`"#;
const NO_URI: &str = r#"missing key `uri`: add the libvirt URI of this hypervisor, as in `uri = "qemu+ssh://root@HOST/system"`"#;
const LIST: &str = r#"put each name in its own quotes, as in `["a", "b"]`"#;

/// The words that other tools have for a key.
const SYNONYMS: [(&str, &[&str]); 5] = [
    (
        "guests",
        &["containers", "domains", "hostlist", "hosts", "nodes", "vms"],
    ),
    (
        "uri",
        &["address", "connect", "host", "hypervisor-uri", "url"],
    ),
    ("hypervisor", &["host", "hosts"]),
    ("node", &["host", "name"]),
    ("domain", &["plug", "port", "vm"]),
];

/// Returns what is wrong, and how to correct it. A password in a quoted key or value is masked.
pub(super) fn describe(error: &toml::de::Error, text: &str) -> String {
    let original = error.message().trim().replace('\n', "; ");
    let complaint = Complaint::parse(&original);
    let message = redact_uri(complaint.reword().as_ref().unwrap_or(&original));
    let offset = error.span().map_or(0, |span| span.start);
    let position = Position::new(text, offset);
    let slip = match complaint {
        Complaint::UnknownKey { key, expected } => unknown_key(&redact_uri(key), expected),
        Complaint::MissingKey("uri") => Some(NO_URI.to_owned()),
        Complaint::DuplicateKey => Some(duplicate_key(&position).to_owned()),
        _ if text.parse::<toml::Table>().is_err() => {
            special_space_in_toml(text, offset).or_else(|| syntax_slip(&position, &message))
        }
        _ => {
            let is_string = matches!(
                complaint,
                Complaint::WrongType {
                    found: Type::String,
                    ..
                }
            );
            wrong_type(&position, is_string, &message)
        }
    };
    slip.unwrap_or(message)
}

/// The place of an error in the text.
struct Position<'t> {
    /// All text before the error.
    before: &'t str,
    /// The rest of the line, from the error on.
    after: &'t str,
    line: &'t str,
}

impl<'t> Position<'t> {
    fn new(text: &'t str, offset: usize) -> Self {
        let (before, after) = text.split_at_checked(offset).unwrap_or((text, ""));
        let start = before.rfind('\n').map_or(0, |end| end + 1);
        let first_line = |text: &'t str| text.lines().next().unwrap_or_default();
        Self {
            before,
            after: first_line(after),
            line: first_line(&text[start..]).trim(),
        }
    }

    /// Returns the key with which the line starts.
    fn key(&self) -> &'t str {
        self.line
            .split(['=', ':', ' ', '\t'])
            .next()
            .unwrap_or_default()
    }

    /// Returns the last header above the error, such as `[[hypervisor]]`.
    fn header(&self) -> Option<&'t str> {
        self.before
            .lines()
            .map(str::trim)
            .rfind(|line| line.starts_with('['))
    }
}

/// Returns whether a table has a key. serde lists its keys only in an error.
fn has_key<T: DeserializeOwned>(key: &str) -> bool {
    let table = toml::Table::from_iter([(key.to_owned(), toml::Value::Boolean(false))]);
    !table.try_into::<T>().is_err_and(|error| {
        matches!(
            Complaint::parse(error.message()),
            Complaint::UnknownKey { .. }
        )
    })
}

/// Finds the right spelling or the right table. `expected` has the keys of the present table, in backticks.
fn unknown_key(key: &str, expected: &str) -> Option<String> {
    let known: Vec<_> = expected.split('`').skip(1).step_by(2).collect();
    let is_top_level = known.contains(&"hypervisor");
    let usual = key.to_lowercase().replace('_', "-");
    let synonyms = SYNONYMS
        .iter()
        .filter(|(_, words)| words.contains(&&*usual));
    let mut names = [&*usual].into_iter().chain(synonyms.map(|(name, _)| *name));
    if let Some(meant) = names.find(|name| known.contains(name)) {
        return Some(format!("unknown key `{key}`: did you mean `{meant}`?"));
    }

    let remedy = match &*usual {
        "second-level" | "parameters" if is_top_level => {
            format!("put `[hypervisor.{usual}]` below its hypervisor's keys")
        }
        _ if has_key::<HypervisorTable>(&usual) && is_top_level => {
            "add the line `[[hypervisor]]` above it".to_owned()
        }
        _ if has_key::<HypervisorTable>(&usual) => {
            "move it directly below its `[[hypervisor]]`".to_owned()
        }
        "sbd" => "use a single `[sbd]` table for all hypervisors".to_owned(),
        _ if has_key::<File>(&usual) => {
            format!("move `{usual}` to the top of the file, above the first `[[hypervisor]]`")
        }
        _ if has_key::<Table>(&usual) => {
            r#"put `guests = ["NODE:DOMAIN"]` below `[[hypervisor]]`"#.to_owned()
        }
        _ if has_key::<sbd::Table>(&usual) => "move it below `[sbd]`".to_owned(),
        _ if has_key::<second_level::Table>(&usual) => "move it into `second-level`".to_owned(),
        _ => return other_key(key, &usual, &known),
    };
    Some(format!("the key `{key}` is in the wrong table: {remedy}"))
}

/// Describes a key that no table has.
fn other_key(key: &str, usual: &str, known: &[&str]) -> Option<String> {
    let remedy = match (suggest(usual, known.iter().copied()), usual) {
        (Some(meant), _) => format!("did you mean `{meant}`?"),
        (None, _) if known.contains(&"plug") => {
            format!("if the agent has this parameter, use `parameters.{key}`")
        }
        (None, "user" | "username" | "login") => {
            "put the user in `uri`, as in `qemu+ssh://root@HOST/system`".to_owned()
        }
        (None, "keyfile" | "identity-file" | "ssh-key") => {
            "add `?keyfile=PATH` to `uri`".to_owned()
        }
        (None, _) => return None,
    };
    Some(format!("unknown key `{key}`: {remedy}"))
}

fn duplicate_key(position: &Position<'_>) -> &'static str {
    match position.key() {
        "uri" => "duplicate key `uri`: add the line `[[hypervisor]]` above each hypervisor",
        "guests" => {
            "duplicate key `guests`: give each hypervisor one list, below its own `[[hypervisor]]` line"
        }
        "[hypervisor]" | "[[hypervisor]]" => {
            "duplicate key `hypervisor`: use `[[hypervisor]]`, with double brackets, for each hypervisor"
        }
        _ => "duplicate key: keep only one of the two",
    }
}

fn syntax_slip(position: &Position<'_>, message: &str) -> Option<String> {
    let Position {
        before,
        after,
        line,
    } = *position;
    let key = position.key();
    let rest = line[key.len()..].trim_start();
    let is_list = matches!(key, "guests" | "migrating" | "devices");
    let starts_value = before.trim_end().ends_with(['=', '[', ',']) && !line.starts_with('[');
    let value = rest.strip_prefix('=').map(str::trim_start);

    Some(if line.contains(['“', '”', '„', '‘', '’']) {
        "TOML does not allow typographic quotes: use `\"`".to_owned()
    } else if line.starts_with("//") || line.starts_with(';') {
        "invalid comment: start it with `#`".to_owned()
    } else if rest.starts_with(':') || line.starts_with('-') {
        r#"a specification is TOML, not YAML: write `[[hypervisor]]`, and below it `uri = "..."` and `guests = ["a", "b"]`"#.to_owned()
    } else if line.matches('"').count() % 2 == 1 {
        "a quote is missing on this line: put `\"` before and after each value".to_owned()
    } else if is_list && value.is_some_and(|value| !value.starts_with('[')) {
        format!("the list has no square brackets: {LIST}")
    } else if is_list && after.starts_with([':', '=']) {
        r#"a node and its domain are one string: write `"NODE:DOMAIN"`"#.to_owned()
    } else if starts_value && after.starts_with(|c: char| c.is_alphanumeric() || c == '/') {
        let remedy = if is_list {
            LIST
        } else {
            "write it as `\"...\"`"
        };
        format!("the value has no quotes: {remedy}")
    } else if matches!(after.trim(), "," | ";") {
        format!(
            "{message}: remove the `{}` at the end of the line",
            after.trim()
        )
    } else {
        return None;
    })
}

fn wrong_type(position: &Position<'_>, is_string: bool, message: &str) -> Option<String> {
    let is_in_parameters = position
        .header()
        .is_some_and(|header| header.contains(".parameters]"));
    Some(match position.key() {
        key @ ("guests" | "migrating") if is_in_parameters => {
            format!("the key `{key}` is in the wrong table: move it directly below its `[[hypervisor]]`")
        }
        "guests" | "migrating" if is_string => format!("expected an array, found a string: {LIST}"),
        "second-level" if is_string => format!(r#"{message}: write `{{ agent = "AGENT", parameters = {{ ip = "ADDRESS" }} }}`"#),
        "hypervisor" if is_string => {
            r#"a hypervisor is a table: write the line `[[hypervisor]]`, and below it `uri = "..."`"#.to_owned()
        }
        _ => return None,
    })
}
