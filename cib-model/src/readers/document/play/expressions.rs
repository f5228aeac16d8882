//! Evaluates Jinja with minijinja. Whatever fails there, such as a fact, lookup or unknown filter, is an unknown value.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use minijinja::value::ValueKind;
use minijinja::{Environment, Error, ErrorKind, UndefinedBehavior, Value};

use super::doubt::{Doubt, DoubtCause};
use super::numbers::{may_compare_number, number, with_numbers};
use super::unknown_parts;
use super::variables::{Binding, Level, Variables};
use crate::facts::is_secret;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::may_be_secret;
use crate::readers::yaml::{self, Node};

/// The limit for the tasks and values that one playbook evaluates.
const MAX_STEPS: usize = 200_000;
/// The limit for variables that refer to other variables.
const MAX_DEPTH: usize = 16;
const MAX_VALUE_BYTES: usize = 1 << 16;
const FUEL: u16 = 20_000;
/// The variables that Ansible defines, besides those that start with `ansible_`.
const MAGIC_VARIABLES: &str = "environment group_names groups inventory_dir inventory_file inventory_hostname \
    inventory_hostname_short omit play_hosts playbook_dir role_name role_names role_path vars";

pub(super) struct Expressions {
    environment: Environment<'static>,
    /// The inventory variables and facts of each host.
    pub(super) hosts: BTreeMap<String, Variables>,
    /// Set if a mapping is merged into an earlier one of the same name.
    pub(super) merges_mappings: Option<Rc<Doubt>>,
    /// The sources that are assumed not to override the variables up to a level.
    pub(super) assumptions: BTreeSet<(Level, Rc<Doubt>)>,
    /// The sources that the latest results depend on.
    doubts: RefCell<BTreeSet<Rc<Doubt>>>,
    is_secret: fn(&str) -> bool,
    steps: Cell<usize>,
    depth: Cell<usize>,
}

impl Expressions {
    pub(super) fn new(is_secret: fn(&str) -> bool) -> Self {
        let mut environment = Environment::new();
        environment.set_undefined_behavior(UndefinedBehavior::Strict);
        environment.set_fuel(Some(FUEL.into()));
        // Ansible adds these filters to Jinja.
        environment.add_filter("bool", |value: Value| {
            matches!(
                &*value.to_string().to_lowercase(),
                "true" | "yes" | "on" | "1"
            )
        });
        environment.add_filter("quote", quote);
        environment.add_filter("mandatory", |value: Value| value);
        environment.add_filter(
            "ternary",
            |test: Value, yes: Value, no: Value| if test.is_true() { yes } else { no },
        );
        unknown_parts::prepare(&mut environment);
        Self {
            environment,
            hosts: BTreeMap::new(),
            merges_mappings: None,
            assumptions: BTreeSet::new(),
            doubts: RefCell::default(),
            is_secret,
            steps: Cell::new(0),
            depth: Cell::new(0),
        }
    }

    /// Returns whether a value is filled into a task. A variable that was left blank for the user is `None`.
    pub(super) fn can_show(&self, value: &str) -> bool {
        value != "None"
            && !self.is_unusable(value)
            && !(self.is_secret)(value)
            && !may_be_secret(&value.replace("://", " "))
    }

    /// Counts a step, and returns whether the limit allows it.
    pub(super) fn step(&self) -> bool {
        self.steps.set(self.steps.get() + 1);
        !self.is_exhausted()
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.steps.get() > MAX_STEPS
    }

    /// Returns the sources that the results since the last call depend on.
    pub(super) fn take_doubts(&self) -> BTreeSet<Rc<Doubt>> {
        self.doubts.take()
    }

    /// Evaluates an expression without its braces.
    pub(super) fn evaluate(&self, code: &str, variables: &Variables) -> Option<Value> {
        if !self.is_shallow(code) {
            return None;
        }
        let expression = self
            .environment
            .compile_expression_owned(code.to_owned())
            .ok()?;
        let context = self.context(expression.undeclared_variables(false), code, variables);
        let evaluate =
            |context: &Value| unknown_parts::evaluate(context, |context| expression.eval(context));
        let value = evaluate(&context)
            .inspect_err(|error| self.note_error(error))
            .ok()?;
        let depends_on_type = may_compare_number(code)
            && evaluate(&with_numbers(&context)).is_ok_and(|other| {
                other.to_string() != value.to_string() && other != with_numbers(&value)
            });
        let is_known =
            !value.is_undefined() && !value.as_str().is_some_and(|text| self.is_unusable(text));
        (is_known && !depends_on_type).then_some(value)
    }

