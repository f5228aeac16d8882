//! Minimal `XPath` analysis for ACL permissions: checks whether an expression can match anything.
//!
//! The behavior was tested with `cibadmin --show-access` (`tests/tests/pacemaker/harm/acls.rs`).

use std::ops::Range;

/// A reason why an `XPath` expression cannot match in any document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum XpathProblem {
    /// The expression is empty or only whitespace.
    #[error("is empty")]
    Empty,
    /// A quotation mark, bracket or parenthesis is not closed.
    #[error("has an unclosed bracket or quotation mark")]
    Unclosed,
    /// The expression ends where a name must follow, as in `//primitive/`.
    #[error("ends where a name must follow")]
    Incomplete,
    /// The path is relative, but Pacemaker evaluates it without a context node.
    #[error("does not start with `/`")]
    Relative,
    /// A name has a namespace prefix, but no namespaces are declared.
    #[error("has a prefix that is not declared")]
    Prefix,
}

/// Returns the reason why an expression cannot match, if any. Pacemaker evaluates it without a context node or
/// namespaces.
///
/// ```
/// use cib_model::xml::{XpathProblem, xpath_problem};
///
/// assert_eq!(xpath_problem("//primitive[@id='vip']"), None);
/// assert_eq!(xpath_problem("primitive"), Some(XpathProblem::Relative));
/// assert_eq!(xpath_problem("//primitive[@id='vip'"), Some(XpathProblem::Unclosed));
/// ```
pub fn xpath_problem(expression: &str) -> Option<XpathProblem> {
    if expression.trim().is_empty() {
        return Some(XpathProblem::Empty);
    }
    let Some(plain) = blank_literals_and_predicates(expression) else {
        return Some(XpathProblem::Unclosed);
    };
    if plain.trim_end().ends_with(['/', '|', '@', ':']) && plain.trim() != "/" {
        return Some(XpathProblem::Incomplete);
    }

    let is_relative = |part: &str| {
        let step = part.trim_start();
        !step.starts_with(['/', '(']) && !step.contains('(')
    };
    if plain.split('|').all(is_relative) {
        return Some(XpathProblem::Relative);
    }

    let has_prefix = plain.replace("::", " ").contains(':');
    has_prefix.then_some(XpathProblem::Prefix)
}

/// Returns the string literals in an `XPath` expression, which are usually ids.
pub(crate) fn xpath_words(expression: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut rest = expression;
    while let Some(start) = rest.find(['"', '\'']) {
        let (quote, following) = rest[start..].split_at(1);
        let Some((word, after)) = following.split_once(quote) else {
            break;
        };
        words.push(word.to_owned());
        rest = after;
    }
    words
}

/// Splits a simple path such as `/cib/configuration` or `//primitive` into its names and their byte ranges. Returns
/// `None` for more complex expressions.
pub fn xpath_steps(expression: &str) -> Option<Vec<(&str, Range<usize>)>> {
    let trimmed = expression.trim();
    let start = expression.len() - expression.trim_start().len();
    if !trimmed.starts_with('/') {
        return None;
    }

    let mut steps = Vec::new();
    let mut at = start;
    for step in trimmed.split('/') {
        let range = at..at + step.len();
        at = range.end + 1;
        let is_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '*');
        if !step.chars().all(is_name) {
            return None;
        }
        if !step.is_empty() {
            steps.push((step, range));
        }
    }
    Some(steps)
}

/// Replaces string literals and bracketed predicates with spaces. Returns `None` if quotes or brackets are unbalanced.
fn blank_literals_and_predicates(expression: &str) -> Option<String> {
    let mut plain = String::with_capacity(expression.len());
    let mut quote = None;
    let mut open = Vec::new();
    for c in expression.chars() {
        match quote {
            Some(mark) if c == mark => quote = None,
            Some(_) => {}
            None => match c {
                '"' | '\'' => quote = Some(c),
                '[' | '(' => open.push(c),
                ']' | ')' => {
                    let opened = open.pop()?;
                    if (opened == '[') != (c == ']') {
                        return None;
                    }
                }
                _ => {}
            },
        }
        let shown = quote.is_none() && open.iter().all(|open| *open == '(') && c != ']';
        plain.push(if shown { c } else { ' ' });
    }
    (quote.is_none() && open.is_empty()).then_some(plain)
}

#[cfg(test)]
mod tests {
    use super::{XpathProblem, xpath_problem, xpath_steps};

    #[test]
    fn accepts_expressions_that_can_match() {
        for fine in [
            "/",
            "/cib",
            " //primitive[@id=\"a]b\"]/@type",
            "cib | //primitive",
            "///cib",
            "(//a | //b)[1]",
            "//op[contains(@name, ':')]",
            "/descendant::node",
        ] {
            assert_eq!(xpath_problem(fine), None, "{fine}");
        }
    }

    #[test]
    fn reports_expressions_that_cannot_match() {
        for (text, problem) in [
            ("", XpathProblem::Empty),
            ("cib", XpathProblem::Relative),
            ("@id", XpathProblem::Relative),
            (".", XpathProblem::Relative),
            ("//primitive/", XpathProblem::Incomplete),
            ("//primitive[", XpathProblem::Unclosed),
            ("(//primitive", XpathProblem::Unclosed),
            ("//primitive[@id='p]", XpathProblem::Unclosed),
            ("//a:b", XpathProblem::Prefix),
        ] {
            assert_eq!(xpath_problem(text), Some(problem), "{text}");
        }
    }

    #[test]
    fn splits_simple_path_into_steps() {
        let names = |text| xpath_steps(text).map(|steps| steps.len());
        assert_eq!(names("/cib/configuration"), Some(2));
        assert_eq!(names("//primitive"), Some(1));
        assert_eq!(names("//primitive[@id='a']"), None);
        assert_eq!(xpath_steps(" /cib").unwrap()[0], ("cib", 2..5));
    }
}
