//! Recognizes the names of parameters and options whose values are secrets.

use std::ops::Range;
use std::sync::LazyLock;

use super::{
    AUTHORIZATION_SCHEMES, LOGIN_CONNECTORS, LOGIN_OPTIONS, PASSWORD_OPTIONS, PASSWORD_PHRASES,
    PASSWORD_PRINTERS, SECRET_ENDS, SECRET_EXCEPTIONS, SECRET_NAMES, SECRET_PARTS,
    SECRET_SETTING_PARTS, SECRET_SETTINGS, SECRET_WORD_PARTS, SECRET_WORDS,
};
use crate::value::placeholder;

// The lists with which every name is compared.
static PARTS: LazyLock<Vec<Word<'_>>> = LazyLock::new(|| Word::all(SECRET_PARTS));
static WORD_PARTS: LazyLock<Vec<Word<'_>>> = LazyLock::new(|| Word::all(SECRET_WORD_PARTS));
static WORDS: LazyLock<Vec<Word<'_>>> = LazyLock::new(|| Word::all(SECRET_WORDS));

/// Returns whether a parameter name, even a misspelled one, indicates a secret value. Ignores case and word separators.
///
/// ```
/// assert!(cib_model::facts::is_secret("passwd"));
/// assert!(cib_model::facts::is_secret("Access Key"));
/// assert!(cib_model::facts::is_secret("login_passowrd"));
/// assert!(!cib_model::facts::is_secret("password_script"));
/// ```
pub fn is_secret(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let name = Word::new(&name);
    let whole = without_separators(name.text);
    let numbered = whole.trim_end_matches(|c: char| c.is_ascii_digit());
    let whole_word = Word::new(&whole);
    let looks_secret = SECRET_NAMES
        .iter()
        .any(|known| equals_ignoring_separators(known, numbered))
        || SECRET_ENDS.iter().any(|end| numbered.ends_with(end))
        || PARTS.iter().any(|part| whole_word.contains(part))
        || WORD_PARTS.iter().any(|part| name.contains(part))
        || is_typo_of_secret(name.text, &whole);
    looks_secret && !has_non_secret_suffix(&whole)
}

/// Returns whether a parameter that takes a command has a password instead: `password_script=Winter2026!`.
///
/// A single word counts as a program only if it is written like `get-password` or `bmc.sh`.
pub(crate) fn is_password_as_command(name: &str, value: &str) -> bool {
    let is_of_program = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-_.".contains(c);
    let is_program = value.chars().all(is_of_program) && value.contains(['-', '_', '.']);
    let is_word = !value.is_empty() && !value.contains(|c: char| c == '/' || c.is_whitespace());
    is_password_script(name) && is_word && !is_program && !placeholder::is_unknown(value)
}

fn is_password_script(name: &str) -> bool {
    name.ends_with("_script") && name.contains("passw")
}

/// Returns the range of the password in a parameter that takes a command: all of it, or what `echo` prints.
pub(crate) fn password_in_script(name: &str, value: &str) -> Option<Range<usize>> {
    if is_password_as_command(name, value) {
        return Some(0..value.len());
    }
    is_password_script(name).then(|| printed_text(value))?
}

/// Returns the range of the literal text in a command such as `echo -n hunter2` or `sh -c 'echo hunter2'`.
pub(crate) fn printed_text(command: &str) -> Option<Range<usize>> {
    let is_printer = |word: &str| {
        let program = word.rsplit(['/', '\'', '"', ';', '(']).next();
        PASSWORD_PRINTERS.contains(&program.unwrap_or(word))
    };
    let mut words = command.split_whitespace();
    words.find(|word| is_printer(word))?;
    let first = words.find(|word| !matches!(*word, "-n" | "-e" | "-E" | "--"))?;
    let start = first.as_ptr().addr() - command.as_ptr().addr();
    // The shell takes the password from elsewhere.
    let text = command[start..].trim().trim_matches('"');
    let is_indirect = ["$(", "${", "`"].iter().any(|sign| text.starts_with(sign))
        || (text.starts_with('$') && placeholder::is_leftover(text));
    (!is_indirect).then(|| start..command.trim_end().len())
}