    /// Returns the output, and the output if texts that spell numbers are numbers. Where they differ, it is unknown.
    pub(super) fn render(&self, text: &str, variables: &Variables) -> Result<[String; 2], Error> {
        if !self.is_shallow(text) {
            return Err(ErrorKind::InvalidOperation.into());
        }
        let template = self.environment.template_from_str(text)?;
        let context = self.context(template.undeclared_variables(false), text, variables);
        let render =
            |context: &Value| unknown_parts::evaluate(context, |context| template.render(context));
        let output = render(&context).inspect_err(|error| self.note_error(error))?;
        let other = may_compare_number(text).then(|| render(&with_numbers(&context)).ok());
        Ok([output.clone(), other.flatten().unwrap_or(output)])
    }

    fn note_error(&self, error: &Error) {
        if error.kind() == ErrorKind::OutOfFuel {
            self.note_limit(FUEL.into(), "steps in a template");
        }
    }

    /// Returns whether a result is too long, or a filter such as `join` has printed an unknown value.
    fn is_unusable(&self, text: &str) -> bool {
        if text.len() > MAX_VALUE_BYTES {
            self.note_limit(MAX_VALUE_BYTES, "bytes in a value");
            return true;
        }
        text.contains(&unknown().to_string())
    }

    /// Evaluates YAML. A list or mapping can have unknown parts.
    pub(super) fn value(&self, node: &Node, variables: &Variables) -> Option<Value> {
        if !self.step() {
            return None;
        }

        match &node.value {
            yaml::Value::Null => Some(Value::from(())),
            yaml::Value::List(items) => Some(
                items
                    .iter()
                    .map(|item| self.value(item, variables).unwrap_or_else(unknown))
                    .collect(),
            ),
            yaml::Value::Map(entries) => Some(Value::from_pairs(entries.iter().map(|entry| {
                (
                    entry.key.as_str(),
                    self.entry_value(entry, variables).unwrap_or_else(unknown),
                )
            }))),
            yaml::Value::Scalar(scalar) if scalar.is_opaque => None,
            yaml::Value::Scalar(_) if node.is_unknown() => {
                self.template(node.literal()?.text(), variables)
            }
            yaml::Value::Scalar(scalar) => match node.as_str() {
                text if !scalar.is_typed => Some(Value::from(text)),
                "True" | "False" => Some(Value::from(node.is_truthy())),
                text => number(text),
            },
        }
    }

    /// Evaluates a text with Jinja, and converts the result as Ansible does before release 2.19.
    fn template(&self, text: &str, variables: &Variables) -> Option<Value> {
        let Some(code) = only_expression(text) else {
            // Ansible sets `trim_blocks`.
            let [output, other] = self.render(&text.replace("%}\n", "%}"), variables).ok()?;
            return from_output(&output).filter(|_| output == other && !self.is_unusable(&output));
        };

        let Some(value) = self.evaluate(code, variables) else {
            // The value of `fact or 'text'` is true, but still unknown.
            let is_false = code.contains(" and ") && self.holds(code, variables) == Some(false);
            return is_false.then(|| Value::from(false));
        };
        let keeps_type = match variables.get(code.trim()) {
            Some((_, Binding::Defined(entry))) => !entry.value.is_unknown(),
            Some((_, Binding::Evaluated(_))) => true,
            _ => false,
        };
        match value.kind() {
            ValueKind::String if code.trim_end().ends_with("string") => Some(value),
            ValueKind::String => from_output(value.as_str()?),
            ValueKind::Number if !keeps_type => Some(Value::from(value.to_string())),
            ValueKind::None if !keeps_type => None,
            _ => Some(value),
        }
    }

    /// Evaluates a definition. A secret is unknown, so that it cannot reach a report.
    pub(super) fn entry_value(&self, entry: &yaml::Entry, variables: &Variables) -> Option<Value> {
        if is_secret(entry.key.as_str()) {
            return None;
        }
        if self.depth.get() == MAX_DEPTH {
            self.note_limit(MAX_DEPTH, "nested variables");
            return None;
        }
        self.depth.set(self.depth.get() + 1);
        let value = self.value(&entry.value, variables);
        self.depth.set(self.depth.get() - 1);
        value
    }

