//! Evaluates Jinja with minijinja. Whatever fails there, such as a fact, lookup or unknown filter, is an unknown value.

use std::cell::Cell;
use std::collections::BTreeMap;

use minijinja::{Environment, Error, ErrorKind, UndefinedBehavior, Value};

use super::variables::{Binding, Level, Variables};
use crate::facts::is_secret;
use crate::input::shell::may_be_secret;
use crate::input::yaml::{self, Node};

/// The limit for the tasks and values that one playbook evaluates.
const MAX_STEPS: usize = 200_000;
/// The limit for variables that refer to other variables.
const MAX_DEPTH: usize = 16;
const MAX_VALUE_BYTES: usize = 1 << 16;
const FUEL: u64 = 20_000;

pub(super) struct Expressions {
    environment: Environment<'static>,
    /// The inventory variables and facts of each host.
    pub(super) hosts: BTreeMap<String, Variables>,
    is_secret: fn(&str) -> bool,
    steps: Cell<usize>,
    depth: Cell<usize>,
}

impl Expressions {
    pub(super) fn new(is_secret: fn(&str) -> bool) -> Self {
        let mut environment = Environment::new();
        environment.set_undefined_behavior(UndefinedBehavior::Strict);
        environment.set_fuel(Some(FUEL));
        // Ansible adds these filters to Jinja.
        environment.add_filter("bool", |value: Value| {
            matches!(
                &*value.to_string().to_lowercase(),
                "true" | "yes" | "on" | "1"
            )
        });
        environment.add_filter("quote", |text: String| {
            format!("'{}'", text.replace('\'', r"'\''"))
        });
        environment.add_filter("mandatory", |value: Value| value);
        environment.add_filter(
            "ternary",
            |test: Value, yes: Value, no: Value| if test.is_true() { yes } else { no },
        );
        environment.add_filter("dict2items", |map: Value| dictionary_items(&map));
        Self {
            environment,
            hosts: BTreeMap::new(),
            is_secret,
            steps: Cell::new(0),
            depth: Cell::new(0),
        }
    }

    /// Returns whether a value is filled into a task. A variable that was left blank for the user is `None`.
    pub(super) fn can_show(&self, value: &str) -> bool {
        value != "None"
            && !is_unusable(value)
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

    /// Evaluates an expression without its braces.
    pub(super) fn evaluate(&self, code: &str, variables: &Variables) -> Option<Value> {
        let expression = self
            .environment
            .compile_expression_owned(code.to_owned())
            .ok()?;
        let value = expression
            .eval(self.context(expression.undeclared_variables(false), code, variables))
            .ok()?;
        let is_known = !value.is_undefined() && !value.as_str().is_some_and(is_unusable);
        is_known.then_some(value)
    }

    pub(super) fn render(&self, text: &str, variables: &Variables) -> Result<String, Error> {
        let template = self.environment.template_from_str(text)?;
        template.render(self.context(template.undeclared_variables(false), text, variables))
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
            yaml::Value::Scalar(scalar) if scalar.is_encrypted => None,
            yaml::Value::Scalar(_) if node.is_unknown() => {
                let text = node.literal()?.text();
                match only_expression(text) {
                    Some(code) => self.evaluate(code, variables),
                    // Ansible sets `trim_blocks`.
                    None => self
                        .render(&text.replace("%}\n", "%}"), variables)
                        .ok()
                        .filter(|text| !is_unusable(text))
                        .map(Value::from),
                }
            }
            yaml::Value::Scalar(scalar) => Some(match node.as_str() {
                text if !scalar.is_typed => Value::from(text),
                "True" | "False" => Value::from(node.is_truthy()),
                text => text
                    .parse::<i64>()
                    .map_or_else(|_| Value::from(text), Value::from),
            }),
        }
    }

    /// Evaluates a definition. A secret is unknown, so that it cannot reach a report.
    pub(super) fn entry_value(&self, entry: &yaml::Entry, variables: &Variables) -> Option<Value> {
        if is_secret(entry.key.as_str()) || self.depth.get() == MAX_DEPTH {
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
        match variables.get(name) {
            // An empty default asks the caller for a value.
            Some((Level::RoleDefault, Binding::Defined(entry))) if variables.is_open => self
                .entry_value(entry, variables)
                .filter(|value| !value.is_none() && value.len() != Some(0)),
            Some((_, Binding::Defined(entry))) => self.entry_value(entry, variables),
            Some((_, Binding::Evaluated(value))) => Some(value.clone()),
            None if !variables.is_open && !name.starts_with("ansible_") && name != "omit" => {
                Some(Value::UNDEFINED)
            }
            Some((_, Binding::Unknown)) | None => None,
        }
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

/// Returns the value that fails each expression that uses it.
fn unknown() -> Value {
    Value::from(Error::from(ErrorKind::UndefinedError))
}

/// Returns whether a result is too long, or a filter such as `join` has printed an unknown value.
fn is_unusable(text: &str) -> bool {
    text.len() > MAX_VALUE_BYTES || text.contains(&unknown().to_string())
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

pub(super) fn dictionary_items(map: &Value) -> Result<Value, Error> {
    Ok(map
        .try_iter()?
        .map(|key| {
            Value::from_pairs([
                ("value", map.get_item(&key).unwrap_or_else(Value::from)),
                ("key", key),
            ])
        })
        .collect())
}