/// Returns whether a program or command takes a login as `user/password@database`.
pub(crate) fn is_login_connector(program: &str) -> bool {
    LOGIN_CONNECTORS
        .iter()
        .any(|known| known.eq_ignore_ascii_case(program))
}

/// Returns the words of SQL that precede a quoted password, in lower case.
pub(crate) fn password_phrases() -> &'static [&'static str] {
    PASSWORD_PHRASES
}

/// Returns whether a setting in `corosync.conf` or in a libvirt daemon's configuration has a secret value.
pub(crate) fn is_secret_setting(name: &str) -> bool {
    let name = without_separators(&name.to_ascii_lowercase());
    let word = Word::new(&name);
    SECRET_SETTINGS
        .iter()
        .any(|known| word.is_typo_of(&Word::new(known)))
        || SECRET_SETTING_PARTS.iter().any(|part| name.contains(part))
}

/// A command-line option that takes a password.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct PasswordOption {
    /// The option name, including its leading hyphens.
    pub(crate) name: &'static str,
    /// The separator before the password, if the value contains both a user name and a password.
    pub(crate) behind: Option<&'static str>,
}

/// Returns the password options of a program. An empty name returns only the options common to all programs.
pub(crate) fn password_options(program: &str) -> impl Iterator<Item = PasswordOption> {
    let alone = PASSWORD_OPTIONS.iter().map(|(own, name)| (own, name, None));
    let logins = LOGIN_OPTIONS
        .iter()
        .map(|(own, name, sign)| (own, name, Some(*sign)));
    let own = alone
        .chain(logins)
        .filter(move |(own, ..)| program.starts_with(**own));
    own.map(|(_, name, behind)| PasswordOption { name, behind })
}

/// Returns the credentials in the value of an `Authorization` header, without a known scheme prefix.
pub(crate) fn strip_authorization_scheme(value: &str) -> &str {
    let Some((scheme, secret)) = value.split_once(' ') else {
        return value;
    };
    let mut schemes = AUTHORIZATION_SCHEMES.iter();
    let is_scheme = schemes.any(|known| known.eq_ignore_ascii_case(scheme));
    if is_scheme { secret } else { value }
}

fn is_separator(c: char) -> bool {
    !c.is_alphanumeric()
}

fn without_separators(name: &str) -> String {
    let mut whole = name.to_owned();
    whole.retain(|c| !is_separator(c));
    whole
}

/// Returns whether `known`, without its separators, equals `whole`.
fn equals_ignoring_separators(known: &str, whole: &str) -> bool {
    // A known name starts with a letter, which rules out most names at once.
    known.as_bytes().first() == whole.as_bytes().first()
        && known
            .chars()
            .filter(|c| !is_separator(*c))
            .eq(whole.chars())
}

/// Returns whether a name describes the location or handling of a secret, like `password_script`, rather than the
/// secret itself.
fn has_non_secret_suffix(whole: &str) -> bool {
    let mut ends = SECRET_EXCEPTIONS.iter();
    ends.any(|end| whole.ends_with(&*without_separators(end)))
}

/// Returns whether a lower-case name, or one of its words, is a misspelling of a secret's name.
fn is_typo_of_secret(name: &str, whole: &str) -> bool {
    // Also check the name without separators, because a stray separator may be the typo.
    let whole = (whole != name).then_some(whole);
    let mut words = name.split(is_separator).chain(whole);
    words.any(|word| {
        let word = Word::new(word);
        WORDS.iter().any(|secret| word.is_typo_of(secret))
    })
}

/// A word with a bitmask of its letters. The mask rules out most comparisons quickly, which matters because every word
/// of the input is checked.
struct Word<'t> {
    text: &'t str,
    /// One bit for each byte value modulo 32, so different characters can share a bit.
    letters: u32,
}

impl<'t> Word<'t> {
    fn new(text: &'t str) -> Self {
        let letters = text
            .bytes()
            .fold(0, |letters, byte| letters | letter_bit(byte));
        Self { text, letters }
    }

