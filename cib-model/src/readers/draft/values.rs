//! Handles values that are redacted, placeholders, or only implied.

use crate::readers::draft::SpannedText;
use crate::text::{Span, SyntaxError};
use crate::value::placeholder::{HIDDEN, HIDDEN_TEXT, is_leftover, is_redacted};
pub(crate) use crate::value::placeholder::{
    description_length, is_unknown, placeholder_length, placeholder_or_command_length,
};

/// The parameters of fence devices that list nodes.
pub(crate) const NODE_LISTS: [&str; 3] = ["pcmk_host_list", "pcmk_host_map", "hostlist"];

/// Returns the value for an nvpair. A redacted value or placeholder becomes [`HIDDEN`] without a span, so rules ignore
/// it.
pub(crate) fn nvpair_value(written: &SpannedText) -> SpannedText {
    if is_unknown(written.text()) || is_redacted(written.text()) {
        SpannedText::synthetic(HIDDEN)
    } else {
        written.clone()
    }
}

/// Like [`nvpair_value`], but a hidden list of nodes keeps its text, because a placeholder equals itself.
pub(crate) fn value_for(name: &str, written: &SpannedText) -> SpannedText {
    if !NODE_LISTS.contains(&name) || !is_unknown(written.text()) || written.text().starts_with('*')
    {
        return nvpair_value(written);
    }
    let mut value = SpannedText::synthetic(HIDDEN_TEXT);
    value.push(&without_braces(written));
    value
}

/// Returns whether a value is unknown only because it looks like a shell variable.
pub(crate) fn has_only_dollars(value: &str) -> bool {
    value.contains('$') && !is_unknown(&value.replace('$', ""))
}

/// Returns whether an agent receives this value of a dump as it is. `{{ ip }}` shows that the dump became a template, and
/// `<user>` that it was redacted.
pub(crate) fn is_stored_literally(value: &str) -> bool {
    has_only_dollars(value) || (is_leftover(value) && !value.contains("{{") && !value.contains('<'))
}

/// Writes `${NODE}` as `$NODE`, where that means the same.
pub(crate) fn without_braces(written: &SpannedText) -> SpannedText {
    let text = written.text();
    let is_name_part = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let mut plain = SpannedText::default();
    let mut copied = 0;
    for (at, _) in text.match_indices("${") {
        let start = at + "${".len();
        let after_name = text[start..].trim_start_matches(is_name_part);
        let end = text.len() - after_name.len();
        if let Some(rest) = after_name.strip_prefix('}')
            && end > start
            && !rest.starts_with(is_name_part)
        {
            plain.push(&written.slice(copied..at + 1));
            plain.push(&written.slice(start..end));
            copied = end + 1;
        }
    }

    plain.push(&written.slice(copied..text.len()));
    plain
}

/// Returns whether a word can stand for any arguments: `$OPTIONS`, `{{ name }}={{ value }}`, `[options]` or `...`.
pub(crate) fn is_open(word: &str) -> bool {
    let name = word.split('=').next().unwrap_or_default();
    is_unknown(name)
        || ["$@", "$*", "...", "…"].iter().any(|it| name.contains(it))
        || (name.starts_with('[') && name.len() > 1)
}

/// Returns whether an agent is a placeholder that matters. Services have no parameters, so their names do not.
pub(crate) fn is_open_agent(agent: &str) -> bool {
    let mut services = ["systemd:", "service:", "lsb:"].iter();
    is_open(agent) && !services.any(|it| agent.starts_with(it))
}

/// Returns the note for a command that is only partly checked, because of the [open](is_open) word at `span`.
pub(crate) fn open_word_note(span: Span) -> SyntaxError {
    SyntaxError::new(
        span,
        "this placeholder can stand for any arguments: the command is only partly checked",
        "run the command on a test cluster, then check the output of `cibadmin --query`",
    )
}

/// Returns the value for an XML attribute. Attributes have no marker for unknown values, so a placeholder only loses
/// its span.
pub(crate) fn attribute_value(written: &SpannedText) -> SpannedText {
    if is_unknown(written.text()) || is_redacted(written.text()) {
        SpannedText::synthetic(written.text())
    } else {
        written.clone()
    }
}

/// Creates a word that the source only implies at `span`.
pub(in crate::readers) fn implied(word: &str, span: Span) -> SpannedText {
    SpannedText::replaced(word, span)
}

/// Joins device names with commas, as in the `devices` attribute.
pub(crate) fn join_devices(devices: &[SpannedText]) -> SpannedText {
    let mut all = SpannedText::default();
    for device in devices {
        if !all.is_empty() && !all.text().ends_with(',') {
            all.push(&SpannedText::replaced(",", device.span()));
        }
        all.push(device);
    }
    all
}

/// Returns whether a list of words, separated by whitespace, has this one.
pub(crate) fn is_listed(list: &str, name: &str) -> bool {
    // The search is much faster than splitting, and rules out most words.
    list.contains(name) && list.split_whitespace().any(|it| it == name)
}
