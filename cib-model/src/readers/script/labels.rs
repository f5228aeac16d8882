//! Describes the command of a step, for a report.
//!
//! A command can pass a secret in many ways, also through a variable. So a label has only words that are known to be
//! harmless: subcommands, the names of options, and the nodes and ids of the configuration.

use crate::facts;
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::shell::base_name;
use crate::readers::store::tree;
use crate::text::hash::HashSet;

const OMITTED: &str = "...";

/// The number of words in `pcs node standby`.
const LEADING_WORDS: usize = 3;

/// The keywords of pcs and crm that can follow an option or an id.
const KEYWORDS: &str = "add avoids ban clear cluster configure constraint delete disable enable force grant meta move \
    node off on prefers reboot remove resource restart revoke set standby start stonith stop then unstandby update with";

/// Returns a label such as `pcs resource update vip ip=...`. `host` is the node after `ssh`.
pub(super) fn label(
    words: &[SpannedText],
    host: Option<&SpannedText>,
    configurations: [&Element; 2],
) -> String {
    let mut names = HashSet::default();
    for element in configurations.into_iter().flat_map(tree::walk) {
        names.extend(
            ["id", "uname"]
                .into_iter()
                .filter_map(|name| element.text(name)),
        );
    }

    // In `set password start` or `-v start -p password`, the value only looks like a keyword.
    let secret_name = words.iter().position(|word| is_secret_name(word.text()));
    let mut shown: Vec<String> = Vec::new();
    let mut is_leading = true;
    for (at, word) in words.iter().enumerate() {
        let is_program = at == 0 && !word.text().contains('=');
        let text = if is_program {
            base_name(word)
        } else {
            word.text()
        };
        is_leading &= at < LEADING_WORDS && is_keyword_like(text);
        let part = match secret_name {
            Some(name) if at > name => OMITTED.to_owned(),
            _ if is_leading || names.contains(text) => text.to_owned(),
            Some(_) => OMITTED.to_owned(),
            None => harmless_part(text, &names),
        };
        if part != OMITTED || shown.last().is_none_or(|last| last != OMITTED) {
            shown.push(part);
        }
    }

    shown.extend(
        host.filter(|host| names.contains(host.text()))
            .map(|host| format!("(on {})", host.text())),
    );
    shown.join(" ")
}

/// Returns an argument, or its name without the value, or only the mark for an omission.
fn harmless_part(word: &str, names: &HashSet<&str>) -> String {
    if is_listed(KEYWORDS, word) || is_option(word) {
        return word.to_owned();
    }
    match word.split_once('=') {
        Some(("--wait", seconds)) if seconds.parse::<u32>().is_ok() => word.to_owned(),
        Some(("--node" | "--resource" | "node", id)) if names.contains(id) => word.to_owned(),
        Some((name, value)) if !value.is_empty() && (is_option(name) || is_keyword_like(name)) => {
            format!("{name}={OMITTED}")
        }
        _ => OMITTED.to_owned(),
    }
}

/// Returns whether a word names a secret whose value is another word: `password`, `st.password`, `--name=password` or
/// `-ppassword`.
fn is_secret_name(word: &str) -> bool {
    if word.contains('=') && !word.starts_with("--") {
        return false;
    }
    let name = word.rsplit(['.', '=']).next().unwrap_or(word);
    let attached = word.strip_prefix('-').and_then(|rest| rest.get(1..));
    facts::is_secret(name) || attached.is_some_and(facts::is_secret)
}

/// Returns whether a word is an option without a value. `-vsecret` has one.
fn is_option(word: &str) -> bool {
    match word.strip_prefix("--") {
        Some(name) => is_keyword_like(name),
        None => matches!(word.as_bytes(), [b'-', letter] if letter.is_ascii_alphabetic()),
    }
}

fn is_keyword_like(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_lowercase())
        && word
            .chars()
            .all(|c| c.is_ascii_lowercase() || "-_".contains(c))
}
