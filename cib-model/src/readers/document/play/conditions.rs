//! Evaluates `when` with three values: true, false and unknown.

use super::doubt::DoubtCause;
use super::expressions::{Expressions, only_expression, words};
use super::runner::{Context, Runner};
use super::variables::{Binding, Level, Variables};
use crate::readers::draft::values::is_listed;
use crate::readers::yaml::Node;

/// The subcommands that stop or remove something, or set an option.
const CHOICES: &str =
    "ban delete destroy disable maintenance move property remove standby stop unmanage";

/// Separates the code of a condition from its marks: see [`name_of`]. YAML cannot contain this character.
const MARK: char = '\0';

/// The reason why a task is not checked.
#[derive(Clone, Copy)]
pub(super) enum Skip {
    /// It does not run with the known variables.
    Idle,
    /// A source that was not read may let it run, and so decide a core check.
    Undecided,
}

impl Skip {
    /// Decides for a task with this text. Behind a switch that no file sets, a definition is still checked, because its
    /// mistakes do not depend on the switch. To stop, remove or set something is what the switch chooses.
    pub(super) fn of(task: &str, context: &Context) -> Option<Self> {
        let has = |list| words(task).any(|word| is_listed(list, word));
        let has_switch = context
            .doubts
            .iter()
            .any(|doubt| doubt.cause == DoubtCause::Unset);
        if context.hosts.is_empty() {
            return Some(Self::Idle);
        }
        if context.is_unlikely || (has_switch && disables_fencing(task)) {
            return Some(Self::Undecided);
        }
        let is_choice =
            context.is_off_by_default && has(CHOICES) && !has("create primitive order setup");
        is_choice.then(|| {
            if has("stonith quorum") {
                Self::Undecided
            } else {
                Self::Idle
            }
        })
    }
}

fn disables_fencing(task: &str) -> bool {
    let rest = task
        .split_once("stonith-enabled")
        .map_or("", |(_, rest)| rest);
    words(rest)
        .take(2)
        .any(|word| is_listed("false no off 0", &word.to_lowercase()))
}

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
        let mut is_unlikely = true;
        let mut name = None;
        self.expressions.take_doubts();

        for host in std::mem::take(&mut context.hosts) {
            let mut variables = self.variables(&host, context);
            let mut result = self.expressions.holds(code, &variables);
            let likely =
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
                let by_default =
                    by_default.filter(|_| code.contains("default") || code.contains("d("));
                context.is_off_by_default |= by_default == Some(false);
                result = by_default.filter(|is_on| *is_on);
            }

            if result.is_none() {
                name.get_or_insert_with(|| name_of(code, &variables));
            }
            if result != Some(false) {
                is_unlikely &= likely == Some(false);
                context.hosts.push(host);
            }
        }

        if let Some(name) = name {
            context.is_unlikely |= is_unlikely;
            context.add_condition(name);
        }
    }
}

/// Returns the code of a condition, with a mark for each variable that tasks set. Equal code can then be another condition.
fn name_of(code: &str, variables: &Variables) -> String {
    let mut name = code.to_owned();
    for word in words(code) {
        let mark = match variables.get(word) {
            Some((
                Level::Task | Level::RoleParameter | Level::IncludeParameter,
                Binding::Defined(entry),
            )) => entry.key.span.start() as usize,
            Some((Level::Fact, _)) => variables
                .bindings(word)
                .filter(|(level, _)| *level == Level::Fact)
                .count(),
            _ => continue,
        };
        name = format!("{name}{MARK}{mark}");
    }
    name
}

impl Expressions {
    /// Evaluates a condition. Unlike in minijinja, unknown and false is false, and unknown or true is true.
    pub(super) fn holds(&self, code: &str, variables: &Variables) -> Option<bool> {
        if !self.is_shallow(code) {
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
        match self.evaluate(code, variables) {
            Some(value) => Some(value.is_true()),
            None => self.has_key(code, variables),
        }
    }

    /// Evaluates `'key' in mapping` or its negation, which is known even if the value for that key is not.
    fn has_key(&self, code: &str, variables: &Variables) -> Option<bool> {
        let [key, mapping] = operands(code, "in")[..] else {
            return None;
        };
        let negated = key.strip_suffix(" not");
        let key = self.evaluate(negated.unwrap_or(key), variables)?;
        let value = self.evaluate(mapping, variables)?.get_item(&key).ok()?;
        (key.as_str().is_some() && !value.is_undefined()).then_some(negated.is_none())
    }
}

/// Returns whether a condition can be true because of a test for which `is_deciding` holds, whatever the other tests give.
///
/// If that is the test `a`, this applies to `a or b`, but not to `a and b`.
pub(in crate::readers::document) fn is_decided_by(
    code: &str,
    is_deciding: &impl Fn(&str) -> bool,
) -> bool {
    let code = code.split_once(MARK).map_or(code, |(code, _)| code);
    can_become(true, only_expression(code).unwrap_or(code), is_deciding, 0)
}

fn can_become(value: bool, code: &str, is_deciding: &impl Fn(&str) -> bool, depth: usize) -> bool {
    const MAX_DEPTH: usize = 16;
    if depth == MAX_DEPTH {
        return false;
    }

    let inner = |value, code| can_become(value, code, is_deciding, depth + 1);
    for (operator, decisive) in [("or", true), ("and", false)] {
        if let parts @ [_, _, ..] = &operands(code, operator)[..] {
            return if value == decisive {
                parts.iter().any(|part| inner(value, part))
            } else {
                parts.iter().all(|part| inner(value, part))
            };
        }
    }

    let code = code.trim();
    if let ["", rest] = operands(code, "not")[..] {
        return inner(!value, rest);
    }
    if code.starts_with('(') && outline(code).trim() == ")" {
        return inner(value, &code[1..code.len() - 1]);
    }
    is_deciding(code)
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
