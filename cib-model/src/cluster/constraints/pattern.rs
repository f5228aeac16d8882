//! POSIX extended regular expressions, as Pacemaker interprets them.

use std::sync::{Mutex, PoisonError};

use regex_lite::Regex;
use smallvec::SmallVec;

use crate::text::hash::HashMap;

/// A set of numbered patterns, with a cache of the patterns that match each name.
#[derive(Debug, Default)]
pub(crate) struct Patterns {
    /// The patterns that match exactly one name, as most do, indexed by that name.
    by_literal_name: HashMap<String, PatternNumbers>,
    others: Vec<(usize, Pattern)>,
    /// The numbers of the patterns that cannot be evaluated here.
    unsupported: Vec<usize>,
    cache: Mutex<HashMap<String, PatternNumbers>>,
}

/// A list of pattern numbers.
type PatternNumbers = SmallVec<usize, 2>;

/// A compiled pattern for resource ids or node names.
#[derive(Debug)]
pub(crate) enum Pattern {
    /// Matches exactly one name: `^name$`.
    Name(String),
    /// Matches the names that the expression matches or, if the flag is `false` (a leading `!`), all other names.
    Names(PrefilteredRegex, bool),
    /// An expression that is invalid or uses syntax that cannot be evaluated here.
    Unsupported,
}

/// A regular expression with a literal prefilter, for matching many names quickly.
#[derive(Debug)]
pub(crate) struct PrefilteredRegex {
    regex: Regex,
    /// The literal prefix of every match. It rules out most names much faster than the regex.
    prefix: String,
}

impl PrefilteredRegex {
    fn new(text: &str) -> Option<Self> {
        let rest = text.strip_prefix('^').unwrap_or(text);
        let plain = rest.find(|c| !is_literal_char(c)).unwrap_or(rest.len());
        let end = if text.contains('|') {
            0
        } else {
            // A quantifier may make the preceding character optional.
            plain.saturating_sub(usize::from(rest[plain..].starts_with(['*', '+', '?', '{'])))
        };
        Some(Self {
            regex: compile_posix_regex(text)?,
            prefix: rest[..end].to_owned(),
        })
    }

    fn is_match(&self, name: &str) -> bool {
        name.contains(&self.prefix) && self.regex.is_match(name)
    }
}

impl Pattern {
    /// Compiles a plain regular expression, in which a leading `!` is a literal character.
    pub(crate) fn from_regex(expression: &str) -> Self {
        if let Some(name) = literal_name(expression) {
            return Self::Name(name.to_owned());
        }
        PrefilteredRegex::new(expression).map_or(Self::Unsupported, |it| Self::Names(it, true))
    }

    /// Compiles the `rsc-pattern` of a location constraint, in which a leading `!` negates the match.
    pub(crate) fn from_rsc_pattern(pattern: &str) -> Self {
        match pattern.strip_prefix('!') {
            Some(expression) => PrefilteredRegex::new(expression)
                .map_or(Self::Unsupported, |it| Self::Names(it, false)),
            None => Self::from_regex(pattern),
        }
    }

    /// Returns whether the pattern matches `name`, or `None` if it cannot be evaluated here.
    pub(crate) fn matches(&self, name: &str) -> Option<bool> {
        match self {
            Self::Name(own) => Some(own == name),
            Self::Names(expression, wanted) => Some(expression.is_match(name) == *wanted),
            Self::Unsupported => None,
        }
    }
}

impl Patterns {
    /// Reserves capacity for this many patterns.
    pub(crate) fn reserve(&mut self, patterns: usize) {
        self.by_literal_name.reserve(patterns);
    }

    /// Adds a pattern. Its `number` must be greater than all earlier ones.
    pub(crate) fn add(&mut self, number: usize, pattern: Pattern) {
        match pattern {
            Pattern::Name(name) => self.by_literal_name.entry(name).or_default().push(number),
            Pattern::Unsupported => self.unsupported.push(number),
            pattern @ Pattern::Names(..) => self.others.push((number, pattern)),
        }
    }

