//! Regular expressions as Pacemaker reads them: extended POSIX ones.

use std::sync::{Mutex, PoisonError};

use regex_lite::Regex;
use smallvec::SmallVec;

use crate::text::hash::HashMap;

/// Patterns for names. Each is held against a name once, however many ask.
#[derive(Debug, Default)]
pub(crate) struct Patterns {
    /// Those that stand for one name, as most do, by that name.
    for_one: HashMap<String, Numbers>,
    others: Vec<(usize, Pattern)>,
    /// Those that only Pacemaker can read.
    unread: Vec<usize>,
    asked: Mutex<HashMap<String, Numbers>>,
}

/// The numbers of some patterns.
type Numbers = SmallVec<[usize; 2]>;

/// What a pattern matches.
#[derive(Debug)]
pub(crate) enum Pattern {
    /// One name: `^name$`.
    Name(String),
    /// Names that match, or with false names that do not: `!` in front turns it round.
    Names(Expression, bool),
    /// Only Pacemaker can tell.
    Unread,
}

/// A regular expression that is held against many names.
#[derive(Debug)]
pub(crate) struct Expression {
    regex: Regex,
    /// What every match begins with: it rules out most names in a fraction of the time.
    beginning: String,
}

impl Expression {
    fn new(text: &str) -> Option<Self> {
        let rest = text.strip_prefix('^').unwrap_or(text);
        let plain = rest.find(|c| !is_plain_letter(c)).unwrap_or(rest.len());
        let end = if text.contains('|') {
            0
        } else {
            // A repetition may leave out the letter before it.
            plain.saturating_sub(usize::from(rest[plain..].starts_with(['*', '+', '?', '{'])))
        };
        Some(Self {
            regex: extended(text)?,
            beginning: rest[..end].to_owned(),
        })
    }

    fn is_match(&self, name: &str) -> bool {
        name.contains(&self.beginning) && self.regex.is_match(name)
    }
}

impl Pattern {
    /// An expression alone, in which `!` is a character.
    pub(crate) fn of_expression(expression: &str) -> Self {
        if let Some(name) = only_name(expression) {
            return Self::Name(name.to_owned());
        }
        Expression::new(expression).map_or(Self::Unread, |it| Self::Names(it, true))
    }

    /// The `rsc-pattern` of a location constraint.
    pub(crate) fn of_resources(pattern: &str) -> Self {
        match pattern.strip_prefix('!') {
            Some(expression) => {
                Expression::new(expression).map_or(Self::Unread, |it| Self::Names(it, false))
            }
            None => Self::of_expression(pattern),
        }
    }

    /// Whether it is for that name. None where only Pacemaker can tell.
    pub(crate) fn is_for(&self, name: &str) -> Option<bool> {
        match self {
            Self::Name(own) => Some(own == name),
            Self::Names(expression, wanted) => Some(expression.is_match(name) == *wanted),
            Self::Unread => None,
        }
    }
}

impl Patterns {
    /// Makes room for so many.
    pub(crate) fn reserve(&mut self, patterns: usize) {
        self.for_one.reserve(patterns);
    }

    /// Adds a pattern under a number, which is greater than those before it.
    pub(crate) fn add(&mut self, number: usize, pattern: Pattern) {
        match pattern {
            Pattern::Name(name) => self.for_one.entry(name).or_default().push(number),
            Pattern::Unread => self.unread.push(number),
            pattern @ Pattern::Names(..) => self.others.push((number, pattern)),
        }
    }

    /// The numbers of those that only Pacemaker can read.
    pub(crate) fn unread(&self) -> &[usize] {
        &self.unread
    }

    /// The numbers of those that are for a name.
    pub(crate) fn matching(&self, name: &str) -> Numbers {
        let for_one = self.for_one.get(name).into_iter().flatten().copied();
        if self.others.is_empty() {
            return for_one.collect();
        }
        // What is in it is whole after any panic: at worst an answer is missing.
        let mut asked = self.asked.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = asked.get(name) {
            return known.clone();
        }
        let others = self.others.iter();
        let others = others.filter(|(_, pattern)| pattern.is_for(name) == Some(true));
        let found: Numbers = for_one.chain(others.map(|(number, _)| *number)).collect();
        asked.insert(name.to_owned(), found.clone());
        found
    }
}

