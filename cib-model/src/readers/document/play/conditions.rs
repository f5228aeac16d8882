//! Evaluates `when` with three values: true, false and unknown.

use super::doubt::DoubtCause;
use super::expressions::{Expressions, only_expression};
use super::limits::is_shallow;
use super::runner::{Context, Runner};
use super::variables::Variables;
use crate::readers::yaml::Node;

impl Runner<'_> {
    /// Removes the hosts that skip a task, and records the conditions that are unknown.
    pub(super) fn apply_conditions(&self, task: &Node, context: &mut Context) {
        let texts = |key| task.get(key).into_iter().flat_map(Node::literals);
        for condition in texts("when") {
            let code = only_expression(condition.text()).unwrap_or(condition.text());
            // `a and b` means the same as the list `[a, b]`.
            for part in operands(code, "and") {
                self.apply_condition(part, context);
            }
        }
        if texts("tags").any(|tags| tags.text().split(',').any(|tag| tag.trim() == "never")) {
            context.hosts.clear();
        }
    }

    fn apply_condition(&self, code: &str, context: &mut Context) {
        let mut is_known = true;
        let mut is_unlikely = true;
        self.expressions.take_doubts();

        for host in std::mem::take(&mut context.hosts) {
            let mut variables = self.variables(&host, context);
            let mut result = self.expressions.holds(code, &variables);
            let mut likely =
                result.or_else(|| self.expressions.holds(code, &variables.without_doubts()));
            context.doubts.append(&mut self.expressions.take_doubts());

            // Without an inventory, a switch such as `lab | default(false)` probably has its default.
            if likely.is_none() && host.is_empty() {
                variables.is_open = false;
                let by_default = self.expressions.holds(code, &variables);
                let doubts = self.expressions.take_doubts().into_iter();
                context.doubts.extend(
                    doubts.filter(|doubt| by_default.is_some() && doubt.cause == DoubtCause::Unset),
                );
                // `vip is defined` asks for a parameter, which the inventory probably has.
                likely = by_default.filter(|_| code.contains("default") || code.contains("d("));
                result = likely.filter(|is_on| *is_on);
            }

            is_known &= result.is_some();
            if result != Some(false) {
                is_unlikely &= likely == Some(false);
                context.hosts.push(host);
            }
        }

        if !is_known {
            context.is_unlikely |= is_unlikely;
            context.add_condition(code);
        }
    }
}

impl Expressions {
    /// Evaluates a condition. Unlike in minijinja, unknown and false is false, and unknown or true is true.
    pub(super) fn holds(&self, code: &str, variables: &Variables) -> Option<bool> {
        if !is_shallow(code) {
            return None;
        }
        for (operator, decisive) in [("or", true), ("and", false)] {
            if let parts @ [_, _, ..] = &operands(code, operator)[..] {
                let mut result = Some(!decisive);
                for part in parts {
                    match self.holds(part, variables) {
                        Some(value) if value == decisive => return Some(decisive),
                        value => result = result.and(value),
                    }
                }
                return result;
            }
        }

        let code = code.trim();
        if let ["", rest] = operands(code, "not")[..] {
            return self.holds(rest, variables).map(|value| !value);
        }
        if code.starts_with('(') && outline(code).trim() == ")" {
            return self.holds(&code[1..code.len() - 1], variables);
        }
        Some(self.evaluate(code, variables)?.is_true())
    }
}

/// Splits code at an operator if that is applied last. For `and`, `a and (b or c)` has two parts, and `a and b or c` one.
fn operands<'c>(code: &'c str, operator: &str) -> Vec<&'c str> {
    let mut parts = Vec::new();
    let (mut start, mut offset) = (0, 0);
    for word in outline(code).split([' ', '\n', ')']) {
        if word == operator {
            parts.push(code[start..offset].trim());
            start = offset + word.len();
        } else if matches!(word, "if" | "or") {
            return vec![code.trim()];
        }
        offset += word.len() + 1;
    }
    parts.push(code[start..].trim());
    parts
}

/// Replaces strings and brackets with as many spaces, except for their last character.
fn outline(code: &str) -> String {
    let mut outline = String::new();
    let (mut depth, mut quote, mut is_escaped) = (0, None, false);
    for c in code.chars() {
        match (quote, c) {
            (Some(open), _) if c == open && !is_escaped => quote = None,
            (None, '"' | '\'') => quote = Some(c),
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth -= 1,
            _ => {}
        }
        is_escaped = c == '\\' && !is_escaped;
        if depth == 0 && quote.is_none() {
            outline.push(c);
        } else {
            outline.push_str(&" ".repeat(c.len_utf8()));
        }
    }
    outline
}