    /// Returns the numbers of the patterns that cannot be evaluated here.
    pub(crate) fn unsupported(&self) -> &[usize] {
        &self.unsupported
    }

    /// Returns the numbers of the patterns that match `name`.
    pub(crate) fn matching(&self, name: &str) -> PatternNumbers {
        let by_literal_name = self
            .by_literal_name
            .get(name)
            .into_iter()
            .flatten()
            .copied();
        if self.others.is_empty() {
            return by_literal_name.collect();
        }

        // The cache stays consistent after a panic: at worst an entry is missing.
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = cache.get(name) {
            return known.clone();
        }

        let others = self
            .others
            .iter()
            .filter(|(_, pattern)| pattern.matches(name) == Some(true));
        let found: PatternNumbers = by_literal_name
            .chain(others.map(|(number, _)| *number))
            .collect();
        cache.insert(name.to_owned(), found.clone());
        found
    }
}

/// Returns the name in `^name$` if it contains no metacharacters.
fn literal_name(expression: &str) -> Option<&str> {
    let name = expression.strip_prefix('^')?.strip_suffix('$')?;
    (!name.is_empty() && name.chars().all(is_literal_char)).then_some(name)
}

fn is_literal_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_')
}

/// Compiles a POSIX extended regular expression. Returns `None` if it is invalid, or if the regex library would
/// interpret it differently from POSIX.
pub(crate) fn compile_posix_regex(expression: &str) -> Option<Regex> {
    Regex::new(expression)
        .ok()
        .filter(|_| is_portable_regex(expression))
}

/// Returns the number of capture groups in a regular expression, or `None` if it is invalid or Pacemaker might
/// interpret it differently.
pub fn pattern_groups(expression: &str) -> Option<usize> {
    let expression = compile_posix_regex(expression)?;
    // `captures_len` includes the whole match.
    expression.captures_len().checked_sub(1)
}

/// Returns whether the expression means the same in POSIX and in the regex library.
///
/// In POSIX, there is no `(?`, a backslash makes the next character literal (`\d` is not a class), and a backslash
/// within brackets is itself literal.
fn is_portable_regex(expression: &str) -> bool {
    let mut after_backslash = false;
    let mut in_brackets = false;
    for c in expression.chars() {
        if (after_backslash && c.is_alphanumeric()) || (in_brackets && c == '\\') {
            return false;
        }
        match c {
            '[' if !after_backslash => in_brackets = true,
            ']' => in_brackets = false,
            _ => {}
        }
        after_backslash = c == '\\' && !after_backslash;
    }
    !expression.contains("(?")
}

/// Describes the syntax error for which Pacemaker rejects an `rsc-pattern`. Returns `None` if no error is certain.
///
/// ```
/// assert_eq!(cib_model::cluster::pattern_refusal("!db(1"), Some("a `(` without a `)`"));
/// assert_eq!(cib_model::cluster::pattern_refusal("db.*"), None);
/// ```
pub fn pattern_refusal(pattern: &str) -> Option<&'static str> {
    posix_regex_error(pattern.strip_prefix('!').unwrap_or(pattern))
}

/// Describes the syntax error in a POSIX extended regular expression. Returns `None` if no error is certain.
///
/// Each case was tested with glibc's `regcomp` and `REG_EXTENDED`.
pub(crate) fn posix_regex_error(expression: &str) -> Option<&'static str> {
    let mut rest = expression;
    let mut open = 0_usize;
    let mut is_start = true;
    while let Some(c) = rest.chars().next() {
        rest = &rest[c.len_utf8()..];
        match c {
            '\\' => {
                let Some(escaped) = rest.chars().next() else {
                    return Some("a backslash at the end");
                };
                rest = &rest[escaped.len_utf8()..];
                is_start = false;
            }
            '[' => {
                let Some(after) = skip_bracket_expression(rest) else {
                    return Some("a `[` without a `]`");
                };
                rest = after;
                is_start = false;
            }
            '(' => {
                open += 1;
                is_start = true;
            }
            ')' => {
                open = open.saturating_sub(1);
                is_start = false;
            }
            '|' | '^' => is_start = true,
            '*' | '+' | '?' | '{' if is_start => {
                return Some("a repetition without a character before it");
            }
            '{' => match rest.split_once('}') {
                Some((times, after)) if is_repetition_count(times) => rest = after,
                _ => return Some("a `{` without a valid number of repetitions"),
            },
            _ => is_start = false,
        }
    }
    (open > 0).then_some("a `(` without a `)`")
}

