//! Recognizes masked values and unfilled placeholders, such as `****` or `{{ ip }}`.

/// The text that replaces a masked value.
pub(crate) const HIDDEN: &str = "****";

/// The start of a masked value that is followed by its text, such as `$NODE`. See [`hidden_text`].
pub(crate) const HIDDEN_TEXT: &str = "****=";

/// The start of the id of an element that stands for something that pcs does not print.
pub(crate) const NOT_SHOWN: &str = "not-shown";

/// Returns whether a value was replaced by asterisks, as `crm_report` does with passwords.
pub(crate) fn is_masked(value: &str) -> bool {
    (value.len() >= HIDDEN.len() && value.bytes().all(|byte| byte == b'*'))
        || hidden_text(value).is_some()
}

/// Returns the text with placeholders that a reader has kept in a masked value.
#[inline]
pub(crate) fn hidden_text(value: &str) -> Option<&str> {
    let text = value.strip_prefix(HIDDEN_TEXT)?;
    (!text.starts_with('*') && is_unknown(text)).then_some(text)
}

/// Returns whether a value is masked or contains a placeholder: `******`, `{{ ip }}`, `$VIP`, `${VIP}`, `$1`,
/// `$(hostname)`, `%{vip}`, `%VIP%`, `@@VIP@@`, `{vip}`, `<%= vip %>`, `<address>`, or a command in backticks.
pub fn is_unknown(value: &str) -> bool {
    // Fast path: every mask and placeholder has some other punctuation than an address, a name or a path.
    let is_plain =
        |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b':' | b'/' | b'-' | b'_');
    if value.bytes().all(is_plain) {
        return false;
    }

    is_masked(value)
        || value.contains("{{")
        || value.contains("%{")
        || value.contains("<%")
        || has_enclosed_name(value, '{', '}')
        || has_enclosed_name(value, '@', '@')
        // `[a-z]` is a regular expression, and `[fd00::1]` an address.
        || (has_enclosed_name(value, '[', ']') && !value.contains(['-', '^', '*', '+']))
        || is_description(value)
        || has_variable(value)
        || has_percent_placeholder(value)
        || has_angle_bracket_placeholder(value)
        || value
            .find('`')
            .is_some_and(|at| backtick_command_length(&value[at..]).is_some())
}

/// Returns whether a parameter that is stored in a cluster has a placeholder: `<username>`, `${KVM_HOST}`, `$KVM_HOST`
/// or `{{ host }}`. This is stricter than [`is_unknown`], because real values have `$`, `{` and `[` too.
pub(crate) fn is_leftover(value: &str) -> bool {
    let is_variable = value.strip_prefix('$').is_some_and(|name| {
        name.len() > 1 && name.chars().all(|c| c.is_ascii_uppercase() || c == '_')
    });
    is_variable
        || has_angle_bracket_placeholder(value)
        || (value.contains("${") && has_enclosed_name(value, '{', '}'))
        || (value.contains("{{") && value.contains("}}"))
}

/// Returns whether the user redacted a value before sharing the text: `xxxx`, `***`, `10.0.x.x`, `[REDACTED]`,
/// `[address of the BMC]`, `(address)`, `__ADDRESS__`, `YOUR_ADDRESS`.
pub(crate) fn is_redacted(value: &str) -> bool {
    const MIN_LENGTH: usize = 3;
    let is_run = |sign: u8| {
        value.len() >= MIN_LENGTH && value.bytes().all(|it| it.eq_ignore_ascii_case(&sign))
    };
    is_run(b'x')
        || is_run(b'.')
        || is_run(b'*')
        || [("[", "]"), ("(", ")"), ("__", "__")]
            .iter()
            .any(|(open, close)| {
                let words = value
                    .strip_prefix(open)
                    .and_then(|rest| rest.strip_suffix(close));
                words.is_some_and(|words| {
                    words.starts_with(char::is_alphabetic)
                        && words
                            .chars()
                            .all(|c| c.is_alphanumeric() || " _".contains(c))
                })
            })
        || value.starts_with("YOUR_")
        || is_redacted_address(value)
        || value
            .trim_matches(['[', ']', '*'])
            .eq_ignore_ascii_case("redacted")
}

