//! Validates variables against the keys that the role reads. The role itself has no argument specification.

use std::rc::Rc;

use super::diagnostics::{Diagnostics, NamedValue};
use super::shape::{self, CLUSTER_VARIABLES, Key, OTHER_VARIABLES, Shape};
use crate::facts;
use crate::readers::yaml::{Entry, Node, Value};
use crate::text::{Span, quote_value, suggest};

/// One definition of a variable of the role.
#[derive(Debug, Clone)]
pub(super) struct Variable {
    pub(super) name: &'static str,
    pub(super) key: Span,
    /// The value without the items that are invalid or unknown. `None` if nothing of it can be used.
    pub(super) value: Option<Rc<Node>>,
    /// Whether nothing was left out.
    pub(super) is_whole: bool,
    pub(super) is_misspelt: bool,
}

/// Returns the variables of the role in a mapping. A misspelt variable is returned without a value.
pub(super) fn read(map: &Node, diagnostics: &mut Diagnostics) -> Vec<Variable> {
    let all = || CLUSTER_VARIABLES.iter().chain(&OTHER_VARIABLES);
    let mut variables = Vec::new();
    for entry in map.entries() {
        let name = entry.key.as_str();
        // Groups of hosts and the variables of other roles often have this name, too.
        if name == "ha_cluster"
            && shape::NODE
                .iter()
                .all(|key| entry.value.entry(key.name).is_none())
        {
            continue;
        }

        if let Some(key) = all().find(|key| key.name == name) {
            variables.push(read_variable(entry, key, diagnostics));
        } else if name.contains("cluster_")
            && !diagnostics.is_referenced(name)
            && let Some(meant) = intended_variable(name, all().map(|key| key.name))
            && map.entry(meant).is_none()
        {
            let what = format!("the unknown variable {}", quote_value(name));
            diagnostics.ignore(entry.key.span, &what, format!("write `{meant}`"));
            diagnostics.shown.push(entry.key.span);
            variables.push(Variable {
                name: meant,
                key: entry.key.span,
                value: None,
                is_whole: false,
                is_misspelt: true,
            });
        }
    }
    variables
}

/// Returns the variable that a name misspells, or from which it omits a word: `ha_cluster_properties`.
fn intended_variable(
    name: &str,
    mut known: impl Iterator<Item = &'static str> + Clone,
) -> Option<&'static str> {
    const PREFIX: &str = "ha_cluster_";
    // Compare without the prefix, which would make all short names similar.
    let Some(own) = name.strip_prefix(PREFIX) else {
        let suffix = name.split_once("cluster_")?.1;
        let is_near = name.starts_with("ha") && name.len() <= PREFIX.len() + suffix.len();
        return known.find(|it| is_near && it.strip_prefix(PREFIX) == Some(suffix));
    };
    let suffixes = known.clone().filter_map(|it| it.strip_prefix(PREFIX));
    let meant = suggest(own, suffixes.clone()).or_else(|| {
        let is_shortened = |it: &&str| matches!(it.split_once('_'), Some(("cluster" | "resource" | "constraints", rest)) if rest == own);
        suffixes.clone().find(is_shortened)
    })?;
    known.find(|it| it.strip_prefix(PREFIX) == Some(meant))
}

fn read_variable(entry: &Entry, key: &Key, diagnostics: &mut Diagnostics) -> Variable {
    let mut validator = Validator {
        diagnostics,
        subject: "the variable",
    };
    validator.note_key(entry, key);
    let (value, is_whole) =
        if let (Shape::List(shape), Value::List(items)) = (key.shape, &entry.value.value) {
            validator.subject = "this item";
            let is_usable = |item: &&Rc<Node>| validator.check(item, *shape, &entry.key, key.name);
            let usable: Vec<_> = items.iter().filter(is_usable).cloned().collect();
            let is_whole = usable.len() == items.len();
            let span = entry.value.span;
            let value = Value::List(usable);
            (Some(Rc::new(Node { span, value })), is_whole)
        } else {
            let is_usable = validator.check_entry(entry, key, key.name);
            (is_usable.then(|| Rc::clone(&entry.value)), is_usable)
        };
    Variable {
        name: key.name,
        key: entry.key.span,
        value,
        is_whole,
        is_misspelt: false,
    }
}

