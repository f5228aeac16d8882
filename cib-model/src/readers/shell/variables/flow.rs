//! Follows the variables, arrays and arguments of a script in the order in which its commands run.

use std::cell::Cell;
use std::collections::BTreeSet;

use super::{Assignments, Variables, is_literal};
use crate::readers::draft::SpannedText;
use crate::readers::shell::expansion::{may_be_secret, name_length};
use crate::readers::shell::{Command, assigned_name, words};
use crate::text::hash::{HashMap, HashSet};

/// The name under which the arguments of a function are stored as an array.
const ARGUMENTS: &str = "@";
/// Further variables stay unknown, because each call of a function copies them.
const MAX_VARIABLES: usize = 256;

#[derive(Debug, Clone, Default)]
pub(super) struct Flow {
    arrays: HashMap<String, Vec<SpannedText>>,
    /// The variables that the script may have set so far. The others come from its environment.
    assigned: HashSet<String>,
    /// The variables that the current function may have set.
    changed: BTreeSet<String>,
    locals: HashSet<String>,
    /// Whether an expansion such as `${1:-node1}` has given its default value.
    uses_default: Cell<bool>,
}

/// Returns the variables that a command may set. `words` includes its keywords.
pub(in crate::readers::shell) fn assigned_names(words: &[SpannedText]) -> BTreeSet<String> {
    let mut assignments = Assignments::default();
    assignments.add(words);
    let names = assignments.counts.into_keys();
    names.chain(assignments.loop_variables).collect()
}

impl Variables {
    /// Lets a variable have several values in turn.
    pub(in crate::readers::shell) fn follow_flow(&mut self) {
        self.flow.get_or_insert_default();
    }

    /// Takes over the values that a subshell inherits.
    pub(in crate::readers::shell) fn inherit(&mut self, outer: &Self) {
        self.values.clone_from(&outer.values);
        self.flow.clone_from(&outer.flow);
    }

    /// Returns the variables that have the same value at any later time, as a trap needs them.
    pub(in crate::readers::shell) fn constants(&self) -> Self {
        let mut constants = self.clone();
        if let (Some(all), Some(flow)) = (&self.assignments, &mut constants.flow) {
            let is_constant = |name: &String| {
                all.counts.get(name) == Some(&1) && !all.loop_variables.contains(name)
            };
            constants.values.retain(|name, _| is_constant(name));
            flow.arrays.retain(|name, _| is_constant(name));
            flow.assigned.extend(all.counts.keys().cloned());
        }
        constants
    }

    /// Returns the value of the text inside `${...}`, such as `NODE`, `1`, `NODES[0]` or `NODE:-node1`.
    pub(in crate::readers::shell) fn value(&self, expression: &str) -> Option<String> {
        let Some(flow) = &self.flow else {
            return self.values.get(expression).cloned();
        };

        let (name, operation) = expression.split_once(':').unwrap_or((expression, ""));
        let value = self.values.get(name).cloned().or_else(|| flow.items(name));
        if operation.is_empty() || operation.starts_with('?') {
            return value;
        }

        let default = operation.strip_prefix('-')?;
        match value {
            Some(value) if !value.is_empty() => return Some(value),
            None if !flow.is_from_caller(name) => return None,
            _ => {}
        }
        // `${1:-}` introduces a check for a required argument.
        let is_required = default.is_empty() && value.is_none() && name_length(name) == 0;
        let is_known = is_value(default) && !is_required && !may_be_secret(expression);
        if is_known && value.is_none() {
            flow.uses_default.set(true);
        }
        is_known.then(|| default.to_owned())
    }

    /// Returns the words for `"$@"` or `"${NODES[@]}"`.
    pub(in crate::readers::shell) fn array(&self, written: &str) -> Option<Vec<SpannedText>> {
        let expansion = written.strip_prefix("\"$")?.strip_suffix('"')?;
        let name = expansion.trim_start_matches('{').trim_end_matches('}');
        let name = name.strip_suffix("[@]").or((name == "@").then_some(name))?;
        self.flow.as_ref()?.arrays.get(name).cloned()
    }

    /// Returns whether a default value was used since the last call.
    pub(in crate::readers::shell) fn take_default_use(&self) -> bool {
        self.flow.iter().any(|flow| flow.uses_default.take())
    }

