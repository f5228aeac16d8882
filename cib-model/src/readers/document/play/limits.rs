//! Limits the depth of expressions and values, through which minijinja recurses.

use minijinja::Value;
use minijinja::value::ValueKind;

use super::doubt::Doubt;
use super::expressions::Expressions;

const MAX_OPERATORS: usize = 500;
const MAX_VALUE_DEPTH: usize = 32;
const MAX_VALUE_PARTS: usize = 20_000;

impl Expressions {
    /// Records that a value is unknown because of a limit.
    pub(super) fn note_limit(&self, count: usize, unit: &str) {
        self.doubt(&Doubt::limit(count, unit));
    }

    /// Returns whether code is safe to compile. Each operator of `1 + 1 + 1` adds a level to the syntax tree.
    pub(super) fn is_shallow(&self, code: &str) -> bool {
        let signs = code.matches(|c| "+-*/%~|.([<>=".contains(c)).count();
        let words = code.split(|c: char| !c.is_alphabetic());
        let keywords = words
            .filter(|word| matches!(*word, "and" | "or" | "not" | "if" | "elif" | "in" | "is"));
        if signs + keywords.count() > MAX_OPERATORS {
            self.note_limit(MAX_OPERATORS, "operators in a template");
            return false;
        }
        true
    }

    /// Returns whether a value is safe to keep as a fact. A loop can wrap a fact in a further list each time.
    pub(super) fn is_small(&self, value: &Value) -> bool {
        let mut pending = vec![(value.clone(), 0)];
        let mut parts = 0;
        while let Some((value, depth)) = pending.pop() {
            let is_map = value.kind() == ValueKind::Map;
            if !is_map && !matches!(value.kind(), ValueKind::Seq | ValueKind::Iterable) {
                continue;
            }

            for item in value.try_iter().into_iter().flatten() {
                parts += 1;
                if depth == MAX_VALUE_DEPTH {
                    self.note_limit(MAX_VALUE_DEPTH, "levels in a fact");
                    return false;
                }
                if parts > MAX_VALUE_PARTS {
                    self.note_limit(MAX_VALUE_PARTS, "items in a fact");
                    return false;
                }

                let inner = if is_map {
                    value.get_item(&item).unwrap_or_default()
                } else {
                    item
                };
                pending.push((inner, depth + 1));
            }
        }
        true
    }
}