    fn all(texts: &[&'t str]) -> Vec<Self> {
        texts.iter().copied().map(Self::new).collect()
    }

    /// Counts the different letters of `other` that this word lacks.
    fn missing_letters(&self, other: &Word<'_>) -> usize {
        (other.letters & !self.letters).count_ones() as usize
    }

    fn contains(&self, part: &Word<'_>) -> bool {
        self.missing_letters(part) == 0 && self.text.contains(part.text)
    }

    /// Returns whether this word is a likely typo of `known`: at most one edit away, or two for long words.
    fn is_typo_of(&self, known: &Word<'_>) -> bool {
        let max_edits = if known.text.len() < 8 { 1 } else { 2 };
        self.text.len().abs_diff(known.text.len()) <= max_edits
            && self.missing_letters(known) <= max_edits
            && known.missing_letters(self) <= max_edits
            && strsim::damerau_levenshtein(self.text, known.text) <= max_edits
    }
}

fn letter_bit(byte: u8) -> u32 {
    1 << (byte % 32)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::facts;

    #[test]
    fn detects_misspelt_secrets_but_not_similar_words() {
        for name in [
            "passowrd",
            "passord",
            "Pass-wd",
            "apssword",
            "comunity",
            "db_secert",
            "hexadecimal_gk",
        ] {
            assert!(is_secret(name), "{name}");
        }

        for name in [
            "passive",
            "ring_passive",
            "passed",
            "pass_through",
            "timeout_bypass",
            "path",
            "paste",
            "secure",
            "immune",
            "public_key",
            "key_file",
            "token_timeout",
            "ups_watch",
            "use_cookies",
            "weight_kg",
            "",
        ] {
            assert!(!is_secret(name), "{name}");
        }
    }

    /// The bitmask shortcut must never reject a real typo.
    #[test]
    fn letter_mask_never_rejects_a_typo() {
        for known in SECRET_WORDS {
            let letters: Vec<_> = "apswdy7-".chars().collect();
            for at in 0..known.len() {
                for letter in &letters {
                    let (before, behind) = known.split_at(at);
                    for slip in [
                        format!("{before}{letter}{behind}"),
                        format!("{before}{letter}{}", &behind[1..]),
                        format!("{before}{}", &behind[1..]),
                    ] {
                        assert!(Word::new(&slip).is_typo_of(&Word::new(known)), "{slip}");
                    }
                }
            }
        }
    }

    #[test]
    fn ignores_case_and_separators() {
        for name in [
            "access-key",
            "Access Key",
            "ACCESS_KEY",
            "accessKey",
            "api-key",
            "db pass",
            "dbPass",
            "pass2",
            "hexadecimal-kg",
            "Erlang-Cookie",
            "pass“word",
        ] {
            assert!(is_secret(name), "{name}");
        }

        for name in ["password-script", "Key File", "erlang-cookie-file"] {
            assert!(!is_secret(name), "{name}");
        }
        for name in ["Key", "KEY", "kye"] {
            assert!(is_secret_setting(name), "{name}");
        }
        assert!(!is_secret_setting("token"));
    }

    /// Guards against false positives: a harmless value that is masked makes findings harder to understand.
    #[test]
    fn catalogue_has_exactly_the_expected_secret_parameters() {
        let agents = facts::agent_names().filter_map(facts::agent);
        let names = agents
            .flat_map(|agent| agent.parameters)
            .map(|parameter| parameter.name.into_owned());
        let secret: BTreeSet<_> = names.filter(|name| is_secret(name)).collect();
        let expected = "RI_PASSWORD access_key admin_password api_key api_token apikey check_passwd community db_passwd \
                        erlang_cookie hexadecimal_kg ilo_password incoming_password key monitor_password monpassword passwd \
                        password replication_passwd secret secret_key snmp_priv_passwd test_pass test_passwd token";
        let expected: BTreeSet<_> = expected.split(' ').map(str::to_owned).collect();
        assert_eq!(secret, expected);
    }
}