    fn context(
        &self,
        names: impl IntoIterator<Item = String>,
        code: &str,
        variables: &Variables,
    ) -> Value {
        let mut pairs = Vec::new();
        for name in names
            .into_iter()
            .filter(|name| !matches!(&**name, "range" | "dict" | "namespace"))
        {
            let value = if name == "hostvars" {
                self.host_variables(code)
            } else {
                self.variable(&name, variables)
            };
            pairs.push((name, value.unwrap_or_else(unknown)));
        }
        Value::from_pairs(pairs)
    }

    fn variable(&self, name: &str, variables: &Variables) -> Option<Value> {
        let found = variables.get(name);
        let level = found.map_or(Level::RoleDefault, |(level, _)| level);
        let value = match found.map(|(_, binding)| binding) {
            // An empty default asks the caller for a value.
            Some(Binding::Defined(entry)) if level == Level::RoleDefault && variables.is_open => {
                self.entry_value(entry, variables)
                    .filter(|value| !value.is_none() && value.len() != Some(0))?
            }
            Some(Binding::Defined(entry)) => self.entry_value(entry, variables)?,
            Some(Binding::Evaluated(value)) => value.clone(),
            Some(Binding::Doubted(doubt)) => return self.doubt(doubt),
            None if !variables.is_open && !is_magic(name) => {
                if self.hosts.contains_key("") {
                    self.doubt(&Doubt::new(name, DoubtCause::Unset));
                }
                Value::UNDEFINED
            }
            Some(Binding::Unknown) | None => return None,
        };
        if let Some(doubt) = &self.merges_mappings
            && value.kind() == ValueKind::Map
            && variables.bindings(name).nth(1).is_some()
        {
            return self.doubt(doubt);
        }

        let assumptions = self
            .assumptions
            .iter()
            .filter(|(highest, _)| level <= *highest);
        self.doubts
            .borrow_mut()
            .extend(assumptions.map(|(_, doubt)| Rc::clone(doubt)));
        Some(value)
    }

    /// Records why a value is unknown.
    pub(super) fn doubt(&self, doubt: &Rc<Doubt>) -> Option<Value> {
        self.doubts.borrow_mut().insert(Rc::clone(doubt));
        None
    }

    /// Returns `hostvars`, with only the variables that the code mentions.
    fn host_variables(&self, code: &str) -> Option<Value> {
        let of_host = |own| {
            Value::from_pairs(
                words(code).map(|name| (name, self.variable(name, own).unwrap_or_else(unknown))),
            )
        };
        (!self.hosts.contains_key(""))
            .then(|| Value::from_pairs(self.hosts.iter().map(|(host, own)| (host, of_host(own)))))
    }
}

fn is_magic(name: &str) -> bool {
    name.starts_with("ansible_") || is_listed(MAGIC_VARIABLES, name)
}

/// Converts the output of a template. Ansible parses one that looks like a boolean, list or mapping.
fn from_output(text: &str) -> Option<Value> {
    match text.trim_end_matches('\n') {
        "True" => Some(Value::from(true)),
        "False" => Some(Value::from(false)),
        _ if text.starts_with(['[', '{']) => None,
        _ => Some(Value::from(text)),
    }
}

/// Returns the value that fails each expression that uses it.
pub(super) fn unknown() -> Value {
    Value::from(Error::from(ErrorKind::UndefinedError))
}

/// Returns the code of a text that is one expression, and so keeps the type of its value.
pub(super) fn only_expression(text: &str) -> Option<&str> {
    text.trim()
        .strip_prefix("{{")?
        .strip_suffix("}}")
        .filter(|code| !code.contains("{{"))
}

/// Returns the words that can be names of variables.
pub(super) fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|c: char| !c.is_alphanumeric() && c != '_')
        .filter(|word| !word.is_empty())
}

/// Quotes a text for the shell, unless it needs no quotes, as Python's `shlex.quote` does.
fn quote(text: String) -> String {
    let is_safe = |c: char| c.is_ascii_alphanumeric() || "%+,-./:=@_".contains(c);
    if !text.is_empty() && text.chars().all(is_safe) {
        return text;
    }
    format!("'{}'", text.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests;