/// The name in `^name$`, where nothing in it means more than itself.
fn only_name(expression: &str) -> Option<&str> {
    let name = expression.strip_prefix('^')?.strip_suffix('$')?;
    (!name.is_empty() && name.chars().all(is_plain_letter)).then_some(name)
}

fn is_plain_letter(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_')
}

/// The expression, if POSIX and this library read it in the same way. Otherwise, only Pacemaker knows what it matches.
pub(crate) fn extended(expression: &str) -> Option<Regex> {
    Regex::new(expression).ok().filter(|_| is_plain(expression))
}

/// How many capture groups a pattern for ids has, if Pacemaker and this library read it in the same way.
pub fn pattern_groups(expression: &str) -> Option<usize> {
    let expression = extended(expression)?;
    // The whole match counts as one.
    expression.captures_len().checked_sub(1)
}

/// Whether the expression has none of the differences: POSIX has no `(?`, a backslash makes the next character literal
/// (here `\d` is a class), and within brackets the backslash itself is literal.
fn is_plain(expression: &str) -> bool {
    let mut after_backslash = false;
    let mut in_brackets = false;
    for c in expression.chars() {
        if after_backslash && c.is_alphanumeric() || in_brackets && c == '\\' {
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

/// Why Pacemaker refuses the `rsc-pattern` of a location constraint, if that is certain: the mistake in it, in words.
///
/// ```
/// assert_eq!(cib_model::cluster::pattern_refusal("!db(1"), Some("a `(` without a `)`"));
/// assert_eq!(cib_model::cluster::pattern_refusal("db.*"), None);
/// ```
pub fn pattern_refusal(pattern: &str) -> Option<&'static str> {
    refusal(pattern.strip_prefix('!').unwrap_or(pattern))
}

/// Why POSIX refuses the expression, if that is certain: the mistake in it, in words.
///
/// Each case was tried with `regcomp` and `REG_EXTENDED` of glibc.
pub(crate) fn refusal(expression: &str) -> Option<&'static str> {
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
                let Some(behind) = behind_bracket(rest) else {
                    return Some("a `[` without a `]`");
                };
                rest = behind;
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
                Some((times, behind)) if is_times(times) => rest = behind,
                _ => return Some("a `{` without a valid number of repetitions"),
            },
            _ => is_start = false,
        }
    }
    (open > 0).then_some("a `(` without a `)`")
}

/// The text after a bracket expression.
fn behind_bracket(inside: &str) -> Option<&str> {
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

/// `2`, `2,` or `2,3`.
fn is_times(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_digit() || c == ',') && text != ","
}

#[cfg(test)]
mod tests {
    use super::{Pattern, Patterns, refusal};

    #[test]
    fn the_beginning_of_an_expression_rules_out_no_match() {
        for text in [
            "^db.*", "db", "dbx*", "dbx?1", "dbx{0,1}", "dbx+?", "web|db", "^x*db", "d(b|c)", "^",
            "db$",
        ] {
            let expression = super::Expression::new(text).unwrap();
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
    fn a_pattern_for_one_name_means_what_its_expression_does() {
        for expression in [
            "^a-1$", "^a_1$", "^$", "^a.1$", "^a", "a$", "^a|b$", "^a\\$",
        ] {
            let regex = super::extended(expression);
            for name in ["", "a", "a-1", "a_1", "xa-1", "a-11", "b", "a$"] {
                let expected = regex.as_ref().map(|regex| regex.is_match(name));
                let found = Pattern::of_expression(expression).is_for(name);
                assert_eq!(found, expected, "{expression} {name}");
                let negated = Pattern::of_resources(&format!("!{expression}")).is_for(name);
                assert_eq!(negated, expected.map(|it| !it), "!{expression} {name}");
            }
        }
    }

    #[test]
    fn patterns_are_found_by_the_names_that_they_are_for() {
        let mut patterns = Patterns::default();
        for (number, pattern) in ["^a$", "a", "!a", "\\d", "^a$"].iter().enumerate() {
            patterns.add(number, Pattern::of_resources(pattern));
        }
        for _ in 0..2 {
            let mut found = patterns.matching("a").to_vec();
            found.sort_unstable();
            assert_eq!(found, [0, 1, 4]);
            assert_eq!(*patterns.matching("b"), [2]);
        }
        assert_eq!(patterns.unread(), [3]);
    }

    #[test]
    fn what_posix_refuses_is_known() {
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
            assert!(refusal(refused).is_some(), "{refused}");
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
            assert_eq!(refusal(accepted), None, "{accepted}");
        }
    }
}