/// Each method reports the problems of a value, and returns whether it can be used.
struct Validator<'d> {
    diagnostics: &'d mut Diagnostics,
    /// The part that is left out if a value is unknown.
    subject: &'static str,
}

impl Validator<'_> {
    fn note_key(&mut self, entry: &Entry, key: &Key) {
        if !matches!(key.shape, Shape::Other | Shape::Secret) {
            self.diagnostics.shown.push(entry.key.span);
        }
        if let Some(earlier) = entry.replaces {
            let what = format!("this `{}`: the key is repeated below", key.name);
            self.diagnostics
                .ignore(earlier, &what, "merge the two values");
            self.diagnostics.shown.push(earlier);
        }
    }

    fn check_entry(&mut self, entry: &Entry, key: &Key, name: &str) -> bool {
        matches!(entry.value.value, Value::Null)
            || self.check(&entry.value, key.shape, &entry.key, name)
    }

    /// Checks a value below `key`. `name` decides whether a scalar is a secret.
    fn check(&mut self, node: &Node, shape: Shape, key: &Node, name: &str) -> bool {
        match (shape, &node.value) {
            (Shape::Other, _) => true,
            (Shape::Secret, _) => {
                self.note_scalar(node, "password");
                true
            }
            (Shape::Text, Value::Scalar(_)) => {
                self.note_scalar(node, name);
                true
            }
            _ if node.is_unknown() => {
                self.note_scalar(node, name);
                let key = key.as_str();
                let subject = self.subject;
                let message = format!(
                    "`{key}` depends on a Jinja expression or a vault: {subject} is not checked"
                );
                let help = "write the value here, or check the CIB after the play has run";
                self.diagnostics.skip(node.span, message, help);
                false
            }
            (Shape::Literal, Value::Scalar(_)) => {
                self.note_scalar(node, name);
                true
            }
            (Shape::List(shape), Value::List(items)) => {
                let unusable = items.iter().filter(|it| !self.check(it, *shape, key, name));
                unusable.count() == 0
            }
            (Shape::Sets, Value::List(sets)) => self.check_sets(sets, key),
            (Shape::Map(keys), Value::Map(_)) => self.check_map(node, keys, key),
            _ => self.report_wrong_type(shape, key),
        }
    }

    fn note_scalar(&mut self, node: &Node, name: &str) {
        if let Value::Scalar(scalar) = &node.value
            && !scalar.is_opaque
        {
            self.diagnostics.shown.push(node.span);
            self.diagnostics.values.push(NamedValue {
                name: name.to_owned(),
                text: node.as_str().to_owned(),
                span: node.span,
            });
        }
    }

    /// Jinja treats a missing key or index as undefined, so the role skips some values of the wrong type.
    fn report_wrong_type(&mut self, shape: Shape, key: &Node) -> bool {
        let name = key.as_str();
        let (expected, is_ignored) = match shape {
            Shape::Sets => ("a list that starts with `- attrs:`".to_owned(), true),
            Shape::Map(keys) => {
                let names: Vec<_> = keys
                    .iter()
                    .take(2)
                    .map(|it| format!("`{}`", it.name))
                    .collect();
                let expected = format!("a mapping with keys such as {}", names.join(" and "));
                (expected, keys.iter().all(|key| !key.is_required))
            }
            Shape::List(Shape::Map([first, ..])) => {
                (format!("a list of items with `{}`", first.name), false)
            }
            Shape::List(_) => ("a list".to_owned(), false),
            _ => (
                "a single value, in quotes if it starts with `{{`".to_owned(),
                false,
            ),
        };
        let help = format!("write {expected}");
        if is_ignored {
            let what = format!("`{name}`: its value has the wrong type");
            self.diagnostics.ignore(key.span, &what, help);
        } else {
            let problem = format!("`{name}` contains a value of the wrong type");
            self.diagnostics.fail(key.span, &problem, help);
        }
        is_ignored
    }

    fn check_sets(&mut self, sets: &[Rc<Node>], key: &Node) -> bool {
        let [first, others @ ..] = sets else {
            return true;
        };
        if first.entry("name").is_some() && first.entry("attrs").is_none() {
            let what = format!("`{}`: its pairs are not inside `attrs`", key.as_str());
            let help = "add `- attrs:` above the pairs, and indent them";
            self.diagnostics.ignore(key.span, &what, help);
            return true;
        }
        if let Some(second) = others.first() {
            let what = format!("all sets of `{}` after the first", key.as_str());
            let help = "move the pairs to the `attrs` of the first set";
            self.diagnostics.ignore(second.span, &what, help);
            let attrs = second.entry("attrs").map(|it| it.key.span);
            self.diagnostics.shown.extend(attrs);
        }
        self.check(first, shape::SET, key, "")
    }

    fn check_map(&mut self, map: &Node, keys: &[Key], parent: &Node) -> bool {
        // The value of a pair is treated as a secret unless its name says otherwise.
        let is_pair = keys.first().is_some_and(|key| key.name == "name");
        let pair_name = map
            .get("name")
            .filter(|it| !it.is_unknown() && it.as_str() != "");
        let pair_name = is_pair.then(|| pair_name.map_or("password", Node::as_str));
        let mut missing: Vec<_> = keys.iter().filter(|key| key.is_required).collect();
        missing.retain(|key| match map.entry(key.name) {
            Some(_) => map.get(key.name).is_none() && !matches!(key.name, "value" | "description"),
            None => true,
        });

        let mut is_usable = missing.is_empty();
        for entry in map.entries() {
            let name = entry.key.as_str();
            if let Some(key) = keys.iter().find(|key| key.name == name) {
                self.note_key(entry, key);
                let secret_name = pair_name.filter(|_| name == "value").unwrap_or(name);
                is_usable &= self.check_entry(entry, key, secret_name);
                continue;
            }

            let meant = suggest(name, keys.iter().map(|key| key.name));
            // In `{name: password, value: a,b}`, the second half of the password is a key.
            let is_shown = meant.is_some() || !pair_name.is_some_and(facts::is_secret);
            let shown = if is_shown {
                self.note_scalar(&entry.key, "");
                format!("the unknown key {}", quote_value(name))
            } else {
                "an unknown key".to_owned()
            };
            let owner = map.get("id").filter(|id| !is_pair && !id.is_unknown());
            let owner = owner.map_or_else(String::new, |id| {
                format!(" of {}", quote_value(id.as_str()))
            });
            let what = format!("{shown}{owner} in `{}`", parent.as_str());
            let help = meant.map_or_else(|| list_keys(keys), |it| format!("write `{it}`"));
            if let Some(at) = missing.iter().position(|key| Some(key.name) == meant) {
                let problem = format!("{what} replaces `{}`", missing.remove(at).name);
                self.diagnostics.fail(entry.key.span, &problem, help);
            } else if missing.is_empty() {
                self.diagnostics.ignore(entry.key.span, &what, help);
            }
        }

        if let Some(key) = missing.first() {
            let problem = format!("`{}` is missing in `{}`", key.name, parent.as_str());
            self.diagnostics
                .fail(map.span, &problem, format!("add `{}`", key.name));
        }
        is_usable
    }
}

fn list_keys(keys: &[Key]) -> String {
    let names: Vec<_> = keys.iter().map(|key| format!("`{}`", key.name)).collect();
    format!(
        "remove or move the key; the role reads {}",
        names.join(", ")
    )
}