/// Returns whether a host, login or path, or a part of a URI, only stands for the real one.
pub fn is_stand_in(value: &str) -> bool {
    const REMINDERS: [&str; 6] = [
        "CHANGEME",
        "CHANGE_ME",
        "REPLACEME",
        "REPLACE_ME",
        "FIXME",
        "TODO",
    ];
    let is_reminder = |part: &str| REMINDERS.iter().any(|word| word.eq_ignore_ascii_case(part));
    is_leftover(value)
        || value
            .split(['/', '@', ':'])
            .any(|part| is_redacted(part) || is_reminder(part))
}

fn is_redacted_address(value: &str) -> bool {
    value.matches('.').count() == 3
        && value.contains(['x', 'X'])
        && value
            .chars()
            .all(|c| c.is_ascii_digit() || ".xX".contains(c))
}

/// Returns whether a line marks omitted text: `...`, `[...]`, `<snip>`.
pub fn is_omission(line: &str) -> bool {
    const WORDS: [&str; 8] = [
        "snip",
        "snipped",
        "cut",
        "omitted",
        "truncated",
        "output omitted",
        "output truncated",
        "lines omitted",
    ];
    let word = line.trim_matches(|c: char| c.is_whitespace() || ".…[]<>()-".contains(c));
    if word.is_empty() {
        return line.contains(['.', '…']);
    }
    WORDS.iter().any(|known| known.eq_ignore_ascii_case(word))
}

/// Returns whether a line is a marker that an install script replaces: `@NODES@`, `%NODES%` or `__NODES__`.
pub(crate) fn is_marker(line: &str) -> bool {
    let name = line.trim_matches(['@', '%', '_']);
    is_word(name) && name.len() + 2 <= line.len()
}

/// Returns whether a text has the conditions or loops of a Jinja or ERB template.
pub(crate) fn has_control_tags(text: &str) -> bool {
    text.contains("{%")
        || text
            .split("<%")
            .skip(1)
            .any(|code| !code.starts_with(['=', '#']))
}

/// Returns the length of a leading placeholder that may contain spaces: `{{ ip }}`, `<%= ip %>` or `$(hostname -s)`.
pub(crate) fn placeholder_length(text: &str) -> Option<usize> {
    /// Without a limit, a line of placeholders that are never closed takes quadratic time.
    const MAX_LENGTH: usize = 1000;
    let closing = match text.as_bytes() {
        [b'{', b'{', ..] => Some(b"}}"),
        [b'<', b'%', ..] => Some(b"%>"),
        _ => None,
    };
    if let Some(closing) = closing {
        let mut pairs = text.as_bytes().windows(2).take(MAX_LENGTH);
        return pairs.position(|it| it == closing).map(|end| end + 2);
    }

    let mut depth = 0_usize;
    let inside = text.strip_prefix('$').filter(|it| it.starts_with('('))?;
    for (at, c) in inside.char_indices().take(MAX_LENGTH) {
        match c {
            '(' => depth += 1,
            ')' => depth -= 1,
            '\n' => return None,
            _ => {}
        }
        if depth == 0 {
            return Some(at + "$)".len());
        }
    }
    None
}

/// Like [`placeholder_length`], but also accepts a command in backticks if `is_value` is set. Elsewhere, backticks
/// quote names in prose.
#[cfg(feature = "readers")]
pub(crate) fn placeholder_or_command_length(text: &str, is_value: bool) -> Option<usize> {
    let command = || backtick_command_length(text).filter(|_| is_value);
    placeholder_length(text).or_else(command)
}

fn backtick_command_length(text: &str) -> Option<usize> {
    let inside = text.strip_prefix('`')?;
    let end = inside.find(['`', '\n'])?;
    let is_command = inside.starts_with(|c: char| c.is_ascii_alphanumeric() || "/$".contains(c));
    (is_command && inside[end..].starts_with('`')).then_some(end + 2)
}

/// Detects `$VIP`, `${VIP}`, `$1` and `$(hostname)`, but not the `$` that ends a regular expression.
fn has_variable(value: &str) -> bool {
    let mut after_dollar = value.split('$').skip(1);
    after_dollar.any(|rest| {
        rest.starts_with(|c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '{' | '('))
    })
}