/// Returns the text after the `]` that closes a bracket expression. `inside` starts after the `[`.
fn skip_bracket_expression(inside: &str) -> Option<&str> {
    let mut rest = inside.strip_prefix('^').unwrap_or(inside);
    rest = rest.strip_prefix(']').unwrap_or(rest);
    loop {
        let c = rest.chars().next()?;
        rest = &rest[c.len_utf8()..];
        let class = rest.chars().next().filter(|c| ":.=".contains(*c));
        match (c, class) {
            (']', _) => return Some(rest),
            ('[', Some(class)) => {
                let end = rest[1..].find(&format!("{class}]"))?;
                rest = &rest[1 + end + 2..];
            }
            _ => {}
        }
    }
}

/// Returns whether the text is a repetition count such as `2`, `2,` or `2,3`.
fn is_repetition_count(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_digit() || c == ',') && text != ","
}

#[cfg(test)]
mod tests {
    use super::{Pattern, Patterns, posix_regex_error};

    #[test]
    fn prefix_filter_rejects_no_match() {
        for text in [
            "^db.*", "db", "dbx*", "dbx?1", "dbx{0,1}", "dbx+?", "web|db", "^x*db", "d(b|c)", "^",
            "db$",
        ] {
            let expression = super::PrefilteredRegex::new(text).unwrap();
            for name in ["db", "db1", "my-db", "dbx1", "dc", "web", ""] {
                assert_eq!(
                    expression.is_match(name),
                    expression.regex.is_match(name),
                    "{text} {name}"
                );
            }
        }
    }

    #[test]
    fn literal_pattern_agrees_with_regex() {
        for expression in [
            "^a-1$", "^a_1$", "^$", "^a.1$", "^a", "a$", "^a|b$", "^a\\$",
        ] {
            let regex = super::compile_posix_regex(expression);
            for name in ["", "a", "a-1", "a_1", "xa-1", "a-11", "b", "a$"] {
                let expected = regex.as_ref().map(|regex| regex.is_match(name));
                let found = Pattern::from_regex(expression).matches(name);
                assert_eq!(found, expected, "{expression} {name}");
                let negated = Pattern::from_rsc_pattern(&format!("!{expression}")).matches(name);
                assert_eq!(negated, expected.map(|it| !it), "!{expression} {name}");
            }
        }
    }

    #[test]
    fn finds_patterns_that_match_a_name() {
        let mut patterns = Patterns::default();
        for (number, pattern) in ["^a$", "a", "!a", "\\d", "^a$"].iter().enumerate() {
            patterns.add(number, Pattern::from_rsc_pattern(pattern));
        }
        for _ in 0..2 {
            let mut found = patterns.matching("a").to_vec();
            found.sort_unstable();
            assert_eq!(found, [0, 1, 4]);
            assert_eq!(*patterns.matching("b"), [2]);
        }
        assert_eq!(patterns.unsupported(), [3]);
    }

    #[test]
    fn detects_posix_syntax_errors() {
        for refused in [
            "A(",
            "A[",
            "*A",
            "(*A)",
            "a|*b",
            "a{2",
            "{2}",
            "a{x}",
            "a\\",
            "[]",
            "[^]",
            "[[:alpha:]",
            "^*",
        ] {
            assert!(posix_regex_error(refused).is_some(), "{refused}");
        }

        for accepted in [
            "",
            "A)",
            "A]",
            "a||b",
            "()",
            "a**",
            "[]a]",
            "[a-]",
            "(|a)",
            "a{1,2}",
            "a{,3}",
            "[[:alpha:]]",
            "\\d+",
            "a+?",
        ] {
            assert_eq!(posix_regex_error(accepted), None, "{accepted}");
        }
    }
}