    /// Applies a command that may set the variables `names`.
    pub(in crate::readers::shell) fn run(&mut self, command: &Command, names: &BTreeSet<String>) {
        for name in names {
            self.forget(name);
        }

        let is_local = matches!(command.name(), "local" | "declare" | "typeset");
        let mut words = &command.words[..];
        match command.name() {
            "shift" => return self.shift(command),
            "." | "source" => return self.values.clear(),
            "set" if words.iter().any(|word| word.text() == "--") => return self.forget(ARGUMENTS),
            name if is_local || matches!(name, "export" | "readonly") => words = &words[1..],
            _ if words
                .iter()
                .all(|word| assigned_name(word.text()).is_some()) => {}
            _ => return,
        }

        for word in words {
            let name = &word.text()[..name_length(word.text())];
            if let Some(flow) = self.flow.as_mut().filter(|_| is_local) {
                flow.locals.insert(name.to_owned());
                self.forget(name);
            }
            if assigned_name(word.text()).is_some() && !may_be_secret(word.text()) {
                self.set(
                    name,
                    &word.slice(name.len() + 1..word.text().len()),
                    command,
                );
            }
        }
    }

    /// Returns the variables at the start of a function.
    pub(in crate::readers::shell) fn for_call(&self, arguments: &[SpannedText]) -> Self {
        let mut inner = self.clone();
        inner.conditional.clear();
        if let Some(flow) = &mut inner.flow {
            flow.changed.clear();
            flow.locals.clear();
            // `main "$@"` passes on arguments that are not known.
            if !arguments.iter().any(|word| word.text().contains("$@")) {
                flow.arrays.insert(ARGUMENTS.to_owned(), arguments.to_vec());
            } else if arguments.len() > 1 {
                inner.forget(ARGUMENTS);
            }
        }
        inner
    }

    /// Applies what a function has set. With `call`, the function certainly ran to its end, in the same shell.
    pub(in crate::readers::shell) fn return_from(&mut self, inner: &Self, call: Option<&Command>) {
        let Some(flow) = &inner.flow else { return };
        let is_global = |name: &&String| *name != ARGUMENTS && !flow.locals.contains(*name);
        for name in flow.changed.iter().filter(is_global) {
            self.forget(name);
            if let (Some(value), Some(call)) = (inner.values.get(name), call) {
                self.set(name, &SpannedText::synthetic(value.as_str()), call);
            }
        }
    }

    fn set(&mut self, name: &str, value: &SpannedText, command: &Command) {
        let Some(flow) = &mut self.flow else { return };
        let text = value.text();
        if self.values.len() + flow.arrays.len() >= MAX_VARIABLES {
            return;
        }

        if is_value(text) {
            self.values.insert(name.to_owned(), text.to_owned());
        } else if text.starts_with('(')
            && text.ends_with(')')
            && !text.contains(['#', '[', '$', '`'])
            && let Ok(items) = words::split(&value.slice(1..text.len() - 1))
        {
            flow.arrays.insert(name.to_owned(), items);
        }
        // The innermost branch, loop or subshell starts last.
        let scope = command.scopes.last().map(|(_, start)| *start);
        let innermost = scope.max(command.branches.first().copied());
        self.conditional
            .extend(innermost.map(|start| (name.to_owned(), start)));
    }

    pub(in crate::readers::shell) fn forget(&mut self, name: &str) {
        self.values.remove(name);
        if let Some(flow) = &mut self.flow {
            flow.arrays.remove(name);
            flow.assigned.insert(name.to_owned());
            flow.changed.insert(name.to_owned());
        }
    }

    fn shift(&mut self, command: &Command) {
        let count = command.argument().map_or(Ok(1), str::parse::<usize>);
        let is_certain = command.branches.is_empty() && command.scopes.is_empty();
        let flow = self.flow.as_mut();
        match (flow.and_then(|flow| flow.arrays.get_mut(ARGUMENTS)), count) {
            (Some(arguments), Ok(count)) if is_certain && count <= arguments.len() => {
                arguments.drain(..count);
            }
            _ => self.forget(ARGUMENTS),
        }
    }
}

impl Flow {
    /// Returns the text for `1`, `*`, `NODES[0]` or `NODES[*]`.
    fn items(&self, name: &str) -> Option<String> {
        let (array, index, first) = match name.strip_suffix(']').and_then(|it| it.split_once('[')) {
            Some((array, index)) => (array, index, 0),
            None => (ARGUMENTS, name, 1),
        };
        let mut items = &self.arrays.get(array)?[..];
        if !matches!(index, "@" | "*") {
            let at = index.parse::<usize>().ok()?.checked_sub(first)?;
            items = items.get(at..=at).unwrap_or_default();
        }
        let text = SpannedText::join(items).text().to_owned();
        (is_value(&text) && !may_be_secret(&text)).then_some(text)
    }

    /// Returns whether only the caller of the script can have set a variable or argument.
    fn is_from_caller(&self, name: &str) -> bool {
        if name.parse::<usize>().is_ok() {
            return !self.arrays.contains_key(ARGUMENTS) && !self.assigned.contains(ARGUMENTS);
        }
        name_length(name) == name.len() && !self.assigned.contains(name)
    }
}

fn is_value(text: &str) -> bool {
    text.is_empty() || is_literal(text)
}