/// Detects a placeholder such as `{vip}`, `[vip]` or `@VIP@`.
fn has_enclosed_name(value: &str, open: char, close: char) -> bool {
    value.match_indices(open).any(|(at, _)| {
        let after_open = &value[at + 1..];
        let after_name =
            after_open.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || "_-".contains(c));
        after_open.starts_with(|c: char| c.is_ascii_alphabetic()) && after_name.starts_with(close)
    })
}

/// Detects a placeholder such as `%VIP%`.
fn has_percent_placeholder(value: &str) -> bool {
    let pieces: Vec<_> = value.split('%').collect();
    let between = pieces.get(1..pieces.len() - 1).unwrap_or_default();
    between.iter().any(|name| {
        let is_part = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
        name.starts_with(|c: char| c.is_ascii_uppercase()) && name.chars().all(is_part)
    })
}

/// Detects a placeholder such as `<address of the node>`.
fn has_angle_bracket_placeholder(value: &str) -> bool {
    let mut openings = value.match_indices('<');
    openings.any(|(at, _)| description_length(&value[at..]).is_some())
}

/// Returns whether a word only describes what to write in its place. Unlike two variables, two `<resource>` can differ.
pub fn is_description(word: &str) -> bool {
    description_length(word) == Some(word.len())
}

/// Returns the length of a leading `<address of the node>`, `<yes|no>`, `[yes|no]` or `{yes|no}`.
pub(crate) fn description_length(text: &str) -> Option<usize> {
    const MAX_CHARACTERS: usize = 100;

    let closing = match text.chars().next()? {
        '<' => '>',
        '[' => ']',
        '{' => '}',
        _ => return None,
    };
    let mut characters = text.char_indices().skip(1).take(MAX_CHARACTERS);
    let (end, last) = characters.find(|(_, c)| *c == closing || "<=;&\n".contains(*c))?;
    let inside = &text[1..end];

    // `<in >out` are redirections, and `<nodes/>` is XML.
    if last != closing || inside.ends_with([' ', '/']) {
        return None;
    }

    let is_placeholder = if inside.contains('|') {
        // `<in | grep x 2>log` is a pipeline.
        inside.split('|').all(|choice| is_word(choice.trim()))
    } else {
        closing == '>' && inside.starts_with(char::is_alphabetic)
    };
    is_placeholder.then_some(end + 1)
}

fn is_word(text: &str) -> bool {
    !text.is_empty()
        && text
            .chars()
            .all(|c| c.is_alphanumeric() || "-_.".contains(c))
}

#[cfg(test)]
mod tests {
    use super::{is_unknown, placeholder_length};

    #[test]
    fn detects_masked_values_and_placeholders() {
        for value in [
            "******",
            "{{ ip }}",
            "$VIP",
            "/srv/${name}/x",
            "%{ip}",
            "<SubscriptionID>",
            "<yes|no>",
            "<0 | 1>",
            "<true/false>",
            "[stop|ignore]",
            "vip_$1",
            "node-$(hostname -s)",
            "vip-%NAME%",
            "vip_{system}",
            "vip_[system]",
            "vip_@@SID@@",
            "<%= @vip %>",
            "`hostname -i`",
        ] {
            assert!(is_unknown(value), "{value}");
        }

        for value in [
            "",
            "***",
            "^node.*$",
            "a<b",
            "<a b='1'/>",
            "<nodes/>",
            "<in | grep x 2>log",
            "node[1|2]",
            "5$",
            "a{2}",
            "node[a-z]",
            "root@a.example,root@b",
            "1 < 2 > 1",
            "%B",
            "100% of 50%",
            "it`s",
        ] {
            assert!(!is_unknown(value), "{value}");
        }
    }

    #[test]
    fn placeholder_length_includes_spaces() {
        for (text, length) in [
            ("{{ ip }}/24", Some(8)),
            ("$(f $(g) h) i", Some(11)),
            ("$(f", None),
            ("$NAME", None),
            ("", None),
        ] {
            assert_eq!(placeholder_length(text), length, "{text}");
        }
    }
}
